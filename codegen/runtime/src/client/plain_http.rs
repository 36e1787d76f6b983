//! The transport over hyper, without TLS. It spares a program the build of reqwest, its URL parser
//! and a TLS library.

use super::error::TransportError;
use super::misconfiguration::invalid_base;
use super::transport::{IDLE_TIMEOUT, Transport, TransportFuture};
use crate::message::body::Body;
use http::header::USER_AGENT;
use http::uri::PathAndQuery;
use http::{HeaderValue, Uri};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use std::fmt;
use std::time::Duration;

/// After this time it is certain that nothing was sent, which the timeout of a call cannot tell.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

const AGENT: &str = concat!("counterpart/", env!("CARGO_PKG_VERSION"));

// These do not repeat the URL, which can contain a password or a key.
const NO_TLS: &str = "`PlainHttpTransport` has no TLS: for `https`, use `ReqwestTransport` with \
                      the feature `reqwest`";
const INVALID: &str =
    "the base URL must look like `http://host:port/path`, without credentials, query or fragment";

/// A transport that uses HTTP/1.1 without TLS, for tests, local servers and trusted networks.
///
/// It reuses connections and doesn't follow redirects. For `https`, proxies, compression or OAuth2
/// token requests, enable the `reqwest` feature and use `ReqwestTransport`.
#[derive(Clone)]
pub struct PlainHttpTransport {
    client: Client<HttpConnector, Body>,
    /// The base URL without its trailing `/`, or the reason why it is invalid.
    base: Result<String, &'static str>,
}

impl PlainHttpTransport {
    /// Creates a transport for the given base URL. Any path in the URL is prepended to each
    /// operation's path.
    ///
    /// An invalid or `https` base URL causes an error when you send a request.
    pub fn new(base: impl Into<String>) -> Self {
        let mut connector = HttpConnector::new();
        connector.set_connect_timeout(Some(CONNECT_TIMEOUT));
        connector.set_nodelay(true);
        let client = Client::builder(TokioExecutor::new())
            .pool_timer(TokioTimer::new())
            .pool_idle_timeout(IDLE_TIMEOUT)
            .build(connector);
        Self { client, base: checked_base(&base.into()) }
    }
}

fn checked_base(base: &str) -> Result<String, &'static str> {
    let url: Uri = base.parse().map_err(|_| INVALID)?;
    if url.scheme_str() == Some("https") {
        return Err(NO_TLS);
    }
    let (Some("http"), Some(authority)) = (url.scheme_str(), url.authority()) else {
        return Err(INVALID);
    };
    // The connector would take port 80 in place of one that is no number. This also rules out
    // credentials.
    let is_host_and_port = match authority.port() {
        Some(port) => authority.as_str() == format!("{}:{}", authority.host(), port.as_str()),
        None => authority.as_str() == authority.host(),
    };
    if !is_host_and_port || authority.host().is_empty() || base.contains(['?', '#']) {
        return Err(INVALID);
    }
    Ok(format!("http://{authority}{}", url.path().trim_end_matches('/')))
}

/// Only prints the host and port, because some APIs put their key in the path.
impl fmt::Debug for PlainHttpTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let base = self.base_url();
        let server = base.as_ref().and_then(Uri::authority);
        f.debug_struct("PlainHttpTransport").field("server", &server).finish_non_exhaustive()
    }
}

impl Transport for PlainHttpTransport {
    fn base_url(&self) -> Option<Uri> {
        self.base.as_ref().ok()?.parse().ok()
    }

    fn send(&self, mut request: http::Request<Body>) -> TransportFuture<'_> {
        let base = match &self.base {
            Ok(base) => base,
            Err(sentence) => return invalid_base(sentence),
        };
        Box::pin(async move {
            let target = request.uri().path_and_query().map_or("/", PathAndQuery::as_str);
            let url = format!("{base}{target}").parse::<Uri>().map_err(TransportError::not_sent)?;
            *request.uri_mut() = url;
            request.headers_mut().entry(USER_AGENT).or_insert(HeaderValue::from_static(AGENT));
            match self.client.request(request).await {
                Ok(response) => Ok(response.map(Body::from_http)),
                Err(error) if error.is_connect() => Err(TransportError::not_sent(error)),
                Err(error) => Err(TransportError::new(error)),
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::TcpListener;

    fn get(target: &str) -> http::Request<Body> {
        http::Request::get(target).body(Body::empty()).unwrap()
    }

    /// Reads the head of one request, writes the response, and closes the connection and the port.
    async fn respond(listener: TcpListener, response: &'static str) -> String {
        let mut stream = BufReader::new(listener.accept().await.unwrap().0);
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            assert_ne!(stream.read_line(&mut head).await.unwrap(), 0);
        }
        stream.write_all(response.as_bytes()).await.unwrap();
        head
    }

    #[test]
    fn base_urls_are_checked() {
        assert_eq!(checked_base("http://localhost").as_deref(), Ok("http://localhost"));
        assert_eq!(checked_base("http://[::1]:8080/v1//").as_deref(), Ok("http://[::1]:8080/v1"));
        assert_eq!(checked_base("https://localhost"), Err(NO_TLS));
        for base in [
            "",
            "a:80",
            "/v1",
            "ftp://a",
            "http://a:99999",
            "http://b:c@a:80",
            "http://a?b",
            "http://a#b",
        ] {
            assert_eq!(checked_base(base), Err(INVALID), "{base}");
        }
        assert!(
            !format!("{:?}", PlainHttpTransport::new("http://localhost/SECRET")).contains("SECRET")
        );
    }

    #[tokio::test]
    async fn https_names_the_feature_and_is_not_sent() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let transport =
            PlainHttpTransport::new(format!("https://{}", listener.local_addr().unwrap()));
        let error = transport.send(get("/")).await.unwrap_err();
        assert!(error.is_not_sent());
        assert_eq!(error.misconfiguration(), Some(NO_TLS));
    }

    #[tokio::test]
    async fn the_path_of_the_base_goes_in_front_and_redirects_reach_the_caller() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let server = tokio::spawn(respond(
            listener,
            "HTTP/1.1 302 Found\r\nlocation: /b\r\ncontent-length: 2\r\n\r\nhi",
        ));
        let response = PlainHttpTransport::new(format!("http://{address}/v1/"))
            .send(get("/a%2F?b=c"))
            .await
            .unwrap();
        assert_eq!(response.status(), 302);
        assert_eq!(response.into_body().bytes(2).await.unwrap(), "hi");
        let head = server.await.unwrap();
        assert!(head.starts_with("GET /v1/a%2F?b=c HTTP/1.1\r\n"), "{head}");
        assert!(head.contains(&format!("host: {address}\r\n")) && head.contains(AGENT), "{head}");
    }

    #[tokio::test]
    async fn only_a_failure_to_connect_counts_as_not_sent() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let transport =
            PlainHttpTransport::new(format!("http://{}", listener.local_addr().unwrap()));
        tokio::spawn(respond(listener, ""));
        assert!(!transport.send(get("/")).await.unwrap_err().is_not_sent());

        // This socket holds its port, and refuses connections because it does not listen.
        let socket = tokio::net::TcpSocket::new_v4().unwrap();
        socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let transport = PlainHttpTransport::new(format!("http://{}", socket.local_addr().unwrap()));
        assert!(transport.send(get("/")).await.unwrap_err().is_not_sent());
    }
}
