//! The values that tell existing items apart, whatever their properties are called.
//!
//! If a list shows students with `rollNo` 1, 2 and 3, then `POST /students {"rollNo": 1}` may
//! overwrite the first one. So a property counts as a *key* until two items are seen with the same
//! value, and writes must avoid the values that existing items have for it.
//!
//! Sending a request twice doesn't rule out a key. A rejection may be due to another property, and
//! a server that adds a second item may have replaced an unknown number with its own.

use std::collections::{BTreeMap, HashMap, HashSet};

use counterpart_values::json::scalar;
use counterpart_values::names::{is_secret, stem};
use counterpart_values::resources::{Address, ItemPath, serial_number};
use itertools::Itertools;
use serde_json::Value;

use super::fields::fields_in;
use crate::operation_index::OperationIndex;
use crate::provenance::comparable;
use crate::resources::{Resources, State};

#[derive(Default)]
pub(crate) struct Keys {
    /// The listed properties, by name stem, then by list operation and position within an item.
    pub(crate) listed: HashMap<String, HashMap<(OperationIndex, String), Property>>,
    /// The newest own resource for each path template, property name and value.
    holders: HashMap<(String, String, String), Address>,
    /// The templates and names for which two resources of the run have had the same value.
    pub(crate) shared: HashSet<(String, String)>,
}

#[derive(Default)]
pub(crate) struct Property {
    /// The noun of the items, if they have a path.
    pub(crate) noun: Option<String>,
    pub(crate) values: HashSet<String>,
    /// The highest of the values that are serial numbers, or 0.
    pub(crate) highest: u32,
    /// Two items have the same value, so the property isn't a key.
    is_shared: bool,
    /// Set if items that the run has not seen may have other numbers.
    pub(crate) is_incomplete: bool,
}

impl Property {
    /// Whether this may be a key of the resource that a request writes, whose kind may be unknown.
    pub(crate) fn may_be_key_of(&self, kind: Option<&ItemPath>) -> bool {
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
            all.values().filter(|one| !one.values().all_unique()).collect();
        let mut existing = columns(listing.existing);

        for (place, column) in &all {
            let is_number = column.values().all(|text| text.parse::<f64>().is_ok());
            // In a key of two parts, such as a row and a seat, a new number makes the pair new.
            let is_key = column.values().all_unique()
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
                property.values.extend(values.values().map(|text| comparable(text)));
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

/// The properties of the last item in which all items differ, numbers first. Secrets are left out,
/// since the values appear in paths and in the report.
pub(crate) fn distinct_properties(items: &[&Value]) -> Vec<String> {
    let last = items.last().and_then(|item| item.as_object());
    let mut properties: Vec<_> = last.into_iter().flatten().collect();
    properties.retain(|(name, value)| {
        (value.is_number() || value.is_string())
            && !is_secret(name)
            && items.iter().map(|item| item.get(name).and_then(scalar)).all_unique()
    });
    properties.sort_by_key(|(_, value)| !value.is_number());
    properties.into_iter().map(|(name, _)| name.clone()).collect()
}

/// The values of one property, by the index of the item.
type Column = BTreeMap<usize, String>;

/// The strings and numbers of some items by their places. An item that is listed twice counts once.
fn columns(items: &[&Value]) -> HashMap<String, Column> {
    let mut columns = HashMap::<String, Column>::new();
    for (index, item) in items.iter().unique().enumerate() {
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
    first.iter().map(|(index, text)| (text, second.get(index))).all_unique()
}

fn parent_ids(address: &Address) -> Option<&[String]> {
    Some(address.ids.split_last()?.1)
}
