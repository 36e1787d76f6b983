//! The advice for OpenAPI 3.2 features that aren't supported, tried on a mock.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_build::Build;
use counterpart_diagnostic::Diagnostic;
use counterpart_test_support::programs::Program;

use crate::command::folder;
use crate::workspace::run;

const DONE: &str = "responses: { '204': { description: Done. } }";

/// Writes a document with the operation `POST /a`.
fn project(name: &str, operation: &str, rest: &str) -> PathBuf {
    let root = folder(name);
    let document = format!(
        "openapi: 3.2.0\ninfo: {{ title: A, version: 1.0.0 }}\n\
         paths: {{ /a: {{ post: {{ {operation} }} }} }}\n{rest}"
    );
    fs::write(root.join("openapi.yaml"), document).unwrap();
    fs::write(root.join("overlay.yaml"), "overlay: 1.0.0\nactions: []").unwrap();
    root
}

fn taking(media_type: &str, schema: &str) -> String {
    let content = format!("{media_type}: {{ schema: {{ $ref: '{schema}' }} }}");
    format!("requestBody: {{ required: true, content: {{ {content} }} }}, {DONE}")
}

/// Applies the actions for `code`, which must remove it, and returns its diagnostics.
fn repair(root: &Path, code: &str) -> Vec<Diagnostic> {
    let diagnostics = || {
        let build = Build::new(root.join("openapi.yaml")).overlay(root.join("overlay.yaml"));
        let product = build.generate(&mut |_| ()).unwrap().into_product();
        product
            .diagnostics
            .iter()
            .filter(|found| found.code.id == code)
            .cloned()
            .collect::<Vec<_>>()
    };
    let found = diagnostics();
    let actions = found
        .iter()
        .flat_map(|one| &one.actions)
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join(", ");
    fs::write(root.join("overlay.yaml"), format!("overlay: 1.0.0\nactions: [{actions}]")).unwrap();
    assert!(!found.is_empty() && diagnostics().is_empty(), "{actions}");
    found
}

/// Posts each body to a mock with the overlay, and returns the responses.
fn post(root: &Path, media_type: &str, bodies: &[&str]) -> Vec<String> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command.current_dir(root).args(["mock", "openapi.yaml", "--overlay", "overlay.yaml"]);
    command.args(["--listen", "0"]).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut mock = Program::start(&mut command);
    let address = mock.read_address().unwrap();

    let send = |body: &&str| {
        let mut connection = TcpStream::connect(&address).unwrap();
        let request = format!(
            "POST /a HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
             Content-Type: {media_type}\r\nContent-Length: {}\r\n\r\n{body}",
            body.len()
        );
        connection.write_all(request.as_bytes()).unwrap();
        let mut response = String::new();
        connection.read_to_string(&mut response).unwrap();
        response
    };
    bodies.iter().map(send).collect()
}

fn statuses(responses: &[String]) -> Vec<&str> {
    responses.iter().map(|response| response.split(' ').nth(1).unwrap()).collect()
}

#[test]
fn the_overlay_for_node_type_leads_to_the_same_xml() {
    let schemas = "components:
  schemas:
    Shelf:
      type: object
      additionalProperties: false
      required: [id, name, books]
      properties:
        id: { type: integer, xml: { nodeType: attribute } }
        name: { type: string, xml: { nodeType: element } }
        books: { type: array, xml: { nodeType: element }, items: { type: string, xml: { name: book } } }";
    let operation = taking("application/xml", "#/components/schemas/Shelf");
    let root = project("3.2-node-type", &operation, schemas);
    let shelf = ["<Shelf id='1'><name>A</name><books><book>B</book></books></Shelf>"];
    assert_eq!(statuses(&post(&root, "application/xml", &shelf)), ["400"]);

    let found = repair(&root, "CP1107");
    assert!(found.iter().all(|one| one.message.contains("`nodeType`")), "{found:?}");
    assert_eq!(statuses(&post(&root, "application/xml", &shelf)), ["204"]);
}

#[test]
fn the_overlay_for_default_mapping_takes_missing_and_unmapped_values() {
    let schemas = "components:
  schemas:
    Pet:
      oneOf:
        - $ref: '#/components/schemas/Cat'
        - $ref: '#/components/schemas/Dog'
        - $ref: '#/components/schemas/Other'
      discriminator: { propertyName: kind, mapping: { cat: Cat }, defaultMapping: Other }
    Cat: { type: object, required: [kind, lives], properties: { kind: { const: cat }, lives: { type: integer } } }
    Dog: { type: object, properties: { barks: { type: boolean } } }
    Other: { type: object, properties: { kind: { type: string } } }";
    let operation = taking("application/json", "#/components/schemas/Pet");
    let root = project("3.2-default-mapping", &operation, schemas);
    repair(&root, "CP1103");

    let valid = [r#"{"kind":"cat","lives":9}"#, r#"{"kind":"Dog"}"#, r#"{"kind":"fish"}"#, "{}"];
    assert_eq!(statuses(&post(&root, "application/json", &valid)), ["204"; 4]);
    let invalid = [r#"{"kind":"cat"}"#, r#"{"kind":"Dog","barks":1}"#];
    assert_eq!(statuses(&post(&root, "application/json", &invalid)), ["400"; 2]);
}

#[test]
fn the_overlay_for_a_security_requirement_by_uri_keeps_the_scheme() {
    let operation = format!("security: [{{ '#/components/securitySchemes/key': [] }}], {DONE}");
    let schemes =
        "components: { securitySchemes: { key: { type: apiKey, in: header, name: X-Key } } }";
    let found = repair(&project("3.2-security", &operation, schemes), "CP1560");
    let actions: Vec<_> = found[0].actions.iter().map(ToString::to_string).collect();
    assert!(
        actions.len() == 2 && actions[1].ends_with(r#"update: { "key": [] } }"#),
        "{actions:?}"
    );
}

#[test]
fn a_reference_through_self_gets_its_local_form_and_any_dialect_revision_is_known() {
    let rest = "$self: https://books.example/api
jsonSchemaDialect: https://spec.openapis.org/oas/3.2/dialect/2026-02-26
components: { schemas: { Book: { type: string } } }";
    let operation =
        taking("application/json", "https://books.example/api#/components/schemas/Book");
    let printed = run(&project("3.2-self", &operation, rest), "check openapi.yaml", 1);
    assert!(printed.contains("write `#/components/schemas/Book`"), "{printed}");
    assert!(printed.contains("CP1004") && !printed.contains("CP1506"), "{printed}");
}

#[test]
fn the_mock_sends_a_required_event_name() {
    for (required, count) in [("event, data", 3), ("data", 0)] {
        let event = format!(
            "{{ required: [{required}], properties: {{ event: {{ const: added }}, data: {{ type: string }} }} }}"
        );
        let content = format!("text/event-stream: {{ itemSchema: {event} }}");
        let operation =
            format!("responses: {{ '200': {{ description: A., content: {{ {content} }} }} }}");
        let responses = post(&project("3.2-event", &operation, ""), "text/plain", &[""]);
        assert_eq!(responses[0].matches("event: added\n").count(), count, "{responses:?}");
    }
}
