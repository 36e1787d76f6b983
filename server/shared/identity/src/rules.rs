//! What a server demands of tokens, besides issuer and audience.

use crate::claims::PrincipalTypeClaim;

/// Further rules for [`TokenVerifier::open_with`](crate::TokenVerifier::open_with).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct TokenRules {
    pub principal_type: PrincipalTypeClaim,
    /// Other values of `iss` that name the same issuer, as `accounts.google.com` does.
    pub issuer_aliases: Vec<String>,
    pub token_type: TokenType,
    pub subjects: SubjectForm,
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
}
