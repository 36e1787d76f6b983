//! Verifies bearer tokens with the keys of a file or an issuer, and loads these keys again when
//! they change.

use crate::claims::{ExpectedClaims, read_caller};
use crate::key_source::KeySource;
use crate::rules::TokenRules;
use counterpart::server::{Caller, Token, Unauthenticated};
use counterpart_oidc::verification::{
    InvalidKeys, Policy, Rejection, Reload, TokenError, VerifiedToken, Verifier,
};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::SystemTime;

struct Inner {
    source: KeySource,
    policy: Policy,
    rules: TokenRules,
    verifier: Verifier,
    /// Held while the source is read, so that reloads take turns.
    reloading: Mutex<()>,
}

/// Verifies bearer tokens. Clones share their keys.
#[derive(Clone)]
pub struct TokenVerifier(Arc<Inner>);

impl TokenVerifier {
    /// Loads the keys, for tokens that follow these rules.
    pub fn open_with(
        source: KeySource,
        expected: ExpectedClaims,
        rules: TokenRules,
    ) -> Result<Self, InvalidKeys> {
        let bytes = source.read().map_err(|reason| InvalidKeys::at(&source.name(), &reason))?;
        let verifier = Verifier::new(source.name(), source.format(), &bytes)?;
        let policy = rules.policy(expected);
        Ok(Self(Arc::new(Inner { source, policy, rules, verifier, reloading: Mutex::default() })))
    }

    /// Verifies the token of a request. If it names an unknown key, the keys are loaded again
    /// first, at most once in five seconds. The reason for a refusal is logged: callers do not
    /// learn it, but an operator who sets up an issuer needs it.
    pub async fn verify_request(
        &self,
        bearer: Option<&Token>,
    ) -> Result<VerifiedToken, Unauthenticated> {
        let token =
            bearer.ok_or_else(|| Unauthenticated::new("the request has no bearer token"))?;
        let verify = || self.verify_against(token.reveal(), &self.0.policy, SystemTime::now());
        let verified = self.0.verifier.verify_or_reload(verify, || self.clone().reload_and_log());
        verified.await.map_err(|rejection| {
            log(&rejection);
            Unauthenticated::new(rejection.error.to_string())
        })
    }

    /// Verifies signature and claims of a token at the given time.
    pub fn verify(&self, token: &str, now: SystemTime) -> Result<Caller, TokenError> {
        self.verify_with_claims(token, now).map(|verified| verified.caller)
    }

    /// Like [`verify`](Self::verify), for servers that need further claims, such as groups or a
    /// nonce.
    pub fn verify_with_claims(
        &self,
        token: &str,
        now: SystemTime,
    ) -> Result<VerifiedToken, TokenError> {
        self.verify_against(token, &self.0.policy, now).map_err(|rejection| rejection.error)
    }

    /// Verifies a token of the same issuer for another audience, such as an ID token for a client
    /// of this server. Such a token gives no access, so it needs no required claims.
    pub fn verify_for_audience(
        &self,
        token: &str,
        audience: &str,
        now: SystemTime,
    ) -> Result<VerifiedToken, TokenError> {
        let own = &self.0.policy;
        let policy = Policy {
            issuer_aliases: own.issuer_aliases.clone(),
            max_length: own.max_length,
            ..Policy::new(&own.issuer, audience)
        };
        self.verify_against(token, &policy, now).map_err(|rejection| {
            // The caller logs the reason, but can't see these values.
            if rejection.received().is_some() {
                log(&rejection);
            }
            rejection.error
        })
    }

    fn verify_against(
        &self,
        token: &str,
        policy: &Policy,
        now: SystemTime,
    ) -> Result<VerifiedToken, Rejection> {
        self.0.verifier.verify(token, policy, now, |claims| read_caller(claims, &self.0.rules))
    }

    /// Loads the keys again, if they have changed. This blocks until they are there.
    pub fn reload(&self) -> Reload {
        let _turn = self.0.reloading.lock().unwrap_or_else(PoisonError::into_inner);
        self.0.verifier.replace_keys(self.0.source.read())
    }

    /// Loads the keys whenever they change. Runs until the future is dropped.
    pub async fn watch(self) {
        loop {
            tokio::time::sleep(self.0.source.poll_interval()).await;
            self.clone().reload_and_log().await;
        }
    }

    async fn reload_and_log(self) {
        let verifier = self.clone();
        match tokio::task::spawn_blocking(move || verifier.reload()).await {
            Ok(Reload::Unchanged) => {}
            Ok(Reload::Replaced) => tracing::info!(keys = ?self, "token keys reloaded"),
            Ok(Reload::Failed(reason)) => {
                tracing::error!(%reason, "token keys not reloaded; the previous keys stay in force");
            }
            Err(_) => tracing::error!("the check for new token keys panicked"),
        }
    }
}

/// Logs a rejection. The shared verifier doesn't, because released log filters name this module.
fn log(rejection: &Rejection) {
    let (received, expected) = (rejection.received(), rejection.expected());
    tracing::info!(reason = %rejection.error, received, expected, "a token is rejected");
}

/// Shows ids and algorithms of public keys, and nothing of a secret.
impl fmt::Debug for TokenVerifier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.verifier.fmt(f)
    }
}
