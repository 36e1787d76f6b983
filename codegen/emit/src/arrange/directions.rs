//! Types that differ between requests and responses.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::SourceId;
use counterpart_model::references::{in_definition, in_media, in_type, with_holders};
use counterpart_model::{
    Contract, Definition, Direction, Member, OneWay, Presence, Shape, TypeId, Types,
};

use crate::print::free_name::with_suffix;

const REQUEST: Direction = Direction { request: true, response: false };
const RESPONSE: Direction = Direction { request: false, response: true };

/// Gives requests a type of their own where a property is only sent or only required in one
/// direction. Returns whether some types may have become unused.
pub(super) fn split(contract: &mut Contract) -> bool {
    let in_parameters = hiding_in_parameters(contract);
    let one_way = contract.types.with_one_way_properties();
    let requests = add_request_types(&mut contract.types);
    let mut parameters = requests.clone();
    for id in in_parameters {
        let definition = contract.types.get_mut(id);
        if definition.direction.response && !one_way.contains(&id) {
            // The type for responses has every property, and requires no more than a request.
            definition.direction.request = true;
            parameters.remove(&id);
        } else if !definition.choices.is_for_parameters {
            parameters.insert(id, add_parameter_type(&mut contract.types, id));
        }
    }

    let mut use_requests = |id: &mut TypeId| *id = requests.get(id).copied().unwrap_or(*id);
    let mut use_parameters = |id: &mut TypeId| *id = parameters.get(id).copied().unwrap_or(*id);
    for operation in &mut contract.operations {
        for parameter in &mut operation.parameters {
            in_type(&mut parameter.ty, &mut use_parameters);
        }
        in_media(operation.body.iter_mut().flat_map(|body| &mut body.media), &mut use_requests);
    }

    // This needs the one-way properties of all types, which `fit` removes.
    for id in contract.types.ids() {
        let definition = contract.types.get(id);
        let assertions = contract.types.directed_assertions(definition, definition.direction);
        contract.types.get_mut(id).assertions = assertions;
    }

    let mut has_unused = !requests.is_empty();
    for id in contract.types.ids() {
        let definition = contract.types.get_mut(id);
        if definition.direction == REQUEST {
            has_unused |= definition.hides_read_only();
            if definition.choices.is_for_parameters {
                in_definition(definition, &mut use_parameters);
            } else {
                in_definition(definition, &mut use_requests);
            }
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

/// Returns the definitions in parameters whose type for request bodies leaves out a `readOnly`
/// property, itself or in a part. Parameters need that property.
fn hiding_in_parameters(contract: &Contract) -> BTreeSet<TypeId> {
    let ids = contract.parameter_types();
    let definitions = || ids.iter().map(|id| (*id, contract.types.get(*id)));
    let hiding = definitions().filter(|(_, one)| one.hides_read_only()).map(|(id, _)| id);
    with_holders(hiding.collect(), definitions())
}

/// Adds a copy of a definition for parameters, such as `PetParameter`. It's always local, since a
/// crate of shared types doesn't know how they're used.
fn add_parameter_type(types: &mut Types, id: TypeId) -> TypeId {
    let mut copy = Definition { direction: REQUEST, ..types.get(id).clone() };
    let name = format!("{}Parameter", copy.name.rust.trim_start_matches("r#"));
    let is_taken = |name: &str| types.iter().any(|(_, other)| other.name.rust == name);
    copy.name.rust = with_suffix(&name, "Value", is_taken);
    copy.choices.is_for_parameters = true;
    copy.choices.is_shared = false;
    types.add(copy)
}

/// Removes the properties that aren't sent in the only direction of a type, and requires those that
/// are required in it.
fn fit(definition: &mut Definition) {
    let hides_read_only = definition.hides_read_only();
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
            hides_read_only && member.read_only
        } else {
            matches!(member.one_way, Some(OneWay::WriteOnly { .. }))
        }
    };
    let unsent: Vec<String> =
        object.members.extract_if(.., is_unsent).map(|member| member.name.wire).collect();

    // The other side may send such a property anyway. That's no violation, and no map may hold it.
    choices.skipped = unsent;
}
