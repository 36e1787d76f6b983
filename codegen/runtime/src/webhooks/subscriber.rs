//! The transport of webhooks: to a whole URL, with a signature.

use super::RawRequest;
use crate::client::incoming::FromSubscriber;
#[cfg(feature = "reqwest-no-tls")]
#[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
use crate::client::{PublicTransport, resolving_publicly};
#[cfg(feature = "reqwest-no-tls")]
use crate::client::{ReqwestTransport, build_client};
use crate::client::{Transport, TransportError, TransportFuture};
use crate::message::body::Body;
use crate::message::draft::correct_length;
use http::{HeaderMap, HeaderName, HeaderValue, Request, Uri};
use std::fmt;
use std::sync::Arc;

/// The message does not contain the URL, which is often a secret.
const INVALID_URL: &str = "the URL of the subscriber is invalid: it must begin with `http://` or `https://`, and \
     contain only characters that URLs allow";

/// Returns `None` if a name or a value is not allowed in a header field.
type Signer = dyn Fn(&RawRequest<'_>) -> Option<HeaderMap> + Send + Sync;

/// A webhook destination for a generated `Sender`: the URL, and how to sign requests.
///
/// ```
/// use counterpart::webhooks::Subscriber;
/// # fn hmac(_: &str, _: &[u8]) -> String { String::new() }
///
/// let subscriber = Subscriber::public("https://shop.example/hooks/?tenant=7")
///     .with_signature(|request| [("x-signature", hmac("secret", request.body()))]);
/// ```
///
/// The URL's path and query are used as is, and any webhook query parameters are appended. An
/// invalid URL causes an error when you send a request.
///
/// If a webhook's only success response has no body, any 2xx status counts as that response. It
/// must still arrive in full, with any headers that the document requires.
#[derive(Clone)]
pub struct Subscriber {
    /// `None` if the URL is invalid.
    destination: Option<Destination>,
    signer: Option<Arc<Signer>>,
}

#[derive(Clone)]
struct Destination {
    transport: Arc<dyn Transport>,
    /// Path and query.
    target: String,
}

impl Subscriber {
    /// Creates a subscriber for a URL that a user has supplied. It only connects to public
    /// addresses, which it checks after resolving the host, and it doesn't follow redirects.
    ///
    /// A proxy may have any address. It resolves names itself, so it has to do the filtering.
    #[cfg(feature = "reqwest-no-tls")]
    #[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
    #[doc(alias = "new")]
    pub fn public(url: &str) -> Self {
        Self::connect(url, |origin| Arc::new(PublicTransport::new(origin)))
    }

    /// Creates a subscriber for a URL from your own configuration, which may be on your internal
    /// network. It sends requests like [`ReqwestTransport::new`], so it doesn't follow redirects.
    #[cfg(feature = "reqwest-no-tls")]
    pub fn trusted(url: &str) -> Self {
        Self::connect(url, |origin| Arc::new(ReqwestTransport::new(origin)))
    }

    /// Creates a subscriber with a custom transport, such as an `axum::Router` in tests. The
    /// transport receives the URL's path and query.
    pub fn with_transport(transport: impl Transport + 'static, url: &str) -> Self {
        Self::connect(url, |_| Arc::new(transport))
    }

    fn connect(url: &str, transport: impl FnOnce(&str) -> Arc<dyn Transport>) -> Self {
        let destination =
            split(url).map(|(origin, target)| Destination { transport: transport(origin), target });
        Self { destination, signer: None }
    }

    /// Signs requests with the headers that `sign` computes from the encoded request. They replace
    /// any existing headers with the same names.
    ///
    /// `sign` is called for each attempt, so timestamps stay fresh. Streaming bodies are buffered
    /// in memory first.
    #[must_use]
    pub fn with_signature<F, I, N, V>(self, sign: F) -> Self
    where
        F: Fn(&RawRequest<'_>) -> I + Send + Sync + 'static,
        I: IntoIterator<Item = (N, V)>,
        N: TryInto<HeaderName>,
        V: TryInto<HeaderValue>,
    {
        let signer = move |request: &RawRequest<'_>| -> Option<HeaderMap> {
            sign(request)
                .into_iter()
                .map(|(name, value)| name.try_into().ok().zip(value.try_into().ok()))
                .collect()
        };
        Self { signer: Some(Arc::new(signer)), ..self }
    }
}

/// Creates subscribers that share connections, certificates and reqwest settings.
///
/// ```
/// use counterpart::webhooks::SubscriberPool;
///
/// let pool = SubscriberPool::public(reqwest::Client::builder().https_only(true))?;
/// let subscriber = pool.subscriber("https://shop.example/hooks");
/// # Ok::<(), reqwest::Error>(())
/// ```
#[cfg(feature = "reqwest-no-tls")]
#[derive(Clone)]
pub struct SubscriberPool {
    client: reqwest::Client,
    /// Adds the checks that the client can't make.
    guard: fn(ReqwestTransport) -> Arc<dyn Transport>,
}

#[cfg(feature = "reqwest-no-tls")]
impl SubscriberPool {
    /// Creates a pool of [public](Subscriber::public) subscribers. It replaces the builder's DNS
    /// resolver.
    #[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
    #[doc(alias = "new")]
    pub fn public(builder: reqwest::ClientBuilder) -> reqwest::Result<Self> {
        let client = build_client(resolving_publicly(builder))?;
        Ok(Self { client, guard: |transport| Arc::new(PublicTransport(transport)) })
    }

    /// Creates a pool of [trusted](Subscriber::trusted) subscribers.
    pub fn trusted(builder: reqwest::ClientBuilder) -> reqwest::Result<Self> {
        Ok(Self { client: build_client(builder)?, guard: |transport| Arc::new(transport) })
    }

    /// Creates a subscriber for the given URL.
    pub fn subscriber(&self, url: &str) -> Subscriber {
        Subscriber::connect(url, |origin| {
            (self.guard)(ReqwestTransport::with_built_client(self.client.clone(), origin))
        })
    }
}

/// Omits the client, which would reveal its default headers and proxies.
#[cfg(feature = "reqwest-no-tls")]
impl fmt::Debug for SubscriberPool {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SubscriberPool").finish_non_exhaustive()
    }
}

/// Splits a URL into the part that names the server, and the request target.
fn split(url: &str) -> Option<(&str, String)> {
    let url = url.trim().split('#').next()?;
    let (scheme, rest) = url.split_once("://")?;
    let (origin, target) =
        url.split_at(url.len() - rest.len() + rest.find(['/', '?']).unwrap_or(rest.len()));
    let is_http = ["http", "https"].iter().any(|known| scheme.eq_ignore_ascii_case(known));
    // Parsers disagree about the host of a URL with a backslash in front of its path.
    let is_valid = is_http && !origin.contains('\\');
    is_valid.then(|| {
        (origin, if target.starts_with('/') { target.to_owned() } else { format!("/{target}") })
    })
}

fn with_query(target: &str, query: Option<&str>) -> Option<Uri> {
    match query {
        None => target.parse().ok(),
        Some(query) => {
            format!("{target}{}{query}", if target.contains('?') { '&' } else { '?' }).parse().ok()
        }
    }
}

async fn signed(request: Request<Body>, signer: &Signer) -> Result<Request<Body>, TransportError> {
    let (mut parts, mut body) = request.into_parts();
    let bytes = if let Some(bytes) = body.whole() {
        bytes
    } else {
        let bytes = body.bytes(u64::MAX).await.map_err(TransportError::not_sent)?;
        correct_length(&mut parts.headers, Some(bytes.len() as u64));
        body = Body::from(bytes.clone());
        bytes
    };
    let headers = signer(&RawRequest { parts: &parts, uri: &parts.uri, body: &bytes });
    parts
        .headers
        .extend(headers.ok_or_else(|| {
            TransportError::not_sent("the signature is not a valid header field")
        })?);
    Ok(Request::from_parts(parts, body))
}

impl Transport for Subscriber {
    fn send(&self, mut request: Request<Body>) -> TransportFuture<'_> {
        Box::pin(async move {
            let invalid = || TransportError::not_sent(INVALID_URL);
            let Destination { transport, target } =
                self.destination.as_ref().ok_or_else(invalid)?;
            *request.uri_mut() = with_query(target, request.uri().query()).ok_or_else(invalid)?;
            if let Some(signer) = &self.signer {
                request = signed(request, &**signer).await?;
            }
            let mut response = transport.send(request).await?;
            response.extensions_mut().insert(FromSubscriber);
            Ok(response)
        })
    }

    fn may_send_again(&self) -> bool {
        self.destination.as_ref().is_some_and(|destination| destination.transport.may_send_again())
    }
}

impl fmt::Debug for Subscriber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Subscriber").field("signs", &self.signer.is_some()).finish_non_exhaustive()
    }
}
