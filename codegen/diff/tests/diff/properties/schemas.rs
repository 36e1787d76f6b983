//! Finds schemas and references in a document.

use counterpart_core::formats::json_pointer;
use counterpart_model::Literal;

/// The tokens of a JSON pointer.
pub(crate) type Pointer = Vec<String>;

/// The places of schemas that can be written in place or behind a `$ref`, as one likes: those of
/// properties, items, media types, parameters and headers. Variants of unions are not among them,
/// since their names select them.
pub(crate) fn places(document: &Literal) -> Vec<Pointer> {
    let mut found = Vec::new();
    any(document, &mut Vec::new(), &mut found);
    found
}

/// Keys below which there is data, or what only this toolkit reads.
fn is_data(key: &str) -> bool {
    ["example", "examples", "default", "enum", "const"].contains(&key) || key.starts_with("x-")
}

fn any(tree: &Literal, at: &mut Pointer, found: &mut Vec<Pointer>) {
    each(tree, at, &mut |key, value, at| match key {
        "schema" => place(value, at, found),
        "schemas" => each(value, at, &mut |_, schema, at| inside(schema, at, found)),
        "callbacks" | "webhooks" => {}
        _ if is_data(key) => {}
        _ => any(value, at, found),
    });
}

fn place(schema: &Literal, at: &mut Pointer, found: &mut Vec<Pointer>) {
    if matches!(schema, Literal::Object(_)) {
        found.push(at.clone());
    }
    inside(schema, at, found);
}

fn inside(schema: &Literal, at: &mut Pointer, found: &mut Vec<Pointer>) {
    each(schema, at, &mut |key, value, at| match key {
        "properties" => each(value, at, &mut |_, property, at| place(property, at, found)),
        "items" | "additionalProperties" => place(value, at, found),
        "allOf" | "anyOf" | "oneOf" => each(value, at, &mut |_, part, at| inside(part, at, found)),
        _ => {}
    });
}

fn each(tree: &Literal, at: &mut Pointer, then: &mut dyn FnMut(&str, &Literal, &mut Pointer)) {
    let mut step = |token: String, value: &Literal| {
        at.push(token.clone());
        then(&token, value, at);
        at.pop();
    };
    match tree {
        Literal::Object(members) => {
            members.iter().for_each(|(name, value)| step(name.clone(), value));
        }
        Literal::Array(items) => {
            items.iter().enumerate().for_each(|(index, value)| step(index.to_string(), value));
        }
        _ => {}
    }
}

/// Every `$ref` of a document that stays in it, as pointers.
pub(crate) fn references(tree: &Literal) -> Vec<Pointer> {
    match tree {
        Literal::Object(members) => {
            let own = members
                .iter()
                .filter(|(name, _)| name == "$ref")
                .filter_map(|(_, value)| target(value.as_str()?));
            own.chain(members.iter().flat_map(|(_, value)| references(value))).collect()
        }
        Literal::Array(items) => items.iter().flat_map(references).collect(),
        _ => Vec::new(),
    }
}

/// `#/components/schemas/A~1b` → `components`, `schemas`, `A/b`
pub(crate) fn target(reference: &str) -> Option<Pointer> {
    let tokens = reference.strip_prefix("#/")?.split('/');
    Some(
        tokens
            .map(|token| json_pointer::unescape(token).replace("%7B", "{").replace("%7D", "}"))
            .collect(),
    )
}
