//! The OpenAPI 3.1 document of the REST interface of a contract.

mod errors;
mod evolving;
mod integers;
mod keywords;
mod operation;
mod paths;
mod query;
mod schemas;

use std::collections::HashMap;

use counterpart_model::rpc::{Contract, Method};
use prost_reflect::ServiceDescriptor;
use serde_json::{Map, Value, json};

use self::errors::Errors;
use self::operation::Operation;
use self::paths::Paths;
use self::schemas::Schemas;
use crate::Model;
use crate::http::{self, Binding};

/// The property at the root of each document by which later runs recognize it.
pub const MARKER: &str = "x-generated-from-protos";

/// The JSON that the document's schemas describe.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Forms {
    /// One form for each value, spelled so that other languages' generators can read it. A response
    /// may come from a compatible version of the protos, and requests have no `OUTPUT_ONLY` fields.
    Portable,
    /// Every form that servers accept, such as `null` for an unset field, and numbers for enums and
    /// 64-bit integers.
    Accepted,
}

/// Returns the document as JSON, or `None` if no method is served as REST. `origin` becomes the
/// value of [`MARKER`].
pub fn document(model: &Model, forms: Forms, origin: &str) -> Option<String> {
    let contract = model.contract();
    let find = |name: &str| model.compiled.pool.get_service_by_name(name);
    let services: Vec<_> =
        contract.services.iter().filter_map(|service| find(&service.name.wire)).collect();
    let bindings = http::served(&services).bindings;
    if bindings.is_empty() {
        return None;
    }
    let mut schemas = Schemas::new(model, &services, forms);
    let mut errors = Errors::new(model);
    let mut paths = Paths::default();
    let methods = methods_by_full_name(contract);
    for (binding, id) in bindings.iter().zip(operation_ids(&bindings, &services)) {
        let Some(route) = paths.claim(binding) else { continue };
        let method = methods[binding.method.full_name()];
        let operation = Operation { binding, route: &route, schemas: &mut schemas };
        paths.insert(&route, operation.describe(&id, method, &mut errors));
    }
    let document = json!({
        "openapi": "3.1.0",
        MARKER: origin,
        "info": { "title": contract.name.wire, "version": contract.version.text, "description": paths.description() },
        "tags": tags(contract),
        "paths": paths.into_items(),
        "components": { "responses": errors.into_shared(), "schemas": schemas.finish() },
    });
    Some(format!("{document:#}\n"))
}

/// The ID of each binding: `GetBook`, and `GetBook-2` for the method's second one. A name that
/// several services have is qualified.
fn operation_ids(bindings: &[Binding], services: &[ServiceDescriptor]) -> Vec<String> {
    let mut namesakes: HashMap<String, usize> = HashMap::new();
    for method in services.iter().flat_map(ServiceDescriptor::methods) {
        *namesakes.entry(method.name().to_owned()).or_default() += 1;
    }

    let mut counts: HashMap<&str, usize> = HashMap::new();
    let ids = bindings.iter().map(|Binding { method, .. }| {
        let name = if namesakes[method.name()] == 1 { method.name() } else { method.full_name() };
        let count = counts.entry(method.full_name()).or_default();
        *count += 1;
        if *count == 1 { name.to_owned() } else { format!("{name}-{count}") }
    });
    ids.collect()
}

fn methods_by_full_name(contract: &Contract) -> HashMap<String, &Method> {
    let mut methods = HashMap::new();
    for service in &contract.services {
        for method in &service.methods {
            methods.insert(format!("{}.{}", service.name.wire, method.name.wire), method);
        }
    }
    methods
}

fn tags(contract: &Contract) -> Vec<Value> {
    let services = contract.services.iter();
    let tags = services
        .map(|one| described(json!({ "name": one.name.wire }), one.docs.description.as_deref()));
    tags.collect()
}

/// Puts a text in front of the description of an object.
fn described(mut object: Value, text: Option<&str>) -> Value {
    if let Some(text) = text {
        object["description"] = match object["description"].as_str() {
            Some(later) => format!("{text}\n\n{later}").into(),
            None => text.into(),
        };
    }
    object
}

fn reference(schema: &str) -> Value {
    json!({ "$ref": format!("#/components/schemas/{schema}") })
}

fn content(media_type: &str, schema: Value) -> Value {
    let media = Map::from_iter([("schema".to_owned(), schema)]);
    json!({ media_type: media })
}

/// Avoids a union of one schema.
fn any_of(mut schemas: Vec<Value>) -> Value {
    if schemas.len() == 1 { schemas.remove(0) } else { json!({ "anyOf": schemas }) }
}
