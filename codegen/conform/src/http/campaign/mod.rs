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
//! | `GET /notes` | Lists come first. The notes 1 to 3 must not change. | `baseline` |
//! | `POST /notes` | Status 201 shows that note 4 belongs to the run. | `ownership` |
//! | `GET /notes/4` | The path takes the id, and the new note can be read. | `addressing` |
//! | `POST /folders {"name": "text04711815", "notes": [4]}` | The baseline. | `baseline` |
//! | `POST /folders {"name": 7, "notes": [4]}` | A trial, which must be refused. | `verdict` |
//! | `POST /folders {"name": "text04711815", "notes": [1]}` | Not sent. | `guard` |
//! | `DELETE /folders/9`, `DELETE /notes/4` | The test data is removed. | `clean_up` |
//! | `GET /notes` | The notes 1 to 3 are as they were. | `damage` |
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
//!
//! A request that writes stays away from all other data in three ways. It has unique names
//! (`unique`), no value that tells existing items apart (`keys`), and only references to resources
//! of the run (`own_references`).
//!
//! # The files
//!
//! - [`Campaign`] has the results, and the files in [`steps`] choose the requests. `agenda` shares
//!   the time among them.
//! - They get the values of a request from the [`RequestBuilder`], which sends nothing.
//! - [`sending`] takes each request to the server, if the guard in [`safety`] lets it pass.
//! - [`learning`] adds what a success shows to the [`Knowledge`], which has no client.
//! - `findings` turns the differences into the report.
//!
//! A parameter named `at` is the index of an operation in the contract.

mod agenda;
mod builder;
mod existing_data;
mod findings;
mod knowledge;
mod learning;
mod options;
mod safety;
mod sending;
mod steps;

use std::collections::HashSet;
use std::rc::Rc;

use counterpart_model::{Contract, Method, Operation, Presence};
use counterpart_values::names::is_id;
use counterpart_values::resources::{Address, item_paths, title};

use super::client::{Client, Request, SendError};
use super::coverage::{Coverage, Reach};
use super::document::Document;
use super::draft::Layout;
use super::report::{Outcome, Report};
use super::symptom::Symptom;
use crate::{Side, Validator};
use agenda::Agenda;
use builder::RequestBuilder;
use existing_data::ExistingData;
use findings::{Findings, check};
use knowledge::Knowledge;
use learning::ownership::Creations;
use learning::pathless::WholeList;
pub use options::{Calls, Options, Plan, Topic};
use safety::guard::Risk;
use sending::sender::Sender;
use steps::baseline::Baseline;
use steps::cascades::Survivors;

/// Maximum number of times that operations without a baseline are tried again with newly learned
/// ids.
const ROUNDS: usize = 8;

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
        let mut campaign = Campaign::new(self, client, &document.contract);
        campaign.find_base_path()?;
        campaign.undeclared_path()?;

        let unfinished = campaign.check_operations(report);
        let has_finished = !campaign.sender.is_out_of_time();

        campaign.sender.begin_clean_up();
        report.progress(&campaign.sender.progress("removing the test data"));
        report.set_leftovers(campaign.clean_up());
        let is_late = !has_finished || campaign.sender.now() > self.options.time;
        report.progress(&campaign.sender.progress("reading the existing data again"));
        let changes = campaign.find_changes();

        campaign.count_unfinished(unfinished);
        campaign.conclude(report);
        // Other people may use the server too, so a change is no failure.
        for message in changes.warnings() {
            report.add(check("run", Outcome::Warn, message));
        }
        report.set_changes(changes);
        if campaign.sender.is_interrupted() {
            let message = "the run was interrupted, so the report may be incomplete";
            report.add(check("run", Outcome::Fail, message.to_owned()));
        }
        if is_late {
            let message = "the time limit was reached, so some requests were not sent, and test \
                           data may be left";
            report.add(check("run", Outcome::Warn, message.to_owned()));
        }
        for warning in &self.hints.warnings {
            report.add(check("document", Outcome::Warn, warning.trim_end().to_owned()));
        }
        for reason in &document.skipped {
            let message = format!("an operation is not checked: {reason}");
            report.add(check("document", Outcome::Skip, message));
        }
        Ok(())
    }
}

/// The state of a run.
struct Campaign<'c> {
    plan: &'c Plan,
    sender: Sender,
    builder: RequestBuilder<'c>,
    contract: &'c Contract,
    known: Knowledge<'c>,
    existing: ExistingData,
    survivors: Survivors,
    responses: Validator<'c>,
    /// One for each operation of the contract.
    progress: Vec<Progress<'c>>,
    /// The number of creations in progress. Resources may refer to each other in a cycle.
    nesting: usize,
    /// Findings for undeclared paths and methods.
    outside: Vec<Symptom>,
    /// The ids of the differences that trials without a result could have shown.
    untested: HashSet<String>,
}

/// The requests that an operation has got so far, and their results.
struct Progress<'c> {
    operation: &'c Operation,
    layouts: Vec<Rc<Layout<'c>>>,
    baseline: Option<Baseline<'c>>,
    /// The number of attempts to build a baseline.
    attempts: usize,
    sent: usize,
    /// The part of `--requests` that only a life cycle may use.
    kept: usize,

    /// Set if a request was not sent, because it could have changed the data of others.
    withheld: Option<Risk>,
    /// The name of a reference to existing data without which the baseline has failed.
    missing_reference: Option<String>,

    /// Whether the last search for a baseline needed a resource that the run has yet to create.
    lacks_own_reference: bool,

    /// Whether a valid request got the status 404 or 410.
    has_reported_absence: bool,
    /// The number of resources in its responses that were searched in vain.
    misses: usize,
    /// The number of resources in its responses whose properties were all tried in a path.
    key_searches: usize,
    /// The last `POST` that has succeeded.
    last_posted: Option<Request>,
    /// The resource that was created for this operation to change.
    reserved: Option<Address>,
    whole_list: Option<WholeList>,
    creations: Creations,
    findings: Findings,
    reach: Reach,
}

impl<'c> Progress<'c> {
    fn new(plan: &Plan, contract: &Contract, operation: &'c Operation) -> Self {
        Self {
            operation,
            layouts: Layout::all(operation, &plan.hints),
            baseline: None,
            attempts: 0,
            sent: 0,
            kept: 0,

            withheld: None,
            missing_reference: None,

            lacks_own_reference: false,

            has_reported_absence: false,
            misses: 0,
            key_searches: 0,
            last_posted: None,
            reserved: None,
            whole_list: None,
            creations: Creations::default(),
            findings: Findings::default(),
            reach: Reach::new(contract, operation),
        }
    }

    /// Whether the baseline has succeeded.
    fn is_established(&self) -> bool {
        self.baseline.as_ref().is_some_and(|baseline| baseline.has_succeeded)
    }

    /// The guard checks references last, so that risk is the one that keeps a request from passing.
    fn note_withheld(&mut self, risk: Risk) {
        if self.withheld != Some(Risk::Reference) {
            self.withheld = Some(risk);
        }
    }

    /// Whether there are responses, and all of them refuse the credentials.
    fn refuses_caller(&self) -> bool {
        let statuses = &self.reach.responses;
        !statuses.is_empty() && statuses.keys().all(|status| matches!(status, 401 | 403))
    }
}

impl<'c> Campaign<'c> {
    fn new(plan: &'c Plan, client: &Client, contract: &'c Contract) -> Self {
        let progress =
            contract.operations.iter().map(|one| Progress::new(plan, contract, one)).collect();
        let client = steps::security::hiding_keys(client, contract, &plan.options.values);
        Self {
            plan,
            builder: RequestBuilder::new(contract, plan.options.seed, &client),
            sender: Sender::new(client, plan),
            contract,
            known: Knowledge::new(plan, contract),
            existing: ExistingData::default(),
            survivors: None,
            responses: Validator::new(&contract.types, Side::Response),
            progress,
            nesting: 0,
            outside: Vec::new(),
            untested: HashSet::new(),
        }
    }

    fn operation(&self, at: usize) -> &'c Operation {
        self.progress[at].operation
    }

    /// Sends all requests before the clean-up. Returns the work for which there was no time.
    fn check_operations(&mut self, report: &mut Report) -> Vec<Agenda<'c>> {
        let is_removal = |at: &usize| self.operation(*at).method == Method::Delete;
        let (removals, others): (Vec<_>, Vec<_>) =
            self.schedule().into_iter().partition(is_removal);

        // Each operation gets its first success before the time runs out in the details of others.
        let early = removals.iter().filter(|at| self.only_removes_own(**at));
        let first: Vec<usize> = others.iter().chain(early).copied().collect();
        self.establish_all(&first, report);
        let life_cycles = self.known.creators.len();

        let mut unfinished = self.vary(&others, removals.len() + life_cycles, report);
        // Undeclared methods only get the time that the declared ones leave.
        let is_on_time = unfinished.is_empty();
        if is_on_time {
            self.undeclared_methods();
        }

        // Resources that the user has named are needed until here.
        self.establish_all(&removals, report);
        unfinished.extend(self.vary(&removals, life_cycles, report));
        report.progress(&self.sender.progress("checking the life cycle of resources"));
        self.check_life_cycles();

        self.take_turns(&mut unfinished, 0, report);
        if !is_on_time {
            self.undeclared_methods();
        }
        unfinished
    }

    /// Sends the variants of some baselines, and leaves `later` shares of the time for other work.
    fn vary(&mut self, operations: &[usize], later: usize, report: &mut Report) -> Vec<Agenda<'c>> {
        for at in operations {
            self.check_security(*at);
        }

        let mut agendas = self.agendas(operations);
        self.take_turns(&mut agendas, later, report);
        agendas
    }

    /// The operations to call. Lists come first, since they show the existing resources; parents
    /// precede children.
    fn schedule(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.progress.len())
            .filter(|at| self.known.operations[*at].skip.is_none())
            .collect();
        order.sort_by_cached_key(|at| {
            let operation = self.operation(*at);
            let needs_values =
                operation.parameters.iter().any(|one| one.presence == Presence::Required);
            let template = &self.known.operations[*at].template;
            let is_collection =
                !template.ends_with("{}") && self.known.find(Method::Post, template).is_some();
            let stage = match operation.method {
                Method::Get if self.known.resources.kinds.collected_by(operation).is_some() => 0,
                // This may be a list whose items have no path.
                Method::Get if !needs_values || is_collection => 1,
                _ if self.known.resources.kinds.is_creator(operation) => 2,
                Method::Put => 3,
                _ => 4,
            };
            let needs_id = operation.parameters.iter().any(|parameter| is_id(&parameter.name.wire));
            (item_paths(operation).len(), stage, needs_id)
        });
        order
    }

    /// Returns false if the user has named something that a `DELETE` may remove.
    fn only_removes_own(&self, at: usize) -> bool {
        let operation = self.operation(at);
        let takes_named =
            operation.parameters.iter().any(|one| self.plan.value(&one.name.wire).is_some());
        let may_have_named_ids = operation.body.is_some()
            && self.plan.options.values.iter().any(|(_, value)| value.parse::<bool>().is_err());
        !takes_named && !may_have_named_ids && !self.plan.may_overwrite(operation)
    }

    /// Searches for the baselines of some operations.
    fn establish_all(&mut self, operations: &[usize], report: &mut Report) {
        self.establish_in_rounds(operations, report);
        while self.give_up_failed_creators() {
            self.establish_in_rounds(operations, report);
        }
    }

    /// An operation that needs the id from a later one succeeds in the next round.
    fn establish_in_rounds(&mut self, operations: &[usize], report: &mut Report) {
        let established =
            |campaign: &Self| campaign.progress.iter().filter(|one| one.is_established()).count();
        for _ in 0..ROUNDS {
            let known = self.known.resources.knowledge();
            let succeeded = established(self);

            for at in operations {
                if !self.progress[*at].is_established() && !self.has_ended() {
                    let activity = format!("calling {}", title(self.operation(*at)));
                    report.progress(&self.sender.progress(&activity));
                    self.establish(*at);
                }
            }

            // Resources that are created for failing operations add knowledge too, and help no
            // other.
            if self.known.resources.knowledge() == known || established(self) == succeeded {
                break;
            }
        }
    }

    /// Stops waiting for resources that will not come, such as products for a caller who may only
    /// order them. Returns true if that may help an operation, which can then use existing ones.
    fn give_up_failed_creators(&mut self) -> bool {
        // A reference does not help an operation that the caller may not use.
        let is_waiting = |one: &Progress<'_>| {
            one.lacks_own_reference && !one.is_established() && !one.refuses_caller()
        };
        if !self.progress.iter().any(is_waiting) {
            return false;
        }

        let mut has_given_up = false;
        for (facts, progress) in self.known.operations.iter_mut().zip(&self.progress) {
            // A `PUT` that has succeeded without creating anything only updates.
            let has_failed = match facts.operation.method {
                Method::Post => !progress.is_established(),
                Method::Put => true,
                _ => false,
            };
            if has_failed && !is_waiting(progress) && !facts.has_failed_to_create {
                facts.has_failed_to_create = true;
                has_given_up = true;
            }
        }
        has_given_up
    }

    fn conclude(&mut self, report: &mut Report) {
        let mut selected: Vec<usize> = (0..self.progress.len()).collect();
        selected.retain(|at| {
            let operation = self.operation(*at);
            operation.is_served() && self.plan.selection.contains(operation)
        });
        selected.sort_by_key(|at| report_order(self.operation(*at)));

        let operations = selected.iter().map(|at| self.progress[*at].reach.clone()).collect();
        report.set_coverage(Coverage { operations });
        report.add_results(self.results(&selected));
    }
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
