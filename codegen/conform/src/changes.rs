//! The existing resources that are gone or changed after a run.

use std::collections::{BTreeSet, HashSet};

use counterpart_diagnostic::render::escape;
use serde_json::{Value, json};

use crate::listing::abridged;

/// Maximum number of resources that a warning lists.
const LISTED: usize = 20;
/// Maximum number of requests that a line of the text report names.
const NAMED: usize = 5;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Change {
    Gone,
    /// JSON pointers to the parts that differ. Their values may be secrets, and are not kept.
    Changed(Vec<String>),
    /// It has left its list but can still be read, like an archived item.
    Hidden,
    Unknown(Obstacle),
}

/// The reason for which a resource could not be checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// It is missing from a list that may have further pages, and has no `GET` of its own.
    Unlisted,
    /// The request has failed, or the time was up.
    Unreadable,
    /// It's a file whose bytes differ. That doesn't prove a change, since a file may have a
    /// timestamp or test data.
    ContentDiffers,
    /// The run had reached its limit of recorded resources.
    Unrecorded,
    /// It's missing, but nothing shows that it existed before the run's first write.
    MayBeOwn,
}

#[derive(Debug, Default)]
pub(crate) struct Changes {
    /// The paths or descriptions of resources, in the order in which the run has seen them.
    pub(crate) entries: Vec<(String, Change)>,
    /// The requests whose responses were compared, like `GET /notes`.
    pub(crate) requests: BTreeSet<String>,
    /// The resources in those responses.
    pub(crate) resources: HashSet<String>,
    /// The lists and singletons that couldn't be read before the tests.
    pub(crate) unread: BTreeSet<String>,
}

impl Change {
    fn pointers(&self) -> &[String] {
        if let Self::Changed(pointers) = self { pointers } else { &[] }
    }
}

impl Changes {
    /// A resource may be seen in a list and by itself. The first `Gone` or `Changed` counts.
    pub(crate) fn add(&mut self, resource: String, change: Change) {
        match self.entries.iter_mut().find(|(known, _)| *known == resource) {
            Some((_, known @ (Change::Unknown(_) | Change::Hidden))) => *known = change,
            Some(_) => {}
            None => self.entries.push((resource, change)),
        }
    }

    /// Whether all recorded data that's known to predate the run was found as it was.
    pub(crate) fn is_intact(&self) -> bool {
        self.entries.iter().all(|(_, change)| *change == Change::Unknown(Obstacle::MayBeOwn))
    }

    /// A message for the resources that are gone or changed, and one for the unchecked ones.
    pub(crate) fn messages(&self) -> impl Iterator<Item = String> {
        let groups = [
            ("existing data was modified, either by this run or by another client:", false),
            ("some existing data couldn't be checked for changes:", true),
        ];
        groups.into_iter().filter_map(|(heading, is_unknown)| {
            let entries = self
                .entries
                .iter()
                .filter(|(_, change)| matches!(change, Change::Unknown(_)) == is_unknown);
            let lines =
                entries.map(|(resource, change)| format!("- {resource} {}", predicate(change)));
            let list = abridged(lines, LISTED).join("\n");
            (!list.is_empty()).then(|| format!("{heading}\n{list}"))
        })
    }

    /// What was compared, as lines of the text report.
    pub(crate) fn scope_text(&self) -> String {
        let mut text =
            format!("\nexisting resources checked for changes: {}\n", self.resources.len());
        for (label, requests) in [("compared", &self.requests), ("couldn't read", &self.unread)] {
            let named = abridged(requests.iter().cloned(), NAMED);
            if !named.is_empty() {
                text += &format!("        {label} {}\n", escape(&named.join(", ")));
            }
        }
        text
    }

    /// The `compared` property of the report.
    pub(crate) fn scope_json(&self) -> Value {
        json!({ "resources": self.resources.len(), "requests": self.requests, "unread": self.unread })
    }

    pub(crate) fn json(&self) -> Value {
        let entry = |(resource, change): &(String, Change)| {
            let state = match change {
                Change::Gone => "gone",
                Change::Changed(_) | Change::Hidden => "changed",
                Change::Unknown(_) => "unknown",
            };
            json!({ "resource": resource, "state": state, "properties": change.pointers() })
        };
        self.entries.iter().map(entry).collect()
    }
}

fn predicate(change: &Change) -> String {
    let parts = change.pointers().iter().filter(|pointer| !pointer.is_empty());
    // A line break in a name from the server must not begin a line of the report.
    let parts: Vec<String> =
        parts.map(|pointer| format!("`{}`", pointer.replace('\n', r"\u{a}"))).collect();

    let text = match change {
        Change::Gone => "no longer exists",
        Change::Hidden => "still exists, but is no longer listed",
        Change::Changed(_) if parts.is_empty() => "has changed",
        Change::Changed(_) => return format!("has changed at {}", parts.join(", ")),
        Change::Unknown(Obstacle::Unlisted) => {
            "is no longer listed (deleted, or moved to another page)"
        }
        Change::Unknown(Obstacle::Unreadable) => "couldn't be fetched again",
        Change::Unknown(Obstacle::ContentDiffers) => {
            "has different bytes (modified, or contains a timestamp or test data)"
        }
        Change::Unknown(Obstacle::MayBeOwn) => "is missing, but may have been test data",
        Change::Unknown(Obstacle::Unrecorded) => {
            "wasn't recorded because the tracking limit was reached"
        }
    };
    text.to_owned()
}
