//! Names of a contract: they depend neither on the order of the document nor on unrelated parts of
//! it, and names that are published are kept.

use super::lowered;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Disk, Kind, Node, Workspace};
use counterpart_model::{
    Additional, Content, Contract, ErrorKind, Media, MemberSource, Shape, Type, TypeId,
    UnionVariant,
};
use counterpart_openapi::keep_names;
use counterpart_test_support::corpus::documents_up_to;
use counterpart_test_support::random::Random;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Every name that code can refer to, with the thing that it belongs to:
/// `GetPetOk property id: id`.
fn names(contract: &Contract) -> BTreeSet<String> {
    let mut names = Names { contract, all: BTreeSet::new(), same: BTreeMap::new() };
    for (id, definition) in contract.types.iter() {
        names.same.entry(target(contract, id)).or_default().push(&definition.name.rust);
    }
    for (id, definition) in contract.types.iter() {
        names.shape(&definition.name.rust, &contract.types.get(target(contract, id)).shape);
    }
    for problem in &contract.problems {
        let owner = &problem.rust;
        names.add(format!("problem {} {}: {owner}", problem.code, problem.status));
        for member in &problem.members {
            if let MemberSource::Field(field) = &member.source {
                names.add(format!("{owner} property {}: {}", field.name.wire, field.name.rust));
                names.place(&format!("{owner} property {}", field.name.wire), &field.ty);
            }
        }
    }
    for operation in &contract.operations {
        let own = &operation.names;
        let service =
            contract.services.get(operation.service.0 as usize).map_or("", |service| &service.rust);
        names.add(format!("operation {}: {service}::{} {}", own.wire, own.method, own.stem));
        for parameter in &operation.parameters {
            let place =
                format!("{} parameter {:?} {}", own.wire, parameter.place, parameter.name.wire);
            names.add(format!("{place}: {}", parameter.name.rust));
            names.place(&place, &parameter.ty);
        }
        operation
            .body
            .iter()
            .for_each(|body| names.media(&format!("{} body", own.wire), &body.media));
        for response in &operation.responses {
            names.media(&format!("{} {:?}", own.wire, response.status), &response.media);
        }
        for case in &operation.errors {
            let place = format!("{} {:?}", own.wire, case.status);
            match &case.kind {
                ErrorKind::Coded(id) => {
                    let code =
                        contract.problems.get(id.0 as usize).map_or("", |problem| &problem.code);
                    names.add(format!("{place} {code}: {}", case.rust));
                }
                ErrorKind::Codeless { media, .. } => names.media(&place, media),
                ErrorKind::Bare { .. } => names.add(format!("{place}: {}", case.rust)),
            }
        }
    }
    names.all
}

struct Names<'c> {
    contract: &'c Contract,
    all: BTreeSet<String>,
    /// All names of a type.
    same: BTreeMap<TypeId, Vec<&'c String>>,
}

impl Names<'_> {
    fn add(&mut self, name: String) {
        self.all.insert(name);
    }

    fn media(&mut self, place: &str, media: &[Media]) {
        for media in media {
            self.add(format!("{place} {}: {}", media.media_type, media.rust));
            if let Content::Json(ty) = &media.content {
                self.place(&format!("{place} {}", media.media_type), ty);
            }
        }
    }

    fn shape(&mut self, owner: &str, shape: &Shape) {
        match shape {
            Shape::Object(object) => {
                for member in &object.members {
                    let place = format!("{owner} property {}", member.name.wire);
                    self.add(format!("{place}: {}", member.name.rust));
                    self.place(&place, &member.ty);
                }
                if let Additional::Kept { field, .. } = &object.additional {
                    self.add(format!("{owner} others: {field}"));
                }
            }
            Shape::Enum(values) => {
                let values = values.variants.iter();
                values.for_each(|value| {
                    self.add(format!("{owner} value {}: {}", value.value.to_json(), value.rust));
                });
            }
            Shape::Tagged(union) => self.variants(owner, &union.variants),
            Shape::Untagged(union) => self.variants(owner, &union.variants),
            Shape::Newtype(ty) | Shape::Alias(ty) => self.place(owner, ty),
        }
    }

    fn variants(&mut self, owner: &str, variants: &[UnionVariant]) {
        variants.iter().for_each(|variant| {
            self.place(&format!("{owner} variant {}", variant.rust), &variant.ty);
        });
    }

    /// Adds every name of the type at a place: code can use any of them.
    fn place(&mut self, place: &str, ty: &Type) {
        match ty {
            Type::Named(id) | Type::Boxed(id) => {
                let names = self.same.get(&target(self.contract, *id)).cloned().unwrap_or_default();
                names.into_iter().for_each(|name| self.add(format!("{place} holds {name}")));
            }
            Type::Array(array) => self.place(&format!("{place} items"), &array.items),
            Type::Map(map) => self.place(&format!("{place} values"), &map.values),
            Type::Nullable(inner) => self.place(place, inner),
            _ => self.add(format!("{place} holds a plain value")),
        }
    }
}

fn target(contract: &Contract, id: TypeId) -> TypeId {
    match contract.types.get(id).shape {
        Shape::Alias(Type::Named(next)) => target(contract, next),
        _ => id,
    }
}

/// Lists whose order has no meaning.
const UNORDERED: &[&str] =
    &["required", "enum", "type", "oneOf", "anyOf", "allOf", "parameters", "security", "codes"];

/// The document as JSON, with the members of all objects and the items of unordered lists in a
/// random order.
fn shuffled(value: &Value, is_unordered: bool, random: &mut Random) -> String {
    match value {
        Value::Object(members) => {
            let is_parallel = members.keys().any(|name| name.starts_with("x-enum"));
            let mut texts: Vec<String> = Vec::new();
            for (name, value) in members {
                let is_unordered =
                    UNORDERED.contains(&name.as_str()) && !(name == "enum" && is_parallel);
                texts.push(format!(
                    "{}:{}",
                    Value::from(name.as_str()),
                    shuffled(value, is_unordered, random)
                ));
            }
            random.shuffle(&mut texts);
            format!("{{{}}}", texts.join(","))
        }
        Value::Array(items) => {
            let mut texts: Vec<String> =
                items.iter().map(|item| shuffled(item, false, random)).collect();
            if is_unordered {
                random.shuffle(&mut texts);
            }
            format!("[{}]", texts.join(","))
        }
        scalar => scalar.to_string(),
    }
}

fn lower(text: &str) -> Contract {
    lowered(text).contract.expect("a document that is lowered")
}

fn to_value(node: Node<'_>) -> Value {
    match node.kind() {
        Kind::Object => {
            node.members().map(|member| (member.name.to_owned(), to_value(member.value))).collect()
        }
        Kind::Array => node.items().map(to_value).collect(),
        Kind::String(text) => Value::from(text),
        Kind::Number(text) => text.parse().map_or_else(|_| Value::from(text), Value::Number),
        Kind::Bool(value) => Value::from(value),
        Kind::Null => Value::Null,
    }
}

/// A document on disk, unless it refers to other files.
fn read(path: &Path) -> Option<Value> {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace =
        Workspace::load_with_overlays(path, &[], &Disk, &mut sources, &mut diagnostics)?;
    let is_alone = workspace.documents().count() == 1;
    (is_alone && workspace.root().get("paths").is_some()).then(|| to_value(workspace.root()))
}

/// Larger documents of a corpus would take long in a build without optimisation.
const MAX_BYTES: u64 = 300_000;

/// Our contracts, a document with names that clash, and the documents below `COUNTERPART_CORPUS`.
fn documents() -> Vec<(String, Value)> {
    let contracts = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../contracts");
    let mut paths: Vec<PathBuf> = ["provider-bundles", "provisioner"]
        .iter()
        .map(|name| contracts.join(name).join("openapi.yaml"))
        .collect();
    paths.extend(documents_up_to(MAX_BYTES));
    let read = |path: &PathBuf| Some((path.display().to_string(), read(path)?));
    let clashes = serde_json::from_str(CLASHES).expect("valid JSON");
    paths.iter().filter_map(read).chain([("clashes".to_owned(), clashes)]).collect()
}

const CLASHES: &str = r##"{
  "openapi": "3.1.0", "info": { "title": "Clashes", "version": "1.0.0" },
  "paths": {
    "/login": { "post": { "operationId": "login", "responses": {
      "200": { "description": "x", "content": { "application/json": { "schema": { "type": "object", "properties": { "user": { "type": "object", "properties": { "_id": { "type": "string" }, "id": { "type": "string" }, "userID": { "type": "string" }, "userId": { "type": "string" } } } } } } } },
      "400": { "$ref": "#/components/responses/Failure" } } } },
    "/register/{id}": { "post": { "operationId": "register",
      "parameters": [{ "name": "id", "in": "path", "required": true, "schema": { "type": "string" } }, { "name": "id", "in": "query", "schema": { "type": "string" } }, { "name": "zone", "in": "query", "schema": { "enum": ["GMT+1", "GMT-1", "asc", "ASC"] } }],
      "responses": {
      "200": { "description": "x", "content": { "application/json": { "schema": { "anyOf": [{ "type": "object", "properties": { "a": { "const": 1 } } }, { "type": "object", "properties": { "b": { "type": "integer" } } }, { "type": "array", "items": { "type": "string" } }, { "type": "array", "items": { "type": "boolean" } }] } } } },
      "400": { "$ref": "#/components/responses/Failure" } } } }
  },
  "components": {
    "responses": { "Failure": { "description": "x", "content": { "application/json": { "schema": { "type": "object", "properties": { "errors": { "type": "array", "items": { "type": "object", "properties": { "why": { "type": "string" } } } } } } } } } },
    "schemas": { "foo-bar": { "type": "object" }, "FooBar": { "type": "object" }, "Pair": { "type": "array", "prefixItems": [{ "type": "string" }, { "const": "x" }] } }
  }
}"##;

/// Adds the first names that differ to the failures of a test.
fn report<'n>(document: &str, names: impl Iterator<Item = &'n String>, failures: &mut String) {
    names.take(10).for_each(|name| failures.extend([document, ": ", name, "\n"]));
}

#[test]
fn the_order_of_a_document_changes_no_name() {
    let mut random = Random::new(7);
    let mut failures = String::new();
    for (name, document) in documents() {
        let expected = names(&lower(&document.to_string()));
        for _ in 0..3 {
            let found = names(&lower(&shuffled(&document, false, &mut random)));
            report(&name, expected.symmetric_difference(&found), &mut failures);
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

/// Adds a copy of every operation and schema under another name, and a property to every object.
fn extend(document: &mut Value) {
    fn add_property(value: &mut Value) {
        if let Some(Value::Object(properties)) = value.get_mut("properties") {
            // An object without properties is a map, and one with properties a struct.
            if !properties.is_empty() {
                properties
                    .insert("aaaUnrelated".to_owned(), serde_json::json!({ "type": "string" }));
            }
        }
        match value {
            Value::Object(members) => members.values_mut().for_each(add_property),
            Value::Array(items) => items.iter_mut().for_each(add_property),
            _ => {}
        }
    }
    let mut paths = document["paths"].as_object().cloned().unwrap_or_default();
    for (path, mut item) in std::mem::take(&mut paths) {
        for operation in item.as_object_mut().into_iter().flat_map(serde_json::Map::values_mut) {
            if let Some(Value::String(id)) = operation.get_mut("operationId") {
                id.insert_str(0, "aaa-");
            }
        }
        document["paths"][format!("/aaa{path}")] = item;
    }
    let schemas = document
        .pointer("/components/schemas")
        .and_then(Value::as_object)
        .cloned()
        .unwrap_or_default();
    // A copy of a subtype would have the same discriminator value as the subtype.
    for (name, schema) in schemas.into_iter().filter(|(_, schema)| schema.get("allOf").is_none()) {
        document["components"]["schemas"][format!("Aaa-{name}")] = schema;
    }
    add_property(document);
}

#[test]
fn unrelated_additions_change_no_name() {
    let mut failures = String::new();
    for (name, mut document) in documents() {
        let before = names(&lower(&document.to_string()));
        extend(&mut document);
        let after = names(&lower(&document.to_string()));
        report(&name, before.difference(&after), &mut failures);
    }
    assert!(failures.is_empty(), "{failures}");
}

/// Adds exact matches for identifiers that other names have: properties, schemas and operations.
fn compete(document: &mut Value, contract: &Contract) {
    let mut fields: BTreeMap<&str, &str> = BTreeMap::new();
    for (_, definition) in contract.types.iter() {
        if let Shape::Object(object) = &definition.shape {
            fields.extend(
                object
                    .members
                    .iter()
                    .map(|member| (member.name.wire.as_str(), member.name.rust.as_str())),
            );
        }
        let schema = serde_json::json!({ "type": "object", "properties": { "competes": { "type": "boolean" } } });
        let schemas = &mut document["components"]["schemas"];
        if schemas.get(&definition.name.rust).is_none() {
            schemas[definition.name.rust.as_str()] = schema;
        }
    }
    add_fields(document, &fields);
    for operation in &contract.operations {
        let responses = serde_json::json!({ "204": { "description": "Done." } });
        let item = serde_json::json!({ "get": { "operationId": operation.names.method, "responses": responses } });
        if operation.names.method != operation.names.wire {
            document["paths"][format!("/competing/{}", operation.names.method)] = item;
        }
    }
}

fn add_fields(value: &mut Value, fields: &BTreeMap<&str, &str>) {
    if let Some(Value::Object(properties)) = value.get_mut("properties") {
        let competing = properties.keys().filter_map(|name| fields.get(name.as_str()).copied());
        let competing = competing.filter(|name| !name.starts_with("r#"));
        for name in competing.map(str::to_owned).collect::<Vec<_>>() {
            properties.entry(name).or_insert_with(|| serde_json::json!({ "type": "string" }));
        }
    }
    match value {
        Value::Object(members) => {
            members.values_mut().for_each(|member| add_fields(member, fields));
        }
        Value::Array(items) => items.iter_mut().for_each(|item| add_fields(item, fields)),
        _ => {}
    }
}

#[test]
fn published_names_are_kept() {
    let mut failures = String::new();
    for (name, mut document) in documents() {
        let published = lower(&document.to_string());
        compete(&mut document, &published);
        extend(&mut document);
        let mut next = lower(&document.to_string());
        keep_names(&mut next, &published);
        let before = names(&published);
        let after = names(&next);
        report(&name, before.difference(&after), &mut failures);
        let types: BTreeSet<&String> =
            next.types.iter().map(|(_, definition)| &definition.name.rust).collect();
        assert_eq!(types.len(), next.types.len(), "{name}: two types have one name");
    }
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn the_names_of_the_same_contract_stay() {
    for (name, document) in documents() {
        let published = lower(&document.to_string());
        let mut same = published.clone();
        keep_names(&mut same, &published);
        assert_eq!(same.types.request_types(), published.types.request_types(), "{name}");
        // The only difference is the record of those names.
        let mut expected = published.clone();
        expected.types.keep_request_names(&published.types);
        assert!(same == expected, "{name}");
    }
}

#[test]
fn an_inline_schema_that_becomes_a_component_has_both_names() {
    let inline = r#"{ "type": "object", "properties": { "_id": { "type": "string" } } }"#;
    let document = |schema: &str, schemas: &str| {
        format!(
            r#"{{ "openapi": "3.1.0", "info": {{ "title": "x", "version": "1" }}, "components": {{ "schemas": {{ {schemas} }} }},
            "paths": {{ "/x": {{ "get": {{ "operationId": "getX", "responses": {{ "200": {{ "description": "x",
            "content": {{ "application/json": {{ "schema": {schema} }} }} }} }} }} }} }} }}"#
        )
    };
    let published = lower(&document(inline, ""));
    let mut next =
        lower(&document(r##"{ "$ref": "#/components/schemas/X" }"##, &format!(r#""X": {inline}"#)));
    keep_names(&mut next, &published);
    let types: Vec<String> =
        next.types.iter().map(|(_, definition)| definition.name.rust.clone()).collect();
    assert_eq!(types, ["X", "GetXOk"]);
}

/// The names of all types of a document with these paths and components.
fn types(fragment: &str) -> String {
    let contract = lower(&super::document(fragment));
    let names: BTreeSet<&str> =
        contract.types.iter().map(|(_, definition)| definition.name.rust.as_str()).collect();
    names.into_iter().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_referenced_response_or_body_gives_its_name_to_the_type() {
    let fragment = "
paths:
  /login:
    post:
      operationId: login
      requestBody: { $ref: '#/components/requestBodies/Credentials' }
      responses: { '200': { $ref: '#/components/responses/UserResponse' } }
components:
  requestBodies:
    Credentials: { content: { application/json: { schema: { type: object, properties: { password: { type: string } } } } } }
  responses:
    UserResponse:
      description: x
      content: { application/json: { schema: { type: object, properties: { user: { type: object, properties: { id: { type: string } } } } } } }
";
    assert_eq!(types(fragment), "Credentials UserResponse UserResponseUser");
}

#[test]
fn a_new_operation_with_the_same_response_renames_no_type() {
    let operation = |name: &str| {
        format!(
            "  /{name}: {{ get: {{ operationId: {name}, responses: {{ '200': {{ description: x, content: {{ application/json: \
             {{ schema: {{ type: object, properties: {{ id: {{ type: string }} }} }} }} }} }} }} }} }}\n"
        )
    };
    assert_eq!(types(&format!("paths:\n{}", operation("login"))), "LoginOk");
    assert_eq!(
        types(&format!("paths:\n{}{}", operation("add"), operation("login"))),
        "AddOk LoginOk"
    );
}

#[test]
fn services_avoid_the_names_of_generated_modules_and_traits() {
    let fragment = "
paths:
  /a: { get: { operationId: a, tags: [router], responses: { '204': { description: x } } } }
  /b: { get: { operationId: b, tags: [client], responses: { '204': { description: x } } } }
";
    let contract = lower(&super::document(fragment));
    let services: Vec<String> = contract
        .services
        .iter()
        .map(|service| format!("{} {}", service.rust, service.field))
        .collect();
    assert_eq!(services, ["RouterService router", "Client client_"]);
}
