//! The keys that the user can set in `[package]`, and their values.

use toml::Value;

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

/// Checks a key with its value in TOML. Cargo would report the same mistakes, but in a file that
/// the user must not edit.
pub(super) fn check(key: &str, written: &str) -> Result<(), String> {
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
