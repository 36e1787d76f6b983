//! Finds successful responses whose content belongs to another response: an error, or the target
//! of a redirect.

use super::super::context::Lowering;
use super::super::media_type::essence;
use super::super::operation::Site;
use super::super::{overlay, status};
use super::{Subject, WrittenMedia};
use counterpart_diagnostic::{Diagnostic, Diagnostics, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::{Content, Response, Status};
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

/// Reports a redirect whose content is a file. Its own body is at most a short text or a web page.
pub(super) fn check_redirect<'a>(
    lowering: &mut Lowering<'a>,
    subject: Subject<'_, 'a>,
    response: &Response,
    media: &[WrittenMedia<'_, 'a>],
) {
    let is_file = |one: &&WrittenMedia<'_, 'a>| match essence(&one.model.media_type).as_deref() {
        Some("text/html" | "text/plain") => false,
        Some("*/*") if one.node.get("schema").is_none() => false,
        _ => matches!(one.model.content, Content::Bytes | Content::Text(_)),
    };
    let is_redirect =
        matches!(response.status, Status::Exact(301..=303 | 307 | 308) | Status::Range(3));
    let Some(file) = media.iter().find(is_file).filter(|_| is_redirect) else { return };

    let message = format!(
        "the {} response declares a file, but the client returns the redirect's own body",
        response.status.key()
    );
    let advice = "remove the content, and download the file from the `Location` header's URL";
    let actions = without_content(lowering, response, file.node).unwrap_or_default();
    let warning = Diagnostic::warning(codes::operation::REDIRECT_CONTENT, message)
        .at(file.node.place(), "redirects aren't followed")
        .help_with_actions(advice, &actions);
    subject.report(lowering, LossKind::Result, warning);
}

/// Returns the actions that replace a redirect's content with its `Location` header.
fn without_content(
    lowering: &Lowering<'_>,
    response: &Response,
    medium: Node<'_>,
) -> Option<Vec<String>> {
    let (holder, content, header) = if lowering.is_swagger() {
        // The conversion moves a response's schema into the media type.
        (medium.get("schema")?.parent()?, "schema", "{ type: string }")
    } else {
        (medium.parent()?.parent()?, "content", "{ schema: { type: string } }")
    };
    let path = overlay::target(lowering.resolver.workspace(), holder)?;

    let mut actions = vec![overlay::remove_at(&format!("{path}.{content}"))];
    if !response.headers.iter().any(|one| one.name.wire.eq_ignore_ascii_case("location")) {
        actions
            .push(overlay::update_at(&path, &format!("{{ headers: {{ Location: {header} }} }}")));
    }
    Some(actions)
}

fn schema_target<'a>(lowering: &Lowering<'a>, medium: Node<'a>) -> Option<Node<'a>> {
    follow(lowering, medium.get("schema")?, Position::Schema)
}

/// Follows references without reporting broken ones, which may be outside the selection.
fn follow<'a>(lowering: &Lowering<'a>, node: Node<'a>, position: Position) -> Option<Node<'a>> {
    Some(lowering.silent.follow(node, position, &mut Diagnostics::default())?.node)
}
