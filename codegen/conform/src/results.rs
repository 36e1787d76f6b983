//! Groups the symptoms of a run: by operation for programs, and by cause for people.

use std::cmp::Reverse;
use std::collections::HashSet;
use std::hash::Hash;

use counterpart_diagnostic::render::grouped;
use itertools::Itertools;
use serde_json::{Value, json};

use crate::excerpt::Excerpt;
use crate::id::is_of_operation;
use crate::listing::abridged;
use crate::report::{Check, Outcome};
use crate::symptom::{Kind, Symptom};

/// Maximum number of cases that are listed below a heading.
const LISTED_CASES: usize = 12;
/// Maximum number of further operations that the text names for one cause.
const LISTED_OPERATIONS: usize = 8;

/// A difference between the server and the document, from
/// [`Report::differences`](crate::http::Report::differences).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Difference {
    /// For [`Plan::accept`](crate::http::Plan::accept), such as `response-status:3f1c09a2b7de`.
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
pub(crate) struct Results {
    /// In the order of the operations.
    pub(crate) open: Vec<Symptom>,
    pub(crate) accepted: Vec<Symptom>,
    /// The titles of the operations that got no request, or lack some of their trials.
    pub(crate) incomplete: Vec<String>,
    /// The ids of the differences that trials without a result could have shown.
    pub(crate) untested: HashSet<String>,
    /// The title of each operation that was meant to be called and never succeeded, with the reason.
    pub(crate) unsuccessful: Vec<(String, String)>,
    /// The failed check of a run in which no request succeeded.
    pub(crate) total_failure: Option<Check>,
}

/// Symptoms with one cause. The first one is the example.
struct Entry<'r> {
    first: &'r Symptom,
    all: Vec<&'r Symptom>,
}

impl Results {
    /// A check for each operation and message, with the response to its command line.
    pub(crate) fn checks(&self) -> Vec<(Check, Option<Excerpt>)> {
        let entries = entries(&self.open, |one| (&one.check.id, &one.check.message));
        entries.iter().map(|entry| (entry.check(), entry.first.response.clone())).collect()
    }

    /// A check for each cause, the worst first, with the lines that follow its command line.
    pub(crate) fn causes(&self) -> Vec<(Check, Vec<String>)> {
        self.by_cause().iter().map(Entry::for_people).collect()
    }

    /// One for each id.
    pub(crate) fn differences(&self) -> Vec<Difference> {
        let difference = |first: &Symptom| {
            Some(Difference {
                id: first.id.clone()?,
                operation: first.check.id.clone(),
                message: first.sentence(),
            })
        };
        self.open.iter().unique_by(|one| &one.id).filter_map(difference).collect()
    }

    pub(crate) fn is_stale(&self, id: &str) -> bool {
        self.accepted.iter().all(|one| one.id.as_deref() != Some(id))
            && !self.untested.contains(id)
            && !self.incomplete.iter().any(|title| is_of_operation(id, title))
    }

    /// `; 3 causes; 2 accepted`, to follow the numbers of checks.
    pub(crate) fn summary(&self) -> String {
        let causes = match self.by_cause().iter().filter(|entry| entry.is_complaint()).count() {
            0 => String::new(),
            1 => "; 1 cause".to_owned(),
            count => format!("; {count} causes"),
        };
        match self.accepted.iter().flat_map(|one| &one.id).unique().count() {
            0 => causes,
            count => format!("{causes}; {count} accepted"),
        }
    }

    /// The properties `causes` and `accepted` of the report.
    pub(crate) fn json(&self) -> [(String, Value); 2] {
        let cause = |entry: &Entry<'_>| {
            let check = entry.check();
            json!({
                "kind": entry.first.kind.as_str(),
                "result": check.outcome.as_str(),
                "message": check.message,
                "curl": check.curl,
                "response": entry.first.response.as_ref().map(Excerpt::json),
                "operations": entry.operations(),
                "differences": differences_as_json(entry.all.iter().copied()),
            })
        };
        let causes: Value =
            self.by_cause().iter().filter(|entry| entry.is_complaint()).map(cause).collect();
        [
            ("causes".to_owned(), causes),
            ("accepted".to_owned(), differences_as_json(&self.accepted)),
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
        self.all.iter().map(|one| one.check.id.as_str()).unique().collect()
    }

    /// The check of the example, with the cases of its operation.
    fn check(&self) -> Check {
        self.check_with(|_| None)
    }

    /// `detail` returns a further line for a case.
    fn check_with(&self, mut detail: impl FnMut(&'r Symptom) -> Option<String>) -> Check {
        let mut check = self.first.check.clone();
        let cases = self.cases_of(&check.id);
        for (symptom, case) in cases.iter().take(LISTED_CASES) {
            check.message += &format!("\n- {case}");
            if let Some(line) = detail(symptom) {
                check.message += &format!("\n  {line}");
            }
        }
        if cases.len() > LISTED_CASES {
            check.message += &format!("\nand {} more", cases.len() - LISTED_CASES);
        }
        check
    }

    fn cases_of(&self, operation: &str) -> Vec<(&'r Symptom, &'r String)> {
        let own = self.all.iter().copied().filter(|one| one.check.id == operation);
        own.filter_map(|one| Some((one, one.case.as_ref()?))).collect()
    }

    /// The check for the text of a report, and the lines that follow its command line.
    fn for_people(&self) -> (Check, Vec<String>) {
        // Each refusal and each crash may have a reason of its own.
        let has_reasons = matches!(self.first.kind, Kind::ValidRefused | Kind::ServerError)
            && self.cases_of(&self.first.check.id).len() > 1;
        let mut shown = Vec::new();
        let mut check = self.check_with(|symptom| {
            let response =
                symptom.response.as_ref().filter(|one| has_reasons && !shown.contains(one))?;
            shown.push(response);
            Some(response.line())
        });
        let response = self.first.response.as_ref().filter(|_| !has_reasons);
        let mut lines = Vec::from_iter(response.map(Excerpt::line));

        let others = self.operations().split_off(1);
        if !others.is_empty() {
            check.id += &format!(" and {} more", others.len());
            if self.first.kind == Kind::Note {
                check.message.clone_from(&self.first.cause);
            }
        }
        if check.outcome != Outcome::Pass {
            lines.extend(abridged(others.iter().map(|id| self.line_for(id)), LISTED_OPERATIONS));
        }
        (check, lines)
    }

    /// Names a further operation, and what is different about it.
    fn line_for(&self, operation: &str) -> String {
        let symptom = self.all.iter().find(|one| one.check.id == operation);
        let remark = symptom.and_then(|one| one.remark.as_ref());

        let listed = self.cases_of(&self.first.check.id);
        let mut cases = self.cases_of(operation).into_iter().map(|(_, case)| case);
        let is_new = |case: &&String| listed.iter().all(|(_, known)| known != case);
        let new_case = cases.find(is_new).filter(|_| self.first.kind == Kind::InvalidAccepted);

        match remark.or(new_case) {
            Some(text) => format!("also {operation}: {text}"),
            None => format!("also {operation}"),
        }
    }
}

fn differences_as_json<'r>(symptoms: impl IntoIterator<Item = &'r Symptom>) -> Value {
    let difference = |first: &Symptom| {
        Some(json!({
            "id": first.id.as_ref()?,
            "operation": first.check.id,
            "message": first.sentence(),
            "response": first.response.as_ref().map(Excerpt::json),
        }))
    };
    symptoms.into_iter().unique_by(|one| &one.id).filter_map(difference).collect()
}

fn entries<'r, K: Eq + Hash>(
    symptoms: impl IntoIterator<Item = &'r Symptom>,
    key: impl Fn(&'r Symptom) -> K,
) -> Vec<Entry<'r>> {
    grouped(symptoms, |one: &&'r Symptom| key(one)).into_iter().filter_map(Entry::new).collect()
}
