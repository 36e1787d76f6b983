//! The transport over reqwest.

use super::error::TransportError;
use super::gzip;
use super::transport::{Transport, TransportFuture};
use crate::body::{Body, LARGE};
use crate::message::draft::has_any;
use crate::message::percent::{Plus, decode};
use ::reqwest::Url;
use base64::Engine;
use http::HeaderValue;
use http::header::{ACCEPT_ENCODING, AUTHORIZATION, RANGE};
use std::error::Error;
use std::fmt;
use std::time::Duration;

/// Sends requests to a server with [reqwest](::reqwest).
#[derive(Debug, Clone)]
pub struct ReqwestTransport {
    /// An invalid base URL is reported when a request is sent.
    server: Result<Server, String>,
}

/// After this time it is certain that nothing was sent, which the timeout of a call cannot tell.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Clone)]
struct Server {
    client: ::reqwest::Client,
    /// The base URL without credentials and query. It is parsed once, because parsing a host is expensive.
    base: Url,
    /// The same with a long path, so that a clone has room for the path and query of most requests.
    blank: Url,
    /// The path of the base URL without its trailing `/`, which precedes the path of every operation.
    prefix: String,
    /// The query of the base URL.
    query: String,
    /// `Authorization` for the user and password of the base URL.
    login: Option<HeaderValue>,
}

impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server").field("base", &self.base.as_str()).finish_non_exhaustive()
    }
}

impl ReqwestTransport {
    /// Creates a transport for the server at this base URL. A path in the URL precedes the path of every operation.
    /// Its query parameters and credentials are added to each request, unless the request sets them.
    ///
    /// Unless a request has `Accept-Encoding` or `Range`, the transport asks for gzip and decompresses the response.
    ///
    /// `https` works with rustls, and trusts the certificates that the operating system trusts. To use another TLS
    /// library, replace the feature `reqwest` by `reqwest-no-tls`, and enable a TLS feature of the crate `reqwest`.
    ///
    /// Redirects are not followed, because the credentials are meant for this server only; they reach the caller like
    /// any other response. reqwest's own retries are disabled, because the contract decides which calls may be retried.
    /// Use [`ReqwestTransport::with_client`] to configure this differently.
    pub fn new(base: impl Into<String>) -> Self {
        Self { server: base_url(&base.into()).and_then(|base| Ok(Server::new(client_for(&base)?, base))) }
    }
    /// Like [`new`](Self::new), with a configured reqwest client, for example one that trusts another certificate:
    ///
    /// ```no_run
    /// # use counterpart::client::ReqwestTransport;
    /// # fn transport() -> Result<ReqwestTransport, Box<dyn std::error::Error>> {
    /// let authority = reqwest::Certificate::from_pem(&std::fs::read("authority.pem")?)?;
    /// let client = reqwest::Client::builder().tls_certs_merge([authority]).build()?;
    /// let transport = ReqwestTransport::with_client(client, "https://billing.internal");
    /// # Ok(transport)
    /// # }
    /// ```
    pub fn with_client(client: ::reqwest::Client, base: impl Into<String>) -> Self {
        Self { server: base_url(&base.into()).map(|base| Server::new(client, base)) }
    }
}

fn base_url(base: &str) -> Result<Url, String> {
    // A URL can contain a password or a key.
    let shown = if base.contains(['@', '?']) { "the text".to_owned() } else { format!("`{base}`") };
    let url = Url::parse(base).map_err(|error| format!("{shown} is not a valid base URL: {error}"))?;
    match url.scheme() {
        "http" | "https" => Ok(url),
        _ => Err(format!("{shown} is not a valid base URL: it must begin with `http://` or `https://`")),
    }
}

fn login(base: &Url) -> Option<HeaderValue> {
    if base.username().is_empty() && base.password().is_none() {
        return None;
    }
    let plain = |text| decode(text, Plus::Itself).unwrap_or(text.into());
    let pair = format!("{}:{}", plain(base.username()), plain(base.password().unwrap_or_default()));
    let mut value =
        HeaderValue::try_from(format!("Basic {}", base64::engine::general_purpose::STANDARD.encode(pair))).ok()?;
    value.set_sensitive(true);
    Some(value)
}

fn client_for(base: &Url) -> Result<::reqwest::Client, String> {
    let once = ::reqwest::retry::never().max_retries_per_request(0);
    let builder = ::reqwest::Client::builder().redirect(::reqwest::redirect::Policy::none()).retry(once);
    let builder =
        builder.user_agent(concat!("counterpart/", env!("CARGO_PKG_VERSION"))).connect_timeout(CONNECT_TIMEOUT);
    // Only `https` needs certificates. Reading those of the operating system takes time, and many containers have none.
    #[cfg(feature = "reqwest")]
    let builder = if base.scheme() == "https" { builder } else { builder.tls_certs_only([]) };
    #[cfg(not(feature = "reqwest"))]
    let _ = base;
    builder.build().map_err(|error| {
        let cause = error.source().map(|cause| format!(": {cause}")).unwrap_or_default();
        format!("the HTTP client cannot be created{cause}")
    })
}

impl Server {
    fn new(client: ::reqwest::Client, mut base: Url) -> Self {
        let (login, query) = (login(&base), base.query().unwrap_or_default().to_owned());
        // These fail only for URLs without a host.
        let _ = (base.set_username(""), base.set_password(None));
        base.set_query(None);
        let prefix = base.path().trim_end_matches('/').to_owned();
        let mut blank = base.clone();
        blank.set_path(&"_".repeat(256));
        Self { client, base, blank, prefix, query, login }
    }
    fn url(&self, target: &http::Uri) -> Url {
        let mut url = self.blank.clone();
        match &*self.prefix {
            "" => url.set_path(target.path()),
            prefix => url.set_path(&format!("{prefix}{}", target.path())),
        }
        let own = target.query().unwrap_or_default();
        if self.query.is_empty() {
            url.set_query(Some(own).filter(|own| !own.is_empty()));
            return url;
        }
        let is_replaced = |pair: &str| own.split('&').any(|own| own.split('=').next() == pair.split('=').next());
        let pairs = self.query.split('&').filter(|pair| !is_replaced(pair)).chain([own]);
        let query = pairs.filter(|pair| !pair.is_empty()).collect::<Vec<_>>().join("&");
        url.set_query(Some(query.as_str()).filter(|query| !query.is_empty()));
        url
    }
    fn request(&self, request: http::Request<Body>) -> ::reqwest::Request {
        let (parts, body) = request.into_parts();
        let mut request = ::reqwest::Request::new(parts.method, self.url(&parts.uri));
        *request.headers_mut() = parts.headers;
        if let Some(login) = &self.login {
            request.headers_mut().entry(AUTHORIZATION).or_insert_with(|| login.clone());
        }
        *request.body_mut() = match body.whole() {
            Some(bytes) if bytes.is_empty() => None,
            Some(bytes) if bytes.len() <= LARGE => Some(bytes.into()),
            Some(_) => Some(::reqwest::Body::wrap(body)),
            None => Some(::reqwest::Body::wrap_stream(body)),
        };
        request
    }
}

fn answer(mut response: ::reqwest::Response) -> http::Response<Body> {
    let (status, headers) = (response.status(), std::mem::take(response.headers_mut()));
    let mut answer = http::Response::new(Body::from_stream(response.bytes_stream()));
    (*answer.status_mut(), *answer.headers_mut()) = (status, headers);
    answer
}

/// The URL is left out, because its query can contain an API key.
fn failure(error: ::reqwest::Error) -> TransportError {
    if error.is_builder() {
        TransportError::not_sent(error.without_url())
    } else {
        TransportError::new(error.without_url())
    }
}

impl Transport for ReqwestTransport {
    fn send(&self, mut request: http::Request<Body>) -> TransportFuture<'_> {
        let server = match &self.server {
            Ok(server) => server,
            Err(sentence) => return Box::pin(std::future::ready(Err(TransportError::not_sent(sentence.clone())))),
        };
        // A range would refer to the compressed bytes.
        let asks_for_gzip = !has_any(request.headers(), [&ACCEPT_ENCODING, &RANGE]);
        if asks_for_gzip {
            request.headers_mut().insert(ACCEPT_ENCODING, const { HeaderValue::from_static("gzip") });
        }
        let sending = server.client.execute(server.request(request));
        Box::pin(async move {
            let response = sending.await.map(answer).map_err(failure)?;
            Ok(if asks_for_gzip { gzip::decompressed(response) } else { response })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(base: &str, target: &'static str, url: &str) {
        let server = ReqwestTransport::new(base).server.expect("the base is an address");
        assert_eq!(server.url(&http::Uri::from_static(target)).as_str(), url);
    }

    #[test]
    fn the_path_of_the_base_goes_in_front() {
        check("http://localhost:80", "/plan", "http://localhost/plan");
        check("http://localhost:8080/", "/a/%2Fb%20c?d=%26&e='", "http://localhost:8080/a/%2Fb%20c?d=%26&e=%27");
        check("https://api.example/v1//", "/a:b", "https://api.example/v1/a:b");
        check("https://api.example/v1?old=1", "/a", "https://api.example/v1/a?old=1");
        check("https://ada:pw@api.example?v=1&k=2", "/a?k=3&b", "https://api.example/a?v=1&k=3&b");
    }

    #[test]
    fn invalid_base_urls_are_reported_when_sending() {
        let sentence = ReqwestTransport::new("localhost").server.expect_err("there is no scheme");
        assert_eq!(sentence, "`localhost` is not a valid base URL: relative URL without a base");
        let sentence = ReqwestTransport::new("ada:secret@localhost:8080").server.expect_err("there is no scheme");
        assert_eq!(sentence, "the text is not a valid base URL: it must begin with `http://` or `https://`");
    }

    /// Starts a server that redirects every request to itself and counts them.
    fn redirecting() -> (std::net::SocketAddr, std::sync::Arc<std::sync::atomic::AtomicUsize>) {
        use std::io::{Read, Write};
        let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("there is a port");
        let asked = std::sync::Arc::new(std::sync::atomic::AtomicUsize::new(0));
        let (address, count) = (listener.local_addr().expect("it has an address"), asked.clone());
        std::thread::spawn(move || {
            for connection in listener.incoming() {
                let Ok(mut connection) = connection else { return };
                count.fetch_add(1, std::sync::atomic::Ordering::SeqCst);
                let mut request = [0; 1024];
                let _ = connection.read(&mut request);
                let _ = write!(
                    connection,
                    "HTTP/1.1 302 Found\r\nlocation: http://{address}/again\r\ncontent-length: 0\r\nconnection: close\r\n\r\n"
                );
            }
        });
        (address, asked)
    }

    #[tokio::test]
    async fn a_redirection_is_an_answer() {
        let (address, asked) = redirecting();
        let request = http::Request::get("/archive").body(Body::empty()).expect("it is a request");
        let answer =
            ReqwestTransport::new(format!("http://{address}")).send(request).await.expect("there is an answer");
        assert_eq!(answer.status(), http::StatusCode::FOUND);
        assert_eq!(answer.headers()["location"], format!("http://{address}/again"));
        assert_eq!(asked.load(std::sync::atomic::Ordering::SeqCst), 1);
    }
}
