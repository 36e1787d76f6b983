//! The values that tell existing items apart, whatever their properties are called.
//!
//! If a list shows students with `rollNo` 1, 2 and 3, then `POST /students {"rollNo": 1}` may
//! overwrite the first one. So a property counts as a *key* until two items are seen with the same
//! value, and writes must avoid the values that existing items have for it.
//!
//! Sending a request twice doesn't rule out a key. A rejection may be due to another property, and
//! a server that adds a second item may have replaced an unknown number with its own.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::Hash;

use counterpart_model::Operation;
use counterpart_values::json::scalar;
use counterpart_values::names::{is_secret, stem};
use counterpart_values::resources::{Address, ItemPath, serial_number};
use serde_json::Value;

use super::fields::{Field, Kind, fields_in};
use super::readings::readings;
use super::references::Referent;
use super::rules::key::{self, Clash};
use crate::http::campaign::knowledge::Knowledge;
use crate::http::draft::Draft;
use crate::http::operation_index::OperationIndex;
use crate::http::provenance::{folded, is_unguessable};
use crate::http::resources::{Resources, State};

#[derive(Default)]
pub(crate) struct Keys {
    /// The listed properties, by name stem, then by list operation and position within an item.
    listed: HashMap<String, HashMap<(OperationIndex, String), Property>>,
    /// The newest own resource for each path template, property name and value.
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
    /// Two items have the same value, so the property isn't a key.
    is_shared: bool,
    /// Set if items that the run has not seen may have other numbers.
    is_incomplete: bool,
}

impl Property {
    /// Whether this may be a key of the resource that a request writes, whose kind may be unknown.
    fn may_be_key_of(&self, kind: Option<&ItemPath>) -> bool {
        let nouns = self.noun.as_ref().zip(kind);
        !self.is_shared && nouns.is_none_or(|(noun, kind)| *noun == kind.noun)
    }
}

/// The items in a list response.
pub(crate) struct Listing<'l> {
    pub(crate) at: OperationIndex,
    pub(crate) noun: Option<String>,
    pub(crate) items: &'l [&'l Value],
    /// The items that the run can't have created.
    pub(crate) existing: &'l [&'l Value],
    pub(crate) may_have_pages: bool,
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
            let is_key = is_distinct(column.values())
                || (is_number && repeated.iter().any(|other| are_pairs_distinct(column, other)));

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

    /// Rules out as keys the properties for which a new resource has the same value as a sibling.
    pub(crate) fn note_created(&mut self, resources: &Resources, new: &Address, object: &Value) {
        // Nested objects may be other resources whose keys have the same names.
        for field in fields_in(object)
            .iter()
            .filter(|field| field.spot.parent().is_some_and(|outer| outer.pointer.is_empty()))
        {
            let name = stem(&field.name);
            let holder = (new.template.clone(), name.clone(), field.text());
            let Some(other) = self.holders.insert(holder, new.clone()) else { continue };

            // A `PUT` that saves under the key in its body responds with that other resource.
            let is_in_path = [&other, new].iter().any(|one| one.ids.last() == Some(&field.text()));
            let is_sibling = other != *new && parent_ids(&other) == parent_ids(new);
            if !is_in_path && is_sibling && resources.state(&other) == Some(State::Own) {
                self.shared.insert((new.template.clone(), name));
            }
        }
    }
}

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
                is_listed: readings.iter().any(|one| property.values.contains(&folded(one))),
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

fn are_pairs_distinct(first: &Column, second: &Column) -> bool {
    is_distinct(first.iter().map(|(index, text)| (text, second.get(index))))
}

fn is_distinct<T: Hash + Eq>(mut values: impl Iterator<Item = T>) -> bool {
    let mut seen = HashSet::new();
    values.all(|value| seen.insert(value))
}

fn parent_ids(address: &Address) -> Option<&[String]> {
    Some(address.ids.split_last()?.1)
}
