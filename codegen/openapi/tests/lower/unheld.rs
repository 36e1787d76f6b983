//! Each property that a document declares is in the model, or a diagnostic names it, and its
//! overlay puts it there.

#![expect(clippy::panic, clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, Sources};
use counterpart_document::load::{Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Additional, Content, Contract, OneWay, Shape, Type, Types};
use counterpart_openapi::Options;
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

const CODES: &[&str] = &["CP1170", "CP1171", "CP1531", "CP1549"];
/// The ways to add a schema to an object. `list` stands for a property with an array.
const KEYWORDS: &[&str] =
    &["then", "else", "dependentSchemas", "dependencies", "allOf", "oneOf", "anyOf", "list"];

/// The model, and the diagnostics of these tests.
fn lower(document: &Value, actions: &[String]) -> (Contract, Vec<Diagnostic>) {
    let overlay = format!(
        "overlay: 1.0.0\ninfo: {{ title: Remedy, version: '1' }}\nactions: [{}]",
        actions.join(", ")
    );
    let files = BTreeMap::from([
        (PathBuf::from("test.json"), document.to_string().into_bytes()),
        (PathBuf::from("overlay.yaml"), overlay.into_bytes()),
    ]);
    let overlays = if actions.is_empty() { vec![] } else { vec![PathBuf::from("overlay.yaml")] };

    let (mut sources, mut found) = (Sources::default(), Diagnostics::default());
    let path = Path::new("test.json");
    let workspace =
        Workspace::load_with_overlays(path, &overlays, &files, &mut sources, &mut found);
    let workspace = workspace.unwrap_or_else(|| panic!("{actions:?}: {found:?}"));
    let resolver = Resolver::new(&workspace, Version::of(workspace.root(), &mut found).unwrap());
    let options = Options { name: "test".to_owned(), ..Options::default() };
    let (lowered, found) = counterpart_openapi::lower(&resolver, &options);

    let contract = lowered.unwrap_or_else(|| panic!("{document}: {found:?}")).contract;
    (contract, found.iter().filter(|one| CODES.contains(&one.code.id)).cloned().collect())
}

/// The model after the overlays of the diagnostics, which must leave none.
fn remedied(document: &Value, diagnostics: &[Diagnostic]) -> Contract {
    let actions: Vec<_> =
        diagnostics.iter().flat_map(|one| &one.actions).map(ToString::to_string).collect();
    let (contract, left) = lower(document, &actions);
    assert!(left.is_empty(), "{document}\n{actions:?}\n{left:?}");
    contract
}

fn with_operation(operation: &Value, schemas: &Value) -> Value {
    json!({
        "openapi": "3.1.0",
        "info": { "title": "Test", "version": "1.0.0" },
        "paths": { "/things": { "post": operation } },
        "components": { "schemas": schemas },
    })
}

/// A document whose request and response have the schema `Root`.
fn echo(schemas: &Value) -> Value {
    let content = json!({ "application/json": { "schema": reference("Root") } });
    let responses = json!({ "200": { "description": "The same.", "content": content } });
    with_operation(
        &json!({ "requestBody": { "content": content }, "responses": responses }),
        schemas,
    )
}

fn reference(name: &str) -> Value {
    json!({ "$ref": format!("#/components/schemas/{name}") })
}

/// Random schemas in which each property has a name of its own. The names of the `writeOnly` ones
/// begin with `w`.
struct Author {
    random: Random,
    schemas: serde_json::Map<String, Value>,
    declared: BTreeSet<String>,
}

impl Author {
    fn object(&mut self, depth: usize) -> Value {
        let is_secret = self.random.percent(25);
        let name = format!("{}{}", if is_secret { 'w' } else { 'p' }, self.declared.len());
        self.declared.insert(name.clone());
        let value = if is_secret { self.secret() } else { json!({ "type": "string" }) };
        let mut object = json!({ "type": "object", "properties": { &name: value } });

        for _ in 0..if depth == 0 { 0 } else { self.random.below(3) } {
            let keyword = self.random.one_of(KEYWORDS);
            if object.get(keyword).is_none() {
                self.add(&mut object, keyword, &name, depth - 1);
            }
        }
        if self.random.percent(20) {
            let name = format!("Schema{}", self.schemas.len());
            self.schemas.insert(name.clone(), object);
            return reference(&name);
        }
        object
    }

    fn add(&mut self, object: &mut Value, keyword: &str, name: &str, depth: usize) {
        let inner = self.object(depth);
        match keyword {
            "then" | "else" => {
                object["if"] = json!({ "properties": { "only_tested": { "const": 1 } } });
                object[keyword] = inner;
            }
            "dependentSchemas" | "dependencies" => object[keyword] = json!({ name: inner }),
            "allOf" => object[keyword] = json!([inner]),
            "oneOf" | "anyOf" => object[keyword] = json!([inner, self.object(0)]),
            _ => {
                let keyword = self.random.one_of(&["items", "contains", "prefixItems"]);
                let mut list = json!({ "type": "array", "items": self.object(0) });
                if keyword == "items" {
                    list["items"] = json!({ "allOf": [list["items"], inner] });
                } else {
                    list[keyword] = if keyword == "contains" { inner } else { json!([inner]) };
                }
                let name = format!("{name}_list{}", self.declared.len()).replace('w', "p");
                object["properties"][name] = list;
            }
        }
    }

    fn secret(&mut self) -> Value {
        let secret = json!({ "type": "string", "writeOnly": true });
        let forms = [
            json!({ "allOf": [secret] }),
            json!({ "anyOf": [secret, { "type": "null" }] }),
            json!({ "oneOf": [{ "anyOf": [secret] }, { "type": "integer" }] }),
            json!({ "type": "array", "items": secret }),
            json!({ "type": "object", "additionalProperties": secret }),
            json!({ "type": "string", "if": { "minLength": 1 }, "then": { "writeOnly": true } }),
            secret,
        ];
        self.random.one(&forms).clone()
    }
}

/// The properties that the fields below a type hold, and whether responses lack each in all fields.
fn held(types: &Types, ty: &Type, found: &mut BTreeMap<String, bool>) {
    let inner: Vec<&Type> = match ty {
        Type::Array(array) => vec![&array.items],
        Type::Tuple(tuple) => tuple.prefix.iter().chain(&tuple.rest).collect(),
        Type::Nullable(inner) => vec![inner],
        Type::Named(id) | Type::Boxed(id) => match &types.get(*id).shape {
            Shape::Object(object) => {
                for member in &object.members {
                    let is_unsent = matches!(member.one_way, Some(OneWay::WriteOnly { .. }));
                    *found.entry(member.name.wire.clone()).or_insert(true) &= is_unsent;
                }
                object.members.iter().map(|member| &member.ty).collect()
            }
            Shape::Untagged(union) => union.variants.iter().map(|variant| &variant.ty).collect(),
            Shape::Tagged(union) => union.variants.iter().map(|variant| &variant.ty).collect(),
            Shape::Alias(inner) | Shape::Newtype(inner) => vec![inner],
            Shape::Enum(_) => Vec::new(),
        },
        _ => Vec::new(),
    };
    for ty in inner {
        held(types, ty, found);
    }
}

fn has_untyped_list(types: &Types) -> bool {
    types.all_members().any(|member| member.name.wire.contains("_list") && member.ty == Type::Json)
}

fn held_by_response(contract: &Contract) -> BTreeMap<String, bool> {
    let mut found = BTreeMap::new();
    held(&contract.types, contract.operations[0].page_body().unwrap().ty, &mut found);
    found
}

#[test]
fn each_declared_property_is_held_or_named() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(300, 10_000) {
        let random = Random::new(random.number());
        let mut author =
            Author { random, schemas: serde_json::Map::new(), declared: BTreeSet::new() };
        let root = author.object(3);
        author.schemas.insert("Root".to_owned(), root);
        let document = echo(&Value::Object(author.schemas));
        let (contract, diagnostics) = lower(&document, &[]);
        let held = held_by_response(&contract);

        let is_named = |code: &str, name: &str| {
            let mut messages = diagnostics.iter().filter(|one| one.code.id == code);
            messages.any(|one| one.message.contains(&format!("`{name}`")))
        };
        assert!(!is_named("CP1170", "only_tested"), "{document}");
        for name in &author.declared {
            if let Some(is_unsent) = held.get(name) {
                let is_ignored = name.starts_with('w') && !is_unsent;
                assert_eq!(is_named("CP1171", name), is_ignored, "{name} in {document}");
            } else {
                // The items of a list that is lost are lost with it. An untyped field can hold a
                // whole list, but never one with a secret.
                let is_in_lost_list = diagnostics.iter().any(|one| one.message.contains("_list"));
                let is_in_field = !name.starts_with('w') && has_untyped_list(&contract.types);
                assert!(
                    is_named("CP1170", name) || is_in_lost_list || is_in_field,
                    "{name} in {document}"
                );
            }
        }
    }
}

#[test]
fn a_property_that_only_a_check_declares_gets_a_field_unless_it_is_held_already() {
    let iban = json!({ "properties": { "iban": { "type": "string" } } });
    let bank = json!({ "properties": { "by": { "const": "bank" } } });
    let variant = |by: &str, other: &str| json!({ "required": ["by"], "properties": { "by": { "const": by }, other: {} } });
    let union = |bank, cash| json!([variant("bank", bank), variant("cash", cash)]);

    for (keywords, is_added) in [
        (json!({ "if": bank, "then": iban }), true),
        (json!({ "if": bank, "else": { "required": ["iban"] } }), true),
        (json!({ "if": bank, "then": iban, "unevaluatedProperties": false }), true),
        (json!({ "dependentRequired": { "by": ["iban"] } }), true),
        (json!({ "anyOf": [{ "required": ["by"] }, { "required": ["iban"] }] }), true),
        (json!({ "if": bank, "then": { "properties": { "inner": iban } } }), true),
        (json!({ "if": bank, "then": iban, "oneOf": union("note", "iban") }), true),
        (json!({ "if": bank, "then": iban, "oneOf": union("iban", "note") }), false),
        (json!({ "if": bank, "else": iban, "oneOf": union("note", "iban") }), false),
        (json!({ "anyOf": union("iban", "note"), "unevaluatedProperties": false }), false),
        (json!({ "if": bank, "then": iban, "additionalProperties": true }), false),
        (json!({ "if": bank, "then": { "properties": { "iban": false } } }), false),
        (
            json!({ "if": iban, "then": { "required": ["by"] }, "not": { "required": ["bic"] } }),
            false,
        ),
    ] {
        let inner = json!({ "properties": { "id": {} } });
        let mut root = json!({ "type": "object", "properties": { "by": {}, "inner": inner } });
        root.as_object_mut().unwrap().extend(keywords.as_object().unwrap().clone());
        let document = echo(&json!({ "Root": root }));

        let (contract, diagnostics) = lower(&document, &[]);
        assert!(diagnostics.is_empty(), "{keywords}: {diagnostics:?}");
        let mut fields = contract.types.all_members().filter(|member| member.name.wire == "iban");
        let has_new_field = fields.any(|member| {
            !member.origin.pointer.contains("/oneOf/")
                && !member.origin.pointer.ends_with("/anyOf/0/properties/iban")
        });
        assert_eq!(has_new_field, is_added, "{keywords}");
    }
}

#[test]
fn properties_without_a_name_are_kept_after_the_overlay() {
    let then = json!({ "patternProperties": { "^x-": { "type": "string" } } });
    let document = echo(&json!({ "Root": { "properties": { "a": {} }, "if": {}, "then": then } }));
    let contract = remedied(&document, &lower(&document, &[]).1);
    let (_, root) = contract.types.iter().next().unwrap();
    let Shape::Object(object) = &root.shape else { panic!("{root:?}") };
    assert!(matches!(object.additional, Additional::Kept { .. }));
}

#[test]
fn a_direction_without_effect_is_an_error_for_servers_if_it_would_change_a_type() {
    for (keyword, is_in_response, count) in
        [("writeOnly", true, 1), ("writeOnly", false, 0), ("readOnly", false, 1)]
    {
        let id = json!({ "anyOf": [{ "type": "string", keyword: true }, { "type": "integer" }] });
        let mut document = echo(&json!({ "Root": { "properties": { "id": id } } }));
        if !is_in_response {
            document["paths"]["/things"]["post"]["responses"] = no_content();
        }
        let (_, diagnostics) = lower(&document, &[]);
        assert_eq!(diagnostics.len(), count, "{document}");
        assert!(diagnostics.iter().all(|one| one.error_for == Some(ErrorFor::Servers)));
        if keyword == "readOnly" {
            // Marking the whole property could delete an input.
            assert!(diagnostics.iter().all(|one| one.actions.is_empty()));
        } else {
            remedied(&document, &diagnostics);
        }
    }
}

fn no_content() -> Value {
    json!({ "204": { "description": "Done." } })
}

#[test]
fn a_multipart_body_has_its_files_and_conditional_parts_after_the_overlay() {
    let either =
        json!({ "anyOf": [{ "type": "string", "format": "binary" }, { "type": "string" }] });
    let schema = json!({
        "properties": { "one": either, "many": { "type": "array", "items": either } },
        "oneOf": [{ "properties": { "extra": {} } }],
    });
    let body = json!({ "content": { "multipart/form-data": { "schema": schema } } });
    let operation = json!({ "requestBody": body, "responses": no_content() });
    let document = with_operation(&operation, &json!({}));

    let contract = remedied(&document, &lower(&document, &[]).1);
    let content = &contract.operations[0].body.as_ref().unwrap().media[0].content;
    let Content::Multipart(parts) = content else { panic!("{content:?}") };
    assert!(parts.len() == 3 && parts.iter().all(|part| part.content == Content::Bytes));
}

#[test]
fn a_download_of_swagger_has_bytes_after_the_overlay() {
    let responses = json!({ "200": { "description": "A file.", "schema": { "type": "string" } } });
    let document = json!({
        "swagger": "2.0",
        "info": { "title": "Test", "version": "1.0.0" },
        "paths": { "/file": { "get": { "produces": ["application/*"], "responses": responses } } },
    });
    let contract = remedied(&document, &lower(&document, &[]).1);
    assert_eq!(contract.operations[0].responses[0].media[0].content, Content::Bytes);
}

#[test]
fn an_operation_is_generated_with_its_nested_parameter_as_a_string() {
    let schema = json!({ "type": "array", "items": { "properties": { "key": {} } } });
    let parameter = json!({ "name": "all", "in": "query", "schema": schema });
    for entry in [parameter.clone(), json!({ "$ref": "#/components/parameters/All" })] {
        let operation = json!({ "parameters": [entry], "responses": no_content() });
        let mut document = with_operation(&operation, &json!({}));
        document["components"]["parameters"] = json!({ "All": parameter });
        document["paths"]["/other"] = json!({ "get": { "responses": no_content() } });
        let contract = remedied(&document, &lower(&document, &[]).1);
        let parameters: Vec<_> =
            contract.operations.iter().flat_map(|one| &one.parameters).collect();
        assert!(
            matches!(parameters[..], [only] if matches!(only.ty, Type::Text(_))),
            "{parameters:?}"
        );
    }
}

#[test]
fn a_string_under_a_range_of_media_types_is_reported() {
    let path = counterpart_test_support::root().join("tests/toolkit/diagnostics/CP1549.yaml");
    crate::check("string_under_range", &std::fs::read_to_string(path).unwrap());
}

#[test]
fn a_part_with_binary_encoding_is_reported() {
    let path = counterpart_test_support::root().join("tests/toolkit/diagnostics/CP1580.yaml");
    crate::check("binary_encoding", &std::fs::read_to_string(path).unwrap());
}
