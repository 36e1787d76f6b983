//! The outputs of a module as values of the contract.

use std::collections::BTreeSet;

use counterpart_core::redaction::secret_forms;
use counterpart_plugin_sdk::Secret;
use counterpart_plugin_sdk::types::value::Kind;
use counterpart_plugin_sdk::types::{ListValue, MapValue, Output, SecretOutput, Value, output};
use counterpart_secret_names::MIN_SECRET;
use counterpart_tofu::texts;
use serde_json::Value as Json;

pub(crate) fn convert(output: &counterpart_tofu::Output) -> Output {
    let value = value(&output.value);
    let value = if output.sensitive {
        output::Value::Secret(SecretOutput { value: Some(value) })
    } else {
        output::Value::Plain(value)
    };
    Output { value: Some(value) }
}

/// OpenTofu's state file as an output.
pub(crate) fn state_file(text: String) -> Output {
    let value = Value { kind: Some(Kind::Text(text)) };
    Output { value: Some(output::Value::Secret(SecretOutput { value: Some(value) })) }
}

/// Removes the texts in a value from all later logs, events and errors.
pub(crate) fn keep_secret(json: &Json) {
    for (_, text) in texts(json, "").into_iter().filter(|(_, text)| text.len() >= MIN_SECRET) {
        drop(Secret::new(text));
    }
}

/// Whether a value contains one of the secrets, also if that is escaped or percent-encoded.
pub(crate) fn has_secret(json: &Json, secrets: &BTreeSet<String>) -> bool {
    let texts = texts(json, "");
    let mut forms = secrets.iter().flat_map(|secret| secret_forms(secret, MIN_SECRET));
    forms.any(|form| texts.iter().any(|(_, text)| text.contains(&form)))
}

fn value(json: &Json) -> Value {
    let kind = match json {
        Json::Null => None,
        Json::Bool(flag) => Some(Kind::Flag(*flag)),
        Json::Number(number) => {
            number.as_i64().map(Kind::Integer).or_else(|| number.as_f64().map(Kind::Number))
        }
        Json::String(text) => Some(Kind::Text(text.clone())),
        Json::Array(items) => {
            Some(Kind::List(ListValue { items: items.iter().map(value).collect() }))
        }
        Json::Object(entries) => {
            let entries = entries.iter().map(|(name, json)| (name.clone(), value(json))).collect();
            Some(Kind::Map(MapValue { entries }))
        }
    };
    Value { kind }
}
