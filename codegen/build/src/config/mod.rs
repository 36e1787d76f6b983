//! `counterpart.toml`: the choices with which a crate was created, kept in the crate's folder
//! for later runs.
//!
//! The command `counterpart` uses this module. It is no part of the library's API, and can change
//! in any release.

mod choices;
mod custom_types;
mod extern_crates;
mod git;
mod input;
mod keys;
mod owner;
mod package;
mod pages;
mod path;
mod retired_keys;
mod saved_crate;
mod search;
mod unreadable;

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::FileText;
use serde::{Deserialize, Serialize};
use toml::de::DeTable;

pub use self::choices::{ClientInterface, EnumKind, Side};
use self::custom_types::Choice;
pub(crate) use self::extern_crates::settings_in;
pub use self::git::git_command;
pub(crate) use self::git::{our_lines, read_toml};
pub use self::input::{Contract, Inputs};
pub use self::keys::{Purpose, ignored_keys};
pub use self::owner::{Owner, owners, owners_in_workspace};
pub use self::package::{for_crate, package_name};
pub use self::pages::SavedPages;
pub use self::path::{is_same_file, relative, shell_word};
pub(crate) use self::path::{resolve, with_stored_name};
pub(crate) use self::retired_keys::InterfaceName;
pub use self::saved_crate::{SavedCrate, check_upgraded};
pub use self::search::{Workspace, is_boundary, root_around, saved_crates, search_crates};
pub use self::unreadable::Unreadable;
pub use crate::runtime_pin::*;
use crate::{Include, KubernetesVersion, PageRule, Prost, Sides};

pub const FILE: &str = "counterpart.toml";

/// The directory for a project's copies of third-party protos.
pub const IMPORTS: &str = "imports";

/// Content of the file. Paths are relative to it. A field is public if the command has a flag for
/// it. [`apply`](Self::apply) decides which commands follow a key.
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
    pub(crate) keep_undeclared_properties: Option<bool>,
    /// Codes of diagnostics.
    #[serde(default, skip_serializing_if = "Paths::is_empty")]
    pub accept: Paths,
    // These five have no effect; see `retired_keys.rs`.
    interface: Option<InterfaceName>,
    merge_files: Option<bool>,
    portable_openapi: Option<bool>,
    query_method: Option<bool>,
    recursive_types: Option<bool>,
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

/// The error for a crate whose options name no contract.
pub fn missing_document(folder: &Path) -> String {
    format!(
        "`{}` is missing the `document` key; add `document = \"openapi.yaml\"`, with a path \
         relative to that file",
        counterpart_document::load::normalize(&folder.join(FILE)).display()
    )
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
            list => list.try_into().map(Self).map_err(|_| "expected a string or a list of strings"),
        }
    }
}

impl From<Paths> for toml::Value {
    fn from(paths: Paths) -> Self {
        <[String; 1]>::try_from(paths.0).map_or_else(Self::from, |[path]| path.into())
    }
}

impl Config {
    fn parse(path: &Path, text: &str) -> Result<Self, Unreadable> {
        let mistake = |message: &str, place: Option<Range<usize>>| {
            Unreadable::content(path, text, message, place.unwrap_or_default())
        };
        let invalid = |error: toml::de::Error| mistake(error.message(), error.span());

        let table = DeTable::parse(text).map_err(|error| Unreadable::syntax(path, text, &error))?;
        let table = table.into_inner();
        if let Some(pages) = table.get("pages").filter(|pages| pages.get_ref().is_table()) {
            let message =
                "`pages` is a list of rules; begin each rule with `[[pages]]` instead of `[pages]`";
            return Err(mistake(message, Some(pages.span())));
        }
        let config: Self = toml::from_str(text).map_err(invalid)?;
        // An option that is added at the end of the file becomes a key of its last table.
        let is_dependency = |value: &toml::Value| {
            value.is_table()
                || value.as_str().is_some_and(|version| semver::VersionReq::parse(version).is_ok())
        };
        if let Some((key, _)) = config.dependencies.iter().find(|(_, value)| !is_dependency(value))
        {
            let message = format!(
                "`{key}` in `[dependencies]` must be a version or a table; if you meant it as an \
                 option, move it above the first table"
            );
            let value = table.get("dependencies").and_then(|all| all.get_ref().get(key.as_str()));
            return Err(mistake(&message, value.map(toml::Spanned::span)));
        }
        Ok(config)
    }

    /// Reads the file in a folder; `None` if there is none.
    pub fn read(folder: &Path) -> Result<Option<Self>, Unreadable> {
        let path = folder.join(FILE);
        if path.try_exists().is_ok_and(|exists| !exists) {
            return Ok(None);
        }
        Self::read_file(&path).map(Some)
    }

    fn read_file(path: &Path) -> Result<Self, Unreadable> {
        let text = FileText::read(path).map_err(|error| Unreadable::file(path, &error))?;
        Self::parse(path, &text)
    }

    fn sides(&self) -> Sides {
        let default = if self.sdk { Sides::Client } else { Sides::Both };
        self.only.map_or(default, Sides::from)
    }

    fn is_tolerant_client(&self) -> bool {
        (self.tolerant || self.sdk) && self.sides() == Sides::Client
    }

    /// Returns true if `accept` lists this code.
    pub fn accepts(&self, code: &counterpart_diagnostic::Code) -> bool {
        self.accept.0.iter().any(|id| id.eq_ignore_ascii_case(code.id))
    }

    /// Returns false for a progenitor-style client.
    pub fn has_own_client(&self) -> bool {
        matches!(self.client, None | Some(ClientInterface::Counterpart))
    }

    pub fn to_text(&self) -> String {
        let choices = toml::to_string_pretty(self).expect("the fields are a valid table");
        format!(
            "# Options for `counterpart generate`. Run it in this directory whenever the contract \
             changes.\n{choices}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::Config;

    #[test]
    fn single_brackets_around_pages_are_explained() {
        let error = Config::parse("a.toml".as_ref(), "[pages]\nparameter = 'page'").err().unwrap();
        let error = String::from(error);
        assert!(error.contains("`[[pages]]` instead of `[pages]`"), "{error}");
    }
}
