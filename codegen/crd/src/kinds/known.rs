//! Recognises the types of k8s-openapi by their shape.
//!
//! A schema is such a type if the type has a field for each of its properties, at every depth. It
//! may lack some, as definitions do that were made with an older Kubernetes.

use std::collections::HashMap;
use std::sync::LazyLock;

use crate::schema::{Flag, Schema};

/// The pattern that controller-gen gives to quantities begins like this.
const QUANTITY: &str = r"^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|";

static TABLE: LazyLock<Table> = LazyLock::new(|| Table::parse(include_str!("known.txt")));

#[derive(Debug, Default)]
struct Table {
    /// The types that a generated struct can have as a field.
    offered: Vec<Offer>,
    properties: HashMap<&'static str, Vec<Property>>,
}

#[derive(Debug)]
struct Offer {
    name: &'static str,
    /// If there are any, the name of the property has to contain one: the shape alone is too
    /// common.
    hints: Vec<&'static str>,
}

#[derive(Debug)]
struct Property {
    name: &'static str,
    ty: &'static str,
    is_required: bool,
}

/// The Rust type of a schema for a string, a number or a boolean.
pub(super) fn scalar(schema: &Schema) -> Option<&'static str> {
    if schema.is(Flag::IntOrString) {
        let is_quantity =
            schema.pattern.as_ref().is_some_and(|pattern| pattern.ecma.starts_with(QUANTITY));
        return Some(if is_quantity { "k8s::Quantity" } else { "k8s::IntOrString" });
    }
    Some(match (schema.ty?, schema.format.as_deref()) {
        ("string", Some("date-time" | "datetime")) => "k8s::Time",
        ("string", Some("byte")) => "k8s::ByteString",
        ("string", _) => "String",
        ("integer", Some("int32")) => "i32",
        ("integer", _) => "i64",
        ("number", _) => "f64",
        ("boolean", _) => "bool",
        _ => return None,
    })
}

/// The name of the type for an object, which is the value of `property` or an item of it.
pub(super) fn recognise(schema: &Schema, property: &str) -> Option<&'static str> {
    let property = property.to_ascii_lowercase();
    let is_hinted = |offer: &&Offer| {
        offer.hints.is_empty() || offer.hints.iter().any(|hint| property.contains(hint))
    };
    let mut names = TABLE.offered.iter().filter(is_hinted).map(|offer| offer.name);
    names.find(|name| TABLE.is_typical(schema, name) && TABLE.holds(name, schema))
}

impl Table {
    fn parse(text: &'static str) -> Self {
        let mut table = Self::default();
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let mut words = line.split_whitespace();
            match words.next() {
                Some("offer") => table
                    .offered
                    .extend(words.next().map(|name| Offer { name, hints: words.collect() })),
                Some(name) => {
                    _ = table.properties.insert(name, words.map(Property::parse).collect());
                }
                None => {}
            }
        }
        table
    }

    /// Whether the schema has enough of the type to be no accident, and values of the type are
    /// valid for it.
    fn is_typical(&self, schema: &Schema, name: &str) -> bool {
        let properties = self.properties.get(name).map_or_default(Vec::as_slice);
        // The type always writes these. Kubernetes itself has made `name` of references required
        // only over time.
        let mut always_written = properties.iter().filter(|property| property.is_required);
        let has_required = always_written.all(|Property { name, .. }| {
            schema.requires(name) || (*name == "name" && schema.property(name).is_some())
        });
        // A condition that lists its own types or reasons is better served by enums.
        let lists =
            |property| schema.property(property).is_some_and(|inner| !inner.values.is_empty());
        let has_own_values = name == "Condition" && (lists("type") || lists("reason"));
        has_required && !has_own_values && schema.properties.len() * 3 >= properties.len() * 2
    }

    /// Whether a type can hold the values of a schema.
    fn holds(&self, ty: &str, schema: &Schema) -> bool {
        if let Some(item) = ty.strip_circumfix('[', ']') {
            return schema.ty == Some("array")
                && schema.items.as_ref().is_some_and(|items| self.holds(item, items));
        }
        if let Some(value) = ty.strip_circumfix('{', '}') {
            return schema.properties.is_empty()
                && schema.others.as_ref().is_some_and(|others| self.holds(value, others));
        }
        if let Some(own) = scalar(schema) {
            let own = own.trim_start_matches("k8s::");
            return own == ty
                || matches!((ty, own), ("Quantity", "IntOrString" | "String") | ("i64", "i32"));
        }
        let Some(properties) = self.properties.get(ty) else { return false };
        let has_field = |(name, inner): &(String, Schema)| {
            properties
                .iter()
                .any(|property| property.name == name && self.holds(property.ty, inner))
        };
        schema.ty == Some("object") && !schema.is_open() && schema.properties.iter().all(has_field)
    }
}

impl Property {
    fn parse(word: &'static str) -> Self {
        let (name, ty) = word.split_once(':').unwrap_or((word, "String"));
        Self { name: name.trim_end_matches('!'), ty, is_required: name.ends_with('!') }
    }
}
