//! `type: object` without other keywords, in the responses of a tolerant client.
//!
//! Generators such as go-swagger write it for any value. A client that insisted on an object would
//! lose the whole response.

use counterpart_model::{
    Additional, Content, Contract, Definition, Origin, Shape, Text, Type, Types,
};

use crate::custom_types::Own;
use crate::types::is_alias;

/// Makes such objects any JSON value, and returns the name and place of each.
///
/// The variants of a union stay as they are, since their type tells them apart.
pub(crate) fn loosen(contract: &mut Contract) -> Vec<(String, Origin)> {
    // A contract with `x-counterpart.page` means what it says, and repeats the type of its items.
    if contract.operations.iter().any(|operation| operation.policy.page.is_some()) {
        return Vec::new();
    }

    let mut places = Vec::new();
    // A map of such objects becomes one itself, so all decisions are made with the original types.
    let types = &contract.types.clone();
    for (id, definition) in types.iter() {
        if definition.direction.response && !definition.choices.is_shared {
            places.extend(loosen_definition(contract.types.get_mut(id), types));
        }
    }
    for operation in &mut contract.operations {
        for response in &mut operation.responses {
            for media in &mut response.media {
                if let Content::Json(ty) | Content::JsonLines(ty) = &mut media.content
                    && loosen_type(ty, types)
                {
                    places.push((operation.names.wire.clone(), response.origin.clone()));
                }
            }
        }
    }
    places
}

fn loosen_definition(definition: &mut Definition, types: &Types) -> Vec<(String, Origin)> {
    let mut places = Vec::new();
    let parts = match &mut definition.shape {
        Shape::Object(object) => {
            for member in &mut object.members {
                if loosen_type(&mut member.ty, types) {
                    let name = format!("{}.{}", definition.name.rust, member.name.wire);
                    places.push((name, member.origin.clone()));
                }
            }
            match &mut object.additional {
                Additional::Kept { values, .. } => Some(values),
                Additional::Closed | Additional::Ignored => None,
            }
        }
        Shape::Alias(Type::Array(array)) | Shape::Newtype(Type::Array(array)) => {
            Some(&mut array.items)
        }
        Shape::Alias(Type::Map(map)) | Shape::Newtype(Type::Map(map)) => Some(&mut map.values),
        _ => None,
    };
    if parts.is_some_and(|parts| loosen_type(parts, types)) {
        places.push((definition.name.rust.clone(), definition.origin.clone()));
    }
    places
}

/// Returns true if the type has changed.
fn loosen_type(ty: &mut Type, types: &Types) -> bool {
    if is_bare_object(ty, types) {
        *ty = Type::Json;
        return true;
    }
    match ty {
        Type::Nullable(inner) => loosen_type(inner, types),
        Type::Array(array) => loosen_type(&mut array.items, types),
        Type::Map(map) => loosen_type(&mut map.values, types),
        _ => false,
    }
}

fn is_bare_object(ty: &Type, types: &Types) -> bool {
    let mut chain = types.chain(ty);
    let target = chain.find(|ty| !types.definition_of(ty).is_some_and(is_alias));
    let Some(Type::Map(map)) = target.filter(|_| Own::of(types, ty).is_none()) else {
        return false;
    };
    map.values == Type::Json
        && map.keys.as_ref().is_none_or(Text::is_plain)
        && map.min_members.is_none()
        && map.max_members.is_none()
}
