//! Decides whether a type of another crate can take the place of one of ours.
//!
//! A borrowed type brings its own decoder, so every check counts, at every depth. Names of types,
//! documentation and boxes don't. Neither do open enums and tolerant decoding: those depend on the
//! runtime's mode, which is strict for requests.

use std::collections::BTreeSet;

use counterpart_model::references::{Visit, in_assertions, in_type};
use counterpart_model::{
    Additional, Array, Assertion, Definition, Map, Member, Object, Presence, Shape, Type, TypeId,
    Types, UnionVariant,
};

/// One of our definitions, and one of theirs.
pub(super) type Pair = (TypeId, TypeId);

/// The purpose that their type has to serve.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Purpose {
    /// It describes the same schema. For lowered types, whichever way each contract uses them.
    Schema,
    /// It's only in responses. It may read `null` as absent, or hold any value in a bare object.
    Response,
    /// It has exactly the fields and checks of ours, as a request needs.
    Exact,
}

pub(super) struct Comparison<'t> {
    ours: &'t Types,
    theirs: &'t Types,
    /// Pairs that fit, along with all that they contain.
    proven: BTreeSet<(Pair, Purpose)>,
}

impl<'t> Comparison<'t> {
    pub(super) fn new(ours: &'t Types, theirs: &'t Types) -> Self {
        Self { ours, theirs, proven: BTreeSet::new() }
    }

    /// Compares a pair and everything in it. Returns the pairs that no earlier call has returned
    /// for this purpose, or else the first one that differs.
    pub(super) fn compare(&mut self, pair: Pair, purpose: Purpose) -> Result<Vec<Pair>, Pair> {
        let Self { ours, theirs, .. } = *self;
        let mut step = Step { ours, theirs, purpose, parts: vec![pair] };
        let mut seen = BTreeSet::new();
        while let Some((own, other)) = step.parts.pop() {
            let pair = (declaration(ours, own), declaration(theirs, other));
            if self.proven.contains(&(pair, purpose)) || !seen.insert(pair) {
                continue;
            }
            if !step.definitions(ours.get(pair.0), theirs.get(pair.1)) {
                return Err(pair);
            }
        }

        self.proven.extend(seen.iter().map(|pair| (*pair, purpose)));
        Ok(seen.into_iter().collect())
    }

    /// Returns the name of a property in which two schemas differ, if that's the difference.
    pub(super) fn differing_property(&self, (own, other): Pair) -> Option<&'t str> {
        let Self { ours, theirs, .. } = *self;
        let (Shape::Object(own), Shape::Object(other)) =
            (&ours.get(own).shape, &theirs.get(other).shape)
        else {
            return None;
        };
        Step { ours, theirs, purpose: Purpose::Schema, parts: Vec::new() }
            .differing_property(own, other)
    }
}

/// Follows aliases that are only another name. Of several inline schemas with the same content,
/// each contract chooses the original by itself.
fn declaration(types: &Types, id: TypeId) -> TypeId {
    let next = |id: &TypeId| {
        let Definition { shape, assertions, choices, .. } = types.get(*id);
        match shape {
            Shape::Alias(Type::Named(next)) if assertions.is_empty() && choices.own.is_none() => {
                Some(*next)
            }
            _ => None,
        }
    };
    std::iter::successors(Some(id), next).take(types.len()).last().unwrap_or(id)
}

/// Compares single definitions, and collects the pairs that they refer to.
struct Step<'t> {
    ours: &'t Types,
    theirs: &'t Types,
    purpose: Purpose,
    parts: Vec<Pair>,
}

impl Step<'_> {
    fn definitions(&mut self, own: &Definition, other: &Definition) -> bool {
        // If their crate has borrowed the type for responses, its model hides what was relaxed.
        let is_borrowed = other.choices.import.as_ref().is_some_and(|import| import.is_borrowed);
        if self.purpose == Purpose::Exact && is_borrowed && !other.direction.request {
            return false;
        }

        own.secret == other.secret
            && own.choices.own == other.choices.own
            && self.assertions(&own.assertions, &other.assertions)
            && self.shapes(&own.shape, &other.shape)
    }

    fn shapes(&mut self, own: &Shape, other: &Shape) -> bool {
        match (own, other) {
            (Shape::Object(own), Shape::Object(other)) => self.objects(own, other),
            (Shape::Enum(own), Shape::Enum(other)) => {
                let own = own.variants.iter().map(|variant| (&variant.rust, &variant.value));
                own.eq(other.variants.iter().map(|variant| (&variant.rust, &variant.value)))
            }
            (Shape::Tagged(own), Shape::Tagged(other)) => {
                own.tag == other.tag && self.variants(&own.variants, &other.variants)
            }
            (Shape::Untagged(own), Shape::Untagged(other)) => {
                (own.rule, &own.selector) == (other.rule, &other.selector)
                    && self.variants(&own.variants, &other.variants)
            }
            (Shape::Newtype(own), Shape::Newtype(other))
            | (Shape::Alias(own), Shape::Alias(other)) => self.types(own, other),
            _ => false,
        }
    }

    fn objects(&mut self, own: &Object, other: &Object) -> bool {
        let has_same_rest = match (&own.additional, &other.additional) {
            (Additional::Kept { values: own, .. }, Additional::Kept { values: other, .. }) => {
                self.types(own, other)
            }
            (own, other) => own == other,
        };
        let mut patterns = own.patterns.iter().zip(&other.patterns);
        let has_same_patterns = own.patterns.len() == other.patterns.len()
            && patterns.all(|(own, other)| {
                own.pattern == other.pattern && self.types(&own.values, &other.values)
            });

        has_same_rest
            && has_same_patterns
            && own.pins == other.pins
            && (own.min_members, own.max_members) == (other.min_members, other.max_members)
            && self.differing_property(own, other).is_none()
    }

    fn differing_property<'o>(&mut self, own: &'o Object, other: &'o Object) -> Option<&'o str> {
        let changed = own.members.iter().find(|member| {
            !other.member(&member.name.wire).is_some_and(|other| self.members(member, other))
        });
        let added = || other.members.iter().find(|member| own.member(&member.name.wire).is_none());
        changed.or_else(added).map(|member| member.name.wire.as_str())
    }

    fn members(&mut self, own: &Member, other: &Member) -> bool {
        if (&own.name.rust, own.secret) != (&other.name.rust, other.secret) {
            return false;
        }
        // For `readOnly` and `writeOnly`, lowering takes the presence from the schema's use.
        let depends_on_use = own.one_way.is_some() || other.one_way.is_some();
        if self.purpose == Purpose::Schema && depends_on_use {
            return self.types(&own.ty, &other.ty);
        }

        match &own.ty {
            Type::Nullable(inner) if self.purpose == Purpose::Response && other.null_is_absent => {
                own.presence != Presence::Required && self.types(inner, &other.ty)
            }
            ty => {
                (&own.presence, own.null_is_absent) == (&other.presence, other.null_is_absent)
                    && self.types(ty, &other.ty)
            }
        }
    }

    fn variants(&mut self, own: &[UnionVariant], other: &[UnionVariant]) -> bool {
        // Subtypes are listed in the order in which a contract reaches them.
        let [own, other] = [own, other].map(|variants| {
            let mut sorted: Vec<&UnionVariant> = variants.iter().collect();
            sorted.sort_by_key(|variant| &variant.tags);
            sorted
        });
        own.len() == other.len()
            && own.iter().zip(other).all(|(own, other)| {
                (&own.tags, own.carries_tag, own.requires_tag)
                    == (&other.tags, other.carries_tag, other.requires_tag)
                    && self.types(&own.ty, &other.ty)
            })
    }

    fn types(&mut self, own: &Type, other: &Type) -> bool {
        match (own, other) {
            (Type::Cursor(_), _) | (_, Type::Cursor(_)) => self.cursors(own, other),
            (_, Type::Json) if self.purpose == Purpose::Response => true,
            (Type::Named(own) | Type::Boxed(own), Type::Named(other) | Type::Boxed(other)) => {
                self.parts.push((*own, *other));
                true
            }
            (Type::Nullable(own), Type::Nullable(other)) => self.types(own, other),
            // The lowering of a cursor resolves the name of a nullable string.
            (_, Type::Nullable(inner)) if matches!(**inner, Type::Cursor(_)) => {
                let own = self.ours.target(own);
                matches!(own, Type::Nullable(own) if self.cursors(own, inner))
            }
            (Type::Nullable(inner), _) if matches!(**inner, Type::Cursor(_)) => {
                let other = self.theirs.target(other);
                matches!(other, Type::Nullable(other) if self.cursors(inner, other))
            }
            (Type::Array(own), Type::Array(other)) => {
                let limits = |array: &Array| Array { items: Type::Json, ..array.clone() };
                limits(own) == limits(other) && self.types(&own.items, &other.items)
            }
            (Type::Map(own), Type::Map(other)) => {
                let limits = |map: &Map| Map { values: Type::Json, ..map.clone() };
                limits(own) == limits(other) && self.types(&own.values, &other.values)
            }
            _ => self.equal_apart_from_references(own.clone(), other.clone(), in_type),
        }
    }

    /// A cursor has the schema of a string, but a server only sends one that it has sealed itself.
    /// So a type with a cursor is never borrowed.
    fn cursors(&self, own: &Type, other: &Type) -> bool {
        let text = |types: &Types, ty: &Type| match types.target(ty) {
            Type::Cursor(cursor) => Some(cursor.text.clone()),
            Type::Text(text) => Some(text.clone()),
            _ => None,
        };
        self.purpose == Purpose::Schema && text(self.ours, own) == text(self.theirs, other)
    }

    fn assertions(&mut self, own: &[Assertion], other: &[Assertion]) -> bool {
        self.equal_apart_from_references(own.to_vec(), other.to_vec(), |all, visit| {
            in_assertions(all, visit);
        })
    }

    fn equal_apart_from_references<T: PartialEq>(
        &mut self,
        mut own: T,
        mut other: T,
        references: fn(&mut T, Visit<'_>),
    ) -> bool {
        let [our_parts, their_parts] = [&mut own, &mut other].map(|value| {
            let mut parts = Vec::new();
            references(value, &mut |id| parts.push(std::mem::replace(id, TypeId(0))));
            parts
        });
        self.parts.extend(our_parts.into_iter().zip(their_parts));
        own == other
    }
}
