//! Who else uses a schema, so that a repair of a response breaks nothing that works.

use std::collections::HashSet;

use counterpart_core::media_type::lowercase_essence;
use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::Node;
use counterpart_openapi::literal;

use super::keywords::extends;
use super::responses::is_json;
use super::source::{Source, is_within};

pub(super) struct Usage<'w> {
    pub(super) in_requests: HashSet<Node<'w>>,
    /// What requests send in parameters, forms, multipart bodies and XML. There, a value's encoding
    /// depends on its type.
    pub(super) sent_as_text: HashSet<Node<'w>>,
    referenced: HashSet<Node<'w>>,
}

impl<'w> Usage<'w> {
    pub(super) fn new(source: &Source<'w>) -> Self {
        let is_reference = |node: &Node<'w>| node.get("$ref").is_some();
        let referenced = source.nodes().filter(is_reference).filter_map(|node| source.step(node));
        Self {
            in_requests: reach_from_requests(source, |_| true),
            sent_as_text: reach_from_requests(source, |node| {
                !node.is_true("readOnly") && !is_json_body(node)
            }),
            referenced: referenced.collect(),
        }
    }

    /// Returns true if a reference leads to a schema, or into it.
    pub(super) fn is_referenced(&self, schema: Node<'w>) -> bool {
        self.referenced.iter().any(|target| is_within(*target, schema))
    }
}

/// The schemas that have this one in their `allOf`.
pub(super) fn children<'w>(source: &Source<'w>, parent: Node<'w>) -> Vec<Node<'w>> {
    source.nodes().filter(|node| extends(source, *node, parent)).collect()
}

/// Returns all that parameters and request bodies contain or refer to, as far as it `passes`.
fn reach_from_requests<'w>(source: &Source<'w>, passes: fn(Node<'_>) -> bool) -> HashSet<Node<'w>> {
    let is_input = |node: &Node<'w>| {
        matches!(node.key(), Some("parameters" | "requestBody"))
            && node.parent().and_then(Node::key) != Some("properties")
    };
    let mut waiting: Vec<Node<'w>> = source.nodes().filter(is_input).collect();
    let mut found = HashSet::new();
    while let Some(node) = waiting.pop() {
        if !passes(node) || !found.insert(node) {
            continue;
        }
        waiting.extend(node.children());
        waiting.extend(node.get("$ref").and_then(|_| source.step(node)));

        if let Some(discriminator) = node.get("discriminator") {
            waiting.extend(discriminator.values_of("mapping").filter_map(|mapped| {
                source.resolver.resolve_mapping(mapped, &mut Diagnostics::default())
            }));
            waiting.extend(children(source, node));
        }
    }
    found
}

/// Returns true for a body parameter or a media type that clients send as JSON. They prefer JSON to
/// any media type with the same schema, except multipart.
fn is_json_body(node: Node<'_>) -> bool {
    let content = node.parent().filter(|parent| parent.key() == Some("content"));
    let Some((content, media_type)) = content.zip(node.key()) else {
        return node.get_str("in") == Some("body");
    };
    let schema = |media: Node<'_>| media.get("schema").map(literal);
    let mut json = content.members().filter(|media| is_json(&lowercase_essence(media.name)));
    !media_type.starts_with("multipart/") && json.any(|media| schema(media.value) == schema(node))
}
