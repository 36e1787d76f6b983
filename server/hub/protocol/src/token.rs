//! Short-lived tokens that name a user to a single provider.
//!
//! A provider never receives the token of a user, with which it could act as that user everywhere. It receives one of
//! these instead. They are JSON Web Tokens with HS256, so that providers in other languages can verify them with any
//! library.
//!
//! ```
//! use counterpart_hub_protocol::token::{Claims, SigningKey};
//! use std::time::Duration;
//!
//! let key = SigningKey::new(b"the token in the kubeconfig of the provider");
//! let token = key.sign(&Claims::new("ada", "quickstart", None, Duration::from_secs(60)));
//! assert_eq!(key.verify(&token).map(|claims| claims.user), Some("ada".to_owned()));
//! ```

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::hmac;
use serde::{Deserialize, Serialize};
use std::time::{Duration, UNIX_EPOCH};

/// `{"alg":"HS256","typ":"JWT"}` and a dot. No other header is accepted, so a token cannot choose its algorithm.
const HEADER: &str = "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.";

/// The content of a token.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claims {
    #[serde(rename = "sub")]
    pub user: String,
    /// The only provider that may accept the token.
    #[serde(rename = "aud")]
    pub provider: String,
    /// `None` if the request of the user names no workspace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tenant: Option<Tenant>,
    /// Seconds since 1970.
    #[serde(rename = "exp")]
    expires: u64,
}

/// A workspace of an organization, which the user administers.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tenant {
    /// The name of the organization.
    pub org: String,
    /// The name of the workspace within the organization.
    pub workspace: String,
    /// The id of the logical cluster of the workspace.
    pub cluster: String,
}

impl Claims {
    /// Creates claims that are valid from now on.
    pub fn new(user: &str, provider: &str, tenant: Option<Tenant>, lifetime: Duration) -> Self {
        Self { user: user.to_owned(), provider: provider.to_owned(), tenant, expires: now() + lifetime.as_secs() }
    }
}

/// A secret that signs and verifies tokens. `Debug` does not show it.
#[derive(Debug, Clone)]
pub struct SigningKey(hmac::Key);

impl SigningKey {
    pub fn new(secret: &[u8]) -> Self {
        Self(hmac::Key::new(hmac::HMAC_SHA256, secret))
    }

    pub fn sign(&self, claims: &Claims) -> String {
        let signed = format!("{HEADER}{}", URL_SAFE_NO_PAD.encode(serde_json::json!(claims).to_string()));
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(hmac::sign(&self.0, signed.as_bytes())))
    }

    /// Returns `None` if the token is malformed, signed with another key, or expired.
    pub fn verify(&self, token: &str) -> Option<Claims> {
        let (signed, signature) = token.rsplit_once('.')?;
        hmac::verify(&self.0, signed.as_bytes(), &URL_SAFE_NO_PAD.decode(signature).ok()?).ok()?;
        let claims = URL_SAFE_NO_PAD.decode(signed.strip_prefix(HEADER)?).ok()?;
        serde_json::from_slice(&claims).ok().filter(|claims: &Claims| now() < claims.expires)
    }
}

fn now() -> u64 {
    UNIX_EPOCH.elapsed().unwrap_or_default().as_secs()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Deployed providers compare the header byte by byte.
    #[test]
    fn the_encoding_is_stable() {
        let token = "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.\
                     eyJhdWQiOiJxdWlja3N0YXJ0IiwiZXhwIjo0MTAyNDQ0ODAwLCJzdWIiOiJhZGEifQ.\
                     _Ks94bzPURlQQTzis7y55_qIlv5hTYwsEKSGkitJfHI";
        let key = SigningKey::new(b"one");
        assert_eq!(key.sign(&key.verify(token).unwrap()), token);
    }

    #[test]
    fn changed_foreign_and_expired_tokens_are_rejected() {
        let key = SigningKey::new(b"one");
        let claims = Claims::new("ada", "quickstart", None, Duration::from_hours(1));
        let token = key.sign(&claims);
        assert_eq!(key.verify(&token), Some(claims));
        for (index, character) in token.char_indices() {
            let mut changed = token.clone();
            changed.replace_range(index..=index, if character == 'A' { "B" } else { "A" });
            assert_eq!((key.verify(&changed), key.verify(&token[..index])), (None, None), "{index}");
        }
        assert_eq!(SigningKey::new(b"other").verify(&token), None);
        assert_eq!(key.verify(&key.sign(&Claims::new("ada", "quickstart", None, Duration::ZERO))), None);
    }
}
