//! Builds contracts that have a list of names in one position.

use serde_json::{Value, json};

/// One operation per tag: `op0` at `/op0`, and so on.
pub(super) fn tags(names: &[&str]) -> Value {
    let problem = json!({ "$ref": "#/components/responses/Problem" });
    let mut document = document(names.iter().map(|name| json!({ "tags": [name] })));
    document["paths"]["/op0"]["post"]["responses"]["409"] = problem;
    document["components"]["responses"]["Problem"] = problem_response(&["taken"], &[]);
    document
}

pub(super) fn error_codes(names: &[&str]) -> Value {
    document([with_response("409", problem_response(names, &[]))])
}

/// Constrained numbers, each required as a property with the same name. The names are also the
/// values of a parameter named `状态`.
pub(super) fn newtypes(names: &[&str]) -> Value {
    let mut document =
        schemas(names, &json!({ "type": "number", "maximum": std::f64::consts::PI }));
    let values = json!({ "type": "string", "enum": names });
    document["paths"]["/op0"]["post"]["parameters"] =
        json!([{ "name": "状态", "in": "query", "required": true, "schema": values }]);
    document
}

/// Schemas that each have an array of the next one.
pub(super) fn ring(length: usize) -> Value {
    let mut document = document([json!({}), with_body(&reference("Table0"))]);
    for index in 0..length {
        let next = json!({ "type": "array", "items": reference(&format!("Table{}", (index + 1) % length)) });
        document["components"]["schemas"][format!("Table{index}")] = object(&["next"], &next);
    }
    document
}

/// A request body whose `parent` property refines the body's own schema.
pub(super) fn self_refining() -> Value {
    let parent = json!({ "allOf": [reference("Category")], "minProperties": 1 });
    schemas(&["Category"], &object(&["parent"], &parent))
}

/// A document for each position except tags and error codes.
pub(super) fn other_positions(names: &[&str]) -> Vec<(&'static str, Value)> {
    let string = json!({ "type": "string" });
    let ascii = ascii(names);
    let parameters = |names: &[&str], place: &str, required: bool| {
        let parameter =
            |name| json!({ "name": name, "in": place, "required": required, "schema": string });
        json!({ "parameters": names.iter().map(parameter).collect::<Value>() })
    };
    let parameters = [
        parameters(names, "query", true),
        parameters(names, "query", false),
        parameters(&ascii, "header", false),
        parameters(&ascii, "cookie", false),
    ];
    let headers =
        json!({ "description": "Done.", "headers": keyed(&ascii, &json!({ "schema": string })) });
    let properties = object(names, &string);
    let multipart = json!({ "requestBody": { "content": { "multipart/form-data": { "schema": properties } } } });

    let mut schemes = document([json!({})]);
    schemes["security"] = names.iter().map(|name| json!({ *name: [] })).collect();
    schemes["components"]["securitySchemes"] =
        keyed(names, &json!({ "type": "http", "scheme": "bearer" }));

    let mut servers = document([json!({})]);
    let url = format!("https://shop.example/{{{}}}", names.join("}{"));
    servers["servers"] =
        json!([{ "url": url, "variables": keyed(names, &json!({ "default": "a" })) }]);

    let mut webhooks = document([json!({})]);
    for name in names {
        webhooks["webhooks"][name]["post"] = json!({ "tags": [name], "responses": no_content() });
    }

    vec![
        ("operations", document(names.iter().map(|name| json!({ "operationId": name })))),
        ("objects", schemas(names, &object(&["id"], &string))),
        ("newtypes", newtypes(names)),
        ("properties", document([with_body(&properties), multipart])),
        (
            "problem-properties",
            document([with_response("409", problem_response(&["taken"], names))]),
        ),
        ("values", document([with_body(&json!({ "type": "string", "enum": names }))])),
        ("parameters", document(parameters)),
        ("headers", document([with_response("204", headers)])),
        ("schemes", schemes),
        ("servers", servers),
        ("webhooks", webhooks),
    ]
}

/// A proto for each position, and one with a ring of messages.
pub(super) fn protos(names: &[&str]) -> [(&'static str, String); 6] {
    let each = |template: &str| {
        let fill = |(name, number): (&str, usize)| {
            template.replace("NAME", name).replace('#', &number.to_string())
        };
        ascii(names).into_iter().zip(1..).map(fill).collect::<String>()
    };
    let link = |index: usize| {
        format!("message Row{index} {{ repeated Row{} next = 1; }}", (index + 1) % 40)
    };
    let ring: Vec<String> = (0..40).map(link).collect();
    let call = "(.shop.Row0) returns (.shop.Row0);";
    let row = "message Row0 {}";
    [
        ("services", each(&format!("service NAME {{ rpc Get{call} }}")) + row),
        ("methods", format!("{row} service Methods {{ {} }}", each(&format!("rpc NAME{call}")))),
        ("messages", each("message NAME { string id = 1; }") + row),
        ("fields", format!("message Row0 {{ {} }}", each("string NAME = #;"))),
        ("values", format!("{row} enum Colour {{ NO_COLOUR = 0; {} }}", each("NAME = #;"))),
        ("ring", ring.concat()),
    ]
    .map(|(position, items)| {
        let head = "syntax = 'proto3'; package shop;";
        (position, format!("{head} service Till {{ rpc Get{call} }} {items}"))
    })
}

/// A kind for each name, and one that has all of them as properties and as enum values.
pub(super) fn crds(names: &[&str]) -> String {
    let crd = |kind: &str, spec: &Value| {
        let plural = format!("{}s", kind.to_lowercase());
        let schema = json!({ "openAPIV3Schema": object(&["spec"], spec) });
        json!({
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": { "name": format!("{plural}.shop.example") },
            "spec": {
                "group": "shop.example",
                "scope": "Cluster",
                "names": { "kind": kind, "plural": plural },
                "versions": [{ "name": "v1", "served": true, "storage": true, "schema": schema }],
            },
        })
        .to_string()
    };
    let string = json!({ "type": "string" });
    let mut spec = object(names, &string);
    spec["properties"]["colour"] = json!({ "type": "string", "enum": names });

    let is_kind = |name: &&str| name.starts_with(char::is_uppercase) && !name.contains('_');
    let kinds = ascii(names).into_iter().filter(is_kind);
    let crds = kinds.map(|kind| crd(kind, &object(&["id"], &string))).chain([crd("Till", &spec)]);
    crds.collect::<Vec<_>>().join("\n---\n")
}

/// Operations that need a token. Each gets an ID and a response, unless it has its own.
fn document(operations: impl IntoIterator<Item = Value>) -> Value {
    let mut document = json!({
        "openapi": "3.1.0",
        "info": { "title": "Shop", "version": "1.0.0" },
        "security": [{ "token": [] }],
        "components": { "securitySchemes": { "token": { "type": "http", "scheme": "bearer" } } },
    });
    for (index, mut operation) in operations.into_iter().enumerate() {
        let members = operation.as_object_mut().unwrap();
        members.entry("operationId").or_insert(format!("op{index}").into());
        members.entry("responses").or_insert(no_content());
        document["paths"][format!("/op{index}")]["post"] = operation;
    }
    document
}

fn schemas(names: &[&str], schema: &Value) -> Value {
    let properties: Value = names.iter().map(|name| (*name, reference(name))).collect();
    let body = json!({ "type": "object", "required": names, "properties": properties });
    let mut document = document([with_body(&body)]);
    document["components"]["schemas"] = keyed(names, schema);
    document
}

fn problem_response(codes: &[&str], properties: &[&str]) -> Value {
    let mut schema = object(properties, &json!({ "type": "string" }));
    schema["required"] = json!(["code"]);
    schema["properties"]["code"] = json!({ "type": "string", "enum": codes });
    json!({ "description": "Failed.", "content": { "application/problem+json": { "schema": schema } } })
}

fn with_body(schema: &Value) -> Value {
    json!({ "requestBody": { "content": { "application/json": { "schema": schema } } } })
}

fn with_response(status: &str, response: Value) -> Value {
    let mut responses = no_content();
    responses[status] = response;
    json!({ "responses": responses })
}

fn no_content() -> Value {
    json!({ "204": { "description": "Done." } })
}

fn object(properties: &[&str], schema: &Value) -> Value {
    json!({ "type": "object", "properties": keyed(properties, schema) })
}

fn keyed(names: &[&str], value: &Value) -> Value {
    names.iter().map(|name| (*name, value.clone())).collect()
}

fn reference(name: &str) -> Value {
    json!({ "$ref": format!("#/components/schemas/{name}") })
}

/// The names that are ASCII identifiers, for positions that allow nothing else.
fn ascii<'n>(names: &[&'n str]) -> Vec<&'n str> {
    let is_identifier = |name: &&str| {
        name.starts_with(char::is_alphabetic)
            && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    };
    names.iter().copied().filter(is_identifier).collect()
}
