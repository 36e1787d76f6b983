//! Makes the references of a writing request point to resources of the run.
//!
//! The guard would refuse `POST /folders {"notes": [1]}`, and the operation would go untested. So
//! the request gets the first of these that leaves it as valid or invalid as it was:
//!
//! 1. a note of the run, which is created if there is none: `{"notes": [4]}`
//! 2. no reference: `{"notes": []}`
//! 3. an id that nothing has: `{"notes": [2071828182]}`

use std::ops::ControlFlow::{Break, Continue};

use counterpart_values::json::scalar;
use counterpart_values::resources::{Address, ItemPath, percent_decoded, percent_encoded};
use serde_json::Value;

use super::Session;
use crate::campaign::probe::{Exchange, Probe, Purpose};
use crate::campaign::safety::guard::{Objection, Risk};
use crate::campaign::safety::references::{Reference, Referent};
use crate::draft::{Draft, Spot};
use crate::operation_index::OperationIndex;
use crate::provenance::is_integer;
use crate::resources::State;
use crate::values::Recipe;
use crate::wire::{self, typed};

/// Maximum number of the run's resources of one kind that are tried for a reference.
const MAX_CANDIDATES: usize = 8;
/// Maximum number of references that are replaced in one request, which is validated for each.
const MAX_REPLACED: usize = 200;

enum Replacement {
    Value(Value),
    Omission,
}

impl<'c> Session<'c> {
    /// Sends a request, with the run's own references and with unique values if it writes. Returns
    /// `None` if it is not sent, or gets no response.
    pub(crate) fn send(&mut self, at: OperationIndex, probe: &Probe<'c>) -> Option<Exchange> {
        if self.known.is_unrestricted(probe.draft.layout.operation) {
            return self.send_with_unique_values(at, probe);
        }

        let forbidden = self.look_up_all_forbidden(at, &probe.draft);
        let exchange = self.send_without_references(at, probe, &forbidden);
        let has_failed = exchange.as_ref().is_none_or(|exchange| !exchange.is_success);
        if !has_failed || probe.purpose != Purpose::Valid || self.known.is_established(at) {
            return exchange;
        }

        // The operation may need an existing resource of a kind that the run cannot create.
        let (needed, forbidden): (Vec<Reference>, Vec<Reference>) =
            forbidden.into_iter().partition(|reference| self.known.may_be_needed(reference));
        self.note_missing_reference(at, &forbidden, exchange.as_ref());
        if needed.is_empty() {
            return exchange;
        }
        let before = self.known.operations[at].needed_references.clone();
        self.known.operations[at].needed_references.extend(needed.iter().map(Reference::key));

        let second = self.send_without_references(at, probe, &forbidden);
        if second.as_ref().is_none_or(|exchange| !exchange.is_success) {
            self.known.operations[at].needed_references = before;
        }
        second.or(exchange)
    }

    /// Remembers the name for the report, unless the guard has refused the request for its target.
    fn note_missing_reference(
        &mut self,
        at: OperationIndex,
        forbidden: &[Reference],
        failure: Option<&Exchange>,
    ) {
        let record = &mut self.records[at];
        let may_explain = failure.is_some() || record.withheld == Some(Risk::Reference);
        if may_explain && record.missing_reference.is_none() {
            let mut names = forbidden.iter().map(|reference| &reference.name);
            record.missing_reference = names.find(|name| !name.is_empty()).cloned();
        }
    }

    /// The variants of a request in which a reference of the wrong type has an id of the run, in
    /// that type: `"4"` for `"1"`. There is one for each kind that the reference may mean.
    pub(crate) fn with_own_id_in_wrong_type(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        reference: &Reference,
    ) -> Vec<Draft<'c>> {
        // No id of the run can be written as `true`.
        if reference.value.is_boolean() || self.has_valid_value(reference) {
            return Vec::new();
        }

        let kinds = match reference.referent {
            Referent::Any => self.known.resources.kinds.paths.clone(),
            _ => reference.kinds().to_vec(),
        };
        let own = kinds.iter().filter_map(|kind| self.look_up_remaining_own(kind));
        let mut own: Vec<Address> = own.take(MAX_CANDIDATES).collect();
        if own.is_empty() {
            own.extend(reference.kinds().iter().find_map(|kind| self.create(kind)));
        }

        let mut drafts = Vec::new();
        for address in &own {
            let id = self.known.resources.id_for(&reference.name, address);
            if let Some(value) = id.and_then(|id| in_type_of(&reference.value, id)) {
                drafts.extend(self.with_value(at, draft, reference, value));
            }
        }
        drafts
    }

    /// The newest resource of the run that the server has not deleted together with another one.
    fn look_up_remaining_own(&mut self, kind: &ItemPath) -> Option<Address> {
        let own: Vec<Address> = self.known.resources.at(kind, State::Own).cloned().collect();
        own.into_iter().rev().take(MAX_CANDIDATES).find(|address| !self.is_absent(address))
    }

    fn has_valid_value(&self, reference: &Reference) -> bool {
        let is_valid = |ty| self.known.is_valid(ty, &reference.value);
        reference.ty.as_ref().is_none_or(is_valid)
    }

    /// The reference at a spot, if the guard would refuse it.
    pub(crate) fn look_up_forbidden_at(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        spot: &Spot,
    ) -> Option<Reference> {
        if self.known.is_unrestricted(draft.layout.operation) {
            return None;
        }
        let mut references = self.known.references(at, draft).into_iter();
        references.find(|one| {
            one.spot == *spot && one.default.is_none() && self.look_up_is_forbidden(at, draft, one)
        })
    }

    fn look_up_all_forbidden(&mut self, at: OperationIndex, draft: &Draft<'c>) -> Vec<Reference> {
        let mut references = self.known.references(at, draft);
        references.retain(|reference| self.look_up_is_forbidden(at, draft, reference));
        references
    }

    fn look_up_is_forbidden(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        reference: &Reference,
    ) -> bool {
        loop {
            match self.known.is_forbidden(at, draft, reference) {
                Continue(is_forbidden) => return is_forbidden,
                Break(Objection::LookUp(lookup)) => self.look_up(&lookup),
                Break(_) => return true,
            };
        }
    }

    fn send_without_references(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
        references: &[Reference],
    ) -> Option<Exchange> {
        if references.is_empty() {
            return self.send_with_unique_values(at, probe);
        }

        // A default can only be replaced if the request has it.
        let mut draft = probe.draft.clone();
        for (spot, default) in references.iter().filter_map(|one| one.default.as_ref()) {
            let mut explicit = draft.clone();
            explicit.insert(spot, default.clone());
            if self.is_as_valid(&draft, &explicit, spot.input) {
                draft = explicit;
            }
        }
        // The last comes first, so that the removal of an item does not move the others.
        for reference in references.iter().rev().take(MAX_REPLACED) {
            if let Some(changed) = self.without_reference(at, &draft, reference) {
                draft = changed;
            }
        }

        let changed = Probe { draft, ..probe.clone() };
        let mut exchange = self.send_with_unique_values(at, &changed)?;
        exchange.rewritten.get_or_insert(changed.draft.values);
        Some(exchange)
    }

    fn without_reference(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        reference: &Reference,
    ) -> Option<Draft<'c>> {
        // A value of another type is the point of its request, so the guard has to refuse that.
        if draft.at(&reference.spot) != Some(&reference.value) || !self.has_valid_value(reference) {
            return None;
        }

        self.replacements(at, draft, reference).into_iter().find_map(
            |replacement| match replacement {
                Replacement::Value(value) => self.with_value(at, draft, reference, value),
                Replacement::Omission => self.without_part(draft, &reference.spot),
            },
        )
    }

    /// The ways to get rid of a reference, the best first.
    fn replacements(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        reference: &Reference,
    ) -> Vec<Replacement> {
        let is_any = reference.referent == Referent::Any;
        let own = if is_any { self.newest_of_each_kind() } else { self.own_of(reference.kinds()) };
        let mut values: Vec<Value> =
            own.iter().flat_map(|address| self.values_for(reference, address)).collect();

        // The items of a list should differ.
        let list = reference.spot.parent().and_then(|parent| draft.at(&parent)?.as_array());
        values.sort_by_key(|value| list.is_some_and(|items| items.contains(value)));

        let mut replacements: Vec<_> = values.into_iter().map(Replacement::Value).collect();
        replacements.push(Replacement::Omission);

        // A request with an unknown id is wasted if the run will soon have a resource for it.
        let can_wait = reference.kinds().iter().any(|kind| self.known.can_create(kind));
        if can_wait && own.is_empty() {
            self.waiting.insert(at);
        }
        let is_text = |kind| {
            reference.value.is_string()
                && self.known.resources.holds_no_ids(draft.layout.operation, &reference.name, kind)
        };
        let may_invent = !can_wait || reference.kinds().iter().all(is_text);
        if let Some(ty) = reference.ty.as_ref().filter(|_| may_invent) {
            let unknown =
                self.builder.values(&self.known, at, Recipe::default()).invented("id", ty);
            replacements.extend(unknown.map(Replacement::Value));
        }

        // Only the server knows the kind, so each attempt at a baseline begins with another one.
        if is_any {
            let first = self.known.operations[at].attempts.saturating_sub(1) % replacements.len();
            replacements.rotate_left(first);
        }
        replacements
    }

    /// Some resources of the run, of which one is created if there is none.
    fn own_of(&mut self, kinds: &[ItemPath]) -> Vec<Address> {
        let resources = &self.known.resources;
        let own = kinds.iter().flat_map(|kind| resources.at(kind, State::Own).take(MAX_CANDIDATES));
        let own: Vec<Address> = own.cloned().collect();
        if own.is_empty() {
            return Vec::from_iter(kinds.iter().find_map(|kind| self.create(kind)));
        }
        own
    }

    /// Returns the resource of each kind that the run has created last. It has the highest number,
    /// which a resource of another kind is least likely to have too.
    fn newest_of_each_kind(&self) -> Vec<Address> {
        let resources = &self.known.resources;
        let newest =
            resources.kinds.paths.iter().filter_map(|kind| resources.at(kind, State::Own).last());
        newest.take(MAX_CANDIDATES).cloned().collect()
    }

    /// The values by which a reference can name a resource, first those of the form that it has.
    pub(super) fn values_for(&self, reference: &Reference, address: &Address) -> Vec<Value> {
        let old = scalar(&reference.value).unwrap_or_default();
        if let Referent::Url(_, former) = &reference.referent {
            return vec![with_ids(&old, &former.ids, &address.ids).into()];
        }

        let resources = &self.known.resources;
        let aliases = resources.aliases(address).iter().map(|alias| alias.text.as_str());
        let mut texts = Vec::from_iter(resources.id_for(&reference.name, address));
        if reference.referent != Referent::Any {
            texts.extend(aliases);
        }
        texts.sort_by_key(|text| is_integer(text) != is_integer(&old));

        let value = |text: &str| match &reference.ty {
            Some(ty) => typed(&self.known.validator, ty, text),
            None if reference.value.is_number() => text.parse().ok(),
            None => Some(text.into()),
        };
        texts.into_iter().filter_map(value).collect()
    }

    pub(super) fn with_value(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        reference: &Reference,
        value: Value,
    ) -> Option<Draft<'c>> {
        let mut changed = draft.clone();
        *changed.at_mut(&reference.spot)? = value;
        let is_usable = self.is_as_valid(draft, &changed, reference.spot.input)
            && self.look_up_forbidden_at(at, &changed, &reference.spot).is_none();
        is_usable.then_some(changed)
    }

    /// The request without the smallest optional part that contains a spot.
    fn without_part(&self, draft: &Draft<'c>, spot: &Spot) -> Option<Draft<'c>> {
        let input = draft.layout.inputs.get(spot.input)?;
        // A request without its body would test something else.
        let can_be_missing = !input.is_required && !input.name.is_empty();

        std::iter::successors(Some(spot.clone()), Spot::parent)
            .filter(|part| can_be_missing || !part.pointer.is_empty())
            .filter_map(|part| draft.without_item(&part).or_else(|| draft.without(&part)))
            .find(|changed| self.is_as_valid(draft, changed, spot.input))
    }

    /// Returns true if a changed request can be written, and its input has the same fault or none.
    fn is_as_valid(&self, before: &Draft<'c>, after: &Draft<'c>, input: usize) -> bool {
        let fault = |draft: &Draft<'c>| {
            let ty = &draft.layout.inputs.get(input)?.ty;
            self.known.validator.check(ty, draft.value(input)?).err()
        };
        fault(before) == fault(after) && wire::request(after).is_some()
    }
}

/// An id as a string, an integer or a fraction, whichever `model` is.
fn in_type_of(model: &Value, id: &str) -> Option<Value> {
    match model {
        Value::String(_) => Some(id.into()),
        Value::Number(number) if number.is_f64() => format!("{id}.5").parse().ok(),
        Value::Number(_) => id.parse::<i64>().ok().map(Value::from),
        _ => None,
    }
}

/// A URL with other ids in its path.
fn with_ids(url: &str, old: &[String], new: &[String]) -> String {
    let end = url.find(['?', '#']).unwrap_or(url.len());
    let (path, query) = url.split_at(end);

    let mut pairs = old.iter().zip(new).rev().peekable();
    let mut segments: Vec<String> = path.split('/').map(str::to_owned).collect();
    for segment in segments.iter_mut().rev() {
        if let Some((_, new)) = pairs.next_if(|(old, _)| percent_decoded(segment) == **old) {
            *segment = percent_encoded(new);
        }
    }
    segments.join("/") + query
}
