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

/// Requests access tokens with client credentials or with a refresh token.
///
/// Pass it wherever a client accepts a token. For a security scheme with OAuth flows, a generated
/// client supplies the URL and the scopes from its document, so
/// `client.with_login(OAuth2::client_credentials(id, secret))` is enough.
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
/// Tokens are renewed as by [`TokenSource::renewable`]. If that fails, the call fails with the kind
/// [`Token`](super::ErrorKind::Token), and the source of its error is an [`OAuth2Error`].
///
/// To share the tokens among several clients, convert this into a [`TokenSource`] and clone that.
/// The first client then supplies the URL and the transport.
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
    /// Requests tokens for the program itself.
    ///
    /// The defaults come from the flow `clientCredentials` of the document: its `tokenUrl`, and
    /// the scopes that the operation of a call requires. Each set of scopes gets its own token.
    pub fn client_credentials(
        client_id: impl Into<String>,
        client_secret: impl Into<String>,
    ) -> Self {
        Self::new(client_id.into()).with_client_secret(client_secret)
    }

    /// Requests tokens for a user who has signed in before.
    ///
    /// The default URL is the `refreshUrl` of the document, or else its `tokenUrl`. By default, the
    /// tokens have the scopes that the user has granted. If the server replaces the refresh token,
    /// the new one is used from then on, and passed to [`on_rotation`](Self::on_rotation).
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

    /// Sets the secret of a confidential client. It is sent with Basic authentication
    /// (`client_secret_basic`).
    #[must_use]
    pub fn with_client_secret(self, client_secret: impl Into<String>) -> Self {
        Self { client_secret: Some(client_secret.into()), ..self }
    }

    /// Sends the client's ID and secret in the body instead (`client_secret_post`).
    #[must_use]
    pub fn with_secret_in_body(self) -> Self {
        Self { sends_secret_in_body: true, ..self }
    }

    /// Replaces the URL of the document.
    ///
    /// Like that one, it can be relative to the base URL of the client: for
    /// `https://api.example/v1`, `token` is `https://api.example/v1/token`, and `/token` is
    /// `https://api.example/token`.
    ///
    /// `OAuth2` has no discovery, so a scheme `openIdConnect` always needs this method.
    #[must_use]
    pub fn with_token_url(self, url: impl Into<String>) -> Self {
        Self { token_url: Some(url.into()), ..self }
    }

    /// Asks for these scopes for all calls. Without any, the server chooses them.
    #[must_use]
    pub fn with_scopes(self, scopes: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { scopes: Some(scopes.into_iter().map(Into::into).collect()), ..self }
    }

    /// Adds a parameter to each request for a token, such as `audience` or `resource`.
    #[must_use]
    pub fn with_parameter(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        self.parameters.push((name.into(), value.into()));
        self
    }

    /// Requests tokens over this transport, which gets the path and the query of the URL.
    ///
    /// By default, they are requested with the settings of the client's transport, but without its
    /// middleware. That requires a transport over reqwest from `new` or `with_builder`. Any other
    /// has no connection to the authorization server, or might follow a redirect with the secret.
    #[must_use]
    pub fn with_transport(self, transport: impl Transport + 'static) -> Self {
        Self { transport: Some(Arc::new(transport)), ..self }
    }

    /// Calls `store` with each refresh token that replaces the previous one, before the new access
    /// token is used.
    ///
    /// It is also called if the call that needed the token has been cancelled. If it fails, the
    /// renewal fails; the new refresh token is kept in memory, and the next renewal calls `store`
    /// again.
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
