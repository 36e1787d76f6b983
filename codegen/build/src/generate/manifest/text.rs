//! Changes keys of a generated `Cargo.toml`, and keeps the order and the form of all others.

use itertools::Itertools;

/// The lines of each table. The generator writes one line for each key, and an empty line between
/// tables.
#[derive(Debug)]
pub(crate) struct ManifestText {
    tables: Vec<Vec<String>>,
}

impl ManifestText {
    pub(crate) fn new(text: &str) -> Self {
        Self {
            tables: text
                .split("\n\n")
                .map(|table| table.lines().map(str::to_owned).collect())
                .collect(),
        }
    }

    /// Replaces the value of a key, or adds the key at the end of its table.
    pub(crate) fn set(&mut self, table: &str, key: &str, value: impl Into<toml::Value>) {
        let value: toml::Value = value.into();
        self.set_toml(table, key, &value.to_string());
    }

    /// Like [`set`](Self::set), for a value that is written as TOML.
    pub(crate) fn set_toml(&mut self, table: &str, key: &str, value: &str) {
        let lines = self.lines_mut(table);
        let entry = format!("{key} = {value}");
        // An inherited key is written as `version.workspace = true`.
        match lines.iter_mut().find(|line| line.split([' ', '.']).next() == Some(key)) {
            Some(line) => *line = entry,
            None => lines.push(entry),
        }
    }

    /// The lines of a table, which is added if it is missing.
    pub(crate) fn lines_mut(&mut self, table: &str) -> &mut Vec<String> {
        let head = format!("[{table}]");
        let position =
            self.tables.iter().position(|lines| lines.contains(&head)).unwrap_or(self.tables.len());
        if position == self.tables.len() {
            self.tables.push(vec![head]);
        }
        &mut self.tables[position]
    }

    pub(crate) fn text(&self) -> String {
        self.tables.iter().map(|lines| lines.join("\n") + "\n").join("\n")
    }

    /// The parsed manifest. It is empty if the text is no valid TOML.
    pub(crate) fn parsed(&self) -> toml::Table {
        self.text().parse().unwrap_or_default()
    }
}
