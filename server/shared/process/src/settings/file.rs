//! The settings file, and the flags that its keys belong to. Errors name keys and positions, but
//! never values.

use super::{InvalidSettings, SettingsCheck};
use clap::{Arg, ArgAction, Command};
use serde::de::DeserializeOwned;
use std::any::TypeId;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use toml::{Table, Value};

/// The flag `--config`, for [`clap`].
#[derive(Debug, Clone, clap::Args)]
pub struct ConfigFlag {
    /// Settings file (TOML). Keys are flag names with `-` replaced by `_`, or lowercase variable
    /// names without the COUNTERPART_ prefix. Flags override environment variables, which override
    /// the file. A relative path is looked up in the working directory and next to the file, and
    /// must not name different files there
    #[arg(long, value_name = "FILE", global = true)]
    pub config: Option<PathBuf>,
}

impl ConfigFlag {
    /// Reads the settings file. Without `--config`, nothing is set.
    pub fn read<T: Default + DeserializeOwned>(&self) -> Result<T, InvalidSettings> {
        let Some(path) = &self.config else { return Ok(T::default()) };
        let text = counterpart_files::read_text(path).map_err(|error| error.to_string());
        text.and_then(|text| parse_toml(&text))
            .map_err(|reason| InvalidSettings(vec![self.mistake(&reason)]))
    }

    /// Makes the values of the file the defaults of their flags, so that clap decides on precedence
    /// and parses them.
    pub(super) fn apply(&self, command: Command) -> Result<Command, InvalidSettings> {
        let flags = all_flags(&command);
        let mut check = SettingsCheck::default();
        let mut values = BTreeMap::new();
        for (key, value) in self.read::<Table>()? {
            let added = find_flag(&flags, &key, &value).and_then(|flag| {
                let name = flag.get_long().unwrap_or_default();
                let located = self.path_next_to_file(flag, &value).transpose()?;
                match values.insert(name.to_owned(), located.unwrap_or(value)) {
                    Some(_) => Err(format!(
                        "`{key}` and another key both set `--{name}`; remove one of them"
                    )),
                    None => Ok(()),
                }
            });
            check.take(added.map_err(|reason| self.mistake(&reason)));
        }
        check.finish(Some(with_defaults(command, &values)))
    }

    /// A relative path that exists next to the settings file. It's an error if the working
    /// directory has another file of that name, since a stray one could grant access or hide data.
    fn path_next_to_file(&self, flag: &Arg, value: &Value) -> Option<Result<Value, String>> {
        const SQLITE: &str = "sqlite://";
        let text = value.as_str()?;
        let names_file = flag
            .get_value_names()?
            .iter()
            .any(|name| ["DIR", "FILE", "FOLDER"].contains(&name.as_str()));
        let (scheme, path) = match text.strip_prefix(SQLITE) {
            Some(path) => (SQLITE, path),
            None => ("", names_file.then_some(text)?),
        };
        if let Err(reason) = counterpart_files::refuse_unexpanded(path) {
            return Some(Err(format!("invalid `{}`: {reason}", flag_key(flag)?)));
        }
        let found = self.config.as_ref()?.parent()?.join(path);
        let real = found.canonicalize().ok().filter(|_| !path.is_empty())?;
        match Path::new(path).canonicalize() {
            Ok(other) if other == real => None,
            Ok(_) => Some(Err(format!(
                "the path in `{}` exists both in the working directory and next to this file; use \
                 an absolute path",
                flag_key(flag)?
            ))),
            Err(_) => Some(Ok(Value::String(format!("{scheme}{}", found.to_str()?)))),
        }
    }

    fn mistake(&self, reason: &str) -> String {
        format!("settings file `{}`: {reason}", self.config.clone().unwrap_or_default().display())
    }
}

fn parse_toml<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    // `Display` of these errors quotes the line.
    let describe = |error: &toml::de::Error, reason: &str| {
        let before = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
        let line = before.split('\n').count();
        let column = before.chars().rev().take_while(|character| *character != '\n').count() + 1;
        // Text from a web page often has these, and they look like spaces.
        let has_odd_space =
            text.lines().nth(line - 1).is_some_and(|line| line.contains(['\u{a0}', '\u{202f}']));
        let hint = if has_odd_space { "; the line contains a no-break space" } else { "" };
        format!("TOML parse error at line {line}, column {column}: {reason}{hint}")
    };
    let document =
        toml::Deserializer::parse(text).map_err(|error| describe(&error, error.message()))?;
    T::deserialize(document).map_err(|error| {
        // The other messages of serde quote the value.
        let is_about_key = ["unknown field", "missing field"]
            .iter()
            .any(|start| error.message().starts_with(start));
        describe(&error, if is_about_key { error.message() } else { "invalid type or value" })
    })
}

/// Includes those of all subcommands, since they share one file.
fn all_flags(command: &Command) -> Vec<&Arg> {
    let own =
        command.get_arguments().filter(|flag| flag.get_long().is_some_and(|name| name != "config"));
    own.chain(command.get_subcommands().flat_map(all_flags)).collect()
}

/// The flag that an entry sets. Names of flags take precedence over names of variables.
fn find_flag<'c>(flags: &[&'c Arg], key: &str, value: &Value) -> Result<&'c Arg, String> {
    let find = |spell: fn(&Arg) -> Option<String>| {
        flags.iter().find(|flag| spell(flag).as_deref() == Some(key))
    };
    let Some(flag) = find(flag_key).or_else(|| find(variable_key)) else {
        let mut known: Vec<String> = flags.iter().copied().filter_map(flag_key).collect();
        known.sort();
        known.dedup();
        return Err(format!(
            "unknown field `{}`, expected one of `{}`",
            key.escape_debug(),
            known.join("`, `")
        ));
    };
    // A parser of the program may expect JSON, but these types would take it for a name.
    let parsed = flag.get_value_parser().type_id();
    let is_text = parsed == TypeId::of::<String>() || parsed == TypeId::of::<PathBuf>();
    match occurrences(flag, value)
        .iter()
        .find(|value| is_text && (value.is_array() || value.is_table()))
    {
        Some(value) => {
            // A program that takes a list splits the string itself.
            let hint = if value.is_array() {
                " (if the setting takes multiple values, separate them with commas)"
            } else {
                ""
            };
            Err(format!("`{key}` has invalid type {}; expected a string{hint}", value.type_str()))
        }
        None => Ok(flag),
    }
}

fn flag_key(flag: &Arg) -> Option<String> {
    Some(flag.get_long()?.replace('-', "_"))
}

fn variable_key(flag: &Arg) -> Option<String> {
    let variable = flag.get_env()?.to_str()?;
    Some(variable.trim_prefix("COUNTERPART_").to_lowercase())
}

/// An array repeats a flag that can be repeated.
fn occurrences<'v>(flag: &Arg, value: &'v Value) -> &'v [Value] {
    match (flag.get_action(), value) {
        (ArgAction::Append, Value::Array(items)) => items,
        _ => std::slice::from_ref(value),
    }
}

fn with_defaults(command: Command, values: &BTreeMap<String, Value>) -> Command {
    let command = command.mut_args(|flag| {
        let Some(value) = flag.get_long().and_then(|name| values.get(name)) else { return flag };
        // clap keeps defaults as static text; this happens once per process.
        let defaults = occurrences(&flag, value).iter().map(|value| &*to_text(value).leak());
        let takes_values = flag.get_action().takes_values();
        flag.required(false).default_values(defaults).hide_default_value(takes_values)
    });
    command.mut_subcommands(|command| with_defaults(command, values))
}

fn to_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Datetime(time) => time.to_string(),
        other => serde_json::json!(other).to_string(),
    }
}
