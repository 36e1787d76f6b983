//! Short-lived tokens that name a user to a single provider.
//!
//! A provider never receives the token of a user, with which it could act as that user everywhere.
//! It receives one of these instead. They are JSON Web Tokens with HS256, so that providers in
//! other languages can verify them with any library.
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
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use serde::{Deserialize, Serialize};
use std::time::{Duration, UNIX_EPOCH};

/// `{"alg":"HS256","typ":"JWT"}` and a dot. No other header is accepted, so a token cannot choose
/// its algorithm.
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

/// A workspace of an organization, in which the user may use the provider.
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
        Self {
            user: user.to_owned(),
            provider: provider.to_owned(),
            tenant,
            expires: now() + lifetime.as_secs(),
        }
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
        let signed =
            format!("{HEADER}{}", URL_SAFE_NO_PAD.encode(serde_json::json!(claims).to_string()));
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(hmac::sign(&self.0, signed.as_bytes())))
    }

    /// Returns `None` if the token is malformed, signed with another key, or expired.
    pub fn verify(&self, token: &str) -> Option<Claims> {
        let (signed, signature) = token.rsplit_once('.')?;
        hmac::verify(&self.0, signed.as_bytes(), &URL_SAFE_NO_PAD.decode(signature).ok()?).ok()?;
        let claims = URL_SAFE_NO_PAD.decode(signed.strip_prefix(HEADER)?).ok()?;
        serde_json::from_slice(&claims).ok().filter(|claims: &Claims| now() < claims.expires)
    }

    /// Encrypts something that the holder of a token has to carry but must not read. The result is
    /// base64url, and only [opens](Self::open) together with the same token. Returns `None` if the
    /// system has no random numbers.
    pub fn seal(&self, content: &[u8], token: &str) -> Option<String> {
        let mut nonce = [0; NONCE_LEN];
        let mut sealed = content.to_vec();
        SystemRandom::new().fill(&mut nonce).ok()?;
        self.cipher()?
            .seal_in_place_append_tag(
                Nonce::assume_unique_for_key(nonce),
                Aad::from(token),
                &mut sealed,
            )
            .ok()?;
        sealed.extend(nonce);
        Some(URL_SAFE_NO_PAD.encode(sealed))
    }

    /// Returns `None` if the text was changed, or [sealed](Self::seal) with another key or for
    /// another token.
    pub fn open(&self, sealed: &str, token: &str) -> Option<Vec<u8>> {
        let mut bytes = URL_SAFE_NO_PAD.decode(sealed).ok()?;
        let (content, nonce) = bytes.split_last_chunk_mut::<NONCE_LEN>()?;
        let content = self
            .cipher()?
            .open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::from(token), content)
            .ok()?;
        Some(content.to_vec())
    }

    /// No signature reveals this key, because every signed text begins with [`HEADER`].
    fn cipher(&self) -> Option<LessSafeKey> {
        let key = hmac::sign(&self.0, b"the key of sealed content");
        UnboundKey::new(&CHACHA20_POLY1305, key.as_ref()).ok().map(LessSafeKey::new)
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
    fn sealed_content_only_opens_unchanged_with_its_key_and_token() {
        let key = SigningKey::new(b"one");
        let sealed = key.seal(b"staff", "token").unwrap();
        assert_eq!(key.open(&sealed, "token").unwrap(), b"staff");
        assert_ne!(key.seal(b"staff", "token").unwrap(), sealed);
        assert!(!URL_SAFE_NO_PAD.decode(&sealed).unwrap().windows(5).any(|part| part == b"staff"));
        assert_eq!(
            (key.open(&sealed, "other"), SigningKey::new(b"other").open(&sealed, "token")),
            (None, None)
        );
        for (index, character) in sealed.char_indices() {
            let mut changed = sealed.clone();
            changed.replace_range(index..=index, if character == 'A' { "B" } else { "A" });
            assert_eq!(
                (key.open(&changed, "token"), key.open(&sealed[..index], "token")),
                (None, None),
                "{index}"
            );
        }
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
            assert_eq!(
                (key.verify(&changed), key.verify(&token[..index])),
                (None, None),
                "{index}"
            );
        }
        assert_eq!(SigningKey::new(b"other").verify(&token), None);
        assert_eq!(
            key.verify(&key.sign(&Claims::new("ada", "quickstart", None, Duration::ZERO))),
            None
        );
    }
}
