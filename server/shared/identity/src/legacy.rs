//! Functions that have a successor.

use crate::{
    ExpectedClaims, InvalidKeys, KeySource, PrincipalTypeClaim, TokenRules, TokenVerifier,
};

impl TokenVerifier {
    /// Its successor is `open_with`.
    #[doc(hidden)]
    pub fn open(source: KeySource, expected: ExpectedClaims) -> Result<Self, InvalidKeys> {
        Self::open_for(source, expected, PrincipalTypeClaim::Required)
    }

    /// Its successor is `open_with`.
    #[doc(hidden)]
    pub fn open_for(
        source: KeySource,
        expected: ExpectedClaims,
        principal_type: PrincipalTypeClaim,
    ) -> Result<Self, InvalidKeys> {
        Self::open_with(source, expected, TokenRules { principal_type, ..TokenRules::default() })
    }
}
