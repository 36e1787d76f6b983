//! Renewals of an access token, and the refresh token that passes from one to the next.

use super::OAuth2;
use super::error::{Cause, OAuth2Error};
use super::token_endpoint::TokenEndpoint;
use crate::client::detach::Executor;
use crate::client::renewal::{BoxError, Renew, Renewal, Scopes};
use crate::client::{AccessToken, OAuth2Flows, Transport, TransportError};
use crate::clock::timeout;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::{Mutex, oneshot};

/// It is shorter than the default timeout of a call, so that the call can still use its old token
/// or name the cause.
const TIMEOUT: Duration = Duration::from_secs(20);

/// The renewals of the token for one set of scopes.
#[derive(Clone)]
pub(super) struct Session {
    shared: Arc<Shared>,
    /// `None` stands for the scopes of the settings, or else for those of all operations.
    scopes: Option<Scopes>,
}

struct Shared {
    settings: OAuth2,
    /// It is set when the first client gets the credential.
    endpoint: OnceLock<Result<TokenEndpoint, OAuth2Error>>,
    /// It is locked during a renewal, because a server may revoke the grant if a refresh token is
    /// used twice.
    refresh_token: Mutex<Option<RefreshToken>>,
}

struct RefreshToken {
    current: String,
    /// The last one that the program has supplied or stored.
    stored: String,
}

impl Session {
    pub(super) fn new(settings: OAuth2) -> Self {
        let first = settings
            .refresh_token
            .clone()
            .map(|token| RefreshToken { current: token.clone(), stored: token });
        let refresh_token = Mutex::new(first);
        let shared = Arc::new(Shared { settings, endpoint: OnceLock::new(), refresh_token });
        Self { shared, scopes: None }
    }

    /// Requests a token in a separate task. The steps have their own timeouts, and must not be
    /// abandoned between receiving a refresh token and storing it.
    async fn next_token(self) -> Result<AccessToken, OAuth2Error> {
        let (sender, receiver) = oneshot::channel();
        Executor::current().spawn(async move { drop(sender.send(self.request_token().await)) });
        receiver.await.map_err(|_| Cause::Interrupted)?
    }

    async fn request_token(self) -> Result<AccessToken, OAuth2Error> {
        let endpoint = self
            .shared
            .endpoint
            .get()
            .ok_or(Cause::Settings("the credential belongs to no client"))?;
        let endpoint = endpoint.as_ref().map_err(OAuth2Error::clone)?;
        let mut refresh_token = self.shared.refresh_token.lock().await;
        let current = refresh_token.as_ref().map(|token| token.current.as_str());
        let issued =
            timeout(TIMEOUT, endpoint.request(&self.shared.settings, current, self.scopes)).await;
        let issued =
            issued.map_err(|_| Cause::NoResponse(Arc::new(TransportError::TimedOut)))??;
        if let Some(refresh_token) = refresh_token.as_mut() {
            if let Some(replacement) = issued.refresh_token {
                refresh_token.current = replacement;
            }
            self.store(refresh_token).await.map_err(|error| Cause::NotStored(error.into()))?;
        }
        Ok(issued.access_token)
    }

    async fn store(&self, token: &mut RefreshToken) -> Result<(), BoxError> {
        let Some(store) =
            self.shared.settings.store.as_ref().filter(|_| token.current != token.stored)
        else {
            return Ok(());
        };
        timeout(TIMEOUT, store(token.current.clone()))
            .await
            .map_err(|_| "`on_rotation` did not finish in time")??;
        token.stored.clone_from(&token.current);
        Ok(())
    }
}

impl Renew for Session {
    fn attach(&self, transport: &dyn Transport, flows: OAuth2Flows) {
        self.shared
            .endpoint
            .get_or_init(|| TokenEndpoint::new(&self.shared.settings, transport, flows));
    }

    fn with_scopes(&self, scopes: Scopes) -> Option<Box<dyn Renew>> {
        // A refresh token has the scopes that the user has granted.
        let settings = &self.shared.settings;
        if settings.scopes.is_some() || settings.refresh_token.is_some() {
            return None;
        }
        let shared = Arc::clone(&self.shared);
        Some(Box::new(Self { shared, scopes: Some(scopes) }))
    }

    fn renew(&self) -> Renewal {
        let session = self.clone();
        Box::pin(async move { session.next_token().await.map_err(BoxError::from) })
    }
}
