//! The names of secret properties, which a client must not quote from an error body.

use std::collections::BTreeSet;

use counterpart_model::{Contract, Shape, Type, TypeId};

use crate::operations::errors::fields_of;

/// Returns the properties that are secret or contain secret strings, other than in a nested object.
pub(super) fn secret_properties(contract: &Contract) -> BTreeSet<&str> {
    let properties = contract.types.all_members();
    properties
        .chain(contract.problems.iter().flat_map(fields_of))
        .filter(|member| member.secret || holds_secret(&member.ty, contract, &mut BTreeSet::new()))
        .map(|member| member.name.wire.as_str())
        .collect()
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
