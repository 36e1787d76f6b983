//! Finds the values in a write that are [keys](crate::campaign::knowledge::keys) of existing
//! items.

use counterpart_model::Operation;
use counterpart_values::names::stem;
use counterpart_values::resources::{Address, serial_number};
use serde_json::Value;

use super::readings::readings;
use super::references::Referent;
use super::rules::key::{self, Clash};
use crate::campaign::knowledge::Knowledge;
use crate::campaign::knowledge::fields::{Field, Kind};
use crate::draft::Draft;
use crate::operation_index::OperationIndex;
use crate::provenance::{comparable, is_unguessable};
use crate::resources::State;

impl<'c> Knowledge<'c> {
    /// The fields that could make a request overwrite an existing item. The request may be invalid.
    pub(crate) fn clashes(&self, at: OperationIndex, draft: &Draft<'c>) -> Vec<(Field, Clash)> {
        let mut clashes = Vec::new();
        for field in self.scalars(draft) {
            clashes.extend(self.clash(at, &field).map(|clash| (field, clash)));
        }
        if clashes.is_empty() {
            return clashes;
        }

        let facts = &self.operations[at];
        let references = self.references(at, draft);
        clashes.retain(|(field, clash)| {
            // References have a separate check. But if its kind is unknown, a reference may also be
            // the key itself, even if the operation fails without it.
            let is_reference = references.iter().any(|one| {
                one.spot == field.spot
                    && (one.referent != Referent::Any || *clash != Clash::Certain)
            });
            let is_own = facts.target.path.as_ref().is_some_and(|path| {
                let state = self.resources.state(&Address::below(path, &draft.ids(), field.text()));
                self.guess_kind(at, field) == Kind::Id
                    && matches!(state, Some(State::Own | State::Gone))
            });
            !is_reference && !is_own
        });
        clashes
    }

    /// Whether a clash keeps a request from being sent. A valid number that's only a possible clash
    /// passes, as the fallback for when the server rejects a unique one.
    pub(crate) fn has_existing_key(&self, at: OperationIndex, draft: &Draft<'c>) -> bool {
        self.clashes(at, draft).iter().any(|(field, clash)| {
            *clash > Clash::Possible || !self.field_allows(field, &field.value)
        })
    }

    /// The worst clash between a field and the listed properties with the same name.
    pub(crate) fn clash(&self, at: OperationIndex, field: &Field) -> Option<Clash> {
        let name = stem(&field.name);
        let properties = self.keys.listed.get(&name)?.values();
        let facts = &self.operations[at];
        let text = field.text();

        // `POST /schools/{id}/enrol` need not write a school, so all lists count for it.
        let kind = facts.target.path.as_ref().filter(|_| self.writes_target(facts.operation));
        let is_shared = kind
            .is_some_and(|kind| self.keys.shared.contains(&(kind.template.clone(), name.clone())));
        if is_shared || self.is_made_up_key(&text) || self.plan.value(&field.name) == Some(&text) {
            return None;
        }

        let readings = readings(&field.value);
        let number = readings.iter().find_map(|reading| serial_number(reading));
        let mut worst = None;
        for property in properties.filter(|property| property.may_be_key_of(kind)) {
            let clash = key::clash(&key::Evidence {
                is_listed: readings.iter().any(|one| property.values.contains(&comparable(one))),
                may_be_on_other_page: number.is_some() && property.is_incomplete,
                is_within_range: number.is_some_and(|number| number <= property.highest),
                allows_higher: self.field_allows(field, &Value::from(property.highest + 1)),
                // Only a request to the items' own collection or path leads to a lookup.
                is_unchecked_id: match &property.noun {
                    Some(noun) => kind.is_none() && self.is_id_property(noun, &name),
                    None => true,
                },
            });
            worst = worst.max(clash);
        }
        worst
    }

    fn is_made_up_key(&self, text: &str) -> bool {
        self.provenance.is_replacement(text)
            || self.is_made_up(text)
            || (is_unguessable(text) && self.provenance.was_written(text))
    }

    /// Whether a property holds the ID used in the path of the resources called `noun`.
    fn is_id_property(&self, noun: &str, name: &String) -> bool {
        let mut paths = self.resources.kinds.paths.iter();
        paths.any(|path| path.noun == noun && self.key_names(Some(path)).contains(name))
    }

    pub(crate) fn field_allows(&self, field: &Field, value: &Value) -> bool {
        field.ty.iter().all(|ty| self.is_valid(ty, value))
    }

    /// Whether an operation writes the kind of resource in its path, rather than acting on it.
    fn writes_target(&self, operation: &Operation) -> bool {
        self.resources.kinds.collected_by(operation).is_some()
            || operation.path.text.trim_end_matches('/').ends_with('}')
    }
}
