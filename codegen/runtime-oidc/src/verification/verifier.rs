//! Verifies tokens with a set of keys that can be replaced.

use super::early_reload::EarlyReload;
use super::keys::{InvalidKeys, KeyFormat, Keys};
use super::policy::{Policy, TokenType};
use super::rejection::Rejection;
use super::token::UnverifiedToken;
use super::token_error::TokenError;
use counterpart::server::Caller;
use ring::digest::{Digest, SHA256, digest};
use serde_json::{Map, Value};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::SystemTime;

/// The result of loading keys again.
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

/// The keys of one source, such as a file or an issuer.
pub struct Verifier {
    /// The path or URL, for error messages.
    source: String,
    format: KeyFormat,
    keys: RwLock<Arc<Keys>>,
    /// Digest of the keys at the last check, or the reason why they could not be used. Comparing
    /// with it is what makes each change, and each fault, be reported only once.
    last_check: Mutex<Result<Digest, InvalidKeys>>,
    early_reload: EarlyReload,
}

impl Verifier {
    /// Takes the first keys, which were read from `source`.
    pub fn new(source: String, format: KeyFormat, bytes: &[u8]) -> Result<Self, InvalidKeys> {
        let keys = format.parse(bytes).map_err(|invalid| InvalidKeys::at(&source, &invalid))?;
        Ok(Self {
            source,
            format,
            keys: RwLock::new(Arc::new(keys)),
            last_check: Mutex::new(Ok(digest(&SHA256, bytes))),
            early_reload: EarlyReload::default(),
        })
    }

    /// Verifies a token at the given time, with the keys that are in force. `identify` reads the
    /// caller from claims whose signature, times, issuer and audience are valid.
    pub fn verify(
        &self,
        token: &str,
        policy: &Policy,
        now: SystemTime,
        identify: impl FnOnce(&Map<String, Value>) -> Result<Caller, TokenError>,
    ) -> Result<VerifiedToken, Rejection> {
        let token = UnverifiedToken::parse(token, policy.max_length)?;
        if policy.token_type == TokenType::AccessToken && !token.is_access_token {
            return Err(TokenError::Type.into());
        }
        self.keys().verify(&token)?;

        let claims = token.claims()?;
        policy.check_registered_claims(&claims, now)?;
        let caller = identify(&claims)?;
        for required in &policy.required_claims {
            required.check(&claims)?;
        }
        Ok(VerifiedToken { caller, claims })
    }

    /// Runs `verify` for a request. If the token names an unknown key, it runs `reload` and tries
    /// again, but reloads at most once in five seconds.
    pub async fn verify_or_reload<T, R>(
        &self,
        verify: impl Fn() -> Result<T, Rejection>,
        reload: impl FnOnce() -> R,
    ) -> Result<T, Rejection>
    where
        R: Future<Output = ()> + Send + 'static,
    {
        let mut verified = verify();
        if matches!(verified, Err(Rejection { error: TokenError::UnknownKey, .. })) {
            self.early_reload.run(reload()).await;
            verified = verify();
        }
        verified
    }

    /// Puts the keys that were just read from the source in force, if they have changed.
    ///
    /// The caller must not overlap its reads, or a slow one could bring back withdrawn keys.
    pub fn replace_keys(&self, read: Result<Vec<u8>, String>) -> Reload {
        let mut last_check = self.last_check.lock().unwrap_or_else(PoisonError::into_inner);
        let loaded = read.and_then(|bytes| {
            let digest = digest(&SHA256, &bytes);
            if last_check.as_ref().is_ok_and(|last| last.as_ref() == digest.as_ref()) {
                return Ok(None);
            }
            let keys = self.format.parse(&bytes).map_err(|invalid| invalid.to_string())?;
            Ok(Some((digest, keys)))
        });
        match loaded.map_err(|reason| InvalidKeys::at(&self.source, &reason)) {
            Ok(None) => Reload::Unchanged,
            Ok(Some((digest, keys))) => {
                *last_check = Ok(digest);
                *self.keys.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(keys);
                Reload::Replaced
            }
            Err(invalid) if last_check.as_ref().err() == Some(&invalid) => Reload::Unchanged,
            Err(invalid) => {
                *last_check = Err(invalid.clone());
                Reload::Failed(invalid)
            }
        }
    }

    fn keys(&self) -> Arc<Keys> {
        self.keys.read().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

/// Shows ids and algorithms of public keys, and nothing of a secret.
impl fmt::Debug for Verifier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.keys().fmt(f)
    }
}
