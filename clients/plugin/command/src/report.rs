//! The result of a command: sentences and tables for people, an object for programs.
//!
//! Only values and columns with the names of free text lose their [secrets](Secrets). The summary
//! is printed as it is.

use counterpart_clients::console::printable;
use itertools::Itertools;
use plugin::types::ChangeCounts;
use serde_json::{Map, Value as Json, json};

use crate::secrets::Secrets;

/// Longer cells do not widen their column, so that one certificate does not make all rows
/// unreadable.
const MAX_WIDTH: usize = 200;

#[derive(Debug, Default)]
pub(crate) struct Report {
    /// For people only.
    summary: String,
    /// For programs only. People read the same in the summary.
    values: Vec<(&'static str, Json)>,
    tables: Vec<Table>,
}

#[derive(Debug)]
struct Table {
    name: &'static str,
    columns: &'static [&'static str],
    rows: Vec<Vec<Json>>,
}

impl Report {
    pub(crate) fn new(summary: impl Into<String>) -> Self {
        Self { summary: summary.into(), ..Self::default() }
    }

    /// The number of resources for each action. People read of some updates with other words, such
    /// as `2 moved`.
    pub(crate) fn counts(
        summary: &str,
        counts: Option<ChangeCounts>,
        updates: &[(u32, &str)],
    ) -> Self {
        let ChangeCounts { create, update, delete, replace, same } = counts.unwrap_or_default();
        let other_updates =
            updates.iter().fold(update, |rest, (count, _)| rest.saturating_sub(*count));
        let words = [
            &[(create, "created"), (other_updates, "updated")][..],
            updates,
            &[(delete, "deleted"), (replace, "replaced"), (same, "unchanged")][..],
        ]
        .concat();
        let mut words = words
            .iter()
            .filter(|(count, _)| *count > 0)
            .map(|(count, word)| format!("{count} {word}"));
        let words = words.join(", ");
        let counts = json!({"create": create, "update": update, "delete": delete, "replace": replace, "same": same});
        Self::new(format!("{summary}: {}", if words.is_empty() { "no resources" } else { &words }))
            .value("counts", counts)
    }

    pub(crate) fn value(mut self, name: &'static str, value: impl Into<Json>) -> Self {
        self.values.push((name, value.into()));
        self
    }

    /// Adds a table. Each row is an array with a cell for each column.
    pub(crate) fn table(
        mut self,
        name: &'static str,
        columns: &'static [&'static str],
        rows: impl IntoIterator<Item: Into<Json>>,
    ) -> Self {
        let rows = rows.into_iter().map(|row| match row.into() {
            Json::Array(cells) => cells,
            cell => vec![cell],
        });
        self.tables.push(Table { name, columns, rows: rows.collect() });
        self
    }

    pub(crate) fn to_json(&self, secrets: &Secrets) -> Json {
        let values = self.values.iter().map(|(name, value)| ((*name).to_owned(), value.clone()));
        let mut object: Map<String, Json> = values.collect();
        object.insert("event".to_owned(), json!("done"));
        for Table { name, columns, rows } in &self.tables {
            let row = |cells: &Vec<Json>| -> Json {
                let named = columns
                    .iter()
                    .zip(cells)
                    .map(|(column, cell)| ((*column).to_owned(), cell.clone()));
                let mut row = named.collect();
                secrets.clean(&mut row);
                row
            };
            object.insert((*name).to_owned(), rows.iter().map(row).collect());
        }
        Json::Object(object)
    }

    pub(crate) fn to_text(&self, secrets: &Secrets) -> String {
        let mut text = String::new();
        if !self.summary.is_empty() {
            text = printable(&self.summary, usize::MAX) + "\n";
        }
        for table in self.tables.iter().filter(|table| !table.rows.is_empty()) {
            text.push_str(&table.to_text(secrets));
        }
        text
    }
}

impl Table {
    /// Columns of equal width under their names.
    fn to_text(&self, secrets: &Secrets) -> String {
        let head =
            self.columns.iter().map(|column| column.replace('_', " ").to_uppercase()).collect();
        let cell = |(column, cell): (&&str, &Json)| secrets.printable_cell(column, &in_words(cell));
        let cells = self.rows.iter().map(|row| self.columns.iter().zip(row).map(cell).collect());
        let lines: Vec<Vec<String>> = std::iter::once(head).chain(cells).collect();
        let width = |column: usize| {
            let widths =
                lines.iter().filter_map(|line| line.get(column)).map(|cell| cell.chars().count());
            widths.filter(|width| *width <= MAX_WIDTH).max().unwrap_or_default()
        };
        let widths: Vec<usize> = (0..self.columns.len()).map(width).collect();
        let mut text = String::new();
        for line in &lines {
            let mut cells = line.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}"));
            text.push_str(cells.join("  ").trim_end());
            text.push('\n');
        }
        text
    }
}

fn in_words(cell: &Json) -> String {
    match cell {
        Json::Null => "-".to_owned(),
        Json::String(text) if text.is_empty() => "-".to_owned(),
        Json::String(text) => text.clone(),
        Json::Bool(flag) => if *flag { "yes" } else { "no" }.to_owned(),
        Json::Array(items) => items.iter().map(in_words).join(", "),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_for_people_and_for_programs() {
        let rows = [
            vec![json!("web"), json!(2), json!(["a", "b"])],
            vec![json!("Größe"), Json::Null, json!([])],
        ];
        let report = Report::new("2 parts").value("count", 2).table(
            "parts",
            &["name", "restart_count", "tags"],
            rows,
        );
        let text = "2 parts\nNAME   RESTART COUNT  TAGS\nweb    2              a, b\nGröße  -\n";
        assert_eq!(report.to_text(&Secrets::default()), text);
        let parts = json!([
            {"name": "web", "restart_count": 2, "tags": ["a", "b"]},
            {"name": "Größe", "restart_count": null, "tags": []},
        ]);
        assert_eq!(
            report.to_json(&Secrets::default()),
            json!({"event": "done", "count": 2, "parts": parts})
        );
    }

    #[test]
    fn only_free_text_is_redacted_or_cut() {
        let mut secrets = Secrets::default();
        secrets.add("shop");
        let long = "x".repeat(70_000);
        let rows =
            [vec![json!("shop-db-1"), json!("shop is up")], vec![json!(long), json!("token=1")]];
        let report = Report::new("`shop.test` is healthy").table("checks", &["id", "detail"], rows);
        let text = format!(
            "`shop.test` is healthy\nID         DETAIL\nshop-db-1  [redacted] is up\n{long}  token=[redacted]\n"
        );
        assert_eq!(report.to_text(&secrets), text);
        let checks = json!([{"id": "shop-db-1", "detail": "[redacted] is up"}, {"id": long, "detail": "token=[redacted]"}]);
        assert_eq!(report.to_json(&secrets)["checks"], checks);
    }
}
