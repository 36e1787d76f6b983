//! Likely mistakes in the setup of a client or in its document, which the server's response
//! alone does not reveal.

use crate::client::Client;
use crate::client::closest::{has_label, is_problem};
use crate::client::credential::WITHOUT_SCHEME;
use crate::client::forwarding::FORWARDED;
use crate::client::incoming::Head;
use crate::client::reply::RawResponse;
use crate::client::server_message::one_line;
use crate::client::span::CallName;
use crate::json::Mode;
use crate::json::decoding::failure::reports_failure;
use crate::message::RequestSpec;
use http::HeaderMap;
use http::header::LOCATION;

/// The maximum number of characters that are shown of a redirect's target.
const LONGEST_TARGET: usize = 200;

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

/// Names the overlay for an endless stream of events that the client has taken for a whole body.
pub(in crate::client) fn overlay_for_events(head: &Head) -> Option<String> {
    (head.status.is_success() && has_label(head, &["text/event-stream"])).then(|| {
        "the response is a stream of events, so use an overlay to replace its `content` with \
         `{ text/event-stream: {} }`"
            .to_owned()
    })
}

/// The next step after a tolerant client has failed to read a response. Only a success that's
/// neither an error nor a web page suggests a wrong document.
pub(super) fn overlay_for_mismatch(call: CallName, response: &RawResponse) -> Option<String> {
    let RawResponse { status, headers, body, .. } = response;
    let head = Head::new(*status, headers.clone());
    let is_web_page = has_label(&head, &["text/html"]) && Mode::Tolerant.scan(body).is_err();
    let is_result =
        status.is_success() && !is_web_page && !reports_failure(body) && !is_problem(&head);
    is_result.then(|| repair_command(call))?
}

/// The next step after a redirect that only adds or removes the path's trailing slash.
pub(super) fn overlay_for_redirect(call: CallName, response: &RawResponse) -> Option<String> {
    let location = response.headers.get(LOCATION)?.to_str().ok()?.split(['?', '#']).next()?;
    let path = call.spec.path.split('?').next()?;
    let mut found = location.trim_end_matches('/').rsplit('/');
    let has_path = path
        .trim_matches('/')
        .rsplit('/')
        .all(|segment| found.next().is_some_and(|found| found == segment || segment.contains('{')));

    let is_respelled = has_path && location.ends_with('/') != path.ends_with('/');
    (response.status.is_redirection() && is_respelled).then(|| repair_command(call))?
}

/// Each contract gets its own file, since a project may call several APIs.
fn repair_command(CallName { contract, spec }: CallName) -> Option<String> {
    // A webhook has no path, and `conform` doesn't repair it.
    let path = spec.path.split('?').next().filter(|path| path.starts_with('/'))?;
    let operation = format!("{} {path}", spec.method).replace('\'', r"'\''");
    let suffix = contract.map_or_default(|contract| format!("-{contract}"));
    let suffix = suffix.replace(|c: char| !c.is_ascii_alphanumeric() && c != '_', "-");
    Some(format!(
        "to repair the document, call `save_response(\"response.txt\")` on this error, and run \
         `counterpart conform --write-overlay observed{suffix}.yaml --only '{operation}' \
         --response response.txt`"
    ))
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
