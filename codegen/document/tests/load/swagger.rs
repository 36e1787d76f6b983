//! The conversion of Swagger 2.0 to OpenAPI 3.0.

use counterpart_diagnostic::{Diagnostics, Sources, Span};
use counterpart_document::load::{Node, Version, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::to_json;

struct Loaded {
    sources: Sources,
    diagnostics: Diagnostics,
    workspace: Option<Workspace>,
}

impl Loaded {
    /// The root document `api.yaml` has `swagger` in its first line, and the content from its
    /// second line on.
    fn new(content: &str, others: &[(&str, &str)]) -> Self {
        let root = format!("swagger: 2.0\n{}", content.trim_start());
        let mut files = BTreeMap::from([(PathBuf::from("api.yaml"), root.into_bytes())]);
        files.extend(
            others.iter().map(|(name, text)| (PathBuf::from(name), text.as_bytes().to_vec())),
        );
        let overlays: Vec<PathBuf> =
            files.keys().filter(|path| path.ends_with("overlay.yaml")).cloned().collect();
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let workspace = Workspace::load_with_overlays(
            Path::new("api.yaml"),
            &overlays,
            &files,
            &mut sources,
            &mut diagnostics,
        );
        Self { sources, diagnostics, workspace }
    }

    fn workspace(&self) -> &Workspace {
        self.workspace.as_ref().expect("the document is loaded")
    }

    fn node(&self, pointer: &str) -> Node<'_> {
        self.workspace().root().at(pointer).expect(pointer)
    }

    fn json(&self, pointer: &str) -> Value {
        json_of(self.node(pointer))
    }

    fn follow<'w>(&'w self, node: Node<'w>) -> Node<'w> {
        let resolver = Resolver::new(self.workspace(), Version::V3_0);
        resolver
            .follow(node, Position::Schema, &mut Diagnostics::default())
            .expect("the target exists")
            .node
    }

    /// The file and the line, such as `api.yaml:3`.
    fn line(&self, span: Span) -> String {
        let source = self.sources.get(span.source);
        format!("{}:{}", source.name(), source.position(span.start).line)
    }

    /// The code and the line of each diagnostic.
    fn reported(&self) -> Vec<String> {
        self.diagnostics
            .iter()
            .map(|found| format!("{} {}", found.code, self.line(found.labels[0].span)))
            .collect()
    }
}

fn json_of(node: Node<'_>) -> Value {
    serde_json::from_str(&to_json(node)).expect("valid JSON")
}

/// A document whose third line has the properties of its only operation.
fn with_operation(properties: &str) -> Loaded {
    Loaded::new(&format!("paths:\n  /a: {{ post: {{ {properties} }} }}"), &[])
}

const OPERATION: &str = "/paths/~1a/post";

#[test]
fn servers() {
    for (content, urls, reported) in [
        (
            "host: a.example\nbasePath: /v1/\nschemes: [http, https]",
            "https://a.example/v1 http://a.example/v1",
            "",
        ),
        ("host: a.example\nbasePath: /", "https://a.example", "CP0052 api.yaml:2"),
        ("host: 'http://a.example/'\nbasePath: v1", "http://a.example/v1", ""),
        ("host: ''\nbasePath: /v1\nschemes: [https]", "/v1", ""),
        (
            "schemes: [https, http]\npaths: { /a: { get: { schemes: [https] } } }",
            "",
            "CP0051 api.yaml:3",
        ),
    ] {
        let loaded = Loaded::new(content, &[]);
        let servers = loaded.node("").get("servers").into_iter().flat_map(Node::items);
        let found: Vec<&str> = servers.filter_map(|server| server.get("url")?.as_str()).collect();
        assert_eq!(found.join(" "), urls, "{content}");
        assert_eq!(loaded.reported().join(", "), reported, "{content}");
        assert_eq!(Version::of(loaded.node(""), &mut Diagnostics::default()), Some(Version::V3_0));
    }
}

#[test]
fn invalid_values_that_the_conversion_drops_are_reported() {
    let parameter =
        |properties: &str| with_operation(&format!("parameters: [{{ name: n, {properties} }}]"));
    for (loaded, expected) in [
        (Loaded::new("definitions: [a]", &[]), "`definitions` expects an object, found an array"),
        (Loaded::new("host: 5", &[]), "`host` expects a string, found `5`"),
        (
            Loaded::new("schemes: [http, htps]", &[]),
            "`schemes` expects `https`, `http`, `wss` or `ws`, found `htps`",
        ),
        (with_operation("consumes: { a: b }"), "`consumes` expects media types, found an object"),
        (
            parameter("in: query, type: array, collectionFormat: 5"),
            "`collectionFormat` expects a string, found `5`",
        ),
        (
            parameter("in: formData, type: string, required: 1"),
            "`required` expects `true` or `false`, found `1`",
        ),
    ] {
        assert_eq!(
            loaded.diagnostics.iter().map(|found| found.message.as_str()).collect::<Vec<_>>(),
            [expected]
        );
    }
}

#[test]
fn security_schemes() {
    let content = "
securityDefinitions:
  basic: { type: basic }
  key: { type: apiKey, in: header, name: Key }
  service: { type: oauth2, flow: application, tokenUrl: /token }
  user: { type: oauth2, flow: accessCode, authorizationUrl: /login, tokenUrl: /token, scopes: { read: Reads. } }
";
    let code = json!({ "authorizationUrl": "/login", "tokenUrl": "/token", "scopes": { "read": "Reads." } });
    let expected = json!({
        "basic": { "type": "http", "scheme": "basic" },
        "key": { "type": "apiKey", "in": "header", "name": "Key" },
        "service": { "type": "oauth2", "flows": { "clientCredentials": { "tokenUrl": "/token", "scopes": {} } } },
        "user": { "type": "oauth2", "flows": { "authorizationCode": code } },
    });
    assert_eq!(Loaded::new(content, &[]).json("/components/securitySchemes"), expected);
}

#[test]
fn keywords_of_a_parameter_become_its_schema() {
    let loaded = with_operation(
        "parameters: [{ name: n, in: query, type: integer, maximum: 9, x-example: 1, x-other: 2 }, \
         { name: s, in: query, type: array, items: { type: string, enum: [a] }, enum: [a] }]",
    );
    let list = json!({ "type": "array", "items": { "type": "string", "enum": ["a"] } });
    let expected = json!([
        { "name": "n", "in": "query", "example": 1, "x-other": 2, "schema": { "type": "integer", "maximum": 9 } },
        { "name": "s", "in": "query", "style": "form", "explode": false, "schema": list },
    ]);
    assert_eq!(loaded.json(OPERATION)["parameters"], expected);
}

#[test]
fn an_array_whose_format_has_no_equivalent_is_a_string() {
    let string = json!({ "type": "string" });
    let strings = json!({ "type": "array", "items": { "type": "string" } });
    let parameter = "/parameters/0/schema";
    let part = "/requestBody/content/multipart~1form-data/schema/properties/n";
    for (properties, pointer, expected) in [
        ("in: query, collectionFormat: tsv, items: { type: integer }", parameter, &string),
        ("in: header, collectionFormat: ssv, items: { type: integer }", parameter, &string),
        ("in: path, collectionFormat: pipes, items: { type: integer }", parameter, &string),
        ("in: formData, items: { type: integer }", part, &string),
        (
            "in: query, items: { type: array, collectionFormat: pipes, items: { type: integer } }",
            parameter,
            &strings,
        ),
    ] {
        let loaded = with_operation(&format!(
            "consumes: [multipart/form-data], parameters: [{{ name: n, type: array, {properties} \
             }}]"
        ));
        assert_eq!(loaded.json(&format!("{OPERATION}{pointer}")), *expected, "{properties}");
        assert_eq!(loaded.reported(), ["CP0050 api.yaml:3"], "{properties}");
    }
}

#[test]
fn an_operation_overrides_the_body_and_the_fields_of_its_path() {
    let content = "
paths:
  /a:
    parameters: [{ name: n, in: formData, type: string, required: true }, { name: m, in: formData, type: string }]
    post: { parameters: [{ name: n, in: formData, type: array, items: { type: file }, description: Files. }] }
  /b:
    parameters: [{ name: one, in: body, schema: { type: string } }]
    post: { parameters: [{ name: other, in: body, schema: { type: string, format: binary } }] }
    put: { parameters: [{ name: field, in: formData, type: string }] }
";
    let loaded = Loaded::new(content, &[]);
    let binary = json!({ "type": "string", "format": "binary" });
    let files = json!({ "type": "array", "items": binary, "description": "Files." });
    let form = json!({ "type": "object", "properties": { "n": files, "m": { "type": "string" } } });
    let body =
        json!({ "content": { "multipart/form-data": { "schema": form } }, "required": false });
    assert_eq!(
        loaded.json("/paths/~1a"),
        json!({ "parameters": [], "post": { "parameters": [], "requestBody": body } })
    );
    let bytes = json!({ "application/octet-stream": { "schema": binary } });
    assert_eq!(loaded.json("/paths/~1b/post/requestBody/content"), bytes);
    assert_eq!(loaded.reported(), ["CP0051 api.yaml:9"]);
}

#[test]
fn responses() {
    let content = "
produces: [application/json, text/plain]
paths:
  /a:
    post:
      responses:
        200:
          schema: { type: string }
          examples: { text/plain: Hello }
          headers: { Tags: { type: array, items: { type: string }, description: Labels. } }
        201: { examples: { text/csv: 'a,b' } }
        202: { $ref: '#/definitions/Pet' }
        204: { description: Done. }
definitions: { Pet: { description: A pet. } }
";
    let string = json!({ "type": "string" });
    let pet = json!({ "schema": { "$ref": "#/components/schemas/Pet" } });
    let expected = json!({
        "200": {
            "headers": { "Tags": { "description": "Labels.", "schema": { "type": "array", "items": string } } },
            "content": { "application/json": { "schema": string }, "text/plain": { "schema": string, "example": "Hello" } },
        },
        "201": { "content": { "text/csv": { "example": "a,b" } } },
        "202": { "description": "A pet.", "content": { "application/json": pet, "text/plain": pet } },
        "204": { "description": "Done." },
    });
    assert_eq!(Loaded::new(content, &[]).json(OPERATION)["responses"], expected);
}

#[test]
fn schemas() {
    let reference = json!({ "$ref": "#/components/schemas/A" });
    for (schema, expected) in [
        ("{ type: string, x-nullable: true }", json!({ "type": "string", "nullable": true })),
        ("{ type: string, x-nullable: false }", json!({ "type": "string", "x-nullable": false })),
        (
            "{ $ref: '#/definitions/A', type: object, x-isnullable: true }",
            json!({ "nullable": true, "allOf": [reference] }),
        ),
        ("{ type: ['null', string] }", json!({ "type": "string", "nullable": true })),
        (
            "{ type: [string, number] }",
            json!({ "anyOf": [{ "type": "string" }, { "type": "number" }] }),
        ),
        (
            "{ example: { type: file, x-nullable: true } }",
            json!({ "example": { "type": "file", "x-nullable": true } }),
        ),
        ("{ $ref: A }", reference.clone()),
    ] {
        let loaded = Loaded::new(
            &format!("definitions: {{ A: {{ properties: {{ type: {schema} }} }} }}"),
            &[],
        );
        assert_eq!(loaded.json("/components/schemas/A/properties/type"), expected, "{schema}");
    }
}

#[test]
fn references_follow_values_that_move() {
    let content = "
paths:
  /a:
    post:
      parameters: [{ name: b, in: body, schema: { type: string } }, { name: q, in: query, type: string }]
    put:
      parameters: [{ $ref: '#/paths/~1a/post/parameters/1' }]
definitions:
  Body: { $ref: '#/paths/~1a/post/parameters/0/schema' }
  Percent: { $ref: '#/definitions/100%25' }
  100%: {}
";
    let loaded = Loaded::new(content, &[]);
    for (reference, target) in [
        ("/paths/~1a/put/parameters/0", "/paths/~1a/post/parameters/0"),
        (
            "/components/schemas/Body",
            "/paths/~1a/post/requestBody/content/application~1json/schema",
        ),
        ("/components/schemas/Percent", "/components/schemas/100%"),
    ] {
        assert_eq!(loaded.follow(loaded.node(reference)).pointer(), target);
    }
    assert_eq!(loaded.line(loaded.node("/paths/~1a/post/requestBody").place()), "api.yaml:5");
}

#[test]
fn a_missing_target_is_reported_with_the_names_of_the_original() {
    let loaded =
        Loaded::new("definitions:\n  Kennel: { $ref: '#/definitions/Animol' }\n  Animal: {}", &[]);
    let resolver = Resolver::new(loaded.workspace(), Version::V3_0);
    let mut found = Diagnostics::default();
    assert_eq!(
        resolver.follow(loaded.node("/components/schemas/Kennel"), Position::Schema, &mut found),
        None
    );
    let missing = found.iter().next().expect("a diagnostic");
    assert_eq!(missing.labels[0].text, "no `Animol` in `/definitions`");
    assert_eq!(loaded.line(missing.labels[0].span), "api.yaml:3");
}

const COMMON: &str = "swagger: '2.0'
parameters:
  limit: { name: limit, in: query, type: integer }
  name: { name: name, in: formData, type: string, maxLength: 9 }
  pet: { name: pet, in: body, schema: { $ref: '#/definitions/Pet' } }
responses:
  Count: { description: A number., schema: { type: integer } }
definitions:
  Pet: { discriminator: kind, properties: { kind: { type: string, enum: [Dog, cat] } } }
  Cat: { x-ms-discriminator-value: cat, allOf: [{ $ref: '#/definitions/Pet' }] }
";

#[test]
fn other_files_are_converted_as_they_are_used() {
    let content = "
paths:
  /a:
    post:
      produces: [text/plain]
      parameters: [{ $ref: '../common.yaml#/parameters/limit' }, { $ref: '../common.yaml#/parameters/name' }]
      responses: { 200: { $ref: '../common.yaml#/responses/Count' } }
  /b: { $ref: b.yaml }
definitions:
  Dog: { allOf: [{ $ref: '../common.yaml#/definitions/Pet' }] }
";
    let item = "put: { parameters: [{ $ref: '../common.yaml#/parameters/pet' }] }";
    let loaded = Loaded::new(content, &[("../common.yaml", COMMON), ("b.yaml", item)]);
    let follow = |pointer: &str| loaded.follow(loaded.node(&format!("{OPERATION}{pointer}")));
    assert_eq!(json_of(follow("/parameters/0"))["schema"], json!({ "type": "integer" }));
    let field =
        follow("/requestBody/content/application~1x-www-form-urlencoded/schema/properties/name");
    assert_eq!(json_of(field), json!({ "type": "string", "maxLength": 9 }));
    assert_eq!(loaded.line(field.place()), "api.yaml:6");
    assert_eq!(
        loaded.line(follow("/responses/200/content/text~1plain/schema").place()),
        "../common.yaml:7"
    );

    let body = loaded
        .follow(loaded.follow(loaded.node("/paths/~1b")).at("/put/requestBody").expect("a body"));
    assert_eq!(body.pointer(), "/components/requestBodies/pet");
    let pet = loaded.follow(body.at("/content/application~1json/schema").expect("a schema"));
    let resolver = Resolver::new(loaded.workspace(), Version::V3_0);
    let mut subtypes = Vec::new();
    for entry in pet.at("/discriminator/mapping").expect("a mapping").members() {
        let subtype =
            resolver.resolve_mapping(entry.value, &mut Diagnostics::default()).expect("a subtype");
        subtypes.push(format!("{} {}", entry.name, loaded.line(subtype.place())));
    }
    assert_eq!(subtypes, ["Dog api.yaml:10", "cat ../common.yaml:10"]);
}

#[test]
fn overlays_see_the_original() {
    let overlay =
        "overlay: 1.0.0\nactions: [{ target: $.definitions.A, update: { x-nullable: true } }]";
    let loaded = Loaded::new("definitions: { A: { type: string } }", &[("overlay.yaml", overlay)]);
    assert_eq!(loaded.json("/components/schemas/A"), json!({ "type": "string", "nullable": true }));
}

#[test]
fn copies_are_limited() {
    let media_types: Vec<String> = (0..200).map(|number| format!("text/t{number}")).collect();
    let listed = media_types.join(", ");
    let long = "a".repeat(1 << 20);
    let large = format!(r#"{{ "schema": {{ "title": "{long}" }} }}"#);
    let content = format!("produces: [{listed}]\nresponses: {{ Large: {{ $ref: large.json }} }}");
    let loaded = Loaded::new(&content, &[("large.json", large.as_str())]);
    assert_eq!(loaded.reported(), ["CP0012 large.json:1"]);
    assert!(loaded.workspace.is_none());

    let containing_itself = with_operation(
        "produces: [text/plain], schema: { type: object }, responses: { 404: { $ref: '#/paths/~1a/post' } }",
    );
    assert_eq!(containing_itself.reported(), ["CP0015 api.yaml:3"]);
}
