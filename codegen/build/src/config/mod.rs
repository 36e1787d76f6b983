//! `counterpart.toml`: the choices with which a crate was created, kept in the crate's folder
//! for later runs.
//!
//! The command `counterpart` uses this module. It is no part of the library's API, and can change
//! in any release.

mod choices;
mod input;
mod own_types;
mod owner;
mod package;
mod pages;
mod pairing;
mod path;
mod runtime;
mod saved_crate;
mod search;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

pub use self::choices::{ClientInterface, EnumKind, InterfaceName, Side};
pub use self::input::{Contract, Inputs, for_inspection, for_inspection_of_copy, with_options};
use self::own_types::Choice;
pub use self::owner::{interface_for_tools, is_of_present_crate, with_names_of_crate};
pub use self::package::{for_crate, package_name};
pub use self::pages::SavedPages;
pub(crate) use self::pairing::source_of_this_library;
pub use self::pairing::{names_version, runtime_warning};
pub use self::path::relative;
pub use self::runtime::{RuntimeSource, git_repository, is_runtime};
pub use self::saved_crate::SavedCrate;
pub use self::search::{Workspace, is_boundary, saved_crates};
use crate::{Build, Include, Interface, KubernetesVersion, PageRule, Prost, Sides};

pub const FILE: &str = "counterpart.toml";

/// Content of the file. Paths are relative to it. A field is public if the command has a flag for
/// it.
#[derive(Debug, Default, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub document: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub include: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub overlay: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub tag: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub operation: Paths,
    pub name: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub sdk: bool,
    pub only: Option<Side>,
    pub client: Option<ClientInterface>,
    pub enums: Option<EnumKind>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub tolerant: bool,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) idempotent: Paths,
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) words: Paths,
    pub(crate) keep_repeated_ids: Option<String>,
    /// Codes of diagnostics.
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub(crate) accept: Paths,
    pub interface: Option<InterfaceName>,
    pub runtime: Option<RuntimeSource>,
    pub(crate) kubernetes_version: Option<KubernetesVersion>,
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
    #[cfg(feature = "progenitor")]
    pub(crate) progenitor: Option<crate::ProgenitorOptions>,
    /// Read only so that the error can name the missing feature.
    #[cfg(not(feature = "progenitor"))]
    pub(crate) progenitor: Option<toml::Table>,
    pub(crate) prost: Option<Prost>,
    /// Rust paths by package.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub extern_package: BTreeMap<String, String>,
    /// Rust paths by file of schemas.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) extern_schemas: BTreeMap<String, String>,
    /// As in `Cargo.toml`.
    #[serde(default, skip_serializing_if = "toml::Table::is_empty")]
    pub dependencies: toml::Table,
}

/// A path or a name, or a list of them.
#[derive(Debug, Default, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "toml::Value", into = "toml::Value")]
pub struct Paths(pub Vec<String>);

impl Paths {
    /// The paths of this process, for a file in `folder`.
    pub fn relative_to(folder: &Path, paths: &[PathBuf]) -> Result<Self, String> {
        paths.iter().map(|path| relative(path, folder)).collect::<Result<_, _>>().map(Self)
    }

    /// The paths for this process, if a file in `folder` names them.
    fn in_folder(&self, folder: &Path) -> Vec<PathBuf> {
        self.0.iter().map(|path| folder.join(path)).collect()
    }

    /// Like [`relative_to`](Self::relative_to), for include folders, which can have a prefix.
    pub fn includes_relative_to(folder: &Path, includes: &[PathBuf]) -> Result<Self, String> {
        let text = |include: Include| {
            relative(include.folder(), folder)
                .map(|path| include.argument_for(Path::new(&path)).display().to_string())
        };
        includes
            .iter()
            .map(|include| text(Include::new(include)))
            .collect::<Result<_, _>>()
            .map(Self)
    }

    /// Like [`in_folder`](Self::in_folder), for include folders.
    fn includes_in_folder(&self, folder: &Path) -> Vec<PathBuf> {
        let includes = self.0.iter().map(|text| Include::in_folder(folder, Path::new(text)));
        includes.map(|include| include.argument_for(include.folder())).collect()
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
            list => {
                list.try_into().map(Self).map_err(|_| "expected a string, or a list of strings")
            }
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
        let has_single_brackets =
            |table: toml::Table| table.get("pages").is_some_and(toml::Value::is_table);
        if toml::from_str(text).is_ok_and(has_single_brackets) {
            return Err(
                "`pages` is a list of rules; begin each rule with `[[pages]]` instead of `[pages]`"
                    .to_owned(),
            );
        }
        let config: Self = toml::from_str(text).map_err(|error| error.to_string())?;
        // An option that is added at the end of the file becomes a key of its last table.
        let is_dependency = |value: &toml::Value| {
            value.is_table()
                || value.as_str().is_some_and(|version| semver::VersionReq::parse(version).is_ok())
        };
        if let Some((key, _)) = config.dependencies.iter().find(|(_, value)| !is_dependency(value))
        {
            return Err(format!(
                "`{key}` in `[dependencies]` has neither a version nor a table; if it is an \
                 option, move it above the first table"
            ));
        }
        Ok(config)
    }

    /// Reads the file in a folder; `None` if there is none.
    pub fn read(folder: &Path) -> Result<Option<Self>, String> {
        let path = folder.join(FILE);
        match std::fs::read_to_string(&path) {
            Ok(text) => {
                Self::parse(&text).map(Some).map_err(|error| format!("{}: {error}", path.display()))
            }
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(format!("{}: {error}", path.display())),
        }
    }

    fn sides(&self) -> Sides {
        let default = if self.sdk { Sides::Client } else { Sides::Both };
        self.only.map_or(default, Sides::from)
    }

    fn interface(&self) -> Interface {
        let default = if self.sdk { Interface::V3 } else { Interface::default() };
        self.interface.map_or(default, Interface::from)
    }

    /// Applies the keys that choose names.
    fn with_names(&self, build: Build) -> Build {
        let build = self.words.0.iter().fold(build, Build::word);
        self.keep_repeated_ids.iter().fold(build, Build::keep_repeated_ids)
    }

    /// Returns true if the crate has the interface of `counterpart init`.
    pub fn is_present(&self) -> bool {
        self.interface == Some(InterfaceName::PRESENT)
    }

    pub fn to_text(&self) -> String {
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
