//! Finds unions whose variants cannot hold all declared properties of a value.
//!
//! `{ "mail": "a", "phone": "1" }` satisfies both schemas of an `anyOf` that declare one of these
//! properties each. Either variant would drop the other property.

use crate::{
    Additional, Literal, Object, Presence, Shape, Type, TypeId, Types, UnionRule, UntaggedUnion,
};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of pairs of types to compare for one union. A larger union is assumed to overlap.
const MOST_COMPARED: usize = 20_000;

/// Maximum depth of the types to compare. Deeper ones are assumed to overlap.
const DEEPEST: usize = 32;

impl Types {
    /// Returns true if a value can satisfy two variants that each declare a property that the other
    /// one drops.
    pub fn has_overlapping_variants(&self, union: &UntaggedUnion) -> bool {
        if union.rule != UnionRule::AnyOf || union.selector.is_some() {
            return false;
        }
        let mut comparison =
            Comparison { types: self, left: MOST_COMPARED, depth: 0, seen: BTreeSet::new() };
        let variants: Vec<Vec<Container<'_>>> =
            union.variants.iter().map(|variant| comparison.containers(&variant.ty)).collect();
        variants.iter().enumerate().any(|(at, variant)| {
            let mut earlier = variants.iter().take(at).flatten();
            earlier.any(|one| variant.iter().any(|other| comparison.overlap(one, other)))
        })
    }
}

/// A type that can drop properties.
enum Container<'t> {
    Struct(Struct<'t>),
    /// An array or a map, with the type of its values.
    Array(&'t Type),
    Map(&'t Type),
}

struct Struct<'t> {
    id: TypeId,
    additional: &'t Additional,
    properties: BTreeMap<&'t str, Property<'t>>,
}

struct Property<'t> {
    /// `None` for a constant.
    ty: Option<&'t Type>,
    /// All allowed values, if they are listed.
    values: Option<Vec<&'t Literal>>,
    is_required: bool,
}

struct Comparison<'t> {
    types: &'t Types,
    left: usize,
    depth: usize,
    /// Pairs of structs in the current comparison, to end recursion.
    seen: BTreeSet<(TypeId, TypeId)>,
}

impl<'t> Comparison<'t> {
    fn overlap(&mut self, one: &Container<'t>, other: &Container<'t>) -> bool {
        [(one, other), (other, one)].into_iter().all(|(declaring, dropping)| {
            self.seen.clear();
            self.declares_more(declaring, dropping)
        })
    }

    /// Returns true if a value of both types can have a property that the first declares and the
    /// second drops.
    fn declares_more(&mut self, declaring: &Container<'t>, dropping: &Container<'t>) -> bool {
        let Some(left) = self.left.checked_sub(1) else { return true };
        self.left = left;
        match (declaring, dropping) {
            (Container::Array(one), Container::Array(other))
            | (Container::Map(one), Container::Map(other)) => self.type_declares_more(one, other),
            (Container::Struct(one), Container::Struct(other)) => {
                let is_new = one.id != other.id && self.seen.insert((one.id, other.id));
                is_new
                    && !one.excludes(other)
                    && !other.excludes(one)
                    && self.struct_declares_more(one, other)
            }
            _ => false,
        }
    }

    fn struct_declares_more(&mut self, declaring: &Struct<'t>, dropping: &Struct<'t>) -> bool {
        declaring.properties.iter().any(|(name, own)| match dropping.properties.get(name) {
            None => *dropping.additional == Additional::Ignored,
            Some(other) => {
                own.ty.zip(other.ty).is_some_and(|(own, other)| self.type_declares_more(own, other))
            }
        })
    }

    fn type_declares_more(&mut self, declaring: &'t Type, dropping: &'t Type) -> bool {
        let declaring = self.types.behind(declaring);
        let dropping = self.types.behind(dropping);
        let id = declaring.definition_id();
        if declaring == dropping || id.is_some() && id == dropping.definition_id() {
            return false;
        }
        if self.depth >= DEEPEST {
            return true;
        }
        let declaring = self.containers(declaring);
        let dropping = self.containers(dropping);
        self.depth += 1;
        let found =
            declaring.iter().any(|one| dropping.iter().any(|other| self.declares_more(one, other)));
        self.depth -= 1;
        found
    }

    /// The type itself, or the variants of a union.
    fn containers(&self, ty: &'t Type) -> Vec<Container<'t>> {
        let mut found = Vec::new();
        let mut waiting = vec![ty];
        let mut seen = BTreeSet::new();
        while let Some(ty) = waiting.pop() {
            match self.types.behind(ty) {
                Type::Array(array) => found.push(Container::Array(&array.items)),
                Type::Map(map) => found.push(Container::Map(&map.values)),
                Type::Named(id) | Type::Boxed(id) if seen.insert(*id) => {
                    match &self.types.get(*id).shape {
                        Shape::Object(object) => {
                            found.push(Container::Struct(self.properties(*id, object)));
                        }
                        union @ (Shape::Tagged(_) | Shape::Untagged(_)) => {
                            waiting.extend(union.parts());
                        }
                        Shape::Enum(_) | Shape::Newtype(_) | Shape::Alias(_) => {}
                    }
                }
                _ => {}
            }
        }
        found
    }

    fn properties(&self, id: TypeId, object: &'t Object) -> Struct<'t> {
        let members = object.members.iter().map(|member| {
            let is_required = member.presence == Presence::Required;
            (
                member.name.wire.as_str(),
                Property { ty: Some(&member.ty), values: self.values(&member.ty), is_required },
            )
        });
        let pins = object.pins.iter().map(|pin| {
            (
                pin.wire.as_str(),
                Property { ty: None, values: Some(vec![&pin.value]), is_required: pin.required },
            )
        });
        Struct { id, additional: &object.additional, properties: members.chain(pins).collect() }
    }

    fn values(&self, ty: &'t Type) -> Option<Vec<&'t Literal>> {
        // Two nullable enums have `null` in common.
        let null = matches!(ty, Type::Nullable(_)).then_some(&Literal::Null);
        let id = self.types.behind(ty).definition_id()?;
        let Shape::Enum(values) = &self.types.get(id).shape else { return None };
        Some(values.variants.iter().map(|variant| &variant.value).chain(null).collect())
    }
}

impl Struct<'_> {
    /// Returns true if this struct requires a property with which no value is valid for the other
    /// one.
    fn excludes(&self, other: &Self) -> bool {
        let mut required = self.properties.iter().filter(|(_, property)| property.is_required);
        required.any(|(name, own)| match other.properties.get(name) {
            None => *other.additional == Additional::Closed,
            Some(other) => match (&own.values, &other.values) {
                (Some(own), Some(other)) => !own.iter().any(|value| other.contains(value)),
                _ => false,
            },
        })
    }
}
