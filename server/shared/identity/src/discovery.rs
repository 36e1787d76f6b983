//! OpenID Connect Discovery: finds the keys of an issuer by its URL.

use crate::json;
use counterpart_process::with_causes;
use reqwest::blocking::Client;
use serde_json::Value;
use std::io::Read;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum size of a response, in bytes.
const MAX_SIZE: u64 = 1 << 20;

/// Returns the key set that the issuer publishes. This blocks, and works within asynchronous code
/// too.
pub(crate) fn fetch_keys(issuer: &str) -> Result<Vec<u8>, String> {
    // A blocking client must not be used on a thread that runs asynchronous tasks.
    let fetched = std::thread::scope(|scope| scope.spawn(|| fetch(issuer)).join());
    fetched.unwrap_or_else(|_| Err("the request panicked".to_owned()))
}

fn fetch(issuer: &str) -> Result<Vec<u8>, String> {
    // Neither `jwks_uri` nor a redirect may lead from TLS to a connection without it.
    let client = Client::builder().timeout(TIMEOUT).https_only(issuer.starts_with("https://"));
    let client = client.build().map_err(|error| with_causes(&error))?;
    let configuration = get(
        &client,
        &format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/')),
    )?;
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
    get(&client, text("jwks_uri").ok_or("the configuration has no `jwks_uri`")?)
}

/// Whether keys can be fetched from this URL without anybody changing them on the way.
#[cfg(feature = "flags")]
pub(crate) fn is_trustworthy(url: &str) -> bool {
    let is_loopback = |url: &reqwest::Url| {
        url.host_str().is_some_and(counterpart_formats::ip_address::is_loopback)
    };
    reqwest::Url::parse(url)
        .is_ok_and(|url| url.scheme() == "https" || (url.scheme() == "http" && is_loopback(&url)))
}

fn get(client: &Client, url: &str) -> Result<Vec<u8>, String> {
    let response = client.get(url).send().and_then(reqwest::blocking::Response::error_for_status);
    let mut body = Vec::new();
    let read = response.map_err(|error| with_causes(&error))?.take(MAX_SIZE).read_to_end(&mut body);
    read.map(|_| body).map_err(|error| with_causes(&error))
}
