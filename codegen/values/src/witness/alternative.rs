//! Types without unions, aliases and nullability, and the types inside them.

use counterpart_model::{Assertion, Literal, Object, Shape, Type, TypeId, Types, UnionVariant};
use serde_json::Value;

use crate::Validator;
use crate::build::walk::undeclared_type;
use crate::json::constant;
use crate::union::{set_tag, tag_text};

/// Unions of unions can have very many variants.
const MAX_ALTERNATIVES: usize = 400;

/// One form that a value of a type can have.
#[derive(Debug, Clone)]
pub(super) struct Alternative {
    /// Only named if it is an object or an enumeration.
    pub(super) ty: Type,
    /// The definitions on the way to it, the outermost first.
    pub(super) definitions: Vec<TypeId>,
    tags: Vec<Tag>,
}

/// The value of a discriminator.
#[derive(Debug, Clone)]
struct Tag {
    property: String,
    /// The content of a string, or the JSON text of another value.
    text: String,
    /// Whether the type of the variant has the property too.
    is_carried: bool,
}

/// The name of a property, or the index of an item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Key {
    Name(String),
    Index(usize),
}

/// The alternatives of a type, with null after the others.
pub(super) fn alternatives(validator: &Validator<'_>, ty: &Type) -> Vec<Alternative> {
    let mut found = Vec::new();
    let mut open = vec![Alternative { ty: ty.clone(), definitions: Vec::new(), tags: Vec::new() }];
    while let Some(next) = open.pop().filter(|_| found.len() < MAX_ALTERNATIVES) {
        match next.split(validator.types()) {
            Some(inner) => {
                // Each alternative has its own copy of a type, its definitions and its tags.
                validator.budget.spend(3 * inner.len());
                open.extend(inner.into_iter().rev());
            }
            None => found.push(next.entered()),
        }
    }
    found
}

/// The alternatives that a value can have at the end of these keys.
pub(super) fn at(validator: &Validator<'_>, ty: &Type, keys: &[Key]) -> Vec<Alternative> {
    let types = validator.types();
    keys.iter().fold(alternatives(validator, ty), |outer, key| {
        let inner = outer.iter().filter_map(|outer| outer.child(types, key));
        inner.flat_map(|inner| alternatives(validator, &inner)).take(MAX_ALTERNATIVES).collect()
    })
}

/// A copy of a value with another one at the end of these keys.
pub(super) fn replaced(whole: &Value, keys: &[Key], part: Value) -> Option<Value> {
    let mut whole = whole.clone();
    *keys.iter().try_fold(&mut whole, |value, key| match key {
        Key::Name(name) => value.get_mut(name),
        Key::Index(index) => value.get_mut(index),
    })? = part;
    Some(whole)
}

impl Alternative {
    pub(super) fn object<'t>(&self, types: &'t Types) -> Option<&'t Object> {
        self.shape(types)?.object()
    }

    pub(super) fn shape<'t>(&self, types: &'t Types) -> Option<&'t Shape> {
        Some(&types.definition_of(&self.ty)?.shape)
    }

    pub(super) fn assertions<'t>(&self, types: &'t Types) -> impl Iterator<Item = &'t Assertion> {
        self.definitions.iter().flat_map(|id| &types.get(*id).assertions)
    }

    /// The type of a property or an item. `None` if there cannot be one with this key.
    pub(super) fn child(&self, types: &Types, key: &Key) -> Option<Type> {
        match (&self.ty, key) {
            (Type::Json, _) => Some(Type::Json),
            (Type::Array(array), Key::Index(_)) => Some(array.items.clone()),
            (Type::Tuple(tuple), Key::Index(index)) => {
                tuple.prefix.get(*index).or(tuple.rest.as_ref()).cloned()
            }
            (Type::Map(map), Key::Name(_)) => Some(map.values.clone()),
            (_, Key::Name(name)) => property(self.object(types)?, name),
            (_, Key::Index(_)) => None,
        }
    }

    pub(super) fn has_discriminator(&self) -> bool {
        !self.tags.is_empty()
    }

    /// Sets the discriminators that select this alternative.
    pub(super) fn tagged(&self, mut value: Literal) -> Option<Value> {
        self.tags.iter().for_each(|tag| set_tag(&mut value, &tag.property, &tag.text));
        constant(&value)
    }

    /// The value as the type of this alternative sees it. `None` if its discriminators select
    /// another one.
    pub(super) fn untagged(&self, value: &Value) -> Option<Value> {
        let mut rest = value.clone();
        for Tag { property, text, is_carried } in &self.tags {
            if value.get(property).is_some_and(|found| tag_text(found) != *text) {
                return None;
            }
            if !is_carried {
                rest.as_object_mut()?.remove(property);
            }
        }
        Some(rest)
    }

    /// The alternatives one level further in. `None` if there is no further level.
    fn split(&self, types: &Types) -> Option<Vec<Self>> {
        let entered = self.clone().entered();
        let with = |ty: &Type| Self { ty: ty.clone(), ..entered.clone() };
        let selected = |variant: &UnionVariant, property: Option<&String>, is_carried| {
            let Some(property) = property.filter(|_| !variant.tags.is_empty()) else {
                return vec![with(&variant.ty)];
            };
            let tags = variant.tags.iter().map(|text| Tag {
                property: property.clone(),
                text: text.clone(),
                is_carried,
            });
            tags.map(|tag| Self {
                tags: [entered.tags.clone(), vec![tag]].concat(),
                ..with(&variant.ty)
            })
            .collect()
        };
        match &self.ty {
            Type::Nullable(inner) => return Some(vec![with(inner), with(&Type::Null)]),
            Type::Cursor(cursor) => return Some(vec![with(&Type::Text(cursor.text.clone()))]),
            // A union that is its own variant adds nothing.
            Type::Named(id) | Type::Boxed(id) if self.definitions.contains(id) => {
                return Some(Vec::new());
            }
            _ => {}
        }
        match self.shape(types)? {
            Shape::Object(_) | Shape::Enum(_) => None,
            Shape::Newtype(ty) | Shape::Alias(ty) => Some(vec![with(ty)]),
            Shape::Tagged(union) => Some(
                union
                    .variants
                    .iter()
                    .flat_map(|one| selected(one, Some(&union.tag), one.carries_tag))
                    .collect(),
            ),
            Shape::Untagged(union) => {
                let property = union.selector.as_ref().map(|selector| &selector.property);
                Some(union.variants.iter().flat_map(|one| selected(one, property, true)).collect())
            }
        }
    }

    fn entered(mut self) -> Self {
        self.definitions.extend(self.ty.definition_id());
        self
    }
}

fn property(object: &Object, name: &str) -> Option<Type> {
    let member = object.member(name).map(|member| member.ty.clone());
    let pin = || object.pin(name).map(|pin| Type::Literal(pin.value.clone()));
    let patterned = || {
        let matches = |pattern: &str| {
            crate::regular::compile(pattern).is_some_and(|pattern| pattern.is_match(name))
        };
        object
            .patterns
            .iter()
            .find(|members| matches(&members.pattern.rust))
            .map(|members| members.values.clone())
    };
    member.or_else(pin).or_else(patterned).or_else(|| undeclared_type(object).cloned())
}
