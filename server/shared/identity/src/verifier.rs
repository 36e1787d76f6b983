//! Verifies bearer tokens with the keys of a file or an issuer, and loads these keys again when
//! they change.

use crate::claims::ExpectedClaims;
use crate::early_reload::EarlyReload;
use crate::jwks;
use crate::keys::{InvalidKeys, Keys, Secret};
use crate::rules::{TokenRules, TokenType};
use crate::token::UnverifiedToken;
use crate::token_error::TokenError;
use counterpart::server::{Caller, Token, Unauthenticated};
use serde_json::{Map, Value};
use std::fmt;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::{Duration, SystemTime};

/// How often the key file is checked. Operators are promised that new keys are in force within ten
/// seconds.
const POLL_INTERVAL: Duration = Duration::from_secs(4);
/// How often an issuer is asked for its keys, so that withdrawn ones end. New ones are fetched when
/// a token names them.
#[cfg(feature = "discovery")]
const ISSUER_INTERVAL: Duration = Duration::from_mins(5);

/// The origin of the keys.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KeySource {
    /// One shared secret for HS256.
    Secret(PathBuf),
    /// A JSON Web Key Set (RFC 7517) with public keys.
    Jwks(PathBuf),
    /// The URL of an OpenID Connect issuer, which publishes its keys.
    #[cfg(feature = "discovery")]
    Issuer(String),
}

impl KeySource {
    /// Blocks until the keys are there.
    fn read(&self) -> Result<Vec<u8>, InvalidKeys> {
        match self {
            Self::Secret(path) | Self::Jwks(path) => {
                std::fs::read(path).map_err(|error| self.error(&error))
            }
            #[cfg(feature = "discovery")]
            Self::Issuer(url) => {
                crate::discovery::fetch_keys(url).map_err(|error| self.error(&error))
            }
        }
    }

    fn parse(&self, bytes: &[u8]) -> Result<Keys, InvalidKeys> {
        let keys = match self {
            Self::Secret(_) => Secret::parse(bytes).map(Keys::Secret),
            _ => jwks::parse(bytes).map(Keys::Public),
        };
        keys.map_err(|invalid| self.error(&invalid))
    }

    fn error(&self, error: &dyn fmt::Display) -> InvalidKeys {
        match self {
            Self::Secret(path) | Self::Jwks(path) => {
                InvalidKeys(format!("{}: {error}", path.display()))
            }
            #[cfg(feature = "discovery")]
            Self::Issuer(url) => InvalidKeys(format!("{url}: {error}")),
        }
    }

    fn poll_interval(&self) -> Duration {
        match self {
            Self::Secret(_) | Self::Jwks(_) => POLL_INTERVAL,
            #[cfg(feature = "discovery")]
            Self::Issuer(_) => ISSUER_INTERVAL,
        }
    }
}

/// Result of [`TokenVerifier::reload`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reload {
    /// The keys, or the fault, are the same as before.
    Unchanged,
    /// New keys are in force.
    Replaced,
    /// There are no usable keys, so the previous ones stay in force.
    Failed(InvalidKeys),
}

/// A token whose signature, issuer, audience and times are valid.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct VerifiedToken {
    pub caller: Caller,
    /// All claims. Those that the verifier does not know can have any type.
    pub claims: Map<String, Value>,
}

struct Inner {
    source: KeySource,
    expected: ExpectedClaims,
    rules: TokenRules,
    early_reload: EarlyReload,
    keys: RwLock<Arc<Keys>>,
    /// Digest of the keys at the last check, or the reason why they could not be used. Comparing
    /// with it is what makes each change, and each fault, be reported only once.
    last_check: Mutex<Result<ring::digest::Digest, InvalidKeys>>,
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
        let bytes = source.read()?;
        let keys = RwLock::new(Arc::new(source.parse(&bytes)?));
        let last_check = Mutex::new(Ok(digest(&bytes)));
        let early_reload = EarlyReload::default();
        Ok(Self(Arc::new(Inner { source, expected, rules, early_reload, keys, last_check })))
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
        let verify = || self.verify_with_claims(token.reveal(), SystemTime::now());
        let mut verified = verify();
        if matches!(verified, Err(TokenError::UnknownKey)) {
            self.0.early_reload.run(self.clone().reload_and_log()).await;
            verified = verify();
        }
        verified.map_err(|error| {
            tracing::info!(reason = %error, "a token is rejected");
            Unauthenticated::new(error.to_string())
        })
    }

    /// Returns the caller of a request, or why the request is not authenticated. It uses only the
    /// keys that are in force.
    pub fn authenticate(&self, bearer: Option<&Token>) -> Result<Caller, Unauthenticated> {
        let token =
            bearer.ok_or_else(|| Unauthenticated::new("the request has no bearer token"))?;
        self.verify(token.reveal(), SystemTime::now())
            .map_err(|error| Unauthenticated::new(error.to_string()))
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
        let rules = &self.0.rules;
        let token = UnverifiedToken::parse(token, rules.max_length)?;
        if rules.token_type == TokenType::AccessToken && !token.is_access_token {
            return Err(TokenError::Type);
        }

        let verified = self.verify_against(&token, &self.0.expected, now)?;
        for required in &rules.required_claims {
            required.check(&verified.claims)?;
        }
        Ok(verified)
    }

    /// Verifies a token of the same issuer for another audience, such as an ID token for a client
    /// of this server. Such a token gives no access, so it needs no required claims.
    pub fn verify_for_audience(
        &self,
        token: &str,
        audience: &str,
        now: SystemTime,
    ) -> Result<VerifiedToken, TokenError> {
        let expected = ExpectedClaims {
            issuer: self.0.expected.issuer.clone(),
            audience: audience.to_owned(),
        };
        let token = UnverifiedToken::parse(token, self.0.rules.max_length)?;
        self.verify_against(&token, &expected, now)
    }

    fn verify_against(
        &self,
        token: &UnverifiedToken<'_>,
        expected: &ExpectedClaims,
        now: SystemTime,
    ) -> Result<VerifiedToken, TokenError> {
        let keys = self.0.keys.read().unwrap_or_else(PoisonError::into_inner).clone();
        keys.verify(token)?;
        let claims = token.claims()?;
        let caller = expected.caller(&claims, &self.0.rules, now)?;
        Ok(VerifiedToken { caller, claims })
    }

    /// Loads the keys again, if they have changed. This blocks until they are there.
    pub fn reload(&self) -> Reload {
        let inner = &*self.0;
        let mut last_check = inner.last_check.lock().unwrap_or_else(PoisonError::into_inner);
        let loaded = inner.source.read().and_then(|bytes| {
            let digest = digest(&bytes);
            if last_check.as_ref().is_ok_and(|last| last.as_ref() == digest.as_ref()) {
                return Ok(None);
            }
            Ok(Some((digest, inner.source.parse(&bytes)?)))
        });
        match loaded {
            Ok(None) => Reload::Unchanged,
            Ok(Some((digest, keys))) => {
                *last_check = Ok(digest);
                *inner.keys.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(keys);
                Reload::Replaced
            }
            Err(invalid) if last_check.as_ref().err() == Some(&invalid) => Reload::Unchanged,
            Err(invalid) => {
                *last_check = Err(invalid.clone());
                Reload::Failed(invalid)
            }
        }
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

fn digest(bytes: &[u8]) -> ring::digest::Digest {
    ring::digest::digest(&ring::digest::SHA256, bytes)
}

/// Shows ids and algorithms of public keys, and nothing of a secret.
impl fmt::Debug for TokenVerifier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.keys.read().unwrap_or_else(PoisonError::into_inner).fmt(f)
    }
}
