//! The rules for pages of a saved crate, for `counterpart conform`.

use super::{Owner, Purpose};
use crate::document::errors;
use crate::read::Subject;
use crate::read::openapi::lowering_options;
use crate::settings::Settings;
use crate::{Build, LoadedDocument};

/// The options of a crate that has rules for pages.
#[derive(Debug)]
pub struct SavedPages {
    settings: Settings,
}

impl SavedPages {
    pub fn new(owner: &Owner) -> Result<Self, String> {
        if owner.options.pages.is_empty() {
            return Err(
                "no `[[pages]]` rules found; run `counterpart check` for suggestions".to_owned()
            );
        }
        Ok(Self { settings: owner.options.apply(Build::new("api"), Purpose::Generate)?.settings })
    }

    /// Returns true if the crate's client is tolerant.
    pub fn is_tolerant(&self) -> bool {
        self.settings.is_tolerant
    }

    /// Replaces the model of a document with that of the crate, whose operations have their rules.
    /// A rule may lack `first`, since a server can show that number.
    pub fn apply(&self, document: &mut LoadedDocument) -> Result<(), String> {
        let mut options = lowering_options(&self.settings, Subject::Current);
        options.pages.assumes_first_page = true;

        let contract = {
            let resolver = document.resolver();
            let (lowered, diagnostics) = counterpart_openapi::lower(&resolver, &options);
            let lowered = lowered.ok_or_else(|| errors(&diagnostics, &document.sources))?;
            let faults = [lowered.unknown_selections, lowered.pages.errors].concat();
            if !faults.is_empty() {
                return Err(faults.join("\n"));
            }
            lowered.contract
        };
        document.contract = contract;
        Ok(())
    }
}
