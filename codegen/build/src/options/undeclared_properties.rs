//! The `keep-undeclared-properties` option.

use counterpart_emit::Sides;

use super::{UsageError, without_effect};
use crate::build::Build;
use crate::language::Language;

pub(crate) const KEY: &str = "keep-undeclared-properties";

impl Build {
    /// Keeps properties that the document doesn't declare, so that a client can fetch an object,
    /// modify it and send it back without erasing them. Requires [`Sides::Client`].
    ///
    /// Every struct gets an `additional` map, unless its schema sets `additionalProperties`. If a
    /// property already has that name, the map is called `additional_properties`.
    ///
    /// XML can't represent these properties. Undeclared elements are still dropped, and a call that
    /// sends XML fails unless the maps are empty.
    #[must_use]
    pub fn keep_undeclared_properties(mut self) -> Self {
        self.keeps_undeclared = true;
        self
    }
}

pub(super) fn check_options(build: &Build, language: Language) -> Result<(), UsageError> {
    if !build.keeps_undeclared {
        Ok(())
    } else if language != Language::OpenApi {
        Err(without_effect(KEY, &language))
    } else if build.is_for_progenitor() {
        Err(without_effect(KEY, &"progenitor-style clients"))
    } else if build.sides != Sides::Client {
        Err(UsageError(format!(
            "`{KEY}` is only for client-only crates, because a server would accept any property \
             from its callers; set `only = \"client\"`, or remove the key"
        )))
    } else {
        Ok(())
    }
}
