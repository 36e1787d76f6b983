//! Refuses the parts of a request that would not reach the handler. A lenient server drops them.
//!
//! Those inside a body of JSON are found by its reader, and those of a mask in `masks`.

use std::collections::BTreeMap;

use prost_reflect::{FieldDescriptor, Kind};
use tonic::Status;

use super::mask_paths::Scope;
use super::merge::record_at;
use super::message::invalid_body;
use super::parameters::{Parameter, is_in_body, is_in_path, parameters};
use super::routes::{Route, fields_along};
use crate::json::Unknown;
use crate::json::parser::{Parser, Token};

/// Each parameter must have a field of its own, unless it is `ignored` or its field is retired.
pub(super) fn check_query(route: &Route, query: &str, ignored: &[String]) -> Result<(), Status> {
    let request = route.method.input();
    let mut by_numbers: BTreeMap<Vec<u32>, Parameter<'_>> = BTreeMap::new();
    for parameter in parameters(query) {
        let parameter = parameter?;
        let (path, _) = parameter.path_and_key();
        let reason = match fields_along(&request, path) {
            None if Scope::of_message(request.clone()).is_retired(path) => continue,
            None => "the request has no such field",
            Some(fields) if is_in_path(route, &fields) => "the path sets this field",
            Some(fields) if is_in_body(route, &fields) => "this field belongs in the body",
            Some(fields) => {
                fields.last().map_or(Ok(()), |field| check_value(route, field, &parameter))?;
                by_numbers.insert(fields.iter().map(FieldDescriptor::number).collect(), parameter);
                continue;
            }
        };
        if !ignored.iter().any(|name| *name == parameter.name) {
            return Err(parameter.refusal(reason));
        }
    }

    // Of `since` and `since.seconds`, the later one would replace the other.
    for ((outer, whole), (inner, part)) in by_numbers.iter().zip(by_numbers.iter().skip(1)) {
        if inner.starts_with(outer) {
            return Err(part.refusal(format_args!("`{}` sets this field too", whole.name)));
        }
    }
    Ok(())
}

/// The value of a `Struct` is JSON, which can repeat a name. That of a mask is checked as a whole,
/// so it cannot be given path by path.
fn check_value(
    route: &Route,
    field: &FieldDescriptor,
    parameter: &Parameter<'_>,
) -> Result<(), Status> {
    if field.parent_message().full_name() == "google.protobuf.FieldMask" {
        return Err(parameter.refusal("a mask is one parameter, with commas between its paths"));
    }

    let kind = match field.kind() {
        Kind::Message(entry) if field.is_map() => entry.map_entry_value_field().kind(),
        kind => kind,
    };
    let Kind::Message(message) = kind else { return Ok(()) };
    if !matches!(message.full_name(), "google.protobuf.Struct" | "google.protobuf.Value") {
        return Ok(());
    }
    let text = parameter.value()?;
    let checked = route.tables.read(message.full_name(), text.as_bytes(), Unknown::RejectLosses);
    checked.map(drop).map_err(|error| parameter.refusal(error))
}

/// The body may repeat a variable of the path, but not contradict it. Both are encoded.
pub(super) fn check_path(route: &Route, body: &[u8], parameters: &[u8]) -> Result<(), Status> {
    for (variable, fields) in route.template.variables.iter().zip(&route.path_fields) {
        if record_at(body, fields).is_some_and(|own| Some(own) != record_at(parameters, fields)) {
            let field = &variable.field;
            return Err(invalid_body(format_args!("`{field}` has another value in the path")));
        }
    }
    Ok(())
}

/// For a route without a body. Some clients always send one, so `{}` and `null` pass.
pub(super) fn check_unused_body(body: &[u8]) -> Result<(), Status> {
    const REASON: &str = "this route takes no body";

    if body.trim_ascii().is_empty() {
        return Ok(());
    }
    let mut json = Parser::new(body).map_err(|_| invalid_body(REASON))?;
    let is_empty = match json.token() {
        Ok(Token::Null) => true,
        Ok(Token::Object) => match json.next_name() {
            Ok(Some(name)) => return Err(invalid_body(format_args!("{name}: {REASON}"))),
            end => end.is_ok(),
        },
        _ => false,
    };
    if is_empty && json.remaining() == 0 { Ok(()) } else { Err(invalid_body(REASON)) }
}
