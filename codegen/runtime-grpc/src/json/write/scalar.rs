//! Writes the values that aren't messages: numbers, booleans, strings, bytes, enums and map keys.

use base64::Engine as _;
use base64::display::Base64Display;
use base64::engine::general_purpose::STANDARD;
use prost_reflect::{EnumDescriptor, Kind, Value};
use serde::ser::Error;
use serde::{Serialize, Serializer};

use super::Strings;
use crate::json::document::{IMPRECISE, checked_text};
use crate::json::wire::{Content, Malformed, Scalar};

/// A map key. Numbers sort by value, and are written as strings.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key<'w> {
    Text(&'w str),
    Number(i128),
}

impl<'w> Key<'w> {
    /// Decodes a key, which has its default value if there's no record.
    pub(super) fn new(content: Option<Content<'w>>, kind: &Kind) -> Result<Self, Malformed> {
        let Some(content) = content else {
            return Ok(match kind {
                Kind::String => Self::Text(""),
                Kind::Bool => Self::Text("false"),
                _ => Self::Number(0),
            });
        };
        match content.scalar(kind)? {
            Scalar::String(key) => Ok(Self::Text(key)),
            Scalar::Bool(key) => Ok(Self::Text(if key { "true" } else { "false" })),
            Scalar::I32(key) => Ok(Self::Number(key.into())),
            Scalar::I64(key) => Ok(Self::Number(key.into())),
            Scalar::U32(key) => Ok(Self::Number(key.into())),
            Scalar::U64(key) => Ok(Self::Number(key.into())),
            _ => Err(Malformed),
        }
    }
}

impl Serialize for Key<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Text(text) => serializer.serialize_str(text),
            Self::Number(number) => serializer.collect_str(number),
        }
    }
}

#[inline(always)]
pub(super) fn write_content<S: Serializer>(
    content: Content<'_>,
    kind: &Kind,
    strings: Strings,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    if let (Kind::String, Content::Delimited(text), Strings::Unchecked) = (kind, content, strings) {
        return serializer.serialize_bytes(text);
    }
    write_scalar(content.scalar(kind).map_err(Error::custom)?, kind, serializer)
}

pub(super) fn write_default<S: Serializer>(
    default: &Value,
    kind: &Kind,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let value = Scalar::from_value(default).ok_or_else(|| Error::custom(Malformed))?;
    write_scalar(value, kind, serializer)
}

/// Writes a whole number without `.0`, as Go does, since typed readers refuse that for an integer.
pub(super) fn write_untyped_number<S: Serializer>(
    number: f64,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    if !number.is_finite() {
        return Err(Error::custom("cannot serialize non-finite double in google.protobuf.Value"));
    }
    // As an integer, `-0.0` would lose its sign.
    if number.fract() != 0.0 || (number == 0.0 && number.is_sign_negative()) {
        return serializer.serialize_f64(number);
    }

    if number.abs() < IMPRECISE {
        #[expect(clippy::cast_possible_truncation, reason = "the number is whole, and fits")]
        let signed = number as i64;
        return match u64::try_from(signed) {
            Ok(unsigned) => serializer.serialize_u64(unsigned),
            Err(_) => serializer.serialize_i64(signed),
        };
    }

    // Like Go, `to_string` fills up the shortest digits with zeros.
    let digits = number.to_string();
    match (digits.parse(), digits.parse()) {
        (Ok(unsigned), _) => serializer.serialize_u64(unsigned),
        (_, Ok(signed)) => serializer.serialize_i64(signed),
        _ => serializer.serialize_f64(number),
    }
}

#[inline(always)]
fn write_scalar<S: Serializer>(
    value: Scalar<'_>,
    kind: &Kind,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match value {
        Scalar::Bool(value) => serializer.serialize_bool(value),
        Scalar::I32(value) => serializer.serialize_i32(value),
        Scalar::U32(value) => serializer.serialize_u32(value),
        Scalar::I64(value) => serializer.serialize_str(itoa::Buffer::new().format(value)),
        Scalar::U64(value) => serializer.serialize_str(itoa::Buffer::new().format(value)),
        Scalar::F32(value) if value.is_finite() => serializer.serialize_f32(value),
        Scalar::F64(value) if value.is_finite() => serializer.serialize_f64(value),
        Scalar::F32(value) => serializer.serialize_str(non_finite_name(f64::from(value))),
        Scalar::F64(value) => serializer.serialize_str(non_finite_name(value)),
        Scalar::String(text) => serializer.serialize_str(text),
        Scalar::Bytes(bytes) => write_base64(bytes, serializer),
        Scalar::EnumNumber(number) => write_enum(kind.as_enum(), number, serializer),
    }
}

/// `Base64Display` clears a buffer of 1 KiB, which takes longer than encoding an ID or a hash.
#[inline(never)]
fn write_base64<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
    /// The length of 64 bytes, such as a SHA-512 hash, in base64.
    const SHORT_LENGTH: usize = 88;
    let mut short = [0; SHORT_LENGTH];
    match STANDARD.encode_slice(bytes, &mut short) {
        Ok(length) => serializer.serialize_str(checked_text(&short[..length])),
        Err(_) => serializer.collect_str(&Base64Display::new(bytes, &STANDARD)),
    }
}

#[inline(never)]
fn write_enum<S: Serializer>(
    descriptor: Option<&EnumDescriptor>,
    number: i32,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    if descriptor.is_some_and(|descriptor| descriptor.full_name() == "google.protobuf.NullValue") {
        return serializer.serialize_unit();
    }
    // Of several aliases, the one that is declared first is written.
    let mut values =
        descriptor.into_iter().flat_map(|descriptor| &descriptor.enum_descriptor_proto().value);
    match values.find(|value| value.number() == number) {
        Some(value) => serializer.serialize_str(value.name()),
        None => serializer.serialize_i32(number),
    }
}

fn non_finite_name(value: f64) -> &'static str {
    match value {
        _ if value.is_nan() => "NaN",
        _ if value.is_sign_negative() => "-Infinity",
        _ => "Infinity",
    }
}
