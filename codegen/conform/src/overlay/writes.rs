//! Finds the request bodies that have to follow a repair, so that what can be read can be saved.
//!
//! A document often repeats a resource's properties in the body of its `PUT`. If `content` becomes
//! a union in the response and stays a string in that body, a client can't send back what it has
//! fetched. So `walk` descends through these bodies along with the response's schema.

use std::collections::BTreeSet;

use counterpart_core::media_type::lowercase_essence;
use counterpart_document::load::Node;
use counterpart_openapi::{literal, node_at};
use counterpart_values::resources::is_reading;

use super::Observation;
use super::keywords::{flatten, types, with_variants};
use super::responses::is_json;
use super::source::{Source, items};

/// The schemas of the JSON bodies that the writes on a successful operation's path take.
pub(super) fn bodies<'w>(source: &Source<'w>, observation: &Observation<'_>) -> Vec<Node<'w>> {
    let Observation { contract, operation, response, .. } = *observation;
    if response.status >= 300 {
        return Vec::new();
    }
    let on_path = contract.operations.iter().filter(|one| one.path.text == operation.path.text);
    let writes = on_path.filter(|one| !is_reading(one));
    let writes = writes.filter_map(|one| node_at(source.resolver.workspace(), &one.origin));
    writes.flat_map(|write| json_bodies(source, write)).collect()
}

fn json_bodies<'w>(source: &Source<'w>, operation: Node<'w>) -> Vec<Node<'w>> {
    let body = operation.get("requestBody").and_then(|body| source.follow(body));
    let content = body.and_then(|body| body.get("content")).into_iter().flat_map(Node::members);
    let media = content.filter(|media| is_json(&lowercase_essence(media.name)));

    // Swagger 2.0 has a parameter instead, which may belong to the path.
    let holders = [operation].into_iter().chain(operation.parent());
    let parameters = holders.flat_map(|holder| items(holder, "parameters"));
    let parameter = parameters
        .filter_map(|parameter| source.follow(parameter))
        .find(|parameter| parameter.get_str("in") == Some("body"));

    let holders = media.map(|media| media.value).chain(parameter);
    holders.filter_map(|holder| holder.get("schema")).collect()
}

pub(super) fn is_writable<'w>(source: &Source<'w>, schema: Node<'w>) -> bool {
    !flatten(source, &[schema], None).iter().any(|part| part.is_true("readOnly"))
}

/// Returns true if a write's schema only has types that the response's has too. Otherwise they
/// differ on purpose, as when a write takes the ID of the object that a response embeds.
pub(super) fn repeats_types<'w>(source: &Source<'w>, write: Node<'w>, read: Node<'w>) -> bool {
    let names = |schema| -> BTreeSet<&str> {
        with_variants(source, schema).into_iter().flat_map(types).collect()
    };
    names(write).is_subset(&names(read))
}

/// Returns true if a write's schema is another one with the same `enum`. A shorter list may be on
/// purpose, since a client can't set every state.
pub(super) fn repeats_values(write: Node<'_>, read: Node<'_>) -> bool {
    write != read && write.get("enum").map(literal) == read.get("enum").map(literal)
}
