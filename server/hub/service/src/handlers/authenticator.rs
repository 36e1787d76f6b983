//! Authenticates callers.

use super::access::page_token;
use crate::settings::{Options, Settings};
use crate::signing_keys::SigningKeys;
use crate::tenants::{Groups, UserNameRule};
use counterpart::server::{Caller, Failure, SecurityRequirement, Token, Unauthenticated};
use counterpart_hub_protocol::{error_text, is_unavailable};
use counterpart_identity::TokenVerifier;
use hub_v2::server::{Authenticator, Credentials};

/// Verifies the tokens of users and pages. Those of providers are verified together with their
/// access.
pub(super) struct HubAuthenticator {
    pub(super) users: UserTokens,
    pub(super) keys: SigningKeys,
}

/// Verifies the tokens of users. The subject of the caller is the name that the control plane has
/// for the user.
#[derive(Clone)]
pub(super) struct UserTokens {
    verifier: TokenVerifier,
    names: UserNameRule,
    groups_claim: String,
}

/// The token of a provider's account, which only the control plane can verify.
#[derive(Debug, Clone)]
pub(super) struct ProviderToken(pub(super) Token);

/// Why a page token could not be verified. The handler reports it, because an authenticator cannot
/// ask callers to retry.
#[derive(Debug, Clone)]
pub(super) struct KeyUnavailable(pub(super) String);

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
        self.users.caller(bearer).await
    }
}

impl hub_portal::server::Authenticator for UserTokens {
    async fn authenticate(
        &self,
        credentials: hub_portal::server::Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        self.caller(credentials.bearer).await
    }
}

impl hub_inventory::server::Authenticator for UserTokens {
    async fn authenticate(
        &self,
        credentials: hub_inventory::server::Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        self.caller(credentials.bearer).await
    }
}

impl UserTokens {
    pub(super) fn new(verifier: TokenVerifier, settings: &Settings, options: &Options) -> Self {
        let names = UserNameRule::new(&settings.expected.issuer, options);
        Self { verifier, names, groups_claim: options.groups_claim.clone() }
    }

    async fn caller(&self, bearer: Option<Token>) -> Result<Caller, Failure<Unauthenticated>> {
        let mut user = self.verifier.verify_request(bearer.as_ref()).await?;
        let name = self.names.name(&user.claims).map_err(Unauthenticated::new)?;
        user.caller = Caller::new(user.caller.kind(), name);
        let groups =
            user.claims.get(&self.groups_claim).map(Groups::from_claim).unwrap_or_default();
        Ok(user.caller.with(groups))
    }
}
