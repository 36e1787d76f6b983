//! The attributes that OpenTelemetry's semantic conventions specify for HTTP spans.
//!
//! Any parameter can be a credential. Paths are therefore derived from the contract, and queries
//! are omitted.

use counterpart::propagation::{CallEnd, IncomingRequest, OutgoingCall};
use http::header::HOST;
use http::uri::Authority;
use http::{StatusCode, Uri, Version};
use opentelemetry::trace::Status;
use tracing::Span;
use tracing_opentelemetry::OpenTelemetrySpanExt;

const REDACTED: &str = "REDACTED";
const KNOWN_METHODS: [&str; 10] =
    ["CONNECT", "DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT", "QUERY", "TRACE"];

pub(crate) fn describe_request(span: &Span, request: &IncomingRequest<'_>) {
    let mut known = KNOWN_METHODS.into_iter().chain([request.method]);
    let method = known.find(|method| *method == request.received_method.as_str());
    span.set_attribute("http.request.method", method.unwrap_or("_OTHER"));
    span.set_attribute("http.route", request.path);
    span.set_attribute("url.path", redacted(request.path));
    let forwarded =
        request.headers.get("x-forwarded-proto").and_then(|scheme| scheme.to_str().ok());
    let is_secure =
        forwarded.or(request.uri.scheme_str()).is_some_and(|scheme| scheme.starts_with("https"));
    span.set_attribute("url.scheme", if is_secure { "https" } else { "http" });
    if let Some(version) = version_number(request.version) {
        span.set_attribute("network.protocol.version", version);
    }
    let host = || Authority::try_from(request.headers.get(HOST)?.as_bytes()).ok();
    if let Some(authority) = request.uri.authority().cloned().or_else(host) {
        describe_server(span, authority.host(), authority.port_u16());
    }
    if let Some(peer) = request.peer {
        span.set_attribute("network.peer.address", peer.ip().to_string());
        span.set_attribute("network.peer.port", i64::from(peer.port()));
    }
}

/// A status of 4xx is a fault of the caller, and no error of the server's span.
pub(crate) fn describe_response(span: &Span, status: StatusCode) {
    span.set_attribute("http.response.status_code", i64::from(status.as_u16()));
    if status.as_u16() >= 500 {
        mark_as_failed(span, status.as_str());
    }
}

pub(crate) fn describe_call(span: &Span, call: &OutgoingCall) {
    span.set_attribute("http.request.method", call.method);
    span.set_attribute("url.template", call.path);
    if let Some(base) = &call.base_url
        && let Some(host) = base.host()
    {
        let default_port = if base.scheme_str() == Some("https") { 443 } else { 80 };
        describe_server(span, host, base.port_u16().or(Some(default_port)));
        span.set_attribute("url.full", full_url(base, call.path));
    }
}

pub(crate) fn describe_call_end(span: &Span, end: &CallEnd) {
    if let Some(status) = end.status {
        span.set_attribute("http.response.status_code", i64::from(status.as_u16()));
    }
    if end.repetitions > 0 {
        span.set_attribute("http.request.resend_count", i64::from(end.repetitions));
    }
    let error_status = end.status.as_ref().filter(|status| status.as_u16() >= 400);
    if let Some(error) = error_status.map(StatusCode::as_str).or(end.failure) {
        mark_as_failed(span, error);
    }
}

fn mark_as_failed(span: &Span, error: &str) {
    span.set_attribute("error.type", error.to_owned());
    span.set_status(Status::error(""));
}

fn describe_server(span: &Span, host: &str, port: Option<u16>) {
    span.set_attribute("server.address", host.trim_matches(['[', ']']).to_owned());
    if let Some(port) = port {
        span.set_attribute("server.port", i64::from(port));
    }
}

fn version_number(version: Version) -> Option<&'static str> {
    let numbers = [
        (Version::HTTP_10, "1.0"),
        (Version::HTTP_11, "1.1"),
        (Version::HTTP_2, "2"),
        (Version::HTTP_3, "3"),
    ];
    numbers.into_iter().find_map(|(known, number)| (known == version).then_some(number))
}

/// Some services have a key in the path of their base URL, so that path is redacted too.
fn full_url(base: &Uri, template: &str) -> String {
    let scheme = base.scheme_str().unwrap_or("http");
    let host = base.host().unwrap_or_default();
    let port = base.port_u16().map_or_default(|port| format!(":{port}"));
    let prefix = if base.path().len() > 1 { format!("/{REDACTED}") } else { String::new() };
    format!("{scheme}://{host}{port}{prefix}{}", redacted(template))
}

/// Turns `/pets/{id}:archive?full` into `/pets/REDACTED:archive`.
fn redacted(template: &str) -> String {
    let path = template.split_once('?').map_or(template, |(path, _)| path);
    let literals: Vec<&str> = path.split(['{', '}']).step_by(2).collect();
    literals.join(REDACTED)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_keeps_only_its_origin_and_the_text_of_the_contract() {
        for (base, template, expected) in [
            ("http://shop", "/pets", "http://shop/pets"),
            (
                "https://ada:secret@[::1]:8443/?key=secret",
                "/{a}.{b}",
                "https://[::1]:8443/REDACTED.REDACTED",
            ),
            (
                "https://chat/bot-secret",
                "/pets/{id}:archive?full",
                "https://chat/REDACTED/pets/REDACTED:archive",
            ),
        ] {
            assert_eq!(full_url(&base.parse().unwrap(), template), expected);
        }
    }
}
