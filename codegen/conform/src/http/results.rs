//! Groups the symptoms of a run: by operation for programs, and by cause for people.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};
use std::hash::Hash;

use serde_json::{Value, json};

use super::id::is_of_operation;
use super::report::{Check, Outcome};
use super::symptom::Symptom;

/// Maximum number of cases that are listed below a heading.
const LISTED_CASES: usize = 12;
/// Maximum number of further operations that the text names for one cause.
const LISTED_OPERATIONS: usize = 8;

/// A difference between the server and the document, from
/// [`Report::differences`](super::Report::differences).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Difference {
    /// For [`Plan::accept`](super::Plan::accept), such as `response-status:3f1c09a2b7de`.
    ///
    /// It covers the operation and the rule or place, and does not depend on the seed.
    /// An operation's server errors with one status have the same id, which changes if no request
    /// to it succeeds.
    pub id: String,
    /// For example `GET /pets`.
    pub operation: String,
    /// A sentence about the first request that showed the difference.
    pub message: String,
}

#[derive(Debug, Default)]
pub(super) struct Results {
    /// In the order of the operations.
    pub(super) open: Vec<Symptom>,
    pub(super) accepted: Vec<Symptom>,
    /// The titles of the operations that got no request.
    pub(super) uncalled: Vec<String>,
    /// The ids of the differences that trials without a result could have shown.
    pub(super) untested: HashSet<String>,
}

/// Symptoms with one cause. The first one is the example.
struct Entry<'r> {
    first: &'r Symptom,
    all: Vec<&'r Symptom>,
}

impl Results {
    /// A check for each operation and message.
    pub(super) fn checks(&self) -> Vec<Check> {
        let entries = entries(&self.open, |one| (&one.check.id, &one.check.message));
        entries.iter().map(Entry::check).collect()
    }

    /// A check for each cause, the worst first, with the lines that name its other operations.
    pub(super) fn causes(&self) -> Vec<(Check, Vec<String>)> {
        let shown = |entry: &Entry<'_>| {
            let mut check = entry.check();
            let others = entry.operations().split_off(1);
            if !others.is_empty() {
                check.id += &format!(" and {} more", others.len());
                if entry.first.id.is_none() {
                    check.message.clone_from(&entry.first.cause);
                }
            }
            let mut lines: Vec<String> =
                others.iter().take(LISTED_OPERATIONS).map(|id| format!("also {id}")).collect();
            if others.len() > LISTED_OPERATIONS {
                lines.push(format!(
                    "and {} more, which `--format json` lists",
                    others.len() - LISTED_OPERATIONS
                ));
            }
            (check, lines)
        };
        self.by_cause().iter().map(shown).collect()
    }

    pub(super) fn differences(&self) -> Vec<Difference> {
        differences(&self.open)
    }

    pub(super) fn is_stale(&self, id: &str) -> bool {
        self.accepted.iter().all(|one| one.id.as_deref() != Some(id))
            && !self.untested.contains(id)
            && !self.uncalled.iter().any(|title| is_of_operation(id, title))
    }

    /// `; 3 causes; 2 accepted`, to follow the numbers of checks.
    pub(super) fn summary(&self) -> String {
        let causes = match self.by_cause().iter().filter(|entry| entry.is_complaint()).count() {
            0 => String::new(),
            1 => "; 1 cause".to_owned(),
            count => format!("; {count} causes"),
        };
        match differences(&self.accepted).len() {
            0 => causes,
            count => format!("{causes}; {count} accepted"),
        }
    }

    /// The properties `causes` and `accepted` of the report.
    pub(super) fn json(&self) -> [(String, Value); 2] {
        let listed = |differences: Vec<Difference>| -> Value {
            let json = |one: Difference| json!({ "id": one.id, "operation": one.operation, "message": one.message });
            differences.into_iter().map(json).collect()
        };
        let cause = |entry: &Entry<'_>| {
            let check = entry.check();
            json!({
                "kind": entry.first.kind.as_str(),
                "result": check.outcome.as_str(),
                "message": check.message,
                "curl": check.curl,
                "operations": entry.operations(),
                "differences": listed(differences(entry.all.iter().copied())),
            })
        };
        let causes: Value =
            self.by_cause().iter().filter(|entry| entry.is_complaint()).map(cause).collect();
        [
            ("causes".to_owned(), causes),
            ("accepted".to_owned(), listed(differences(&self.accepted))),
        ]
    }

    fn by_cause(&self) -> Vec<Entry<'_>> {
        let causes = entries(&self.open, |one| (one.check.outcome.as_str(), one.kind, &one.cause));
        // The cases below a heading stay together if the same operations have them.
        let lists = grouped(causes, |entry| {
            let Symptom { check, kind, case, cause, .. } = entry.first;
            (
                check.outcome.as_str(),
                *kind,
                if case.is_some() { &check.message } else { cause },
                entry.operations(),
            )
        });
        let mut merged: Vec<Entry<'_>> = lists
            .into_iter()
            .filter_map(|list| Entry::new(list.into_iter().flat_map(|entry| entry.all).collect()))
            .collect();
        merged.sort_by_cached_key(|entry| {
            let order =
                [Outcome::Error, Outcome::Fail, Outcome::Warn, Outcome::Skip, Outcome::Pass];
            let weight = order.iter().position(|outcome| *outcome == entry.first.check.outcome);
            (weight, entry.first.kind, Reverse(entry.operations().len()))
        });
        merged
    }
}

impl<'r> Entry<'r> {
    fn new(all: Vec<&'r Symptom>) -> Option<Self> {
        Some(Self { first: *all.first()?, all })
    }

    fn is_complaint(&self) -> bool {
        matches!(self.first.check.outcome, Outcome::Fail | Outcome::Warn)
    }

    /// Begins with the operation of the example.
    fn operations(&self) -> Vec<&'r str> {
        let groups = entries(self.all.iter().copied(), |one| &one.check.id);
        groups.into_iter().map(|group| group.first.check.id.as_str()).collect()
    }

    /// The check of the example, with the cases of its operation.
    fn check(&self) -> Check {
        let mut check = self.first.check.clone();
        let own = self.all.iter().filter(|one| one.check.id == self.first.check.id);
        let cases: Vec<&String> = own.filter_map(|one| one.case.as_ref()).collect();
        cases.iter().take(LISTED_CASES).for_each(|case| check.message += &format!("\n- {case}"));
        if cases.len() > LISTED_CASES {
            check.message += &format!("\nand {} more", cases.len() - LISTED_CASES);
        }
        check
    }
}

/// One for each id.
fn differences<'r>(symptoms: impl IntoIterator<Item = &'r Symptom>) -> Vec<Difference> {
    let difference = |Entry { first, .. }: Entry<'r>| {
        Some(Difference {
            id: first.id.clone()?,
            operation: first.check.id.clone(),
            message: first.sentence(),
        })
    };
    entries(symptoms, |one| &one.id).into_iter().filter_map(difference).collect()
}

fn entries<'r, K: Eq + Hash>(
    symptoms: impl IntoIterator<Item = &'r Symptom>,
    key: impl Fn(&'r Symptom) -> K,
) -> Vec<Entry<'r>> {
    grouped(symptoms, |one: &&'r Symptom| key(one)).into_iter().filter_map(Entry::new).collect()
}

/// Groups and their items keep the order in which they first occur.
fn grouped<T, K: Eq + Hash>(
    items: impl IntoIterator<Item = T>,
    key: impl Fn(&T) -> K,
) -> Vec<Vec<T>> {
    let mut indices = HashMap::new();
    let mut groups = Vec::<Vec<T>>::new();
    for item in items {
        let index = *indices.entry(key(&item)).or_insert(groups.len());
        match groups.get_mut(index) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}
