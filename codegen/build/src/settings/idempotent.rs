//! Operations that the user declares idempotent.

use counterpart_emit::Sides;

use super::{Settings, UsageError, without_effect};
use crate::build::Build;

impl Build {
    /// Marks an operation as safe to send twice, such as a query that uses `POST`. Clients then
    /// retry it like a `PUT`.
    ///
    /// Pass an `operationId` or a generated method name, optionally with `*` wildcards: `list_*`.
    /// It's an error if the name doesn't match any operation in the document.
    #[must_use]
    pub fn idempotent(mut self, name: impl Into<String>) -> Self {
        self.settings.idempotent.push(name.into());
        self
    }
}

pub(super) fn check_options(settings: &Settings) -> Result<(), UsageError> {
    if settings.sides == Sides::Server && !settings.idempotent.is_empty() {
        return Err(without_effect("idempotent", &"servers"));
    }
    Ok(())
}
