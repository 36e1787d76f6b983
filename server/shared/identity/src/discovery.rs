//! OpenID Connect Discovery: finds the keys of an issuer by its URL.

use crate::json;
use reqwest::blocking::Client;
use serde_json::Value;
use std::error::Error;
use std::io::Read;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum size of a response, in bytes.
const MAX_SIZE: u64 = 1 << 20;

/// Returns the key set that the issuer publishes. This blocks, and works within asynchronous code too.
pub(crate) fn fetch_keys(issuer: &str) -> Result<Vec<u8>, String> {
    // A blocking client must not be used on a thread that runs asynchronous tasks.
    let fetched = std::thread::scope(|scope| scope.spawn(|| fetch(issuer)).join());
    fetched.unwrap_or_else(|_| Err("the request panicked".to_owned()))
}

fn fetch(issuer: &str) -> Result<Vec<u8>, String> {
    let client = Client::builder().timeout(TIMEOUT).build().map_err(|error| with_causes(&error))?;
    let configuration = get(&client, &format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/')))?;
    let configuration = json::parse_object(&configuration).ok_or("the configuration is not a JSON object")?;
    let text = |name: &str| configuration.get(name).and_then(Value::as_str);
    // Otherwise, one issuer could vouch for the tokens of another.
    if text("issuer") != Some(issuer) {
        return Err(format!("the configuration is that of another issuer, {:?}", text("issuer").unwrap_or_default()));
    }
    get(&client, text("jwks_uri").ok_or("the configuration has no `jwks_uri`")?)
}

fn get(client: &Client, url: &str) -> Result<Vec<u8>, String> {
    let response = client.get(url).send().and_then(reqwest::blocking::Response::error_for_status);
    let mut body = Vec::new();
    let read = response.map_err(|error| with_causes(&error))?.take(MAX_SIZE).read_to_end(&mut body);
    read.map(|_| body).map_err(|error| with_causes(&error))
}

/// Only the causes tell an unknown certificate authority from a refused connection.
fn with_causes(error: &dyn Error) -> String {
    error.source().map_or_else(|| error.to_string(), |cause| format!("{error}: {}", with_causes(cause)))
}
