//! Rust types of messages and fields.

use counterpart_model::rpc::{
    Cardinality, Contract, EventVariant, Field, FieldKind, Scalar, TypeName, path_matches,
};

use super::settings::name_of_values;

/// Returns a path such as `types::Order` or `::prost_types::Timestamp`.
pub(super) fn message(name: &TypeName) -> String {
    message_in("types", name)
}

/// Like [`message`], with another path to the `types` module.
pub(super) fn message_in(types: &str, name: &TypeName) -> String {
    let path = &name.rust;
    if is_generated(name) { format!("{types}::{path}") } else { path.clone() }
}

/// Returns true if a type is in the `types` module rather than another crate.
pub(super) fn is_generated(name: &TypeName) -> bool {
    !name.wire.starts_with("google.protobuf.")
        && !name.rust.starts_with("::")
        && !name.rust.starts_with("crate::")
}

/// Returns a field's type. `holder` is the containing message's full name.
pub(super) fn field(contract: &Contract, holder: &str, field: &Field) -> String {
    let one = item(contract, holder, field);
    match &field.cardinality {
        Cardinality::Repeated => format!("Vec<{one}>"),
        Cardinality::Map(key) => {
            let is_sorted =
                is_selected(&contract.prost.btree_map, &format!("{holder}.{}", field.name.wire));
            let map = if is_sorted { "BTreeMap" } else { "HashMap" };
            let key = scalar(*key);
            format!("std::collections::{map}<{key}, {one}>")
        }
        Cardinality::Implicit if !matches!(field.kind, FieldKind::Message(_)) => one,
        Cardinality::Implicit | Cardinality::Optional => format!("Option<{}>", boxed(field, one)),
        Cardinality::Required => boxed(field, one),
    }
}

/// Returns a repeated field's element type.
pub(super) fn item(contract: &Contract, holder: &str, field: &Field) -> String {
    element(contract, &name_of_values(holder, field), &field.kind)
}

/// Returns an event's payload type. `holder` is the event message's full name.
pub(super) fn event(contract: &Contract, holder: &str, variant: &EventVariant) -> String {
    let one = element(contract, &format!("{holder}.{}", variant.name.wire), &variant.kind);
    let mut fields = contract.message(holder).into_iter().flat_map(|message| &message.fields);
    match fields.find(|field| field.name.wire == variant.name.wire) {
        Some(field) => boxed(field, one),
        None => one,
    }
}

/// Wraps a field's type in `Box` if it's recursive, as prost does.
fn boxed(field: &Field, one: String) -> String {
    if field.boxed { format!("Box<{one}>") } else { one }
}

/// Returns the type of a single value. `field` is the field's full name.
fn element(contract: &Contract, field: &str, kind: &FieldKind) -> String {
    match kind {
        FieldKind::Scalar(Scalar::Bytes) if is_selected(&contract.prost.bytes, field) => {
            "::prost::bytes::Bytes".to_owned()
        }
        FieldKind::Scalar(kind) => scalar(*kind).to_owned(),
        FieldKind::Message(name) => message(name),
        FieldKind::Enum(_) => "i32".to_owned(),
    }
}

fn is_selected(paths: &[String], full_name: &str) -> bool {
    paths.iter().any(|path| path_matches(path, full_name))
}

fn scalar(scalar: Scalar) -> &'static str {
    match scalar {
        Scalar::Double => "f64",
        Scalar::Float => "f32",
        Scalar::Int32 | Scalar::Sint32 | Scalar::Sfixed32 => "i32",
        Scalar::Int64 | Scalar::Sint64 | Scalar::Sfixed64 => "i64",
        Scalar::Uint32 | Scalar::Fixed32 => "u32",
        Scalar::Uint64 | Scalar::Fixed64 => "u64",
        Scalar::Bool => "bool",
        Scalar::String => "String",
        Scalar::Bytes => "Vec<u8>",
    }
}
