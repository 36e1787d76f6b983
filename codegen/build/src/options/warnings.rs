//! Turns individual warnings off and on.

use counterpart_diagnostic::{Code, codes};

use super::UsageError;
use crate::build::Build;

impl Build {
    /// Silences warnings and unsupported-feature diagnostics with the given code. Errors and
    /// skipped parts are always reported.
    ///
    /// ```no_run
    /// use counterpart_build::Build;
    ///
    /// Build::new("openapi.yaml").accept("CP2901").compile();
    /// ```
    #[doc(alias = "allow")]
    #[must_use]
    pub fn accept(mut self, code: impl Into<String>) -> Self {
        self.accepted.push(code.into());
        self
    }

    /// Enables a warning that is off by default, because it applies to valid documents and would
    /// make them fail `check --fail-on-warnings`.
    #[doc(hidden)]
    #[must_use]
    pub fn advise(mut self, code: &'static Code) -> Self {
        self.advice.push(code);
        self
    }
}

pub(crate) fn accepted_codes(build: &Build) -> Result<Vec<&'static Code>, UsageError> {
    let find = |id: &String| {
        codes::find(id).ok_or_else(|| {
            UsageError(format!(
                "unknown diagnostic code `{id}` in `accept`; run `counterpart explain` to list \
                 all codes"
            ))
        })
    };
    let mut accepted = build.accepted.iter().map(find).collect::<Result<Vec<_>, _>>()?;

    // Up to 0.1.6, `/users/:id` was reported as an unused parameter.
    if accepted.contains(&codes::operation::PATH_UNUSED) {
        accepted.push(codes::operation::PATH_COLON);
    }
    Ok(accepted)
}
