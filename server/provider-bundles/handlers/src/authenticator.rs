//! Authenticates callers of the provider-bundle contract by bearer token.

use counterpart_identity::TokenVerifier;
use provider_bundles::prelude::*;

/// The contract's [`Authenticator`], backed by the token verifier that all systems share.
#[derive(Debug, Clone)]
pub struct BearerAuthenticator(pub TokenVerifier);

impl Authenticator for BearerAuthenticator {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(self.0.verify_request(credentials.bearer.as_ref()).await?.caller)
    }
}
