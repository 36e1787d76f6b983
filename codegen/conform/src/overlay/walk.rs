//! Compares a body with its schema, value by value, and notes the deviations.

use std::collections::BTreeSet;

use counterpart::client::reports_failure;
use counterpart_core::formats::base64::is_base64;
use counterpart_document::load::Node;
use serde_json::{Map, Value};

use super::Observation;
use super::keywords::{
    flatten, is_union, property, refuses_null, shares_property, tag_property, types,
};
use super::page::PageLists;
use super::schemas::{Deviations, Kind, MAX_VALUES, Remedy};
use super::sent::SentValues;
use super::shape::type_name;
use super::source::{Source, is_within, items};
use super::{undeclared, writes, wrong_types};

/// Longer values of an enum are likely to be data and not constants.
const MAX_VALUE_LENGTH: usize = 64;

pub(super) struct Walk<'a, 'w, 'o> {
    pub(super) source: &'a Source<'w>,
    pub(super) observation: &'a Observation<'o>,
    pub(super) sent: &'a SentValues,
    pub(super) page_lists: &'a PageLists,
    pub(super) found: &'a mut Deviations,
    /// If the body is valid, it can only have undeclared properties.
    pub(super) is_valid: bool,
    /// True if the walk starts at an item of a list, which can't be a page.
    pub(super) is_item: bool,
    /// The number of deviations that make the body invalid.
    pub(super) count: usize,
}

/// A value in a body.
#[derive(Clone, Copy)]
pub(super) struct Position<'v> {
    pub(super) value: &'v Value,
    /// The name of the closest property, if the value is in one.
    pub(super) name: &'v str,
    pub(super) is_in_union: bool,
}

/// A schema that applies to a value.
#[derive(Clone, Copy)]
struct Place<'w> {
    schema: Node<'w>,
    /// Set for the items of a referenced array or map. Other places use that schema too, so a wrong
    /// type changes the one that refers to it. This has that one, and the type of its value.
    referrer: Option<(Node<'w>, &'static str)>,
}

impl<'w> Place<'w> {
    /// The place of an item or property of `container`, which this place describes.
    fn inner(self, schema: Node<'w>, container: &Value) -> Self {
        let is_property = schema.parent().and_then(Node::key) == Some("properties");
        let referrer = match self.referrer {
            _ if is_property => None,
            None if !is_within(schema, self.schema) => Some((self.schema, type_name(container))),
            outer => outer,
        };
        Self { schema, referrer }
    }
}

/// The places of an array or object, each with the parts of its schema.
struct Contents<'w, 'v> {
    places: Vec<(Place<'w>, Vec<Node<'w>>)>,
    container: &'v Value,
}

impl<'w, 'v> Contents<'w, 'v> {
    fn new(source: &Source<'w>, places: &[Place<'w>], container: &'v Value) -> Self {
        let with_parts = |one: &Place<'w>| (*one, flatten(source, &[one.schema], Some(container)));
        Self { places: places.iter().map(with_parts).collect(), container }
    }

    fn parts(&self) -> impl Iterator<Item = Node<'w>> {
        self.places.iter().flat_map(|(_, parts)| parts).copied()
    }

    fn items(&self) -> Vec<Place<'w>> {
        self.inner(&|parts| {
            let lists = parts.iter().filter(|part| part.get("prefixItems").is_none());
            lists.filter_map(|part| part.get("items")).collect()
        })
    }

    fn property(&self, name: &str) -> Vec<Place<'w>> {
        self.inner(&|parts| property(parts, name))
    }

    fn inner(&self, find: &dyn Fn(&[Node<'w>]) -> Vec<Node<'w>>) -> Vec<Place<'w>> {
        let mut inner = Vec::new();
        for (place, parts) in &self.places {
            inner.extend(find(parts).into_iter().map(|one| place.inner(one, self.container)));
        }
        inner
    }
}

impl<'w> Walk<'_, 'w, '_> {
    /// Returns the number of deviations that make the body invalid.
    pub(super) fn run(mut self, schema: Node<'w>, value: &Value) -> usize {
        let body = Position { value, name: "", is_in_union: false };
        let place = |schema| Place { schema, referrer: None };
        let bodies = writes::bodies(self.source, self.observation);
        let in_writes: Vec<_> = bodies.into_iter().filter(|_| !self.is_valid).map(place).collect();
        self.visit(&[place(schema)], &in_writes, body);
        self.count
    }

    pub(super) fn is_page_list(&self, schema: Node<'_>) -> bool {
        !self.is_item && self.page_lists.contains(schema)
    }

    /// All of the places apply to the value. `in_writes` has the same position in the bodies of the
    /// path's writes. The depth of JSON limits the recursion.
    fn visit(&mut self, places: &[Place<'w>], in_writes: &[Place<'w>], at: Position<'_>) {
        let (source, value) = (self.source, at.value);
        let schemas: Vec<Node<'w>> = places.iter().map(|place| place.schema).collect();
        if value.is_null() {
            return self.note_null(&schemas);
        }
        let parts = flatten(source, &schemas, Some(value));
        if parts.is_empty() || (!self.is_valid && self.note_type(places, in_writes, &parts, at)) {
            return;
        }

        let own = Contents::new(source, places, value);
        let written = Contents::new(source, in_writes, value);
        let is_in_union = at.is_in_union || parts.iter().any(|part| is_union(*part));
        let inside = Position { is_in_union, ..at };

        match value {
            Value::Array(values) => {
                let (places, in_writes) = (own.items(), written.items());
                for value in values {
                    self.visit(&places, &in_writes, Position { value, ..inside });
                }
            }
            Value::Object(members) => {
                self.note_undeclared(&parts, at);
                if !self.is_valid && !self.is_error_message(&parts, value) {
                    self.note_missing(&parts, members);
                }
                for (name, value) in members {
                    // A discriminator with another type would no longer select a variant.
                    let is_tag = parts.iter().any(|part| tag_property(*part) == Some(name));
                    if !is_tag || value.is_string() || value.is_null() {
                        let mut in_writes = written.property(name);
                        in_writes.retain(|place| writes::is_writable(source, place.schema));
                        let inner = Position { value, name, ..inside };
                        self.visit(&own.property(name), &in_writes, inner);
                    }
                }
            }
            _ if self.is_valid => {}
            _ => {
                for part in parts {
                    self.note_value(part, value);
                    let copies = written.parts().filter(|one| writes::repeats_values(*one, part));
                    copies.for_each(|copy| self.note_value(copy, value));
                }
            }
        }
    }

    fn note(&mut self, schema: Node<'w>, kind: Kind) -> &mut BTreeSet<String> {
        self.count += usize::from(!matches!(kind, Kind::Undeclared(_) | Kind::Unrelated));
        self.found.note(schema, kind, self.observation.operation)
    }

    fn note_null(&mut self, schemas: &[Node<'w>]) {
        for schema in schemas {
            if !self.is_valid && refuses_null(self.source, *schema) {
                self.note(*schema, Kind::Null);
            }
        }
    }

    /// Returns true if the value has a wrong type.
    fn note_type(
        &mut self,
        places: &[Place<'w>],
        in_writes: &[Place<'w>],
        parts: &[Node<'w>],
        at: Position<'_>,
    ) -> bool {
        let source = self.source;
        let is_wrong = |place: &&Place<'w>| !wrong_types::holds(source, place.schema, at.value);
        let wrong: Vec<&Place<'w>> = places.iter().filter(is_wrong).collect();
        if wrong.is_empty() {
            return false;
        }

        let remedy = if self.sent.has_value(at.name, at.value) {
            Remedy::Leave("the run has sent that value")
        } else if parts.iter().any(|part| is_union(*part)) {
            // A client would read it as `Unrecognized`, which callers treat as an error.
            Remedy::Repair
        } else if wrong_types::is_tolerated(parts, at, &self.observation.response.body) {
            Remedy::Tolerate
        } else {
            Remedy::Repair
        };
        // Documents often describe a list by the schema of its items.
        let objects = at.value.as_array().filter(|items| {
            !items.is_empty() && items.iter().all(|item| shares_property(parts, item))
        });

        // The schema that changes, and the name of its new variant.
        let widened = |place: &Place<'w>| match place.referrer {
            Some(referrer) => referrer,
            None if objects.is_some() && place.schema.get("$ref").is_some() => {
                (place.schema, wrong_types::LIST)
            }
            None => (place.schema, type_name(at.value)),
        };

        for place in wrong {
            let (schema, name) = widened(place);
            let was_union = flatten(source, &[schema], None).into_iter().any(is_union);
            // Go's tools describe a string of Base64 as an array of integers.
            let is_bytes =
                at.value.as_str().is_some_and(|text| !text.is_empty() && is_base64(text))
                    && schema.get("items").is_some_and(|item| types(item) == ["integer"]);
            let remedy = match remedy {
                Remedy::Repair if self.is_page_list(schema) && !was_union && !is_bytes => {
                    Remedy::Leave(
                        "it may be a page's list, and an operation loses its pager if that's a union",
                    )
                }
                other => other,
            };
            if remedy != Remedy::Repair {
                let name = if name == wrong_types::LIST { "array" } else { name };
                self.note(schema, Kind::Type(remedy)).insert(name.to_owned());
                continue;
            }
            self.note(schema, Kind::Type(remedy)).insert(name.to_owned());

            // A whole body never becomes a union.
            for write in in_writes.iter().filter(is_wrong).filter(|_| !at.name.is_empty()) {
                if writes::repeats_types(source, write.schema, place.schema) {
                    let (schema, name) = widened(write);
                    self.note(schema, Kind::Type(remedy)).insert(name.to_owned());
                }
            }
            for value in objects.into_iter().flatten().filter(|_| name == wrong_types::LIST) {
                let item = Position { value, is_in_union: true, ..at };
                self.visit(&[*place], in_writes, item);
            }
        }
        true
    }

    fn note_undeclared(&mut self, parts: &[Node<'w>], at: Position<'_>) {
        let Some(holder) = undeclared::holder(self.source, parts, at.value) else { return };
        let is_filled = at.value.as_object().is_some_and(|members| !members.is_empty());
        let is_saved_success = self.observation.is_saved && self.observation.response.status < 300;
        if is_saved_success && is_filled && !shares_property(parts, at.value) {
            self.note(holder, Kind::Unrelated);
        }
        for (name, remedy) in undeclared::find(self, parts, at) {
            let names = self.note(holder, Kind::Undeclared(remedy));
            if names.len() <= undeclared::MAX_NAMES {
                names.insert(name.to_owned());
            }
        }
    }

    /// Returns true for an error in place of a success's object, as in `[{"error":"down"}]`.
    fn is_error_message(&self, parts: &[Node<'w>], value: &Value) -> bool {
        self.observation.response.status < 300
            && !shares_property(parts, value)
            && reports_failure(value.to_string().as_bytes())
    }

    fn note_missing(&mut self, parts: &[Node<'w>], members: &Map<String, Value>) {
        for part in parts {
            let required = part.items_of("required").filter_map(Node::as_str);
            for name in required.filter(|name| !members.contains_key(*name)) {
                let schemas = flatten(self.source, &property(parts, name), None);
                if !schemas.iter().any(|schema| schema.is_true("writeOnly")) {
                    self.note(*part, Kind::Missing).insert(name.to_owned());
                }
            }
        }
    }

    fn note_value(&mut self, schema: Node<'w>, value: &Value) {
        let known = items(schema, "enum");
        let written = match value {
            Value::String(written) if known.iter().any(|item| item.as_str().is_some()) => {
                written.clone()
            }
            Value::Number(number)
                if number.is_i64() && known.iter().any(|item| item.as_i64().is_some()) =>
            {
                number.to_string()
            }
            _ => return,
        };
        let is_known = known.iter().any(|item| item.scalar_text() == Some(written.as_str()));
        // A server that has accepted an invalid value of this run shows it later.
        let is_ours =
            || (self.observation.is_private)(&written) || (self.observation.was_written)(&written);
        let is_garbled = written.contains(char::REPLACEMENT_CHARACTER);
        if is_known || is_garbled || written.len() > MAX_VALUE_LENGTH || is_ours() {
            return;
        }
        let values = self.note(schema, Kind::Values);
        if values.len() <= MAX_VALUES {
            values.insert(value.to_string());
        }
    }
}
