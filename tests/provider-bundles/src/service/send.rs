//! Sends requests to the router without a network.

use axum::body::{Body, to_bytes};
use counterpart::server::Service;
use counterpart_test_http::HttpMessage;
use http::Request;

/// Sends a request to a service in this process and returns the response.
///
/// # Panics
///
/// If the request is not valid HTTP.
pub async fn send(service: &Service, request: &HttpMessage) -> HttpMessage {
    let mut builder = Request::builder().method(request.method()).uri(request.target());
    for (name, value) in &request.headers {
        builder = builder.header(name, value);
    }
    let built = builder.body(Body::from(request.body.clone()));
    let built = built.unwrap_or_else(|error| panic!("{} is no request: {error}", request.line));
    let Ok(response) = service.handle(built).await;
    let (parts, body) = response.into_parts();
    let body = to_bytes(body, 1 << 20).await.expect("an answer is short");
    let text = |value: &http::HeaderValue| String::from_utf8_lossy(value.as_bytes()).into_owned();
    let headers =
        parts.headers.iter().map(|(name, value)| (name.to_string(), text(value))).collect();
    HttpMessage { headers, body: body.into(), ..HttpMessage::response(parts.status.as_u16()) }
}
