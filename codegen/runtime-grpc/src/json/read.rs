//! Converts JSON to messages. The recursion is as deep as the JSON, whose parser limits it.

use std::collections::{BTreeSet, HashMap};
use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use prost::Message as _;
use prost_reflect::{
    DynamicMessage, EnumDescriptor, FieldDescriptor, Kind, MapKey, MessageDescriptor,
    ReflectMessage as _, Value,
};
use serde_json::{Map, Number, Value as Json};

use super::{Form, packed_type};

/// The treatment of properties and names of enum values that the protos do not have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unknown {
    /// They are errors, as the specification requires by default.
    Reject,
    /// They are skipped.
    Ignore,
}

/// JSON that does not fit a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReadError {
    /// The properties and indexes that lead to the value, innermost first.
    path: Vec<String>,
    reason: String,
}

impl ReadError {
    fn new(reason: impl fmt::Display) -> Self {
        Self { path: Vec::new(), reason: reason.to_string() }
    }

    fn inside(mut self, step: impl fmt::Display) -> Self {
        self.path.push(step.to_string());
        self
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (depth, step) in self.path.iter().enumerate().rev() {
            write!(f, "{step}{}", if depth == 0 { ": " } else { "." })?;
        }
        f.write_str(&self.reason)
    }
}

impl std::error::Error for ReadError {}

/// Reads a message.
pub fn read_message(
    descriptor: &MessageDescriptor,
    json: &Json,
    unknown: Unknown,
) -> Result<DynamicMessage, ReadError> {
    match Form::of(descriptor) {
        Form::Fields => read_fields(descriptor, object(json)?.iter(), unknown),
        Form::Any => read_any(descriptor, object(json)?, unknown),
        Form::Special => {
            DynamicMessage::deserialize(descriptor.clone(), json).map_err(ReadError::new)
        }
        Form::Wrapper => {
            let mut wrapper = DynamicMessage::new(descriptor.clone());
            if let Some(field) = descriptor.get_field(1)
                && let Some(value) = read_single(&field.kind(), json, unknown)?
            {
                wrapper.set_field(&field, value);
            }
            Ok(wrapper)
        }
    }
}

/// Reads the value of a field. Returns `None` if the field stays unset.
pub fn read_field(
    field: &FieldDescriptor,
    json: &Json,
    unknown: Unknown,
) -> Result<Option<Value>, ReadError> {
    match field.kind() {
        Kind::Message(entry) if field.is_map() => read_map(&entry, json, unknown),
        kind if field.is_list() => read_list(&kind, json, unknown),
        kind => read_optional(&kind, json, unknown),
    }
}

/// The number for the name or number of a value. Numbers need not be declared.
pub(super) fn enum_number(descriptor: &EnumDescriptor, json: &Json) -> Option<i32> {
    match json {
        Json::String(name) => descriptor.get_value_by_name(name).map(|value| value.number()),
        Json::Null if descriptor.full_name() == "google.protobuf.NullValue" => Some(0),
        other => integer(other),
    }
}

fn object(json: &Json) -> Result<&Map<String, Json>, ReadError> {
    json.as_object().ok_or_else(|| ReadError::new("expected an object"))
}

fn read_fields<'j>(
    descriptor: &MessageDescriptor,
    properties: impl Iterator<Item = (&'j String, &'j Json)>,
    unknown: Unknown,
) -> Result<DynamicMessage, ReadError> {
    let mut message = DynamicMessage::new(descriptor.clone());
    let mut seen = BTreeSet::new();
    for (name, json) in properties {
        let result = match descriptor
            .get_field_by_json_name(name)
            .or_else(|| descriptor.get_field_by_name(name))
        {
            Some(field) if seen.insert(field.number()) => {
                set_field(&mut message, &field, json, unknown)
            }
            Some(_) => Err(ReadError::new("the field is given under both of its names")),
            None => set_extension(&mut message, name, json, unknown),
        };
        result.map_err(|error| error.inside(name))?;
    }
    Ok(message)
}

fn set_field(
    message: &mut DynamicMessage,
    field: &FieldDescriptor,
    json: &Json,
    unknown: Unknown,
) -> Result<(), ReadError> {
    let Some(value) = read_field(field, json, unknown)? else { return Ok(()) };
    if let Some(oneof) = field.containing_oneof()
        && oneof.fields().any(|other| message.has_field(&other))
    {
        return Err(ReadError::new(format_args!(
            "another field of `{}` is set already",
            oneof.name()
        )));
    }
    message.set_field(field, value);
    Ok(())
}

fn set_extension(
    message: &mut DynamicMessage,
    name: &str,
    json: &Json,
    unknown: Unknown,
) -> Result<(), ReadError> {
    let Some(extension) = message.descriptor().get_extension_by_json_name(name) else {
        return if unknown == Unknown::Ignore {
            Ok(())
        } else {
            Err(ReadError::new("unknown field"))
        };
    };
    let read = if extension.is_list() { read_list } else { read_optional };
    if let Some(value) = read(&extension.kind(), json, unknown)? {
        message.set_extension(&extension, value);
    }
    Ok(())
}

fn read_any(
    descriptor: &MessageDescriptor,
    properties: &Map<String, Json>,
    unknown: Unknown,
) -> Result<DynamicMessage, ReadError> {
    let mut any = DynamicMessage::new(descriptor.clone());
    let type_url = match properties.get("@type") {
        Some(Json::String(type_url)) => type_url,
        None if properties.is_empty() || unknown == Unknown::Ignore => return Ok(any),
        _ => return Err(ReadError::new("expected a string").inside("@type")),
    };
    let packed = packed_type(descriptor, type_url)
        .ok_or_else(|| ReadError::new("unknown type").inside("@type"))?;
    // Go writes `Empty` in the property `value`, and other languages write no property.
    let is_empty_in_value =
        packed.full_name() == "google.protobuf.Empty" && properties.contains_key("value");
    let mut others = properties.iter().filter(|(name, _)| *name != "@type");
    let message = if Form::of(&packed) == Form::Fields && !is_empty_in_value {
        read_fields(&packed, others, unknown)?
    } else if let Some((name, _)) =
        others.find(|(name, _)| *name != "value" && unknown == Unknown::Reject)
    {
        return Err(ReadError::new("unknown field").inside(name));
    } else {
        let json = properties
            .get("value")
            .ok_or_else(|| ReadError::new("expected the property `value`"))?;
        read_message(&packed, json, unknown).map_err(|error| error.inside("value"))?
    };
    any.set_field_by_number(1, Value::String(type_url.clone()));
    any.set_field_by_number(2, Value::Bytes(message.encode_to_vec().into()));
    Ok(any)
}

fn read_list(kind: &Kind, json: &Json, unknown: Unknown) -> Result<Option<Value>, ReadError> {
    if json.is_null() {
        return Ok(None);
    }
    let items = json.as_array().ok_or_else(|| ReadError::new("expected an array"))?;
    let mut values = Vec::with_capacity(items.len());
    for (index, item) in items.iter().enumerate() {
        values.extend(read_single(kind, item, unknown).map_err(|error| error.inside(index))?);
    }
    Ok(Some(Value::List(values)))
}

fn read_map(
    entry: &MessageDescriptor,
    json: &Json,
    unknown: Unknown,
) -> Result<Option<Value>, ReadError> {
    if json.is_null() {
        return Ok(None);
    }
    let key_kind = entry.map_entry_key_field().kind();
    let value_kind = entry.map_entry_value_field().kind();
    let mut values = HashMap::new();
    for (name, item) in object(json)? {
        let key =
            map_key(&key_kind, name).ok_or_else(|| ReadError::new("invalid key").inside(name))?;
        let value = read_single(&value_kind, item, unknown).map_err(|error| error.inside(name))?;
        if value.and_then(|value| values.insert(key, value)).is_some() {
            return Err(ReadError::new("the key is given twice").inside(name));
        }
    }
    Ok(Some(Value::Map(values)))
}

fn map_key(kind: &Kind, text: &str) -> Option<MapKey> {
    Some(match MapKey::default_value(kind) {
        MapKey::Bool(_) => MapKey::Bool(text.parse().ok()?),
        MapKey::I32(_) => MapKey::I32(text.parse().ok()?),
        MapKey::I64(_) => MapKey::I64(text.parse().ok()?),
        MapKey::U32(_) => MapKey::U32(text.parse().ok()?),
        MapKey::U64(_) => MapKey::U64(text.parse().ok()?),
        MapKey::String(_) => MapKey::String(text.to_owned()),
    })
}

/// `null` leaves a field unset, except for the two types that have it as a value.
fn read_optional(kind: &Kind, json: &Json, unknown: Unknown) -> Result<Option<Value>, ReadError> {
    let has_null = || match kind {
        Kind::Message(message) => message.full_name() == "google.protobuf.Value",
        Kind::Enum(enumeration) => enumeration.full_name() == "google.protobuf.NullValue",
        _ => false,
    };
    if json.is_null() && !has_null() { Ok(None) } else { read_single(kind, json, unknown) }
}

/// Returns `None` for the name of an enum value that is ignored.
fn read_single(kind: &Kind, json: &Json, unknown: Unknown) -> Result<Option<Value>, ReadError> {
    let (value, expected) = match kind {
        Kind::Message(message) => {
            return read_message(message, json, unknown).map(Value::Message).map(Some);
        }
        Kind::Enum(enumeration) => match enum_number(enumeration, json) {
            None if json.is_string() && unknown == Unknown::Ignore => return Ok(None),
            number => (number.map(Value::EnumNumber), "a value of the enum"),
        },
        Kind::Double => {
            (float(json, f64::is_finite).map(Value::F64), "a 64-bit floating-point number")
        }
        Kind::Float => {
            (float(json, f32::is_finite).map(Value::F32), "a 32-bit floating-point number")
        }
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => {
            (integer(json).map(Value::I32), "a 32-bit integer")
        }
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => {
            (integer(json).map(Value::I64), "a 64-bit integer")
        }
        Kind::Uint32 | Kind::Fixed32 => {
            (integer(json).map(Value::U32), "an unsigned 32-bit integer")
        }
        Kind::Uint64 | Kind::Fixed64 => {
            (integer(json).map(Value::U64), "an unsigned 64-bit integer")
        }
        Kind::Bool => (json.as_bool().map(Value::Bool), "a boolean"),
        Kind::String => (json.as_str().map(|text| Value::String(text.to_owned())), "a string"),
        Kind::Bytes => (
            json.as_str().and_then(decode_base64).map(|bytes| Value::Bytes(bytes.into())),
            "Base64",
        ),
    };
    value.map(Some).ok_or_else(|| ReadError::new(format_args!("expected {expected}")))
}

/// A number, with or without quotes.
fn number(json: &Json) -> Option<Number> {
    match json {
        Json::Number(number) => Some(number.clone()),
        Json::String(text) => text.parse().ok(),
        _ => None,
    }
}

fn integer<T: TryFrom<i128>>(json: &Json) -> Option<T> {
    let number = number(json)?;
    let exact = number.as_i64().map(i128::from).or_else(|| number.as_u64().map(i128::from));
    // `1e3` and `1.0` are integers too. Rust prints them as `1000` and `1`.
    let from_float = || {
        let printed = number.as_f64()?.to_string();
        let is_rounded = json
            .as_str()
            .is_some_and(|text| significant_digits(text) != significant_digits(&printed));
        if is_rounded { None } else { printed.parse().ok() }
    };
    T::try_from(exact.or_else(from_float)?).ok()
}

fn significant_digits(number: &str) -> String {
    let mantissa = number.chars().take_while(|character| !matches!(character, 'e' | 'E'));
    mantissa.filter(char::is_ascii_digit).collect::<String>().trim_matches('0').to_owned()
}

/// Parses the digits, because a conversion of `f64` to `f32` would round twice.
fn float<T: FromStr + Copy>(json: &Json, is_finite: fn(T) -> bool) -> Option<T> {
    match json.as_str() {
        Some(name @ ("NaN" | "Infinity" | "-Infinity")) => name.parse().ok(),
        _ => number(json)?.to_string().parse().ok().filter(|value| is_finite(*value)),
    }
}

/// Accepts both alphabets, with or without padding.
fn decode_base64(text: &str) -> Option<Vec<u8>> {
    const LENIENT: GeneralPurposeConfig = GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent);
    const STANDARD: GeneralPurpose = GeneralPurpose::new(&base64::alphabet::STANDARD, LENIENT);
    const URL_SAFE: GeneralPurpose = GeneralPurpose::new(&base64::alphabet::URL_SAFE, LENIENT);
    STANDARD.decode(text).or_else(|_| URL_SAFE.decode(text)).ok()
}
