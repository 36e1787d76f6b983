//! Silences individual warnings.

use counterpart_diagnostic::{Code, codes};

use super::{Settings, UsageError};
use crate::build::Build;

impl Build {
    /// Silences warnings and unsupported-feature diagnostics with the given code. Skipped parts
    /// are always reported, and so are errors, unless `counterpart explain` says otherwise.
    ///
    /// ```no_run
    /// use counterpart_build::Build;
    ///
    /// Build::new("openapi.yaml").accept("CP2901").compile();
    /// ```
    #[doc(alias = "allow")]
    #[must_use]
    pub fn accept(mut self, code: impl Into<String>) -> Self {
        self.settings.accepted.push(code.into());
        self
    }
}

impl Settings {
    pub(crate) fn accepts(&self, code: &Code) -> bool {
        self.accepted.iter().any(|id| id.eq_ignore_ascii_case(code.id))
    }
}

pub(crate) fn accepted_codes(settings: &Settings) -> Result<Vec<&'static Code>, UsageError> {
    let find = |id: &String| {
        codes::find(id).ok_or_else(|| {
            UsageError(format!(
                "unknown diagnostic code `{id}` in `accept`; run `counterpart explain` to list \
                 all codes"
            ))
        })
    };
    let mut accepted = settings.accepted.iter().map(find).collect::<Result<Vec<_>, _>>()?;

    // A stored `accept` list may name this code for a path such as `/users/:id`.
    if accepted.contains(&codes::operation::PATH_UNUSED) {
        accepted.push(codes::operation::PATH_COLON);
    }
    Ok(accepted)
}
