//! Forms with nested values, as the Stripe API writes them: `items[0][price]=1`.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Map, Value};

/// Encodes the fields of a form or a query.
pub(crate) fn encode(fields: &Map<String, Value>) -> String {
    let mut pairs = Vec::new();
    fields.iter().for_each(|(name, value)| push(name, value, &mut pairs));
    pairs.join("&")
}

/// The text of a value without items or properties.
pub(crate) fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn push(name: &str, value: &Value, pairs: &mut Vec<String>) {
    match value {
        Value::Array(items) => {
            items
                .iter()
                .enumerate()
                .for_each(|(index, item)| push(&format!("{name}[{index}]"), item, pairs));
        }
        Value::Object(fields) => {
            fields
                .iter()
                .for_each(|(field, value)| push(&format!("{name}[{field}]"), value, pairs));
        }
        _ => pairs.push(format!("{name}={}", utf8_percent_encode(&text(value), NON_ALPHANUMERIC))),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn nested_values() {
        let fields = serde_json::json!({ "a": [{ "b": 1 }, { "b": "x y" }], "c": true });
        assert_eq!(super::encode(fields.as_object().unwrap()), "a[0][b]=1&a[1][b]=x%20y&c=true");
    }
}
