//! The schemas with which a client reads the responses of older and newer servers.
//!
//! Between compatible versions of a proto, a field can appear or disappear, an enum can gain
//! values, and a 64-bit integer, which is written as a string, can become a 32-bit one.

use prost_reflect::{FieldDescriptor, Kind};
use serde_json::{Value, json};

use super::integers::Integers;

/// The value of a field that a response lacks, unless the field has presence.
pub(super) fn default(field: &FieldDescriptor) -> Option<Value> {
    Some(match field.kind() {
        _ if field.supports_presence() => return None,
        _ if field.is_map() => json!({}),
        _ if field.is_list() => json!([]),
        Kind::Enum(enumeration) if enumeration.full_name() == "google.protobuf.NullValue" => {
            return None;
        }
        Kind::Enum(enumeration) => enumeration.default_value().name().into(),
        Kind::String | Kind::Bytes => json!(""),
        Kind::Bool => json!(false),
        _ => json!(0),
    })
}

/// Returns true if a response has several JSON types for a field.
///
/// openapi-generator wraps such a union in a Java class, and assigning a `default` to that doesn't
/// compile. It ignores a `default` that stands next to an `anyOf`.
pub(super) fn is_union(field: &FieldDescriptor) -> bool {
    use Kind::{Enum, Fixed64, Int64, Sfixed64, Sint64, Uint64};
    !field.is_list()
        && matches!(field.kind(), Enum(_) | Int64 | Sint64 | Sfixed64 | Uint64 | Fixed64)
}

/// Every value that a server can write for an enum. `known` is the schema of the declared names.
pub(super) fn open_enumeration(known: &Value) -> Value {
    let name = json!({ "type": "string", "description": "A name that only the server has." });
    let about = "A value for which the server has no name.";
    let number = json!({ "type": "integer", "format": "int32", "description": about });
    json!({ "anyOf": [known, name, number] })
}

/// A 64-bit integer as a string or a number, in the notation that generators know from ASP.NET.
/// Returns `None` if the `allowed` values of its `range` have gaps.
pub(super) fn long_integer(range: &Integers, allowed: &Integers) -> Option<Value> {
    let mut schema = if allowed == range { json!({}) } else { allowed.number_schema() };
    if schema.get("not").is_some() {
        return None;
    }

    let (format, sign) = if range.contains(-1) { ("int64", "-?") } else { ("uint64", "") };
    schema["type"] = json!(["string", "integer"]);
    schema["format"] = format.into();
    schema["pattern"] = format!(r"^{sign}(?:0|[1-9]\d*)$").into();
    Some(schema)
}
