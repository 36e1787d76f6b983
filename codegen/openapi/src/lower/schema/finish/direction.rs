//! Determines which types are used in requests and responses, and applies `readOnly` and
//! `writeOnly`.

use super::walk::{children, named, references};
use counterpart_model::{Direction, OneWay, Presence, Shape, Type, TypeId, Types};

/// Marks all types that the types of requests and responses contain.
pub(super) fn spread(types: &mut Types, roots: &[(Type, Direction)]) {
    let mut waiting: Vec<(TypeId, Direction)> = Vec::new();
    let mut found = Vec::new();
    for (ty, direction) in roots {
        references(ty, &mut found);
        waiting.extend(found.drain(..).map(|id| (id, *direction)));
    }
    while let Some((id, direction)) = waiting.pop() {
        let definition = types.get_mut(id);
        let known = definition.direction;
        let both = Direction {
            request: known.request || direction.request,
            response: known.response || direction.response,
        };
        if both == known {
            continue;
        }
        definition.direction = both;
        children(&definition.shape).for_each(|ty| references(ty, &mut found));
        definition.assertions.iter().for_each(|assertion| named(assertion, &mut found));
        waiting.extend(found.drain(..).map(|held| (held, both)));
    }
}

/// Makes required properties optional if `readOnly` or `writeOnly` excludes them from a direction
/// in which their type is used. [`OneWay`] still tells that they are required in the other one.
pub(super) fn weaken(types: &mut Types) {
    let ids: Vec<TypeId> = types.iter().map(|(id, _)| id).collect();
    for id in ids {
        let definition = types.get_mut(id);
        let Direction { request, response } = definition.direction;
        let Shape::Object(object) = &mut definition.shape else { continue };
        for member in &mut object.members {
            let is_weak = match member.one_way {
                Some(OneWay::ReadOnly) => request,
                Some(OneWay::WriteOnly { required }) => response && required,
                None => false,
            };
            if is_weak {
                member.presence = Presence::Optional;
            }
        }
    }
}
