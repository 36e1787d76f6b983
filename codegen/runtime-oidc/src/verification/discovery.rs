//! OpenID Connect Discovery: finds the keys of an issuer by its URL, and fetches them.

use super::json;
use counterpart_core::formats::ip_address::is_loopback;
use reqwest::header::LOCATION;
use reqwest::redirect::{Attempt, Policy};
use reqwest::{Client, Response, Url};
use serde_json::Value;
use std::error::Error;
use std::fmt;
use std::time::Duration;

/// How often an issuer is asked for its keys, so that withdrawn ones end. New ones are fetched when
/// a token names them.
pub const REFRESH_INTERVAL: Duration = Duration::from_secs(300);

/// Firewalls such as AWS WAF refuse requests without a `User-Agent`.
const USER_AGENT: &str = concat!("counterpart/", env!("CARGO_PKG_VERSION"));
const TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum size of a response, in bytes.
const MAX_SIZE: usize = 1 << 20;
/// Ends a loop of redirects between this machine and other hosts, each of which takes a new client.
const MAX_CLIENTS: usize = 10;

/// The hosts from which keys may come without TLS.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PlainHttp {
    Loopback,
    Anywhere,
}

impl PlainHttp {
    /// Whether keys may be fetched from this URL.
    pub(crate) fn allows(self, url: &str) -> bool {
        Url::parse(url).is_ok_and(|url| match url.scheme() {
            "https" => true,
            "http" => self == Self::Anywhere || url.host_str().is_some_and(is_loopback),
            _ => false,
        })
    }
}

/// The URL of a key set. It's displayed without its credentials and query, which can be secret.
#[derive(Clone)]
pub(crate) struct KeysUrl(pub(crate) String);

impl fmt::Display for KeysUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&without_secrets(&self.0))
    }
}

impl fmt::Debug for KeysUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        without_secrets(&self.0).fmt(f)
    }
}

/// Returns the key set that the issuer publishes.
pub async fn fetch_keys(issuer: &str) -> Result<Vec<u8>, String> {
    let fetcher = Fetcher::starting_at(issuer, PlainHttp::Anywhere, ProxyChoice::PerUrl);

    let url = format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'));
    let configuration = fetcher.get(&url).await?;
    let configuration =
        json::parse_object(&configuration).ok_or("the configuration is not a JSON object")?;
    let text = |name: &str| configuration.get(name).and_then(Value::as_str);
    // Otherwise, one issuer could vouch for the tokens of another.
    let published = text("issuer").unwrap_or_default();
    if published != issuer {
        let is_slash = published.trim_end_matches('/') == issuer.trim_end_matches('/');
        let hint =
            if is_slash { "; set exactly this value, since a final slash counts" } else { "" };
        return Err(format!("the configuration is that of another issuer, {published:?}{hint}"));
    }
    fetcher.get(text("jwks_uri").ok_or("the configuration has no `jwks_uri`")?).await
}

/// Returns the key set at this URL, without discovery.
pub(crate) async fn fetch_key_set(url: &str, plain_http: PlainHttp) -> Result<Vec<u8>, String> {
    Fetcher::starting_at(url, plain_http, ProxyChoice::Once).get(url).await
}

/// Whether keys can be fetched from this URL without anybody changing them on the way.
pub fn is_trustworthy(url: &str) -> bool {
    PlainHttp::Loopback.allows(url)
}

/// Fetches a URL and the ones that it leads to.
#[derive(Clone, Copy)]
struct Fetcher {
    /// Neither `jwks_uri` nor a redirect may lead from TLS to a connection without it.
    requires_tls: bool,
    /// The hosts that a redirect may reach without TLS.
    plain_http: PlainHttp,
    proxy_choice: ProxyChoice,
}

/// When to decide whether a request bypasses the proxy.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ProxyChoice {
    PerUrl,
    /// The first URL also decides for its redirects, as `keys_from` documents.
    Once,
}

impl Fetcher {
    fn starting_at(url: &str, plain_http: PlainHttp, proxy_choice: ProxyChoice) -> Self {
        let requires_tls = Url::parse(url).is_ok_and(|url| url.scheme() == "https");
        Self { requires_tls, plain_http, proxy_choice }
    }

    async fn get(self, url: &str) -> Result<Vec<u8>, String> {
        let mut url = url.to_owned();
        for _ in 0..MAX_CLIENTS {
            let response = self.client_for(&url)?.get(&url).send().await;
            let response = response.and_then(Response::error_for_status).map_err(with_causes)?;
            match redirect_target(&response).filter(|to| self.plain_http.allows(to.as_str())) {
                Some(target) => url = target.into(),
                None => return read_body(response, &url).await,
            }
        }
        Err("too many redirects".to_owned())
    }

    /// Builds a client that bypasses the proxy if the URL is local. A proxy would take the request
    /// off this machine, possibly without TLS.
    ///
    /// That choice applies to a whole client, so it stops at a redirect that needs the other one.
    fn client_for(self, url: &str) -> Result<Client, String> {
        let is_direct = is_local(url);
        let redirect = move |attempt: Attempt<'_>| {
            if !self.plain_http.allows(attempt.url().as_str()) {
                attempt.error("the redirect leads to another host without TLS")
            } else if self.proxy_choice == ProxyChoice::Once
                || is_local(attempt.url().as_str()) == is_direct
            {
                Policy::default().redirect(attempt)
            } else {
                attempt.stop()
            }
        };
        let builder = || {
            // `Referer` would pass the query on to a redirect's target.
            let builder = Client::builder().redirect(Policy::custom(redirect)).referer(false);
            let builder =
                builder.user_agent(USER_AGENT).timeout(TIMEOUT).https_only(self.requires_tls);
            if is_direct { builder.no_proxy() } else { builder }
        };

        let client = match builder().build() {
            // Many container images have no root certificates, and plain HTTP doesn't need them.
            Err(_) if !self.requires_tls => builder().tls_certs_only([]).build(),
            built => built,
        };
        client.map_err(with_causes)
    }
}

fn is_local(url: &str) -> bool {
    Url::parse(url).is_ok_and(|url| url.host_str().is_some_and(is_loopback))
}

/// Returns the target of a redirect that a client has stopped at.
fn redirect_target(response: &Response) -> Option<Url> {
    let location =
        response.headers().get(LOCATION).filter(|_| response.status().is_redirection())?;
    response.url().join(location.to_str().ok()?).ok()
}

async fn read_body(mut response: Response, url: &str) -> Result<Vec<u8>, String> {
    let mut body = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(with_causes)? {
        body.extend_from_slice(&chunk);
        if body.len() > MAX_SIZE {
            let url = without_secrets(url);
            return Err(format!("the response from {url:?} is larger than 1 MiB"));
        }
    }
    Ok(body)
}

/// Describes an error in one line. Often only the last cause tells an unknown certificate authority
/// from a refused connection.
fn with_causes(mut error: reqwest::Error) -> String {
    if let Some(url) = error.url_mut() {
        remove_secrets(url);
    }

    let causes = std::iter::successors(error.source(), |&cause| cause.source());
    causes.map(ToString::to_string).fold(error.to_string(), |line, cause| {
        if line.contains(&cause) { line } else { format!("{line}: {cause}") }
    })
}

/// Returns a URL for a message. In an invalid one, there's no telling where a secret ends.
fn without_secrets(url: &str) -> String {
    if !url.contains(['@', '?']) {
        return url.to_owned();
    }
    match Url::parse(url) {
        Ok(mut url) if url.has_host() => {
            remove_secrets(&mut url);
            url.into()
        }
        _ => "[redacted]".to_owned(),
    }
}

fn remove_secrets(url: &mut Url) {
    // These fail only for URLs that can't have credentials.
    let _ = (url.set_username(""), url.set_password(None));
    url.set_query(None);
}
