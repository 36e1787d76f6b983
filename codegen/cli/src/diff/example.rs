//! Examples of requests that a change rejects, in words.

use counterpart_build::Language;
use counterpart_values::witness::{self, Part};
use serde_json::{Value, json};

/// Longer strings and arrays are shortened for people. The JSON report has them in full.
const SHOWN_CHARACTERS: usize = 60;
const SHOWN_ITEMS: usize = 6;

pub(super) struct Example<'a> {
    pub(super) found: witness::Example<'a>,
    pub(super) language: Language,
}

impl Example<'_> {
    /// ``POST /pets with the body``, and then the value unless the part is absent.
    pub(super) fn request(&self) -> String {
        if self.language == Language::Crd {
            return "the object".to_owned();
        }
        let part = match &self.found.part {
            Part::Parameter(place, name) => {
                format!("{} parameter `{name}`", place.as_str())
            }
            Part::Body(_) if self.found.value.is_none() => "a body".to_owned(),
            Part::Body(media_type) if media_type == "application/json" => "the body".to_owned(),
            Part::Body(media_type) => format!("the `{media_type}` body"),
            Part::Multipart(name) => format!("multipart field `{name}`"),
        };
        let with = if self.found.value.is_some() { "with" } else { "without" };
        format!(
            "`{} {}` {with} {part}",
            self.found.operation.method.as_str(),
            self.found.operation.path.text
        )
    }

    pub(super) fn value(&self) -> Option<String> {
        self.found.value.as_ref().map(shortened)
    }

    /// `` `/name` must have at most 3 characters, not 4 ``
    pub(super) fn violation(&self) -> String {
        let violation = &self.found.violation;
        if violation.pointer.is_empty() {
            format!("it {}", violation.message)
        } else {
            violation.to_string()
        }
    }

    pub(super) fn to_json(&self) -> Value {
        let witness::Example { operation, part, value, violation, .. } = &self.found;
        let mut all = json!({ "operation": operation.names.wire, "pointer": violation.pointer, "violation": violation.message });
        if self.language != Language::Crd {
            all["method"] = operation.method.as_str().into();
            all["path"] = operation.path.text.as_str().into();
        }
        let (place, key, name) = match part {
            Part::Parameter(place, name) => (place.as_str(), "name", name),
            Part::Body(media_type) => ("body", "media_type", media_type),
            Part::Multipart(name) => ("part", "name", name),
        };
        all["in"] = place.into();
        all[key] = name.as_str().into();
        if let Some(value) = value {
            all["value"] = value.clone();
        }
        all
    }
}

/// JSON, except for long parts: `{"name": "aaaaaaaaaa…" (281 characters)}`.
fn shortened(value: &Value) -> String {
    match value {
        Value::String(text) if text.chars().count() > SHOWN_CHARACTERS => {
            let start: String = text.chars().take(10).chain(['…']).collect();
            format!("{} ({} characters)", Value::from(start), text.chars().count())
        }
        Value::Array(items) => match items.as_slice() {
            [first, ..] if items.len() > SHOWN_ITEMS => {
                format!("[{}, …] ({} items)", shortened(first), items.len())
            }
            _ => format!("[{}]", items.iter().map(shortened).collect::<Vec<_>>().join(", ")),
        },
        Value::Object(members) => {
            let members = members.iter().map(|(name, value)| {
                format!("{}: {}", Value::from(name.as_str()), shortened(value))
            });
            format!("{{{}}}", members.collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}
