//! Matches the ids in accept files that came from another model of the same document.
//!
//! An id names the rule that a value breaks. If a 0.1 release ignored a discriminator in another
//! file, `{"kind": 5}` broke "must be a string" there, and breaks "must be one of `Cat`, `Dog`" here.
//! So a value whose id isn't accepted is checked against those models too, and takes the id that
//! the user has stored for it.

use counterpart_model::{Contract, Operation};
use counterpart_values::fault::Fault;
use counterpart_values::resources::title;

use super::Session;
use crate::client::Response;
use crate::draft::{Carrier, Draft};
use crate::id::{Case, Key};
use crate::operation_index::OperationIndex;
use crate::report::Outcome;
use crate::response::{KeyedMismatch, compare};
use crate::symptom::Heading;
use crate::{Side, Validator};

impl Session<'_> {
    /// Gives a response's mismatches the accepted keys that another model has in their place.
    pub(super) fn adopt_former_keys(
        &self,
        at: OperationIndex,
        response: &Response,
        mismatches: &mut [KeyedMismatch],
    ) {
        let id = |key: &Key| self.id(at, key, Outcome::Fail);
        let is_open = |one: &KeyedMismatch| !self.plan.accepted.contains(&id(&one.key));

        for (contract, operation) in self.former_operations(at) {
            if !mismatches.iter().any(is_open) {
                return;
            }
            let validator = Validator::new(&contract.types, Side::Response);
            let former = compare(contract, &validator, operation, response).mismatches;
            let former_ids: Vec<String> = former.iter().map(|one| id(&one.key)).collect();

            for old in former.iter().filter(|one| !is_open(one)) {
                let Some(old_fault) = body_fault(&old.key) else { continue };
                if mismatches.iter().any(|one| id(&one.key) == id(&old.key)) {
                    continue;
                }
                // A union reports the whole object, and its discriminator only one property.
                let successor = mismatches.iter().find(|one| {
                    is_open(one)
                        && !former_ids.contains(&id(&one.key))
                        && body_fault(&one.key).is_some_and(|fault| is_within(fault, old_fault))
                });
                // A body's first fault can be listed twice.
                let successor = successor.map(|one| id(&one.key));
                for one in mismatches.iter_mut().filter(|one| Some(id(&one.key)) == successor) {
                    one.key.clone_from(&old.key);
                }
            }
        }
    }

    /// The case of an invalid request, or the accepted one that another model has for its body.
    pub(crate) fn stored_case(
        &self,
        at: OperationIndex,
        heading: Heading,
        (draft, case): (&Draft<'_>, &Case),
    ) -> Case {
        let former = self.former_operations(at).filter_map(|(contract, operation)| {
            let (input, value) = draft.present().find(|(input, _)| !input.is_parameter())?;
            let Carrier::Body(sent) = input.carrier else { return None };
            let mut media = operation.request_media().iter();
            let ty = media.find(|media| media.media_type == sent.media_type)?.json()?;
            let fault =
                Validator::new(&contract.types, Side::Request).find_fault(ty, value).err()?;
            // The trial may be about another input, next to a body that only this model allows.
            let is_invalid = !self.known.is_valid(&input.ty, value);
            is_invalid.then(|| Case::invalid(input, &fault))
        });

        let is_accepted = |case: &Case| {
            let key = Key::List(heading, case.clone());
            self.plan.accepted.contains(&self.id(at, &key, heading.outcome()))
        };
        std::iter::once(case.clone())
            .chain(former)
            .find(is_accepted)
            .unwrap_or_else(|| case.clone())
    }

    fn former_operations(
        &self,
        at: OperationIndex,
    ) -> impl Iterator<Item = (&Contract, &Operation)> {
        self.plan.former_contracts.iter().filter_map(move |contract| {
            let wanted = self.known.title(at);
            Some((contract, contract.operations.iter().find(|one| title(one) == wanted)?))
        })
    }
}

fn body_fault(key: &Key) -> Option<&Fault> {
    if let Key::InvalidBody(_, fault) = key { Some(fault) } else { None }
}

fn is_within(inner: &Fault, outer: &Fault) -> bool {
    let rest = inner.pointer.strip_prefix(&outer.pointer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
