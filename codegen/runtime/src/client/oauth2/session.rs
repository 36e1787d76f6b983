//! Renewals of an access token, and the refresh token that passes from one to the next.

use super::OAuth2;
use super::error::{Cause, OAuth2Error};
use super::token_endpoint::TokenEndpoint;
use crate::client::detach::{Executor, LoginLock};
use crate::client::renewal::{BoxError, Renew, Renewal, Scopes};
use crate::client::{AccessToken, OAuth2Flows, Transport, TransportError};
use crate::clock::timeout;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::{OwnedMutexGuard, oneshot};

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
    refresh_token: LoginLock<Option<RefreshToken>>,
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
        let refresh_token = LoginLock::new(first);
        let shared = Arc::new(Shared { settings, endpoint: OnceLock::new(), refresh_token });
        Self { shared, scopes: None }
    }

    async fn next_token(self) -> Result<AccessToken, OAuth2Error> {
        if !Executor::current().is_available() {
            return Err(Cause::Interrupted.into());
        }
        let endpoint = self
            .shared
            .endpoint
            .get()
            .ok_or(Cause::Settings("the credential belongs to no client"))?;
        let endpoint = endpoint.as_ref().map_err(OAuth2Error::clone)?;

        // Without a refresh token, one set of scopes needn't wait for another.
        let mut guard =
            Some(self.shared.refresh_token.lock().await).filter(|token| token.is_some());
        let refresh_token = guard.as_mut().and_then(|token| token.as_mut());
        let current = refresh_token.as_ref().map(|token| token.current.as_str());
        let issued =
            timeout(TIMEOUT, endpoint.request(&self.shared.settings, current, self.scopes)).await;
        let issued =
            issued.map_err(|_| Cause::NoResponse(Arc::new(TransportError::TimedOut)))??;

        if let Some((token, replacement)) = refresh_token.zip(issued.refresh_token) {
            token.current = replacement;
        }
        if let Some(guard) = guard {
            self.store_in_background(guard).await?;
        }
        Ok(issued.access_token)
    }

    /// Stores the refresh token in a separate task, which continues even if the login is abandoned.
    async fn store_in_background(
        &self,
        mut guard: OwnedMutexGuard<Option<RefreshToken>>,
    ) -> Result<(), OAuth2Error> {
        let (sender, receiver) = oneshot::channel();
        let session = self.clone();
        let storing = async move {
            if let Some(token) = guard.as_mut() {
                drop(sender.send(session.store(token).await));
            }
        };
        // The extra second lets the task report its own timeout.
        let limit = TIMEOUT + Duration::from_secs(1);
        self.shared.refresh_token.detach(&Executor::current(), limit, storing);

        let outcome = receiver.await.map_err(|_| Cause::Interrupted)?;
        Ok(outcome.map_err(|error| Cause::NotStored(error.into()))?)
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
