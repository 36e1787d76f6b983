//! Finds the documentation of error codes in examples, where many documents have it.

use super::super::context::{Lowering, docs};
use counterpart_document::load::Node;
use counterpart_model::Docs;

/// The documentation in the example for a code.
pub(super) fn docs_of<'a>(
    lowering: &mut Lowering<'a>,
    media: Node<'a>,
    discriminator: &str,
    code: &str,
) -> Option<Docs> {
    for example in media.members_of("examples") {
        let Some(resolved) = lowering.follow(example.value) else { continue };
        let node = resolved.node;
        let value = node.get("value").and_then(|value| value.get(discriminator));
        if value.and_then(Node::as_str) != Some(code) {
            continue;
        }
        let said = docs(node);
        // A single line also serves as the summary.
        let summary =
            said.summary.or_else(|| said.description.clone().filter(|text| !text.contains('\n')));
        let description = said.description.filter(|text| summary.as_ref() != Some(text));
        return Some(Docs { summary, description }).filter(|docs| *docs != Docs::default());
    }
    None
}
