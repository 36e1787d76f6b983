//! `counterpart.toml`: the choices of the first `counterpart generate`, kept in the crate's folder for later runs.

use std::path::Path;

use serde::{Deserialize, Serialize};

use crate::arguments::{ClientInterface, EnumKind, InterfaceName, Side};
use crate::runtime::RuntimeSource;

pub(crate) const FILE: &str = "counterpart.toml";

/// Content of the file. Paths are relative to it.
#[derive(Debug, Default, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Config {
    pub(crate) document: Option<String>,
    pub(crate) name: Option<String>,
    pub(crate) only: Option<Side>,
    pub(crate) client: Option<ClientInterface>,
    pub(crate) enums: Option<EnumKind>,
    pub(crate) interface: Option<InterfaceName>,
    pub(crate) runtime: Option<RuntimeSource>,
}

impl Config {
    /// Reads the file in a folder; `None` if there is none.
    pub(crate) fn read(folder: &Path) -> Result<Option<Self>, String> {
        let path = folder.join(FILE);
        match std::fs::read_to_string(&path) {
            Ok(text) => toml::from_str(&text).map(Some).map_err(|error| format!("{}: {error}", path.display())),
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(format!("{}: {error}", path.display())),
        }
    }

    pub(crate) fn to_text(&self) -> String {
        let choices = toml::to_string(self).expect("optional strings are a valid table");
        format!(
            "# Options of `counterpart generate`. Run it in this folder after each change of the document.\n{choices}"
        )
    }
}
