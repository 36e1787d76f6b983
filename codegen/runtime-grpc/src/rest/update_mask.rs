//! Derives the update mask of a `PATCH` request from the properties of its body, or checks the one
//! that the caller has sent.

use std::ops::Range;

use prost_reflect::{FieldDescriptor, MessageDescriptor, Value};
use tonic::Status;

use super::message::{invalid, invalid_body};
use super::request::too_large;
use super::routes::{find_field, single_message};
use crate::json::document::Json;
use crate::json::wire::{Content, OpenRecord};
use crate::json::{Encoder, Unknown};

/// The number of the field `paths` in a `FieldMask`.
const PATHS: u32 = 1;

/// Returns true if the caller has sent a mask.
pub(super) fn has_paths(mask: &Value) -> bool {
    mask.as_message().is_some_and(|mask| mask.has_field_by_number(PATHS))
}

/// Refuses a path that names no field, since a handler would not update the one that was meant.
pub(super) fn check_paths(
    mask: &FieldDescriptor,
    value: &Value,
    body: &FieldDescriptor,
) -> Result<(), Status> {
    let paths = value.as_message().and_then(|mask| mask.get_field_by_number(PATHS));
    let paths = paths.as_deref().and_then(Value::as_list).unwrap_or_default();
    // Some APIs begin their paths at the request, and not at the resource.
    let is_known = |path: &str| {
        Shape::of(body).has(path) || Shape::Fields(body.parent_message().clone()).has(path)
    };
    match paths.iter().filter_map(Value::as_str).find(|path| !is_known(path)) {
        Some(path) => Err(invalid(format!(
            "invalid query parameter `{}`: `{}` has no field `{path}`",
            mask.json_name(),
            body.json_name()
        ))),
        None => Ok(()),
    }
}

/// Refuses a body from which an empty mask would be derived, since that stands for all fields.
pub(super) fn check_derivable(
    mask: &FieldDescriptor,
    body: &FieldDescriptor,
    json: Option<&Json<'_>>,
) -> Result<(), Status> {
    let has_properties = matches!(json, Some(Json::Object(object)) if !object.is_empty());
    if has_properties && !matches!(Shape::of(body), Shape::Atomic) {
        return Ok(());
    }
    let name = mask.json_name();
    Err(invalid_body(format_args!("it names no field to update, and `{name}` is empty")))
}

/// The record of the field `mask`, with the innermost properties of `json`.
pub(super) fn derive(
    mask: &FieldDescriptor,
    body: &FieldDescriptor,
    json: &Json<'_>,
    limit: usize,
) -> Result<Vec<u8>, Status> {
    let mut paths = Paths { text: String::new(), found: Vec::new(), size: 0, limit };
    paths.visit("", &Shape::of(body), json)?;
    let Paths { text, mut found, .. } = paths;
    let path = |range: &Range<usize>| text.as_bytes().get(range.clone()).unwrap_or_default();
    found.sort_unstable_by_key(path);

    let mut encoded = Vec::new();
    let record = OpenRecord::of(&mask.into(), &mut encoded);
    for range in &found {
        Content::Delimited(path(range)).push(PATHS, &mut encoded);
    }
    record.close(&mut encoded);
    Ok(encoded)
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

    /// Only the names of fields are checked, and not what follows a map or a list. A handler looks
    /// for the names of the proto, so a `json_name` does not count.
    fn has(self, path: &str) -> bool {
        let mut shape = self;
        let mut names = path.split('.').take_while(|name| *name != "*");
        while let Some(name) = names.next() {
            let Self::Fields(message) = &shape else { return true };
            let Some(field) = message.get_field_by_name(name) else { return false };
            let is_scalar = !field.is_list() && field.kind().as_message().is_none();
            if is_scalar {
                return names.next().is_none();
            }
            shape = Self::of(&field);
        }
        true
    }
}

struct Paths {
    /// All paths, one after the other.
    text: String,
    found: Vec<Range<usize>>,
    /// Each path repeats the names of its outer properties, so a small body can have a huge mask.
    size: usize,
    limit: usize,
}

impl Paths {
    fn visit(&mut self, path: &str, shape: &Shape, json: &Json<'_>) -> Result<(), Status> {
        self.size += path.len();
        if self.size > self.limit {
            return Err(too_large(self.limit));
        }
        let object = match json {
            Json::Object(object) if !object.is_empty() && !matches!(shape, Shape::Atomic) => object,
            _ if path.is_empty() => return Ok(()),
            _ => {
                self.found.push(self.text.len()..self.text.len() + path.len());
                self.text.push_str(path);
                return Ok(());
            }
        };

        let inside =
            |name: &str| if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") };
        for (name, value) in object.properties() {
            if let Shape::Fields(message) = shape {
                // Skipping a misspelled name could leave an empty mask, which stands for all
                // fields.
                let field = find_field(message, name);
                let field = field
                    .ok_or_else(|| invalid_body(format!("{}: unknown field", inside(name))))?;
                // The reader skips a misspelled value of an enum, so its path in the mask would
                // erase the field.
                if field.kind().as_enum().is_some() {
                    let checked = Encoder::new(Unknown::Reject, 0).field(&(&field).into(), &value);
                    checked.map_err(|error| invalid_body(format!("{}: {error}", inside(name))))?;
                }
                self.visit(&inside(field.name()), &Shape::of(&field), &value)?;
            } else {
                self.visit(&inside(name), shape, &value)?;
            }
        }
        Ok(())
    }
}
