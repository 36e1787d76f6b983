//! What an exclusion removes from a crate's `openapi.json`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_test_support::drift::write_if_changed;
use serde_json::{Value, json};

use crate::init::{package, read};
use crate::workspace::run;

/// Only what has `Secret` or `secret` in its name belongs to the `internal` tag.
const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
security: [{ token: [] }]
x-counterpart:
  notation: 1
  problems:
    schema: { $ref: '#/components/schemas/Problem' }
    codes:
      secret_lock: { status: 409, members: { lock: { schema: { $ref: '#/components/schemas/SecretLock' } } } }
      gone: { status: 410 }
paths:
  /pets:
    post:
      operationId: addPet
      tags: [pets]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                cat: { $ref: '#/components/schemas/Cat' }
                shape: { $ref: '#/components/schemas/Shape' }
                size: { $ref: '#/components/schemas/a%20b~1c/properties/size' }
                color: { $ref: '#color' }
      responses: &done { '204': { description: Done. } }
      x-counterpart: { problems: [gone] }
      callbacks:
        progress:
          '{$request.query.url}':
            post: { responses: *done }
            put:
              operationId: secretProgress
              tags: [internal]
              requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/SecretProgress' } } } }
              responses: *done
  /secret: { $ref: '#/components/pathItems/Secret' }
webhooks:
  petAdded: { post: { tags: [pets], responses: *done } }
  secretAudit:
    post:
      tags: [internal]
      requestBody: { $ref: '#/components/requestBodies/SecretAudit' }
      responses: *done
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
    secretKey: { type: apiKey, in: header, name: Key }
  pathItems:
    Secret:
      get:
        operationId: secretReport
        tags: [internal]
        security: [{ secretKey: [] }]
        parameters: [{ $ref: '#/components/parameters/SecretDepth' }]
        responses: { '200': { $ref: '#/components/responses/SecretReport' } }
        x-counterpart: { problems: [secret_lock] }
  parameters:
    SecretDepth: { name: depth, in: query, schema: { type: integer } }
  requestBodies:
    SecretAudit: { content: { application/json: { schema: { $ref: '#/components/schemas/SecretEvent' } } } }
  responses:
    SecretReport: { description: It., content: { application/json: { schema: { $ref: '#/components/schemas/SecretReport' } } } }
  schemas:
    Problem: { type: object, required: [code], properties: { code: { type: string } } }
    Pet: &parent { type: object, required: [kind], properties: { kind: { type: string } }, discriminator: { propertyName: kind } }
    Cat: { allOf: [{ $ref: '#/components/schemas/Pet' }, { properties: { lives: { type: integer } } }] }
    Dog: { allOf: [{ $ref: '#/components/schemas/Pet' }, { properties: { tricks: { type: integer } } }] }
    Puppy: { allOf: [{ $ref: '#/components/schemas/Dog' }, { properties: { weeks: { type: integer } } }] }
    Shape: { type: object, required: [kind], properties: { kind: { type: string } }, discriminator: { propertyName: kind, mapping: { disc: Disc } } }
    Disc: { type: object, properties: { kind: { type: string } } }
    a b/c: { type: object, properties: { size: { type: integer } } }
    Color: { $anchor: color, type: string }
    Unused: { type: object, properties: { note: { $ref: '#/components/schemas/Note' } } }
    Note: { type: string }
    SecretLock: { type: string }
    SecretProgress: { type: integer }
    SecretEvent: *parent
    SecretLogin: { allOf: [{ $ref: '#/components/schemas/SecretEvent' }, { properties: { user: { type: string } } }] }
    SecretReport:
      type: object
      properties:
        next: { $ref: '#/components/schemas/SecretReport' }
        puppy: { $ref: '#/components/schemas/Puppy' }
        disc: { $ref: '#/components/schemas/Disc' }
        box: { $ref: '#/components/schemas/a%20b~1c' }
        color: { $ref: '#/components/schemas/Color' }
        note: { $ref: '#/components/schemas/Note' }
";

/// Generates a crate with these options, and returns its document, which must be valid.
fn served(name: &str, document: &str, options: &str) -> Value {
    let root = package(name);
    write_if_changed(&root.join("openapi.yaml"), document);
    let options = format!("document = '../openapi.yaml'\n{options}");
    write_if_changed(&root.join("api/counterpart.toml"), &options);
    run(&root, "generate --output api", 0);

    write_if_changed(&root.join("served.json"), &read(&root, "api/openapi.json"));
    run(&root, "check served.json", 0);
    serde_json::from_str(&read(&root, "served.json")).unwrap()
}

fn keys(object: &Value) -> Vec<&str> {
    let mut keys: Vec<&str> = object.as_object().unwrap().keys().map(String::as_str).collect();
    keys.sort_unstable();
    keys
}

#[test]
fn an_exclusion_removes_what_only_excluded_operations_use() {
    for options in [
        "tag = '!internal'",
        "operation = '!secret*'",
        "operation = ['!secret_report', '!secret_audit', '!secret_progress']",
        "tag = 'pets'\noperation = '!secretProgress'",
    ] {
        let document = served("served-excluding", DOCUMENT, options);
        assert!(!document.to_string().to_lowercase().contains("secret"), "{options}\n{document:#}");

        let schemas = "Cat,Color,Disc,Dog,Gone,Note,Pet,Problem,Puppy,Shape,Unused,a b/c";
        assert_eq!(keys(&document["components"]["schemas"]).join(","), schemas, "{options}");
        assert_eq!(keys(&document["components"]["securitySchemes"]), ["token"]);
        assert_eq!(keys(&document["webhooks"]), ["petAdded"]);
        let callback = &document["paths"]["/pets"]["post"]["callbacks"]["progress"];
        assert_eq!(keys(&callback["{$request.query.url}"]), ["post"]);
    }
}

#[test]
fn a_selection_without_an_exclusion_only_removes_paths() {
    let document = served("served-selecting", DOCUMENT, "tag = 'pets'");
    assert_eq!(keys(&document["paths"]), ["/pets"]);
    assert_eq!(keys(&document["webhooks"]), ["petAdded", "secretAudit"]);
    assert_eq!(document["components"]["schemas"]["SecretLock"], json!({ "type": "string" }));
}

/// Bundlers such as swagger-cli write a schema where it's first used, and refer to it from there.
#[test]
fn a_target_in_an_excluded_operation_moves_to_the_components() {
    const SHARING: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    post:
      operationId: addPet
      parameters: [{ $ref: '#/paths/~1secret/get/parameters/0' }]
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/webhooks/secret/post/requestBody/content/application~1json/schema/properties/pet' }
      responses: { '204': { description: Done. } }
  /secret:
    get:
      tags: [internal]
      parameters: [{ name: depth, in: query, schema: { type: integer } }]
      responses: { '204': { $ref: '#/webhooks/secret/post/responses/204' } }
webhooks:
  secret:
    post:
      tags: [internal]
      requestBody:
        content:
          application/json:
            schema:
              properties:
                age: { $ref: '#/components/schemas/Age', maximum: 30 }
                pet:
                  properties:
                    age: { $ref: '#/webhooks/secret/post/requestBody/content/application~1json/schema/properties/age' }
                    mother: { $ref: '#/webhooks/secret/post/requestBody/content/application~1json/schema/properties/pet' }
      responses: { '204': { description: Secret. } }
components:
  schemas:
    Age: { type: integer }
";
    let document = served("served-sharing", SHARING, "tag = '!internal'");
    assert!(!document.to_string().to_lowercase().contains("secret"), "{document:#}");

    let target = |holder: &Value| document.pointer(&holder["$ref"].as_str().unwrap()[1..]).unwrap();
    let operation = &document["paths"]["/pets"]["post"];
    assert_eq!(target(&operation["parameters"][0])["name"], "depth");
    let pet = target(&operation["requestBody"]["content"]["application/json"]["schema"]);
    assert_eq!(target(&pet["properties"]["mother"]), pet);
    let age = target(&pet["properties"]["age"]);
    assert_eq!(age["maximum"], 30);
    assert_eq!(target(age), &json!({ "type": "integer" }));
}

#[test]
fn an_exclusion_removes_the_tags_that_only_excluded_operations_have() {
    const TAGGED: &str = "openapi: 3.2.0
info: { title: Pets, version: 1.0.0 }
tags:
  - { name: guide }
  - { name: animals }
  - { name: pets, parent: animals }
  - { name: internal }
  - { name: audit, parent: internal }
x-tagGroups: [{ name: All, tags: [pets, audit] }, { name: Staff, tags: [internal] }]
paths:
  /pets:
    get: { tags: [pets], responses: &done { '204': { description: Done. } } }
    delete: { tags: [internal, audit, animals, pets], responses: *done }
";
    let document = served("served-tags", TAGGED, "tag = '!internal'");
    let names = document["tags"].as_array().unwrap().iter().map(|tag| &tag["name"]);
    assert_eq!(names.collect::<Vec<_>>(), ["guide", "animals", "pets"]);
    assert_eq!(document["x-tagGroups"], json!([{ "name": "All", "tags": ["pets"] }]));
}
