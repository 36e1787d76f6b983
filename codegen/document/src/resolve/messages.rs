//! Messages about broken references.

use crate::load::Node;
use counterpart_diagnostic::{Diagnostic, codes};

use super::MAX_CHAIN;

/// The value to mark in a diagnostic.
fn written(node: Node<'_>) -> Node<'_> {
    node.get("$ref").or_else(|| node.get("$dynamicRef")).unwrap_or(node)
}

pub(super) fn not_a_string(reference: Node<'_>) -> Diagnostic {
    let found = reference.kind().noun();
    Diagnostic::skipped(
        codes::resolve::REFERENCE_FORM,
        format!("expected a reference, found {found}"),
    )
    .at(reference.span(), "expected a string")
    .help("use `$ref: '#/components/…'` or a file path")
}

pub(super) fn bad_fragment(
    reference: Node<'_>,
    fragment: &str,
    help: Option<String>,
) -> Diagnostic {
    let label = if fragment.starts_with('/') {
        "invalid `%`"
    } else {
        "a JSON pointer must start with `#/`"
    };
    let message = format!("`#{fragment}` is not a valid JSON pointer");
    let mut found =
        Diagnostic::skipped(codes::resolve::REFERENCE_FORM, message).at(reference.span(), label);
    found.help = help;
    found
}

pub(super) fn circle(nodes: &[Node<'_>]) -> Diagnostic {
    let message = match nodes.len() {
        1 => "reference points to itself",
        _ => "references form a cycle",
    };
    let mut found = Diagnostic::skipped(codes::resolve::CIRCLE, message);
    for (at, node) in nodes.iter().enumerate().take(8) {
        let text = match at {
            0 => "the cycle begins here",
            _ => "and continues here",
        };
        found = found.at(written(*node).span(), text);
    }
    found.help("replace one of the references with a definition, such as `type: object`")
}

pub(super) fn chain(nodes: &[Node<'_>]) -> Diagnostic {
    let found = Diagnostic::skipped(
        codes::resolve::CHAIN,
        format!("chain of references is more than {MAX_CHAIN} levels deep"),
    );
    let found = nodes
        .first()
        .into_iter()
        .fold(found, |found, node| found.at(written(*node).span(), "first reference"));
    found.help("refer to the final target directly")
}

pub(super) fn remote(reference: Node<'_>, uri: &str) -> Diagnostic {
    let root = reference.ancestors().last();
    if root.and_then(|root| root.get_str("$self")) == Some(uri) {
        let local = reference.as_str().and_then(|text| text.strip_prefix(uri)).unwrap_or_default();
        let message = "references through `$self` are not supported";
        return Diagnostic::skipped(codes::resolve::REMOTE, message)
            .at(reference.span(), "refers to this document by its URI")
            .help(format!("write `#{}`", local.trim_start_matches('#')));
    }
    Diagnostic::skipped(
        codes::resolve::REMOTE,
        format!("remote document `{uri}` is not downloaded"),
    )
    .at(reference.span(), "expected a file path")
    .help("save the document next to this one, and refer to the file")
}

pub(super) fn unknown_identifier(reference: Node<'_>, uri: &str, base: Node<'_>) -> Diagnostic {
    Diagnostic::skipped(codes::resolve::UNKNOWN_ID, format!("no schema has the `$id` `{uri}`"))
        .at(reference.span(), "relative to the `$id` of an outer schema")
        .at(base.span(), "outer `$id`")
        .help("refer to an existing `$id`, or remove the outer one")
}

pub(super) fn ambiguous(reference: Node<'_>, name: &str, anchors: &[Node<'_>]) -> Diagnostic {
    let found = Diagnostic::skipped(
        codes::resolve::AMBIGUOUS_ANCHOR,
        format!("{} schemas have the anchor `{name}`", anchors.len()),
    )
    .at(reference.span(), "ambiguous reference");
    let found =
        anchors.iter().take(2).fold(found, |found, anchor| found.at(anchor.span(), "defined here"));
    found.help("give each schema a unique anchor, or refer to the schema by its path")
}

pub(super) fn dynamic(reference: Node<'_>, anchors: &[Node<'_>]) -> Diagnostic {
    let found = Diagnostic::skipped(
        codes::resolve::DYNAMIC_REFERENCE,
        "`$dynamicRef` has several possible targets",
    )
    .at(reference.span(), "not supported");
    let found = anchors
        .iter()
        .take(2)
        .fold(found, |found, anchor| found.at(anchor.span(), "possible target"));
    found.help("refer to one of the schemas with `$ref`")
}
