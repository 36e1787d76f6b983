//! Gives a value the form in which the API server shows it to a rule.

use std::collections::HashMap;

use counterpart_formats::kubernetes;
use k8s_openapi::ByteString;
use kube::core::cel::cel::Value as Shown;
use serde::Deserialize as _;
use serde_json::Value;

use super::functions;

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

pub(super) fn value(schema: &Value, written: &Value, order: Order) -> Shown {
    let element_schema = elements(schema).unwrap_or(&Value::Null);
    match written {
        Value::Object(object) => {
            let mut shown = HashMap::new();
            for (name, inner) in object {
                match schema["properties"].get(name) {
                    // `has` is false for a property that is `null`.
                    Some(_) if inner.is_null() => {}
                    Some(own) => insert_property(&mut shown, name, value(own, inner, order)),
                    None => drop(shown.insert(name.clone(), value(element_schema, inner, order))),
                }
            }
            shown.into()
        }
        Value::Array(items) => {
            let mut items: Vec<&Value> = items.iter().collect();
            if order == Order::Comparable
                && matches!(schema["x-kubernetes-list-type"].as_str(), Some("map" | "set"))
            {
                items.sort_by_cached_key(|item| identity(schema, item));
            }
            let shown = items.into_iter().map(|item| value(element_schema, item, order));
            shown.collect::<Vec<_>>().into()
        }
        Value::String(text) => formatted(schema, written).unwrap_or_else(|| text.as_str().into()),
        Value::Number(number) => match number.as_i64().filter(|_| schema["type"] != "number") {
            Some(integer) => integer.into(),
            None => number.as_f64().into(),
        },
        Value::Bool(truth) => (*truth).into(),
        Value::Null => Shown::Null,
    }
}

/// The value of a string whose format has a type of its own in CEL.
fn formatted(schema: &Value, written: &Value) -> Option<Shown> {
    let text = written.as_str()?;
    match schema["format"].as_str()? {
        "byte" => Some(ByteString::deserialize(written).ok()?.0.into()),
        "date" => functions::timestamp(&format!("{text}T00:00:00Z")).ok(),
        "date-time" => functions::timestamp(text).ok(),
        "duration" => functions::duration(kubernetes::duration(text)?).ok(),
        _ => None,
    }
}

/// A text that tells the items of a set, or of a list with keys, apart.
fn identity(list_schema: &Value, item: &Value) -> String {
    let mut identity: Value = match list_schema["x-kubernetes-list-map-keys"].as_array() {
        Some(keys) => keys.iter().filter_map(Value::as_str).map(|key| item[key].clone()).collect(),
        None => item.clone(),
    };
    identity.sort_all_objects();
    identity.to_string()
}

/// Inserts a value under each name by which a rule can refer to the property.
fn insert_property(object: &mut HashMap<String, Shown>, name: &str, value: Shown) {
    if RESERVED.contains(&name) {
        object.insert(format!("__{name}__"), value.clone());
    }
    let escaped =
        name.replace("__", "__underscores__").replace('.', "__dot__").replace('-', "__dash__");
    object.insert(escaped.replace('/', "__slash__"), value);
}
