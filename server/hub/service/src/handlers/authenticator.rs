//! Authenticates callers.

use super::Handlers;
use super::access::page_token;
use crate::tenants::Groups;
use counterpart::server::Token;
use counterpart_hub_protocol::{error_text, is_unavailable};
use hub::prelude::*;

/// The token of a provider's account, which only the control plane can verify.
#[derive(Debug, Clone)]
pub(super) struct ProviderToken(pub(super) Token);

/// Why a page token could not be verified. The handler reports it, because an authenticator cannot
/// ask callers to retry.
#[derive(Debug, Clone)]
pub(super) struct KeyUnavailable(pub(super) String);

/// Verifies the tokens of users and pages. Those of providers are verified together with their
/// access.
impl Authenticator for Handlers {
    async fn authenticate(
        &self,
        Credentials { bearer, provider, page }: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        if let Some(token) = provider {
            return Ok(Caller::new("provider", "unverified").with(ProviderToken(token)));
        }
        if let Some(token) = page {
            let key = match self.keys.for_pages().await {
                Err(error) if is_unavailable(&error) => {
                    return Ok(Caller::new("page", "system:unverified")
                        .with(KeyUnavailable(error_text(&error))));
                }
                key => key?,
            };
            let caller = page_token::verify(&key, token.reveal());
            return Ok(caller.ok_or_else(|| {
                Unauthenticated::new("the page token is invalid or has expired")
            })?);
        }
        self.authenticate_user(bearer).await
    }
}

impl Handlers {
    /// The subject of the caller is the name that the control plane has for the user.
    async fn authenticate_user(
        &self,
        bearer: Option<Token>,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let mut user = self.verifier.verify_request(bearer.as_ref()).await?;
        let name = self.user_names.name(&user.claims).map_err(Unauthenticated::new)?;
        user.caller = Caller::new(user.caller.kind(), name);
        let groups = user.claims.get(&self.groups_claim).map_or_default(Groups::from_claim);
        Ok(user.caller.with(groups))
    }
}
