//! Verifies signatures with a shared secret or with public keys.

use super::algorithms::{Curve, RSA};
use super::jwks;
use super::token::UnverifiedToken;
use super::token_error::TokenError;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::hmac;
use ring::signature::{RsaPublicKeyComponents, UnparsedPublicKey};
use serde_json::{Value, json};
use std::fmt;

/// A shared secret for HS256, which signs and verifies.
pub struct Secret {
    key: hmac::Key,
    /// A second key for verifying, made from the secret together with its file's byte order mark
    /// and carriage return, since other programs may sign without removing them. `None` if it would
    /// equal `key`.
    whole_line: Option<Box<hmac::Key>>,
}

pub(crate) const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Minimum length of a secret, in bytes: the length of the hash, as RFC 7518 requires.
const MIN_SECRET: usize = 32;

impl Secret {
    /// Takes the content of a secret file. A byte order mark and one line end are not part of the
    /// secret.
    pub fn parse(bytes: &[u8]) -> Result<Self, InvalidKeys> {
        let line = bytes.trim_suffix(b"\n");
        if line.len() < MIN_SECRET {
            let length = line.len();
            return Err(InvalidKeys(format!(
                "the secret has {length} bytes; at least {MIN_SECRET} are required"
            )));
        }
        let text = bytes.strip_suffix(b"\r\n").unwrap_or(line);
        let text = text.trim_prefix(BYTE_ORDER_MARK);
        let key = |bytes| hmac::Key::new(hmac::HMAC_SHA256, bytes);
        if text == line || text.len() < MIN_SECRET {
            return Ok(Self { key: key(line), whole_line: None });
        }
        Ok(Self { key: key(text), whole_line: Some(Box::new(key(line))) })
    }

    fn verify(&self, token: &UnverifiedToken<'_>) -> Result<(), TokenError> {
        if token.algorithm != "HS256" {
            return Err(TokenError::Algorithm);
        }
        let mut keys = std::iter::once(&self.key).chain(self.whole_line.as_deref());
        let is_valid = keys.any(|key| hmac::verify(key, token.signed, &token.signature).is_ok());
        if is_valid { Ok(()) } else { Err(TokenError::Signature) }
    }

    /// Returns the HS256 signature of a text.
    #[doc(hidden)]
    pub fn sign(&self, text: &[u8]) -> Vec<u8> {
        hmac::sign(&self.key, text).as_ref().to_vec()
    }

    /// Returns a token with this `typ` header and these claims.
    #[doc(hidden)]
    pub fn sign_token(&self, token_type: &str, claims: &Value) -> String {
        let header = json!({"alg": "HS256", "typ": token_type});
        let encode = |part: &Value| URL_SAFE_NO_PAD.encode(part.to_string());
        let signed = format!("{}.{}", encode(&header), encode(claims));
        let signature = URL_SAFE_NO_PAD.encode(self.sign(signed.as_bytes()));
        format!("{signed}.{signature}")
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret([redacted])")
    }
}

/// Why keys cannot be used. The message contains ids of public keys, but never a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidKeys(pub(crate) String);

impl fmt::Display for InvalidKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl InvalidKeys {
    /// Creates an error that names the file or URL of the keys.
    #[doc(hidden)]
    pub fn at(source: &dyn fmt::Display, reason: &dyn fmt::Display) -> Self {
        Self(format!("{source}: {reason}"))
    }
}

impl std::error::Error for InvalidKeys {}

/// A public key. A token can only choose among the algorithms of the key.
pub(crate) enum PublicKey {
    Rsa {
        components: RsaPublicKeyComponents<Vec<u8>>,
        /// `None` allows all algorithms of RSA.
        algorithm: Option<&'static str>,
    },
    Elliptic {
        curve: &'static Curve,
        point: Vec<u8>,
    },
}

impl PublicKey {
    fn description(&self) -> &'static str {
        match self {
            Self::Rsa { algorithm, .. } => algorithm.unwrap_or("RSA"),
            Self::Elliptic { curve, .. } => curve.name,
        }
    }

    fn verify(&self, token: &UnverifiedToken<'_>) -> Result<(), TokenError> {
        let stated = token.algorithm.as_str();
        let verified = match self {
            Self::Rsa { components, algorithm } if algorithm.is_none_or(|own| own == stated) => {
                let (_, parameters) =
                    RSA.iter().find(|(name, _)| *name == stated).ok_or(TokenError::Algorithm)?;
                components.verify(parameters, token.signed, &token.signature)
            }
            Self::Elliptic { curve, point } if curve.algorithms.contains(&stated) => {
                UnparsedPublicKey::new(curve.verification, point)
                    .verify(token.signed, &token.signature)
            }
            _ => return Err(TokenError::Algorithm),
        };
        verified.map_err(|_| TokenError::Signature)
    }
}

/// How the bytes from a key source are read.
#[derive(Debug, Clone, Copy)]
pub enum KeyFormat {
    /// One shared secret for HS256.
    Secret,
    /// A JSON Web Key Set (RFC 7517) with public keys.
    Jwks,
}

impl KeyFormat {
    pub(crate) fn parse(self, bytes: &[u8]) -> Result<Keys, InvalidKeys> {
        match self {
            Self::Secret => Secret::parse(bytes).map(Keys::Secret),
            Self::Jwks => jwks::parse(bytes).map(Keys::Public),
        }
    }
}

/// The keys that are in force.
pub(crate) enum Keys {
    Secret(Secret),
    /// Public keys with their ids.
    Public(Vec<(String, PublicKey)>),
}

impl Keys {
    /// Verifies a token's signature with the key that its `kid` selects, by the algorithm of that
    /// key.
    pub(crate) fn verify(&self, token: &UnverifiedToken<'_>) -> Result<(), TokenError> {
        let keys = match self {
            Self::Secret(secret) => return secret.verify(token),
            Self::Public(keys) => keys,
        };
        let key_id = token.key_id.as_ref().ok_or(TokenError::KeyId)?;
        let mut result = Err(TokenError::UnknownKey);
        // Keys of different types may share an id.
        for (_, key) in keys.iter().filter(|(id, _)| id == key_id) {
            result = result.or_else(|_| key.verify(token));
        }
        result
    }
}

impl fmt::Debug for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Secret(secret) => secret.fmt(f),
            Self::Public(keys) => {
                f.debug_map().entries(keys.iter().map(|(id, key)| (id, key.description()))).finish()
            }
        }
    }
}
