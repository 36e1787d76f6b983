//! Turns the records of the operations into the results of the run.

use std::collections::{BTreeMap, HashMap};

use counterpart_build::UnreadOperation;
use counterpart_diagnostic::render::escape;
use counterpart_model::{Method, Operation, Place};
use counterpart_values::names::is_id;
use counterpart_values::resources::is_reading;
use itertools::Itertools;

use super::security::refused_credentials;
use crate::campaign::findings::{Finding, Record};
use crate::campaign::knowledge::Knowledge;
use crate::campaign::probe::Sent;
use crate::campaign::safety::guard::Risk;
use crate::campaign::sender::Sender;
use crate::campaign::session::Session;
use crate::coverage::{Coverage, Reach};
use crate::operation_index::{OperationIndex, PerOperation};
use crate::report::{Check, Level, Outcome, Report, check};
use crate::results::Results;
use crate::shell::{is_plain, quoted};
use crate::symptom::{Kind, Symptom};

pub(crate) struct Conclusion<'s, 'c> {
    known: &'s Knowledge<'c>,
    sender: &'s Sender,
    records: &'s PerOperation<Record>,
    /// The selected operations that went untested only because they look like actions on existing
    /// data. That's a guess, so it doesn't fail a run.
    withheld: Vec<OperationIndex>,
}

impl<'s, 'c> Conclusion<'s, 'c> {
    /// `outside` has the findings for undeclared paths and methods.
    pub(crate) fn run(session: &'s Session<'c>, outside: Vec<Symptom>, report: &mut Report) {
        let Session { known, sender, records, plan, .. } = session;
        let mut selected = records.select(|at| {
            let operation = known.operation(at);
            operation.is_served() && plan.selection.contains(operation)
        });
        selected.sort_by_key(|at| report_order(known.operation(*at)));

        let mut withheld = selected.clone();
        withheld.retain(|at| {
            let record = &records[*at];
            plan.withholds_read(known.operation(*at))
                || (record.withheld == Some(Risk::Action) && !record.reach.has_succeeded)
        });

        let conclusion = Self { known, sender, records, withheld };
        let mut results = conclusion.results(&selected, outside);
        results.total_failure = conclusion.without_success();
        let failure = results
            .total_failure
            .clone()
            .or_else(|| refused_credentials(session))
            .or_else(|| conclusion.untested_operations(&selected));
        results.open.extend(failure.map(|check| Symptom::note(check, "the run failed")));

        let read = selected.iter().map(|at| records[*at].reach.clone());
        let unread = conclusion.unread().map(|one| Reach::titled(one.title.clone()));
        report.coverage = Some(Coverage { operations: read.chain(unread).collect() });
        report.add_results(results);
        if let Some(warning) = conclusion.withheld_actions() {
            report.add(warning);
        }
        // A change to the other items would go unnoticed.
        let outcome = if plan.fails_on_changes { Outcome::Fail } else { Outcome::Warn };
        for at in records.select(|at| sender.with_long_lists.contains(&at)) {
            let message =
                "only the start of a long list or map in the response was checked".to_owned();
            report.add(check(&known.title(at), outcome, message));
        }
    }

    /// Returns true if an operation may have failed only because another one was withheld, as
    /// `GET /orders/latest` does without `POST /checkout`.
    ///
    /// A document doesn't say which operations depend on each other, so one response that points
    /// to a missing resource or the wrong state is enough.
    fn needs_withheld_action(&self, at: OperationIndex) -> bool {
        let reach = &self.records[at].reach;
        let suggests_wrong_state = reach
            .responses
            .keys()
            .any(|status| matches!(status, 404 | 409 | 410 | 412 | 423..=425));
        // A withheld `GET` only deletes, which at most moves an item to a path like `/trash/{id}`.
        let may_depend_on_withheld = self
            .withheld
            .iter()
            .any(|other| self.known.operation(*other).method == Method::Post || self.takes_id(at));

        !reach.has_succeeded && suggests_wrong_state && may_depend_on_withheld
    }

    fn takes_id(&self, at: OperationIndex) -> bool {
        let mut parameters = self.known.operation(at).parameters.iter();
        parameters.any(|one| {
            one.place == Place::Path || (one.place == Place::Query && is_id(&one.name.wire))
        })
    }

    /// The warning that counts the withheld operations.
    fn withheld_actions(&self) -> Option<Check> {
        let example = quoted(&self.known.title(*self.withheld.first()?));
        let subject = match self.withheld.len() {
            1 => "1 operation was withheld because it".to_owned(),
            count => format!("{count} operations were withheld because they"),
        };
        let message = format!(
            "{subject} may change existing data; to call an operation anyway, name it with \
             `--overwrite`, as in `--overwrite {example}`"
        );
        Some(check("run", Outcome::Warn, message))
    }

    /// The selected operations that could not be read.
    fn unread(&self) -> impl Iterator<Item = &UnreadOperation> {
        let plan = self.known.plan;
        plan.hints.unread.iter().filter(|one| plan.selection.contains_unread(one))
    }

    fn results(&self, selected: &[OperationIndex], outside: Vec<Symptom>) -> Results {
        let mut results = Results::default();
        for at in self.records.indices() {
            let record = &self.records[at];
            results.untested.extend(record.untested.iter().cloned());
            if self.sender.counted(at) == 0 || record.reach.trials.missing() > 0 {
                results.incomplete.push(self.known.title(at));
            }
        }

        for at in selected {
            self.add_results(*at, &mut results);
            let is_wanted =
                self.known.plan.allows_writes() || is_reading(self.known.operation(*at));
            if is_wanted && !self.records[*at].reach.has_succeeded && !self.withheld.contains(at) {
                results.unsuccessful.push((self.known.title(*at), self.summary(*at).cause));
            }
        }
        results.incomplete.extend(self.known.plan.hints.unread.iter().map(|one| one.title.clone()));
        for operation in self.unread() {
            let reason =
                format!("not called: failed to load the operation: {}", escape(operation.reason()));
            let check = check(&operation.title, Outcome::Skip, reason.clone());
            results.open.push(Symptom::note(check, &reason));
            if self.known.plan.allows_writes() || may_read(operation) {
                results.unsuccessful.push((operation.title.clone(), reason));
            }
        }
        for symptom in outside {
            if self.is_accepted(&symptom) {
                results.accepted.push(symptom);
            } else {
                results.open.push(symptom);
            }
        }
        results
    }

    fn add_results(&self, at: OperationIndex, results: &mut Results) {
        let record = &self.records[at];
        let has_succeeded = record.reach.has_succeeded;

        // A command line may write a file, so there is only one for each heading and cause.
        let mut lines = HashMap::new();
        for finding in &record.findings.0 {
            let Finding { gist, outcome, message, case, sent, response, .. } = finding;
            let check = check(&self.known.title(at), *outcome, message.clone());
            let mut symptom = Symptom::difference(check, case.clone(), gist, has_succeeded);
            if self.is_accepted(&symptom) {
                results.accepted.push(symptom);
                continue;
            }

            if finding.follows_accepted {
                symptom.check.outcome = Outcome::Warn;
                symptom.check.level = Level::Should;
            }

            let key = (message, case.is_some().then(|| symptom.cause.clone()));
            let line = lines.entry(key).or_insert_with(|| self.command_line(sent));
            symptom.check.curl = Some(line.clone());
            symptom.response.clone_from(response);
            results.open.push(symptom);
        }

        if has_succeeded && record.reach.trials.missing() > 0 {
            results.open.push(self.shortfall(at));
        } else if lines.is_empty() || !has_succeeded {
            results.open.push(self.summary(at));
        }
    }

    /// The run deletes its resources, so the line for a duplicate has to create the original first.
    fn command_line(&self, sent: &Sent) -> String {
        let line = self.sender.curl(sent);
        if sent.is_duplicate { format!("{line}; {line}") } else { line }
    }

    fn is_accepted(&self, symptom: &Symptom) -> bool {
        symptom.id.as_ref().is_some_and(|id| self.known.plan.accepted.contains(id))
    }

    /// The failure that the user has asked for, if an operation is not tested completely.
    fn untested_operations(&self, selected: &[OperationIndex]) -> Option<Check> {
        let is_untested = |at: &&OperationIndex| {
            let reach = &self.records[**at].reach;
            let was_to_be_called = self.known.operations[**at].skip.is_none()
                && !self.withheld.contains(at)
                && !self.needs_withheld_action(**at);
            was_to_be_called && (!reach.has_succeeded || reach.trials.missing() > 0)
        };
        // The user can correct a broken reference, but cannot add a missing feature.
        let calls_all = self.known.plan.allows_writes();
        let broken =
            self.unread().filter(|one| one.is_broken_reference && (calls_all || may_read(one)));

        let subject = match selected.iter().filter(is_untested).count() + broken.count() {
            count if count == 0 || !self.known.plan.fails_untested => return None,
            1 => "1 operation was".to_owned(),
            count => format!("{count} operations were"),
        };
        let message =
            format!("{subject} not fully tested; see the warnings and skipped checks for details");
        Some(check("run", Outcome::Fail, message))
    }

    /// The failure of a run in which no request has succeeded, with its likely cause.
    fn without_success(&self) -> Option<Check> {
        if self.records.iter().any(|record| record.reach.has_succeeded) {
            return None;
        }
        let has_called = self.records.indices().any(|at| self.sender.counted(at) > 0);
        // If nothing succeeded, a 404 without an ID more likely means a wrong base path.
        let is_excused = |at| {
            self.sender.counted(at) == 0 || (self.takes_id(at) && self.needs_withheld_action(at))
        };
        if self.records.indices().all(is_excused) && !self.withheld.is_empty() {
            return None;
        }

        let mut responses = BTreeMap::new();
        for (status, count) in self.records.iter().flat_map(|record| &record.reach.responses) {
            *responses.entry(*status).or_default() += count;
        }

        let hint =
            match responses.iter().max_by_key(|(_, count)| **count).map(|(status, _)| *status) {
                Some(401 | 403) => {
                    "access was denied, so pass valid credentials with `--header`".to_owned()
                }
                Some(404 | 405) => {
                    format!(
                        "check the base path: the document's paths were appended to {}",
                        self.sender.base()
                    )
                }
                Some(300..=399) => {
                    "requests were redirected, so check the URL's scheme and base path".to_owned()
                }
                Some(429) => {
                    "requests were rate limited, so raise the server's limit or increase `--time`"
                        .to_owned()
                }
                Some(500..) => "check the server's logs for errors".to_owned(),
                Some(_) => {
                    "the server rejected the generated values, so provide your own with `--value`"
                        .to_owned()
                }
                None if has_called => "the server did not respond".to_owned(),
                None if self.known.plan.omits_writes(self.known.contract) => {
                    "no operations were called; pass `--all` to include those that may modify data"
                        .to_owned()
                }
                None => "no operations were called".to_owned(),
            };
        let counts = if responses.is_empty() {
            String::new()
        } else {
            format!(" ({})", counted(&responses))
        };
        Some(check("run", Outcome::Fail, format!("no request succeeded{counts}; {hint}")))
    }

    /// The note for an operation without findings, or without a success.
    fn summary(&self, at: OperationIndex) -> Symptom {
        let record = &self.records[at];
        let facts = &self.known.operations[at];
        let responses = counted(&record.reach.responses);
        let id = self.known.title(at);
        let note = |outcome, message: String, cause: &str| {
            Symptom::note(check(&id, outcome, message), cause)
        };
        let skip = |reason: &str| note(Outcome::Skip, reason.to_owned(), reason);
        let overwritable = |reason: &str| {
            let message = format!("{reason} with `--overwrite {}`", quoted(&id));
            note(Outcome::Skip, message, &format!("{reason} with `--overwrite`"))
        };
        let warning = |fact: &str, advice: &str| {
            note(
                Outcome::Warn,
                format!("{fact} ({responses}); {advice}"),
                &format!("{fact}; {advice}"),
            )
        };
        let flag = record.missing_reference.as_deref().map(value_flag);
        let failure = |advice: &str| match &flag {
            Some(flag) => {
                let hint = format!("to let it reference existing data, pass `{flag}`");
                warning("no request succeeded", &format!("{advice}; {hint}"))
            }
            None => warning("no request succeeded", advice),
        };

        if let Some(reason) = &facts.skip {
            skip(&format!("not called: {reason}"))
        } else if record.reach.has_succeeded {
            let withheld = match record.reach.trials.withheld {
                0 => String::new(),
                count => format!("; {count} skipped to protect existing data"),
            };
            note(Outcome::Pass, format!("responses: {responses}{withheld}"), "")
        } else if self.withheld.contains(&at) {
            overwritable("withheld because it may change existing data; allow it")
        } else if let Some(flag) = flag.as_ref().filter(|_| record.withheld.is_some()) {
            skip(&format!(
                "it would reference existing data, and might modify or delete it; choose a \
                 resource with `{flag}`, or allow this with `--overwrite`"
            ))
        } else if record.withheld.is_some() {
            overwritable(
                "it would modify data that this run didn't create; choose a resource with \
                 `--value`, or allow this",
            )
        } else if facts.baseline.is_none() && facts.attempts > 0 {
            skip("failed to generate a valid request for this operation")
        } else if self.sender.counted(at) == 0 {
            skip("the run ended before this operation was called")
        } else if record.reach.responses.is_empty() {
            let message = "no request succeeded: the server never responded";
            note(Outcome::Warn, message.to_owned(), message)
        } else if record.reach.responses.keys().all(|status| *status == 429) {
            failure("requests were rate limited, so raise the server's limit or increase `--time`")
        } else if record.refuses_caller() {
            let advice = "pass credentials with `--header`, or with `--value` if they belong in \
                          the query or body";
            warning("every request was denied", advice)
        } else if record.reach.responses.contains_key(&404)
            && !facts.operation.parameters.is_empty()
        {
            failure("if it needs an existing resource, set its parameter with `--value`")
        } else {
            failure(
                "the operation may be disabled, or need specific values (set them with `--value`)",
            )
        }
    }

    /// The warning for an operation that has succeeded, and lacks some of its trials.
    fn shortfall(&self, at: OperationIndex) -> Symptom {
        let trials = &self.records[at].reach.trials;
        let message = format!("{} {}", trials.shortfall(), trials.reasons());
        let check = check(&self.known.title(at), Outcome::Warn, message);
        Symptom {
            kind: Kind::Untested,
            remark: Some(trials.shortfall()),
            ..Symptom::note(check, &trials.reasons())
        }
    }
}

fn may_read(operation: &UnreadOperation) -> bool {
    Method::SAFE.iter().any(|safe| operation.may_have_method(safe.as_str()))
}

/// Collections come before their items, and removals last.
fn report_order(operation: &Operation) -> (bool, usize, usize) {
    let method = match operation.method {
        Method::Post => 0,
        Method::Get => 1,
        _ => 2,
    };
    (operation.method == Method::Delete, operation.path.segments.len(), method)
}

/// `--value noteId=ID`
fn value_flag(name: &str) -> String {
    let argument = format!("{name}=ID");
    format!("--value {}", if is_plain(name) { argument } else { quoted(&argument) })
}

/// `5 × 200, 1 × 404`
fn counted(responses: &BTreeMap<u16, usize>) -> String {
    responses.iter().map(|(status, count)| format!("{count} × {status}")).join(", ")
}
