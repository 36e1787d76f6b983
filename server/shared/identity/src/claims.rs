//! Checks the claims of a token and reads the caller from them.

use crate::rules::{SubjectForm, TokenRules};
use crate::subject::encode_subject;
use crate::token_error::TokenError;
use counterpart::server::Caller;
use serde_json::{Map, Value};
use std::time::{SystemTime, UNIX_EPOCH};

/// Tolerated difference between the clocks of issuer and server, in seconds.
pub const LEEWAY: f64 = 30.0;
/// The last second of the year 9999. Larger values are not times but mistakes.
const LAST_SECOND: f64 = 253_402_300_799.0;
/// Maximum length of a subject, in bytes.
const MAX_SUBJECT: usize = 1024;

/// The claim `principal_type`: whether a person or a program calls.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PrincipalType {
    User,
    ServiceIdentity,
}

impl PrincipalType {
    pub const ALL: [Self; 2] = [Self::User, Self::ServiceIdentity];

    /// The name in tokens, which is also the object type of the subject in relationships.
    pub fn name(self) -> &'static str {
        match self {
            Self::User => "user",
            Self::ServiceIdentity => "service_identity",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|own| own.name() == name)
    }
}

/// The claim that holds the [`PrincipalType`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum PrincipalTypeClaim {
    /// Every token must have the claim `principal_type`.
    #[default]
    Required,
    /// Tokens without the claim of this name belong to users. Common identity providers do not have
    /// such a claim. Their subjects, such as e-mail addresses, may consist of any visible ASCII
    /// characters.
    Optional(String),
}

impl PrincipalTypeClaim {
    /// An optional claim, by default `principal_type`.
    pub fn optional(name: Option<String>) -> Self {
        Self::Optional(name.unwrap_or_else(|| "principal_type".to_owned()))
    }

    fn allows_subject(&self, subject: &str) -> bool {
        match self {
            Self::Required => is_subject(subject),
            Self::Optional(_) => {
                (1..=MAX_SUBJECT).contains(&subject.len())
                    && subject.bytes().all(|byte| byte.is_ascii_graphic())
            }
        }
    }

    fn read(&self, claims: &Map<String, Value>) -> Result<PrincipalType, TokenError> {
        match self {
            Self::Required => {
                let claim = string_claim(claims, "principal_type")?;
                PrincipalType::from_name(claim).ok_or(TokenError::Claim("principal_type"))
            }
            Self::Optional(name) => claims.get(name).map_or(Ok(PrincipalType::User), |claim| {
                claim.as_str().and_then(PrincipalType::from_name).ok_or(TokenError::PrincipalType)
            }),
        }
    }
}

/// Issuer and audience that a token must have to be accepted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExpectedClaims {
    /// Must equal the claim `iss`.
    pub issuer: String,
    /// Must equal the claim `aud`, or be one of its items.
    pub audience: String,
}

impl ExpectedClaims {
    /// Returns the caller that the claims describe. The signature must have been verified before.
    pub(crate) fn caller(
        &self,
        claims: &Map<String, Value>,
        rules: &TokenRules,
        now: SystemTime,
    ) -> Result<Caller, TokenError> {
        let now = now.duration_since(UNIX_EPOCH).map_or(0.0, |since| since.as_secs_f64());
        check_times(claims, now)?;
        let issuer = string_claim(claims, "iss")?;
        if issuer != self.issuer && !rules.issuer_aliases.iter().any(|alias| alias == issuer) {
            return Err(TokenError::Issuer);
        }
        self.check_audience(claims)?;
        let kind = rules.principal_type.read(claims)?;
        let subject = string_claim(claims, "sub")?;
        let subject = match rules.subjects {
            SubjectForm::Unchanged => {
                rules.principal_type.allows_subject(subject).then(|| subject.to_owned())
            }
            SubjectForm::Encoded => encode_subject(subject),
        };
        Ok(Caller::new(kind.name(), subject.ok_or(TokenError::Claim("sub"))?))
    }

    fn check_audience(&self, claims: &Map<String, Value>) -> Result<(), TokenError> {
        let claim = claims.get("aud").ok_or(TokenError::Claim("aud"))?;
        let audiences = claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice);
        let audiences: Option<Vec<_>> = audiences.iter().map(Value::as_str).collect();
        let matches = audiences.ok_or(TokenError::Claim("aud"))?.contains(&&*self.audience);
        if matches { Ok(()) } else { Err(TokenError::Audience) }
    }
}

/// Whether a subject can be used as an object id in relationships: no wildcard, no separator, 1 to
/// 1,024 characters.
pub fn is_subject(subject: &str) -> bool {
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"/_|=+-".contains(&byte);
    (1..=MAX_SUBJECT).contains(&subject.len()) && subject.bytes().all(allowed)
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

fn string_claim<'c>(
    claims: &'c Map<String, Value>,
    name: &'static str,
) -> Result<&'c str, TokenError> {
    claims.get(name).and_then(Value::as_str).ok_or(TokenError::Claim(name))
}
