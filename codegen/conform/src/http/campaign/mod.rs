//! Calls the operations of a contract, and reports where the server differs from it.
//!
//! A run first searches for one request that succeeds for each operation, its baseline. All other
//! requests differ from the baseline in one respect, so that a different response has only one
//! explanation.

mod addressing;
mod baseline;
mod clean_up;
mod combination;
mod exchange;
mod fields;
mod findings;
mod guard;
mod life_cycle;
mod options;
mod outside;
mod ownership;
mod renaming;
mod security;
mod trials;
mod unique;
mod vacancy;
mod verdict;

use std::collections::{HashMap, HashSet};
use std::rc::Rc;
use std::time::Instant;

use counterpart_model::{Contract, Method, Operation};

use super::client::{Client, Request, SendError};
use super::coverage::{Coverage, Reach};
use super::document::Document;
use super::draft::Layout;
use super::names::is_id;
use super::paths::{is_reading, item_paths, template, title};
use super::provenance::Provenance;
use super::report::{Check, Outcome, Report};
use super::resources::{Address, Resources};
use super::values::{Builder, Recipe};
use crate::{Sampler, Side, Validator};
use addressing::Spelling;
use baseline::Baseline;
use fields::{Role, Target};
use findings::{Findings, check};
pub use options::{Calls, Options, Plan, Topic};
use ownership::Evidence;

/// Maximum number of times that operations without a baseline are tried again with newly learned
/// ids.
const ROUNDS: usize = 4;

/// Calls the operations of a document with valid and invalid requests, and adds a check for each
/// difference between the server and the document. A run in which no request succeeds has a failed
/// check, too.
///
/// Returns an error if the server accepts no connection. [`Plan`] has further settings.
pub fn check_server(
    client: &Client,
    document: &Document,
    options: &Options,
    report: &mut Report,
) -> Result<(), SendError> {
    Plan::new(options.clone()).check_server(client, document, report)
}

impl Plan {
    /// Like [`check_server`], with the settings of this plan.
    pub fn check_server(
        &self,
        client: &Client,
        document: &Document,
        report: &mut Report,
    ) -> Result<(), SendError> {
        let mut campaign = Campaign::new(self, client, &document.contract);
        campaign.find_base_path()?;
        campaign.undeclared_path()?;
        let (removals, others): (Vec<usize>, Vec<usize>) = campaign
            .schedule()
            .into_iter()
            .partition(|at| campaign.subjects[*at].operation.method == Method::Delete);
        // Each operation gets its first success before the time runs out in the details of others.
        let early = removals.iter().filter(|at| campaign.only_removes_own(**at));
        let first: Vec<usize> = others.iter().chain(early).copied().collect();
        campaign.establish_all(&first, report);
        campaign.check_operations(&others, report);
        campaign.undeclared_methods();
        // Resources that the user has named are needed until here.
        campaign.establish_all(&removals, report);
        campaign.check_operations(&removals, report);
        report.progress("checking the life cycle of resources …");
        campaign.check_life_cycles();
        let has_finished = !campaign.is_out_of_time();
        report.set_leftovers(campaign.clean_up());
        let is_late = !has_finished || campaign.started.elapsed() > self.options.time;
        campaign.conclude(report);
        if is_late {
            let message = "the time limit was reached, so some requests were not sent, and test \
                           data may be left";
            report.add(check("run", Outcome::Warn, message.to_owned()));
        }
        for warning in &self.hints.warnings {
            report.add(check("document", Outcome::Warn, warning.trim_end().to_owned()));
        }
        for reason in &document.skipped {
            report.add(check(
                "document",
                Outcome::Skip,
                format!("an operation is not checked: {reason}"),
            ));
        }
        Ok(())
    }
}

/// The state of a run.
struct Campaign<'c> {
    plan: &'c Plan,
    /// With the base path, and with all secrets.
    client: Client,
    contract: &'c Contract,
    sampler: Sampler<'c>,
    /// Makes values unique. It has its own random numbers, so that the server's data does not
    /// affect the other values.
    mint: Sampler<'c>,
    responses: Validator<'c>,
    resources: Resources,
    provenance: Provenance,
    /// The addresses of made-up names at which no resource was found.
    vacant: HashSet<Address>,
    /// One for each operation of the contract. Methods take an index into both, named `at`.
    subjects: Vec<Subject<'c>>,
    /// The operation that has created resources, by the template of their path.
    creators: HashMap<String, usize>,
    /// The number of creations in progress. Resources may refer to each other in a cycle.
    nesting: usize,
    /// Findings for undeclared paths and methods.
    outside: Vec<Check>,
    is_unreachable: bool,
    started: Instant,
}

/// An operation, and the results for it.
struct Subject<'c> {
    operation: &'c Operation,
    template: String,
    layouts: Vec<Rc<Layout<'c>>>,
    /// The reason for which the operation is not called.
    skip: Option<String>,
    baseline: Option<Baseline<'c>>,
    /// The number of attempts to build a baseline.
    attempts: usize,
    sent: usize,
    unanswered: usize,
    /// Whether a request was not sent, because it could have changed the data of others.
    is_withheld: bool,
    /// The number of requests that exceeded the limit.
    left_out: usize,
    /// Whether a valid request got the status 404 or 410.
    knows_absence: bool,
    /// The number of resources in its responses that were searched in vain.
    misses: usize,
    spelling: Option<Spelling>,
    /// True if the operation has not found a resource by its name, or the `GET` finds it by its
    /// name and by its id.
    takes_ids: bool,
    /// The last `POST` that has succeeded.
    last_posted: Option<Request>,
    /// The resource that was created for this operation to change.
    reserved: Option<Address>,
    target: Target,
    /// By the place of a field.
    roles: HashMap<String, Role>,
    /// The places of the fields in which the server has refused unique values.
    verbatim: HashSet<String>,
    evidence: Evidence,
    findings: Findings,
    reach: Reach,
}

impl<'c> Subject<'c> {
    fn new(
        plan: &Plan,
        contract: &Contract,
        resources: &Resources,
        operation: &'c Operation,
    ) -> Self {
        let layouts = Layout::all(operation);
        let unwritable = operation
            .body
            .as_ref()
            .and_then(|body| body.media.first())
            .filter(|_| layouts.is_empty());
        let skip = if !plan.selection.contains(operation) {
            Some("not selected".to_owned())
        } else if !operation.is_served() {
            Some(
                "not called, because no request distinguishes it from another operation".to_owned(),
            )
        } else if operation.policy.pass_through.is_some() {
            Some("not called, because a pass-through operation may return any response".to_owned())
        } else if plan.options.calls == Calls::Reading && !is_reading(operation) {
            Some("not called, because it may change data".to_owned())
        } else {
            unwritable.map(|media| {
                format!("requests with a body of `{}` cannot be generated", media.media_type)
            })
        };
        Self {
            operation,
            template: template(operation),
            layouts,
            skip,
            baseline: None,
            attempts: 0,
            sent: 0,
            unanswered: 0,
            is_withheld: false,
            left_out: 0,
            knows_absence: false,
            misses: 0,
            spelling: None,
            takes_ids: false,
            last_posted: None,
            reserved: None,
            target: Target::new(resources, operation),
            roles: HashMap::new(),
            verbatim: HashSet::new(),
            evidence: Evidence::default(),
            findings: Findings::default(),
            reach: Reach::new(contract, operation),
        }
    }

    /// Whether the baseline has succeeded.
    fn is_established(&self) -> bool {
        self.baseline.as_ref().is_some_and(|baseline| baseline.has_succeeded)
    }
}

impl<'c> Campaign<'c> {
    fn new(plan: &'c Plan, client: &Client, contract: &'c Contract) -> Self {
        let resources = Resources::new(contract);
        let subjects = contract
            .operations
            .iter()
            .map(|operation| Subject::new(plan, contract, &resources, operation))
            .collect();
        Self {
            plan,
            client: security::hiding_keys(client, contract, &plan.options.values),
            contract,
            sampler: Sampler::new(&contract.types, plan.options.seed),
            mint: Sampler::new(&contract.types, !plan.options.seed),
            responses: Validator::new(&contract.types, Side::Response),
            resources,
            provenance: Provenance::new(contract, &plan.hints),
            vacant: HashSet::new(),
            subjects,
            creators: HashMap::new(),
            nesting: 0,
            outside: Vec::new(),
            is_unreachable: false,
            started: Instant::now(),
        }
    }

    /// The operations to call. Lists come first, since they show the existing resources; parents
    /// precede children.
    fn schedule(&self) -> Vec<usize> {
        let mut order: Vec<usize> =
            (0..self.subjects.len()).filter(|at| self.subjects[*at].skip.is_none()).collect();
        order.sort_by_cached_key(|at| {
            let operation = self.subjects[*at].operation;
            let stage = match operation.method {
                Method::Get if self.resources.collected_by(operation).is_some() => 0,
                _ if self.resources.is_creator(operation) => 1,
                Method::Put => 2,
                _ => 3,
            };
            let needs_id = operation.parameters.iter().any(|parameter| is_id(&parameter.name.wire));
            (item_paths(operation).len(), stage, needs_id)
        });
        order
    }

    /// Returns false if the user has named something that a `DELETE` may remove.
    fn only_removes_own(&self, at: usize) -> bool {
        let operation = self.subjects[at].operation;
        let takes_named =
            operation.parameters.iter().any(|one| self.plan.value(&one.name.wire).is_some());
        let may_have_named_ids = operation.body.is_some()
            && self.plan.options.values.iter().any(|(_, value)| value.parse::<bool>().is_err());
        !takes_named && !may_have_named_ids && !self.plan.may_overwrite(operation)
    }

    fn establish_all(&mut self, operations: &[usize], report: &mut Report) {
        // An operation that needs the id from a later one succeeds in the next round.
        let established =
            |campaign: &Self| campaign.subjects.iter().filter(|one| one.is_established()).count();
        for _ in 0..ROUNDS {
            let known = self.resources.knowledge();
            let succeeded = established(self);
            for at in operations {
                if !self.subjects[*at].is_established() && !self.has_ended() {
                    report.progress(&format!("calling {} …", title(self.subjects[*at].operation)));
                    self.establish(*at);
                }
            }
            // Resources that are created for failing operations add knowledge too, and help no
            // other.
            if self.resources.knowledge() == known || established(self) == succeeded {
                break;
            }
        }
    }

    fn check_operations(&mut self, operations: &[usize], report: &mut Report) {
        for at in operations {
            if !self.has_ended() {
                self.check_security(*at);
            }
        }
        // Reading comes last, so that lists contain the resources with unusual values.
        let (reading, writing): (Vec<usize>, Vec<usize>) =
            operations.iter().partition(|at| is_reading(self.subjects[**at].operation));
        for at in writing.into_iter().chain(reading) {
            report.progress(&format!("checking {} …", title(self.subjects[at].operation)));
            self.vary(at);
        }
    }

    fn conclude(&self, report: &mut Report) {
        let mut subjects: Vec<&Subject<'c>> = self.subjects.iter().collect();
        subjects
            .retain(|one| one.operation.is_served() && self.plan.selection.contains(one.operation));
        subjects.sort_by_key(|subject| report_order(subject.operation));
        report.set_coverage(Coverage {
            operations: subjects.iter().map(|subject| subject.reach.clone()).collect(),
        });
        report.add_results(self.results(&subjects));
    }

    /// The last fifth of the time is reserved for removing the test data.
    fn is_out_of_time(&self) -> bool {
        let Options { calls, time, .. } = self.plan.options;
        self.started.elapsed() > if calls == Calls::All { time / 5 * 4 } else { time }
    }

    /// The operation that is called with this method and path template.
    fn find(&self, method: Method, wanted: &str) -> Option<usize> {
        self.subjects.iter().position(|Subject { operation, template, skip, .. }| {
            skip.is_none() && operation.method == method && template == wanted
        })
    }

    fn builder(&mut self, at: usize, recipe: Recipe) -> Builder<'_, 'c> {
        Builder {
            sampler: &mut self.sampler,
            resources: &self.resources,
            hints: &self.plan.hints,
            named: &self.plan.options.values,
            operation: self.subjects[at].operation,
            recipe,
            opaque: 0,
            steps: 0,
        }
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
