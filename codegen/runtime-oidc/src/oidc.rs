//! Turns a request's token into a caller, and refreshes the issuer's keys.

use crate::builder::OidcBuilder;
use crate::claims;
use crate::verification::discovery::REFRESH_INTERVAL;
use crate::verification::{Rejection, Reload, TokenError, Verifier, unverified_claims};
use counterpart::server::{Caller, Token, Unauthenticated};
use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};
use std::time::SystemTime;
use tokio::sync::Mutex;

/// Verifies the access tokens of one issuer. Clones share their keys.
///
/// The keys are fetched again every five minutes, and as soon as a token names an unknown key, but
/// at most once in five seconds for that reason. So have the issuer publish a new key before it
/// signs with it. While the issuer is down, the previous keys stay in force.
///
/// To trust several issuers, try one `Oidc` for each in turn. A token that names another issuer
/// never causes a fetch, so one issuer's outage doesn't delay the others' callers. Subjects are
/// only unique within an issuer.
///
/// `Oidc::default()` trusts no issuer and rejects every token. It lets a type that holds an `Oidc`
/// derive `Default`, for tests that don't send tokens.
#[derive(Clone, Default)]
pub struct Oidc(pub(crate) Option<Arc<Issuer>>);

/// A trusted issuer, with its keys.
pub(crate) struct Issuer {
    settings: OidcBuilder,
    pub(crate) verifier: Verifier,
    /// Held while the keys are fetched, so that refreshes take turns. `None` if the keys are fixed.
    refreshing: Option<Mutex<()>>,
    has_logged_foreign_token: AtomicBool,
}

impl Oidc {
    /// Begins the settings for an issuer and an audience.
    ///
    /// `issuer` is the URL in the tokens' `iss` claim, with a final slash only if that has one.
    /// `audience` names your API, and must equal the `aud` claim or one of its items.
    pub fn builder(issuer: impl Into<String>, audience: impl Into<String>) -> OidcBuilder {
        OidcBuilder::new(issuer.into(), audience.into())
    }

    /// Verifies a request's bearer token, and returns its caller.
    ///
    /// The caller's subject is the `sub` claim, and its kind is `user`, even for a machine's token.
    /// It has the scopes in the `scope` and `scp` claims. [`Caller::get`] returns its
    /// [`Claims`](crate::Claims) and [`Roles`](crate::Roles).
    ///
    /// # Errors
    ///
    /// Fails if the token is missing or invalid. In an authenticator, `?` turns that into a 401.
    /// If there was a token, the response's bearer challenge has `error="invalid_token"`, unless
    /// the contract or `on_refusal` sets that header.
    ///
    /// The reason for rejecting a token is logged at the `INFO` level. Tokens with both an unknown
    /// key and another issuer are logged at `DEBUG` after the first one.
    pub async fn caller(&self, token: Option<&Token>) -> Result<Caller, Unauthenticated> {
        let token = token.ok_or_else(|| Unauthenticated::new("the request has no bearer token"))?;
        let Some(issuer) = &self.0 else {
            let reason = "`Oidc::default()` trusts no issuer; use `Oidc::builder`";
            tracing::warn!(reason, "a token is rejected");
            return Err(Unauthenticated::invalid_token(reason));
        };

        // `None` stands for a token that no reload could make valid.
        let verify = || match issuer.verify(token.reveal(), SystemTime::now()) {
            Err(Rejection { error: TokenError::UnknownKey, .. }) if !issuer.is_named_in(token) => {
                Ok(None)
            }
            verified => verified.map(Some),
        };
        let verified = issuer.verifier.verify_or_reload(verify, || issuer.clone().refresh()).await;
        let error = match verified {
            Ok(Some(caller)) => return Ok(caller),
            Ok(None) => {
                issuer.log_foreign_token();
                TokenError::UnknownKey
            }
            Err(rejection) => {
                let (received, expected) = (rejection.received(), rejection.expected());
                let reason = rejection.error;
                tracing::info!(%reason, received, expected, "a token is rejected");
                reason
            }
        };
        Err(Unauthenticated::invalid_token(error.to_string()))
    }

    pub(crate) fn with_fixed_keys(settings: OidcBuilder, verifier: Verifier) -> Self {
        Self(Some(Issuer::new(settings, verifier, None)))
    }

    pub(crate) fn with_refreshed_keys(settings: OidcBuilder, verifier: Verifier) -> Self {
        let issuer = Issuer::new(settings, verifier, Some(Mutex::default()));
        tokio::spawn(refresh_periodically(Arc::downgrade(&issuer)));
        Self(Some(issuer))
    }
}

impl fmt::Debug for Oidc {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fields = f.debug_struct("Oidc");
        if let Some(issuer) = &self.0 {
            let policy = &issuer.settings.policy;
            fields.field("issuer", &policy.issuer).field("audience", &policy.audience);
        }
        fields.finish_non_exhaustive()
    }
}

impl Issuer {
    fn new(settings: OidcBuilder, verifier: Verifier, refreshing: Option<Mutex<()>>) -> Arc<Self> {
        Arc::new(Self { settings, verifier, refreshing, has_logged_foreign_token: false.into() })
    }

    pub(crate) fn verify(&self, token: &str, now: SystemTime) -> Result<Caller, Rejection> {
        let token = self.verifier.verify(token, &self.settings.policy, now, claims::identify)?;
        let caller = claims::attach(token, self.settings.roles_pointer.as_deref());
        if self.settings.requires_scope_or_role && !claims::has_scope_or_role(&caller) {
            let expected = match self.settings.roles_pointer {
                Some(_) => "a scope or a role",
                None => "a scope, since roles only count with `roles_from`",
            };
            return Err(Rejection::mismatch(TokenError::Claim("scope"), None, expected));
        }
        Ok(caller)
    }

    /// Whether a token's unverified `iss` claim is this issuer or an alias.
    fn is_named_in(&self, token: &Token) -> bool {
        let claims = unverified_claims(token.reveal()).ok().flatten();
        claims.is_some_and(|claims| self.settings.policy.check_issuer(&claims).is_ok())
    }

    /// Logs a token of another issuer. With two issuers, that's routine, but with one, it points to
    /// a wrong setting. The claim isn't quoted, since anyone can have written it.
    fn log_foreign_token(&self) {
        let reason = "the token has another issuer and an unknown key";
        let expected = self.settings.policy.issuer.as_str();
        if self.has_logged_foreign_token.swap(true, Ordering::Relaxed) {
            tracing::debug!(%reason, expected, "a token is rejected");
        } else {
            let note = "more such tokens are logged at DEBUG";
            tracing::info!(%reason, expected, note, "a token is rejected");
        }
    }

    async fn refresh(self: Arc<Self>) {
        let Some(refreshing) = &self.refreshing else { return };
        let _turn = refreshing.lock().await;
        match self.verifier.replace_keys(self.settings.fetch_keys().await) {
            Reload::Unchanged => {}
            Reload::Replaced => tracing::info!(keys = ?self.verifier, "token keys reloaded"),
            Reload::Failed(reason) => {
                tracing::error!(%reason, "token keys not reloaded; the previous keys stay in force");
            }
        }
    }
}

/// Runs until the last [`Oidc`] for this issuer has been dropped.
async fn refresh_periodically(issuer: Weak<Issuer>) {
    loop {
        tokio::time::sleep(REFRESH_INTERVAL).await;
        let Some(issuer) = issuer.upgrade() else { return };
        issuer.refresh().await;
    }
}
