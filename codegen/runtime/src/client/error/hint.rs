//! Likely mistakes in the setup of a client or in its document, which the server's response
//! alone does not reveal.

use super::report::origin;
use crate::client::Client;
use crate::client::closest::is_problem;
use crate::client::credential::WITHOUT_SCHEME;
use crate::client::forwarding::FORWARDED;
use crate::client::incoming::{Candidate, ExpectedResponses, Head, Side};
use crate::client::reply::RawResponse;
use crate::client::server_message::one_line;
use crate::client::span::CallName;
use crate::json::decoding::failure::reports_failure;
use crate::json::{Json, Mode};
use crate::message::media::{essence, is_json};
use crate::message::{FieldTypeIds, Format, Place, RequestSpec};
use http::HeaderMap;
use http::header::{CONTENT_DISPOSITION, LOCATION};
use std::any::TypeId;

/// The maximum number of characters that are shown of a redirect's target.
const LONGEST_TARGET: usize = 200;

/// What the command for a repair says about a call. It has none of the call's values.
#[derive(Clone, Copy)]
pub(super) struct RepairedCall<'a> {
    pub(super) name: CallName,
    /// From [`public_base_url`].
    pub(super) base_url: Option<&'a str>,
}

/// Words for the end of an error's text.
pub(super) fn hint(client: &Client, spec: &RequestSpec, response: &RawResponse) -> Option<String> {
    match response.status.as_u16() {
        401 => withheld_credential(client, spec).or_else(|| missing_credential(client, spec)),
        403 => missing_credential(client, spec),
        // A web server sends a page or a redirect for a path that is not in the API.
        200 | 404 | 405 => missing_base_path(client),
        300..=399 => {
            let hints = [redirect(client, &response.headers), missing_base_path(client)];
            hints.into_iter().flatten().reduce(|first, second| format!("{first}; {second}"))
        }
        _ => None,
    }
}

/// Names the overlay for a file or a stream that arrived in place of JSON without a schema, which
/// is how frameworks describe a handler that they know nothing about. `field_types` are
/// [those](crate::message::Response::FIELD_TYPE_IDS) of the operation's successes.
pub(in crate::client) fn overlay_for_untyped_json(
    head: &Head,
    expected: ExpectedResponses,
    field_types: FieldTypeIds,
) -> Option<String> {
    let Candidate { side, variant, spec, .. } =
        expected.covering(head.status.as_u16()).min_by_key(Candidate::rank)?;
    let body = spec.fields.iter().position(|field| field.place == Place::Body)?;
    let is_untyped = side == Side::Response
        && spec.media().iter().all(|media| matches!(media.format, Format::Json))
        && field_types.get(variant)?.get(body)?() == TypeId::of::<Json>();

    let label = essence(head.media_type().unwrap_or_default()).to_ascii_lowercase();
    // This is more likely a proxy's sign-in page than a file.
    let is_page = label == "text/html" && !head.headers.contains_key(CONTENT_DISPOSITION);
    if !is_untyped || !head.status.is_success() || is_json(&label) || is_page {
        return None;
    }

    let content = if label == "text/event-stream" { "text/event-stream" } else { "'*/*'" };
    Some(format!(
        "the document describes this response as untyped JSON, so if it's a file or a stream, use \
         an overlay to replace its `content` with `{{ {content}: {{}} }}`"
    ))
}

/// The next step after a tolerant client has failed to decode a response. Only a success with JSON
/// that reports no failure suggests a wrong document.
pub(super) fn overlay_for_mismatch(
    call: RepairedCall<'_>,
    response: &RawResponse,
) -> Option<String> {
    let RawResponse { status, headers, body, .. } = response;
    let is_result = status.is_success()
        && Mode::Tolerant.scan(body).is_ok()
        && !reports_failure(body)
        && !is_problem(&Head::new(*status, headers.clone()));
    is_result.then(|| repair_command(call))?
}

/// The next step after a redirect that only adds or removes the path's trailing slash.
pub(super) fn overlay_for_redirect(
    call: RepairedCall<'_>,
    response: &RawResponse,
) -> Option<String> {
    let location = response.headers.get(LOCATION)?.to_str().ok()?.split(['?', '#']).next()?;
    let path = call.name.spec.path.split('?').next()?;
    let mut found = location.trim_end_matches('/').rsplit('/');
    let has_path = path
        .trim_matches('/')
        .rsplit('/')
        .all(|segment| found.next().is_some_and(|found| found == segment || segment.contains('{')));

    let is_respelled = has_path && location.ends_with('/') != path.ends_with('/');
    (response.status.is_redirection() && is_respelled).then(|| repair_command(call))?
}

/// Each contract gets its own file, since a project may call several APIs. For a write, `conform`
/// finds a `GET` that returns the same schema.
fn repair_command(call: RepairedCall<'_>) -> Option<String> {
    let CallName { contract, spec } = call.name;
    let quoted = |text: &str| format!("'{}'", text.replace('\'', r"'\''"));
    let server = call.base_url.map_or_else(|| "SERVER".to_owned(), quoted);
    // A webhook has no path, and `conform` doesn't call it.
    let path = spec.path.split('?').next().filter(|path| path.starts_with('/'))?;
    let operation = quoted(&format!("{} {path}", spec.method));
    let suffix = contract.map_or_default(|contract| format!("-{contract}"));
    let suffix = suffix.replace(|c: char| !c.is_ascii_alphanumeric() && c != '_', "-");
    Some(format!(
        "to repair the document, run `counterpart conform {server} --write-overlay \
         observed{suffix}.yaml --only {operation}`, with `--value` for parameters and `--header` \
         for credentials"
    ))
}

/// The base URL without a password, and with a placeholder for a path that may contain a key.
pub(super) fn public_base_url(client: &Client) -> Option<String> {
    let base = client.transport().base_url()?;
    let path = base.path().trim_end_matches('/');
    let path = if is_public(client, path) { path } else { "/BASE_PATH" };
    Some(origin(client.transport())? + path)
}

fn is_public(client: &Client, base_path: &str) -> bool {
    base_path.is_empty() || client.0.documented_path.as_deref() == Some(base_path)
}

/// The text omits the password and the query of the target, which can be a signature, and the path
/// of the base URL, which can contain a key.
fn redirect(client: &Client, headers: &HeaderMap) -> Option<String> {
    let location = String::from_utf8_lossy(headers.get(LOCATION)?.as_bytes());
    let location = location.split(['?', '#']).next()?;
    let target = match location.split_once("//") {
        Some((scheme, rest)) => {
            let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
            format!("{scheme}//{}{path}", authority.rsplit('@').next()?)
        }
        None => location.to_owned(),
    };

    let base = client.transport().base_url();
    let base_path = base.as_ref().map_or("", |base| base.path().trim_end_matches('/'));
    let target =
        if is_public(client, base_path) { target } else { target.replace(base_path, "/…") };
    Some(format!("it redirects to `{}`", one_line(&target, LONGEST_TARGET)))
}

fn withheld_credential(client: &Client, spec: &RequestSpec) -> Option<String> {
    let schemes = client.withheld_schemes(spec);
    (!schemes.is_empty()).then(|| {
        format!(
            "`with_token_from` omitted the client's own credential for `{}`; to send it anyway, \
             use `with_header` or `with_credential`, but only if the server requires it along with \
             a valid token",
            schemes.join("` and `")
        )
    })
}

fn missing_credential(client: &Client, spec: &RequestSpec) -> Option<String> {
    let credentials = &client.0.credentials;
    let mut schemes: Vec<&str> = spec.security.iter().copied().flatten().copied().collect();
    let is_set = |scheme: &&str| credentials.contains_key(scheme);
    if schemes.is_empty() || schemes.iter().chain(&[WITHOUT_SCHEME, FORWARDED]).any(is_set) {
        return None;
    }

    schemes.sort_unstable();
    schemes.dedup();
    Some(format!("the client has no credential for `{}`", schemes.join("` or `")))
}

/// The text does not repeat the base URL, whose path can contain a key.
fn missing_base_path(client: &Client) -> Option<String> {
    let expected = client.0.documented_path.as_deref()?;
    let base = client.transport().base_url()?;
    let is_there = base.path().trim_end_matches('/').ends_with(expected);
    (!is_there)
        .then(|| format!("the base URL lacks the path `{expected}` of the contract's server"))
}
