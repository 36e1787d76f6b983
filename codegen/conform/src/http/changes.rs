//! The existing resources that are gone or changed after a run.

use serde_json::{Value, json};

/// Maximum number of resources that a warning lists.
const LISTED: usize = 20;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Change {
    Gone,
    /// JSON pointers to the parts that differ. Their values may be secrets, and are not kept.
    Changed(Vec<String>),
    Unknown(Obstacle),
}

/// The reason for which a resource could not be checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Obstacle {
    /// It is missing from a list that may have further pages, and has no `GET` of its own.
    Unlisted,
    /// The request has failed, or the time was up.
    Unreadable,
    /// The run had reached its limit of recorded resources.
    Unrecorded,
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
            Some((_, known @ Change::Unknown(_))) => *known = change,
            Some(_) => {}
            None => self.0.push((resource, change)),
        }
    }

    /// Adds resources that have no other result.
    pub(super) fn add_unrecorded(&mut self, resources: impl Iterator<Item = String>) {
        self.0.extend(resources.map(|resource| (resource, Change::Unknown(Obstacle::Unrecorded))));
    }

    /// The messages of the warnings. There is none if all resources are as they were.
    pub(super) fn warnings(&self) -> Vec<String> {
        let (unknown, changed): (Vec<_>, Vec<_>) =
            self.0.iter().partition(|(_, change)| matches!(change, Change::Unknown(_)));

        let lists = [
            ("existing data was modified, either by this run or by another client:", changed),
            ("some existing data couldn't be checked for changes:", unknown),
        ];
        let lists = lists.into_iter().filter(|(_, entries)| !entries.is_empty());
        lists.map(|(heading, entries)| warning(heading, &entries)).collect()
    }

    pub(super) fn json(&self) -> Value {
        let entry = |(resource, change): &(String, Change)| {
            let state = match change {
                Change::Gone => "gone",
                Change::Changed(_) => "changed",
                Change::Unknown(_) => "unknown",
            };
            json!({ "resource": resource, "state": state, "properties": change.pointers() })
        };
        self.0.iter().map(entry).collect()
    }
}

fn warning(heading: &str, entries: &[&(String, Change)]) -> String {
    let mut lines = vec![heading.to_owned()];
    for (resource, change) in entries.iter().take(LISTED) {
        lines.push(format!("- {resource} {}", predicate(change)));
    }
    if entries.len() > LISTED {
        lines
            .push(format!("and {} more (use `--format json` to list all)", entries.len() - LISTED));
    }
    lines.join("\n")
}

fn predicate(change: &Change) -> String {
    let parts = change.pointers().iter().filter(|pointer| !pointer.is_empty());
    // A line break in a name from the server must not begin a line of the report.
    let parts: Vec<String> =
        parts.map(|pointer| format!("`{}`", pointer.replace('\n', r"\u{a}"))).collect();

    let text = match change {
        Change::Gone => "no longer exists",
        Change::Changed(_) if parts.is_empty() => "has changed",
        Change::Changed(_) => return format!("has changed at {}", parts.join(", ")),
        Change::Unknown(Obstacle::Unlisted) => {
            "is no longer listed (deleted, or moved to another page)"
        }
        Change::Unknown(Obstacle::Unreadable) => "couldn't be fetched again",
        Change::Unknown(Obstacle::Unrecorded) => {
            "wasn't recorded because the tracking limit was reached"
        }
    };
    text.to_owned()
}
