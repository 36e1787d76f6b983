//! Derives the update mask of a `PATCH` request from the properties of its body.

use std::collections::BTreeMap;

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
use crate::wire::{Content, OpenRecord};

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
    let Paths { retired, has_output_only, .. } = paths;
    if has_output_only && found.is_empty() && retired.is_none() {
        let name = mask.json_name();
        return Err(invalid_body(format_args!(
            "it only has output-only fields, and `{name}` is empty"
        )));
    }

    let mut encoded = Vec::new();
    let record = OpenRecord::of(mask, &mut encoded);
    encoded.extend_from_slice(&found);
    // An empty mask would stand for all fields.
    if let Some(retired) = retired.filter(|_| found.is_empty()) {
        Content::Delimited(retired.as_bytes()).push(PATHS, &mut encoded);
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
    /// Takes the next value, and returns the records of its paths, sorted by name.
    fn visit(
        &mut self,
        path: &str,
        scope: &Scope,
        json: &mut Parser<'_>,
    ) -> Result<Vec<u8>, Status> {
        self.size += path.len();
        if self.size > self.limit {
            return Err(too_large(self.limit));
        }
        if !has_properties(*json) || !has_inner_paths(scope) {
            json.skip()?;
            let mut record = Vec::new();
            if !path.is_empty() {
                Content::Delimited(path.as_bytes()).push(PATHS, &mut record);
            }
            return Ok(record);
        }

        let inside =
            |name: &str| if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") };
        // As in the message, the last of several properties with one name counts.
        let mut by_name = BTreeMap::new();
        json.token()?;
        while let Some(name) = json.next_name()? {
            let Scope::Fields(message) = scope else {
                let key = quoted(&name).into_owned();
                let records = self.visit(&inside(&key), scope, json)?;
                by_name.insert(key, records);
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
            let records = self.visit(&inside(field.name()), &Scope::of_field(&field), json)?;
            by_name.insert(field.name().to_owned(), records);
        }
        Ok(by_name.into_values().flatten().collect())
    }
}
