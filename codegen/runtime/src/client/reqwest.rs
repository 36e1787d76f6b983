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
    /// The base URL without credentials and query. It is parsed once, because parsing a host is expensive. Its path is
    /// a long placeholder, so that a clone has room for the path and query of most requests.
    blank: Url,
    /// The path of the base URL without its trailing `/`, which precedes the path of every operation.
    prefix: String,
    /// The query of the base URL.
    query: String,
    /// `Authorization` for the user and password of the base URL.
    login: Option<HeaderValue>,
}

/// Some APIs have their key in the path, so only scheme, host and port are shown.
impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server").field("origin", &self.blank.origin().ascii_serialization()).finish_non_exhaustive()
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
    pub fn new(base: impl Into<String>) -> Self {
        Self { server: base_url(&base.into()).and_then(|base| Ok(Server::new(client_for(&base)?, base))) }
    }
    /// Like [`new`](Self::new), with your settings of reqwest, such as a proxy or another certificate authority:
    ///
    /// ```no_run
    /// # use counterpart::client::ReqwestTransport;
    /// # fn transport() -> Result<ReqwestTransport, Box<dyn std::error::Error>> {
    /// let authority = reqwest::Certificate::from_pem(&std::fs::read("authority.pem")?)?;
    /// let builder = reqwest::Client::builder().tls_certs_merge([authority]);
    /// let transport = ReqwestTransport::with_builder(builder, "https://billing.internal")?;
    /// # Ok(transport)
    /// # }
    /// ```
    ///
    /// Redirects and reqwest's own retries are disabled, whatever the builder specifies. All its other settings apply,
    /// so `User-Agent` and the timeout for connecting are those of the builder. The error is that of building the client.
    pub fn with_builder(builder: ::reqwest::ClientBuilder, base: impl Into<String>) -> ::reqwest::Result<Self> {
        Ok(Self::with_client(build_client(builder)?, base))
    }
    /// Like [`new`](Self::new), with a reqwest client that is used as it is.
    ///
    /// **By default, such a client follows redirects**, and sends API keys and signatures on to the other server. Prefer
    /// [`with_builder`](Self::with_builder).
    pub fn with_client(client: ::reqwest::Client, base: impl Into<String>) -> Self {
        Self { server: base_url(&base.into()).map(|base| Server::new(client, base)) }
    }
}

fn base_url(base: &str) -> Result<Url, String> {
    // Everything but the scheme, the host and the port can contain a password or a key.
    let after_scheme = base.split_once("://").map_or(base, |(_, rest)| rest);
    let has_more = base.contains(['@', '?', '#']) || after_scheme.trim_end_matches('/').contains('/');
    let shown = if has_more { "the text".to_owned() } else { format!("`{base}`") };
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

/// Builds a client that sends each request once, and only to the server that it names.
pub(crate) fn build_client(builder: ::reqwest::ClientBuilder) -> ::reqwest::Result<::reqwest::Client> {
    let once = ::reqwest::retry::never().max_retries_per_request(0);
    builder.redirect(::reqwest::redirect::Policy::none()).retry(once).build()
}

fn client_for(base: &Url) -> Result<::reqwest::Client, String> {
    let agent = concat!("counterpart/", env!("CARGO_PKG_VERSION"));
    let builder = ::reqwest::Client::builder().user_agent(agent).connect_timeout(CONNECT_TIMEOUT);
    // Only `https` needs certificates. Reading those of the operating system takes time, and many containers have none.
    #[cfg(feature = "reqwest")]
    let builder = if base.scheme() == "https" { builder } else { builder.tls_certs_only([]) };
    #[cfg(not(feature = "reqwest"))]
    let _ = base;
    build_client(builder).map_err(|error| {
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
        base.set_path(&"_".repeat(256));
        Self { client, blank: base, prefix, query, login }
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
}
