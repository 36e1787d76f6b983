//! What a server demands of tokens, besides issuer and audience.

use crate::claims::PrincipalTypeClaim;
use crate::required_claim::RequiredClaim;

/// The default size of a header section. Tokens that list groups exceed 10 KiB.
const MAX_LENGTH: usize = 16 << 10;

/// Further rules for [`TokenVerifier::open_with`](crate::TokenVerifier::open_with).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct TokenRules {
    pub principal_type: PrincipalTypeClaim,
    /// Other values of `iss` that name the same issuer, as `accounts.google.com` does.
    pub issuer_aliases: Vec<String>,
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
            token_type: TokenType::default(),
            subjects: SubjectForm::default(),
            required_claims: Vec::new(),
            max_length: MAX_LENGTH,
        }
    }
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

    /// Raises [`max_length`](Self::max_length), so that any token fits which a header section of
    /// this size can contain.
    #[must_use]
    pub fn for_header_bytes(self, bytes: usize) -> Self {
        Self { max_length: self.max_length.max(bytes), ..self }
    }
}
