//! The types that can hold one value, without aliases and unions.

use counterpart_model::{Member, Object, Origin, Shape, Type, TypeId, Types};
use std::collections::BTreeSet;

#[derive(Clone, Default)]
pub(super) struct Holders<'t> {
    pub(super) structs: Vec<(&'t Object, &'t Origin)>,
    pub(super) others: Vec<&'t Type>,
    /// The schemas that keep every property in a map, or as free-form JSON.
    pub(super) maps: Vec<&'t Origin>,
    /// Properties that need no field, such as a discriminator.
    pub(super) implied: Vec<&'t str>,
}

impl<'t> Holders<'t> {
    pub(super) fn of_types(types: &'t Types, all: Vec<&'t Type>) -> Self {
        let mut holders = Self::default();
        holders.add_types(types, all);
        holders
    }

    pub(super) fn of_shape(types: &'t Types, shape: &'t Shape, origin: &'t Origin) -> Self {
        let mut holders = Self::default();
        let inner = holders.add_shape(shape, origin);
        holders.add_types(types, inner);
        holders
    }

    /// Equal for the same types, which ends the comparison of recursive schemas.
    pub(super) fn key(&self) -> Vec<*const ()> {
        let structs = self.structs.iter().map(|(object, _)| std::ptr::from_ref(*object).cast());
        structs.chain(self.others.iter().map(|ty| std::ptr::from_ref(*ty).cast())).collect()
    }

    pub(super) fn members(&self) -> impl Iterator<Item = &'t Member> {
        self.structs.iter().flat_map(|(object, _)| &object.members)
    }

    pub(super) fn holds(&self, name: &str) -> bool {
        self.declares(name) || !self.further_values().is_empty()
    }

    /// Like [`holds`](Self::holds), but a map doesn't count.
    pub(super) fn declares(&self, name: &str) -> bool {
        let mut pins = self.structs.iter().flat_map(|(object, _)| &object.pins);
        self.members().any(|member| member.name.wire == name)
            || pins.any(|pin| pin.wire == name)
            || self.implied.contains(&name)
    }

    /// The types of the properties that have no field.
    pub(super) fn further_values(&self) -> Vec<&'t Type> {
        let kept = self.structs.iter().filter_map(|(object, _)| object.additional.kept_values());
        let mapped = self.others.iter().filter_map(|ty| match ty {
            Type::Map(map) => Some(&map.values),
            Type::Json => Some(*ty),
            _ => None,
        });
        kept.chain(mapped).collect()
    }

    /// The types of the item at a position, or of any item.
    pub(super) fn items(&self, position: Option<usize>) -> Vec<&'t Type> {
        let of_type = |ty: &&'t Type| match (*ty, position) {
            (Type::Array(array), _) => vec![&array.items],
            (Type::Tuple(tuple), Some(at)) => {
                tuple.prefix.get(at).or(tuple.rest.as_ref()).into_iter().collect()
            }
            (Type::Tuple(tuple), None) => tuple.prefix.iter().chain(&tuple.rest).collect(),
            _ => Vec::new(),
        };
        self.others.iter().flat_map(of_type).collect()
    }

    fn add_types(&mut self, types: &'t Types, mut waiting: Vec<&'t Type>) {
        let mut visited: BTreeSet<TypeId> = BTreeSet::new();
        while let Some(ty) = waiting.pop() {
            match ty {
                Type::Nullable(inner) => waiting.push(inner),
                Type::Named(id) | Type::Boxed(id) => {
                    if visited.insert(*id) {
                        let definition = types.get(*id);
                        waiting.extend(self.add_shape(&definition.shape, &definition.origin));
                    }
                }
                _ => self.others.push(ty),
            }
        }
    }

    /// Returns the types that the shape stands for.
    fn add_shape(&mut self, shape: &'t Shape, origin: &'t Origin) -> Vec<&'t Type> {
        match shape {
            Shape::Object(object) => {
                self.structs.push((object, origin));
                return Vec::new();
            }
            Shape::Tagged(union) => self.implied.push(&union.tag),
            Shape::Alias(ty) | Shape::Newtype(ty) => {
                let inner = if let Type::Nullable(inner) = ty { &**inner } else { ty };
                self.maps.extend(matches!(inner, Type::Map(_) | Type::Json).then_some(origin));
            }
            Shape::Untagged(_) | Shape::Enum(_) => {}
        }
        shape.parts()
    }
}
