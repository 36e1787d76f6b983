//! Operations that the user declares idempotent.

use counterpart_emit::Sides;

use crate::build::Build;
use crate::usage::{UsageError, without_effect};

impl Build {
    /// Declares that the server can receive a request twice without harm, as for a query that is
    /// sent with `POST`. A client then repeats it like a `PUT`.
    ///
    /// The name is an `operationId` or the name of a generated method, in which `*` stands for any
    /// text: `list_*`. A name that matches no operation of the document is an error.
    #[must_use]
    pub fn idempotent(mut self, name: impl Into<String>) -> Self {
        self.idempotent.push(name.into());
        self
    }
}

pub(crate) fn check_options(build: &Build) -> Result<(), UsageError> {
    if build.sides == Sides::Server && !build.idempotent.is_empty() {
        return Err(without_effect("idempotent", &"servers"));
    }
    Ok(())
}
