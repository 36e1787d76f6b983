//! Types that differ between requests and responses.

use std::collections::BTreeMap;

use counterpart_model::references::{in_definition, in_media, in_type};
use counterpart_model::{
    Additional, Assertion, Contract, Definition, Direction, Member, OneWay, Presence, Shape,
    TypeId, Types,
};

const REQUEST: Direction = Direction { request: true, response: false };
const RESPONSE: Direction = Direction { request: false, response: true };

/// Gives requests a type of their own where a property is only sent or only required in one
/// direction. Returns whether there is one.
pub(super) fn split(contract: &mut Contract) -> bool {
    let requests = add_request_types(&mut contract.types);
    let mut use_requests = |id: &mut TypeId| *id = requests.get(id).copied().unwrap_or(*id);
    for id in requests.values() {
        in_definition(contract.types.get_mut(*id), &mut use_requests);
    }
    for operation in &mut contract.operations {
        operation
            .parameters
            .iter_mut()
            .for_each(|parameter| in_type(&mut parameter.ty, &mut use_requests));
        in_media(operation.body.iter_mut().flat_map(|body| &mut body.media), &mut use_requests);
    }
    let ids: Vec<TypeId> = contract.types.iter().map(|(id, _)| id).collect();
    for id in ids {
        let definition = contract.types.get_mut(id);
        if definition.direction == REQUEST {
            in_definition(definition, &mut use_requests);
        }
        fit(definition);
    }
    !requests.is_empty()
}

/// Adds a copy of each such definition for requests. The original is left to responses.
fn add_request_types(types: &mut Types) -> BTreeMap<TypeId, TypeId> {
    let mut requests = BTreeMap::new();
    for (id, name) in types.request_types() {
        let definition = types.get_mut(id);
        definition.direction = RESPONSE;
        let mut request = Definition { direction: REQUEST, ..definition.clone() };
        request.name.rust = name;
        requests.insert(id, types.add(request));
    }
    requests
}

/// Removes properties that are not sent in the only direction of a type, and makes others optional
/// that are not required in it.
fn fit(definition: &mut Definition) {
    let Shape::Object(object) = &mut definition.shape else { return };
    if definition.direction == REQUEST {
        let written =
            |member: &&mut Member| member.one_way == Some(OneWay::WriteOnly { required: true });
        object
            .members
            .iter_mut()
            .filter(written)
            .for_each(|member| member.presence = Presence::Required);
    }
    if definition.direction != RESPONSE {
        return;
    }
    let read = |member: &&mut Member| member.one_way == Some(OneWay::ReadOnly);
    object.members.iter_mut().filter(read).for_each(|member| member.presence = Presence::Required);
    let is_unsent = |member: &mut Member| matches!(member.one_way, Some(OneWay::WriteOnly { .. }));
    let declared: Vec<String> =
        object.members.iter().map(|member| member.name.wire.clone()).collect();
    let unsent = object.members.extract_if(.., is_unsent).count();
    if unsent > 0 && object.additional == Additional::Closed && object.patterns.is_empty() {
        // A server may send the property nevertheless, and clients ignore it.
        object.additional = Additional::Ignored;
        let declared = declared.into_iter().chain(object.pins.iter().map(|pin| pin.wire.clone()));
        let named = declared.map(|name| (name, Vec::new())).collect();
        let rule =
            Assertion::Members { named, patterns: Vec::new(), additional: vec![Assertion::Never] };
        definition.assertions.push(rule);
    }
}
