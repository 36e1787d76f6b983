//! The report of a repair. It leaves out the findings that no overlay could fix, such as server
//! errors and accepted invalid requests.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools;

use super::WrittenOverlay;
use crate::leftovers::Leftovers;
use crate::report::{Check, Outcome, Report, check};

/// What an [`Overlay`](super::Overlay) has repaired, and what it hasn't.
#[derive(Debug, Default)]
pub struct RepairSummary {
    repairs: Vec<String>,
    omissions: BTreeSet<String>,
    harmless: BTreeSet<String>,
    /// The checks about a whole run or the document, such as an interruption or changed data.
    remarks: Vec<Check>,
    /// The titles of the operations that succeeded in no run, by the advice for them.
    unsuccessful: BTreeMap<String, Vec<String>>,
    /// A line for each operation and run, if it only succeeded in other runs.
    partly_unsuccessful: Vec<String>,
    /// The titles in those two lists, without a trailing slash. `None` before the first overlay.
    open: Option<BTreeSet<String>>,
}

impl RepairSummary {
    /// Adds an overlay, and the reports of the runs that it has recorded. The runs may only differ
    /// in their [values](crate::http::Options::values).
    ///
    /// A later call is for the same operations, after the overlay has corrected some paths. An
    /// operation only has to succeed in one of the calls.
    pub fn add(&mut self, written: &WrittenOverlay, runs: &[Report]) {
        self.repairs.extend_from_slice(&written.repairs);
        self.omissions.extend(written.omissions.iter().cloned());
        self.harmless.extend(written.harmless.iter().cloned());
        self.unsuccessful.clear();
        self.partly_unsuccessful.clear();
        let earlier = self.open.take();
        let mut open = BTreeSet::new();

        let has_progress =
            !written.moved.is_empty() || runs.iter().any(|run| run.total_failure().is_none());
        for (index, run) in runs.iter().enumerate() {
            self.add_remarks(run, run.total_failure().filter(|_| has_progress));

            for (title, advice) in run.unsuccessful() {
                let route = title.trim_end_matches('/');
                if earlier.as_ref().is_some_and(|earlier| !earlier.contains(route)) {
                    continue;
                }
                open.insert(route.to_owned());

                let has_failed =
                    |run: &Report| run.unsuccessful().iter().any(|one| one.0 == *title);
                if !runs.iter().all(has_failed) {
                    self.partly_unsuccessful.push(format!("{title}, with value {}", index + 1));
                } else if index == 0 {
                    self.unsuccessful.entry(advice.clone()).or_default().push(title.clone());
                }
            }
        }
        self.open = Some(open);
    }

    /// One check for each part of the summary. None fails if everything was repaired.
    pub fn checks(&self) -> Vec<Check> {
        let list = |id: &str, outcome, heading: &str, items: &[String]| {
            // A line break in a name from the document or the server must not begin a line.
            let lines = items.iter().map(|item| format!("- {}", item.replace('\n', r"\u{a}")));
            let lines: Vec<String> = heading.lines().map(str::to_owned).chain(lines).collect();
            (!items.is_empty()).then(|| check(id, outcome, lines.join("\n")))
        };

        let mut checks = Vec::from_iter(list("repaired", Outcome::Pass, "", &self.repairs));
        for (id, outcome, sentences) in [
            ("needs no repair", Outcome::Pass, &self.harmless),
            ("not repaired", Outcome::Fail, &self.omissions),
        ] {
            let sentences: Vec<String> = sentences.iter().cloned().collect();
            checks.extend(list(id, outcome, "", &sentences));
        }
        checks.extend_from_slice(&self.remarks);
        let heading = "these only succeeded with another `--value` of the same name:";
        checks.extend(list("partly checked", Outcome::Warn, heading, &self.partly_unsuccessful));
        for (advice, titles) in &self.unsuccessful {
            checks.extend(list("never succeeded", Outcome::Fail, &format!("{advice}:"), titles));
        }
        checks
    }

    fn add_remarks(&mut self, run: &Report, outdated: Option<&Check>) {
        let general = run.checks().iter().filter(|one| ["run", "document"].contains(&&*one.id));
        let leftovers = run.leftovers.as_ref().map(Leftovers::text).filter(|text| !text.is_empty());
        let leftovers = leftovers.map(|text| {
            let lines = text.trim().lines().map(str::trim_start).join("\n");
            check("run", Outcome::Warn, lines)
        });

        for remark in general.filter(|one| Some(*one) != outdated).cloned().chain(leftovers) {
            if !self.remarks.contains(&remark) {
                self.remarks.push(remark);
            }
        }
    }
}
