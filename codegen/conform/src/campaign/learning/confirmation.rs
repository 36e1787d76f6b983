//! Gathers the evidence for the [`proof`] rules, and remembers what an operation has proven.
//!
//! If a server creates resources with status 200, random IDs and no list, the first one can never
//! be confirmed. It stays on the server, and the report lists it.

use counterpart_values::resources::{Address, resource_in};
use serde_json::Value;

use super::rules::proof::{self, Action, ActionProof, Creation, CreationProof};
use super::survey::precedes;
use super::{Learner, last_id};
use crate::campaign::knowledge::fields::Kind;
use crate::draft::Draft;

impl<'c> Learner<'_, 'c> {
    /// Returns true if the resource from an operation such as `POST /jobs` is new.
    pub(super) fn confirm_creation(&mut self, draft: &Draft<'c>, address: &Address) -> bool {
        let request = self.selective_values(draft);
        let unconfirmed = &self.creations.unconfirmed;
        let earlier = unconfirmed.iter().position(|one| one.request == request);
        let mut ids = self.known.fields(self.at, draft);
        ids.retain(|field| field.kind == Kind::Id && !self.known.is_intended(draft, field));

        let evidence = Creation {
            has_chosen_id: ids.iter().any(|field| field.text() == last_id(address)),
            is_proven: self.creations.is_proven,
            has_own_parent: self.known.has_own_parent(draft)
                && self.known.has_own_ancestor(address),
            is_second: earlier.is_some(),
            has_low_number: self.creations.survey.is_below_vacancy(address)
                || unconfirmed.iter().any(|one| precedes(address, &one.address)),
        };

        match proof::for_creation(&evidence) {
            CreationProof::ChosenId => return true,
            CreationProof::ProvenOperation => {}
            CreationProof::OwnParent => {
                // The operation itself is proven once equivalent requests return two resources.
                self.creations.is_proven = self.creations.below_own.contains(&request);
                self.creations.below_own.push(request);
            }
            CreationProof::CheckVacancy if !self.fills_vacancy(address) => {
                self.survey_after(address);
                self.creations.add_unconfirmed(address, request);
                return false;
            }
            CreationProof::CheckVacancy | CreationProof::SecondResource => {
                self.creations.is_proven = true;
                if let Some(index) = earlier {
                    self.confirm_if_new(index);
                }
            }
        }

        // This comes last, because `confirm_if_new` can change which resource was the run's first.
        !self.known.resources.precedes_run(address)
    }

    /// Returns true if the resource from an operation such as `POST /jobs/claim` is new.
    pub(super) fn confirm_action(&mut self, draft: &Draft<'c>, address: &Address) -> bool {
        let mut evidence = Action {
            has_counter: self.creations.has_counter,
            precedes_run: self.known.resources.precedes_run(address),
            ..Action::default()
        };

        loop {
            match proof::for_action(&evidence) {
                ActionProof::CheckVacancy => {
                    evidence.fills_vacancy = Some(self.fills_vacancy(address));
                }
                ActionProof::CheckList => {
                    let is_filled = self.is_filled_by(draft, address) == Some(true);
                    evidence.is_added_to_list = Some(is_filled && self.has_list_gained(address));
                }
                ActionProof::NewByCounter => return true,
                proof @ (ActionProof::NewByVacancy | ActionProof::NewByList) => {
                    self.creations.has_counter = proof == ActionProof::NewByVacancy;
                    self.creations.is_proven = true;
                    return true;
                }
                ActionProof::Existing => return false,
                ActionProof::Unconfirmed => {
                    self.survey_after(address);
                    self.creations.add_unconfirmed(address, Vec::new());
                    return false;
                }
            }
        }
    }

    /// Marks an unconfirmed resource as the run's own if it can't have existed before. It needs its
    /// own proof, because an operation may reuse one resource before it starts creating others.
    fn confirm_if_new(&mut self, index: usize) {
        let address = self.creations.unconfirmed[index].address.clone();
        if self.known.is_made_up(last_id(&address)) || self.has_list_gained(&address) {
            self.creations.unconfirmed.remove(index);
            self.known.adopt(&address);
        }
    }

    /// Whether a resource can now be read at the address that the survey found vacant.
    fn fills_vacancy(&mut self, address: &Address) -> bool {
        self.creations.survey.was_vacant(address)
            && self.peek(address).is_some_and(|response| response.status < 300)
    }

    /// Whether a resource has the request's value in every property that its usual creator fills
    /// with a made-up string. Returns `None` if no such property can be read.
    ///
    /// A new user has the request's `email`, but a claimed job still has its old `payload`.
    fn is_filled_by(&mut self, draft: &Draft<'c>, address: &Address) -> Option<bool> {
        let creator = *self.known.creators.get(&address.template)?;
        let body = self.peek_body(address)?;
        let resource = resource_in(&body, self.known.operations[creator].target.path.as_ref()?);

        let mut usual = self.made_up_texts(&self.known.baseline(creator)?.draft);
        usual
            .retain(|(name, _)| resource.get(name).is_some() || !self.creations.survey.hides(name));
        if usual.is_empty() {
            return None;
        }

        // Short strings and omitted properties could match by chance, so they only count once the
        // operation is proven.
        let is_proven = self.creations.is_proven;
        let sent = if is_proven { draft.fields() } else { self.made_up_texts(draft) };
        Some(usual.iter().all(|(name, _)| match sent.iter().find(|(other, _)| other == name) {
            Some((_, value)) => resource[name] == **value,
            None => is_proven && resource[name].is_null(),
        }))
    }

    /// A request's values, with `null` for any that can't select an existing resource. Two requests
    /// are *equivalent* if these are equal.
    fn selective_values(&self, draft: &Draft<'c>) -> Vec<Option<Value>> {
        let provenance = &self.known.provenance;
        let mut rest = draft.clone();
        for field in self.known.fields(self.at, draft) {
            let text = field.text();
            if self.known.plan.value(&field.name) == Some(&text) {
                continue;
            }

            let is_made_up =
                field.ty.is_some() && (text.is_empty() || provenance.is_unique_name(&text));
            if is_made_up || provenance.is_replacement(&text) || provenance.is_own_id(&text) {
                rest.insert(&field.spot, Value::Null);
            }
        }
        rest.values
    }
}
