//! Descriptions for items that have none of their own, from their neighbors in the contract.

use counterpart_model::{Contract, Docs, Media, Shape, Type, Types};

/// Gives a property, parameter or body the description of the schema that it refers to, and tells
/// of an inline schema where it is used.
pub(super) fn complete(contract: &mut Contract) {
    inherit_in_objects(&mut contract.types);
    let Contract { types, operations, webhooks, .. } = contract;
    for operation in operations.iter_mut().chain(&mut webhooks.operations) {
        for parameter in &mut operation.parameters {
            inherit(&mut parameter.docs, &parameter.ty, types);
        }
        if let Some(body) = &mut operation.body
            && let Some(ty) = body.media.iter().find_map(|media| media.content.value_type())
        {
            inherit(&mut body.docs, ty, types);
        }
    }

    for (ty, place) in places(contract) {
        locate(&ty, &place, &mut contract.types);
    }
}

fn inherit_in_objects(types: &mut Types) {
    for id in types.ids() {
        let Shape::Object(mut object) = types.get(id).shape.clone() else { continue };
        for member in &mut object.members {
            inherit(&mut member.docs, &member.ty, types);
        }
        types.get_mut(id).shape = Shape::Object(object);
    }
}

/// Only the first paragraph is repeated. The type of the field leads to the rest.
fn inherit(docs: &mut Docs, ty: &Type, types: &Types) {
    if *docs != Docs::default() {
        return;
    }
    let ty = if let Type::Nullable(inner) = ty { inner } else { ty };
    let mut definitions = types.chain(ty).filter_map(|ty| types.definition_of(ty));
    let Some(source) = definitions.find(|one| one.docs != Docs::default()) else { return };

    let text = source.docs.description.as_deref().or(source.docs.summary.as_deref());
    docs.description = text.and_then(|text| text.trim().split("\n\n").next()).map(str::to_owned);
}

/// The types of all bodies, parameters and properties, each with words for its place.
fn places(contract: &Contract) -> Vec<(Type, String)> {
    let mut places = Vec::new();
    for operation in contract.all_operations() {
        let name = &operation.names.wire;
        let mut add = |media: &[Media], place: &str| {
            let values = media.iter().filter_map(|media| media.content.value_type());
            places.extend(values.map(|ty| (ty.clone(), format!("the `{name}` {place} body"))));
        };
        add(operation.request_media(), "request");
        operation.responses.iter().for_each(|response| add(&response.media, "response"));
        operation.errors.iter().for_each(|case| add(case.kind.media(), "error"));
        for parameter in &operation.parameters {
            let place = format!("the `{}` parameter of `{name}`", parameter.name.wire);
            places.push((parameter.ty.clone(), place));
        }
    }

    for (_, definition) in contract.types.iter() {
        let name = &definition.name.rust;
        match &definition.shape {
            Shape::Object(object) => places.extend(object.members.iter().map(|member| {
                (member.ty.clone(), format!("the `{}` property of `{name}`", member.name.wire))
            })),
            Shape::Alias(ty @ (Type::Array(_) | Type::Map(_))) | Shape::Newtype(ty) => {
                places.push((ty.clone(), format!("`{name}`")));
            }
            _ => {}
        }
    }
    places
}

fn locate(ty: &Type, place: &str, types: &mut Types) {
    match ty {
        Type::Nullable(inner) => locate(inner, place, types),
        Type::Array(array) => locate(&array.items, &format!("each item in {place}"), types),
        Type::Map(map) => locate(&map.values, &format!("each value in {place}"), types),
        Type::Named(id) | Type::Boxed(id) => {
            let definition = types.get_mut(*id);
            if !definition.has_name() && definition.docs == Docs::default() {
                definition.docs.summary = Some(format!("The type of {place}."));
            }
        }
        _ => {}
    }
}
