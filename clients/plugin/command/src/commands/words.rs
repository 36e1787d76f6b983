//! A provider's words for actions that the contract can only call an update or a replacement.
//!
//! They are for people. `--json` keeps the words of the contract, and has these in events.

use std::collections::BTreeMap;

use counterpart_plugin_launcher::internal::{ActionWord, PreviewNote};
use plugin::types::{ChangeCounts, LogLine, ResourceChange};

use crate::event::action;
use crate::report::Report;

/// By the names of the resources.
#[derive(Clone, Default)]
pub(super) struct Words(BTreeMap<String, ActionWord>);

impl Words {
    /// Ignores a line about anything else.
    pub(super) fn add(&mut self, line: &LogLine) {
        let note = PreviewNote::from_log_line(&line.source, &line.message);
        if let Some(PreviewNote::Action { word, resource }) = note {
            self.0.insert(resource.to_owned(), word);
        }
    }

    pub(super) fn for_change(&self, change: &ResourceChange) -> String {
        let word = self.0.get(&change.resource);
        word.map_or_else(|| action(change.action()), |word| word.as_str().to_owned())
    }

    /// The resources that leave the state and continue to exist.
    pub(super) fn forgotten(&self) -> Vec<&str> {
        let found = self.0.iter().filter(|(_, word)| **word == ActionWord::Forget);
        found.map(|(resource, _)| resource.as_str()).collect()
    }

    pub(super) fn counts(&self, summary: &str, counts: Option<ChangeCounts>) -> Report {
        let [mut imported, mut moved, mut forgotten] = [0; 3];
        for word in self.0.values() {
            match word {
                ActionWord::Import => imported += 1,
                ActionWord::Move => moved += 1,
                ActionWord::Forget => forgotten += 1,
                ActionWord::Other(_) => {}
            }
        }
        let updates = [(imported, "imported"), (moved, "moved"), (forgotten, "forgotten")];
        Report::counts(summary, counts, &updates)
    }
}
