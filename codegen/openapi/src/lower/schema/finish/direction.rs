//! Determines which types are used in requests and responses, and applies `readOnly` and
//! `writeOnly`.

use counterpart_model::references::{in_definition, in_type};
use counterpart_model::{Direction, Member, OneWay, Presence, Shape, Type, TypeId, Types};
use std::collections::BTreeSet;

/// Marks all types that the types of requests and responses contain.
pub(super) fn spread(types: &mut Types, roots: &[(Type, Direction)]) {
    let mut waiting: Vec<(TypeId, Direction)> = Vec::new();
    for (ty, direction) in roots {
        in_type(&mut ty.clone(), &mut |id| waiting.push((*id, *direction)));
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
        in_definition(definition, &mut |held| waiting.push((*held, both)));
    }
}

/// Makes required properties optional if `readOnly` or `writeOnly` excludes them from a direction
/// in which their type is used. [`OneWay`] still tells that they are required in the other one.
pub(super) fn weaken(types: &mut Types) {
    for id in types.ids() {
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

/// Lets requests keep the `readOnly` properties that select a union's variant. Frameworks mark a
/// discriminator like that if its class has no setter for it, but callers must still send it.
pub(super) fn keep_selecting_properties(types: &mut Types) {
    if !types.all_members().any(|member| member.read_only) {
        return;
    }

    let mut selecting = Vec::new();
    for (union, definition) in types.iter() {
        let tag = match &definition.shape {
            Shape::Tagged(union) => Some(&union.tag),
            Shape::Untagged(union) => union.selector.as_ref().map(|selector| &selector.property),
            _ => continue,
        };
        let selects = |member: &Member| match tag {
            Some(tag) => member.name.wire == *tag,
            None => types.constant(types.behind(&member.ty)).is_some(),
        };
        for id in variants(types, union) {
            let members = types.get(id).members().iter().enumerate();
            let found = members.filter(|(_, member)| member.read_only && selects(member));
            selecting.extend(found.map(|(at, _)| (id, at)));
        }
    }

    for (id, at) in selecting {
        if let Shape::Object(object) = &mut types.get_mut(id).shape
            && let Some(member) = object.members.get_mut(at)
        {
            member.read_only = false;
        }
    }
}

/// Returns the definitions that can hold a union's whole value.
fn variants(types: &Types, union: TypeId) -> BTreeSet<TypeId> {
    let mut found = BTreeSet::new();
    let mut waiting = vec![union];
    while let Some(id) = waiting.pop() {
        let shape = &types.get(id).shape;
        if found.insert(id) && !matches!(shape, Shape::Object(_)) {
            waiting.extend(
                shape.parts().into_iter().filter_map(|ty| types.behind(ty).definition_id()),
            );
        }
    }
    found
}
