//! Searches for a request to each operation that succeeds, and finds out how it can be repeated.

mod roles;

use std::collections::HashSet;
use std::rc::Rc;

use counterpart_model::Method;
use counterpart_values::names::is_id;
use counterpart_values::resources::{Address, is_reading, item_paths};

use crate::campaign::knowledge::fields::Role;
use crate::campaign::knowledge::{Baseline, Renewal};
use crate::campaign::options::Topic;
use crate::campaign::probe::{Exchange, Probe, USUAL};
use crate::campaign::sender::is_postponement;
use crate::campaign::session::Session;
use crate::campaign::session::targets::MAX_TARGETS;
use crate::draft::{Draft, Layout};
use crate::id::Key;
use crate::operation_index::OperationIndex;
use crate::report::{Outcome, Report};
use crate::resources::State;
use crate::values::{Fill, Recipe};
use crate::wire;

/// The number of attempts with other variants, enumeration values and resources.
const CHOICES: usize = 6;

/// Maximum number of times that operations without a baseline are tried again with newly learned
/// ids.
const ROUNDS: usize = 8;

const TWICE: &str = "the same request is sent twice";

pub(crate) struct BaselineSearch<'s, 'c> {
    session: &'s mut Session<'c>,
    operations: &'s [OperationIndex],
}

impl<'s, 'c> BaselineSearch<'s, 'c> {
    /// Calls the operations in their order, until no more of them succeed.
    pub(crate) fn run(
        session: &'s mut Session<'c>,
        operations: &'s [OperationIndex],
        report: &mut Report,
    ) {
        let mut search = Self { session, operations };
        search.establish_in_rounds(report);
        while search.give_up_failed_creators() {
            search.establish_in_rounds(report);
        }
    }

    /// An operation that needs the id from a later one succeeds in the next round.
    fn establish_in_rounds(&mut self, report: &mut Report) {
        for _ in 0..ROUNDS {
            let knowledge = self.session.known.resources.knowledge();
            let mut has_succeeded = false;

            for &at in self.operations {
                let Session { known, sender, .. } = &self.session;
                if !known.is_established(at) && !sender.have_tests_ended() {
                    let activity = format!("calling {}", known.title(at));
                    report.progress(&sender.progress(&activity));
                    self.establish(at);
                    has_succeeded |= self.session.known.is_established(at);
                }
            }

            // Resources that are created for failing operations add knowledge too, and help no
            // other.
            if self.session.known.resources.knowledge() == knowledge || !has_succeeded {
                break;
            }
        }
    }

    /// Stops waiting for resources that will not come, such as products for a caller who may only
    /// order them. Returns true if that may help an operation, which can then use existing ones.
    fn give_up_failed_creators(&mut self) -> bool {
        let Session { known, records, waiting, .. } = &mut *self.session;
        // A reference does not help an operation that the caller may not use.
        let mut waiting = waiting.clone();
        waiting.retain(|at| !known.is_established(*at) && !records[*at].refuses_caller());
        if waiting.is_empty() {
            return false;
        }

        let mut has_given_up = false;
        for at in records.indices().filter(|at| !waiting.contains(at)) {
            // A `PUT` that has succeeded without creating anything only updates.
            let has_failed = match known.operation(at).method {
                Method::Post => !known.is_established(at),
                Method::Put => true,
                _ => false,
            };
            let facts = &mut known.operations[at];
            has_given_up |= has_failed && !facts.has_failed_to_create;
            facts.has_failed_to_create |= has_failed;
        }
        has_given_up
    }

    /// Tries requests to an operation until one succeeds, and keeps that as its baseline.
    fn establish(&mut self, at: OperationIndex) {
        let mut tried = HashSet::new();
        let mut last_failure = None;
        self.session.waiting.remove(&at);

        for (layout, recipe) in self.attempts(at) {
            let Session { known, builder, sender, .. } = &mut *self.session;
            if sender.have_tests_ended() || sender.requests_left(at) == 0 {
                break;
            }
            known.operations[at].attempts += 1;

            let Some(mut draft) = builder.draft(known, at, &layout, recipe) else {
                continue;
            };
            self.session.aim(at, &mut draft, recipe.choice);
            self.session.builder.make_target_unique(&mut self.session.known, &mut draft);
            self.session.align(at, &mut draft, None);

            // Several recipes yield the same request if the operation has few inputs.
            let Some(request) = wire::request(&draft) else { continue };
            if !tried.insert(request) {
                continue;
            }

            let exchange =
                self.session.send_with_any_path_key(at, &Probe::valid(draft.clone(), USUAL));
            if let Some(success) = exchange.as_ref().filter(|exchange| exchange.is_success) {
                return self.keep_success(at, Baseline::new(draft, recipe), success);
            }

            // Invalid requests can be derived from a request that has failed, too.
            if last_failure.is_none() {
                self.session.known.operations[at].baseline =
                    Some(Baseline::new(draft.clone(), recipe));
            }
            let Some(exchange) = exchange else { continue };
            // Other values do not make up for missing credentials, nor for a limit of the rate.
            if exchange.response.status == 401 || is_postponement(&exchange.response) {
                return;
            }
            last_failure = Some((draft, exchange));
        }

        if let Some((draft, exchange)) = last_failure {
            self.check_own_is_found(at, &draft, &exchange);
        }
    }

    fn keep_success(
        &mut self,
        at: OperationIndex,
        mut baseline: Baseline<'c>,
        exchange: &Exchange,
    ) {
        baseline.has_succeeded = true;
        if let Some(values) = &exchange.rewritten {
            baseline.draft.values.clone_from(values);
        }
        self.session.known.operations[at].baseline = Some(baseline);

        self.session.note_creator(at, exchange.created.as_ref());
        self.list_below_existing(at);
        self.learn_renewal(at, exchange.addressed.as_ref());
    }

    /// Calls a list such as `GET /pets/{id}/visits` for existing pets too. Those of the run have
    /// few visits, or none if visits cannot be created.
    fn list_below_existing(&mut self, at: OperationIndex) {
        let known = &self.session.known;
        let operation = known.operation(at);
        let is_list = operation.method == Method::Get
            && known.resources.kinds.collected_by(operation).is_some();
        let Some(parent) = item_paths(operation).pop().filter(|_| is_list) else { return };

        let parents = known.resources.at(&parent, State::Found).take(MAX_TARGETS);
        let parents: Vec<Address> = parents.cloned().collect();
        for address in parents {
            self.session.call(at, &address, "an existing resource is fetched");
        }
    }

    /// Finds out which parts of a successful request have to be new each time. `first` is the
    /// resource in its response.
    fn learn_renewal(&mut self, at: OperationIndex, first: Option<&Address>) {
        let Some(baseline) = self.session.known.baseline(at) else { return };
        let mut draft = baseline.draft.clone();
        if is_reading(draft.layout.operation) {
            return;
        }

        self.session.builder.renew_texts(&self.session.known, at, &mut draft, None);
        let again = self.session.send(at, &Probe::valid(draft.clone(), TWICE));
        if let Some(again) = again.as_ref().filter(|again| again.rewritten.is_none())
            && draft.layout.operation.method == Method::Post
        {
            self.learn_roles(at, &draft, first, again);
        }

        // A request that replaces the resource of the one before creates nothing.
        let replaces =
            self.session.known.operations[at].roles.values().any(|role| *role == Role::Selects);
        if !replaces && again.is_some_and(|exchange| exchange.is_success) {
            return;
        }

        for renewal in [Renewal::Texts, Renewal::Resources] {
            if let Some(baseline) = &mut self.session.known.operations[at].baseline {
                baseline.renewal = renewal;
            }
            if self.session.send_usual(at).is_some_and(|exchange| exchange.is_success) {
                return;
            }
        }
    }

    /// The ways to build a request, the likeliest to succeed first.
    fn attempts(&self, at: OperationIndex) -> Vec<(Rc<Layout<'c>>, Recipe)> {
        let recipe = |fill, uses_examples| Recipe { fill, uses_examples, choice: 0 };
        let first = [
            recipe(Fill::Least, false),
            recipe(Fill::Least, true),
            recipe(Fill::Most, false),
            recipe(Fill::Most, true),
            recipe(Fill::Nothing, false),
        ];
        let recipes = first
            .into_iter()
            .chain((1..=CHOICES).map(|choice| Recipe { choice, ..Recipe::default() }));
        let layouts = &self.session.known.operations[at].layouts;
        let main = layouts
            .first()
            .into_iter()
            .flat_map(|layout| recipes.clone().map(|recipe| (Rc::clone(layout), recipe)));
        main.chain(layouts.iter().skip(1).map(|layout| (Rc::clone(layout), Recipe::default())))
            .collect()
    }

    /// Reports an update or a removal that does not find a resource which the run has created and
    /// can read.
    fn check_own_is_found(&mut self, at: OperationIndex, draft: &Draft<'c>, exchange: &Exchange) {
        let Some(address) = draft.target() else { return };
        let leaves = self.session.known.leaves(draft);
        let has_other_ids = leaves
            .iter()
            .any(|(spot, leaf)| is_id(leaf.name) && !draft.layout.path.contains(&spot.input));
        let is_suspect =
            exchange.is_absent() && !has_other_ids && self.session.known.is_own(&address);
        if is_suspect
            && self.session.plan.checks(Topic::LifeCycle)
            && self.session.read(&address).is_some_and(|read| read.is_success)
        {
            let message = format!(
                "a newly created resource wasn't found (status {})",
                exchange.response.status
            );
            self.session.report(at, Key::NewIsNotFound, (Outcome::Fail, &message), exchange);
        }
    }
}

impl<'c> Baseline<'c> {
    fn new(draft: Draft<'c>, recipe: Recipe) -> Self {
        Self {
            draft,
            recipe,
            has_succeeded: false,
            was_used: true,
            renewal: Renewal::Nothing,
            references: Vec::new(),
        }
    }
}
