//! Authenticates callers by JSON Web Token. Every system of this repository can use it.
//!
//! [`TokenVerifier`] turns the bearer token of a request into a
//! [`Caller`](counterpart::server::Caller), or into a reason for the log. Its keys are one shared
//! secret (HS256) or a set of public keys (RSA, P-256, P-384, Ed25519), from a file or from an
//! OpenID Connect issuer. [`TokenVerifier::watch`] loads them again, so keys are rotated without a
//! restart.
//!
//! Tokens are read more strictly than RFC 7519 demands, because lenient readers are how tokens get
//! forged:
//!
//! - The key decides on the algorithm. The `alg` header only has to agree with it.
//! - Base64url has exactly one spelling for the same bytes, and no JSON object may contain a name
//!   twice.
//! - A header with `crit` is rejected, since no extension is supported.
//! - `iss`, `aud`, `sub` and `exp` are required and have to be of the right type. So is
//!   `principal_type`, unless [`PrincipalTypeClaim`] makes it optional.
//!
//! A system implements its generated `Authenticator` trait in a few lines:
//!
//! ```
//! use counterpart::server::{Caller, Token, Unauthenticated};
//! use counterpart_identity::TokenVerifier;
//!
//! struct BearerAuthenticator(TokenVerifier);
//!
//! impl BearerAuthenticator {
//!     // In a real system this is the method of the generated trait.
//!     async fn authenticate(&self, bearer: Option<Token>) -> Result<Caller, Unauthenticated> {
//!         Ok(self.0.verify_request(bearer.as_ref()).await?.caller)
//!     }
//! }
//! ```
//!
//! [`mint`] makes tokens for development and tests.

mod algorithms;
mod claims;
#[cfg(feature = "discovery")]
mod discovery;
mod early_reload;
#[cfg(feature = "flags")]
pub mod flags;
mod json;
mod jwks;
mod keys;
mod legacy;
mod mint;
mod required_claim;
mod rules;
mod subject;
mod token;
mod token_error;
mod unverified;
mod verifier;

#[cfg(test)]
mod tests;

pub use self::claims::{ExpectedClaims, LEEWAY, PrincipalType, PrincipalTypeClaim, is_subject};
pub use self::keys::{InvalidKeys, Secret};
pub use self::mint::{Grant, mint};
pub use self::required_claim::RequiredClaim;
pub use self::rules::{SubjectForm, TokenRules, TokenType};
pub use self::subject::{decode_subject, encode_subject};
pub use self::token_error::TokenError;
pub use self::unverified::unverified_claims;
pub use self::verifier::{KeySource, Reload, TokenVerifier, VerifiedToken};
