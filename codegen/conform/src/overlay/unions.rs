//! Turns the schema of an error into a union, if the server also sends bodies of another type.
//!
//! A handler may respond with a string, as the document says, while the framework in front of it
//! refuses requests with `{"code": 400, "message": "…"}`.

use std::collections::BTreeMap;

use counterpart_document::load::{Identity, Node};
use counterpart_model::Literal;
use counterpart_openapi::literal;
use counterpart_values::resources::title;
use serde_json::Value;

use super::Observation;
use super::action::{Actions, object};
use super::error_schemas::{ErrorSchemas, Occurrence};
use super::keywords::refuses_type_of;
use super::responses::used_for_success;
use super::schemas::Deviations;
use super::shape::{Shape, type_name};
use super::source::Source;
use crate::listing::listed;

/// By the declared schema.
#[derive(Debug, Default)]
pub(super) struct Unions(BTreeMap<Identity, Union>);

#[derive(Debug)]
struct Union {
    /// The title of the first operation that has shown another type.
    operation: String,
    occurrence: Occurrence,
    /// By the name of their type.
    variants: BTreeMap<String, Shape>,
}

impl Unions {
    /// Returns true if the body is that of an error, and has a type that the schema refuses.
    pub(super) fn observe<'w>(
        &mut self,
        source: &Source<'w>,
        observation: &Observation<'_>,
        schema: Node<'w>,
        body: &Value,
    ) -> bool {
        let status = observation.response.status;
        if status < 400 || body.is_null() || !refuses_type_of(source, schema, body) {
            return false;
        }

        let operation = observation.operation;
        let union = self.0.entry(schema.identity()).or_insert_with(|| Union {
            operation: title(operation),
            occurrence: Occurrence {
                operation: operation.names.stem.clone(),
                status: status.to_string(),
            },
            variants: BTreeMap::new(),
        });
        let variant = union.variants.entry(type_name(body).to_owned()).or_default();
        variant.merge(Shape::of_body(body, observation.is_private));
        true
    }

    pub(super) fn describe(
        &self,
        source: &Source<'_>,
        deviations: &Deviations,
        schemas: &mut ErrorSchemas,
        actions: &mut Actions,
    ) {
        let of_success = used_for_success(source);
        let mut planned = Vec::new();
        for (identity, union) in &self.0 {
            let Some(schema) = source.node(*identity) else { continue };
            let difference = union.difference();
            if !actions.can_reach(source, schema, &difference) {
                continue;
            }

            let is_shared = schema.key() != Some("schema")
                || schema.ancestors().any(|node| of_success.contains(&node.identity()));
            let place = source.place(schema);
            if is_shared {
                actions.omit(&difference, &format!("`{place}` is shared with other responses"));
            } else if deviations.has_any_within(source, schema) {
                // The copy of the schema in the union would lack those changes.
                let reason = format!("other actions modify `{place}`; run again to add it");
                actions.omit(&difference, &reason);
            } else {
                planned.push((schema, union));
            }
        }

        let mut bodies = Vec::new();
        for (_, union) in &planned {
            bodies.extend(union.variants.values().map(|shape| (shape, &union.occurrence)));
        }
        schemas.name_common(&bodies);
        for (schema, union) in planned {
            union.replace(schema, schemas, actions);
        }
    }
}

impl Union {
    fn difference(&self) -> String {
        let types = listed(self.variants.keys());
        format!(
            "{} responds with {} and a body of type {types}",
            self.operation, self.occurrence.status
        )
    }

    fn replace(&self, schema: Node<'_>, schemas: &mut ErrorSchemas, actions: &mut Actions) {
        let Some(holder) = schema.parent() else { return };
        let mut variants = vec![literal(schema)];
        for shape in self.variants.values() {
            variants.push(schemas.reference(shape, &self.occurrence));
        }

        let union = object([("anyOf", Literal::Array(variants))]);
        actions.remove(&actions.path(schema), "The next action moves this schema into a union");
        actions.update(holder, &self.difference(), object([("schema", union)]));
    }
}
