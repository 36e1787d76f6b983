//! Likely mistakes in the setup of a client, which the server's response alone does not reveal.

use crate::client::Client;
use crate::client::credential::WITHOUT_SCHEME;
use crate::message::RequestSpec;
use http::StatusCode;

/// Words for the end of an error's text, after a response with this status.
pub(super) fn hint(client: &Client, spec: &RequestSpec, status: StatusCode) -> Option<String> {
    match status.as_u16() {
        401 | 403 => missing_credential(client, spec),
        // A web server sends a page or a redirect for a path that is not in the API.
        200 | 300..=399 | 404 | 405 => missing_base_path(client),
        _ => None,
    }
}

fn missing_credential(client: &Client, spec: &RequestSpec) -> Option<String> {
    let credentials = &client.0.credentials;
    let mut schemes: Vec<&str> = spec.security.iter().copied().flatten().copied().collect();
    let is_set = |scheme: &&str| credentials.contains_key(scheme);
    if schemes.is_empty() || schemes.iter().any(is_set) || is_set(&WITHOUT_SCHEME) {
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
