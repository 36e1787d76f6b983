//! Request bodies.

mod events;
mod files;
mod form;
pub(super) mod header;
pub(super) mod media;
mod multipart;
mod synonyms;
mod xml;

use super::context::{Lowering, Reported, origin, resolved_docs};
use super::operation::Site;
use super::parameter;
use super::schema::Hint;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Version;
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
        let message = format!("request body of `{}` is ignored", site.method.as_str());
        lowering.diagnostics.push(
            Diagnostic::unsupported(codes::operation::BODY_IGNORED, message)
                .at(reference.place(), "not allowed in OpenAPI 3.0")
                .help("use another method, or OpenAPI 3.1"),
        );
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
    }))
}
