//! `counterpart.toml`: the choices of the first `counterpart generate`, kept in the crate's folder for later runs.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_build::PageRule;
use counterpart_build::{Interface, Sides};
use serde::{Deserialize, Serialize};

use crate::arguments::{ClientInterface, EnumKind, InterfaceName, Side};
use crate::own_types::Choice;
use crate::path::relative;
use crate::runtime::RuntimeSource;

pub(crate) const FILE: &str = "counterpart.toml";

/// Content of the file. Paths are relative to it.
#[derive(Debug, Default, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Config {
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) document: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) include: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) overlay: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) tag: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) operation: Paths,
    pub(crate) name: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) sdk: bool,
    pub(crate) only: Option<Side>,
    pub(crate) client: Option<ClientInterface>,
    pub(crate) enums: Option<EnumKind>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) tolerant: bool,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) idempotent: Paths,
    pub(crate) interface: Option<InterfaceName>,
    pub(crate) runtime: Option<RuntimeSource>,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) derive: Paths,
    /// As in `Cargo.toml`. `Build` checks the keys.
    #[serde(default, skip_serializing_if = "toml::Table::is_empty")]
    pub(crate) package: toml::Table,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) formats: BTreeMap<String, Choice>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) schemas: BTreeMap<String, Choice>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) pages: Vec<PageRule>,
    /// Rust paths by package.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) extern_package: BTreeMap<String, String>,
    /// As in `Cargo.toml`.
    #[serde(default, skip_serializing_if = "toml::Table::is_empty")]
    pub(crate) dependencies: toml::Table,
}

/// A path or a name, or a list of them.
#[derive(Debug, Default, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "toml::Value", into = "toml::Value")]
pub(crate) struct Paths(pub(crate) Vec<String>);

impl Paths {
    /// The paths of this process, for a file in `folder`.
    pub(crate) fn relative_to(folder: &Path, paths: &[PathBuf]) -> Result<Self, String> {
        paths.iter().map(|path| relative(path, folder)).collect::<Result<_, _>>().map(Self)
    }

    /// The paths for this process, if a file in `folder` names them.
    pub(crate) fn in_folder(&self, folder: &Path) -> Vec<PathBuf> {
        self.0.iter().map(|path| folder.join(path)).collect()
    }

    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl TryFrom<toml::Value> for Paths {
    type Error = &'static str;

    fn try_from(value: toml::Value) -> Result<Self, Self::Error> {
        match value {
            toml::Value::String(path) => Ok(Self(vec![path])),
            list => list.try_into().map(Self).map_err(|_| "expected a string, or a list of strings"),
        }
    }
}

impl From<Paths> for toml::Value {
    fn from(paths: Paths) -> Self {
        <[String; 1]>::try_from(paths.0).map_or_else(Self::from, |[path]| path.into())
    }
}

impl Config {
    fn parse(text: &str) -> Result<Self, String> {
        let has_single_brackets = |table: toml::Table| table.get("pages").is_some_and(toml::Value::is_table);
        if toml::from_str(text).is_ok_and(has_single_brackets) {
            return Err("`pages` is a list of rules; begin each rule with `[[pages]]` instead of `[pages]`".to_owned());
        }
        let config: Self = toml::from_str(text).map_err(|error| error.to_string())?;
        // An option that is added at the end of the file becomes a key of its last table.
        let is_dependency = |value: &toml::Value| {
            value.is_table() || value.as_str().is_some_and(|version| semver::VersionReq::parse(version).is_ok())
        };
        if let Some((key, _)) = config.dependencies.iter().find(|(_, value)| !is_dependency(value)) {
            return Err(format!(
                "`{key}` in `[dependencies]` has neither a version nor a table; if it is an option, move it above the \
                 first table"
            ));
        }
        Ok(config)
    }

    /// Reads the file in a folder; `None` if there is none.
    pub(crate) fn read(folder: &Path) -> Result<Option<Self>, String> {
        let path = folder.join(FILE);
        match std::fs::read_to_string(&path) {
            Ok(text) => Self::parse(&text).map(Some).map_err(|error| format!("{}: {error}", path.display())),
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(format!("{}: {error}", path.display())),
        }
    }

    pub(crate) fn sides(&self) -> Sides {
        let default = if self.sdk { Sides::Client } else { Sides::Both };
        self.only.map_or(default, Sides::from)
    }

    pub(crate) fn interface(&self) -> Interface {
        let default = if self.sdk { Interface::V3 } else { Interface::default() };
        self.interface.map_or(default, Interface::from)
    }

    pub(crate) fn to_text(&self) -> String {
        let choices = toml::to_string_pretty(self).expect("the fields are a valid table");
        format!(
            "# Options of `counterpart generate`. Run it in this folder after each change of the document.\n{choices}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::Config;

    #[test]
    fn single_brackets_around_pages_are_explained() {
        let error = Config::parse("[pages]\nparameter = 'page'").err().unwrap();
        assert!(error.contains("`[[pages]]` instead of `[pages]`"), "{error}");
    }
}
