//! Finds examples in the document.

use counterpart_document::load::Node;
use counterpart_document::resolve::{MAX_CHAIN, Resolver};

use crate::document::{followed, target};

#[derive(Debug, Clone, Copy)]
pub(crate) struct Example<'d> {
    /// The key in `examples`.
    pub(crate) name: Option<&'d str>,
    pub(crate) value: Node<'d>,
}

/// The examples of a media type or a header. Those with `externalValue` are not loaded.
pub(crate) fn examples_of<'d>(resolver: &Resolver<'d>, node: Node<'d>) -> Vec<Example<'d>> {
    let single = node.get("example").map(|value| Example { name: None, value });
    let named = node.members_of("examples").filter_map(|member| {
        let example = followed(resolver, member.value);
        let value =
            ["value", "dataValue", "serializedValue"].iter().find_map(|key| example.get(key))?;
        Some(Example { name: Some(member.name), value })
    });
    single.into_iter().chain(named).filter(|example| is_given(example.value)).collect()
}

/// The examples of a schema, the nearest first.
pub(super) fn of_schema<'d>(resolver: &Resolver<'d>, schema: Option<Node<'d>>) -> Vec<Example<'d>> {
    let own =
        |schema: Node<'d>| schema.get("example").into_iter().chain(schema.items_of("examples"));
    let values = chain(resolver, schema).flat_map(own).filter(|value| is_given(*value));
    values.map(|value| Example { name: None, value }).collect()
}

/// Returns false for `{ $ref: pet.json }`, which stands for an example that isn't loaded.
pub(crate) fn is_given(example: Node<'_>) -> bool {
    example.get_str("$ref").is_none() || example.members().count() > 1
}

/// The value of a keyword in a schema, or in one that it refers to.
pub(super) fn keyword<'d>(
    resolver: &Resolver<'d>,
    schema: Option<Node<'d>>,
    name: &str,
) -> Option<Node<'d>> {
    chain(resolver, schema).find_map(|schema| schema.get(name))
}

/// A schema, and those that describe the same values.
fn chain<'d>(resolver: &Resolver<'d>, schema: Option<Node<'d>>) -> impl Iterator<Item = Node<'d>> {
    let next = |schema: &Node<'d>| target(resolver, *schema).or_else(|| only_part(*schema));
    std::iter::successors(schema, move |schema| {
        next(schema).filter(|_| schema.get("properties").is_none())
    })
    .take(MAX_CHAIN)
}

/// The schema within wrappers that only add a description or `null`.
fn only_part(schema: Node<'_>) -> Option<Node<'_>> {
    let parts = ["allOf", "anyOf", "oneOf"].iter().find_map(|keyword| schema.get(keyword))?;
    let mut essential = parts.items().filter(|part| {
        let has_type = part.get("type").is_some_and(|ty| ty.scalar_text() != Some("null"));
        has_type
            || ["$ref", "properties", "required"].iter().any(|keyword| part.get(keyword).is_some())
    });
    essential.next().filter(|_| essential.next().is_none())
}
