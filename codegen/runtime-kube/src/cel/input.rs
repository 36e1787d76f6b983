//! Gives a value the form in which the API server shows it to a rule.

use serde_json::{Map, Value, json};

/// The words of CEL that a rule can write as `__namespace__`, and since Kubernetes 1.31 also
/// without the underscores.
const RESERVED: [&str; 21] = [
    "as",
    "break",
    "const",
    "continue",
    "else",
    "false",
    "for",
    "function",
    "if",
    "import",
    "in",
    "let",
    "loop",
    "namespace",
    "null",
    "package",
    "return",
    "true",
    "var",
    "void",
    "while",
];

/// The order of the items in sets, and in lists with keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Order {
    AsWritten,
    /// Sorted, because such lists are equal if they have the same items.
    Comparable,
}

/// The schema of the items of a list, or of the values of a map.
pub(super) fn elements(schema: &Value) -> Option<&Value> {
    schema
        .get("items")
        .or_else(|| schema.get("additionalProperties"))
        .filter(|inner| inner.is_object())
}

/// The schema by which the library converts the result of [`value`], for example strings to
/// timestamps.
pub(super) fn types(schema: &Value) -> Value {
    let mut properties = Map::new();
    for (name, inner) in schema["properties"].as_object().into_iter().flatten() {
        insert_property(&mut properties, name, types(inner));
    }
    // With `additionalProperties`, the library leaves names as they are. It would escape them in
    // another way.
    let elements = elements(schema).map_or(Value::Bool(true), types);
    let keyword = if schema.get("items").is_some() { "items" } else { "additionalProperties" };
    json!({ "format": schema["format"], "properties": properties, keyword: elements })
}

pub(super) fn value(schema: &Value, written: &Value, order: Order) -> Value {
    let element_schema = elements(schema).unwrap_or(&Value::Null);
    match written {
        Value::Object(object) => {
            let mut shown = Map::new();
            for (name, inner) in object {
                match schema["properties"].get(name) {
                    // `has` is false for a property that is `null`.
                    Some(_) if inner.is_null() => {}
                    Some(own) => insert_property(&mut shown, name, value(own, inner, order)),
                    None => drop(shown.insert(name.clone(), value(element_schema, inner, order))),
                }
            }
            Value::Object(shown)
        }
        Value::Array(items) => {
            let mut shown: Vec<Value> =
                items.iter().map(|item| value(element_schema, item, order)).collect();
            if order == Order::Comparable
                && matches!(schema["x-kubernetes-list-type"].as_str(), Some("map" | "set"))
            {
                shown.iter_mut().for_each(Value::sort_all_objects);
                shown.sort_by_cached_key(Value::to_string);
            }
            Value::Array(shown)
        }
        Value::Number(number) if schema["type"] == "number" => number.as_f64().into(),
        other => other.clone(),
    }
}

/// Inserts a value under each name by which a rule can refer to the property.
fn insert_property(object: &mut Map<String, Value>, name: &str, value: Value) {
    if RESERVED.contains(&name) {
        object.insert(format!("__{name}__"), value.clone());
    }
    let escaped =
        name.replace("__", "__underscores__").replace('.', "__dot__").replace('-', "__dash__");
    object.insert(escaped.replace('/', "__slash__"), value);
}
