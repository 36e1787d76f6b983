//! Calls the operations of one resource: it is read after each write, and deleted if it is spoilt.

use std::mem::discriminant;
use std::time::Duration;

use counterpart_model::Method;
use counterpart_values::resources::{Address, is_reading};

use super::Session;
use crate::campaign::options::Topic;
use crate::campaign::probe::{Exchange, Probe, Purpose, READ_BY_ID, USUAL};
use crate::id::Key;
use crate::operation_index::OperationIndex;
use crate::report::Outcome;

/// The time that a server gets to show a change, since it may read from a replica.
pub(crate) const SETTLING: Duration = Duration::from_millis(250);

impl<'c> Session<'c> {
    /// Reads a resource, if the document has an operation for that.
    pub(crate) fn read(&mut self, address: &Address) -> Option<Exchange> {
        self.call(self.known.reader_of(address)?, address, READ_BY_ID)
    }

    pub(crate) fn call(
        &mut self,
        at: OperationIndex,
        address: &Address,
        description: &str,
    ) -> Option<Exchange> {
        let draft = self.valid_draft_for(at, address)?;
        self.send(at, &Probe::valid(draft, description))
    }

    /// Reads a resource that a request has written. If the request was invalid, the resource is
    /// deleted instead, since it would spoil other responses.
    pub(super) fn follow_up(&mut self, at: OperationIndex, probe: &Probe<'c>, exchange: &Exchange) {
        let operation = probe.draft.layout.operation;
        if !exchange.is_success || is_reading(operation) || operation.method == Method::Delete {
            return;
        }

        let updated = probe.draft.last_address().filter(|target| {
            !self.known.resources.kinds.is_creator(operation) && self.known.is_own(target)
        });
        let Some(address) = exchange.created.clone().or(updated) else { return };
        if probe.purpose == Purpose::Invalid {
            self.discard(&address);
            return;
        }

        // The reader needs the other half of its requests for itself.
        let Some(reader) = self.known.reader_of(&address) else { return };
        if self.sender.counted(reader) * 2 >= self.plan.options.requests {
            return;
        }
        let description = if probe.description == USUAL {
            "a newly created resource is fetched".to_owned()
        } else {
            format!(
                "a resource is fetched after a {} request where {}",
                self.known.title(at),
                probe.description
            )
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

        let fault = "failed to fetch a newly created resource";
        if read.is_some_and(|read| read.is_absent()) {
            self.confirm_absence(at, &address, Key::NewIsUnreadable, (outcome, fault));
        }

        let fault = "failed to fetch the resource at the `Location` URL";
        if let Some(located) = self.known.resources.located(&exchange.response)
            && located != address
            && self.read(&located).is_some_and(|read| read.is_absent())
        {
            self.confirm_absence(at, &located, Key::LocationIsUnreadable, (outcome, fault));
        }
    }

    /// Reports a new resource that still cannot be read after a pause.
    fn confirm_absence(
        &mut self,
        at: OperationIndex,
        address: &Address,
        key: Key,
        (outcome, fault): (Outcome, &str),
    ) {
        if !self.plan.checks(Topic::LifeCycle)
            || self.records[at].findings.has(|other| discriminant(other) == discriminant(&key))
        {
            return;
        }

        std::thread::sleep(SETTLING);
        if let Some(read) = self.read(address).filter(Exchange::is_absent) {
            let message = format!("{fault} (status {})", read.response.status);
            self.report(at, key, (outcome, &message), &read);
        }
    }

    /// Deletes a resource of this run. Returns the status, if the request was sent and got a
    /// response.
    pub(crate) fn discard(&mut self, address: &Address) -> Option<u16> {
        self.visit(Method::Delete, address, "a test resource is deleted")
    }

    /// Reads or deletes a resource of the run, whatever the limit of requests is. Returns the
    /// status.
    pub(crate) fn visit(
        &mut self,
        method: Method,
        address: &Address,
        description: &str,
    ) -> Option<u16> {
        let at = self
            .known
            .find(method, &address.template)
            .filter(|at| self.sender.may_send_uncounted(*at))?;
        let draft = self.draft_for(at, address)?;
        let probe = Probe { purpose: Purpose::CleanUp, ..Probe::valid(draft, description) };
        let has_succeeded = self.records[at].reach.has_succeeded;
        let exchange = if has_succeeded {
            self.send(at, &probe)
        } else {
            self.send_with_any_path_key(at, &probe)
        }?;

        // If no resource of this kind was ever found, the path may be wrong, and the resource is
        // still there. The same holds for a name in the path, which may have changed.
        let is_by_name = method == Method::Delete && self.known.operations[at].path_key.is_some();
        let is_checked_later = is_by_name && self.known.has_reader(&address.template);
        if exchange.is_absent()
            && self.known.resources.has_reached(&address.template)
            && !is_checked_later
        {
            self.known.resources.remove(address);
        }
        Some(exchange.response.status)
    }

    /// Takes note of the first operation that creates a kind of resource. Some of `--requests` are
    /// kept for the shortest life cycle, unless that would be more than half of them.
    pub(crate) fn note_creator(&mut self, at: OperationIndex, created: Option<&Address>) {
        let Some(Address { template, .. }) = created else { return };
        if self.known.creators.contains_key(template) {
            return;
        }
        self.known.creators.insert(template.clone(), at);

        let reader = self.known.find(Method::Get, template);
        let remover = self.known.find(Method::Delete, template);
        let Some((reader, remover)) = reader.zip(remover) else { return };
        // The resource is read before its removal, after it, and again after a pause.
        for (at, count) in [(at, 1), (remover, 1), (reader, 3)] {
            if self.plan.checks(Topic::LifeCycle) && count * 2 <= self.plan.options.requests {
                self.sender.keep(at, count);
            }
        }
    }
}
