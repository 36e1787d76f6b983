//! The overlay for the parts of a multipart body that only a union or a condition declares.

use super::super::context::Lowering;
use super::super::overlay;
use super::super::schema::literal;
use counterpart_diagnostic::Action;
use counterpart_document::load::{Node, Version};
use counterpart_document::resolve::Position;
use counterpart_model::Literal;
use std::collections::{BTreeMap, HashSet, VecDeque};

/// Keywords that a copy of a schema omits. A default would apply to the other variants too.
const OMITTED: &[&str] = &["description", "title", "example", "examples", "default"];

/// The actions that list each part besides the `held` ones in the body's own `properties`.
pub(super) fn listing<'a>(lowering: &Lowering<'a>, body: Node<'a>, held: &[&str]) -> Vec<Action> {
    let mut parts: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for schema in applicable_schemas(lowering, body) {
        let dependent =
            schema.values_of("dependentRequired").chain(schema.values_of("dependencies"));
        let required = dependent.chain(schema.get("required")).flat_map(Node::items);
        for name in required.filter_map(Node::as_str) {
            parts.entry(name).or_default();
        }
        // `false` and `not` exclude a part from a variant.
        let is_allowed = |part: &Node<'a>| {
            part.as_bool() != Some(false) && !part.get("not").is_some_and(Node::is_empty)
        };
        for part in schema.values_of("properties").filter(is_allowed) {
            let Some(name) = part.key().filter(|name| !held.contains(name)) else { continue };
            let copy = copy_of(lowering, part).to_json();
            if part.source() != body.source() && copy.contains("\"$ref\"") {
                // The reference is relative to its own file.
                return Vec::new();
            }
            let copies = parts.entry(name).or_default();
            if !copies.contains(&copy) {
                copies.push(copy);
            }
        }
    }
    parts.retain(|name, _| !held.contains(name));
    if parts.is_empty() {
        return Vec::new();
    }

    let listed = parts.iter().map(|(name, copies)| format!("{name:?}: {}", any_of(copies)));
    let properties = format!("properties: {{ {} }}", listed.collect::<Vec<_>>().join(", "));
    let workspace = lowering.resolver.workspace();
    // OpenAPI 3.0 ignores keywords next to `$ref`, and other bodies may share the target.
    match body.get("$ref").filter(|_| lowering.resolver.version() == Version::V3_0) {
        Some(reference) => {
            let target = literal(reference).to_json();
            let update = format!("{{ allOf: [{{ $ref: {target} }}], {properties} }}");
            overlay::replace(workspace, reference, &update)
        }
        None => overlay::update(workspace, body, &format!("{{ {properties} }}")),
    }
}

/// The schema of a part that has one of these. A file can hold the others too.
fn any_of(schemas: &[String]) -> String {
    let file = schemas.iter().find(|schema| schema.contains(r#""format":"binary""#));
    match (file, schemas) {
        (Some(only), _) | (None, [only]) => only.clone(),
        (None, []) => "{}".to_owned(),
        (None, several) => format!("{{ anyOf: [{}] }}", several.join(", ")),
    }
}

/// The declared schema of a part, with the format that a file needs.
fn copy_of<'a>(lowering: &Lowering<'a>, schema: Node<'a>) -> Literal {
    let entry = |name: &str, value: &str| (name.to_owned(), Literal::String(value.to_owned()));
    if applicable_schemas(lowering, schema).into_iter().any(super::files::has_binary_keyword) {
        return Literal::Object(vec![entry("type", "string"), entry("format", "binary")]);
    }

    let kept = schema.members().filter(|keyword| !OMITTED.contains(&keyword.name));
    let copies = kept.map(|keyword| {
        let is_items = keyword.name == "items";
        let copy = if is_items { copy_of(lowering, keyword.value) } else { literal(keyword.value) };
        (keyword.name.to_owned(), copy)
    });
    Literal::Object(copies.collect())
}

/// All schemas that can apply to the same value as this one. Their problems are not reported.
fn applicable_schemas<'a>(lowering: &Lowering<'a>, schema: Node<'a>) -> Vec<Node<'a>> {
    let mut found = Vec::new();
    let mut seen = HashSet::new();
    let mut waiting = VecDeque::from([schema]);
    while let Some(next) = waiting.pop_front() {
        let resolved = lowering.silent.follow_silently(next, Position::Schema);
        let Some(resolved) = resolved else { continue };
        for node in resolved.siblings().chain([resolved.node]) {
            if seen.insert(node.identity()) {
                let get = |keyword| node.get(keyword);
                let lists = ["allOf", "oneOf", "anyOf"].into_iter().filter_map(get);
                waiting.extend(lists.flat_map(Node::items).chain(get("then")).chain(get("else")));
                waiting.extend(node.values_of("dependentSchemas"));
                waiting.extend(node.values_of("dependencies"));
                found.push(node);
            }
        }
    }
    found
}
