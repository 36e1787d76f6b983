//! The rules for pages of a saved crate, for `counterpart conform`.

use std::path::{Path, PathBuf};

use counterpart_model::interface::Difference;
use counterpart_openapi::{Settings, lower_with_options};

use super::{Config, FILE, with_options};
use crate::document::{errors, lowering_options};
use crate::{Build, LoadedDocument};

/// The options of a crate that has rules for pages.
#[derive(Debug)]
pub struct SavedPages {
    /// The crate's document, if the options name one.
    pub document: Option<PathBuf>,
    pub overlays: Vec<PathBuf>,
    build: Build,
}

impl SavedPages {
    /// Reads a `counterpart.toml`, or the one in a folder.
    pub fn read(path: &Path) -> Result<Self, String> {
        let file = if path.is_dir() { path.join(FILE) } else { path.to_owned() };
        let located = |error: String| format!("{}: {error}", file.display());
        let text = std::fs::read_to_string(&file).map_err(|error| located(error.to_string()))?;
        let saved = Config::parse(&text).map_err(located)?;
        if saved.pages.is_empty() {
            let reason = "it has no `[[pages]]`; `counterpart check` suggests rules";
            return Err(located(reason.to_owned()));
        }

        let folder = file.parent().unwrap_or(Path::new(""));
        Ok(Self {
            document: saved.document.in_folder(folder).into_iter().next(),
            overlays: saved.overlay.in_folder(folder),
            build: with_options(Build::new("api"), &saved).map_err(located)?,
        })
    }

    /// Returns true if the crate's client is tolerant.
    pub fn is_tolerant(&self) -> bool {
        self.build.is_tolerant
    }

    /// Replaces the model of a document with that of the crate, whose operations have their rules.
    /// A rule may lack `first`, since a server can show that number.
    pub fn apply(&self, document: &mut LoadedDocument) -> Result<(), String> {
        let mut options = lowering_options(&self.build);
        options.differences.remove(&Difference::RequiredFirstPage);
        options.pages.clone_from(&self.build.pages);
        let settings = Settings { name: self.build.contract_name(), version: None };

        let contract = {
            let resolver = document.resolver();
            let (lowered, diagnostics) = lower_with_options(&resolver, &settings, &options);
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
