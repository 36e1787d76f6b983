//! Reads the addresses that the guard has to know about before it lets a request pass.

use counterpart_values::resources::Address;

use super::Session;
use crate::campaign::knowledge::Existence::{self, Absent, Possible};
use crate::campaign::knowledge::Lookup;
use crate::campaign::probe::{Probe, READ_BY_ID};
use crate::campaign::safety::gate::Cleared;
use crate::campaign::safety::guard::Objection;
use crate::client::Response;
use crate::draft::Draft;
use crate::operation_index::OperationIndex;

impl<'c> Session<'c> {
    /// Asks the guard to clear a request, and performs the lookups that it needs for that.
    pub(super) fn clear(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
    ) -> Result<Cleared, Objection> {
        let mut targets = Vec::new();
        let result = loop {
            match self.known.clear(at, probe) {
                Err(Objection::LookUp(lookup)) => {
                    self.look_up(&lookup);
                    if matches!(lookup, Lookup::Target(_)) {
                        targets.push(lookup);
                    }
                }
                result => break result,
            }
        };

        // This request may create the resources that were absent.
        for lookup in targets {
            self.known.lookups.remove(&lookup);
        }
        result
    }

    /// Returns true if the server has a resource under a made-up name in a request.
    pub(super) fn has_taken_name(&mut self, at: OperationIndex, draft: &Draft<'c>) -> bool {
        let mut addresses = self.known.addresses_of_made_up_names(at, draft).into_iter();
        addresses.any(|address| self.look_up(&Lookup::Name(address)) == Possible)
    }

    /// Reads an address, unless the result is known.
    pub(super) fn look_up(&mut self, lookup: &Lookup) -> Existence {
        if let Some(existence) = self.known.lookups.get(lookup) {
            return *existence;
        }

        let existence = match lookup {
            Lookup::Target(address) => self.look_up_target(address),
            Lookup::Name(address) => self.look_up_name(address),
            Lookup::Reference(address) => self.look_up_referent(address),
        };
        self.known.lookups.insert(lookup.clone(), existence);
        existence
    }

    fn look_up_target(&mut self, address: &Address) -> Existence {
        let Some(reader) = self.known.reader_of(address) else { return Possible };
        // An operation that has never succeeded may refuse every request.
        let is_reliable = self.known.is_established(reader);

        // An invalid id is looked up too, since a faulty server may accept it.
        let Some(draft) = self.draft_for(reader, address) else { return Possible };
        match self.send(reader, &Probe::valid(draft, READ_BY_ID)) {
            Some(read) if read.is_absent() || (is_reliable && read.is_refused) => Absent,
            _ => Possible,
        }
    }

    fn look_up_referent(&mut self, address: &Address) -> Existence {
        let Some(reader) = self.known.reader_of(address) else { return Possible };
        match self.peek(address).map(|response| response.status) {
            Some(404 | 410) => Absent,
            Some(400 | 422) if self.known.is_established(reader) => Absent,
            _ => Possible,
        }
    }

    /// A name that is taken counts as borrowed from then on, so that requests get another one.
    fn look_up_name(&mut self, address: &Address) -> Existence {
        let Some(name) = address.ids.last() else { return Absent };
        let mut unused = address.clone();
        unused.ids.pop();
        unused.ids.push(name.chars().rev().collect());

        // A mock succeeds for any name, and some servers return 500 for every missing resource. So
        // a status only counts if an unused name gets a different one.
        let is_taken = match self.peek(address).map(|response| response.status) {
            Some(..300) => {
                let reader = self.known.reader_of(address);
                reader.is_some_and(|at| self.records[at].has_reported_absence)
                    || self.peek(&unused).is_some_and(|response| response.status >= 300)
            }
            Some(500..) => self.is_absent(&unused),
            _ => false,
        };

        if !is_taken {
            return Absent;
        }
        self.known.provenance.note_taken(name);
        Possible
    }

    /// Returns true if the server says that nothing is at an address.
    pub(crate) fn is_absent(&mut self, address: &Address) -> bool {
        self.peek(address).is_some_and(|response| matches!(response.status, 404 | 410))
    }

    pub(crate) fn peek(&mut self, address: &Address) -> Option<Response> {
        self.learner(self.known.reader_of(address)?).peek(address)
    }
}
