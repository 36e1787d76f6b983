//! Follows resources from their creation to their removal.
//!
//! At its end, the run checks the *life cycle* of each kind of resource: it creates one, uses it,
//! deletes it, and expects it to be gone. That counts as one trial of the operation that creates
//! the resource. If the check is cut short, that operation and the `DELETE` each lack a trial.

use counterpart_model::Method;
use counterpart_values::resources::{Address, ItemPath, is_reading, item_paths};

use crate::campaign::knowledge::Baseline;
use crate::campaign::options::Topic;
use crate::campaign::probe::{Exchange, Probe};
use crate::campaign::session::Session;
use crate::campaign::session::resources::SETTLING;
use crate::id::{Key, Survivor};
use crate::operation_index::OperationIndex;
use crate::report::Outcome;
use crate::wire::typed;

const USED: &str = "the resource was previously used by other operations";
const DELETED: &str = "the resource was deleted";

/// The check of one kind of resource, with the operations that create, read and delete it.
pub(crate) struct LifeCycle<'s, 'c> {
    session: &'s mut Session<'c>,
    kind: &'s ItemPath,
    creator: OperationIndex,
    reader: Option<OperationIndex>,
    remover: Option<OperationIndex>,
}

impl LifeCycle<'_, '_> {
    /// Checks each kind that the run has created.
    pub(crate) fn run(session: &mut Session<'_>) {
        for kind in &session.known.resources.kinds.paths.clone() {
            let Some(&creator) = session.known.creators.get(&kind.template) else { continue };
            let reader = session.known.find(Method::Get, &kind.template);
            let remover = session.known.find(Method::Delete, &kind.template);
            if let Some((reader, remover)) = reader.zip(remover) {
                [creator, reader, remover].into_iter().for_each(|at| session.sender.keep(at, 0));
            }

            let mut life_cycle = LifeCycle { session, kind, creator, reader, remover };
            if !life_cycle.session.sender.have_tests_ended() {
                life_cycle.follow_resources();
            }
            life_cycle.count();
        }
    }

    /// The life cycle counts as one trial of the operation that begins it.
    fn count(self) {
        let Session { known, sender, records, .. } = self.session;
        let trials = &mut records[self.creator].reach.trials;
        match sender.hindrance_to_trial(self.creator) {
            Some(hindrance) => trials.miss(1, hindrance),
            None => trials.made += 1,
        }

        // A `DELETE` must not pass if the run could not see whether its resources are gone.
        let mut needed = [Some(self.creator), self.remover, self.reader].into_iter().flatten();
        if let Some(remover) = self.remover.filter(|at| known.is_established(*at))
            && let Some(hindrance) = needed.find_map(|at| sender.hindrance_to_trial(at))
        {
            records[remover].reach.trials.miss(1, hindrance);
        }
    }

    /// Takes new resources through their operations in several orders, deletes them, and calls the
    /// operations again.
    fn follow_resources(&mut self) {
        let known = &self.session.known;
        let forward = known.operations.select(|at| {
            let last = item_paths(known.operation(at)).pop();
            Some(at) != self.remover
                && known.baseline(at).is_some()
                && last.is_some_and(|last| last.template == self.kind.template)
        });
        let backward: Vec<OperationIndex> = forward.iter().rev().copied().collect();
        for steps in [&[], forward.as_slice(), &backward] {
            let Some(address) = self.session.create(self.kind) else { break };
            if !steps.is_empty() {
                self.refer_to(&address);
            }
            for at in steps {
                self.session.call(*at, &address, USED);
            }

            let is_own = self.session.known.is_own(&address);
            if let Some(remover) = self.remover.filter(|_| is_own) {
                self.check_removal(remover, &address, &forward);
                self.refer_to(&address);
            }
        }
    }

    /// Calls the operations that have the id of a resource in their query or body. Those that write
    /// come first.
    fn refer_to(&mut self, address: &Address) {
        let known = &self.session.known;
        let mut order = known
            .operations
            .select(|at| known.is_established(at) && known.operation(at).method != Method::Delete);
        order.sort_by_key(|at| is_reading(known.operation(*at)));

        for at in order {
            let known = &self.session.known;
            let Some(Baseline { draft: base, .. }) = known.baseline(at) else { continue };
            let reference = known.leaves(base).into_iter().find_map(|(spot, leaf)| {
                let refers =
                    known.resources.kinds.referred_by(leaf.name).any(|other| other == self.kind);
                let id =
                    typed(&known.validator, leaf.ty, known.resources.id_for(leaf.name, address)?)?;
                (refers && !base.layout.path.contains(&spot.input)).then_some((spot, id))
            });

            let Some((spot, id)) = reference else { continue };
            let mut draft = base.clone();
            draft.insert(&spot, id);
            let state = if known.resources.is_gone(address) { "deleted" } else { "new" };

            self.session.send_renewed(
                at,
                Probe::valid(draft, &format!("the request refers to a {state} resource")),
                Some(&spot),
            );
        }
    }

    /// Deletes a resource, and checks that the operations in `users` no longer find it.
    fn check_removal(
        &mut self,
        remover: OperationIndex,
        address: &Address,
        users: &[OperationIndex],
    ) {
        let before = self.session.read(address).map(|read| read.response.body);
        let removal = self.session.call(remover, address, USED);
        if !removal.is_some_and(|removal| matches!(removal.response.status, 200 | 204)) {
            return;
        }

        // `PUT` and `POST` may create the resource again, so they come last, and their success is
        // no fault.
        let (mut ordered, creating): (Vec<OperationIndex>, Vec<OperationIndex>) =
            users.iter().partition(|at| {
                matches!(self.session.known.operation(**at).method, Method::Get | Method::Patch)
            });
        ordered.sort_by_key(|at| Some(*at) != self.reader);

        for at in ordered {
            let finder = self.session.known.title(at);
            let has_reported_absence = self.session.records[at].has_reported_absence;
            let is_found = |exchange: &Exchange| exchange.response.status < 300;
            let is_suspect =
                self.session.call(at, address, DELETED).is_some_and(|exchange| is_found(&exchange));
            if !is_suspect
                || !self.session.plan.checks(Topic::LifeCycle)
                || (Some(at) != self.reader && !has_reported_absence)
            {
                continue;
            }

            let is_same =
                |key: &Key| matches!(key, Key::DeletedIsFound(title, _) if *title == finder);
            if !self.session.records[remover].findings.has(is_same) {
                std::thread::sleep(SETTLING);
            }

            let Some(exchange) = self.session.call(at, address, DELETED).filter(is_found) else {
                continue;
            };
            let (outcome, survivor, remark) = match &before {
                _ if !has_reported_absence => {
                    (Outcome::Warn, Survivor::LikeAnyId, ", as it does for any ID")
                }
                Some(before) if Some(at) == self.reader && *before != exchange.response.body => {
                    (Outcome::Warn, Survivor::WithOtherBody, ", but returns a different body")
                }
                _ => (Outcome::Fail, Survivor::Unchanged, ""),
            };

            let message = format!("{finder} still succeeds for a deleted resource{remark}");
            let key = Key::DeletedIsFound(finder, survivor);
            self.session.report(remover, key, (outcome, &message), &exchange);
            // The other operations would only repeat this finding.
            break;
        }

        for at in creating {
            self.session.call(at, address, DELETED);
        }
    }
}
