//! Access tokens from an OAuth 2.0 authorization server (RFC 6749).

mod error;
mod session;
mod token_endpoint;

pub use error::OAuth2Error;

use super::renewal::{BoxError, Renewable};
use super::token_source::{Source, TokenSource};
use super::transport::Transport;
use session::Session;
use std::error::Error;
use std::fmt;
use std::pin::Pin;
use std::sync::Arc;

type Storing = Pin<Box<dyn Future<Output = Result<(), BoxError>> + Send>>;

/// Fetches access tokens using client credentials or a refresh token.
///
/// Pass it wherever a client accepts a token. If the security scheme defines OAuth flows, the
/// generated client fills in the URL and scopes from the document, so
/// `client.with_login(OAuth2::client_credentials(id, secret))` is all you need.
///
/// ```
/// use billing::client::Client;
/// use counterpart::client::OAuth2;
///
/// let login = OAuth2::client_credentials("portal", "secret")
///     .with_token_url("https://login.example/token");
/// let client = Client::new("http://localhost:8080").with_login(login);
/// ```
///
/// Tokens are renewed as described in [`TokenSource::renewable`]. If renewal fails, the call
/// returns an error of kind [`Token`](super::ErrorKind::Token) whose source is an [`OAuth2Error`].
///
/// To share tokens between clients, convert this into a [`TokenSource`] and clone it. The first
/// client then supplies the URL and transport.
pub struct OAuth2 {
    client_id: String,
    client_secret: Option<String>,
    sends_secret_in_body: bool,
    /// `None` selects client credentials.
    refresh_token: Option<String>,
    token_url: Option<String>,
    scopes: Option<Vec<String>>,
    parameters: Vec<(String, String)>,
    transport: Option<Arc<dyn Transport>>,
    store: Option<Box<dyn Fn(String) -> Storing + Send + Sync>>,
}

impl OAuth2 {
    /// Uses the client credentials flow, which authenticates the application itself.
    ///
    /// By default, this uses the `tokenUrl` from the document's `clientCredentials` flow, and
    /// requests the scopes that each operation requires. Each set of scopes gets its own token.
    pub fn client_credentials(
        client_id: impl Into<String>,
        client_secret: impl Into<String>,
    ) -> Self {
        Self::new(client_id.into()).with_client_secret(client_secret)
    }

    /// Uses a refresh token to act on behalf of a user who has already signed in.
    ///
    /// The URL defaults to the document's `refreshUrl`, falling back to its `tokenUrl`. By default,
    /// tokens have the scopes that the user granted. If the server rotates the refresh token, the
    /// new one is passed to [`on_rotation`](Self::on_rotation) and used from then on.
    pub fn refresh_token(client_id: impl Into<String>, refresh_token: impl Into<String>) -> Self {
        Self { refresh_token: Some(refresh_token.into()), ..Self::new(client_id.into()) }
    }

    fn new(client_id: String) -> Self {
        Self {
            client_id,
            client_secret: None,
            sends_secret_in_body: false,
            refresh_token: None,
            token_url: None,
            scopes: None,
            parameters: Vec::new(),
            transport: None,
            store: None,
        }
    }

    /// Sets the secret for a confidential client. It's sent using Basic authentication
    /// (`client_secret_basic`).
    #[must_use]
    pub fn with_client_secret(self, client_secret: impl Into<String>) -> Self {
        Self { client_secret: Some(client_secret.into()), ..self }
    }

    /// Sends the client ID and secret in the request body instead (`client_secret_post`).
    #[must_use]
    pub fn with_secret_in_body(self) -> Self {
        Self { sends_secret_in_body: true, ..self }
    }

    /// Overrides the document's token URL. A client with an `https` base URL only sends its secret
    /// to an `http` URL if you pass that URL here.
    ///
    /// As in the document, it can be relative to the client's base URL. Given
    /// `https://api.example/v1`, `token` resolves to `https://api.example/v1/token`, and `/token`
    /// resolves to `https://api.example/token`.
    ///
    /// `OAuth2` doesn't support discovery, so this method is required for `openIdConnect` schemes.
    #[must_use]
    pub fn with_token_url(self, url: impl Into<String>) -> Self {
        Self { token_url: Some(url.into()), ..self }
    }

    /// Requests these scopes for every call. If the list is empty, the server chooses the scopes.
    #[must_use]
    pub fn with_scopes(self, scopes: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { scopes: Some(scopes.into_iter().map(Into::into).collect()), ..self }
    }

    /// Adds a parameter to every token request, such as `audience` or `resource`.
    ///
    /// It doesn't replace the parameters that are already sent, such as `grant_type` and `scope`.
    /// To choose scopes, use [`with_scopes`](Self::with_scopes).
    #[must_use]
    pub fn with_parameter(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        self.parameters.push((name.into(), value.into()));
        self
    }

    /// Sends token requests through the given transport, which receives the URL's path and query.
    ///
    /// By default, token requests use the same settings as the client's transport, but skip its
    /// middleware. This requires a reqwest transport created with `new` or `with_builder`. Other
    /// transports either can't reach the authorization server, or might leak the secret by
    /// following a redirect.
    #[must_use]
    pub fn with_transport(self, transport: impl Transport + 'static) -> Self {
        Self { transport: Some(Arc::new(transport)), ..self }
    }

    /// Calls `store` whenever the refresh token is rotated, before the new access token is used.
    ///
    /// `store` runs even if the call that needed the token was cancelled, as long as the new token
    /// arrives within the [background timeout](super::TokenSource::with_background_timeout). If it
    /// fails, so does the renewal, but the new refresh token is kept in memory and the next renewal
    /// calls `store` again.
    #[must_use]
    pub fn on_rotation<F, E>(self, store: impl Fn(String) -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<(), E>> + Send + 'static,
        E: Into<Box<dyn Error + Send + Sync>>,
    {
        let store = move |refresh_token: String| -> Storing {
            let storing = store(refresh_token);
            Box::pin(async { storing.await.map_err(Into::into) })
        };
        Self { store: Some(Box::new(store)), ..self }
    }
}

impl From<OAuth2> for TokenSource {
    fn from(settings: OAuth2) -> Self {
        Self(Source::Renewable(Arc::new(Renewable::new(Session::new(settings)))))
    }
}

impl fmt::Debug for OAuth2 {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OAuth2")
            .field("client_id", &self.client_id)
            .field("scopes", &self.scopes)
            .finish_non_exhaustive()
    }
}
