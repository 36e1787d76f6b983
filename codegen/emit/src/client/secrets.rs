//! The names of secret properties, which a client must not quote from the body of an error.

use std::collections::BTreeSet;

use counterpart_model::{Contract, Member, Shape, Type, TypeId};

use crate::operations::problem::fields_of;

/// The names of all properties that are secret, or hold secret strings outside of objects.
pub(super) fn secret_properties(contract: &Contract) -> BTreeSet<&str> {
    let of_objects = contract.types.iter().flat_map(|(_, definition)| match &definition.shape {
        Shape::Object(object) => object.members.as_slice(),
        _ => &[],
    });
    let members = of_objects.chain(contract.problems.iter().flat_map(fields_of));
    let is_secret = |member: &&Member| {
        member.secret || holds_secret(&member.ty, contract, &mut BTreeSet::new())
    };
    members.filter(is_secret).map(|member| member.name.wire.as_str()).collect()
}

fn holds_secret(ty: &Type, contract: &Contract, seen: &mut BTreeSet<TypeId>) -> bool {
    let inner: Vec<&Type> = match ty {
        Type::Text(text) => return text.secret,
        Type::Nullable(inner) => vec![&**inner],
        Type::Array(array) => vec![&array.items],
        Type::Tuple(tuple) => tuple.prefix.iter().chain(&tuple.rest).collect(),
        Type::Map(map) => vec![&map.values],
        Type::Named(id) | Type::Boxed(id) if seen.insert(*id) => {
            match &contract.types.get(*id).shape {
                Shape::Newtype(inner) | Shape::Alias(inner) => vec![inner],
                Shape::Untagged(union) => {
                    union.variants.iter().map(|variant| &variant.ty).collect()
                }
                _ => Vec::new(),
            }
        }
        _ => Vec::new(),
    };
    inner.into_iter().any(|ty| holds_secret(ty, contract, seen))
}
