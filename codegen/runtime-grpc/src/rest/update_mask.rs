//! Derives the update mask of a `PATCH` request from the properties of its body.

use prost_reflect::{FieldDescriptor, MessageDescriptor, Value};
use serde_json::Value as Json;
use tonic::Status;

use super::message::invalid_body;
use super::request::too_large;
use super::routes::{find_field, single_message};
use crate::json::{Unknown, read_field};

/// Lists the innermost properties of `json` in `mask`, unless the caller has sent a mask.
pub(super) fn fill(
    mask: &mut Value,
    body: &FieldDescriptor,
    json: &Json,
    limit: usize,
) -> Result<(), Status> {
    let list = mask
        .as_message_mut()
        .and_then(|mask| mask.get_field_by_name_mut("paths"))
        .and_then(Value::as_list_mut);
    let Some(list) = list.filter(|list| list.is_empty()) else { return Ok(()) };
    let mut paths = Paths { found: Vec::new(), size: 0, limit };
    paths.visit("", &Shape::of(body), json)?;
    paths.found.sort_unstable();
    list.extend(paths.found.into_iter().map(Value::String));
    Ok(())
}

/// The meaning of the properties of an object.
enum Shape {
    Fields(MessageDescriptor),
    /// Any names, as in a `Struct`.
    Free,
    /// The value is replaced as a whole, like a map or an `Any`.
    Atomic,
}

impl Shape {
    fn of(field: &FieldDescriptor) -> Self {
        let Some(message) = single_message(field) else { return Self::Atomic };
        match message.full_name() {
            "google.protobuf.Struct" | "google.protobuf.Value" => Self::Free,
            "google.protobuf.Any" => Self::Atomic,
            _ => Self::Fields(message),
        }
    }
}

struct Paths {
    found: Vec<String>,
    /// Each path repeats the names of its outer properties, so a small body can have a huge mask.
    size: usize,
    limit: usize,
}

impl Paths {
    fn visit(&mut self, path: &str, shape: &Shape, json: &Json) -> Result<(), Status> {
        self.size += path.len();
        if self.size > self.limit {
            return Err(too_large(self.limit));
        }
        let properties =
            json.as_object().filter(|object| !object.is_empty() && !matches!(shape, Shape::Atomic));
        let Some(properties) = properties else {
            self.found.extend((!path.is_empty()).then(|| path.to_owned()));
            return Ok(());
        };
        let inside =
            |name: &str| if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") };
        for (name, value) in properties {
            if let Shape::Fields(message) = shape {
                // Skipping a misspelled name could leave an empty mask, which stands for all
                // fields.
                let field = find_field(message, name);
                let field = field
                    .ok_or_else(|| invalid_body(format!("{}: unknown field", inside(name))))?;
                // The reader skips a misspelled value of an enum, so its path in the mask would
                // erase the field.
                if field.kind().as_enum().is_some() {
                    let checked = read_field(&field, value, Unknown::Reject);
                    checked.map_err(|error| invalid_body(format!("{}: {error}", inside(name))))?;
                }
                self.visit(&inside(field.name()), &Shape::of(&field), value)?;
            } else {
                self.visit(&inside(name), shape, value)?;
            }
        }
        Ok(())
    }
}
