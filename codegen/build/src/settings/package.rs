//! The keys that the user can set in `[package]`, and their values.

use counterpart_emit::Layout;
use toml::Value;

use super::{Settings, UsageError, fail_with};
use crate::build::Build;

#[derive(Debug, Clone, Copy)]
enum Kind {
    Text,
    Texts,
    Version,
    Registries,
    Table,
}

const KEYS: [(&str, Kind); 14] = [
    ("authors", Kind::Texts),
    ("categories", Kind::Texts),
    ("description", Kind::Text),
    ("documentation", Kind::Text),
    ("homepage", Kind::Text),
    ("include", Kind::Texts),
    ("keywords", Kind::Texts),
    ("license", Kind::Text),
    ("license-file", Kind::Text),
    ("metadata", Kind::Table),
    ("publish", Kind::Registries),
    ("repository", Kind::Text),
    ("rust-version", Kind::Text),
    ("version", Kind::Version),
];

impl Build {
    /// Sets a `[package]` key in the generated crate, such as `version` or `license`. `value` is
    /// TOML, as in `Cargo.toml`: `"MIT"` including the quotes, or `["pets", "api"]`.
    ///
    /// The crate can be published if it is an [SDK](Self::sdk), or if `publish` allows it.
    #[must_use]
    pub fn package_key(mut self, key: impl Into<String>, value: impl Into<String>) -> Self {
        self.settings.package.insert(key.into(), value.into());
        self
    }
}

pub(super) fn check_keys(settings: &Settings) -> Result<(), UsageError> {
    if settings.layout == Layout::Modules && !settings.package.is_empty() {
        return Err(UsageError(
            "`[package]` has no effect on modules, which are part of your crate".to_owned(),
        ));
    }
    let errors: Vec<String> =
        settings.package.iter().filter_map(|(key, value)| check_key(key, value).err()).collect();
    fail_with(&errors)
}

/// Checks a key with its value in TOML. Cargo would report the same mistakes, but in a file that
/// the user must not edit.
fn check_key(key: &str, written: &str) -> Result<(), String> {
    let Some((_, kind)) = KEYS.iter().find(|(known, _)| *known == key) else {
        let known = KEYS.map(|(known, _)| known).join("`, `");
        return Err(format!(
            "`{key}` cannot be set in `[package]`, which supports `{known}`; if you meant it as \
             an option, move it above the first table"
        ));
    };
    match written.parse::<Value>() {
        Ok(value) if kind.allows(&value) || is_inherited(&value) => Ok(()),
        _ => Err(format!("`{key}` in `[package]` must be {}, not `{written}`", kind.description())),
    }
}

fn is_inherited(value: &Value) -> bool {
    value.get("workspace").and_then(Value::as_bool) == Some(true)
}

impl Kind {
    fn allows(self, value: &Value) -> bool {
        match self {
            Self::Text => value.is_str(),
            Self::Texts => value.as_array().is_some_and(|items| items.iter().all(Value::is_str)),
            Self::Version => {
                value.as_str().is_some_and(|text| semver::Version::parse(text).is_ok())
            }
            Self::Registries => value.is_bool() || Self::Texts.allows(value),
            Self::Table => value.is_table(),
        }
    }

    fn description(self) -> &'static str {
        match self {
            Self::Text => "a string",
            Self::Texts => "a list of strings",
            Self::Version => "a semantic version such as \"1.2.0\"",
            Self::Registries => "true, false or a list of registries",
            Self::Table => "a table",
        }
    }
}
