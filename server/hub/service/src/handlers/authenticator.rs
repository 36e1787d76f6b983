//! Authenticates callers.

use crate::signing_keys::SigningKeys;
use counterpart::server::{Caller, Failure, SecurityRequirement, Token, Unauthenticated};
use counterpart_identity::TokenVerifier;
use hub_v2::server::{Authenticator, Credentials};

/// Verifies the tokens of users and pages. Those of providers are verified together with their access.
pub(super) struct HubAuthenticator {
    pub(super) verifier: TokenVerifier,
    pub(super) keys: SigningKeys,
}

/// The token of a provider's account, which only the control plane can verify.
#[derive(Debug, Clone)]
pub(super) struct ProviderToken(pub(super) Token);

impl Authenticator for HubAuthenticator {
    async fn authenticate(
        &self,
        Credentials { bearer, provider, page }: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        if let Some(token) = provider {
            return Ok(Caller::new("provider", "unverified").with(ProviderToken(token)));
        }
        if let Some(token) = page {
            let claims = self.keys.for_pages().await?.verify(token.reveal());
            let claims = claims.ok_or_else(|| Unauthenticated::new("the page token is invalid or has expired"))?;
            return Ok(Caller::new("page", &claims.user).with(claims));
        }
        Ok(self.verifier.authenticate(bearer.as_ref())?)
    }
}
