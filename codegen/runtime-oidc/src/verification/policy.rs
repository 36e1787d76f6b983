//! What a server demands of a token besides its signature.

use super::rejection::Rejection;
use super::required_claim::RequiredClaim;
use super::token_error::TokenError;
use serde_json::{Map, Value};
use std::time::{SystemTime, UNIX_EPOCH};

/// Tolerated difference between the clocks of issuer and server, in seconds.
pub const LEEWAY: f64 = 30.0;
/// The default size of a header section. Tokens that list groups exceed 10 KiB.
pub const MAX_LENGTH: usize = 16 << 10;
/// Maximum length of a subject, in bytes.
pub const MAX_SUBJECT: usize = 1024;
/// The last second of the year 9999. Larger values are not times but mistakes.
const LAST_SECOND: f64 = 253_402_300_799.0;

/// The rules that a token must follow.
#[derive(Debug, Clone)]
pub struct Policy {
    pub issuer: String,
    /// Other values of `iss` that name the same issuer.
    pub issuer_aliases: Vec<String>,
    pub audience: String,
    /// Other values of `aud` that name the same service.
    pub audience_aliases: Vec<String>,
    /// Whether `client_id` stands in for `aud` in a token that has no `aud`.
    pub client_id_as_audience: bool,
    pub token_type: TokenType,
    pub required_claims: Vec<RequiredClaim>,
    /// Maximum length of a token, in bytes.
    pub max_length: usize,
}

/// The values of the header `typ` that are accepted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum TokenType {
    /// `JWT`, `at+jwt`, or none. An ID token with the right audience passes too.
    #[default]
    Any,
    /// Only `at+jwt` (RFC 9068).
    AccessToken,
}

impl Policy {
    /// Creates a policy without any optional rule.
    pub fn new(issuer: impl Into<String>, audience: impl Into<String>) -> Self {
        Self {
            issuer: issuer.into(),
            issuer_aliases: Vec::new(),
            audience: audience.into(),
            audience_aliases: Vec::new(),
            client_id_as_audience: false,
            token_type: TokenType::Any,
            required_claims: Vec::new(),
            max_length: MAX_LENGTH,
        }
    }

    /// Checks the times, the issuer and the audience. The signature must have been verified before,
    /// since a rejection quotes the claims.
    pub(crate) fn check_registered_claims(
        &self,
        claims: &Map<String, Value>,
        now: SystemTime,
    ) -> Result<(), Rejection> {
        let now = now.duration_since(UNIX_EPOCH).map_or(0.0, |since| since.as_secs_f64());
        check_times(claims, now)?;
        self.check_issuer(claims)
            .map_err(|error| Rejection::mismatch(error, claims.get("iss"), &self.issuer))?;

        let client_id = claims.get("client_id").filter(|_| self.client_id_as_audience);
        // Only `aud` may be a list.
        let audience = claims.get("aud").or(client_id.filter(|id| id.is_string()));
        let accepted =
            std::iter::once(&self.audience).chain(&self.audience_aliases).map(String::as_str);
        check_audience(audience, accepted.clone()).map_err(|error| {
            Rejection::mismatch(error, audience, &accepted.collect::<Vec<_>>().join(" or "))
        })
    }

    pub(crate) fn check_issuer(&self, claims: &Map<String, Value>) -> Result<(), TokenError> {
        let issuer = string_claim(claims, "iss")?;
        let mut accepted = std::iter::once(&self.issuer).chain(&self.issuer_aliases);
        if accepted.any(|own| own == issuer) { Ok(()) } else { Err(TokenError::Issuer) }
    }
}

fn check_audience<'a>(
    claim: Option<&Value>,
    mut accepted: impl Iterator<Item = &'a str>,
) -> Result<(), TokenError> {
    let claim = claim.ok_or(TokenError::Claim("aud"))?;
    let audiences = claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice);
    let audiences: Option<Vec<_>> = audiences.iter().map(Value::as_str).collect();
    let audiences = audiences.ok_or(TokenError::Claim("aud"))?;
    if accepted.any(|own| audiences.contains(&own)) { Ok(()) } else { Err(TokenError::Audience) }
}

fn check_times(claims: &Map<String, Value>, now: f64) -> Result<(), TokenError> {
    let expires = time_claim(claims, "exp")?.ok_or(TokenError::Claim("exp"))?;
    let starts = time_claim(claims, "nbf")?.unwrap_or_default();
    if now >= expires + LEEWAY {
        return Err(TokenError::Expired);
    }
    if now + LEEWAY < starts { Err(TokenError::NotYetValid) } else { Ok(()) }
}

/// Reads a time in seconds since 1970, with or without a fraction. A missing claim is `None`; any
/// other type is an error.
fn time_claim(claims: &Map<String, Value>, name: &'static str) -> Result<Option<f64>, TokenError> {
    let Some(value) = claims.get(name) else { return Ok(None) };
    let seconds = value.as_f64().filter(|seconds| (0.0..=LAST_SECOND).contains(seconds));
    seconds.map(Some).ok_or(TokenError::Claim(name))
}

/// Returns a claim that must be a string.
pub fn string_claim<'c>(
    claims: &'c Map<String, Value>,
    name: &'static str,
) -> Result<&'c str, TokenError> {
    claims.get(name).and_then(Value::as_str).ok_or(TokenError::Claim(name))
}
