//! Operations that are lowered differently for a progenitor-style client.

use super::{document, for_progenitor, lowered, lowered_text};

/// Compares the result for progenitor with a snapshot, and checks that it's not the usual one.
fn check(name: &str, fragment: &str) {
    let text = lowered_text(&document(fragment), &for_progenitor()).text();
    assert_ne!(text, lowered(&document(fragment)).text());
    insta::with_settings!({ description => fragment, omit_expression => true }, {
        insta::assert_snapshot!(name, text);
    });
}

#[test]
fn path_parameters_never_span_segments() {
    check(
        "spanning_parameters",
        "\
paths:
  /files/{path=**}:
    get: { operationId: getFile, responses: { '204': { description: Here. } } }
  /{parent=projects/*}/notes:
    get: { operationId: listNotes, responses: { '204': { description: Here. } } }
  /{scope}/tags:
    parameters:
      - { name: scope, in: path, required: true, schema: { type: string }, x-ms-skip-url-encoding: true }
    get: { operationId: listTags, responses: { '204': { description: Here. } } }
",
    );
}

#[test]
fn unsupported_parts_are_reported() {
    check(
        "unsupported_parts",
        "\
openapi: 3.2.0
info: { title: Test, version: 1.2.0 }
paths:
  /jobs:
    get:
      operationId: listJobs
      parameters: [{ name: session, in: cookie, style: cookie, schema: { type: string } }]
      responses: { '204': { description: Here. } }
    post:
      operationId: startJob
      servers: [{ url: /other }]
      callbacks:
        done: { '{$request.query.url}': { post: { responses: { '204': { description: Taken. } } } } }
      responses: { '204': { description: Begun. } }
x-ms-paths:
  /jobs?all=true:
    delete: { operationId: stopJobs, responses: { '204': { description: Gone. } } }
webhooks:
  born: { post: { responses: { '204': { description: Taken. } } } }
",
    );
}

#[test]
fn only_standard_streams_are_recognized() {
    check(
        "streams",
        "\
openapi: 3.2.0
info: { title: Test, version: 1.2.0 }
paths:
  /events:
    get:
      operationId: events
      responses:
        '200':
          description: Numbers.
          content: { text/event-stream: { itemSchema: { properties: { data: { type: integer } } } } }
  /gateway:
    get:
      operationId: gateway
      responses:
        '200':
          description: Notes.
          content:
            application/json:
              schema: { title: Stream result of Note, properties: { result: { type: string } } }
  /lines:
    get:
      operationId: lines
      responses:
        '200': { description: Lines., content: { application/x-jsonl: { schema: { type: string } } } }
",
    );
}
