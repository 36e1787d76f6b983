//! What a server demands of tokens, besides issuer and audience.

use crate::claims::{ExpectedClaims, PrincipalTypeClaim};
use counterpart_oidc::verification::{MAX_LENGTH, Policy, RequiredClaim, TokenType};

/// Further rules for [`TokenVerifier::open_with`](crate::TokenVerifier::open_with).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct TokenRules {
    pub principal_type: PrincipalTypeClaim,
    /// Other values of `iss` that name the same issuer, as `accounts.google.com` does.
    pub issuer_aliases: Vec<String>,
    /// Whether a token without `aud` passes if its `client_id` equals the audience, as Amazon
    /// Cognito's access tokens need.
    pub client_id_as_audience: bool,
    pub token_type: TokenType,
    pub subjects: SubjectForm,
    /// A bearer token must have all of these.
    pub required_claims: Vec<RequiredClaim>,
    /// Maximum length of a token, in bytes. The default is 16 KiB.
    pub max_length: usize,
}

impl Default for TokenRules {
    fn default() -> Self {
        Self {
            principal_type: PrincipalTypeClaim::default(),
            issuer_aliases: Vec::new(),
            client_id_as_audience: false,
            token_type: TokenType::default(),
            subjects: SubjectForm::default(),
            required_claims: Vec::new(),
            max_length: MAX_LENGTH,
        }
    }
}

/// How the claim `sub` becomes the subject of the caller.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum SubjectForm {
    #[default]
    Unchanged,
    /// Through [`encode_subject`](crate::encode_subject), for use in relationships.
    Encoded,
}

impl TokenRules {
    /// Accepts the ordinary tokens of identity providers, and gives each caller an id for
    /// relationships.
    pub fn for_relationships() -> Self {
        Self {
            principal_type: PrincipalTypeClaim::optional(None),
            subjects: SubjectForm::Encoded,
            ..Self::default()
        }
    }

    /// Raises [`max_length`](Self::max_length), so that any token fits which a header section of
    /// this size can contain.
    #[must_use]
    pub fn for_header_bytes(self, bytes: usize) -> Self {
        Self { max_length: self.max_length.max(bytes), ..self }
    }

    /// Returns the rules that the verifier checks itself. The others select the caller.
    pub(crate) fn policy(&self, expected: ExpectedClaims) -> Policy {
        Policy {
            issuer: expected.issuer,
            issuer_aliases: self.issuer_aliases.clone(),
            audience: expected.audience,
            audience_aliases: Vec::new(),
            client_id_as_audience: self.client_id_as_audience,
            token_type: self.token_type,
            required_claims: self.required_claims.clone(),
            max_length: self.max_length,
        }
    }
}
