//! Derives the update mask of a `PATCH` request from the properties of its body.

use std::cmp::Reverse;

use prost_reflect::{FieldDescriptor, Value};
use tonic::Status;

use super::mask_paths::{Scope, quoted};
use super::masks::PATHS;
use super::message::invalid_body;
use super::request::too_large;
use super::routes::find_field;
use crate::json::parser::{Parser, Token};
use crate::json::read::Reader;
use crate::json::{Tables, Unknown, is_reserved_name, snake_case};
use crate::wire::{Content, OpenRecord, Records, take_delimited};

/// Returns true if the caller has sent a mask.
pub(super) fn has_paths(mask: &Value) -> bool {
    mask.as_message().is_some_and(|mask| mask.has_field_by_number(PATHS))
}

/// Refuses a body from which an empty mask would be derived, since that stands for all fields.
pub(super) fn check_derivable(
    mask: &FieldDescriptor,
    body: &FieldDescriptor,
    json: Option<Parser<'_>>,
) -> Result<(), Status> {
    if json.is_some_and(has_properties) && has_inner_paths(&Scope::of_field(body)) {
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
    mut json: Parser<'_>,
    limit: usize,
) -> Result<Vec<u8>, Status> {
    let mut paths = Paths { tables, retired: None, has_output_only: false, size: 0, limit };
    let found = paths.visit("", &Scope::of_field(body), &mut json)?;

    let mut encoded = Vec::new();
    let record = OpenRecord::of(mask, &mut encoded);
    let start = encoded.len();
    push_paths(&found.unwrap_or_default().0, &mut Vec::new(), &mut encoded);

    // An empty mask would stand for all fields.
    if encoded.len() == start {
        if let Some(retired) = paths.retired {
            Content::Delimited(retired.as_bytes()).push(PATHS, &mut encoded);
        } else if paths.has_output_only {
            let name = mask.json_name();
            return Err(invalid_body(format_args!(
                "it only has output-only fields, and `{name}` is empty"
            )));
        }
    }
    record.close(&mut encoded);
    Ok(encoded)
}

fn has_properties(mut json: Parser<'_>) -> bool {
    matches!(json.token(), Ok(Token::Object)) && matches!(json.next_name(), Ok(Some(_)))
}

/// Other values are replaced as a whole, like a map or an `Any`.
fn has_inner_paths(scope: &Scope) -> bool {
    matches!(scope, Scope::Fields(_) | Scope::Free)
}

struct Paths<'t> {
    tables: &'t Tables,
    /// The path of the first retired field, which isn't among the others.
    retired: Option<String>,
    has_output_only: bool,
    /// Each path repeats the names of its outer properties, so a small body can have a huge mask.
    size: usize,
    limit: usize,
}

impl Paths<'_> {
    /// Takes the next value, and returns its properties unless it's replaced as a whole.
    fn visit(
        &mut self,
        path: &str,
        scope: &Scope,
        json: &mut Parser<'_>,
    ) -> Result<Option<Properties>, Status> {
        self.size += path.len();
        if self.size > self.limit {
            return Err(too_large(self.limit));
        }
        if !has_properties(*json) || !has_inner_paths(scope) {
            json.skip()?;
            return Ok(None);
        }

        let inside =
            |name: &str| if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") };
        let mut properties = Properties::default();
        json.token()?;
        while let Some(name) = json.next_name()? {
            let Scope::Fields(message) = scope else {
                let key = quoted(&name);
                properties.push(&key, self.visit(&inside(&key), scope, json)?);
                continue;
            };

            let field = find_field(message, &name);
            if field.is_none() && is_reserved_name(message, &name) {
                self.retired.get_or_insert_with(|| inside(&snake_case(&name)));
                json.skip()?;
                continue;
            }
            // Skipping a misspelled name could leave an empty mask, which stands for all fields.
            let field =
                field.ok_or_else(|| invalid_body(format!("{}: unknown field", inside(&name))))?;
            if self.tables.guards.output_only.clears(message.full_name(), field.number()) {
                self.has_output_only = true;
                json.skip()?;
                continue;
            }
            // The reader skips a misspelled value of an enum, so its path in the mask would erase
            // the field.
            if field.kind().as_enum().is_some() {
                let reader = Reader::new(self.tables, Unknown::Reject, usize::MAX);
                let checked = reader.read_field(&field, &mut json.clone());
                checked.map_err(|error| invalid_body(format!("{}: {error}", inside(&name))))?;
            }
            let inner = self.visit(&inside(field.name()), &Scope::of_field(&field), json)?;
            properties.push(field.name(), inner);
        }
        Ok(Some(properties))
    }
}

/// An object's properties in one buffer, since a map would take many times the text of short keys.
///
/// Each name is followed by a record with the inner properties, or with a number where a path ends.
#[derive(Default)]
struct Properties(Vec<u8>);

impl Properties {
    fn push(&mut self, name: &str, inner: Option<Self>) {
        Content::Delimited(name.as_bytes()).push_bare(&mut self.0);
        match inner {
            Some(inner) => Content::Delimited(&inner.0).push(1, &mut self.0),
            None => Content::Varint(0).push(1, &mut self.0),
        }
    }
}

/// Appends a record for each path in the buffer of [`Properties`], sorted by name. `path` is their
/// common prefix.
fn push_paths(properties: &[u8], path: &mut Vec<u8>, out: &mut Vec<u8>) {
    let property_at = |start: usize| {
        let mut rest = Records(properties.get(start..)?);
        let name = take_delimited(&mut rest.0)?;
        let content = rest.take_numbered(1)?;
        Some((name, content, properties.len() - rest.0.len()))
    };
    let name_at = |start: usize| take_delimited(&mut properties.get(start..)?);

    let mut starts = Vec::new();
    let mut start = 0;
    while let Some((.., end)) = property_at(start) {
        starts.push(start);
        start = end;
    }
    // As in the message, the last of several properties with one name counts.
    starts.sort_unstable_by_key(|&start| (name_at(start), Reverse(start)));
    starts.dedup_by_key(|start| name_at(*start));

    let prefix = path.len();
    for (name, content, _) in starts.into_iter().filter_map(property_at) {
        path.extend_from_slice(name);
        if let Content::Delimited(inner) = content {
            path.push(b'.');
            push_paths(inner, path, out);
        } else {
            Content::Delimited(path).push(PATHS, out);
        }
        path.truncate(prefix);
    }
}
