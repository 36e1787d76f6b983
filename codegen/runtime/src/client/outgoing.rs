//! Converting an encoded request to HTTP.

use super::Client;
use super::credential::{Credential, RenewableHeader, WITHOUT_SCHEME};
use super::error::Cause;
use super::forwarding::FORWARDED;
use super::incoming::ExpectedResponses;
use crate::message::body::{Body, LARGE};
use crate::message::cookies::keeping_cookies;
use crate::message::draft::{Draft, Payload, correct_length, header_value};
use crate::message::encoded_template::{Digits, encoded};
use crate::message::template::{fits, misread};
use crate::message::{Parameter, Place, RequestSpec, ResponseSpec};
use bytes::Bytes;
use http::header::{ACCEPT, ACCEPT_ENCODING, CONTENT_LENGTH};
use http::{HeaderName, HeaderValue, Method, Uri};
use std::borrow::Cow;

const INVALID_TARGET: &str = "the request target is not a valid URI";

/// A complete request that has not been sent.
pub(crate) struct Outgoing {
    method: Method,
    pub(super) uri: Uri,
    headers: http::HeaderMap,
    payload: Payload,
    /// Credentials that are set before each attempt.
    tokens: Vec<RenewableHeader>,
}

impl Outgoing {
    pub(super) fn new(
        client: &Client,
        spec: &RequestSpec,
        mut draft: Draft,
        expected: ExpectedResponses,
    ) -> Result<Self, Vec<String>> {
        let mut tokens = client.authenticate(spec, &mut draft);
        tokens.iter_mut().for_each(|token| token.narrow_to(spec.name));
        let target = target(spec, &mut draft);
        let mut faults = std::mem::take(&mut draft.faults);
        faults.extend_from_slice(&client.0.faults);
        let target = match target {
            Cow::Borrowed(path) => Bytes::from_static(path.as_bytes()),
            Cow::Owned(target) => Bytes::from(target),
        };
        // Values are encoded already, but the text of the template may not be.
        let with_encoded_text =
            |_| Uri::try_from(encoded(&self::target(spec, &mut draft), Digits::Upper));
        let uri = Uri::from_maybe_shared(target).or_else(with_encoded_text);
        let uri = uri.map_err(|_| INVALID_TARGET.to_owned());
        let method = spec.method.parse::<Method>().map_err(|_| "the method is invalid".to_owned());
        let (method, uri) = match (method, uri) {
            (Ok(method), Ok(uri)) if faults.is_empty() => (method, uri),
            (method, uri) => {
                faults.extend(method.err().into_iter().chain(uri.err()));
                return Err(faults);
            }
        };
        let mut headers = draft.take_headers();
        if !client.0.headers.is_empty() {
            let own = std::mem::replace(&mut headers, client.0.headers.clone());
            keeping_cookies(&mut headers, |headers| headers.extend(own));
        }
        if let Some(accept) = accept(expected) {
            headers.entry(ACCEPT).or_insert(accept);
        }
        if describes_encoded_bytes(expected) {
            headers.entry(ACCEPT_ENCODING).or_insert(HeaderValue::from_static("identity"));
        }
        let payload = std::mem::take(&mut draft.payload);
        if payload.length() == Some(0)
            && matches!(method, Method::POST | Method::PUT | Method::PATCH)
        {
            headers.insert(CONTENT_LENGTH, HeaderValue::from_static("0"));
        }
        Ok(Self { method, uri, headers, payload, tokens })
    }

    /// Takes the method, the path and the header fields of a raw request. The query stays, since it
    /// can have credentials.
    pub(super) fn with_head(mut self, head: http::request::Parts) -> Result<Self, Vec<String>> {
        let query = self.uri.query().map_or_default(|query| format!("?{query}"));
        let uri = Uri::try_from(format!("{}{query}", head.uri.path()));
        self.uri = uri.map_err(|_| vec![INVALID_TARGET.to_owned()])?;
        self.method = head.method;

        self.tokens.retain_mut(|token| {
            head.headers.iter().all(|(name, value)| token.coexists_with(name, value))
        });
        keeping_cookies(&mut self.headers, |headers| headers.extend(head.headers));
        Ok(self)
    }

    /// The request for an attempt that may not be the last.
    pub(super) fn request(&mut self) -> http::Request<Body> {
        let payload = match &self.payload {
            Payload::None => Payload::None,
            Payload::Whole(bytes) => Payload::Whole(bytes.clone()),
            Payload::Stream(body) => Payload::Stream(body.take()),
        };
        // The original is sent, because a clone has no room for the fields that a transport adds.
        // Growing it takes about 500 instructions.
        let copy = self.headers.clone();
        let headers = std::mem::replace(&mut self.headers, copy);
        http_request(self.method.clone(), self.uri.clone(), headers, payload)
    }

    pub(super) fn set_header(&mut self, name: HeaderName, value: HeaderValue) {
        self.tokens.retain_mut(|token| token.coexists_with(&name, &value));
        keeping_cookies(&mut self.headers, |headers| drop(headers.insert(name, value)));
    }

    /// Adds header fields that belong together, unless the caller has set one of them.
    pub(super) fn add_unless_set(&mut self, fields: http::HeaderMap) {
        if !fields.keys().any(|name| self.headers.contains_key(name)) {
            self.headers.extend(fields);
        }
    }

    pub(super) fn has_renewable_tokens(&self) -> bool {
        !self.tokens.is_empty()
    }

    /// Sets the header fields with renewable tokens.
    pub(super) async fn set_tokens(&mut self) -> Result<(), Cause> {
        for token in &mut self.tokens {
            token.set(&mut self.headers).await?;
        }
        Ok(())
    }

    /// The renewable tokens of the previous attempt, which other calls share.
    pub(super) fn tokens(&self) -> std::slice::Iter<'_, RenewableHeader> {
        self.tokens.iter()
    }

    /// Whether the request can be sent again, which streams cannot.
    pub(super) fn is_repeatable(&self) -> bool {
        !matches!(self.payload, Payload::Stream(_))
    }

    pub(super) fn is_upload(&self) -> bool {
        matches!(self.payload, Payload::Stream(_)) || is_upload(self.payload.length())
    }

    pub(super) fn method(&self) -> &Method {
        &self.method
    }

    pub(super) fn has_last_event_id(&self) -> bool {
        self.headers.get("last-event-id").is_some_and(|id| !id.as_bytes().trim_ascii().is_empty())
    }

    pub(super) fn has_empty_idempotency_key(&self) -> bool {
        self.headers.get(super::idempotency_key::NAME).is_some_and(HeaderValue::is_empty)
    }

    pub(super) fn has_idempotency_key(&self) -> bool {
        self.headers.get(super::idempotency_key::NAME).is_some_and(|key| !key.is_empty())
    }
}

impl Client {
    /// Adds every credential that the operation's `security` names, and returns those with
    /// renewable tokens. If two compete, the first alternative that is fully configured wins.
    ///
    /// Operations without `security` get all credentials, because many contracts describe optional
    /// authentication only in prose. Public operations have a single empty alternative, and get
    /// none.
    fn authenticate(&self, spec: &RequestSpec, draft: &mut Draft) -> Vec<RenewableHeader> {
        let all = &self.0.credentials;
        if spec.security.is_empty() {
            return all.values().filter_map(|credential| credential.apply(draft)).collect();
        }
        let withheld = self.withheld_schemes(spec);
        let credential =
            |scheme: &&'static str| all.get(scheme).filter(|_| !withheld.contains(scheme));
        let known = |scheme: &&'static str| credential(scheme).is_some();
        let satisfied =
            |schemes: &&&[&'static str]| !schemes.is_empty() && schemes.iter().all(known);
        let otherwise: &[&str] =
            if matches!(spec.security, [[]]) { &[] } else { &[WITHOUT_SCHEME, FORWARDED] };
        let chosen = spec.security.iter().find(satisfied).copied();
        let named = spec.security.iter().copied().flatten();
        let schemes = chosen.into_iter().flatten().chain(named).chain(otherwise);
        apply_first_for_each_place(schemes.filter_map(credential), draft)
    }
}

#[inline]
fn http_request(
    method: Method,
    uri: Uri,
    mut headers: http::HeaderMap,
    payload: Payload,
) -> http::Request<Body> {
    let length = payload.length();
    correct_length(&mut headers, length);
    let body = match (payload, length) {
        (Payload::None, _) => Body::empty(),
        (Payload::Whole(bytes), _) => Body::from(bytes),
        // The length may come from another library's size hint, which nothing has checked.
        (Payload::Stream(body), Some(length)) => body.with_length(length),
        (Payload::Stream(body), None) => body,
    };
    let mut request = http::Request::new(body);
    *request.method_mut() = method;
    *request.uri_mut() = uri;
    *request.headers_mut() = headers;
    request
}

/// Whether sending a body takes a time that no timeout can foresee. `None` stands for a stream.
pub(super) fn is_upload(length: Option<u64>) -> bool {
    length.is_none_or(|length| length > LARGE as u64)
}

/// A header field that the caller has set. `None` stands for an invalid name or value.
pub(super) fn header_field(
    name: Option<HeaderName>,
    value: Option<HeaderValue>,
) -> Result<(HeaderName, HeaderValue), String> {
    match (name, value) {
        (Some(name), Some(value)) => Ok((name, value)),
        (Some(name), None) => {
            Err(format!("header `{name}` contains characters that are not allowed in headers"))
        }
        (None, _) => Err("a header has an invalid name".to_owned()),
    }
}

/// Adds each credential that competes with no earlier one. Returns those with renewable tokens.
fn apply_first_for_each_place<'c>(
    credentials: impl Iterator<Item = &'c Credential>,
    draft: &mut Draft,
) -> Vec<RenewableHeader> {
    let mut winners: Vec<&Credential> = Vec::new();
    for credential in credentials {
        if !winners.iter().any(|winner| winner.competes_with(credential)) {
            winners.push(credential);
        }
    }
    winners.into_iter().filter_map(|credential| credential.apply(draft)).collect()
}

/// The path with its parameters, and the query.
fn target(spec: &RequestSpec, draft: &mut Draft) -> Cow<'static, str> {
    if draft.query.is_empty() && !spec.path.contains('{') {
        return Cow::Borrowed(spec.path);
    }
    // With the exact capacity, the text becomes `Bytes` without another allocation.
    let values: usize = draft.path.iter().map(|(_, text)| text.len()).sum();
    let placeholders: usize = draft.path.iter().map(|(name, _)| name.len() + "{}".len()).sum();
    let query = if draft.query.is_empty() { 0 } else { "?".len() + draft.query.len() };
    let mut target =
        String::with_capacity((spec.path.len() + values + query).saturating_sub(placeholders));
    let mut rest = spec.path;
    let mut fixed = "";
    let mut shares_a_segment = false;
    // One pass over the bytes: the searchers of `str` take longer to set up than a path takes to
    // scan.
    while let Some(at) = rest.bytes().position(|byte| matches!(byte, b'{' | b'?')) {
        let (literal, after) = rest.split_at(at);
        if let Some(query) = after.strip_prefix('?') {
            (rest, fixed) = (literal, query);
            break;
        }
        let end = after.bytes().position(|byte| byte == b'}').unwrap_or(after.len());
        let name = after.get(1..end).unwrap_or_default();
        shares_a_segment |= !literal.bytes().rev().any(|byte| byte == b'/');
        target.push_str(literal);
        match draft.path.iter().find(|(own, _)| *own == name) {
            Some((_, text)) => target.push_str(text),
            None if spec
                .fields
                .iter()
                .any(|field| field.place == Place::Path && field.name == name) => {}
            None => draft.faults.push(format!("path parameter `{name}` is missing")),
        }
        rest = after.get(end + 1..).unwrap_or_default();
    }
    target.push_str(rest);
    let template = || spec.path.split_once('?').map_or(spec.path, |(path, _)| path);
    if shares_a_segment && let Some(name) = misread(template(), &draft.path, spec.fields) {
        draft.faults.push(format!(
            "path parameter `{name}` contains text that separates it from the next one"
        ));
    }
    if let Some(rival) = spec.rivals.iter().find(|rival| fits(&target, rival)) {
        draft.faults.push(format!(
            "the path parameters select another operation, `{} {rival}`",
            spec.method
        ));
    }
    let mut separator = '?';
    for query in [fixed, &draft.query].into_iter().filter(|query| !query.is_empty()) {
        target.push(separator);
        target.push_str(query);
        separator = '&';
    }
    Cow::Owned(target)
}

/// Returns true if a response declares a header field that decompression would remove.
fn describes_encoded_bytes(expected: ExpectedResponses) -> bool {
    let is_removed = |field: &Parameter| {
        field.place == Place::Header
            && ["content-length", "content-encoding"]
                .iter()
                .any(|name| field.name.eq_ignore_ascii_case(name))
    };
    expected.responses.iter().any(|response| response.fields.iter().any(is_removed))
}

/// The `Accept` header with all media types of the documented responses.
fn accept(expected: ExpectedResponses) -> Option<HeaderValue> {
    let all = expected.responses.iter().chain(expected.problems).flat_map(ResponseSpec::media);
    let mut all = all.map(|media| media.media_type);
    let first = all.next()?;
    let mut others = Vec::new();
    for media_type in all {
        if media_type != first && !others.contains(&media_type) {
            others.push(media_type);
        }
    }
    match (first, others.as_slice()) {
        (only, []) => header_value(only),
        ("application/json", ["application/problem+json"]) => {
            Some(const { HeaderValue::from_static("application/json, application/problem+json") })
        }
        _ => HeaderValue::try_from(format!("{first}, {}", others.join(", "))).ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_that_is_also_a_parameter_is_sent_once() {
        let mut draft = Draft::request(&[]);
        draft.query.push_str("key=1&page=2");
        assert!(Credential::query("key", "1").apply(&mut draft).is_none());
        assert_eq!(draft.query, "key=1&page=2");
    }

    #[test]
    fn a_header_credential_is_sensitive_or_reported() {
        let mut draft = Draft::request(&[]);
        assert!(Credential::bearer("valid").apply(&mut draft).is_none());
        assert!(Credential::header("x-key", "a\nb").apply(&mut draft).is_none());
        assert!(draft.headers["authorization"].is_sensitive());
        assert_eq!(
            draft.faults,
            ["the credential in `x-key` contains characters that are not allowed in headers"]
        );
    }

    #[test]
    fn the_first_credential_for_a_place_wins() {
        let credentials = [
            Credential::bearer("first"),
            Credential::query("key", "1"),
            Credential::header("Authorization", "second"),
            Credential::query("key", "2"),
            Credential::query("sudo", "bob"),
        ];
        let mut draft = Draft::request(&[]);
        assert!(apply_first_for_each_place(credentials.iter(), &mut draft).is_empty());
        assert_eq!(draft.headers["authorization"], "Bearer first");
        assert_eq!(draft.query, "key=1&sudo=bob");
    }
}
