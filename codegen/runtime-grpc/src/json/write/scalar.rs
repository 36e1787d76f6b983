//! Writes the values that aren't messages: numbers, booleans, strings, bytes, enums and map keys.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use counterpart_core::json_text::strings::push_value;
use serde::Serialize;

use crate::json::fields::Scalar;
use crate::json::table::Field;

#[cfg_attr(not(debug_assertions), inline(always))]
pub(super) fn push_scalar(field: &Field, value: Scalar<'_>, out: &mut Vec<u8>) {
    match value {
        Scalar::String(text) => push_value(out, text),
        Scalar::Bytes(bytes) => push_base64(bytes, out),
        Scalar::Bool(value) => push_number(value, out),
        Scalar::Short(value) => push_number(value, out),
        Scalar::I64(value) => push_quoted(value, out),
        Scalar::U64(value) => push_quoted(value, out),
        Scalar::F32(value) if value.is_finite() => push_number(value, out),
        Scalar::F64(value) if value.is_finite() => push_number(value, out),
        Scalar::F32(value) => push_non_finite(value.into(), out),
        Scalar::F64(value) => push_non_finite(value, out),
        Scalar::EnumNumber(number) => push_enum(field, number, out),
    }
}

/// Writes a map key, which is always a string.
#[inline(always)]
pub(super) fn push_key(field: &Field, key: Scalar<'_>, out: &mut Vec<u8>) {
    match key {
        Scalar::Bool(key) => push_quoted(key, out),
        Scalar::Short(key) => push_quoted(key, out),
        _ => push_scalar(field, key, out),
    }
}

/// Returns a map key for the path in an error.
pub(crate) fn key_text(field: &Field, key: Scalar<'_>) -> String {
    let mut quoted = Vec::new();
    push_key(field, key, &mut quoted);
    serde_json::from_slice(&quoted).unwrap_or_default()
}

/// Writes a number or a boolean as serde_json does.
pub(crate) fn push_number(value: impl Serialize, out: &mut Vec<u8>) {
    serde_json::to_writer(out, &value).expect("a vector takes any number");
}

fn push_quoted(value: impl Serialize, out: &mut Vec<u8>) {
    out.push(b'"');
    push_number(value, out);
    out.push(b'"');
}

fn push_base64(bytes: &[u8], out: &mut Vec<u8>) {
    let start = out.len() + 1;
    let end = start + bytes.len().div_ceil(3) * 4;
    out.resize(end + 1, b'"');
    STANDARD.encode_slice(bytes, &mut out[start..end]).expect("the padded length fits");
}

fn push_enum(field: &Field, number: i32, out: &mut Vec<u8>) {
    // Of several aliases, the one that is declared first is written.
    match field.values.iter().find(|(other, _)| *other == number) {
        _ if field.has_null => out.extend_from_slice(b"null"),
        Some((_, name)) => push_value(out, name.as_bytes()),
        None => push_number(number, out),
    }
}

fn push_non_finite(value: f64, out: &mut Vec<u8>) {
    let name = match value {
        _ if value.is_nan() => "NaN",
        _ if value.is_sign_negative() => "-Infinity",
        _ => "Infinity",
    };
    push_value(out, name.as_bytes());
}
