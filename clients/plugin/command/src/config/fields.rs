//! Reads the keys of a mapping. Keys that nothing has read are reported at the end.

use std::str::FromStr;

use counterpart_yaml::{Entry, Node, Position, Problem, Value as Yaml};
use prost_types::Timestamp;

pub(super) struct Fields<'n, 'p> {
    /// Position and name of the mapping, for messages about missing keys.
    at: Position,
    place: String,
    entries: &'n [Entry],
    is_mapping: bool,
    known: Vec<&'static str>,
    problems: &'p mut Vec<Problem>,
}

impl<'n, 'p> Fields<'n, 'p> {
    /// Anything but a mapping is reported and read as an empty one.
    pub(super) fn new(node: &'n Node, place: &str, problems: &'p mut Vec<Problem>) -> Self {
        let entries = match &node.value {
            Yaml::Map(entries) => entries.as_slice(),
            Yaml::Null => &[],
            _ => {
                problems.push(Problem::error(
                    node.at,
                    format!("expected `key: value` pairs in {place}"),
                ));
                &[]
            }
        };
        let is_mapping = matches!(node.value, Yaml::Map(_) | Yaml::Null);
        Self {
            at: node.at,
            place: place.to_owned(),
            entries,
            is_mapping,
            known: Vec::new(),
            problems,
        }
    }

    pub(super) fn report(&mut self, at: Position, message: impl Into<String>) {
        self.problems.push(Problem::error(at, message));
    }

    /// The value of a key. A key without value counts as missing.
    pub(super) fn value(&mut self, name: &'static str) -> Option<&'n Entry> {
        if !self.known.contains(&name) {
            self.known.push(name);
        }
        self.entries.iter().find(|entry| entry.name == name && entry.node.value != Yaml::Null)
    }

    /// Reports a key without value, for keys whose default is dangerous. An empty variable in a
    /// template leaves one.
    pub(super) fn refuse_empty(&mut self, name: &str) {
        if let Some(entry) =
            self.entries.iter().find(|entry| entry.name == name && entry.node.value == Yaml::Null)
        {
            self.report(entry.at, format!("`{name}` has no value; give it one, or remove the key"));
        }
    }

    fn typed<T>(
        &mut self,
        name: &'static str,
        expected: &str,
        read: impl FnOnce(&'n Yaml) -> Option<T>,
    ) -> Option<T> {
        let entry = self.value(name)?;
        let value = read(&entry.node.value);
        if value.is_none() {
            self.report(entry.node.at, format!("`{name}` must be {expected}"));
        }
        value
    }

    pub(super) fn text(&mut self, name: &'static str) -> Option<String> {
        self.matching(name, "a string; put numbers and similar values in quotes", |text| {
            !text.is_empty()
        })
    }

    /// A name of at most 63 letters, digits and hyphens.
    pub(super) fn name(&mut self, name: &'static str) -> Option<String> {
        self.matching(name, NAME, is_name)
    }

    pub(super) fn matching(
        &mut self,
        name: &'static str,
        expected: &str,
        accepts: impl FnOnce(&str) -> bool,
    ) -> Option<String> {
        self.typed(name, expected, |value| match value {
            Yaml::Text(text) if accepts(text) => Some(text.clone()),
            _ => None,
        })
    }

    pub(super) fn flag(&mut self, name: &'static str) -> Option<bool> {
        self.typed(name, "`true` or `false`", |value| match value {
            Yaml::Flag(flag) => Some(*flag),
            _ => None,
        })
    }

    pub(super) fn integer(&mut self, name: &'static str) -> Option<i64> {
        self.typed(name, "a non-negative integer", |value| match value {
            Yaml::Number(number) => number.as_i64().filter(|number| *number >= 0),
            _ => None,
        })
    }

    pub(super) fn time(&mut self, name: &'static str) -> Option<Timestamp> {
        self.parsed(name, "a time such as `2027-01-31T18:00:00Z`")
    }

    pub(super) fn parsed<T: FromStr>(&mut self, name: &'static str, expected: &str) -> Option<T> {
        self.typed(name, expected, |value| match value {
            Yaml::Text(text) => text.parse().ok(),
            _ => None,
        })
    }

    pub(super) fn require<T>(&mut self, name: &'static str, value: Option<T>) -> Option<T> {
        if self.is_mapping && value.is_none() && self.value(name).is_none() {
            let message = format!("`{name}` is missing from {}", self.place);
            self.report(self.at, message);
        }
        value
    }

    pub(super) fn mapping(&mut self, name: &'static str) -> Option<&'n Node> {
        self.entries(name).and(self.value(name)).map(|entry| &entry.node)
    }

    fn entries(&mut self, name: &'static str) -> Option<&'n [Entry]> {
        self.typed(name, "a mapping", |value| match value {
            Yaml::Map(entries) => Some(entries.as_slice()),
            _ => None,
        })
    }

    /// The entries of a mapping whose keys are names that the user has chosen.
    pub(super) fn named(&mut self, name: &'static str) -> &'n [Entry] {
        let entries = self.entries(name).unwrap_or_default();
        for entry in entries.iter().filter(|entry| !is_name(&entry.name)) {
            self.report(entry.at, format!("the names in `{name}` must be {NAME}"));
        }
        entries
    }

    /// Reports unknown keys.
    pub(super) fn finish(self) {
        for entry in self.entries.iter().filter(|entry| !self.known.contains(&entry.name.as_str()))
        {
            let name = entry.name.escape_debug();
            let place = &self.place;
            let message = format!(
                "unknown key `{name}` in {place}; expected one of `{}`",
                self.known.join("`, `")
            );
            self.problems.push(Problem::error(entry.at, message));
        }
    }
}

const NAME: &str = "at most 63 lowercase letters, digits and hyphens, starting with a letter";

/// `[a-z][a-z0-9-]{0,62}`
fn is_name(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    text.len() <= 63
        && text.starts_with(|first: char| first.is_ascii_lowercase())
        && text.bytes().all(is_allowed)
}
