//! The table `[progenitor]` of `counterpart.toml`.

mod apply;
mod effect;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The `[progenitor]` table in `counterpart.toml`: progenitor's settings as data, plus any extra
/// files to generate alongside the client.
///
/// Only the extra files have builder methods. Use [`GenerationSettings`](crate::GenerationSettings)
/// for everything else.
///
/// ```
/// use counterpart_progenitor::ProgenitorOptions;
///
/// let options = ProgenitorOptions::new().cli().httpmock().client_path("pets_sdk");
/// ```
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct ProgenitorOptions {
    pub(crate) cli: bool,
    pub(crate) httpmock: bool,
    extra: bool,
    pub(crate) client_path: Option<String>,
    tags: Option<Tags>,
    hooks: Option<Hooks>,
    inner_type: Option<String>,
    pre_hook: Option<String>,
    pre_hook_async: Option<String>,
    post_hook: Option<String>,
    post_hook_async: Option<String>,
    map_type: Option<String>,
    /// In seconds.
    timeout: Option<u64>,
    cli_bounds: Vec<String>,
    unknown_crates: Option<UnknownCrates>,
    /// `1.2.0`, `*` or `!` by the name of a dependency, after `original@` if it is renamed.
    crates: BTreeMap<String, String>,
    patch: BTreeMap<String, Patch>,
    replace: BTreeMap<String, Replacement>,
    convert: Vec<Conversion>,
}

impl ProgenitorOptions {
    /// Creates the default options.
    pub fn new() -> Self {
        Self::default()
    }

    /// Also generates progenitor's clap commands, as `cli.rs`. This requires the builder interface,
    /// and makes the types derive `schemars::JsonSchema`.
    ///
    /// As with progenitor, the CLI needs schemars 0.8.
    #[must_use]
    pub fn cli(self) -> Self {
        Self { cli: true, ..self }
    }

    /// Also generates progenitor's typed mocks for httpmock, as `mock.rs`.
    #[must_use]
    pub fn httpmock(self) -> Self {
        Self { httpmock: true, ..self }
    }

    /// Adds an `extra` module to the generated crate, for handwritten code such as hooks.
    #[must_use]
    pub fn extra(self) -> Self {
        Self { extra: true, ..self }
    }

    /// Sets the module that `cli.rs` and `mock.rs` import the client from, when they're generated
    /// as modules. The default is `crate`.
    #[must_use]
    pub fn client_path(self, path: impl Into<String>) -> Self {
        Self { client_path: Some(path.into()), ..self }
    }

    /// Returns `true` if [`extra`](Self::extra) is set.
    pub fn has_extra(&self) -> bool {
        self.extra
    }

    /// Returns `true` if [`client_path`](Self::client_path) is set.
    pub fn has_client_path(&self) -> bool {
        self.client_path.is_some()
    }

    /// Returns the paths of the types, traits and hooks that generated code will refer to, exactly
    /// as written.
    pub fn rust_paths(&self) -> impl Iterator<Item = &str> {
        let hooks = [&self.pre_hook, &self.pre_hook_async, &self.post_hook, &self.post_hook_async];
        let single = [&self.inner_type, &self.map_type].into_iter().chain(hooks).flatten();
        let derives = self.patch.values().flat_map(|patch| &patch.derives);
        let replacements = self.replace.values().map(|replacement| &replacement.path);
        let conversions = self.convert.iter().map(|conversion| &conversion.path);
        single
            .chain(&self.cli_bounds)
            .chain(derives)
            .chain(replacements)
            .chain(conversions)
            .map(String::as_str)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Tags {
    Merged,
    Separate,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Hooks {
    Optional,
    Expected,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum UnknownCrates {
    Generate,
    Allow,
    Deny,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Patch {
    rename: Option<String>,
    derives: Vec<String>,
    attributes: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a table with `type`, and optionally `impls`")]
struct Replacement {
    #[serde(rename = "type")]
    path: String,
    #[serde(default)]
    impls: Vec<Trait>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Conversion {
    #[serde(rename = "type")]
    path: String,
    #[serde(default)]
    impls: Vec<Trait>,
    schema: serde_json::Map<String, serde_json::Value>,
}

/// A trait of the user's type on which generated code may rely.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum Trait {
    Default,
    Display,
    FromStr,
}
