//! The transport over reqwest.

#[cfg(all(target_arch = "wasm32", target_os = "unknown"))]
mod browser;
#[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
mod gzip;
#[cfg(feature = "reqwest-middleware")]
mod middleware;
#[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
mod native;
#[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
pub(crate) mod public;

#[cfg(all(target_arch = "wasm32", target_os = "unknown"))]
use browser as platform;
#[cfg(feature = "reqwest-middleware")]
pub use middleware::MiddlewareTransport;
#[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
use native as platform;
pub(crate) use platform::{build_client, is_not_sent};

use super::error::TransportError;
use super::misconfiguration::invalid_base;
use super::transport::{Destination, Transport, TransportFuture};
use crate::message::body::Body;
use crate::message::percent::{Plus, decode};
use ::reqwest::{ClientBuilder, Url};
use base64::Engine;
use http::HeaderValue;
use http::header::AUTHORIZATION;
use http::request::Parts;
use std::error::Error;
use std::fmt;
use std::sync::Arc;

/// A transport that sends requests using [reqwest](::reqwest).
///
/// In a browser (`wasm32-unknown-unknown`), the base URL can be relative to the page, and streaming
/// uploads are buffered in memory first. **The browser follows redirects**, and errors never
/// indicate whether the request was sent.
///
/// Browsers forward API keys in a redirect if the other server's CORS policy allows it. A request
/// that gets no answer has an unknown [outcome](crate::client::Verdict), and after a redirect, the
/// outcome reflects only the final response.
///
/// Browsers also send their own cookies and ignore any that the client sets. Cookies go only to the
/// page's origin, since the transport has no `credentials: "include"` setting.
///
/// # Defaults and proxies
///
/// A transport created from a URL has a 10-second connect timeout, and a `User-Agent` of
/// `counterpart/` followed by the version. [`with_builder`](Self::with_builder) uses your builder's
/// settings for both instead. To change just the `User-Agent`, use the client's `with_header`
/// method.
///
/// The transport respects the `HTTPS_PROXY`, `HTTP_PROXY`, `ALL_PROXY` and `NO_PROXY` environment
/// variables. The runtime doesn't enable reqwest's `socks`, `system-proxy` or `http2` features, so
/// enable any that you need in your own crate.
///
/// # Connection pooling
///
/// A transport and its clones share one pool, which keeps idle connections for 25 seconds, or for
/// 90 with reqwest's own builder. If the
/// server closes them sooner, a call can fail with "connection closed before message completed",
/// and a `POST` won't be retried. Set `pool_idle_timeout` on the reqwest builder to less than the
/// server's keep-alive timeout, or disable reuse with `pool_max_idle_per_host(0)`.
///
/// If you use `block_on` with a current-thread runtime, this happens whenever the server closes a
/// connection between calls, because nothing is running to notice. Use a multi-thread runtime
/// instead.
///
/// The pool has no size limit, and with HTTP/1.1 each concurrent call needs its own connection. If
/// you see "too many open files", reduce your concurrency.
///
/// # Compression
///
/// The transport requests gzip and decompresses responses automatically. If you set
/// `Accept-Encoding` or `Range`, a [`Body`] contains the bytes as they were sent, but the client
/// still decompresses the gzip responses that it decodes, such as JSON. Size limits apply to the
/// decompressed data.
///
/// For other encodings, enable the matching reqwest feature, which decompresses every response. For
/// example, enable `brotli` and call `client.with_header("accept-encoding", "br")`. Requests aren't
/// compressed, but you can wrap this transport in one that does so.
///
/// # TLS
///
/// With the `reqwest` feature, the client uses the operating system's root certificates. On Linux,
/// set `SSL_CERT_FILE` to use a different file instead. Container images need one or the other, or
/// every HTTPS call will fail.
///
/// `https` support uses rustls. To use another TLS library, replace the `reqwest` feature with
/// `reqwest-no-tls`, and enable one of the `reqwest` crate's TLS features.
///
/// rustls uses aws-lc-rs, so cross-compiling (to musl, for example) requires a C compiler for the
/// target. If you already use ring and don't want to compile both, enable `reqwest-no-tls`,
/// reqwest's `rustls-no-provider` feature, and rustls's `ring` feature with its default features
/// off. Then call `rustls::crypto::ring::default_provider().install_default()` first, or creating a
/// client will panic.
///
/// On Android, initialize rustls-platform-verifier before the first call, or pass your CA
/// certificates to `tls_certs_only` on the reqwest builder.
#[derive(Debug, Clone)]
pub struct ReqwestTransport {
    /// An invalid base URL is reported when a request is sent.
    server: Result<Server, String>,
}

#[derive(Clone)]
struct Server {
    client: ::reqwest::Client,
    settings: Settings,
    /// The base URL without credentials and query. It is parsed once, because parsing a host is
    /// expensive. Its path is a long placeholder, so that a clone has room for the path and query
    /// of most requests.
    blank: Url,
    /// The path of the base URL without its trailing `/`, which precedes the path of every
    /// operation.
    prefix: String,
    /// The cached result of [`Transport::base_url`]. Every 404 and every traced call needs it, and
    /// building it takes 4,900 instructions.
    base_url: Option<http::Uri>,
    /// The query of the base URL.
    query: String,
    /// `Authorization` for the user and password of the base URL.
    login: Option<HeaderValue>,
}

/// The origin of the settings of a reqwest client.
#[derive(Clone, Copy)]
enum Settings {
    /// The client has certificates only if the base URL or its proxy needs them.
    Default,
    Builder,
}

/// Some APIs have their key in the path, so only scheme, host and port are shown.
impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server")
            .field("origin", &self.blank.origin().ascii_serialization())
            .finish_non_exhaustive()
    }
}

impl ReqwestTransport {
    /// Creates a transport for the given base URL. Any path in the URL is prepended to each
    /// operation's path. Its query parameters and credentials are added to every request that
    /// doesn't set its own.
    ///
    /// Redirects are returned like any other response rather than followed, because the credentials
    /// are only meant for this server. reqwest's own retries are disabled, because the contract
    /// determines which calls may be retried.
    pub fn new(base: impl Into<String>) -> Self {
        Self::with_defaults(&base.into(), |builder| builder)
    }

    fn with_defaults(base: &str, adjust: fn(ClientBuilder) -> ClientBuilder) -> Self {
        let server = base_url(base).and_then(|base| {
            let client =
                build_client(adjust(platform::default_builder(&base))).map_err(|error| {
                    let cause = error.source().map_or_default(|cause| format!(": {cause}"));
                    format!("the HTTP client cannot be created{cause}")
                })?;
            Ok(Server::new(client, Settings::Default, base))
        });
        Self { server }
    }

    /// Like [`new`](Self::new), but with custom reqwest settings, such as a proxy or certificate
    /// authority:
    ///
    /// ```no_run
    /// # use counterpart::client::ReqwestTransport;
    /// # #[cfg(feature = "reqwest")]
    /// # fn transport() -> Result<ReqwestTransport, Box<dyn std::error::Error>> {
    /// let authority = reqwest::Certificate::from_pem(&std::fs::read("authority.pem")?)?;
    /// let builder = reqwest::Client::builder().tls_certs_merge([authority]);
    /// let transport = ReqwestTransport::with_builder(builder, "https://billing.internal")?;
    /// # Ok(transport)
    /// # }
    /// ```
    ///
    /// Redirects and reqwest's own retries are always disabled. All other builder settings apply,
    /// including its `User-Agent` and connect timeout. Fails if the reqwest client can't be built.
    pub fn with_builder(
        builder: ClientBuilder,
        base: impl Into<String>,
    ) -> ::reqwest::Result<Self> {
        Ok(Self::with_built_client(build_client(builder)?, &base.into()))
    }

    /// `client` has to come from [`build_client`], so that it neither redirects nor retries.
    pub(crate) fn with_built_client(client: ::reqwest::Client, base: &str) -> Self {
        Self::with_settings(client, base, Settings::Builder)
    }

    fn with_settings(client: ::reqwest::Client, base: &str, settings: Settings) -> Self {
        Self { server: base_url(base).map(|base| Server::new(client, settings, base)) }
    }
}

fn base_url(base: &str) -> Result<Url, String> {
    // Everything but the scheme, the host and the port can contain a password or a key.
    let after_scheme = base.split_once("://").map_or(base, |(_, rest)| rest);
    let has_more =
        base.contains(['@', '?', '#']) || after_scheme.trim_end_matches('/').contains('/');
    let shown = if has_more { "the text".to_owned() } else { format!("`{base}`") };
    let url = Url::options().base_url(platform::page_url().as_ref()).parse(base);
    match url {
        Ok(url) if matches!(url.scheme(), "http" | "https") => Ok(url),
        Err(error) if base.contains("://") => {
            Err(format!("{shown} is not a valid base URL: {error}"))
        }
        _ => Err(format!(
            "{shown} is not a valid base URL: it must begin with `http://` or `https://`"
        )),
    }
}

fn login(base: &Url) -> Option<HeaderValue> {
    if base.username().is_empty() && base.password().is_none() {
        return None;
    }
    let plain = |text| decode(text, Plus::Itself).unwrap_or(text.into());
    let pair = format!("{}:{}", plain(base.username()), plain(base.password().unwrap_or_default()));
    let mut value = HeaderValue::try_from(format!(
        "Basic {}",
        base64::engine::general_purpose::STANDARD.encode(pair)
    ))
    .ok()?;
    value.set_sensitive(true);
    Some(value)
}

impl Server {
    fn new(client: ::reqwest::Client, settings: Settings, mut base: Url) -> Self {
        let login = login(&base);
        let query = base.query().unwrap_or_default().to_owned();
        // These fail only for URLs without a host.
        let _ = (base.set_username(""), base.set_password(None));
        base.set_query(None);
        let prefix = base.path().trim_end_matches('/').to_owned();
        let base_url = format!("{}{prefix}", base.origin().ascii_serialization()).parse().ok();
        base.set_path(&"_".repeat(256));
        Self { client, settings, blank: base, prefix, base_url, query, login }
    }

    fn url(&self, target: &http::Uri) -> Url {
        let mut url = self.blank.clone();
        match &*self.prefix {
            "" => url.set_path(target.path()),
            // `format!` would take 700 more instructions.
            prefix => url.set_path(&[prefix, target.path()].concat()),
        }
        let own = target.query().unwrap_or_default();
        if self.query.is_empty() {
            url.set_query(Some(own).filter(|own| !own.is_empty()));
            return url;
        }
        let is_replaced =
            |pair: &str| own.split('&').any(|own| own.split('=').next() == pair.split('=').next());
        let pairs = self.query.split('&').filter(|pair| !is_replaced(pair)).chain([own]);
        let query = pairs.filter(|pair| !pair.is_empty()).collect::<Vec<_>>().join("&");
        url.set_query(Some(query.as_str()).filter(|query| !query.is_empty()));
        url
    }

    fn request(&self, parts: Parts, body: Option<::reqwest::Body>) -> ::reqwest::Request {
        let mut request = ::reqwest::Request::new(parts.method, self.url(&parts.uri));
        *request.headers_mut() = parts.headers;
        if let Some(login) = &self.login {
            request.headers_mut().entry(AUTHORIZATION).or_insert_with(|| login.clone());
        }
        *request.body_mut() = body;
        request
    }
}

/// The status and the header fields of a response, with the body that `read` returns.
fn with_body(
    mut response: ::reqwest::Response,
    read: impl FnOnce(::reqwest::Response) -> Body,
) -> http::Response<Body> {
    let status = response.status();
    let headers = std::mem::take(response.headers_mut());
    let mut converted = http::Response::new(read(response));
    (*converted.status_mut(), *converted.headers_mut()) = (status, headers);
    converted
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
    fn base_url(&self) -> Option<http::Uri> {
        self.server.as_ref().ok()?.base_url.clone()
    }

    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        match &self.server {
            Ok(server) => platform::exchange(
                request,
                |parts, body| server.client.execute(server.request(parts, body)),
                failure,
            ),
            Err(sentence) => invalid_base(sentence),
        }
    }

    fn destination_of_url(&self, url: &str) -> Option<Destination> {
        let Ok(server) = &self.server else {
            // Its requests report the invalid base URL.
            return Some(Destination { transport: Arc::new(self.clone()), target: "/".to_owned() });
        };
        let mut base = server.blank.clone();
        base.set_path(&format!("{}/", server.prefix));
        let url = base.join(url).ok()?;
        let origin = url.origin().ascii_serialization();
        let may_need_certificates = base.scheme() == "http" && url.origin() != base.origin();
        let transport = match server.settings {
            Settings::Default if may_need_certificates => Self::new(origin),
            settings => Self::with_settings(server.client.clone(), &origin, settings),
        };
        let target = url
            .query()
            .map_or_else(|| url.path().to_owned(), |query| format!("{}?{query}", url.path()));
        Some(Destination { transport: Arc::new(transport), target })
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
        check(
            "http://localhost:8080/",
            "/a/%2Fb%20c?d=%26&e='",
            "http://localhost:8080/a/%2Fb%20c?d=%26&e=%27",
        );
        check("https://api.example/v1//", "/a:b", "https://api.example/v1/a:b");
        check("https://api.example/v1?old=1", "/a", "https://api.example/v1/a?old=1");
        check("https://ada:pw@api.example?v=1&k=2", "/a?k=3&b", "https://api.example/a?v=1&k=3&b");
    }

    #[test]
    fn invalid_base_urls_are_reported_when_sending() {
        let sentence = ReqwestTransport::new("localhost").server.expect_err("there is no scheme");
        assert_eq!(
            sentence,
            "`localhost` is not a valid base URL: it must begin with `http://` or `https://`"
        );
        let sentence = ReqwestTransport::new("ada:secret@localhost:8080")
            .server
            .expect_err("there is no scheme");
        assert_eq!(
            sentence,
            "the text is not a valid base URL: it must begin with `http://` or `https://`"
        );
    }
}
