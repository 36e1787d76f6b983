//! Repairs a property or item whose Rust type can't hold what the server sends, by making it a
//! union of the declared schema and the observed type.
//!
//! ```yaml
//! meta: { readOnly: true, type: string }                                  # before
//! meta: { readOnly: true, anyOf: [{ type: string }, { type: object }] }   # after
//! ```

use std::net::{Ipv4Addr, Ipv6Addr};

use counterpart::{Base64, Date, DateTime, Decimal, Decode, Time, Uuid, decode_tolerantly};
use counterpart_core::formats::Format;
use counterpart_document::load::Node;
use counterpart_model::Literal;
use counterpart_openapi::{literal, path_string};
use itertools::Itertools;
use serde_json::Value;

use super::action::{Actions, object, text};
use super::keywords::{allows_type_of, flatten, is_union, refuses_type_of, types};
use super::schemas::Repair;
use super::source::{Dialect, Source, items};
use super::walk::Position;

/// Stands among the names of types for an array whose items have the declared schema.
pub(super) const LIST: &str = "array of the declared object";

/// The keywords that describe a property and not its values, so they stay next to the union.
const ANNOTATIONS: &[&str] = &[
    "default",
    "deprecated",
    "description",
    "example",
    "examples",
    "nullable",
    "readOnly",
    "title",
    "writeOnly",
    "x-nullable",
    "xml",
];

/// Returns true if a schema's Rust type has room for a value, whatever the limits and contents.
pub(super) fn holds<'w>(source: &Source<'w>, schema: Node<'w>, value: &Value) -> bool {
    let parts = flatten(source, &[schema], Some(value));
    let has_format = parts.iter().any(|part| is_union(*part))
        || parts.iter().all(|part| fits_format(*part, value));
    has_format
        && parts
            .iter()
            .all(|part| fits_type(*part, value) && !refuses_type_of(source, *part, value))
}

/// The keyword that lists a union's variants, if the schema says nothing else about its values, so
/// that an action can append another.
fn variant_list(schema: Node<'_>) -> Option<&str> {
    let mut keywords = schema.members().filter(|keyword| !ANNOTATIONS.contains(&keyword.name));
    let only = keywords.next().filter(|_| keywords.next().is_none())?;
    matches!(only.name, "anyOf" | "oneOf").then_some(only.name)
}

/// Adds a variant for each of these names of types.
pub(super) fn widen(repair: &Repair<'_, '_>, names: &[&str], actions: &mut Actions) {
    let Repair { source, usage, schema, difference } = *repair;
    let is_body =
        schema.key() == Some("schema") && schema.parent().and_then(Node::key) != Some("properties");
    if is_body {
        return repair.omit("a union would also accept an error message", actions);
    }
    if usage.is_referenced(schema) {
        return repair.omit("other schemas refer to it", actions);
    }
    if usage.sent_as_text.contains(&schema) {
        return repair.omit("requests would encode it differently in forms or parameters", actions);
    }

    let keywords = schema.members().filter(|keyword| !ANNOTATIONS.contains(&keyword.name));
    let keywords: Vec<_> = keywords.map(|keyword| (keyword.name, literal(keyword.value))).collect();
    let declared = object(keywords.clone());
    // In `oneOf`, an integer would match both `integer` and a new `number`.
    let list = variant_list(schema).filter(|list| *list == "anyOf" || !names.contains(&"number"));
    let is_extended = list.is_some();

    let mut update = Vec::new();
    let mut variants = if is_extended { Vec::new() } else { vec![declared.clone()] };
    let array = |items| object([("type", text("array")), ("items", items)]);
    for name in names {
        match (*name, source.dialect) {
            (LIST, _) => variants.push(array(declared.clone())),
            ("array", _) if names.contains(&LIST) => {}
            ("array", _) => variants.push(array(object([]))),
            ("null", _) if is_extended => {}
            ("null", Dialect::Swagger) => update.push(("x-nullable", Literal::Boolean(true))),
            ("null", Dialect::V3_0) => update.push(("nullable", Literal::Boolean(true))),
            _ => variants.push(object([("type", text(name))])),
        }
    }
    update.push((list.unwrap_or("anyOf"), Literal::Array(variants)));
    actions.has_union = true;

    // Within a variant, this would have no effect, and requests would need the property.
    let is_read_only = flatten(source, &[schema], None).iter().any(|one| one.is_true("readOnly"));
    if is_read_only && !schema.is_true("readOnly") {
        update.push(("readOnly", Literal::Boolean(true)));
    }

    if is_extended {
        return actions.update(schema, difference, object(update));
    }
    let names = keywords.iter().map(|(name, _)| path_string(name)).join(",");
    let target = format!("{}[{names}]", actions.path(schema));
    actions.remove(&target, "The next action moves these keywords into a union");
    actions.update(schema, difference, object(update));
    actions.note_moved(schema);
}

/// Without `type`, generated code still has a struct for `properties` and an enum for `enum`.
fn fits_type(schema: Node<'_>, value: &Value) -> bool {
    let values = items(schema, "enum");
    let has_strings = !values.is_empty() && values.iter().all(|one| one.as_str().is_some());
    match schema.get("type") {
        Some(_) => allows_type_of(schema, value),
        None if has_strings => value.is_string(),
        None => schema.get("properties").is_none() || value.is_object(),
    }
}

/// Returns false if a format selects a Rust type that can't hold a string or an integer, such as
/// `Uuid` for `""`. A wider integer would lose digits in any variant.
fn fits_format(schema: Node<'_>, value: &Value) -> bool {
    let format = schema.get_str("format");
    let is_parsed = match (&types(schema)[..], format) {
        (["string"], Some("date-time" | "date" | "uuid" | "byte" | "ipv4" | "ipv6")) => {
            value.is_string()
        }
        (["integer"], Some(_)) => value.is_i64(),
        _ => false,
    };
    !is_parsed || decodes(schema, &value.to_string())
}

/// Returns true if a tolerant client reads a value that the parts don't [hold](holds).
/// None of them may be a union. `body` is the whole response.
pub(super) fn is_tolerated(parts: &[Node<'_>], at: Position<'_>, body: &[u8]) -> bool {
    let has = |keyword: &str| parts.iter().any(|part| part.get(keyword).is_some_and(has_content));
    let is_free_form =
        !["properties", "additionalProperties", "patternProperties"].into_iter().any(has);
    let is_string_enum = has("enum") && !at.value.is_string();

    let mut refusing =
        parts.iter().filter(|part| !fits_type(**part, at.value) || !fits_format(**part, at.value));
    refusing.all(|part| match types(*part)[..] {
        ["object"] => is_free_form,
        [_] => {
            !at.is_in_union && !is_string_enum && decodes(*part, &as_written(*part, at.value, body))
        }
        _ => false,
    })
}

/// Returns false for `true`, `{}` and `[]`, which restrict nothing.
fn has_content(keyword: Node<'_>) -> bool {
    !keyword.is_empty() || keyword.as_bool() == Some(false)
}

/// Asks the runtime whether it reads JSON as the scalar that a schema generates.
fn decodes(schema: Node<'_>, json: &str) -> bool {
    fn reads<T: Decode>(json: &str) -> bool {
        decode_tolerantly::<T>(json.as_bytes()).is_ok()
    }

    let format = schema.get_str("format").unwrap_or_default();
    match (&types(schema)[..], format) {
        (["integer"], "int8" | "int16" | "int32") => reads::<i32>(json),
        (["integer"], "uint8" | "uint16" | "uint32") => reads::<u32>(json),
        (["integer"], "uint64") => reads::<u64>(json),
        (["integer"], _) => reads::<i64>(json),
        (["number"], "decimal") => reads::<Decimal>(json),
        (["number"], _) => reads::<f64>(json),
        (["string"], "date-time") => reads::<DateTime>(json),
        (["string"], "date") => reads::<Date>(json),
        (["string"], "time") => reads::<Time>(json),
        (["string"], "uuid") => reads::<Uuid>(json),
        (["string"], "byte") => reads::<Base64>(json),
        (["string"], "ipv4") => reads::<Ipv4Addr>(json),
        (["string"], "ipv6") => reads::<Ipv6Addr>(json),
        (["string"], _) => Format::from_name(format).is_none() && reads::<String>(json),
        _ => false,
    }
}

/// Returns a value as JSON. A timestamp keeps the decimals that it has in the body, since they tell
/// its unit.
fn as_written(schema: Node<'_>, value: &Value, body: &[u8]) -> String {
    let json = value.to_string();
    if !value.is_f64() || schema.get("format").is_none() {
        return json;
    }
    let body = String::from_utf8_lossy(body);
    let mut numbers = body.split(|c: char| !c.is_ascii_digit() && !".-".contains(c));
    numbers.find(|number| number.parse().ok() == value.as_f64()).map_or(json, str::to_owned)
}
