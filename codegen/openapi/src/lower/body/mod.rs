//! Request bodies, and the content and headers of responses.

// How the files fit together:
//
// This file reads `requestBody`, and ignores it on `GET`, `HEAD` and `TRACE` in OpenAPI 3.0.
//
// - `media.rs` lowers a request's or response's `content` map. It handles JSON, text, bytes and
//   JSON Lines itself. `synonyms.rs` drops media types that only repeat the JSON one, such as
//   `text/json`.
// - `form.rs` lowers `application/x-www-form-urlencoded` and reads `encoding`. `json_form.rs`
//   decides whether a server that takes JSON also accepts a form with the same schema.
// - `multipart.rs` lowers `multipart/*` and each part's `contentType`. `parts.rs` suggests an
//   overlay for parts that only a union or a condition declares.
// - `xml.rs` lowers XML, with properties in `xml/object.rs`, and names and namespaces in
//   `xml/names.rs`.
// - `events.rs` lowers server-sent events: `itemSchema`, named events and `[DONE]`.
// - `files.rs` warns about content that may be a file, but whose type can't hold bytes.
// - `header.rs` lowers the `headers` of responses and parts.

pub(super) mod events;
mod files;
mod form;
pub(super) mod header;
pub(super) mod json_form;
pub(super) mod media;
mod multipart;
mod parts;
mod synonyms;
mod xml;

use super::context::{Lowering, Reported, origin, resolved_docs};
use super::operation::Site;
use super::parameter;
use super::schema::{Hint, literal};
use counterpart_diagnostic::{Diagnostic, LossKind, codes};
use counterpart_document::load::{Node, Version};
use counterpart_model::{Direction, Method, RequestBody};

const REQUEST_BODY: &[&str] = &["description", "content", "required", "$ref", "summary"];

/// OpenAPI 3.0 ignores request bodies of some methods.
fn is_ignored(lowering: &Lowering<'_>, site: &Site<'_>) -> bool {
    lowering.resolver.version() == Version::V3_0
        && matches!(site.method, Method::Get | Method::Head | Method::Trace)
}

pub(super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
) -> Result<Option<RequestBody>, Reported> {
    let Some(reference) = site.operation.get("requestBody") else { return Ok(None) };
    if is_ignored(lowering, site) {
        report_ignored(lowering, site, reference);
        return Ok(None);
    }
    let resolved = lowering.follow(reference).ok_or(Reported)?;
    let node = lowering.object(resolved.node).ok_or(Reported)?;
    lowering.known(node, "a request body", REQUEST_BODY);
    // The owner of the API sends a webhook, so it has the `readOnly` properties of a response, and
    // none that are `writeOnly`.
    let direction = Direction { request: site.webhook.is_none(), response: site.webhook.is_some() };
    let hint = Hint::referenced(lowering.resolver, &resolved, "Body")
        .unwrap_or_else(|| site.hint().then("Body"));
    let Some(content) = node.get("content") else {
        lowering.missing(node, "content");
        return Err(Reported);
    };
    let lower_media = if site.webhook.is_some() { media::lower_of_webhook } else { media::lower };
    let media = lower_media(lowering, content, &hint, direction)?;
    if media.is_empty() {
        return Ok(None);
    }
    let choice = (media.len() > 1).then(|| format!("{}Body", site.stem));
    Ok(Some(RequestBody {
        field: parameter::BODY.to_owned(),
        choice,
        docs: resolved_docs(&resolved),
        origin: origin(node),
        required: lowering.flag(node, "required", false),
        media,
        json_form: None,
    }))
}

/// Reports an ignored body. It is no loss if it is empty, or if a `POST` to the same path has the
/// same one.
fn report_ignored(lowering: &mut Lowering<'_>, site: &Site<'_>, body: Node<'_>) {
    let message = format!("request body of `{}` is ignored", site.method.as_str());
    let diagnostic = Diagnostic::unsupported(codes::operation::BODY_IGNORED, message)
        .at(body.place(), "not allowed in OpenAPI 3.0")
        .help("use another method, or upgrade to OpenAPI 3.1");

    let is_empty = body.get("content").is_some_and(|content| {
        let mut media = content.members();
        media.all(|medium| medium.value.at("/schema/properties").is_some_and(Node::is_empty))
    });
    let mut posted = site.path_item.iter().filter_map(|item| item.at("/post/requestBody"));
    if is_empty || posted.any(|other| literal(other) == literal(body)) {
        lowering.diagnostics.push(diagnostic);
    } else {
        lowering.report_loss(LossKind::Body, body, diagnostic);
    }
}
