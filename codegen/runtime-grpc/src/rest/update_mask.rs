//! Derives the update mask of a `PATCH` request from the properties of its body.

use std::ops::Range;

use prost_reflect::{FieldDescriptor, Value};
use tonic::Status;

use super::mask_paths::{Scope, quoted, snake_case};
use super::masks::PATHS;
use super::message::invalid_body;
use super::request::too_large;
use super::routes::find_field;
use crate::json::document::Json;
use crate::json::wire::{Content, OpenRecord};
use crate::json::{Encoder, Tables, Unknown, is_reserved_name};

/// Returns true if the caller has sent a mask.
pub(super) fn has_paths(mask: &Value) -> bool {
    mask.as_message().is_some_and(|mask| mask.has_field_by_number(PATHS))
}

/// Refuses a body from which an empty mask would be derived, since that stands for all fields.
pub(super) fn check_derivable(
    mask: &FieldDescriptor,
    body: &FieldDescriptor,
    json: Option<&Json<'_>>,
) -> Result<(), Status> {
    let has_properties = matches!(json, Some(Json::Object(object)) if !object.is_empty());
    if has_properties && has_inner_paths(&Scope::of_field(body)) {
        return Ok(());
    }
    let name = mask.json_name();
    Err(invalid_body(format_args!("it names no field to update, and `{name}` is empty")))
}

/// The record of the field `mask`, with the innermost properties of `json` that aren't
/// `OUTPUT_ONLY`.
pub(super) fn derive(
    tables: &Tables,
    mask: &FieldDescriptor,
    body: &FieldDescriptor,
    json: &Json<'_>,
    limit: usize,
) -> Result<Vec<u8>, Status> {
    let mut paths = Paths {
        tables,
        text: String::new(),
        found: Vec::new(),
        retired: None,
        has_output_only: false,
        size: 0,
        limit,
    };
    paths.visit("", &Scope::of_field(body), json)?;
    let Paths { text, mut found, retired, has_output_only, .. } = paths;
    if has_output_only && found.is_empty() && retired.is_none() {
        let name = mask.json_name();
        return Err(invalid_body(format_args!(
            "it only has output-only fields, and `{name}` is empty"
        )));
    }

    let path = |range: &Range<usize>| text.as_bytes().get(range.clone()).unwrap_or_default();
    found.sort_unstable_by_key(path);

    let mut encoded = Vec::new();
    let record = OpenRecord::of(mask, &mut encoded);
    for range in &found {
        Content::Delimited(path(range)).push(PATHS, &mut encoded);
    }
    // An empty mask would stand for all fields.
    if let Some(retired) = retired.filter(|_| found.is_empty()) {
        Content::Delimited(retired.as_bytes()).push(PATHS, &mut encoded);
    }
    record.close(&mut encoded);
    Ok(encoded)
}

/// Other values are replaced as a whole, like a map or an `Any`.
fn has_inner_paths(scope: &Scope) -> bool {
    matches!(scope, Scope::Fields(_) | Scope::Free)
}

struct Paths<'t> {
    tables: &'t Tables,
    /// All paths, one after the other.
    text: String,
    found: Vec<Range<usize>>,
    /// The path of the first retired field, which isn't among the others.
    retired: Option<String>,
    has_output_only: bool,
    /// Each path repeats the names of its outer properties, so a small body can have a huge mask.
    size: usize,
    limit: usize,
}

impl Paths<'_> {
    fn visit(&mut self, path: &str, scope: &Scope, json: &Json<'_>) -> Result<(), Status> {
        self.size += path.len();
        if self.size > self.limit {
            return Err(too_large(self.limit));
        }
        let object = match json {
            Json::Object(object) if !object.is_empty() && has_inner_paths(scope) => object,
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
            if let Scope::Fields(message) = scope {
                let field = find_field(message, name);
                if field.is_none() && is_reserved_name(message, name.as_bytes()) {
                    self.retired.get_or_insert_with(|| inside(&snake_case(name)));
                    continue;
                }
                // Skipping a misspelled name could leave an empty mask, which stands for all
                // fields.
                let field = field
                    .ok_or_else(|| invalid_body(format!("{}: unknown field", inside(name))))?;
                if self.tables.guards.output_only.clears(message.full_name(), field.number()) {
                    self.has_output_only = true;
                    continue;
                }
                // The reader skips a misspelled value of an enum, so its path in the mask would
                // erase the field.
                if field.kind().as_enum().is_some() {
                    let mut encoder = Encoder::new(self.tables, Unknown::Reject, 0);
                    let checked = encoder.encode_field(&field, &value);
                    checked.map_err(|error| invalid_body(format!("{}: {error}", inside(name))))?;
                }
                self.visit(&inside(field.name()), &Scope::of_field(&field), &value)?;
            } else {
                let key = quoted(name);
                self.visit(&inside(&key), scope, &value)?;
            }
        }
        Ok(())
    }
}
