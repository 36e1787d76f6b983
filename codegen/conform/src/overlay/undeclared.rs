//! Declares the properties that a server sends and a client would drop.
//!
//! A few responses can't show a property's type or that it's always there, so each is optional and
//! untyped. Names that may be data, as in a map, stay out of the overlay.

use std::collections::BTreeSet;

use counterpart_document::load::Node;
use counterpart_values::names::words;
use serde_json::Value;

use super::Observation;
use super::action::{Actions, object};
use super::keywords::{declared, flatten, is_union, shares_property, variant};
use super::schemas::{Remedy, Repair};
use super::shape::is_identifier;
use super::source::{Source, items};
use super::usage::children;
use super::walk::{Position, Walk};

/// An object with more new names than these is likely to be a map.
pub(super) const MAX_NAMES: usize = 128;

const RESPELLED: &str = "it declares another spelling, whose field would be renamed";

/// The schema that gets an object's new properties: the most specific one that generates a struct.
/// Returns `None` for a map, and if the variant of a union is uncertain.
pub(super) fn holder<'w>(
    source: &Source<'w>,
    parts: &[Node<'w>],
    value: &Value,
) -> Option<Node<'w>> {
    if parts.iter().any(|part| is_map(*part)) {
        return None;
    }
    let own = match parts.iter().rfind(|part| is_union(**part)) {
        Some(union) => flatten(source, &[variant(source, *union, value)?], None),
        None => parts.to_vec(),
    };

    let has_properties = |schemas: &[Node<'w>]| declared(schemas).next().is_some();
    own.into_iter().find(|part| {
        let parents = part.items_of("allOf");
        let structs = parents.filter(|one| has_properties(&flatten(source, &[*one], None)));
        has_properties(&[*part]) || structs.count() > 1
    })
}

/// Returns the undeclared properties of an object in a success, and what to do about each.
pub(super) fn find<'v, 'w>(
    walk: &Walk<'_, 'w, '_>,
    parts: &[Node<'w>],
    at: Position<'v>,
) -> Vec<(&'v str, Remedy)> {
    let Walk { observation, sent, .. } = *walk;
    let Some(members) = at.value.as_object().filter(|_| observation.response.status < 300) else {
        return Vec::new();
    };
    let required = parts.iter().flat_map(|part| items(*part, "required")).filter_map(Node::as_str);
    let known: BTreeSet<&str> = declared(parts).map(|one| one.name).chain(required).collect();
    let undeclared = members.iter().filter(|(name, _)| !known.contains(name.as_str()));
    let (data, mut named): (Vec<_>, Vec<_>) =
        undeclared.partition(|(name, value)| is_data(name, value, observation));
    // An object without any declared property is a map too, or something else altogether.
    if data.len() >= named.len() || !shares_property(parts, at.value) {
        return Vec::new();
    }

    // A server may store the names that the run makes up.
    let is_in_contract =
        |name: &str| observation.contract.types.all_members().any(|one| one.name.wire == name);
    named.retain(|(name, _)| !sent.has_name(name) || is_in_contract(name));
    if are_alike(named.iter().map(|(_, value)| *value)) {
        named.retain(|(name, _)| is_in_contract(name));
    }

    let is_page = declared(parts).any(|property| walk.is_page_list(property.value));
    let remedy = |name: &str, value: &Value| {
        if is_respelled(parts, name) {
            Remedy::Leave(RESPELLED)
        } else if is_page && value.is_array() {
            // A pager reports an empty page that has an undeclared array. Once that's declared, the
            // pager would end without an error.
            Remedy::Leave("that array may be a page's list under another name")
        } else {
            Remedy::Repair
        }
    };
    named.into_iter().map(|(name, value)| (name.as_str(), remedy(name, value))).collect()
}

pub(super) fn declare(repair: &Repair<'_, '_>, names: &BTreeSet<String>, actions: &mut Actions) {
    let Repair { source, usage, schema, difference } = *repair;
    // A fetched object would carry them into requests, and the server may refuse those.
    if usage.in_requests.contains(&schema) {
        let place = source.place(schema);
        actions.harmless.insert(format!(
            "{difference}, which a client keeps in `additional` by default, since requests use \
             `{place}` too"
        ));
        return;
    }
    let heirs = flatten(source, &children(source, schema), None);
    if names.len() > MAX_NAMES || heirs.iter().any(|heir| is_map(*heir)) {
        return repair.omit("it may be a map", actions);
    }

    let (respelled, names): (Vec<_>, Vec<_>) =
        names.iter().partition(|name| is_respelled(&heirs, name));
    if !respelled.is_empty() {
        repair.omit(RESPELLED, actions);
    }
    if !names.is_empty() {
        let properties = object(names.into_iter().map(|name| (name.as_str(), object([]))));
        actions.update(schema, difference, object([("properties", properties)]));
    }
}

fn is_map(schema: Node<'_>) -> bool {
    ["additionalProperties", "unevaluatedProperties", "patternProperties"]
        .into_iter()
        .any(|keyword| schema.get(keyword).is_some_and(|values| values.as_bool() != Some(false)))
}

/// Returns true for a name that looks like a map's key, or that its own value repeats.
fn is_data(name: &str, value: &Value, observation: &Observation<'_>) -> bool {
    let mut inner = value.as_object().into_iter().flat_map(|members| members.values());
    // A long name of several words is still one that a programmer chose.
    let is_phrase = name.len() <= 64
        && !name.contains(|c: char| c.is_ascii_digit())
        && name.split('_').all(is_identifier);
    !(is_identifier(name) || is_phrase)
        || (observation.is_private)(name)
        || inner.any(|one| one == name)
}

/// Returns true for several objects with the same properties, like a map's values.
fn are_alike<'v>(values: impl Iterator<Item = &'v Value>) -> bool {
    let names = |value: &'v Value| Some(value.as_object()?.keys().collect::<BTreeSet<_>>());
    let Some(all) = values.map(names).collect::<Option<Vec<_>>>() else { return false };
    all.len() > 1 && all.iter().all(|names| !names.is_empty() && Some(names) == all.first())
}

/// Returns true if a name gives the same Rust field as a different, declared one.
fn is_respelled(parts: &[Node<'_>], name: &str) -> bool {
    let letters = words(name).concat();
    declared(parts)
        .any(|property| property.name != name && words(property.name).concat() == letters)
}
