//! The existing resources that are gone or changed after a run.

use serde_json::{Value, json};

/// Maximum number of resources that a warning lists.
const LISTED: usize = 20;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Change {
    Gone,
    /// JSON pointers to the parts that differ. Their values may be secrets, and are not kept.
    Changed(Vec<String>),
    /// The resource could not be read again.
    Unknown,
}

/// The paths or descriptions of resources, in the order in which the run has seen them.
#[derive(Debug, Default)]
pub(super) struct Changes(Vec<(String, Change)>);

impl Change {
    pub(super) fn map_names(self, map: impl Fn(&str) -> String) -> Self {
        match self {
            Self::Changed(pointers) => Self::Changed(pointers.iter().map(|one| map(one)).collect()),
            other => other,
        }
    }

    fn pointers(&self) -> &[String] {
        if let Self::Changed(pointers) = self { pointers } else { &[] }
    }
}

impl Changes {
    /// A resource may be seen in a list and by itself. The first definite result counts.
    pub(super) fn add(&mut self, resource: String, change: Change) {
        match self.0.iter_mut().find(|(known, _)| *known == resource) {
            Some((_, known @ Change::Unknown)) => *known = change,
            Some(_) => {}
            None => self.0.push((resource, change)),
        }
    }

    /// The messages of the warnings. There is none if all resources are as they were.
    pub(super) fn warnings(&self) -> Vec<String> {
        let lines: Vec<String> =
            self.0.iter().filter_map(|(resource, change)| line(resource, change)).collect();
        let mut warnings = Vec::new();

        if !lines.is_empty() {
            let mut message =
                "existing data has changed, through this run or another user of the server:"
                    .to_owned();
            lines.iter().take(LISTED).for_each(|line| message += &format!("\n- {line}"));
            if lines.len() > LISTED {
                message +=
                    &format!("\nand {} more, which `--format json` lists", lines.len() - LISTED);
            }
            warnings.push(message);
        }

        let unknown = self.0.len() - lines.len();
        if unknown > 0 {
            let noun = if unknown == 1 { "resource" } else { "resources" };
            warnings.push(format!(
                "{unknown} existing {noun} could not be read again, so a change would go unnoticed"
            ));
        }
        warnings
    }

    pub(super) fn json(&self) -> Value {
        let entry = |(resource, change): &(String, Change)| {
            let state = match change {
                Change::Gone => "gone",
                Change::Changed(_) => "changed",
                Change::Unknown => "unknown",
            };
            json!({ "resource": resource, "state": state, "properties": change.pointers() })
        };
        self.0.iter().map(entry).collect()
    }
}

fn line(resource: &str, change: &Change) -> Option<String> {
    let parts = change.pointers().iter().filter(|pointer| !pointer.is_empty());
    // A line break in a name from the server must not begin a line of the report.
    let parts: Vec<String> =
        parts.map(|pointer| format!("`{}`", pointer.replace('\n', r"\u{a}"))).collect();

    match change {
        Change::Gone => Some(format!("{resource} is gone")),
        Change::Changed(_) if parts.is_empty() => Some(format!("{resource} has changed")),
        Change::Changed(_) => Some(format!("{resource} has changed at {}", parts.join(", "))),
        Change::Unknown => None,
    }
}
