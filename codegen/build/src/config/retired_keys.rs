//! Keys of `counterpart.toml` that have no effect. They still parse, because `diff` reads the file
//! at old revisions.
//!
//! In 0.1, `interface` chose among five shapes of generated code. A crate that relied on an earlier
//! shape also behaves differently on the wire, which the compiler can't report, so its owner is
//! sent to the changelog. The four other keys turned on behavior that every crate has.

use std::path::Path;

use serde::{Deserialize, Serialize};

use super::{Config, FILE};
use crate::Language;

/// A value of the key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum InterfaceName {
    Legacy,
    V1,
    V2,
    V3,
    V4,
}

impl Config {
    /// Fails if the key selected other code for `language` than is generated now. `folder` is the
    /// crate's directory.
    pub fn check_interface(&self, language: Language, folder: &Path) -> Result<(), String> {
        let name = match self.interface.filter(|_| self.has_own_client()) {
            None | Some(InterfaceName::V4) => return Ok(()),
            Some(InterfaceName::V2 | InterfaceName::V3) if language == Language::Crd => {
                return Ok(());
            }
            Some(InterfaceName::Legacy) => "legacy",
            Some(InterfaceName::V1) => "v1",
            Some(InterfaceName::V2) => "v2",
            Some(InterfaceName::V3) => "v3",
        };
        Err(format!(
            "the `{name}` interface no longer exists, so nothing was written\n  \
             help: read \"Upgrading to 0.2.0\" in Counterpart's `CHANGELOG.md`, since the compiler \
             can't report every change\n  \
             help: then remove `interface` from `{}`",
            folder.join(FILE).display()
        ))
    }
}
