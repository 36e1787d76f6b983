//! Follows resources from their creation to their removal.

use std::time::Duration;

use counterpart_model::Method;

use super::exchange::{Exchange, Probe, Purpose};
use super::{Campaign, Topic};
use crate::http::draft::Draft;
use crate::http::names::is_id;
use crate::http::paths::{ItemPath, is_reading, item_paths, template, title};
use crate::http::report::Outcome;
use crate::http::resources::{Address, State};
use crate::http::wire::typed;

/// The time that a server gets to show a change, since it may read from a replica.
const SETTLING: Duration = Duration::from_millis(250);

pub(super) const READ_BY_ID: &str = "a resource is read by its id";

impl<'c> Campaign<'c> {
    /// Reads a resource, if the document has an operation for that.
    pub(super) fn read(&mut self, address: &Address) -> Option<Exchange> {
        self.call(self.find(Method::Get, &address.template)?, address, READ_BY_ID)
    }

    fn call(&mut self, at: usize, address: &Address, description: &str) -> Option<Exchange> {
        let draft = self.valid_draft_for(at, address)?;
        self.send(at, &Probe::valid(draft, description))
    }

    /// Reads a resource that a request has written. If the request was invalid, the resource would
    /// spoil other responses.
    pub(super) fn follow_up(&mut self, at: usize, probe: &Probe<'c>, exchange: &Exchange) {
        let operation = probe.draft.layout.operation;
        if !exchange.is_success || is_reading(operation) || operation.method == Method::Delete {
            return;
        }
        let target =
            item_paths(operation).pop().map(|path| Address::new(&path, &probe.draft.ids()));
        let target = target.filter(|target| {
            !self.resources.is_creator(operation)
                && self.resources.state(target) == Some(State::Own)
        });
        let Some(address) = exchange.created.clone().or(target) else { return };
        if probe.purpose == Purpose::Invalid {
            self.discard(&address);
            return;
        }
        let Some(reader) = self.find(Method::Get, &address.template) else { return };
        // The reader needs the other half of its requests for itself.
        if self.room(reader) * 2 < self.plan.options.requests {
            return;
        }
        let description =
            format!("a resource is read after {} in which {}", title(operation), probe.description);
        let description = if probe.description == super::baseline::USUAL {
            "a new resource is read"
        } else {
            &description
        };
        let read = self.call(reader, &address, description);
        if exchange.created.is_some() && exchange.response.status != 202 {
            // `PUT /following/ann` stores no representation, and only with 201 does it claim to
            // have added anything.
            let is_switch = operation.method == Method::Put
                && operation.body.is_none()
                && exchange.response.status != 201;
            let outcome = if is_switch { Outcome::Warn } else { Outcome::Fail };
            self.check_is_readable(
                at,
                &address,
                read,
                (outcome, "a resource that was just created cannot be read"),
            );
            if let Some(located) =
                self.resources.located(&exchange.response).filter(|located| *located != address)
            {
                let read = self.read(&located);
                self.check_is_readable(
                    at,
                    &located,
                    read,
                    (outcome, "the resource in `Location` cannot be read"),
                );
            }
        }
    }

    fn check_is_readable(
        &mut self,
        at: usize,
        address: &Address,
        read: Option<Exchange>,
        (outcome, fault): (Outcome, &str),
    ) {
        let is_new = self.plan.checks(Topic::LifeCycle) && !self.subjects[at].findings.has(fault);
        if !is_new || !read.is_some_and(|read| read.is_absent()) {
            return;
        }
        std::thread::sleep(SETTLING);
        if let Some(read) = self.read(address).filter(Exchange::is_absent) {
            self.report(
                at,
                fault,
                (outcome, &format!("{fault}: the status is {}", read.response.status)),
                &read.sent,
            );
        }
    }

    /// Reports an update or a removal that does not find a resource which the run has created and
    /// can read.
    pub(super) fn check_own_is_found(&mut self, at: usize, draft: &Draft<'c>, exchange: &Exchange) {
        let operation = draft.layout.operation;
        let Some(path) =
            item_paths(operation).pop().filter(|path| path.template == template(operation))
        else {
            return;
        };
        let address = Address::new(&path, &draft.ids());
        let has_other_ids = self
            .leaves(draft)
            .iter()
            .any(|(spot, leaf)| is_id(leaf.name) && !draft.layout.path.contains(&spot.input));
        let is_suspect = exchange.is_absent()
            && !has_other_ids
            && self.resources.state(&address) == Some(State::Own);
        if is_suspect
            && self.plan.checks(Topic::LifeCycle)
            && self.read(&address).is_some_and(|read| read.is_success)
        {
            let message = format!(
                "a resource that was just created is not found: the status is {}",
                exchange.response.status
            );
            self.report(at, "own not found", (Outcome::Fail, &message), &exchange.sent);
        }
    }

    /// Takes new resources through their operations in several orders, deletes them, and calls the
    /// operations again.
    pub(super) fn check_life_cycles(&mut self) {
        for path in self.resources.paths.clone() {
            if self.has_ended() || !self.creators.contains_key(&path.template) {
                continue;
            }
            let remover = self.find(Method::Delete, &path.template);
            let is_on_path = |at: &usize| {
                let subject = &self.subjects[*at];
                let last = item_paths(subject.operation).pop();
                Some(*at) != remover
                    && subject.baseline.is_some()
                    && last.is_some_and(|last| last.template == path.template)
            };
            let forward: Vec<usize> = (0..self.subjects.len()).filter(is_on_path).collect();
            let backward: Vec<usize> = forward.iter().rev().copied().collect();
            for steps in [&[], forward.as_slice(), &backward] {
                let Some(address) = self.create(&path) else { break };
                if !steps.is_empty() {
                    self.refer_to(&path, &address);
                }
                for at in steps {
                    self.call(*at, &address, "the resource was used by other operations before");
                }
                if let Some(remover) =
                    remover.filter(|_| self.resources.state(&address) == Some(State::Own))
                {
                    self.check_removal(remover, &path, &address, &forward);
                    self.refer_to(&path, &address);
                }
            }
        }
    }

    /// Calls the operations that have the id of a resource in their query or body. Those that write
    /// come first.
    fn refer_to(&mut self, path: &ItemPath, address: &Address) {
        let mut order: Vec<usize> =
            (0..self.subjects.len()).filter(|at| self.subjects[*at].is_established()).collect();
        order.retain(|at| self.subjects[*at].operation.method != Method::Delete);
        order.sort_by_key(|at| is_reading(self.subjects[*at].operation));
        for at in order {
            let Some(base) =
                self.subjects[at].baseline.as_ref().map(|baseline| baseline.draft.clone())
            else {
                continue;
            };
            let reference = self.leaves(&base).into_iter().find_map(|(spot, leaf)| {
                let refers = self.resources.referred_by(leaf.name).any(|other| other == path);
                let id = typed(
                    self.sampler.validator(),
                    leaf.ty,
                    self.resources.id_for(leaf.name, address)?,
                )?;
                (refers && !base.layout.path.contains(&spot.input)).then_some((spot, id))
            });
            let Some((spot, id)) = reference else { continue };
            let mut draft = base.clone();
            draft.at_mut(&spot).into_iter().for_each(|old| old.clone_from(&id));
            let state =
                if self.resources.state(address) == Some(State::Gone) { "deleted" } else { "new" };
            self.send_renewed(
                at,
                Probe::valid(draft, &format!("the request refers to a {state} resource")),
                Some(&spot),
            );
        }
    }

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
        let reader = self.find(Method::Get, &path.template);
        // `PUT` and `POST` may create the resource again, so they come last, and their success is
        // no fault.
        let (mut ordered, creating): (Vec<usize>, Vec<usize>) = users.iter().partition(|at| {
            matches!(self.subjects[**at].operation.method, Method::Get | Method::Patch)
        });
        ordered.sort_by_key(|at| Some(*at) != reader);
        for at in ordered {
            let cause = format!("deleted {at}");
            let knows_absence = self.subjects[at].knows_absence;
            let is_found = |exchange: &Exchange| exchange.response.status < 300;
            let is_suspect = self
                .call(at, address, "the resource was deleted")
                .is_some_and(|exchange| is_found(&exchange));
            if !is_suspect
                || !self.plan.checks(Topic::LifeCycle)
                || (Some(at) != reader && !knows_absence)
            {
                continue;
            }
            if !self.subjects[remover].findings.has(&cause) {
                std::thread::sleep(SETTLING);
            }
            let Some(exchange) =
                self.call(at, address, "the resource was deleted").filter(is_found)
            else {
                continue;
            };
            let (outcome, remark) = match &before {
                _ if !knows_absence => (Outcome::Warn, ", as it does for any id"),
                Some(before) if Some(at) == reader && *before != exchange.response.body => {
                    (Outcome::Warn, ", with another body")
                }
                _ => (Outcome::Fail, ""),
            };
            let message = format!(
                "{} still succeeds for a deleted resource{remark}",
                title(self.subjects[at].operation)
            );
            self.report(remover, &cause, (outcome, &message), &exchange.sent);
            // The other operations would only repeat this finding.
            break;
        }
        for at in creating {
            self.call(at, address, "the resource was deleted");
        }
    }
}
