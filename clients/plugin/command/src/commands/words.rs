//! A provider's words for actions that the contract can only call an update or a replacement.
//!
//! They are for people. `--json` keeps the words of the contract, and has these in events.

use std::collections::BTreeMap;

use counterpart_plugin_launcher::preview::{ACTION, FORGET};
use plugin::types::{ChangeCounts, LogLine, ResourceChange};

use crate::event::action;
use crate::report::Report;

/// By the names of the resources.
#[derive(Clone, Default)]
pub(super) struct Words(BTreeMap<String, String>);

impl Words {
    /// Ignores a line about anything else.
    pub(super) fn add(&mut self, line: &LogLine) {
        if line.source == ACTION
            && let Some((word, resource)) = line.message.split_once(": ")
        {
            self.0.insert(resource.to_owned(), word.to_owned());
        }
    }

    pub(super) fn for_change(&self, change: &ResourceChange) -> String {
        self.0.get(&change.resource).cloned().unwrap_or_else(|| action(change.action()))
    }

    /// The resources that leave the state and continue to exist.
    pub(super) fn forgotten(&self) -> Vec<&str> {
        self.with_word(FORGET)
    }

    pub(super) fn counts(&self, summary: &str, counts: Option<ChangeCounts>) -> Report {
        let count = |word: &str| u32::try_from(self.with_word(word).len()).unwrap_or(u32::MAX);
        let updates =
            [(count("import"), "imported"), (count("move"), "moved"), (count(FORGET), "forgotten")];
        Report::counts(summary, counts, &updates)
    }

    fn with_word(&self, word: &str) -> Vec<&str> {
        let found = self.0.iter().filter(|(_, other)| *other == word);
        found.map(|(resource, _)| resource.as_str()).collect()
    }
}
