//! Types that differ between requests and responses.

use std::collections::BTreeMap;

use counterpart_diagnostic::SourceId;
use counterpart_model::references::{in_definition, in_media, in_type};
use counterpart_model::{
    Additional, Contract, Definition, Direction, Member, OneWay, Presence, Shape, TypeId, Types,
};

const REQUEST: Direction = Direction { request: true, response: false };
const RESPONSE: Direction = Direction { request: false, response: true };

/// Gives requests a type of their own where a property is only sent or only required in one
/// direction. Returns whether some types may have become unused.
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
    let mut has_unused = !requests.is_empty();
    for id in ids {
        let definition = contract.types.get_mut(id);
        if definition.direction == REQUEST {
            has_unused |= definition.hides_read_only();
            in_definition(definition, &mut use_requests);
        }
        fit(definition);
    }
    has_unused
}

/// Identifies a definition's schema, which is the same for its request and response types.
pub(super) fn schema_of(definition: &Definition) -> (SourceId, String) {
    (definition.origin.span.source, definition.origin.pointer.clone())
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

/// Removes the properties that aren't sent in the only direction of a type, and requires those that
/// are required in it.
fn fit(definition: &mut Definition) {
    let Definition { shape: Shape::Object(object), direction, choices, .. } = definition else {
        return;
    };
    let required = match *direction {
        REQUEST => OneWay::WriteOnly { required: true },
        RESPONSE => OneWay::ReadOnly,
        _ => return,
    };
    for member in object.members.iter_mut().filter(|member| member.one_way == Some(required)) {
        member.presence = Presence::Required;
    }

    let is_unsent = |member: &mut Member| {
        if direction.request {
            choices.omits_read_only && member.read_only
        } else {
            matches!(member.one_way, Some(OneWay::WriteOnly { .. }))
        }
    };
    let unsent: Vec<String> =
        object.members.extract_if(.., is_unsent).map(|member| member.name.wire).collect();

    // The other side may send such a property anyway. That's no violation, and a server's map
    // mustn't hold it. To a client, it's like any undeclared property.
    if choices.omits_read_only || object.additional == Additional::Closed {
        choices.skipped = unsent;
    }
}
