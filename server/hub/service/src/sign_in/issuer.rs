//! Finds the endpoints and abilities of the issuer by OpenID Connect Discovery.

use super::SignInError;
use super::transport::Transport;
use counterpart_core::formats::ip_address::is_loopback;
use counterpart_process::Failure;
use http::{Request, StatusCode};
use oauth2::url::Url;
use oauth2::{AuthType, AuthUrl, Scope, TokenUrl};
use parking_lot::Mutex;
use serde::Deserialize;
use std::sync::Arc;
use std::time::{Duration, Instant};

const MAX_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a configuration is used before the issuer is asked again.
const MAX_AGE: Duration = Duration::from_mins(5);

pub(super) struct Issuer {
    url: String,
    transport: Transport,
    known: Mutex<Option<Known>>,
}

#[derive(Clone)]
struct Known {
    configuration: Arc<Configuration>,
    checked: Instant,
}

/// The part of `/.well-known/openid-configuration` that signing in needs.
#[derive(Debug, Deserialize)]
pub(super) struct Configuration {
    issuer: String,
    pub(super) authorization_endpoint: AuthUrl,
    pub(super) token_endpoint: TokenUrl,
    scopes_supported: Option<Vec<String>>,
    token_endpoint_auth_methods_supported: Option<Vec<String>>,
}

/// Whether users can sign in at an issuer. They cannot if it is only a name, or if tokens would
/// cross a network without TLS.
pub(crate) fn is_issuer_url(issuer: &str) -> bool {
    Url::parse(issuer).is_ok_and(|url| is_protected(&url))
}

impl Issuer {
    pub(super) fn new(url: &str, request_timeout: Duration) -> Result<Self, Failure> {
        let client = reqwest::Client::builder();
        let is_local = Url::parse(url)?.host_str().is_some_and(is_loopback);
        let client = if is_local { client.no_proxy() } else { client };
        // One step can need two requests, and has to report their failure before its own deadline.
        let transport = Transport::new(client, MAX_TIMEOUT.min(request_timeout * 2 / 5))?;
        Ok(Self { url: url.to_owned(), transport, known: Mutex::new(None) })
    }

    pub(super) fn url(&self) -> &str {
        &self.url
    }

    pub(super) fn transport(&self) -> &Transport {
        &self.transport
    }

    /// A failure is never remembered. While the issuer fails, its last configuration stays in use.
    pub(super) async fn configuration(&self) -> Result<Arc<Configuration>, SignInError> {
        let known = self.known.lock().clone();
        let configuration = match known {
            Some(known) if known.checked.elapsed() < MAX_AGE => return Ok(known.configuration),
            Some(known) => self.discover().await.unwrap_or_else(|error| {
                tracing::warn!(?error, "the previous configuration of the issuer stays in use");
                known.configuration
            }),
            None => self.discover().await?,
        };
        *self.known.lock() =
            Some(Known { configuration: configuration.clone(), checked: Instant::now() });
        Ok(configuration)
    }

    async fn discover(&self) -> Result<Arc<Configuration>, SignInError> {
        let url = format!("{}/.well-known/openid-configuration", self.url.trim_end_matches('/'));
        let invalid = |reason: String| SignInError::Unavailable(format!("{url}: {reason}"));
        let request =
            Request::get(&url).body(Vec::new()).map_err(|error| invalid(error.to_string()))?;
        let response = self.transport.send(request).await?;
        if response.status() != StatusCode::OK {
            return Err(invalid(format!("the status is {}", response.status())));
        }
        Configuration::parse(response.body(), &self.url).map(Arc::new).map_err(invalid)
    }
}

impl Configuration {
    fn parse(body: &[u8], issuer: &str) -> Result<Self, String> {
        let own: Self = serde_json::from_slice(body).map_err(|error| error.to_string())?;
        if own.issuer != issuer {
            return Err(format!("the configuration is that of the issuer {:?}", own.issuer));
        }
        // This also keeps the portal from navigating to a `javascript:` URL.
        if !is_protected(own.authorization_endpoint.url())
            || !is_protected(own.token_endpoint.url())
        {
            return Err("an endpoint is not an `https://` URL".to_owned());
        }
        Ok(own)
    }

    /// Drops the scopes that the issuer does not list, since many issuers reject the whole request
    /// for one of them. Scopes of APIs, such as `api://hub/use`, are kept: issuers do not list
    /// those.
    pub(super) fn supported(&self, scopes: &[String]) -> Vec<Scope> {
        let is_listed = |scope: &String| {
            self.scopes_supported.as_ref().is_none_or(|listed| listed.contains(scope))
        };
        let kept = scopes
            .iter()
            .filter(|scope| *scope == "openid" || scope.contains(':') || is_listed(scope));
        kept.cloned().map(Scope::new).collect()
    }

    /// How a confidential client sends its secret. HTTP Basic is the default of the standard.
    pub(super) fn auth_type(&self) -> AuthType {
        let offers = |method: &str| {
            self.token_endpoint_auth_methods_supported.iter().flatten().any(|own| own == method)
        };
        if offers("client_secret_post") && !offers("client_secret_basic") {
            AuthType::RequestBody
        } else {
            AuthType::BasicAuth
        }
    }
}

fn is_protected(url: &Url) -> bool {
    url.scheme() == "https" || (url.scheme() == "http" && url.host_str().is_some_and(is_loopback))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    const ISSUER: &str = "https://id.example.com";

    fn parse(property: &str, value: Value) -> Result<Configuration, String> {
        let mut document = json!({
            "issuer": ISSUER,
            "authorization_endpoint": format!("{ISSUER}/auth"),
            "token_endpoint": format!("{ISSUER}/token"),
        });
        document[property] = value;
        Configuration::parse(document.to_string().as_bytes(), ISSUER)
    }

    #[test]
    fn tokens_only_travel_over_tls_or_loopback() {
        for url in [
            "https://id.example.com/t",
            "http://localhost:1/t",
            "http://127.0.0.1/t",
            "http://[::1]/t",
        ] {
            assert!(parse("token_endpoint", json!(url)).is_ok(), "{url}");
        }
        for url in [
            "http://id.example.com/t",
            "http://localhost.example.com/t",
            "javascript:alert(1)",
            "/t",
        ] {
            assert!(parse("token_endpoint", json!(url)).is_err(), "{url}");
            assert!(parse("authorization_endpoint", json!(url)).is_err(), "{url}");
        }
        assert!(
            parse("issuer", json!("https://else.example.com"))
                .unwrap_err()
                .contains("else.example.com")
        );
    }

    #[test]
    fn scopes_that_the_issuer_does_not_list_are_dropped() {
        let wanted = ["openid", "email", "offline_access", "api://hub/use"].map(str::to_owned);
        let kept = |listed| -> Vec<String> {
            parse("scopes_supported", listed)
                .unwrap()
                .supported(&wanted)
                .into_iter()
                .map(String::from)
                .collect()
        };
        assert_eq!(kept(json!(["email", "phone"])), ["openid", "email", "api://hub/use"]);
        assert_eq!(kept(Value::Null), wanted);
    }

    #[test]
    fn the_secret_is_in_the_body_only_if_the_issuer_needs_that() {
        let auth_type =
            |methods| parse("token_endpoint_auth_methods_supported", methods).unwrap().auth_type();
        assert!(matches!(auth_type(json!(["client_secret_post"])), AuthType::RequestBody));
        assert!(matches!(
            auth_type(json!(["client_secret_post", "client_secret_basic"])),
            AuthType::BasicAuth
        ));
        assert!(matches!(auth_type(Value::Null), AuthType::BasicAuth));
    }
}
