//! Reads the values that are no messages: numbers, booleans, strings, bytes and enums.

use std::str::FromStr;

use base64::Engine as _;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use prost_reflect::{EnumDescriptor, Kind, MapKey, Value};
use serde_json::Number;

use super::{ReadError, Unknown};
use crate::json::document::Json;

/// Returns `None` for the name of an enum value that is ignored.
pub(super) fn read_scalar(
    kind: &Kind,
    json: &Json<'_>,
    unknown: Unknown,
) -> Result<Option<Value>, ReadError> {
    let (value, expected) = match kind {
        Kind::Message(_) => (None, "a message"),
        Kind::Enum(enumeration) => match enum_number(enumeration, json) {
            None if json.as_str().is_some() && unknown == Unknown::Ignore => return Ok(None),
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
        Kind::Bool => (boolean(json).map(Value::Bool), "a boolean"),
        Kind::String => (json.as_str().map(|text| Value::String(text.to_owned())), "a string"),
        Kind::Bytes => (
            json.as_str().and_then(decode_base64).map(|bytes| Value::Bytes(bytes.into())),
            "Base64",
        ),
    };
    value.map(Some).ok_or_else(|| ReadError::new(format_args!("expected {expected}")))
}

/// The number for the name or number of a value. Numbers need not be declared.
pub(crate) fn enum_number(descriptor: &EnumDescriptor, json: &Json<'_>) -> Option<i32> {
    match json {
        Json::String(name) => descriptor.get_value_by_name(name).map(|value| value.number()),
        Json::Null if descriptor.full_name() == "google.protobuf.NullValue" => Some(0),
        other => integer(other),
    }
}

pub(super) fn map_key(kind: &Kind, text: &str) -> Option<MapKey> {
    Some(match MapKey::default_value(kind) {
        MapKey::Bool(_) => MapKey::Bool(text.parse().ok()?),
        MapKey::I32(_) => MapKey::I32(text.parse().ok()?),
        MapKey::I64(_) => MapKey::I64(text.parse().ok()?),
        MapKey::U32(_) => MapKey::U32(text.parse().ok()?),
        MapKey::U64(_) => MapKey::U64(text.parse().ok()?),
        MapKey::String(_) => MapKey::String(text.to_owned()),
    })
}

fn boolean(json: &Json<'_>) -> Option<bool> {
    if let Json::Bool(value) = json { Some(*value) } else { None }
}

/// A number, with or without quotes.
fn number(json: &Json<'_>) -> Option<Number> {
    match json {
        Json::Number(number) => Some(number.clone()),
        Json::String(text) => text.parse().ok(),
        _ => None,
    }
}

fn integer<T: TryFrom<i128>>(json: &Json<'_>) -> Option<T> {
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
fn float<T: FromStr + Copy>(json: &Json<'_>, is_finite: fn(T) -> bool) -> Option<T> {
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
