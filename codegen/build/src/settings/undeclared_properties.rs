//! The `keep-undeclared-properties` option.

use counterpart_emit::{Sides, Undeclared};

use super::{Settings, UsageError, without_effect};
use crate::build::Build;
use crate::read::Language;

pub(crate) const KEY: &str = "keep-undeclared-properties";

impl Build {
    /// Keeps undeclared properties in every struct, as if an absent `additionalProperties` were
    /// `true`. Requires [`Sides::Client`].
    ///
    /// By default, a client-only crate keeps them for the schemas that are used in both requests
    /// and responses, so that sending a fetched object back doesn't erase them.
    #[must_use]
    pub fn keep_undeclared_properties(mut self) -> Self {
        self.settings.keeps_undeclared = Some(true);
        self
    }

    /// Drops undeclared properties even in the objects that a client sends back. A server can only
    /// reuse such types with this option.
    #[must_use]
    pub fn drop_undeclared_properties(mut self) -> Self {
        self.settings.keeps_undeclared = Some(false);
        self
    }
}

impl Settings {
    pub(crate) fn undeclared(&self) -> Undeclared {
        match self.keeps_undeclared {
            Some(true) => Undeclared::KeptEverywhere,
            None if self.sides == Sides::Client && !self.only_types => Undeclared::KeptInRoundTrips,
            _ => Undeclared::Dropped,
        }
    }

    pub(crate) fn keeps_all_undeclared(&self) -> bool {
        self.undeclared() == Undeclared::KeptEverywhere
    }
}

pub(super) fn check_options(settings: &Settings, language: Language) -> Result<(), UsageError> {
    if !settings.keeps_all_undeclared() {
        Ok(())
    } else if language != Language::OpenApi {
        Err(without_effect(KEY, &language))
    } else if settings.is_for_progenitor() {
        Err(without_effect(KEY, &"progenitor-style clients"))
    } else if settings.sides != Sides::Client {
        Err(UsageError(format!(
            "`{KEY}` is only for client-only crates, because a server would accept any property \
             from its callers; set `only = \"client\"`, or remove the key"
        )))
    } else {
        Ok(())
    }
}
