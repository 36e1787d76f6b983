//! Requests that no operation of the contract describes.
//!
//! Such a request is sent as a call of an operation without `security` whose success is a download.
//! So it takes the same way as any other, through tokens, attempts and timeouts.

use super::incoming::ExpectedResponses;
use super::send::UnsentCall;
use super::{Client, Error};
use crate::message::body::Body;
use crate::message::draft::Payload;
use crate::message::{Draft, Format, Media, Parameter, RequestSpec, ResponseSpec, Statuses};
use counterpart_core::guards::dot_segments::DotSegment;
use http::Uri;
use http::header::HOST;
use std::pin::Pin;

/// Sends requests that the contract omits or describes incorrectly. Implemented by every generated
/// client.
///
/// ```
/// use counterpart::client::{Error, SendRaw};
///
/// async fn is_healthy(client: &impl SendRaw) -> Result<bool, Error> {
///     let request = http::Request::get("/health?deep=true").body("").expect("the path is valid");
///     Ok(client.send_raw(request).await?.status().is_success())
/// }
/// ```
///
/// If the client has an operation with the same name, call it as
/// `SendRaw::send_raw(&client, request)`.
pub trait SendRaw {
    /// Sends a request using the client's base URL, headers, timeouts, retry policy and all of its
    /// credentials. Headers on the request override any others with the same name.
    ///
    /// The URI must be a path with an optional query, and is appended to the base URL. To keep
    /// credentials from reaching another server, a URI with a host or a `..` segment is rejected
    /// with [`InvalidRequest`](super::ErrorKind::InvalidRequest), and any `Host` header is dropped.
    ///
    /// Returns `Ok` for any status, without validating the response. A successful response's body
    /// is streamed like a download, while other bodies are subject to the client's body limit.
    ///
    /// `OAuth2` tokens only include the scopes that you request explicitly.
    fn send_raw(
        &self,
        request: http::Request<impl Into<Body>>,
    ) -> Pin<Box<dyn Future<Output = Result<http::Response<Body>, Error>> + Send>> {
        let sending = prepare(Self::runtime_client(self), request.map(Into::into)).into_sending();
        Box::pin(async { sending.await.into_http() })
    }

    /// It is no method, so that it cannot be confused with one of the client.
    #[doc(hidden)]
    fn runtime_client(client: &Self) -> &Client;
}

const DOWNLOAD: &[Parameter] = &[Parameter::body(&[Media::new("*/*", Format::Bytes)])];
const SUCCESS: &[ResponseSpec] =
    &[ResponseSpec { statuses: Statuses::Range(2), ..ResponseSpec::plain("", DOWNLOAD) }];

/// These name a call in errors and spans. The path of the request can contain a key, so it is not
/// shown.
const SPECS: &[RequestSpec] =
    &[spec("GET"), spec("POST"), spec("PUT"), spec("PATCH"), spec("DELETE"), spec("HEAD")];
/// OpenTelemetry has this name for any further method.
const OTHER: &RequestSpec = &spec("_OTHER");

const fn spec(method: &'static str) -> RequestSpec {
    RequestSpec { name: "send_raw", method, path: "/*", rivals: &[], security: &[], fields: &[] }
}

fn prepare(client: &Client, request: http::Request<Body>) -> UnsentCall {
    let (mut parts, body) = request.into_parts();
    // A proxy in front of several servers would pass the credentials to the one that this names.
    parts.headers.remove(HOST);

    let mut draft = Draft::request(&[]);
    if !is_path(&parts.uri) {
        let fault = "the URI must be a path such as `/pets?limit=1`, without a host or `..`";
        draft.faults.push(fault.to_owned());
    }
    parts.uri.query().unwrap_or_default().clone_into(&mut draft.query);
    draft.media_type = body.media_type().map(|media_type| media_type.to_owned().into());
    draft.payload = match body.whole() {
        Some(bytes) if bytes.is_empty() => Payload::None,
        Some(bytes) => Payload::Whole(bytes),
        None => Payload::Stream(body),
    };

    let spec = SPECS.iter().find(|spec| parts.method == spec.method).unwrap_or(OTHER);
    let limit = client.0.decoded_limit;
    let expected = ExpectedResponses { responses: SUCCESS, problems: &[], tolerated: None, limit };
    let mut call = UnsentCall::new(client.clone(), spec, draft, expected);
    call.outgoing = call.take_outgoing().and_then(|outgoing| outgoing.with_head(parts));
    call
}

/// A transport that resolves the target against its base URL would take `//host` and `/\host` for
/// another server, and `..` would leave the base path.
fn is_path(uri: &Uri) -> bool {
    let Some(rest) = uri.path().strip_prefix('/') else { return false };
    let is_parent = |segment| DotSegment::of_url(segment) == Some(DotSegment::Parent);
    uri.authority().is_none()
        && !rest.starts_with(['/', '\\'])
        && !rest.split(['/', '\\']).any(is_parent)
}
