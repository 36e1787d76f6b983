//! Sets the fields that the path and the query of a request name.

use std::borrow::Cow;
use std::collections::HashSet;
use std::fmt::Display;
use std::time::Duration;

use counterpart_core::formats::go_duration;
use prost_reflect::{
    DynamicMessage, FieldDescriptor, Kind, MessageDescriptor, OneofDescriptor, Value,
};
use serde_json::Value as Json;
use tonic::Status;

use super::masks::{MaskReader, PATHS};
use super::merge::occupied_oneof;
use super::message::{invalid, nested_too_deeply};
use super::routes::{Matched, Part, Route, fields_along, single_message};
use crate::json::read::{REPEATED, read_field};
use crate::json::{MAX_DEPTH, Tables, snake_case};

/// The place of a text in a URL.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Segment,
    /// `%2F` stays, so that the handler can tell it from the slash between two segments.
    Segments,
    /// `+` is a space.
    Query,
}

pub(super) struct Query<'q> {
    pub(super) text: &'q str,
    pub(super) masks: Option<MaskReader>,
}

/// The text for a field.
struct Input<'t> {
    text: &'t str,
    /// The key, if the field is a map.
    key: Option<&'t str>,
    masks: Option<&'t MaskReader>,
    tables: &'t Tables,
}

/// A name and a value in a query.
pub(super) struct Parameter<'q> {
    pub(super) name: Cow<'q, str>,
    encoded_name: &'q str,
    encoded_value: &'q str,
}

impl Parameter<'_> {
    /// `book.labels[color]` has the path `book.labels`, and the key `color`.
    pub(super) fn path_and_key(&self) -> (&str, Option<&str>) {
        match self.name.strip_suffix(']').and_then(|name| name.split_once('[')) {
            Some((path, key)) => (path, Some(key)),
            None => (&self.name, None),
        }
    }

    pub(super) fn value(&self) -> Result<Cow<'_, str>, Status> {
        decode(self.encoded_value, Place::Query).map_err(|reason| self.refusal(reason))
    }

    pub(super) fn refusal(&self, reason: impl Display) -> Status {
        invalid_parameter(self.encoded_name, reason)
    }
}

pub(super) fn parameters(query: &str) -> impl Iterator<Item = Result<Parameter<'_>, Status>> {
    query.split('&').filter(|pair| !pair.is_empty()).map(|pair| {
        let (encoded_name, encoded_value) = pair.split_once('=').unwrap_or((pair, ""));
        let name = decode(encoded_name, Place::Query);
        let name = name.map_err(|reason| invalid_parameter(encoded_name, reason))?;
        Ok(Parameter { name, encoded_name, encoded_value })
    })
}

/// `body` has the encoded fields that the body sets, which are not in `message`.
pub(super) fn apply_path(
    matched: &Matched,
    body: &[u8],
    message: &mut DynamicMessage,
) -> Result<(), Status> {
    let Route { template, path_fields, tables, .. } = &*matched.route;
    for ((variable, fields), text) in
        template.variables.iter().zip(path_fields).zip(&matched.variables)
    {
        let place =
            if template.has_several_segments(variable) { Place::Segments } else { Place::Segment };
        let result = decode(text, place).and_then(|text| {
            check_oneofs(body, fields)?;
            set(message, fields, &Input { text: &text, key: None, masks: None, tables })
        });
        result.map_err(|reason| {
            invalid(format!("invalid path parameter `{}`: {reason}", variable.field))
        })?;
    }
    Ok(())
}

/// Parameters that name no field, or one of the path or the body, are skipped here.
pub(super) fn apply_query(
    route: &Route,
    query: &Query<'_>,
    body: &[u8],
    message: &mut DynamicMessage,
) -> Result<(), Status> {
    if query.text.is_empty() || matches!(route.body, Some(Part::Whole)) {
        return Ok(());
    }
    let request = route.method.input();
    // Only a single record can be in a `oneof`, and a long list would be searched for each pair.
    let is_single =
        matches!(&route.body, Some(Part::Field(field)) if !field.is_list() && !field.is_map());
    let body = if is_single { body } else { &[] };
    let mut seen = HashSet::new();
    for parameter in parameters(query.text) {
        let parameter = parameter?;
        let refusal = |reason: String| parameter.refusal(reason);
        let (path, key) = parameter.path_and_key();
        let is_free = |fields: &Vec<_>| !is_in_body(route, fields) && !is_in_path(route, fields);
        let Some(fields) = fields_along(&request, path).filter(is_free) else { continue };
        if fields.len() > MAX_DEPTH {
            return Err(nested_too_deeply());
        }
        let numbers: Vec<u32> = fields.iter().map(FieldDescriptor::number).collect();
        let is_collection = fields.last().is_some_and(|field| field.is_list() || field.is_map());
        if !is_collection && !seen.insert(numbers) {
            return Err(parameter.refusal(REPEATED));
        }
        let text = parameter.value()?;
        check_oneofs(body, &fields).map_err(refusal)?;
        let input = Input { text: &text, key, masks: query.masks.as_ref(), tables: &route.tables };
        set(message, &fields, &input).map_err(refusal)?;
    }
    Ok(())
}

pub(super) fn is_in_body(route: &Route, fields: &[FieldDescriptor]) -> bool {
    match &route.body {
        None => false,
        Some(Part::Whole) => true,
        Some(Part::Field(body)) => fields.first() == Some(body),
    }
}

pub(super) fn is_in_path(route: &Route, fields: &[FieldDescriptor]) -> bool {
    route.path_fields.iter().any(|bound| fields.starts_with(bound) || bound.starts_with(fields))
}

fn invalid_parameter(name: &str, reason: impl Display) -> Status {
    invalid(format!("invalid query parameter `{name}`: {reason}"))
}

fn check_oneofs(body: &[u8], fields: &[FieldDescriptor]) -> Result<(), String> {
    occupied_oneof(body, fields).map_or(Ok(()), |oneof| Err(another_is_set(&oneof)))
}

fn another_is_set(oneof: &OneofDescriptor) -> String {
    format!("another field of `{}` is set", oneof.name())
}

/// Sets the last of the fields. A list or a map gets one more value.
fn set(
    message: &mut DynamicMessage,
    fields: &[FieldDescriptor],
    input: &Input<'_>,
) -> Result<(), String> {
    let Some((field, inner)) = fields.split_first() else { return Ok(()) };
    if let Some(oneof) = field.containing_oneof()
        && oneof.fields().any(|other| other != *field && message.has_field(&other))
    {
        return Err(another_is_set(&oneof));
    }
    if !inner.is_empty() {
        return message
            .get_field_mut(field)
            .as_message_mut()
            .map_or(Ok(()), |nested| set(nested, inner, input));
    }
    let Some(value) = parse(field, input)? else { return Ok(()) };
    match (message.get_field_mut(field), value) {
        (Value::List(items), Value::List(more)) => items.extend(more),
        // The keys are compared as values, since `1` and `01` are the same number.
        (Value::Map(entries), Value::Map(more))
            if more.keys().any(|key| entries.contains_key(key)) =>
        {
            return Err(REPEATED.to_owned());
        }
        (Value::Map(entries), Value::Map(more)) => entries.extend(more),
        (place, value) => *place = value,
    }
    Ok(())
}

fn parse(field: &FieldDescriptor, input: &Input<'_>) -> Result<Option<Value>, String> {
    let Input { text, key, .. } = *input;
    let mask =
        single_message(field).filter(|message| message.full_name() == "google.protobuf.FieldMask");
    let json = match (field.kind(), key, mask) {
        (Kind::Message(entry), Some(key), _) if field.is_map() => {
            let value = to_json(&entry.map_entry_value_field().kind(), text)?;
            Json::Object(std::iter::once((key.to_owned(), value)).collect())
        }
        (_, Some(_), _) => return Err("only a map has keys".to_owned()),
        _ if field.is_map() => return Err("a map needs a key in brackets".to_owned()),
        (_, _, Some(mask)) => return field_mask(field, mask, input).map(Some),
        (kind, ..) if field.is_list() => Json::Array(vec![to_json(&kind, text)?]),
        (kind, ..) => to_json(&kind, text)?,
    };
    read_field(input.tables, field, &json.to_string()).map_err(|error| error.to_string())
}

/// Most values have the text that they have as a string in ProtoJSON.
fn to_json(kind: &Kind, text: &str) -> Result<Json, String> {
    let well_known =
        kind.as_message().and_then(|message| message.full_name().strip_prefix("google.protobuf."));
    match (kind, well_known) {
        (Kind::Bool, _) | (_, Some("BoolValue")) => match text {
            "true" | "True" | "TRUE" | "t" | "T" | "1" => Ok(Json::Bool(true)),
            "false" | "False" | "FALSE" | "f" | "F" | "0" => Ok(Json::Bool(false)),
            _ => Err("expected `true` or `false`".to_owned()),
        },
        (Kind::Enum(enumeration), _) => {
            let numbered = text.parse().ok().and_then(|number| enumeration.get_value(number));
            let value = enumeration.get_value_by_name(text).or(numbered);
            let value = value.ok_or_else(|| {
                format!("expected a value of `{}`, found `{text}`", enumeration.name())
            })?;
            Ok(value.number().into())
        }
        (_, Some("Struct" | "Value")) => {
            serde_json::from_str(text).map_err(|error| error.to_string())
        }
        // grpc-gateway also takes `5m`. ProtoJSON has only seconds, but a wider range.
        (_, Some("Duration")) => Ok(go_duration::nanoseconds(text).map_or(text.into(), seconds)),
        _ => Ok(text.into()),
    }
}

fn seconds(nanoseconds: i64) -> Json {
    let sign = if nanoseconds < 0 { "-" } else { "" };
    let length = Duration::from_nanos(nanoseconds.unsigned_abs());
    format!("{sign}{}.{:09}s", length.as_secs(), length.subsec_nanos()).into()
}

/// Accepts the names of JSON, which ProtoJSON requires, and those of the proto, which grpc-gateway
/// requires.
fn field_mask(
    field: &FieldDescriptor,
    descriptor: MessageDescriptor,
    input: &Input<'_>,
) -> Result<Value, String> {
    let paths = match input.masks.and_then(|masks| masks.read(field, input.text)) {
        Some(paths) => paths.map(|path| path.map(Value::String)).collect::<Result<_, _>>()?,
        None => input.text.split_terminator(',').map(snake_case).map(Value::String).collect(),
    };
    let mut mask = DynamicMessage::new(descriptor);
    mask.set_field_by_number(PATHS, Value::List(paths));
    Ok(Value::Message(mask))
}

fn decode(text: &str, place: Place) -> Result<Cow<'_, str>, String> {
    if !text.contains(['%', '+']) {
        return Ok(Cow::Borrowed(text));
    }
    let digit = |byte: u8| char::from(byte).to_digit(16).and_then(|digit| u8::try_from(digit).ok());
    let mut bytes = text.bytes();
    let mut decoded = Vec::with_capacity(text.len());
    while let Some(byte) = bytes.next() {
        match byte {
            b'+' if place == Place::Query => decoded.push(b' '),
            b'%' => {
                let digits = bytes.next().and_then(digit).zip(bytes.next().and_then(digit));
                let (high, low) = digits.ok_or("`%` must be followed by two hexadecimal digits")?;
                match high * 16 + low {
                    b'/' if place == Place::Segments => decoded.extend_from_slice(b"%2F"),
                    escaped => decoded.push(escaped),
                }
            }
            _ => decoded.push(byte),
        }
    }
    String::from_utf8(decoded).map(Cow::Owned).map_err(|_| "it is not UTF-8".to_owned())
}
