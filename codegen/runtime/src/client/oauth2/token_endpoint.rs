//! One request for a token, which the crate `oauth2` encodes and a [`Transport`] sends.

use super::OAuth2;
use super::error::{Cause, Head, OAuth2Error, TokenRequest};
use crate::client::renewal::Scopes;
use crate::client::retry::retry_after;
use crate::client::transport::Destination;
use crate::client::{AccessToken, OAuth2Flows, Transport, TransportError};
use crate::message::body::Body;
use ::oauth2::basic::{BasicErrorResponse, BasicTokenIntrospectionResponse, BasicTokenType};
use ::oauth2::url::form_urlencoded::byte_serialize;
use ::oauth2::url::{Position, Url};
use ::oauth2::{
    AsyncHttpClient, AuthType, ClientId, ClientSecret, EndpointNotSet, EndpointSet, HttpRequest,
    HttpResponse, RefreshToken, RequestTokenError, Scope, StandardRevocableToken, TokenResponse,
    TokenUrl,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::pin::Pin;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

/// The maximum size of a response, in bytes.
const BODY_LIMIT: u64 = 1 << 20;
/// The crate `oauth2` needs an absolute URL. Nothing is sent to this host, because the transport
/// knows its server.
const PLACEHOLDER: &str = "http://token.invalid/";

const NO_URL: &str =
    "the document has no URL for this flow, so set one with `OAuth2::with_token_url`";
const INVALID_URL: &str =
    "the token URL is invalid: it must be relative, or begin with `http://` or `https://`";
const INSECURE_URL: &str = "the document's token URL uses `http`, although the base URL uses \
    `https`; to send the secret there anyway, or to another URL, use `OAuth2::with_token_url`";
const NO_TRANSPORT: &str =
    "the transport of the client cannot request tokens, so set one with `OAuth2::with_transport`";

type Client<HasTokenUrl> = ::oauth2::Client<
    BasicErrorResponse,
    Tokens,
    BasicTokenIntrospectionResponse,
    StandardRevocableToken,
    BasicErrorResponse,
    EndpointNotSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointNotSet,
    HasTokenUrl,
>;

pub(super) struct TokenEndpoint {
    client: Client<EndpointSet>,
    destination: Destination,
    scopes: Vec<Scope>,
}

pub(super) struct Issued {
    pub(super) access_token: AccessToken,
    pub(super) refresh_token: Option<String>,
}

impl TokenEndpoint {
    /// Completes the settings with the transport and the document of a client.
    pub(super) fn new(
        settings: &OAuth2,
        transport: &dyn Transport,
        flows: OAuth2Flows,
    ) -> Result<Self, OAuth2Error> {
        let (documented_url, documented_scopes) = match settings.refresh_token {
            Some(_) => (flows.refresh_url, &[][..]),
            None => (flows.token_url, flows.scopes),
        };
        let reference =
            settings.token_url.as_deref().or(documented_url).ok_or(Cause::Settings(NO_URL))?;
        let url = Url::parse(PLACEHOLDER).and_then(|base| base.join(reference)).ok();
        let url = url
            .filter(|url| matches!(url.scheme(), "http" | "https"))
            .ok_or(Cause::Settings(INVALID_URL))?;
        let destination = match &settings.transport {
            Some(own) => {
                let target = url[Position::BeforePath..Position::AfterQuery].to_owned();
                Destination { transport: Arc::clone(own), target }
            }
            None if settings.token_url.is_none() && is_downgrade(transport, reference) => {
                return Err(Cause::Settings(INSECURE_URL).into());
            }
            None => transport.destination_of_url(reference).ok_or(Cause::Settings(NO_TRANSPORT))?,
        };
        let scopes = match &settings.scopes {
            Some(own) => own.iter().cloned().map(Scope::new).collect(),
            None => documented(documented_scopes),
        };
        let mut client = Client::<EndpointNotSet>::new(ClientId::new(settings.client_id.clone()))
            .set_auth_type(if settings.sends_secret_in_body {
                AuthType::RequestBody
            } else {
                AuthType::BasicAuth
            })
            .set_token_uri(TokenUrl::from_url(url));
        if let Some(secret) = &settings.client_secret {
            client = client.set_client_secret(ClientSecret::new(secret.clone()));
        }
        Ok(Self { client, destination, scopes })
    }

    /// Requests a token with the refresh token if there is one, and otherwise with the client's
    /// credentials. `scopes` are those of a call, in place of those of all operations.
    pub(super) async fn request(
        &self,
        settings: &OAuth2,
        refresh_token: Option<&str>,
        scopes: Option<Scopes>,
    ) -> Result<Issued, OAuth2Error> {
        let scopes = scopes.map_or_else(|| self.scopes.clone(), documented);
        let sender = Sender { destination: self.destination.clone(), head: OnceLock::new() };
        let outcome = if let Some(token) = refresh_token {
            let token = RefreshToken::new(token.to_owned());
            let mut request = self.client.exchange_refresh_token(&token).add_scopes(scopes.clone());
            for (name, value) in &settings.parameters {
                request = request.add_extra_param(name, value);
            }
            request.request_async(&sender).await
        } else {
            let mut request = self.client.exchange_client_credentials().add_scopes(scopes.clone());
            for (name, value) in &settings.parameters {
                request = request.add_extra_param(name, value);
            }
            request.request_async(&sender).await
        };
        // The other errors of the crate can quote the response with its tokens, so they are not
        // passed on.
        let refusal = match outcome {
            Ok(tokens) if tokens.is_mac() => return Err(Cause::MacToken.into()),
            Ok(tokens) if !tokens.access_token.secret().is_empty() => return Ok(tokens.issued()),
            Err(RequestTokenError::Request(error)) => {
                return Err(Cause::NoResponse(Arc::new(error)).into());
            }
            Err(RequestTokenError::ServerResponse(refusal)) => Some(refusal),
            // Some servers send an error with the status 200.
            Err(RequestTokenError::Parse(_, body)) => serde_json::from_slice(&body).ok(),
            Ok(_) | Err(RequestTokenError::Other(_)) => None,
        };
        let head = *sender.head.get().ok_or(Cause::Settings(INVALID_URL))?;
        let scopes = scopes.iter().map(|scope| scope.as_str()).collect::<Vec<_>>().join(" ");
        Err(OAuth2Error::refused(
            head,
            refusal.as_ref(),
            TokenRequest { settings, refresh_token, scopes },
        ))
    }
}

impl OAuth2 {
    /// Returns true if the client's ID or secret changes in the `Authorization` header, for which
    /// RFC 6749 (2.3.1) requires URL-encoding.
    pub(super) fn has_encoded_credentials(&self) -> bool {
        let changes = |text: &str| byte_serialize(text.as_bytes()).collect::<String>() != text;
        let in_header = self.client_secret.as_ref().filter(|_| !self.sends_secret_in_body);
        in_header.is_some_and(|secret| changes(&self.client_id) || changes(secret))
    }
}

/// Returns true if a URL leads from an `https` base URL to `http`.
fn is_downgrade(transport: &dyn Transport, url: &str) -> bool {
    transport.base_url().is_some_and(|base| base.scheme_str() == Some("https"))
        && Url::parse(url).is_ok_and(|url| url.scheme() == "http")
}

fn documented(scopes: Scopes) -> Vec<Scope> {
    scopes.iter().map(|&scope| Scope::new(scope.to_owned())).collect()
}

/// Sends one request, and notes the head of its response.
struct Sender {
    destination: Destination,
    head: OnceLock<Head>,
}

impl<'c> AsyncHttpClient<'c> for Sender {
    type Error = TransportError;
    type Future = Pin<Box<dyn Future<Output = Result<HttpResponse, TransportError>> + Send + 'c>>;

    fn call(&'c self, mut request: HttpRequest) -> Self::Future {
        Box::pin(async move {
            *request.uri_mut() =
                self.destination.target.parse().map_err(TransportError::not_sent)?;
            request.headers_mut().values_mut().for_each(|value| value.set_sensitive(true));
            let (mut parts, body) =
                self.destination.transport.send(request.map(Body::from)).await?.into_parts();
            let retry_after = retry_after(&parts.headers, crate::clock::system_time());
            self.head.get_or_init(|| Head { status: parts.status, retry_after });
            // The crate reads a token only from a 200 with `application/json` or no media type.
            // Servers also send one with 201, or with another type of JSON.
            if parts.status.is_success() {
                parts.status = http::StatusCode::OK;
                parts.headers.remove(http::header::CONTENT_TYPE);
            }
            let body = body.bytes(BODY_LIMIT).await.map_err(TransportError::Body)?;
            Ok(HttpResponse::from_parts(parts, body.to_vec()))
        })
    }
}

/// The response with tokens. The crate's own type rejects what real servers send: no `token_type`,
/// `scope` as an array, and `expires_in` as a string.
#[derive(Debug, Deserialize, Serialize)]
struct Tokens {
    access_token: ::oauth2::AccessToken,
    refresh_token: Option<RefreshToken>,
    #[serde(default)]
    expires_in: Value,
    #[serde(default)]
    token_type: Value,
}

impl Tokens {
    /// Servers give bearer tokens types of their own, such as `bot`. Only this one is known to be
    /// something else.
    fn is_mac(&self) -> bool {
        self.token_type.as_str().is_some_and(|name| name.eq_ignore_ascii_case("mac"))
    }

    fn issued(&self) -> Issued {
        let access_token =
            AccessToken { text: self.access_token.secret().clone(), lifetime: self.expires_in() };
        let refresh_token = self.refresh_token.as_ref().map(|token| token.secret().clone());
        Issued { access_token, refresh_token: refresh_token.filter(|token| !token.is_empty()) }
    }
}

impl TokenResponse for Tokens {
    type TokenType = BasicTokenType;

    fn access_token(&self) -> &::oauth2::AccessToken {
        &self.access_token
    }

    fn token_type(&self) -> &BasicTokenType {
        &BasicTokenType::Bearer
    }

    /// Servers send 0 or -1 for a token that does not expire.
    fn expires_in(&self) -> Option<Duration> {
        let seconds =
            self.expires_in.as_f64().or_else(|| self.expires_in.as_str()?.parse().ok())?;
        Duration::try_from_secs_f64(seconds).ok().filter(|lifetime| !lifetime.is_zero())
    }

    fn refresh_token(&self) -> Option<&RefreshToken> {
        self.refresh_token.as_ref()
    }

    fn scopes(&self) -> Option<&Vec<Scope>> {
        None
    }
}
