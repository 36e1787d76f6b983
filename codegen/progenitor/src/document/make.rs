//! Short constructors for the pieces of an OpenAPI 3.0 document.

use counterpart_model::{Docs, Literal};
use openapiv3::{AnySchema, ReferenceOr, Schema, SchemaData, SchemaKind, Type};

pub(super) fn item(kind: SchemaKind) -> ReferenceOr<Schema> {
    ReferenceOr::Item(Schema { schema_data: SchemaData::default(), schema_kind: kind })
}

pub(super) fn typed(ty: Type) -> ReferenceOr<Schema> {
    item(SchemaKind::Type(ty))
}

pub(super) fn reference(key: &str) -> ReferenceOr<Schema> {
    ReferenceOr::Reference { reference: format!("#/components/schemas/{key}") }
}

pub(super) fn any() -> ReferenceOr<Schema> {
    item(SchemaKind::Any(AnySchema::default()))
}

/// OpenAPI 3.0 has no `type: 'null'`; an enum of `null` means the same.
pub(super) fn null() -> ReferenceOr<Schema> {
    let enumeration = vec![serde_json::Value::Null];
    item(SchemaKind::Any(AnySchema { enumeration, ..AnySchema::default() }))
}

/// A union as `oneOf`, never `anyOf`: progenitor tries the variants of a `oneOf` in order, but
/// merges those of an `anyOf` into one struct.
pub(super) fn one_of(variants: Vec<ReferenceOr<Schema>>) -> ReferenceOr<Schema> {
    item(SchemaKind::OneOf { one_of: variants })
}

/// Adds `nullable: true`. OpenAPI 3.0 ignores keywords next to a `$ref`, so references are wrapped.
pub(super) fn nullable(schema: ReferenceOr<Schema>) -> ReferenceOr<Schema> {
    let mut schema = wrapped(schema);
    schema.schema_data.nullable = !is_any(&schema);
    ReferenceOr::Item(schema)
}

fn is_any(schema: &Schema) -> bool {
    matches!(&schema.schema_kind, SchemaKind::Any(any) if *any == AnySchema::default())
}

fn wrapped(schema: ReferenceOr<Schema>) -> Schema {
    match schema {
        ReferenceOr::Item(schema) => schema,
        reference @ ReferenceOr::Reference { .. } => {
            let schema_kind = SchemaKind::AllOf { all_of: vec![reference] };
            Schema { schema_data: SchemaData::default(), schema_kind }
        }
    }
}

/// Annotations of a schema at the place where it is used.
#[derive(Default)]
pub(super) struct Remarks {
    pub(super) description: Option<String>,
    pub(super) default: Option<serde_json::Value>,
    pub(super) deprecated: bool,
}

pub(super) fn remarked(schema: ReferenceOr<Schema>, remarks: Remarks) -> ReferenceOr<Schema> {
    if remarks.description.is_none() && remarks.default.is_none() && !remarks.deprecated {
        return schema;
    }
    let mut schema = wrapped(schema);
    schema.schema_data.description = remarks.description;
    schema.schema_data.default = remarks.default;
    schema.schema_data.deprecated = remarks.deprecated;
    ReferenceOr::Item(schema)
}

pub(super) fn boxed(schema: ReferenceOr<Schema>) -> ReferenceOr<Box<Schema>> {
    match schema {
        ReferenceOr::Item(schema) => ReferenceOr::Item(Box::new(schema)),
        ReferenceOr::Reference { reference } => ReferenceOr::Reference { reference },
    }
}

pub(super) fn prose(docs: &Docs) -> Option<String> {
    let parts = [docs.summary.as_deref(), docs.description.as_deref()];
    let parts: Vec<&str> = parts.into_iter().flatten().filter(|part| !part.is_empty()).collect();
    if parts.is_empty() { None } else { Some(parts.join("\n\n")) }
}

pub(super) fn value(literal: &Literal) -> serde_json::Value {
    serde_json::from_str(&literal.to_json()).unwrap_or_default()
}

/// A length limit as `usize`. One that does not fit is dropped, since no value in memory can exceed
/// it.
pub(super) fn limit(limit: Option<u64>) -> Option<usize> {
    limit.and_then(|limit| u32::try_from(limit).ok()).and_then(|limit| usize::try_from(limit).ok())
}
