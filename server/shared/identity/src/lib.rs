//! Authenticates callers by JSON Web Token. Every system of this repository can use it.
//!
//! [`TokenVerifier`] turns the bearer token of a request into a
//! [`Caller`](counterpart::server::Caller), or into a reason for the log. Its keys are one shared
//! secret (HS256) or a set of public keys (RSA, P-256, P-384, Ed25519), from a file or from an
//! OpenID Connect issuer. [`TokenVerifier::watch`] loads them again, so keys are rotated without a
//! restart.
//!
//! The `counterpart-oidc` crate verifies the tokens, and its documentation lists the rules. This
//! crate adds key files, subject IDs for relationships, and the `principal_type` claim, which is
//! required unless [`PrincipalTypeClaim`] makes it optional.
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

mod claims;
#[cfg(feature = "flags")]
pub mod flags;
mod key_source;
mod mint;
mod rules;
mod subject;
mod verifier;

#[cfg(test)]
mod tests;

#[doc(inline)]
pub use counterpart_oidc::verification::{
    InvalidKeys, LEEWAY, Reload, RequiredClaim, Secret, TokenError, TokenType, VerifiedToken,
    unverified_claims,
};

pub use self::claims::{ExpectedClaims, PrincipalType, PrincipalTypeClaim, is_subject};
pub use self::key_source::KeySource;
pub use self::mint::{Grant, mint};
pub use self::rules::{SubjectForm, TokenRules};
pub use self::subject::{decode_subject, encode_subject};
pub use self::verifier::TokenVerifier;
