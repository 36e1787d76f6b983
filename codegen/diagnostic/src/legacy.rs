//! Earlier names of renamed items, which keep older programs compiling. See `docs/upgrading.md`.

use crate::{Code, Diagnostic, Severity};

#[allow(non_upper_case_globals, reason = "constants take the place of variants, also in patterns")]
impl Severity {
    #[doc(hidden)]
    #[deprecated = "use `Skipped`"]
    pub const Refusal: Self = Self::Skipped;
    #[doc(hidden)]
    #[deprecated = "use `Unsupported`"]
    pub const Loss: Self = Self::Unsupported;
}

impl Diagnostic {
    #[doc(hidden)]
    #[deprecated = "use `skipped`"]
    pub fn refusal(code: &'static Code, message: impl Into<String>) -> Self {
        Self::skipped(code, message)
    }

    #[doc(hidden)]
    #[deprecated = "use `unsupported`"]
    pub fn loss(code: &'static Code, message: impl Into<String>) -> Self {
        Self::unsupported(code, message)
    }
}
