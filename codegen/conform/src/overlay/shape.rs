//! Infers a schema from the bodies of errors.
//!
//! A few responses cannot show that a property is always there, so none is required. Values are
//! never kept. The names in a map are values too, so an object that looks like a map has no
//! properties.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::Literal;
use serde_json::Value;

use super::action::{object, text};
use super::source::Dialect;

const MAX_DEPTH: usize = 5;
const MAX_PROPERTIES: usize = 32;
/// A shape with more parts only keeps the types of its own properties.
const MAX_SIZE: usize = 256;

/// The types that were seen in one place of a body.
#[derive(Debug, Clone, Default)]
pub(super) struct Shape {
    types: BTreeSet<&'static str>,
    /// The number of values, and of the objects among them.
    values: usize,
    objects: usize,
    properties: BTreeMap<String, Self>,
    items: Option<Box<Self>>,
    /// Is true if properties and items are not described.
    is_opaque: bool,
}

impl Shape {
    pub(super) fn of_body(body: &Value, is_private: &dyn Fn(&str) -> bool) -> Self {
        Self::of_value(body, 0, &|name| !is_identifier(name) || is_private(name))
    }

    fn of_value(value: &Value, depth: usize, is_data: &dyn Fn(&str) -> bool) -> Self {
        let mut shape =
            Self { types: BTreeSet::from([type_name(value)]), values: 1, ..Self::default() };
        shape.objects = usize::from(value.is_object());
        match value {
            Value::Array(_) | Value::Object(_) if depth == MAX_DEPTH => shape.is_opaque = true,
            Value::Array(items) => {
                for item in items {
                    shape.items.get_or_insert_default().merge(Self::of_value(
                        item,
                        depth + 1,
                        is_data,
                    ));
                }
            }
            Value::Object(members) => {
                shape.is_opaque = members.len() > MAX_PROPERTIES
                    || (depth > 0 && members.keys().any(|name| is_data(name)));
                if !shape.is_opaque {
                    let named = members.iter().filter(|(name, _)| !is_data(name));
                    shape.properties = named
                        .map(|(name, value)| {
                            (name.clone(), Self::of_value(value, depth + 1, is_data))
                        })
                        .collect();
                }
            }
            _ => {}
        }
        shape
    }

    pub(super) fn merge(&mut self, other: Self) {
        self.types.extend(other.types);
        self.values += other.values;
        self.objects += other.objects;
        for (name, property) in other.properties {
            self.properties.entry(name).or_default().merge(property);
        }
        if let Some(items) = other.items {
            self.items.get_or_insert_default().merge(*items);
        }
        if self.is_opaque || other.is_opaque || self.properties.len() > MAX_PROPERTIES {
            self.close();
        } else if self.size() > MAX_SIZE {
            self.properties.values_mut().chain(self.items.as_deref_mut()).for_each(Self::close);
        }
    }

    fn close(&mut self) {
        self.is_opaque = true;
        self.properties.clear();
        self.items = None;
    }

    fn size(&self) -> usize {
        1 + self.properties.values().chain(self.items.as_deref()).map(Self::size).sum::<usize>()
    }

    pub(super) fn is_structured(&self) -> bool {
        matches!(self.only_type(), Some("object" | "array"))
    }

    /// The type of all values other than `null`, if they have one.
    fn only_type(&self) -> Option<&'static str> {
        let types: Vec<&'static str> =
            self.types.iter().copied().filter(|name| *name != "null").collect();
        match types[..] {
            [only] => Some(only),
            ["integer", "number"] => Some("number"),
            _ => None,
        }
    }

    pub(super) fn schema(&self, dialect: Dialect) -> Literal {
        let Some(name) = self.only_type() else { return object([]) };
        let mut schema = match (self.types.contains("null"), dialect) {
            (false, _) => vec![("type", text(name))],
            (true, Dialect::Swagger) => {
                vec![("type", text(name)), ("x-nullable", Literal::Boolean(true))]
            }
            (true, Dialect::V3_0) => {
                vec![("type", text(name)), ("nullable", Literal::Boolean(true))]
            }
            (true, Dialect::V3_1) => vec![("type", Literal::Array(vec![text(name), text("null")]))],
        };
        if name == "array" {
            schema.push((
                "items",
                self.items.as_ref().map_or(object([]), |items| items.inner_schema(dialect)),
            ));
        }
        if !self.properties.is_empty() {
            let properties = self
                .properties
                .iter()
                .map(|(name, shape)| (name.as_str(), shape.inner_schema(dialect)));
            schema.push(("properties", object(properties)));
        }
        object(schema)
    }

    /// Within a body, objects that have no name in common are taken for a map.
    fn inner_schema(&self, dialect: Dialect) -> Literal {
        if self.properties.is_empty()
            || self.properties.values().any(|property| property.values == self.objects)
        {
            return self.schema(dialect);
        }
        Self { types: self.types.clone(), ..Self::default() }.schema(dialect)
    }
}

/// The `type` of JSON Schema.
pub(super) fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_i64() => "integer",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// Returns true for a name that a programmer would choose, unlike an id, an address or a token.
pub(super) fn is_identifier(name: &str) -> bool {
    let word = name.trim_start_matches(['@', '$', '_']);
    name.len() <= 32
        && word.starts_with(|c: char| c.is_ascii_alphabetic())
        && word.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-'))
        && word.chars().filter(char::is_ascii_digit).count() <= 2
}
