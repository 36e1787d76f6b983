//! Finds error codes in another property than `code`.
//!
//! The generator takes them from there only if the document says so, since the error enums of
//! existing programs would change.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{
    Content, Contract, ErrorCase, ErrorKind, Presence, Shape, Status, Type, TypeId, Types,
};

/// A note that proposes `x-counterpart.problems.discriminator`, if the error responses of an
/// operation list several values of one property.
#[must_use]
pub fn suggestion(contract: &Contract) -> Option<String> {
    // A document has one such property, so it would lose the codes that it has.
    if !contract.problems.is_empty() {
        return None;
    }
    let types = &contract.types;
    let mut statuses: BTreeMap<TypeId, BTreeSet<Status>> = BTreeMap::new();
    for case in contract.operations.iter().flat_map(|operation| &operation.errors) {
        let Some(id) = body(types, case) else { continue };
        statuses.entry(id).or_default().insert(case.status);
    }

    let mut operations: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for operation in &contract.operations {
        let exact = operation.errors.iter().filter(|case| matches!(case.status, Status::Exact(_)));
        // A schema for several statuses does not say which codes each of them has.
        let bodies = exact
            .filter_map(|case| body(types, case))
            .filter(|id| statuses.get(id).is_some_and(|all| all.len() == 1));
        let mut values: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for (property, value) in bodies.flat_map(|id| listed_values(types, id)) {
            values.entry(property).or_default().insert(value);
        }
        for (property, _) in values.into_iter().filter(|(_, values)| values.len() > 1) {
            operations.entry(property).or_default().push(&operation.names.wire);
        }
    }

    let is_usual = |name: &str| name == "type" || name.to_lowercase().ends_with("code");
    let (property, operations) =
        operations.into_iter().max_by_key(|(name, own)| (own.len(), is_usual(name)))?;
    Some(format!(
        "the errors of `{}` differ in `{property}`; for a variant for each value, add \
         `x-counterpart: {{ notation: 1, problems: {{ discriminator: {property} }} }}` to the \
         document",
        operations.first()?
    ))
}

fn body(types: &Types, case: &ErrorCase) -> Option<TypeId> {
    let ErrorKind::Codeless { media, .. } = &case.kind else { return None };
    media.iter().find_map(|media| match &media.content {
        Content::Json(ty) => definition(types, ty),
        _ => None,
    })
}

fn definition(types: &Types, ty: &Type) -> Option<TypeId> {
    let (Type::Named(id) | Type::Boxed(id)) = types.target(ty) else { return None };
    Some(*id)
}

/// The name of each required property with each string that its `const` or `enum` allows.
fn listed_values(types: &Types, id: TypeId) -> Vec<(&str, &str)> {
    let mut values = Vec::new();
    match &types.get(id).shape {
        Shape::Tagged(union) => {
            let tags = union.variants.iter().flat_map(|variant| &variant.tags);
            values.extend(tags.map(|tag| (union.tag.as_str(), tag.as_str())));
        }
        Shape::Object(object) => {
            let pins = object.pins.iter().filter(|pin| pin.required);
            values.extend(pins.filter_map(|pin| Some((pin.wire.as_str(), pin.value.as_str()?))));
            for member in object.members.iter().filter(|one| one.presence == Presence::Required) {
                let shape = definition(types, &member.ty).map(|id| &types.get(id).shape);
                let Some(Shape::Enum(listed)) = shape else { continue };
                let texts = listed.variants.iter().filter_map(|variant| variant.value.as_str());
                values.extend(texts.map(|text| (member.name.wire.as_str(), text)));
            }
        }
        _ => {}
    }
    values
}
