//! reqwest in a browser, where it calls `fetch`. The browser decides about connections, redirects
//! and compression.

use super::with_body;
use crate::client::{TransportError, TransportFuture};
use crate::message::body::Body;
use ::reqwest::{ClientBuilder, Url};
use http::header::{CONTENT_ENCODING, CONTENT_LENGTH};
use http::request::Parts;
use js_sys::Reflect;
use send_wrapper::SendWrapper;

/// The URL of the page or the worker, without the credentials, the query and the fragment, which
/// are not meant for the API.
pub(super) fn page_url() -> Option<Url> {
    let location = Reflect::get(&js_sys::global(), &"location".into()).ok()?;
    let part = |name: &str| Reflect::get(&location, &name.into()).ok()?.as_string();
    Url::parse(&(part("origin")? + &part("pathname")?)).ok()
}

/// It sets no `User-Agent`, which a server on another origin would have to allow.
pub(super) fn default_builder(_: &Url) -> ClientBuilder {
    ::reqwest::Client::builder()
}

/// reqwest has no setting for the redirects of `fetch`.
pub(crate) fn build_client(builder: ClientBuilder) -> ::reqwest::Result<::reqwest::Client> {
    builder.build()
}

/// A browser does not tell a page why a request has failed.
pub(crate) fn is_not_sent(_: &::reqwest::Error) -> bool {
    false
}

/// Sends a request with `execute`, and converts the response or the error.
pub(super) fn exchange<'t, F, E>(
    request: http::Request<Body>,
    execute: impl FnOnce(Parts, Option<::reqwest::Body>) -> F + 't,
    failure: fn(E) -> TransportError,
) -> TransportFuture<'t>
where
    F: Future<Output = Result<::reqwest::Response, E>> + 't,
    E: 'static,
{
    // Values of JavaScript are not `Send`. The wrappers would panic on another thread, which a page
    // does not have.
    Box::pin(SendWrapper::new(async move {
        let (parts, body) = request.into_parts();
        // reqwest cannot pass a stream to `fetch`.
        let bytes = body.bytes(u64::MAX).await.map_err(TransportError::not_sent)?;
        let response = execute(parts, Some(bytes.into())).await.map_err(failure)?;
        let mut response = with_body(response, |response| {
            Body::from_stream(SendWrapper::new(response.bytes_stream()))
        });
        // The browser has decompressed the body, but these still describe the compressed one.
        if response.headers_mut().remove(CONTENT_ENCODING).is_some() {
            response.headers_mut().remove(CONTENT_LENGTH);
        }
        Ok(response)
    }))
}
