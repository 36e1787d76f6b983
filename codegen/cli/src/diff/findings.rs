//! The content of a report, which all formats share.

use std::collections::BTreeSet;
use std::fmt;

use counterpart_build::verdict::{Breaks, Change, Position, Side};
use counterpart_build::{Diff, Sources, Verdict, VersionStep, first_few};
use counterpart_values::witness::Search;

use super::accepted::Accepted;
use super::example::Example;
use super::exemption::{self, Moment};
use crate::report::counted;

/// The number of operations that a sentence names.
const NAMED_OPERATIONS: usize = 3;

/// The search budget for all examples in a report. It counts steps rather than time, so that the
/// report is the same on every machine.
const EXAMPLE_STEPS: usize = 2_000_000;

const NOW_PUBLIC: &str = ", so anyone can now call it";

pub(crate) struct Findings<'a> {
    /// The most serious first, and otherwise in the order of the contract.
    pub(crate) changes: Vec<Finding<'a>>,
    /// The parts that were not compared.
    pub(crate) gaps: Vec<Gap>,
    /// True if one of those parts is known to have changed.
    pub(crate) has_changed_gaps: bool,
    pub(super) unused: Vec<UnusedEntry>,
    former_ids: &'a [String],
    pub(super) step: &'a VersionStep,
    /// True if no change fails the command, as for a workspace's crate without an accept file.
    pub(super) is_advisory: bool,
}

pub(crate) struct Finding<'a> {
    pub(super) change: &'a Change,
    pub(super) id: String,
    pub(super) sentence: String,
    pub(super) location: Option<Location>,
    pub(super) example: Option<Example<'a>>,
    /// The reason in the file of accepted changes, which can be empty.
    pub(super) accepted: Option<String>,
    /// The lines that exempt the change, as `FILE:LINE`. If there are any, it counts as accepted.
    pub(super) exempt_by: Vec<String>,
    /// Those of the [`uses`](Change::uses) that fail the command and are not accepted.
    open_uses: Vec<&'a Change>,
    /// Whether it fails the command unless it is accepted.
    is_serious: bool,
}

pub(crate) struct Gap {
    pub(super) sentence: String,
    pub(super) location: Option<Location>,
}

/// An entry of the file of accepted changes that matches no change.
pub(super) struct UnusedEntry {
    pub(super) file: String,
    pub(super) line: usize,
    pub(super) id: String,
}

pub(super) struct Location {
    pub(super) side: Side,
    pub(super) file: String,
    pub(super) line: usize,
    pub(super) column: usize,
}

impl<'a> Findings<'a> {
    /// `shown` replaces temporary paths in a text.
    pub(crate) fn new(
        verdict: &'a Verdict,
        sources: &Sources,
        shown: &dyn Fn(&str) -> String,
    ) -> Self {
        let locate = |Position { side, span }| {
            let source = sources.get(span.source);
            let at = source.position(span.start);
            Location { side, file: shown(source.name()), line: at.line, column: at.column }
        };
        let changes = verdict.report.changes.iter().map(|change| Finding {
            change,
            id: change.id(),
            sentence: shown(&change.sentence) + if change.is_now_public { NOW_PUBLIC } else { "" },
            location: change.position.map(locate),
            example: None,
            accepted: None,
            exempt_by: Vec::new(),
            open_uses: change.uses.iter().filter(|one| one.breaks.hurts_callers()).collect(),
            is_serious: change.breaks.hurts_callers(),
        });
        let gaps = verdict.report.not_compared.iter();
        let gaps = gaps
            .map(|gap| Gap { sentence: shown(&gap.sentence), location: gap.position.map(locate) });
        let mut findings = Self {
            changes: changes.collect(),
            gaps: gaps.collect(),
            has_changed_gaps: verdict.report.has_uncompared_changes,
            unused: Vec::new(),
            former_ids: &verdict.report.former_ids,
            step: &verdict.step,
            is_advisory: false,
        };
        findings.sort();
        findings
    }

    /// Makes changes that break these parties fail the command too.
    pub(super) fn fail_on(&mut self, parties: Breaks) {
        let is_serious =
            |change: &&Change| change.breaks.hurts_callers() || change.breaks.intersects(parties);
        for finding in &mut self.changes {
            finding.is_serious = is_serious(&finding.change);
            finding.open_uses = finding.change.uses.iter().filter(is_serious).collect();
        }
        self.sort();
    }

    /// Makes a proto's new request fields and enum values fail the command too.
    pub(super) fn fail_on_new_input(&mut self) {
        for finding in &mut self.changes {
            finding.is_serious |= finding.change.is_new_input;
        }
        self.sort();
    }

    pub(super) fn fails(&self) -> bool {
        !self.is_advisory && self.changes.iter().any(Finding::fails)
    }

    pub(super) fn search_examples(&mut self, diff: &'a Diff) {
        let Some((old, new)) = diff.old.contract.as_ref().zip(diff.new.contract.as_ref()) else {
            return;
        };
        let mut search = Search::new(old, new).with_budget(EXAMPLE_STEPS);
        for finding in &mut self.changes {
            let found =
                finding.change.narrowing.as_ref().and_then(|narrowing| search.example(narrowing));
            finding.example = found.map(|found| Example { found, language: diff.language });
        }
        if search.is_exhausted() {
            eprintln!(
                "note: some changes have no example because the search limit was reached; this \
                 doesn't affect the verdicts"
            );
        }
    }

    pub(super) fn accept(&mut self, accepted: &Accepted) {
        for entry in &accepted.entries {
            let is_named = |change: &Change| entry.accepts(change, self.step.old.as_deref());
            let is_former = self.former_ids.contains(&entry.id);
            let is_affected = |finding: &Finding<'_>| {
                is_named(finding.change) || finding.change.uses.iter().any(is_named)
            };
            if !self.changes.iter().any(is_affected) && !is_former {
                self.unused.push(UnusedEntry {
                    file: accepted.file.clone(),
                    line: entry.line,
                    id: entry.id.clone(),
                });
            }

            // A former ID can stand for several changes.
            for finding in self.changes.iter_mut().filter(|finding| is_affected(finding)) {
                // The entry for one use of a schema does not accept the change at its other uses.
                finding.open_uses.retain(|one| !is_named(one));
                if is_named(finding.change) || finding.open_uses.is_empty() {
                    finding.accepted = Some(entry.reason.clone());
                }
            }
        }
        self.sort();
    }

    /// Applies the exemptions to the changes that still fail.
    pub(super) fn exempt(&mut self, accepted: &Accepted, now: Moment) {
        for finding in self.changes.iter_mut().filter(|finding| finding.fails()) {
            let mut open = finding.change.clone();
            if !finding.open_uses.is_empty() {
                open.scopes = finding.open_uses.iter().flat_map(|one| one.scopes.clone()).collect();
            }
            let Some(lines) = exemption::covering(&accepted.exemptions, &open, now) else {
                continue;
            };
            let reasons =
                lines.iter().map(|one| one.reason.as_str()).filter(|reason| !reason.is_empty());
            finding.accepted = Some(reasons.collect::<Vec<_>>().join("; "));
            finding.exempt_by =
                lines.iter().map(|one| format!("{}:{}", accepted.file, one.line)).collect();
        }
        self.sort();
    }

    /// The values of `x-sunset` that are no dates, among the changes that fail.
    pub(super) fn unreadable_sunsets(&self) -> BTreeSet<&str> {
        let scopes = self
            .changes
            .iter()
            .filter(|finding| finding.fails())
            .flat_map(|finding| &finding.change.scopes);
        scopes
            .filter_map(|scope| scope.sunset.as_deref())
            .filter(|sunset| Moment::parse(sunset).is_none())
            .collect()
    }

    /// `5 changes: 2 break callers (1 accepted), 1 is safe for callers, 2 are compatible`
    pub(super) fn summary(&self) -> String {
        let part = |group, one, many| {
            let members = || self.changes.iter().filter(|finding| finding.group() == group);
            let excused = ["accepted", "exempt"].into_iter().filter_map(|excuse| {
                let count = members().filter(|finding| finding.excuse() == Some(excuse)).count();
                (count > 0).then(|| format!("{count} {excuse}"))
            });
            let excused = excused.collect::<Vec<_>>().join(", ");
            let accepted = if excused.is_empty() { excused } else { format!(" ({excused})") };
            Some(members().count())
                .filter(|count| *count > 0)
                .map(|count| counted(count, one, many) + &accepted)
        };
        let parts = [
            part(Group::Callers, "breaks callers", "break callers"),
            part(Group::Public, "makes an operation public", "make operations public"),
            part(Group::Others, "is safe for callers", "are safe for callers"),
            part(Group::Compatible, "is compatible", "are compatible"),
        ];
        let mut text = match self.changes.len() {
            0 if self.has_changed_gaps => {
                "only parts that can't be compared have changed".to_owned()
            }
            0 => "no changes".to_owned(),
            count => format!(
                "{}: {}",
                counted(count, "change", "changes"),
                parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
            ),
        };
        // It goes without saying for the changes that break callers.
        let failing = || self.changes.iter().filter(|finding| finding.fails());
        if failing().any(|finding| finding.group() != Group::Callers) {
            text += &format!("; {} acceptance", counted(failing().count(), "needs", "need"));
        }
        if !self.gaps.is_empty() {
            text +=
                &format!("; {} not compared", counted(self.gaps.len(), "part was", "parts were"));
        }
        text
    }

    fn sort(&mut self) {
        self.changes.sort_by_key(|finding| {
            let worst = Breaks::NAMED
                .iter()
                .position(|(party, _)| finding.change.breaks.intersects(*party));
            (
                !finding.fails(),
                finding.exempt_by.is_empty(),
                finding.accepted.is_none(),
                finding.group(),
                worst,
                std::cmp::Reverse(finding.change.step),
            )
        });
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Group {
    Callers,
    /// Operations that no longer require credentials.
    Public,
    Others,
    Compatible,
}

impl Finding<'_> {
    pub(super) fn fails(&self) -> bool {
        self.is_serious && self.accepted.is_none()
    }

    /// `accepted` or `exempt`, if the file of accepted changes covers the change.
    pub(super) fn excuse(&self) -> Option<&'static str> {
        self.accepted.is_some().then_some(if self.exempt_by.is_empty() {
            "accepted"
        } else {
            "exempt"
        })
    }

    /// `accepted.txt:2, accepted.txt:5`
    pub(super) fn exemptions(&self) -> Option<String> {
        (!self.exempt_by.is_empty()).then(|| self.exempt_by.join(", "))
    }

    pub(super) fn group(&self) -> Group {
        match self.change.breaks {
            Breaks::NOTHING => Group::Compatible,
            breaks if breaks.hurts_callers() => Group::Callers,
            _ if self.change.is_now_public => Group::Public,
            _ => Group::Others,
        }
    }

    /// Returns true unless the change is compatible and needs no entry in an accept file.
    pub(super) fn needs_attention(&self) -> bool {
        self.is_serious || self.group() != Group::Compatible
    }

    /// `breaks callers, Rust names`, or `compatible`.
    pub(crate) fn verdict(&self) -> String {
        if self.is_serious && self.group() == Group::Compatible {
            return "compatible, but new to handlers".to_owned();
        }
        verdict(self.change.breaks)
    }

    /// `listPets, getPet, addPet and 2 more`
    pub(super) fn operations(&self) -> Option<String> {
        let all = &self.change.operations;
        (!all.is_empty()).then(|| first_few(all, NAMED_OPERATIONS))
    }

    /// `listPets: SENTENCE`
    pub(crate) fn with_operations(&self) -> String {
        self.operations().map_or_else(
            || self.sentence.clone(),
            |operations| format!("{operations}: {}", self.sentence),
        )
    }
}

pub(super) fn verdict(breaks: Breaks) -> String {
    let words = breaks.names().map(|name| match name {
        "binary" => "the binary format",
        "json" => "JSON",
        "source" => "source code",
        "rust-names" => "Rust names",
        other => other,
    });
    let words: Vec<&str> = words.collect();
    if words.is_empty() { "compatible".to_owned() } else { format!("breaks {}", words.join(", ")) }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", self.file, self.line, self.column)
    }
}

impl fmt::Display for UnusedEntry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "`{}:{}` accepts `{}`, which doesn't match any change; remove the line",
            self.file, self.line, self.id
        )
    }
}
