//! Finds error codes that no error enum uses, such as those in another property than `code`.
//!
//! The generator takes them from there only if the document says so.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{
    Content, Contract, ErrorCase, Presence, Shape, Status, Type, TypeId, Types,
};

/// A note on how to get a variant for each code, if error bodies list codes that have none.
pub(crate) fn suggestion(contract: &Contract) -> Option<String> {
    other_property(contract).or_else(|| unusable_property(contract))
}

/// A note that proposes `x-counterpart.problems.discriminator`, if the error responses of an
/// operation list several values of one property.
fn other_property(contract: &Contract) -> Option<String> {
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
        let listed = bodies.flat_map(|id| listed_values(types, id));
        for Listed { property, value, .. } in listed.filter(|one| one.is_required) {
            values.entry(property).or_default().insert(value);
        }
        for (property, _) in values.into_iter().filter(|(_, values)| values.len() > 1) {
            operations.entry(property).or_default().push(&operation.names.wire);
        }
    }

    let (property, operations) =
        operations.into_iter().max_by_key(|(name, own)| (own.len(), is_usual(name)))?;
    Some(format!(
        "errors from `{}` differ in `{property}`; to generate a variant for each value, add \
         `x-counterpart: {{ notation: 1, problems: {{ discriminator: {property} }} }}` to the \
         document",
        operations.first()?
    ))
}

/// A note about codes that need more than that setting: their property is optional, or their schema
/// serves several statuses.
fn unusable_property(contract: &Contract) -> Option<String> {
    let chosen = contract.problems.first().map(|problem| problem.discriminator.as_str());
    let has_codes = |name: &str| chosen.map_or_else(|| is_usual(name), |chosen| chosen == name);
    contract.operations.iter().find_map(|operation| {
        let bodies = operation.errors.iter().filter_map(|case| body(&contract.types, case));
        let listed = bodies.flat_map(|id| listed_values(&contract.types, id));
        let listed: Vec<_> = listed.filter(|one| has_codes(one.property)).collect();
        let Listed { property, .. } = listed.iter().find(|one| {
            listed.iter().any(|other| other.property == one.property && other.value != one.value)
        })?;

        Some(format!(
            "errors from `{}` list codes in `{property}` that have no variants; to generate them, \
             make the property required, give each status its own values, and set it as the \
             `discriminator` in `x-counterpart.problems` (the default is `code`)",
            operation.names.wire
        ))
    })
}

/// Returns true for a name that properties with error codes often have.
fn is_usual(name: &str) -> bool {
    name == "type" || name.to_lowercase().ends_with("code")
}

fn body(types: &Types, case: &ErrorCase) -> Option<TypeId> {
    case.kind.media().iter().find_map(|media| match &media.content {
        Content::Json(ty) => definition(types, ty),
        _ => None,
    })
}

fn definition(types: &Types, ty: &Type) -> Option<TypeId> {
    types.target(ty).definition_id()
}

/// A string that the `const` or `enum` of a property allows.
struct Listed<'t> {
    property: &'t str,
    value: &'t str,
    is_required: bool,
}

fn listed_values(types: &Types, id: TypeId) -> Vec<Listed<'_>> {
    let mut values = Vec::new();
    let mut add =
        |property, value, is_required| values.push(Listed { property, value, is_required });
    match &types.get(id).shape {
        Shape::Tagged(union) => {
            let tags = union.variants.iter().flat_map(|variant| &variant.tags);
            tags.for_each(|tag| add(union.tag.as_str(), tag.as_str(), true));
        }
        Shape::Untagged(union) => {
            let variants = union.variants.iter().filter_map(|one| definition(types, &one.ty));
            let structs = variants.filter(|id| matches!(types.get(*id).shape, Shape::Object(_)));
            let listed = structs.flat_map(|id| listed_values(types, id));
            values.extend(listed.filter(|one| !one.is_required));
        }
        Shape::Object(object) => {
            for pin in &object.pins {
                let Some(text) = pin.value.as_str() else { continue };
                add(&pin.wire, text, pin.required);
            }
            for member in &object.members {
                let shape = definition(types, &member.ty).map(|id| &types.get(id).shape);
                let Some(Shape::Enum(listed)) = shape else { continue };
                for text in listed.variants.iter().filter_map(|variant| variant.value.as_str()) {
                    add(&member.name.wire, text, member.presence == Presence::Required);
                }
            }
        }
        _ => {}
    }
    values
}
