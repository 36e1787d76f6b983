//! The values that tell existing items apart, whatever their properties are called.
//!
//! If a list shows students with the `rollNo` 1, 2 and 3, then `POST /students {"rollNo": 1}` may
//! save over the first of them. So a property counts as a *key* until two items are seen with the
//! same value, and no request that writes has the value of an existing item there.
//!
//! That a repeated request is refused, or adds a second item, clears no property. The refusal may
//! be for another one, and a server may assign a number in place of one that it does not know.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::Hash;

use counterpart_model::Operation;
use counterpart_values::json::scalar;
use counterpart_values::names::{is_secret, stem};
use counterpart_values::resources::{Address, serial_number};
use serde_json::Value;

use super::fields::{Field, Kind, fields_in};
use super::references::{Referent, readings};
use crate::http::campaign::knowledge::Knowledge;
use crate::http::draft::Draft;
use crate::http::operation_index::OperationIndex;
use crate::http::provenance::{folded, is_unguessable};
use crate::http::resources::{Resources, State};

#[derive(Default)]
pub(crate) struct Keys {
    /// By the stem of a name, and then by the operation that lists the items and the place in them.
    listed: HashMap<String, HashMap<(OperationIndex, String), Property>>,
    /// The latest resource of the run with a name and a value, by the template of its path.
    holders: HashMap<(String, String, String), Address>,
    /// The templates and names for which two resources of the run have had the same value.
    shared: HashSet<(String, String)>,
}

#[derive(Default)]
struct Property {
    /// The noun of the items, if they have a path.
    noun: Option<String>,
    values: HashSet<String>,
    /// The highest of the values that are serial numbers, or 0.
    highest: u32,
    is_shared: bool,
    /// Set if items that the run has not seen may have other numbers.
    is_incomplete: bool,
}

/// The items that an operation has shown.
pub(crate) struct Listing<'l> {
    pub(crate) at: OperationIndex,
    pub(crate) noun: Option<String>,
    pub(crate) items: &'l [&'l Value],
    /// Those that the run cannot have created.
    pub(crate) existing: &'l [&'l Value],
    pub(crate) may_have_pages: bool,
}

/// The relation of a value in a request to the existing items.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Clash {
    /// An item on another page may have this number. The guard looks it up if it is the key.
    Possible,
    /// The same, for a number that may be the key and cannot be looked up, or that is not above
    /// the numbers of the known items.
    Unverifiable,
    Certain,
}

impl Keys {
    pub(crate) fn note_list(&mut self, listing: &Listing<'_>) {
        let all = columns(listing.items);
        let repeated: Vec<&Column> =
            all.values().filter(|one| !is_distinct(one.values())).collect();
        let mut existing = columns(listing.existing);

        for (place, column) in &all {
            let is_number = column.values().all(|text| text.parse::<f64>().is_ok());
            // In a key of two parts, such as a row and a seat, a new number makes the pair new.
            let is_distinct_with = |other: &&Column| {
                is_distinct(column.iter().map(|(index, text)| (text, other.get(index))))
            };
            let is_key = is_distinct(column.values())
                || (is_number && repeated.iter().any(is_distinct_with));

            let name = stem(place.rsplit('/').next().unwrap_or_default());
            let by_list = self.listed.entry(name).or_default();
            let property = by_list.entry((listing.at, place.clone())).or_default();
            property.noun.clone_from(&listing.noun);
            property.is_shared |= !is_key;

            // The texts of a single item may be constants, such as its `kind`.
            let values = existing.remove(place).unwrap_or_default();
            if !property.is_shared && (is_number || column.len() > 1) {
                property.is_incomplete |= is_number && listing.may_have_pages && values.len() > 1;
                property.values.extend(values.values().map(|text| folded(text)));
                let numbers = values.values().filter_map(|text| serial_number(text));
                property.highest = numbers.fold(property.highest, u32::max);
            }
        }
    }

    /// The highest serial number that an existing item has in a property with this name. `None` if
    /// the property tells no items apart.
    pub(crate) fn highest(&self, name: &str) -> Option<u32> {
        let properties = self.listed.get(&stem(name))?.values();
        let keys = properties.filter(|one| !one.is_shared && !one.values.is_empty());
        keys.map(|key| key.highest).max()
    }

    /// Clears the properties in which a new resource equals another one next to it.
    pub(crate) fn note_created(&mut self, resources: &Resources, new: &Address, object: &Value) {
        let parents = |address: &Address| address.ids.split_last().map(|(_, rest)| rest.to_vec());
        let is_sibling = |other: Address| {
            other != *new
                && parents(&other) == parents(new)
                && resources.state(&other) == Some(State::Own)
        };

        // The objects within a resource may be others, with keys of the same names.
        for field in fields_in(object)
            .iter()
            .filter(|field| field.spot.parent().is_some_and(|outer| outer.pointer.is_empty()))
        {
            let name = stem(&field.name);
            let holder = (new.template.clone(), name.clone(), field.text());
            let Some(other) = self.holders.insert(holder, new.clone()) else { continue };

            // A `PUT` that saves under the key in its body responds with that other resource.
            let is_in_path = [&other, new].iter().any(|one| one.ids.last() == Some(&field.text()));
            if !is_in_path && is_sibling(other) {
                self.shared.insert((new.template.clone(), name));
            }
        }
    }
}

impl<'c> Knowledge<'c> {
    /// The fields of a request with which it may save over an existing item. It need not be valid.
    pub(crate) fn clashes(&self, at: OperationIndex, draft: &Draft<'c>) -> Vec<(Field, Clash)> {
        let clash = |field: Field| self.clash(at, &field).map(|clash| (field, clash));
        let mut clashes: Vec<_> = self.scalars(draft).into_iter().filter_map(clash).collect();
        if clashes.is_empty() {
            return clashes;
        }

        let facts = &self.operations[at];
        let references = self.references(at, draft);
        clashes.retain(|(field, clash)| {
            // References have their own rule. One of an unknown kind may also be the key itself,
            // even if the operation fails without it.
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

    /// Returns true if the guard has to refuse a request. A valid number that is only a possible
    /// clash is left in it after a unique one has failed.
    pub(crate) fn has_existing_key(&self, at: OperationIndex, draft: &Draft<'c>) -> bool {
        self.clashes(at, draft).iter().any(|(field, clash)| {
            let is_invalid = |ty| self.validator.check(ty, &field.value).is_err();
            *clash > Clash::Possible || field.ty.as_ref().is_some_and(is_invalid)
        })
    }

    pub(crate) fn clash(&self, at: OperationIndex, field: &Field) -> Option<Clash> {
        let name = stem(&field.name);
        let properties = self.keys.listed.get(&name)?.values();
        let facts = &self.operations[at];
        let text = field.text();

        // `POST /schools/{id}/enrol` need not write a school, so all lists count for it.
        let kind = facts.target.path.as_ref().filter(|_| self.writes_target(facts.operation));
        let is_shared = kind
            .is_some_and(|kind| self.keys.shared.contains(&(kind.template.clone(), name.clone())));
        let is_made_up = self.provenance.is_replacement(&text)
            || self.is_made_up(&text)
            || (is_unguessable(&text) && self.provenance.was_written(&text));
        if is_shared || is_made_up || self.plan.value(&field.name) == Some(&text) {
            return None;
        }

        let readings = readings(&field.value);
        let is_related = |property: &&Property| {
            let nouns = property.noun.as_ref().zip(kind);
            !property.is_shared && nouns.is_none_or(|(noun, kind)| *noun == kind.noun)
        };
        // Only a request to the items' own collection or path leads to a lookup.
        let is_unverifiable = |property: &Property| {
            let Some(noun) = &property.noun else { return true };
            let mut paths = self.resources.kinds.paths.iter().filter(|path| path.noun == *noun);
            kind.is_none() && paths.any(|path| self.key_names(Some(path)).contains(&name))
        };
        let clash = |property: &Property| {
            if readings.iter().any(|reading| property.values.contains(&folded(reading))) {
                return Some(Clash::Certain);
            }
            let number = readings.iter().find_map(|reading| serial_number(reading));
            let number = number.filter(|_| property.is_incomplete)?;

            // Keys tend to rise, so the other pages have those below the highest. If the schema
            // allows no number above that, the property is more likely an amount.
            let next = Value::from(property.highest + 1);
            let is_passed = number <= property.highest
                && field.ty.iter().all(|ty| self.validator.check(ty, &next).is_ok());
            let is_risky = is_passed || is_unverifiable(property);
            Some(if is_risky { Clash::Unverifiable } else { Clash::Possible })
        };
        properties.filter(is_related).filter_map(clash).max()
    }

    fn writes_target(&self, operation: &Operation) -> bool {
        self.resources.kinds.collected_by(operation).is_some()
            || operation.path.text.trim_end_matches('/').ends_with('}')
    }
}

/// The properties of the last item in which all items differ, numbers first. Secrets are left out,
/// since the values appear in paths and in the report.
pub(crate) fn distinct_properties(items: &[&Value]) -> Vec<String> {
    let last = items.last().and_then(|item| item.as_object());
    let mut properties: Vec<_> = last.into_iter().flatten().collect();
    properties.retain(|(name, value)| {
        (value.is_number() || value.is_string())
            && !is_secret(name)
            && is_distinct(items.iter().map(|item| item.get(name).and_then(scalar)))
    });
    properties.sort_by_key(|(_, value)| !value.is_number());
    properties.into_iter().map(|(name, _)| name.clone()).collect()
}

/// The values of one property, by the index of the item.
type Column = BTreeMap<usize, String>;

/// The strings and numbers of some items by their places. An item that is listed twice counts once.
fn columns(items: &[&Value]) -> HashMap<String, Column> {
    let mut seen = HashSet::new();
    let mut columns = HashMap::<String, Column>::new();
    for (index, item) in items.iter().filter(|item| seen.insert(**item)).enumerate() {
        for field in fields_in(item) {
            let text = field.text();
            if !field.value.is_boolean() && !field.place.is_empty() && !text.is_empty() {
                columns.entry(field.place).or_default().insert(index, text);
            }
        }
    }
    columns
}

fn is_distinct<T: Hash + Eq>(mut values: impl Iterator<Item = T>) -> bool {
    let mut seen = HashSet::new();
    values.all(|value| seen.insert(value))
}
