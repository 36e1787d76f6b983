//! reqwest outside a browser, where it opens the connections itself.

use super::{gzip, with_body};
use crate::client::compressed::Decompressor;
use crate::client::transport::IDLE_TIMEOUT;
use crate::client::{TransportError, TransportFuture};
use crate::message::body::{Body, LARGE};
use crate::message::draft::has_any;
use ::reqwest::{ClientBuilder, Url};
use http::HeaderValue;
use http::header::{ACCEPT_ENCODING, CONTENT_ENCODING, RANGE};
use http::request::Parts;
#[cfg(any(feature = "reqwest", test))]
use hyper_util::client::proxy::matcher::Matcher;
use std::error::Error;
use std::time::Duration;

/// After this time it is certain that nothing was sent, which the timeout of a call cannot tell.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// The messages of the crate `h2` for `REFUSED_STREAM`, and for a stream beyond the last one of a
/// graceful `GOAWAY`. Downcasting would make every program compile that crate, although most do not
/// use HTTP/2.
const REFUSALS: [&str; 2] = [
    "stream error received: refused stream before processing any application logic",
    "connection error received: not a result of an error",
];

/// Only a page has a URL against which others are resolved.
pub(super) fn page_url() -> Option<Url> {
    None
}

pub(super) fn default_builder(base: &Url) -> ClientBuilder {
    let agent = concat!("counterpart/", env!("CARGO_PKG_VERSION"));
    let builder = ::reqwest::Client::builder()
        .user_agent(agent)
        .connect_timeout(CONNECT_TIMEOUT)
        .pool_idle_timeout(IDLE_TIMEOUT);
    #[cfg(feature = "reqwest")]
    let builder =
        if uses_tls(base, &Matcher::from_system()) { builder } else { builder.tls_certs_only([]) };
    #[cfg(not(feature = "reqwest"))]
    let _ = base;
    builder
}

/// Returns true if the server or its proxy uses TLS. Only then are the operating system's
/// certificates loaded, because that takes time, and many containers have none.
#[cfg(any(feature = "reqwest", test))]
fn uses_tls(base: &Url, proxies: &Matcher) -> bool {
    let proxy = || proxies.intercept(&base.origin().ascii_serialization().parse().ok()?);
    base.scheme() == "https"
        || proxy().is_some_and(|proxy| proxy.uri().scheme_str() == Some("https"))
}

/// Builds a client that sends each request once, and only to the server that it names.
pub(crate) fn build_client(builder: ClientBuilder) -> ::reqwest::Result<::reqwest::Client> {
    let once = ::reqwest::retry::never().max_retries_per_request(0);
    builder.redirect(::reqwest::redirect::Policy::none()).retry(once).build()
}

/// Returns true if the server has certainly not processed the request.
pub(crate) fn is_not_sent(error: &::reqwest::Error) -> bool {
    error.is_connect() || error.source().is_some_and(is_refusal)
}

/// Returns true if an error of hyper's client is one for which HTTP/2 guarantees that the request
/// had no effect (RFC 9113, section 8.7). A deeper cause does not count: it belongs to the source
/// of an upload, which can be another connection.
fn is_refusal(error: &(dyn Error + 'static)) -> bool {
    let Some(message) = error.source().and_then(Error::source).map(ToString::to_string) else {
        return false;
    };
    REFUSALS.iter().any(|refusal| message.starts_with(refusal))
}

/// Sends a request with `execute`, and converts the response or the error.
pub(super) fn exchange<'t, F, E>(
    request: http::Request<Body>,
    execute: impl FnOnce(Parts, Option<::reqwest::Body>) -> F + 't,
    failure: fn(E) -> TransportError,
) -> TransportFuture<'t>
where
    F: Future<Output = Result<::reqwest::Response, E>> + Send + 't,
    E: 'static,
{
    let (mut parts, body) = request.into_parts();
    // A range would refer to the compressed bytes.
    let asks_for_gzip = !has_any(&parts.headers, [&ACCEPT_ENCODING, &RANGE]);
    if asks_for_gzip {
        parts.headers.insert(ACCEPT_ENCODING, const { HeaderValue::from_static("gzip") });
    }
    let body = match body.whole() {
        Some(bytes) if bytes.is_empty() => None,
        Some(bytes) if bytes.len() <= LARGE => Some(bytes.into()),
        _ => Some(::reqwest::Body::wrap(body)),
    };
    let sending = execute(parts, body);
    Box::pin(async move {
        let response = sending.await.map_err(failure)?;
        let mut response = with_body(response, |response| {
            // With HTTP/2, hyper reports the `Content-Length` of these, although they have no body.
            let has_body = !matches!(response.status().as_u16(), 204 | 304);
            let length = response.content_length().filter(|_| has_body);
            Body::from_stream(response.bytes_stream()).with_known_length(length)
        });
        if !response.headers().contains_key(CONTENT_ENCODING) {
            return Ok(response);
        }
        if asks_for_gzip {
            return Ok(gzip::decompressed(response));
        }
        response.extensions_mut().insert(Decompressor(gzip::decompress));
        Ok(response)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use hyper_util::client::legacy::Client;
    use hyper_util::rt::TokioExecutor;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    const HEADERS: u8 = 1;
    const RST_STREAM: u8 = 3;
    const SETTINGS: u8 = 4;
    const GOAWAY: u8 = 7;

    fn frame(kind: u8, stream: u8, payload: &[u8]) -> Vec<u8> {
        [&[0, 0, u8::try_from(payload.len()).unwrap(), kind, 0, 0, 0, 0, stream][..], payload]
            .concat()
    }

    /// Waits for the request on stream 1, sends a frame, and closes the connection.
    async fn respond(listener: TcpListener, reply: Vec<u8>) {
        let mut socket = listener.accept().await.unwrap().0;
        socket.write_all(&frame(SETTINGS, 0, &[])).await.unwrap();
        let mut preface = [0; 24];
        let mut head = [0; 9];
        socket.read_exact(&mut preface).await.unwrap();
        while head[3] != HEADERS {
            socket.read_exact(&mut head).await.unwrap();
            socket.read_exact(&mut vec![0; usize::from(head[2])]).await.unwrap();
        }
        socket.write_all(&reply).await.unwrap();
        socket.shutdown().await.unwrap();
        // Closing a socket with unread bytes would reset the connection.
        let _ = socket.read_to_end(&mut Vec::new()).await;
    }

    #[test]
    fn certificates_are_loaded_for_an_https_server_or_proxy() {
        for (base, proxy, expected) in [
            ("https://api.example", "", true),
            ("http://api.example", "", false),
            ("http://api.example", "http://proxy.example", false),
            ("http://api.example/v1", "https://proxy.example", true),
            ("http://direct.example", "https://proxy.example", false),
        ] {
            let proxies = Matcher::builder().http(proxy).no("direct.example").build_lossy();
            assert_eq!(uses_tls(&base.parse().unwrap(), &proxies), expected, "{base} {proxy}");
        }
    }

    /// Without a TLS feature, reqwest has the connector of this client.
    #[tokio::test]
    async fn https_without_tls_names_the_feature() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}/", listener.local_addr().unwrap());
        let client = Client::builder(TokioExecutor::new()).build_http::<Body>();
        let error = TransportError::new(client.get(url.parse().unwrap()).await.unwrap_err());
        assert!(
            error.misconfiguration().unwrap().starts_with("`https` needs the feature `reqwest`")
        );
    }

    /// reqwest wraps the error of this client. Its own feature `http2` would change every other
    /// test of the workspace.
    #[tokio::test]
    async fn only_refused_streams_had_no_effect() {
        for (case, reply, expected) in [
            ("REFUSED_STREAM", frame(RST_STREAM, 1, &[0, 0, 0, 7]), true),
            ("INTERNAL_ERROR", frame(RST_STREAM, 1, &[0, 0, 0, 2]), false),
            ("GOAWAY before the stream", frame(GOAWAY, 0, b"\0\0\0\0\0\0\0\0restarting"), true),
            ("GOAWAY after the stream", frame(GOAWAY, 0, b"\0\0\0\x01\0\0\0\0"), false),
        ] {
            let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
            let url = format!("http://{}/", listener.local_addr().unwrap());
            tokio::spawn(respond(listener, reply));
            let client =
                Client::builder(TokioExecutor::new()).http2_only(true).build_http::<Body>();
            let error = client.get(url.parse().unwrap()).await.unwrap_err();
            assert_eq!(is_refusal(&error), expected, "{case}: {error:?}");
            assert!(
                !is_refusal(&TransportError::new(error)),
                "{case}, as the cause of another error"
            );
        }
    }
}
