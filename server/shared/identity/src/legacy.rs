//! Functions that have a successor. See `docs/upgrading.md`.

use crate::{
    ExpectedClaims, InvalidKeys, KeySource, PrincipalTypeClaim, TokenRules, TokenVerifier,
};

impl TokenVerifier {
    #[doc(hidden)]
    pub fn open(source: KeySource, expected: ExpectedClaims) -> Result<Self, InvalidKeys> {
        Self::open_for(source, expected, PrincipalTypeClaim::Required)
    }

    #[doc(hidden)]
    pub fn open_for(
        source: KeySource,
        expected: ExpectedClaims,
        principal_type: PrincipalTypeClaim,
    ) -> Result<Self, InvalidKeys> {
        Self::open_with(source, expected, TokenRules { principal_type, ..TokenRules::default() })
    }
}
