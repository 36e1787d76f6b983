//! Responses of an operation.

use super::super::body::{header, media};
use super::super::context::{Lowering, Reported, origin, resolved_docs};
use super::super::media_type::may_be_stream;
use super::super::problem;
use super::super::schema::Hint;
use super::super::status;
use super::redirect;
use super::site::Site;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{
    Direction, Docs, ErrorCase, ErrorKind, HeaderField, Media, Method, Origin, Presence, Response,
    Status,
};

const RESPONSE: &[&str] = &["description", "headers", "content", "links", "$ref", "summary"];

#[derive(Debug, Default)]
pub(super) struct Answers {
    /// Responses for success.
    pub(super) responses: Vec<Response>,
    /// Error responses.
    pub(super) errors: Vec<ErrorCase>,
}

/// A response of the document, before its content is lowered.
#[derive(Debug)]
pub(in super::super) struct Answer<'a> {
    pub(in super::super) status: Status,
    pub(in super::super) node: Node<'a>,
    pub(in super::super) docs: Docs,
    pub(in super::super) origin: Origin,
    pub(in super::super) headers: Vec<HeaderField>,
    /// The name for inline schemas: that of the component, or else operation and status.
    pub(in super::super) hint: Hint,
}

const DIRECTION: Direction = Direction { request: false, response: true };

pub(super) fn lower<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) -> Result<Answers, Reported> {
    let mut written = Vec::new();
    for (key, node) in lowering.map(site.operation, "responses") {
        if key.starts_with("x-") {
            continue;
        }
        match status::parse(key) {
            Some(status) => written.push((status, node)),
            None => lowering.diagnostics.push(
                Diagnostic::warning(
                    codes::operation::STATUS,
                    format!("`{key}` is not a valid status code"),
                )
                .at(node.place(), "ignored")
                .unless_invisible(key),
            ),
        }
    }
    let succeeds = written.iter().any(|(status, _)| status::is_error(*status) == Some(false));
    let mut answers = Answers::default();
    let mut failed = false;
    for (status, node) in written {
        let is_error = status::is_error(status).unwrap_or(succeeds);
        if one(lowering, site, status, node, is_error, &mut answers).is_err() {
            failed = true;
        }
    }
    answers.responses.sort_by_key(|response| response.status);
    let default = answers.responses.iter().find(|response| response.status == Status::Default);
    answers.errors.extend(default.and_then(|response| as_error(site, response)));
    if failed { Err(Reported) } else { Ok(answers) }
}

fn one<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    status: Status,
    reference: Node<'a>,
    is_error: bool,
    answers: &mut Answers,
) -> Result<(), Reported> {
    let answer = read(lowering, site, status, reference)?;
    if is_error {
        match problem::plain::cases(lowering, &answer)? {
            Some(cases) => answers.errors.extend(cases),
            None => answers.errors.push(open(lowering, site, answer)?),
        }
    } else {
        let written = answer.node;
        let mut response = with_content(lowering, site, answer)?;
        // A generated server sends what its document says.
        let options = &lowering.options;
        if options.has_client() && !options.is_for_progenitor() && site.webhook.is_none() {
            redirect::replace_file(&mut response, written);
        }
        answers.responses.push(response);
    }
    Ok(())
}

fn read<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    status: Status,
    reference: Node<'a>,
) -> Result<Answer<'a>, Reported> {
    let resolved = lowering.follow(reference).ok_or(Reported)?;
    let node = lowering.object(resolved.node).ok_or(Reported)?;
    lowering.known(node, "a response", RESPONSE);
    if let Some(links) = node.get("links") {
        lowering.diagnostics.push(
            Diagnostic::unsupported(codes::operation::LINKS, "`links` are not supported")
                .at(links.place(), "ignored"),
        );
    }
    let component = Hint::referenced(lowering.resolver, &resolved, "Response");
    let hint = component.unwrap_or_else(|| site.hint().then(&status::variant(status)));
    let mut headers = header::lower(lowering, node, &hint.then("Header"), DIRECTION)?;
    // Proxies and browsers remove header fields. The responses to a webhook are sent, not received.
    if lowering.options.is_tolerant_client && site.webhook.is_none() {
        for header in headers.iter_mut().filter(|header| header.presence == Presence::Required) {
            header.presence = Presence::Optional;
        }
    }
    Ok(Answer { status, node, docs: resolved_docs(&resolved), origin: origin(node), headers, hint })
}

/// Completes a response by lowering its content.
fn with_content<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    answer: Answer<'a>,
) -> Result<Response, Reported> {
    let rust = status::variant(answer.status);
    let media = contents(lowering, site, &answer)?;
    let choice = choice(site, &rust, &media);
    let Answer { status, docs, origin, headers, .. } = answer;
    Ok(Response { rust, status, docs, origin, headers, media, choice })
}

/// An error response without error codes.
fn open<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    answer: Answer<'a>,
) -> Result<ErrorCase, Reported> {
    let Response { rust, status, docs, origin, headers, media, choice } =
        with_content(lowering, site, answer)?;
    let kind = if media.is_empty() {
        ErrorKind::Bare { headers }
    } else {
        ErrorKind::Codeless { headers, media, choice }
    };
    Ok(ErrorCase { rust, status, docs, origin, kind })
}

/// If `default` is the response for success, it also describes all errors that have no response of
/// their own. Files and streams are left out: errors with such a body are reported as undocumented.
fn as_error(site: &Site<'_>, response: &Response) -> Option<ErrorCase> {
    let Response { rust, status, docs, origin, headers, media: all, choice: _ } = response.clone();
    let media: Vec<Media> = all.iter().filter(|media| !may_be_stream(media)).cloned().collect();
    let kind = match (all.is_empty(), media.is_empty()) {
        (true, _) => ErrorKind::Bare { headers },
        (false, true) => return None,
        (false, false) => ErrorKind::Codeless {
            headers,
            choice: choice(site, &format!("{rust}Error"), &media),
            media,
        },
    };
    Some(ErrorCase { rust, status, docs, origin, kind })
}

fn choice(site: &Site<'_>, variant: &str, media: &[Media]) -> Option<String> {
    (media.len() > 1).then(|| format!("{}{variant}Body", site.stem))
}

/// The media types of a response, or none if HTTP allows no body for it.
fn contents<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    answer: &Answer<'a>,
) -> Result<Vec<Media>, Reported> {
    let Some(content) = answer.node.get("content") else { return Ok(Vec::new()) };
    let bodyless = site.method == Method::Head
        || matches!(answer.status, Status::Range(1) | Status::Exact(100..=199 | 204 | 304));
    if bodyless {
        if !content.is_empty() {
            lowering.diagnostics.push(
                Diagnostic::unsupported(
                    codes::operation::STATUS_BODY,
                    "this response cannot have a body",
                )
                .at(content.place(), "ignored"),
            );
        }
        return Ok(Vec::new());
    }
    media::lower(lowering, content, &answer.hint, DIRECTION)
}
