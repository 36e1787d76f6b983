//! Follows resources from their creation to their removal.

use std::time::Duration;

use counterpart_model::Method;
use counterpart_values::names::is_id;
use counterpart_values::resources::{Address, ItemPath, is_reading, item_paths, template, title};

use super::baseline::USUAL;
use crate::http::campaign::findings::Cause;
use crate::http::campaign::sending::exchange::{Exchange, Probe, Purpose};
use crate::http::campaign::{Campaign, Topic};
use crate::http::draft::Draft;
use crate::http::id::{Key, Survivor};
use crate::http::report::Outcome;
use crate::http::resources::State;
use crate::http::wire::typed;

/// The time that a server gets to show a change, since it may read from a replica.
const SETTLING: Duration = Duration::from_millis(250);

pub(crate) const READ_BY_ID: &str = "a resource is read by its id";

impl<'c> Campaign<'c> {
    /// Reads a resource, if the document has an operation for that.
    pub(crate) fn read(&mut self, address: &Address) -> Option<Exchange> {
        self.call(self.known.find(Method::Get, &address.template)?, address, READ_BY_ID)
    }

    fn call(&mut self, at: usize, address: &Address, description: &str) -> Option<Exchange> {
        let draft = self.valid_draft_for(at, address)?;
        self.send(at, &Probe::valid(draft, description))
    }

    /// Reads a resource that a request has written. If the request was invalid, the resource is
    /// deleted instead, since it would spoil other responses.
    pub(crate) fn follow_up(&mut self, at: usize, probe: &Probe<'c>, exchange: &Exchange) {
        let operation = probe.draft.layout.operation;
        if !exchange.is_success || is_reading(operation) || operation.method == Method::Delete {
            return;
        }

        let target =
            item_paths(operation).pop().map(|path| Address::new(&path, &probe.draft.ids()));
        let updated = target.filter(|target| {
            !self.known.resources.kinds.is_creator(operation)
                && self.known.resources.state(target) == Some(State::Own)
        });
        let Some(address) = exchange.created.clone().or(updated) else { return };
        if probe.purpose == Purpose::Invalid {
            self.discard(&address);
            return;
        }

        // The reader needs the other half of its requests for itself.
        let Some(reader) = self.known.find(Method::Get, &address.template) else { return };
        if self.progress[reader].sent * 2 >= self.plan.options.requests {
            return;
        }
        let description = if probe.description == USUAL {
            "a new resource is read".to_owned()
        } else {
            format!("a resource is read after {} in which {}", title(operation), probe.description)
        };
        let read = self.call(reader, &address, &description);

        // With status 202, the resource may appear at any later time.
        if exchange.created.is_none() || exchange.response.status == 202 {
            return;
        }

        // `PUT /following/ann` stores no representation, and only with 201 does it claim to have
        // added anything.
        let is_switch = operation.method == Method::Put
            && operation.body.is_none()
            && exchange.response.status != 201;
        let outcome = if is_switch { Outcome::Warn } else { Outcome::Fail };

        let fault = "a resource that was just created cannot be read";
        if read.is_some_and(|read| read.is_absent()) {
            let cause = (Cause::NewIsUnreadable, Key::NewIsUnreadable);
            self.confirm_absence(at, &address, cause, (outcome, fault));
        }

        let fault = "the resource in `Location` cannot be read";
        if let Some(located) = self.known.resources.located(&exchange.response)
            && located != address
            && self.read(&located).is_some_and(|read| read.is_absent())
        {
            let cause = (Cause::LocationIsUnreadable, Key::LocationIsUnreadable);
            self.confirm_absence(at, &located, cause, (outcome, fault));
        }
    }

    /// Reports a new resource that still cannot be read after a pause.
    fn confirm_absence(
        &mut self,
        at: usize,
        address: &Address,
        (cause, key): (Cause, Key),
        (outcome, fault): (Outcome, &str),
    ) {
        if !self.plan.checks(Topic::LifeCycle) || self.progress[at].findings.has(&cause) {
            return;
        }

        std::thread::sleep(SETTLING);
        if let Some(read) = self.read(address).filter(Exchange::is_absent) {
            let message = format!("{fault}: the status is {}", read.response.status);
            self.report(at, (cause, key), (outcome, &message), &read);
        }
    }

    /// Reports an update or a removal that does not find a resource which the run has created and
    /// can read.
    pub(crate) fn check_own_is_found(&mut self, at: usize, draft: &Draft<'c>, exchange: &Exchange) {
        let operation = draft.layout.operation;
        let Some(path) =
            item_paths(operation).pop().filter(|path| path.template == template(operation))
        else {
            return;
        };
        let address = Address::new(&path, &draft.ids());
        let has_other_ids = self
            .known
            .leaves(draft)
            .iter()
            .any(|(spot, leaf)| is_id(leaf.name) && !draft.layout.path.contains(&spot.input));
        let is_suspect = exchange.is_absent()
            && !has_other_ids
            && self.known.resources.state(&address) == Some(State::Own);
        if is_suspect
            && self.plan.checks(Topic::LifeCycle)
            && self.read(&address).is_some_and(|read| read.is_success)
        {
            let message = format!(
                "a resource that was just created is not found: the status is {}",
                exchange.response.status
            );
            let cause = (Cause::NewIsNotFound, Key::NewIsNotFound);
            self.report(at, cause, (Outcome::Fail, &message), exchange);
        }
    }

    /// Keeps some of `--requests` for the shortest life cycle of a kind, which comes after all
    /// trials. An operation keeps nothing if that would be more than half of its requests.
    pub(crate) fn keep_requests_for_life_cycle(&mut self, creator: usize, template: &str) {
        if self.plan.checks(Topic::LifeCycle) {
            for (at, count) in self.shortest_life_cycle(creator, template) {
                if count * 2 <= self.plan.options.requests {
                    self.progress[at].kept = count;
                }
            }
        }
    }

    /// The operations that show whether a deleted resource is gone, with their numbers of requests.
    fn shortest_life_cycle(&self, creator: usize, template: &str) -> Vec<(usize, usize)> {
        let reader = self.known.find(Method::Get, template);
        let remover = self.known.find(Method::Delete, template);
        let Some((reader, remover)) = reader.zip(remover) else { return Vec::new() };

        // The resource is read before its removal, after it, and again after a pause.
        vec![(creator, 1), (remover, 1), (reader, 3)]
    }

    /// Takes new resources through their operations in several orders, deletes them, and calls the
    /// operations again.
    pub(crate) fn check_life_cycles(&mut self) {
        for path in self.known.resources.kinds.paths.clone() {
            let Some(creator) = self.known.creators.get(&path.template).copied() else { continue };
            for (at, _) in self.shortest_life_cycle(creator, &path.template) {
                self.progress[at].kept = 0;
            }
            if !self.has_ended() {
                self.check_life_cycle(&path);
            }

            // The life cycle counts as one trial of the operation that begins it.
            match self.hindrance(creator) {
                Some(hindrance) => self.progress[creator].reach.trials.miss(1, hindrance),
                None => self.progress[creator].reach.trials.made += 1,
            }
            self.note_unchecked_removal(&path);
        }
    }

    /// A `DELETE` must not pass if the run could not see whether its resources are gone.
    fn note_unchecked_removal(&mut self, path: &ItemPath) {
        let remover = self.known.find(Method::Delete, &path.template);
        let Some(remover) = remover.filter(|at| self.progress[*at].is_established()) else {
            return;
        };

        let creator = self.known.creators.get(&path.template).copied();
        let reader = self.known.find(Method::Get, &path.template);
        let mut needed = [creator, Some(remover), reader].into_iter().flatten();
        if let Some(hindrance) = needed.find_map(|at| self.hindrance(at)) {
            self.progress[remover].reach.trials.miss(1, hindrance);
        }
    }

    fn check_life_cycle(&mut self, path: &ItemPath) {
        let remover = self.known.find(Method::Delete, &path.template);
        let is_on_path = |at: &usize| {
            let progress = &self.progress[*at];
            let last = item_paths(progress.operation).pop();
            Some(*at) != remover
                && progress.baseline.is_some()
                && last.is_some_and(|last| last.template == path.template)
        };

        let forward: Vec<usize> = (0..self.progress.len()).filter(is_on_path).collect();
        let backward: Vec<usize> = forward.iter().rev().copied().collect();
        for steps in [&[], forward.as_slice(), &backward] {
            let Some(address) = self.create(path) else { break };
            if !steps.is_empty() {
                self.refer_to(path, &address);
            }
            for at in steps {
                self.call(*at, &address, "the resource was used by other operations before");
            }

            let is_own = self.known.resources.state(&address) == Some(State::Own);
            if let Some(remover) = remover.filter(|_| is_own) {
                self.check_removal(remover, path, &address, &forward);
                self.refer_to(path, &address);
            }
        }
    }

    /// Calls the operations that have the id of a resource in their query or body. Those that write
    /// come first.
    fn refer_to(&mut self, path: &ItemPath, address: &Address) {
        let mut order: Vec<usize> =
            (0..self.progress.len()).filter(|at| self.progress[*at].is_established()).collect();
        order.retain(|at| self.operation(*at).method != Method::Delete);
        order.sort_by_key(|at| is_reading(self.operation(*at)));

        for at in order {
            let Some(base) =
                self.progress[at].baseline.as_ref().map(|baseline| baseline.draft.clone())
            else {
                continue;
            };
            let reference = self.known.leaves(&base).into_iter().find_map(|(spot, leaf)| {
                let refers =
                    self.known.resources.kinds.referred_by(leaf.name).any(|other| other == path);
                let id = typed(
                    &self.known.validator,
                    leaf.ty,
                    self.known.resources.id_for(leaf.name, address)?,
                )?;
                (refers && !base.layout.path.contains(&spot.input)).then_some((spot, id))
            });

            let Some((spot, id)) = reference else { continue };
            let mut draft = base.clone();
            draft.insert(&spot, id);
            let state = if self.known.resources.state(address) == Some(State::Gone) {
                "deleted"
            } else {
                "new"
            };

            self.send_renewed(
                at,
                Probe::valid(draft, &format!("the request refers to a {state} resource")),
                Some(&spot),
            );
        }
    }

    /// Deletes a resource, and checks that the operations in `users` no longer find it.
    fn check_removal(
        &mut self,
        remover: usize,
        path: &ItemPath,
        address: &Address,
        users: &[usize],
    ) {
        let before = self.read(address).map(|read| read.response.body);
        let removal =
            self.call(remover, address, "the resource was used by other operations before");
        if !removal.is_some_and(|removal| matches!(removal.response.status, 200 | 204)) {
            return;
        }

        let reader = self.known.find(Method::Get, &path.template);
        // `PUT` and `POST` may create the resource again, so they come last, and their success is
        // no fault.
        let (mut ordered, creating): (Vec<usize>, Vec<usize>) = users
            .iter()
            .partition(|at| matches!(self.operation(**at).method, Method::Get | Method::Patch));
        ordered.sort_by_key(|at| Some(*at) != reader);

        for at in ordered {
            let cause = Cause::DeletedIsFound(at);
            let has_reported_absence = self.progress[at].has_reported_absence;
            let is_found = |exchange: &Exchange| exchange.response.status < 300;
            let is_suspect = self
                .call(at, address, "the resource was deleted")
                .is_some_and(|exchange| is_found(&exchange));
            if !is_suspect
                || !self.plan.checks(Topic::LifeCycle)
                || (Some(at) != reader && !has_reported_absence)
            {
                continue;
            }

            if !self.progress[remover].findings.has(&cause) {
                std::thread::sleep(SETTLING);
            }

            let Some(exchange) =
                self.call(at, address, "the resource was deleted").filter(is_found)
            else {
                continue;
            };
            let (outcome, survivor, remark) = match &before {
                _ if !has_reported_absence => {
                    (Outcome::Warn, Survivor::LikeAnyId, ", as it does for any id")
                }
                Some(before) if Some(at) == reader && *before != exchange.response.body => {
                    (Outcome::Warn, Survivor::WithOtherBody, ", with another body")
                }
                _ => (Outcome::Fail, Survivor::Unchanged, ""),
            };

            let finder = title(self.operation(at));
            let message = format!("{finder} still succeeds for a deleted resource{remark}");
            let key = Key::DeletedIsFound(finder, survivor);
            self.report(remover, (cause, key), (outcome, &message), &exchange);
            // The other operations would only repeat this finding.
            break;
        }

        for at in creating {
            self.call(at, address, "the resource was deleted");
        }
    }
}
