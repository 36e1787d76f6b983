//! Gives a value the form in which the API server shows it to a rule.

use std::collections::HashMap;

use cel::common::types::{CelList, CelMap, CelMapKey, CelNull};
use cel::common::value::Val;
use counterpart_core::formats::kubernetes;
use k8s_openapi::ByteString;
use serde::Deserialize as _;
use serde_json::Value;

use super::functions;
use super::unordered::Unordered;

type Shown = Box<dyn Val>;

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

/// The schema of the items of a list, or of the values of a map.
pub(super) fn elements(schema: &Value) -> Option<&Value> {
    schema
        .get("items")
        .or_else(|| schema.get("additionalProperties"))
        .filter(|inner| inner.is_object())
}

pub(super) fn value(schema: &Value, written: &Value) -> Shown {
    let element_schema = elements(schema).unwrap_or(&Value::Null);
    let scalar: cel::Value = match written {
        Value::Object(object) => {
            let mut shown = HashMap::new();
            for (name, inner) in object {
                match schema["properties"].get(name) {
                    // `has` is false for a property that is `null`, but `==` notices it. No rule
                    // can select a name with a space.
                    Some(own) if inner.is_null() => {
                        shown.insert(format!("null {name}").into(), value(own, inner));
                    }
                    Some(own) => insert_property(&mut shown, name, value(own, inner)),
                    None => drop(shown.insert(name.clone().into(), value(element_schema, inner))),
                }
            }
            return Box::new(CelMap::from(shown));
        }
        Value::Array(items) => {
            let items: Vec<_> = items.iter().map(|item| value(element_schema, item)).collect();
            return match schema["x-kubernetes-list-type"].as_str() {
                Some("map" | "set") => Box::new(Unordered(items.into())),
                _ => Box::new(CelList::from(items)),
            };
        }
        Value::String(text) => formatted(schema, written).unwrap_or_else(|| text.as_str().into()),
        Value::Number(number) => match number.as_i64().filter(|_| schema["type"] != "number") {
            Some(integer) => integer.into(),
            None => number.as_f64().into(),
        },
        Value::Bool(truth) => (*truth).into(),
        Value::Null => cel::Value::Null,
    };
    scalar.try_into().unwrap_or_else(|_| Box::new(CelNull) as Shown)
}

/// The value of a string whose format has a type of its own in CEL.
fn formatted(schema: &Value, written: &Value) -> Option<cel::Value> {
    let text = written.as_str()?;
    match schema["format"].as_str()? {
        "byte" => Some(ByteString::deserialize(written).ok()?.0.into()),
        "date" => functions::timestamp(&format!("{text}T00:00:00Z")),
        "date-time" => functions::timestamp(text),
        "duration" => kubernetes::duration(text).map(functions::duration),
        _ => None,
    }
}

/// Inserts a value under each name by which a rule can refer to the property.
fn insert_property(object: &mut HashMap<CelMapKey<'static>, Shown>, name: &str, value: Shown) {
    if RESERVED.contains(&name) {
        object.insert(format!("__{name}__").into(), value.clone());
    }
    let escaped =
        name.replace("__", "__underscores__").replace('.', "__dot__").replace('-', "__dash__");
    object.insert(escaped.replace('/', "__slash__").into(), value);
}
