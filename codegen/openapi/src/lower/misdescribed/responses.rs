//! Finds an operation whose only success is an error response.

use super::super::context::Lowering;
use super::super::operation::Site;
use super::super::{overlay, status};
use super::{Subject, WrittenMedia};
use counterpart_diagnostic::{Diagnostic, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::{Response, Status};
use std::collections::HashSet;

/// Returns the schemas that describe an error somewhere, and a success nowhere. A `default`
/// response that stands for both doesn't count.
pub(super) fn error_schemas<'a>(lowering: &Lowering<'a>, sites: &[Site<'a>]) -> HashSet<Node<'a>> {
    let mut errors = HashSet::new();
    let mut successes = HashSet::new();
    for responses in sites.iter().filter_map(|site| site.operation.get("responses")) {
        let parsed = |name| status::parse(name).map(status::is_error);
        let has_success = responses.members().any(|one| parsed(one.name) == Some(Some(false)));
        for response in responses.members() {
            let schemas = match parsed(response.name) {
                Some(Some(false)) => &mut successes,
                Some(Some(true)) => &mut errors,
                Some(None) if has_success => &mut errors,
                _ => continue,
            };
            let content = follow(lowering, response.value, Position::Object)
                .and_then(|response| response.get("content"));
            let media = content.into_iter().flat_map(Node::members);
            schemas.extend(media.filter_map(|medium| schema_target(lowering, medium.value)));
        }
    }
    &errors - &successes
}

/// Reports an operation that returns the error schema, because `default` is its only success.
pub(super) fn check_error_as_result<'a>(
    lowering: &mut Lowering<'a>,
    subject: Subject<'_, 'a>,
    media: &[WrittenMedia<'_, 'a>],
    errors: &HashSet<Node<'a>>,
) {
    let [Response { status: Status::Default, .. }] = &subject.operation.responses[..] else {
        return;
    };
    let is_error = |one: &WrittenMedia<'_, 'a>| {
        schema_target(lowering, one.node).is_some_and(|schema| errors.contains(&schema))
    };
    // A retired operation and an error page have no success to document.
    let is_retired = subject.operation.errors.iter().any(|case| case.status == Status::Exact(410));
    let is_error_page = subject.operation.path.text.ends_with("/error");
    if media.is_empty() || !media.iter().all(is_error) || is_retired || is_error_page {
        return;
    }

    let workspace = lowering.resolver.workspace();
    let actions = overlay::add_success(workspace, subject.node, &overlay::any_response(workspace));
    let name = &subject.operation.names.wire;
    let message =
        format!("`{name}` only documents an error, so a success is decoded as that error");
    let warning = Diagnostic::warning(codes::operation::ERROR_AS_RESULT, message)
        .at(subject.node.place(), "`default` also stands for success")
        .help_with_actions("document the success response, or accept any response", &actions);
    subject.report(lowering, LossKind::Result, warning);
}

fn schema_target<'a>(lowering: &Lowering<'a>, medium: Node<'a>) -> Option<Node<'a>> {
    follow(lowering, medium.get("schema")?, Position::Schema)
}

/// Follows references without reporting broken ones, which may be outside the selection.
fn follow<'a>(lowering: &Lowering<'a>, node: Node<'a>, position: Position) -> Option<Node<'a>> {
    Some(lowering.silent.follow_silently(node, position)?.node)
}
