//! Real changes of one schema, and the operations that use it.

use std::collections::BTreeSet;

use counterpart_model::Literal;
use counterpart_test_support::random::Random;

use super::document::{Tree, object, text};
use super::schemas::{Pointer, places, references};

/// The place of a schema that can be changed, if there is one.
pub(crate) fn pick(document: &Literal, random: &mut Random) -> Option<Pointer> {
    // The schema of problems has its own rules.
    let shared = reached(document, vec![vec!["x-counterpart".to_owned()]]);
    let can_change = |place: &Pointer| {
        let is_own = !shared.iter().any(|root| place.starts_with(root));
        // Other media types may be unsupported, and are then not in the contract.
        let media = place.iter().skip_while(|token| *token != "content").nth(1);
        is_own
            && media.is_none_or(|media| media.contains("json"))
            && document.at(place).is_some_and(|schema| change(schema).is_some())
    };
    let found: Vec<Pointer> = places(document).into_iter().filter(can_change).collect();
    random.pick(&found).cloned()
}

/// The schema with another limit, or with one more property.
pub(crate) fn change(schema: &Literal) -> Option<Literal> {
    // In 3.0 everything next to `$ref` is ignored, and a limit next to a closed set of values
    // changes nothing.
    if ["$ref", "enum", "const", "allOf", "oneOf", "anyOf", "format"]
        .iter()
        .any(|name| schema.get(name).is_some())
    {
        return None;
    }
    let mut changed = schema.clone();
    let limit = match schema.get("type")?.as_str()? {
        "string" => "maxLength",
        "integer" => "maximum",
        "array" => "maxItems",
        "object" => {
            let properties = changed.at_mut(&["properties".to_owned()])?;
            let Literal::Object(properties) = properties else { return None };
            properties.insert(0, ("added".to_owned(), object([("type", text("string"))])));
            return Some(changed);
        }
        _ => return None,
    };
    let Literal::Object(members) = &mut changed else { return None };
    members.retain(|(name, _)| name != limit);
    members.push((limit.to_owned(), Literal::Integer(7_654)));
    Some(changed)
}

/// The operations that use a place of the document, by following references in its text. `None` if
/// one has no id.
pub(crate) fn users(document: &Literal, place: &Pointer) -> Option<BTreeSet<String>> {
    let mut users = BTreeSet::new();
    let Some(Literal::Object(paths)) = document.get("paths") else { return None };
    for (path, item) in paths {
        let Literal::Object(members) = item else { continue };
        for (method, operation) in
            members.iter().filter(|(_, operation)| operation.get("responses").is_some())
        {
            let id = operation.get("operationId").and_then(Literal::as_str)?;
            let at = |name: &str| vec!["paths".to_owned(), path.clone(), name.to_owned()];
            if reached(document, vec![at(method), at("parameters")])
                .iter()
                .any(|root| place.starts_with(root))
            {
                users.insert(id.to_owned());
            }
        }
    }
    Some(users)
}

/// The places themselves, and everything that is referred to from there.
fn reached(document: &Literal, roots: Vec<Pointer>) -> BTreeSet<Pointer> {
    let mut found = BTreeSet::new();
    let mut open = roots;
    while let Some(place) = open.pop() {
        if let Some(tree) = document.at(&place)
            && found.insert(place)
        {
            open.extend(references(tree));
            open.extend(subtypes(tree));
        }
    }
    found
}

/// A base schema refers to its subtypes only in the mapping of its discriminator.
fn subtypes(schema: &Literal) -> Vec<Pointer> {
    let mapping =
        schema.get("discriminator").and_then(|discriminator| discriminator.get("mapping"));
    let Some(Literal::Object(mapping)) = mapping else { return Vec::new() };
    mapping.iter().flat_map(|(_, target)| references(&object([("$ref", target.clone())]))).collect()
}
