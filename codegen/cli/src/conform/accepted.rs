//! Applies the file of `--accept`, which has the format of `counterpart diff`.

use counterpart_conform::http::{Check, Difference, Level, Outcome, Plan, Report};

use crate::diff::accepted::{self, Accepted, Entry};

/// An entry with `@VERSION` only applies to that version of the document.
fn applies(entry: &Entry, version: &str) -> bool {
    entry.old_version.as_deref().is_none_or(|wanted| wanted == version)
}

pub(super) fn add_to_plan(plan: Plan, file: &Accepted, version: &str) -> Plan {
    file.entries
        .iter()
        .filter(|entry| applies(entry, version))
        .fold(plan, |plan, entry| plan.accept(&entry.id))
}

/// A warning that names the entries which have accepted nothing.
pub(super) fn stale_entries(report: &Report, file: &Accepted, version: &str) -> Option<Check> {
    let stale =
        file.entries.iter().filter(|entry| !applies(entry, version) || report.is_stale(&entry.id));
    let lines: Vec<String> =
        stale.map(|entry| format!("- {}:{}: {}", file.file, entry.line, entry.id)).collect();
    (!lines.is_empty()).then(|| Check {
        id: "accept".to_owned(),
        rule: String::new(),
        level: Level::Should,
        outcome: Outcome::Warn,
        message: format!(
            "these accepted mismatches didn't occur in this run; remove them if they've been \
             fixed:\n{}",
            lines.join("\n")
        ),
        curl: None,
    })
}

/// An entry for each difference that is not accepted yet.
pub(super) fn entries(report: &Report) -> String {
    let entry =
        |one: &Difference| accepted::entry(&format!("{}: {}", one.operation, one.message), &one.id);
    report.differences().iter().map(entry).collect()
}
