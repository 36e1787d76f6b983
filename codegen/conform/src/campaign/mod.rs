//! Calls the operations of a contract, and reports where the server differs from it.
//!
//! A run first searches for one request that succeeds for each operation, its *baseline*. Every
//! other request, a *trial*, differs from the baseline in one respect, so that a different response
//! has only one explanation.
//!
//! # An example
//!
//! A server has the notes 1 to 3, and `POST /folders` takes `{"name": …, "notes": […]}`.
//!
//! | request | reason | file |
//! |---|---|---|
//! | `GET /notes` | Lists come first. The notes 1 to 3 must not change. | `first_reads` |
//! | `POST /notes` | Status 201 shows that note 4 belongs to the run. | `ownership` |
//! | `GET /notes/4` | The path takes the id, and the new note can be read. | `addressing` |
//! | `POST /folders {"name": "text04711815", "notes": [4]}` | The baseline. | `baseline` |
//! | `POST /folders {"name": 7, "notes": [4]}` | A trial, which must be refused. | `verdict` |
//! | `POST /folders {"name": "text04711815", "notes": [1]}` | Not sent. | `guard` |
//! | `DELETE /folders/9`, `DELETE /notes/4` | The test data is removed. | `clean_up` |
//! | `GET /notes` | The notes 1 to 3 are as they were. | `damage` |
//! | `GET /notes`, `GET /folders` | No list has new items. | `lists` |
//!
//! # One request on its way
//!
//! The baseline of `POST /folders` is `{"name": "text04711815", "notes": [4]}`, and `name` has
//! `minLength: 1`. These types lead from there to the trial of the shortest name:
//!
//! | type | what it is | here |
//! |---|---|---|
//! | `Draft` | a JSON value for each parameter and the body | `{"name": "a", "notes": [4]}` |
//! | `Spot` | a position in a draft: an input and a pointer | the body, `/name` |
//! | `Leaf` | a string or number in a draft that has no `enum` | those at `/name`, `/notes/0` |
//! | `Probe` | a draft with its purpose and description | valid, `` `/name` is "a" `` |
//! | `Trial` | a probe with its changed spot, and what to expect | `/name`, must be accepted |
//! | `Exchange` | the HTTP request as it was sent, and its response | status 400 |
//!
//! `variants` copies the baseline's draft, changes one spot, and makes the probe and the trial.
//! The [`Session`] only gets the probe. It may replace names and references in the draft, asks the
//! guard, sends the request, and returns the exchange. `verdict` compares that with the trial's
//! expectation. Before it reports this refusal, `duplicates` sends a probe with `"b"` at the same
//! spot, since another folder may have the name `a`.
//!
//! # Whose data it is
//!
//! The run looks at a collection before it first adds to it (`survey`), and takes the resource in
//! a response for its own by these rules (`ownership`, and `distant` if the paths differ):
//!
//! | the response has | the run |
//! |---|---|
//! | a number at which it has seen a resource, even with status 201 | never deletes it |
//! | status 201, or the number at which it has found nothing | takes it for its own |
//! | any other id, for the first time | leaves it, unless the list has since grown by it |
//! | a second id, for a request that differs only in made-up values | takes it and later ones |
//! | the request's text wherever the usual creation has one | takes it after one more sign |
//!
//! A request that writes stays away from all other data in three ways. It has unique names
//! (`unique`), no value that tells existing items apart (`keys`), and only references to resources
//! of the run (`own_references`).
//!
//! # The layers
//!
//! A module only imports the modules listed above it, which the `layers` test checks.
//!
//! | layer | modules | job |
//! |---|---|---|
//! | what the run knows | `options`, `probe`, `knowledge` | has the plan, and what responses showed |
//! | the guard | `safety` | decides which requests may be sent, and clears them |
//! | the sender | `long_lists` | shortens very long lists in responses |
//! | | `sender` | has the client, the clock and the limits; only sends cleared requests |
//! | shared by the steps | `builder`, `findings` | makes up values; collects results |
//! | | `lists`, `existing_data`, `learning` | reads resources, and finds whose they are |
//! | | `session` | gives a request its resources, sends it, and records the result |
//! | the steps | `steps` | choose requests, and judge their responses |
//!
//! Each of the [`steps`] is a type with its own state, and borrows the [`Session`] or the parts of
//! it that it needs. This file only puts them in order.

/// Checks a decision against rows of `{ evidence } => outcome`. Omitted fields are `false`, `None`
/// or the default variant.
#[cfg(test)]
macro_rules! table {
    ($decide:expr, $ty:ident: $({ $($field:ident: $value:expr),* } => $outcome:expr,)*) => {$(
        let evidence = $ty { $($field: $value,)* ..$ty::default() };
        assert_eq!($decide(&evidence), $outcome, "{evidence:?}");
    )*};
}

mod builder;
mod existing_data;
mod findings;
mod knowledge;
mod learning;
mod lists;
mod long_lists;
mod options;
mod probe;
mod safety;
mod sender;
mod session;
mod steps;

use counterpart_diagnostic::render::escape;
use counterpart_model::{Method, Presence};
use counterpart_values::names::is_id;
use counterpart_values::resources::item_paths;

use crate::client::{Client, SendError, hiding_keys};
use crate::document::Document;
use crate::operation_index::OperationIndex;
use crate::report::{Outcome, Report, check};
use crate::symptom::Symptom;
use knowledge::Knowledge;
pub use options::{Calls, Options, Plan, Topic};
pub use safety::forecast::Treatment;
use session::Session;
use steps::baseline::BaselineSearch;
use steps::clean_up::{CleanUp, leftover_accounts};
use steps::conclusion::Conclusion;
use steps::damage::DamageCheck;
use steps::first_reads::FirstReads;
use steps::life_cycle::LifeCycle;
use steps::outside::OutsideCheck;
use steps::security::SecurityCheck;
use steps::trials::Trials;

impl Plan {
    /// Calls the operations of a document with valid and invalid requests, and adds a check for
    /// each difference between the server and the document. A run in which no request succeeds has
    /// a failed check, too.
    ///
    /// Returns an error if the server accepts no connection.
    pub fn check_server(
        &self,
        client: &Client,
        document: &Document,
        report: &mut Report,
    ) -> Result<(), SendError> {
        let client = hiding_keys(client, &document.contract, &self.options.values);
        let session = &mut Session::new(self, client, &document.contract);
        let samples = OutsideCheck::new(session).find_base_path()?;
        report.progress("recording existing data …");
        FirstReads::run(session, samples);
        let mut outside = Vec::from_iter(OutsideCheck::new(session).undeclared_path()?);

        let unfinished = check_operations(session, &mut outside, report);
        let has_finished = !session.sender.is_out_of_time();

        session.sender.begin_clean_up();
        report.progress(&session.sender.progress("cleaning up test data"));
        let mut leftovers = CleanUp::run(session);
        let is_late = !has_finished || session.sender.now() > self.options.time;

        report.progress(&session.sender.progress("rechecking existing data"));
        let changes = DamageCheck::run(session);
        if session.known.has_written {
            let Session { existing, known, sender, .. } = session;
            existing.lists.count_new_items(known, sender, &mut leftovers);
        }
        report.leftovers = Some(leftovers);

        unfinished.count_unfinished(session);
        Conclusion::run(session, outside, report);
        // Other people may use the server too, so a change is no failure by default.
        let outcome = if self.fails_on_changes && !changes.is_intact() {
            Outcome::Fail
        } else {
            Outcome::Warn
        };
        for message in changes.messages() {
            report.add(check("run", outcome, message));
        }
        if let Some(message) = leftover_accounts(session) {
            report.add(check("run", Outcome::Warn, message));
        }
        report.changes = Some(changes);
        if session.sender.is_interrupted() {
            let message = "the run was interrupted, so the report may be incomplete";
            report.add(check("run", Outcome::Fail, message.to_owned()));
        }
        if is_late {
            let end = if session.known.has_written {
                " and test data may have been left behind"
            } else {
                ""
            };
            let message = format!("the time limit was reached, so some requests weren't sent{end}");
            report.add(check("run", Outcome::Warn, message));
        }
        for warning in &self.hints.warnings {
            report.add(check("document", Outcome::Warn, warning.trim_end().to_owned()));
        }
        let is_named =
            |reason: &String| self.hints.unread.iter().any(|one| escape(one.reason()) == *reason);
        for reason in document.skipped.iter().filter(|reason| !is_named(reason)) {
            let message = format!("part of the document wasn't checked: {reason}");
            report.add(check("document", Outcome::Skip, message));
        }
        Ok(())
    }

    /// Lists which operations [`check_server`](Self::check_server) would call, by titles like
    /// `GET /pets`. It sends no request. A real run may call fewer operations, for example if it
    /// finds no resource to update.
    pub fn dry_run(&self, document: &Document) -> Vec<(String, Treatment)> {
        let known = Knowledge::new(self, &document.contract);
        let loaded = known.operations.indices().map(|at| (known.title(at), known.forecast(at)));
        let unread = self.hints.unread.iter().map(|operation| {
            let reason = format!("failed to load the operation: {}", operation.reason());
            (operation.title.clone(), Treatment::Withheld(reason))
        });
        loaded.chain(unread).collect()
    }
}

/// Sends all requests before the clean-up. Returns the trials for which there was no time.
fn check_operations<'c>(
    session: &mut Session<'c>,
    outside: &mut Vec<Symptom>,
    report: &mut Report,
) -> Trials<'c> {
    let known = &session.known;
    let is_removal = |at: &OperationIndex| known.operation(*at).method == Method::Delete;
    let (removals, others): (Vec<_>, Vec<_>) = schedule(known).into_iter().partition(is_removal);

    // Each operation gets its first success before the time runs out in the details of others.
    let early = removals.iter().filter(|at| only_removes_own(known, **at));
    let first: Vec<OperationIndex> = others.iter().chain(early).copied().collect();
    BaselineSearch::run(session, &first, report);
    let life_cycles = session.known.creators.len();

    let mut trials = vary(session, &others, removals.len() + life_cycles, report);
    // Undeclared methods only get the time that the declared ones leave.
    let is_on_time = trials.is_finished();
    if is_on_time {
        outside.extend(OutsideCheck::new(session).undeclared_methods());
    }

    // Resources that the user has named are needed until here.
    BaselineSearch::run(session, &removals, report);
    trials.append(vary(session, &removals, life_cycles, report));
    report.progress(&session.sender.progress("checking resource life cycles"));
    LifeCycle::run(session);

    trials.take_turns(session, 0, report);
    if !is_on_time {
        outside.extend(OutsideCheck::new(session).undeclared_methods());
    }
    trials
}

/// Sends the variants of some baselines, and leaves `later` shares of the time for other work.
fn vary<'c>(
    session: &mut Session<'c>,
    operations: &[OperationIndex],
    later: usize,
    report: &mut Report,
) -> Trials<'c> {
    for at in operations {
        SecurityCheck::run(session, *at);
    }

    let mut trials = Trials::new(session, operations);
    trials.take_turns(session, later, report);
    trials
}

/// The operations to call. Lists come first, since they show the existing resources; parents
/// precede children.
fn schedule(known: &Knowledge<'_>) -> Vec<OperationIndex> {
    let mut order = known.operations.select(|at| known.operations[at].skip.is_none());
    order.sort_by_cached_key(|at| {
        let operation = known.operation(*at);
        let needs_values =
            operation.parameters.iter().any(|one| one.presence == Presence::Required);
        let template = &known.operations[*at].template;
        let is_collection =
            !template.ends_with("{}") && known.find(Method::Post, template).is_some();
        let stage = match operation.method {
            Method::Get if known.resources.kinds.collected_by(operation).is_some() => 0,
            // This may be a list whose items have no path.
            Method::Get if !needs_values || is_collection => 1,
            _ if known.resources.kinds.is_creator(operation) => 2,
            Method::Put => 3,
            _ => 4,
        };
        let needs_id = operation.parameters.iter().any(|parameter| is_id(&parameter.name.wire));
        (item_paths(operation).len(), stage, needs_id)
    });
    order
}

/// Returns false if the user has named something that a `DELETE` may remove.
fn only_removes_own(known: &Knowledge<'_>, at: OperationIndex) -> bool {
    let operation = known.operation(at);
    let takes_named =
        operation.parameters.iter().any(|one| known.plan.value(&one.name.wire).is_some());
    let may_have_named_ids = operation.body.is_some()
        && known.plan.options.values.iter().any(|(_, value)| value.parse::<bool>().is_err());
    !takes_named && !may_have_named_ids && !known.plan.may_overwrite(operation)
}
