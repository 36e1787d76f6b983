//! `counterpart conform --response`, and a `--value` that holds JSON.

use std::fs;
use std::path::{Path, PathBuf};

use super::overlay::serve;
use crate::init::package;
use crate::workspace::run;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Rows, version: 1.0.0 }
paths:
  /query:
    post:
      operationId: query
      requestBody:
        content: { application/json: { schema: { properties: { source: { properties: { id: { type: integer } } } } } } }
      responses:
        '200':
          description: A.
          content:
            application/json:
              schema:
                type: object
                required: [cached, name]
                properties:
                  cached: { type: boolean }
                  name: { type: string, maxLength: 3 }
                  kind: { const: rows }
                  links: { properties: { next: { type: string } } }
  /file:
    get:
      responses:
        '200': { description: A., content: { application/json: { schema: { properties: { name: {}, path: {}, size: {} } } } } }
  /file/touch:
    post: { operationId: touch, responses: { '200': { $ref: '#/components/responses/Label' } } }
  /file-tags:
    post: { operationId: tag, responses: { '200': { $ref: '#/components/responses/Label' } } }
  /file/label:
    get: { operationId: label, responses: { '200': { $ref: '#/components/responses/Label' } } }
  /blob:
    get:
      operationId: blob
      responses:
        default: { description: A., content: { application/json: { schema: { type: object, properties: { data: { type: array, items: { type: integer } } } } } } }
  /export:
    get:
      operationId: export
      responses: { '200': { description: A., content: { text/plain: { schema: { type: string } } } } }
  /report/{id}:
    get:
      operationId: report
      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
      responses: { '200': { $ref: '#/components/responses/Untyped' } }
components:
  responses:
    Label: { description: A., content: { application/json: { schema: { type: object, required: [color], properties: { name: {}, color: {} } } } } }
    Untyped: { description: A., content: { application/json: { schema: {} } } }
";

fn client(name: &str) -> PathBuf {
    let root = package(&format!("saved-response-{name}"));
    fs::write(root.join("openapi.yaml"), DOCUMENT).unwrap();
    run(&root, "init openapi.yaml --only client", 0);
    root
}

/// Returns the command's output, followed by the overlay.
#[track_caller]
fn repair(root: &Path, operation: &str, saved: impl AsRef<[u8]>, code: i32) -> String {
    fs::write(root.join("saved.txt"), saved).unwrap();
    let flags = "--write-overlay observed.yaml --response saved.txt --only";
    let printed = run(root, &format!("conform {flags} {operation}"), code);
    printed + &fs::read_to_string(root.join("observed.yaml")).unwrap_or_default()
}

#[test]
fn each_way_of_saving_a_response_gives_the_same_overlay() {
    let root = client("formats");
    let body = r#"{"cached":null,"name":"private"}"#;
    let curl = format!(
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/2 200 \r\ncontent-type: application/json\r\n\
         content-encoding: gzip\r\ncontent-length: 3\r\nset-cookie: a=private\r\n\r\n{body}"
    );
    let utf16 = format!("\u{feff}{curl}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let mislabeled = format!("HTTP/1.1 200 OK\nContent-Type: text/plain\n\n{body}\n");

    let overlays =
        [body.into(), curl.into_bytes(), utf16, mislabeled.into()].map(|saved: Vec<u8>| {
            fs::write(root.join("observed.yaml"), "").unwrap();
            let printed = repair(&root, "query", saved, 0);
            assert!(
                printed.contains("/name") && printed.contains("a tolerant client reads"),
                "{printed}"
            );
            fs::read_to_string(root.join("observed.yaml")).unwrap()
        });
    assert!(overlays[0].contains("properties.cached") && !overlays[0].contains("private"));
    assert!(overlays.iter().all(|overlay| *overlay == overlays[0]), "{overlays:#?}");
}

#[test]
fn repairs_add_up_before_the_crate_lists_the_overlay() {
    let root = client("several");
    let printed = repair(&root, "query", r#"{"data":{"cached":null,"name":"a"}}"#, 0);
    assert!(printed.contains("an envelope") && printed.contains("with null"), "{printed}");

    assert!(repair(&root, "blob", r#"{"data":"AQI="}"#, 0).contains("properties.data"));

    let file = b"HTTP/1.1 200 OK\r\nContent-Type: application/zip\r\n\r\nPK\xff";
    assert!(repair(&root, "export", file, 0).contains("application/zip"));
    assert!(repair(&root, "report", file, 0).contains("*/*"));
    assert!(repair(&root, "report", "HTTP/1.1 404 Not Found\r\n\r\n", 0).contains("with 404"));
    let redirect = "HTTP/1.1 307 Moved\r\nLocation: https://rows.example/v1/report/7/\r\n\r\n";
    assert!(repair(&root, "report", redirect, 0).contains("redirects to /report/{id}/"));

    let printed = repair(&root, "export", file, 0);
    assert!(
        printed.contains("wrote 0 actions") && printed.contains("set `overlay = "),
        "{printed}"
    );
    run(&root, "generate --output api --overlay observed.yaml", 0);
    let document = fs::read_to_string(root.join("api/openapi.json")).unwrap();
    assert!(["application/zip", "*/*", "\"data\""].iter().all(|part| document.contains(part)));
}

#[test]
fn a_location_or_an_odd_name_is_no_mistake() {
    let body = r#"{"cached":null,"name":"a","@odata.context":"b"}"#;
    let saved =
        format!("HTTP/1.1 200 OK\nContent-Type: application/json\nLocation: /query\n\n{body}");
    assert!(repair(&client("harmless"), "query", saved, 0).contains("with null"));
}

#[test]
fn only_a_write_may_return_its_resource() {
    let root = client("resources");
    let file = r#"{"name":"a","path":"b","size":1}"#;
    for other in ["label", "tag"] {
        assert!(repair(&root, other, file, 2).contains("matches GET /file"), "{other}");
    }
    assert!(repair(&root, "touch", file, 0).contains("target:"));
}

#[test]
fn a_stream_is_only_declared_as_events_if_it_has_some() {
    for (body, expected) in [("data: 1\n\n", "text/event-stream: {}"), ("{}\n{}\n", "*/*\": {}")] {
        let saved = format!("HTTP/1.1 200 OK\nContent-Type: text/event-stream\n\n{body}");
        let printed = repair(&client("events"), "report", saved, 0);
        assert!(printed.contains(expected), "{printed}");
    }
}

#[test]
fn what_is_not_repaired_is_named() {
    let root = client("refusals");
    let page = "HTTP/1.1 200 OK\nContent-Type: text/html\n\n<html>";
    for (operation, saved, code, expected) in [
        ("query", r#"{"cached":true,"name":"a","kind":"cells"}"#, 1, "/kind"),
        ("query", r#"{"error":"down"}"#, 1, "reports a failure"),
        ("query", r#"{"cached":true,"name":"a","links":{"64x64":"b"}}"#, 1, "may be a map"),
        ("query", r#"{"name":"a","path":"b","size":1}"#, 2, "matches GET /file"),
        ("query", "HTTP/1.1 302 Found\nLocation: /query?a=b\n\n", 2, "`curl -iL`"),
        ("blob", "HTTP/1.1 204 No Content\n\n", 1, "separate responses for 200 and 204"),
        ("query", page, 1, "a web page"),
        ("query", &page.replace("200", "202"), 1, "a web page"),
        ("query", "HTTP/1.1 200 OK\nContent-Type: text/plain\n\ndown", 1, "text/plain"),
        ("query", "HTTP/1.1 503 Busy\n\n", 2, "the status 503"),
        ("query", "HTTP/1.1 200 OK\n{\"a\":1}", 2, "an empty line"),
        ("query", "* Connected", 2, "`curl -i`"),
        ("query", "", 2, "`curl -i`"),
        ("*", "{}", 2, "exactly one"),
    ] {
        let printed = repair(&root, operation, saved, code);
        assert!(printed.contains(expected) && !printed.contains("target:"), "{printed}");
    }
}

#[test]
fn a_value_with_json_is_sent_or_refused() {
    let root = client("values");
    let url = serve(|_| (500, ""));
    let conform = |value: &str, code| {
        run(
            &root,
            &format!("conform {url} --all --overwrite query --only query --value source={value}"),
            code,
        )
    };
    assert!(conform(r#"{"id":"x"}"#, 2).contains("invalid `--value` for `source`: `/id`"));
    assert!(conform(r#"{"id":"#, 2).contains("invalid `--value`"));
    assert!(conform(r#"{"id":7}"#, 1).contains(r#"{"source":{"id":7}}"#));
}

#[test]
fn a_run_fails_if_no_secured_operation_lets_it_in() {
    let root = package("conform-without-credentials");
    let document = "openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /health: { get: { responses: { '200': { description: A. } } } }
  /orders: { get: { security: [{ key: [] }], responses: { '200': { description: A. }, '401': { description: B. } } } }
components: { securitySchemes: { key: { type: http, scheme: bearer } } }
";
    fs::write(root.join("openapi.yaml"), document).unwrap();
    let url = serve(|request| (if request == "GET /health" { 200 } else { 401 }, ""));

    let printed = run(&root, &format!("conform {url} openapi.yaml"), 1);
    assert!(printed.contains("every secured operation denied access"), "{printed}");
    run(&root, &format!("conform {url} openapi.yaml --only /health"), 0);
}
