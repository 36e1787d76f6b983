//! The patterns in handler stubs. The toolkit's `init` tests compile such stubs.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use counterpart_test_support::drift::write_if_changed;
use tempfile::TempDir;

use crate::init::read;
use crate::workspace::run;

const HEAD: &str = "openapi: 3.1.0
info: { title: Notes, version: 1.0.0 }
x-done: &done { '204': { description: Done. } }
components:
  securitySchemes: { login: { type: http, scheme: bearer }, key: { type: apiKey, in: header, name: X-Key } }
  schemas:
    Note: { type: object, properties: { title: { type: string }, type: { type: string } } }
    Draft: { $ref: '#/components/schemas/Note' }
paths:
";

/// Creates a service, and returns it with the last line that `init` prints.
fn service(file: &str, contract: &str) -> (TempDir, String) {
    let root = TempDir::with_prefix("notes").unwrap();
    write_if_changed(&root.path().join(file), contract);
    let printed = run(root.path(), &format!("init {file}"), 0);
    (root, printed.lines().last().unwrap().to_owned())
}

/// Returns a file's code on one line, without the commas that rustfmt adds.
fn code(root: &Path, file: &str) -> String {
    read(root, file).split_whitespace().collect::<Vec<_>>().join(" ").replace(", }", " }")
}

fn body(schema: &str) -> String {
    format!("content: {{ application/json: {{ schema: {schema} }} }}")
}

#[test]
fn requests_bodies_and_credentials_are_destructured() {
    let note = body("{ $ref: '#/components/schemas/Note' }");
    let draft = body("{ $ref: '#/components/schemas/Draft' }");
    let paths = format!(
        "  /notes:
    post:
      operationId: add
      security: [{{ login: [], key: [] }}]
      parameters: [{{ name: dryRun, in: query, schema: {{ type: boolean }} }}]
      requestBody: {{ required: true, {note} }}
      responses: *done
    put: {{ operationId: save, requestBody: {{ {draft} }}, responses: *done }}
"
    );
    let (project, next) = service("openapi.yaml", &format!("{HEAD}{paths}"));
    assert_eq!(next, "Fill in the handlers in `src/handlers.rs`.");

    let root = project.path();
    let added = "  /ping: { get: { operationId: ping, responses: *done } }\n";
    write_if_changed(&root.join("openapi.yaml"), &format!("{HEAD}{paths}{added}"));
    run(root, "generate --handlers", 0);

    let code = code(root, "src/handlers.rs");
    for expected in [
        "let AddRequest { dry_run: _, body: _ } = request;",
        "let types::Note { title: _, r#type: _ } = request.body;",
        "{ title: _, r#type: _ }) = request.body {}",
        "let Credentials { login: _, key: _ } = credentials;",
        "let PingRequest {} = request;",
    ] {
        assert!(code.contains(expected), "{expected}\n{code}");
    }
    assert_eq!(code.matches("no `..`").count(), 1, "{code}");
}

#[test]
fn a_body_with_several_media_types_is_destructured_once() {
    let media = ["application/json", "application/x-www-form-urlencoded", "multipart/form-data"];
    let media =
        media.map(|name| format!("{name}: {{ schema: {{ $ref: '#/components/schemas/Note' }} }}"));
    let content = format!("content: {{ {} }}", media.join(", "));
    let paths = format!(
        "  /notes:
    post: {{ operationId: add, requestBody: {{ required: true, {content} }}, responses: *done }}
    put: {{ operationId: save, requestBody: {{ {content} }}, responses: *done }}"
    );
    let (project, _) = service("openapi.yaml", &format!("{HEAD}{paths}"));
    let code = code(project.path(), "src/handlers.rs");
    for expected in [
        "if let AddBody::Json(types::Note { title: _, r#type: _ }) = request.body {}",
        "if let Some(SaveBody::Json(types::Note { title: _, r#type: _ })) = request.body {}",
    ] {
        assert!(code.contains(expected), "{expected}\n{code}");
    }
    assert_eq!(code.matches("title: _").count(), 2, "{code}");
}

#[test]
fn a_body_behind_a_long_alias_is_destructured() {
    let body = body("{ type: object, properties: { text: { type: string } } }");
    let operations = ["post", "put"].map(|method| {
        format!(
            "    {method}: {{ operationId: {method}TheNoteThatBelongsToTheSelectedCustomerAccount, \
             requestBody: {{ required: true, {body} }}, responses: *done }}\n"
        )
    });
    let (project, _) =
        service("openapi.yaml", &format!("{HEAD}  /notes:\n{}", operations.concat()));
    assert!(read(project.path(), "api/src/types.rs").contains("=\n"));
    let code = code(project.path(), "src/handlers.rs");
    assert_eq!(code.matches("{ text: _ }").count(), 2, "{code}");
}

#[test]
fn structs_with_more_than_a_dozen_fields_are_only_bound() {
    for (count, is_destructured) in [(12, true), (13, false)] {
        let list = |item: fn(usize) -> String| (0..count).map(item).collect::<Vec<_>>().join(", ");
        let parameters =
            list(|at| format!("{{ name: p{at}, in: query, schema: {{ type: string }} }}"));
        let properties = list(|at| format!("f{at}: {{ type: string }}"));
        let body = body(&format!("{{ type: object, properties: {{ {properties} }} }}"));
        let paths = format!(
            "  /notes:
    get: {{ operationId: list, parameters: [{parameters}], responses: *done }}
    put: {{ operationId: save, requestBody: {{ required: true, {body} }}, responses: *done }}"
        );
        let (project, _) = service("openapi.yaml", &format!("{HEAD}{paths}"));
        let code = code(project.path(), "src/handlers.rs");
        assert_eq!(code.contains("p11: _"), is_destructured, "{code}");
        assert_eq!(code.contains("_request: ListRequest"), !is_destructured, "{code}");
        assert_eq!(code.contains("f11: _"), is_destructured, "{code}");
        assert!(code.contains("let SaveRequest { body: _ } = request;"), "{code}");
    }
}

#[test]
fn grpc_requests_are_destructured() {
    let proto = "syntax = 'proto3';
package shop.type;
import 'google/protobuf/empty.proto';
message Order {
  message Line { string sku = 1; }
  bool validate_only = 1;
  oneof payment { string card = 2; string voucher = 3; }
}
message Query { int32 page = 1 [deprecated = true]; }
service Shop {
  rpc Buy(Order) returns (Order);
  rpc Add(Order.Line) returns (stream Order);
  rpc Find(Query) returns (Order);
  rpc Ping(google.protobuf.Empty) returns (Order);
}";
    let (project, _) = service("shop.proto", proto);
    let code = code(project.path(), "src/handlers/shop.rs");
    for expected in [
        "Order { validate_only: _, payment: _ } = request;",
        "order::Line { sku: _ } = request;",
        "#[allow(deprecated)] let types::shop::r#type::Query { page: _ } = request;",
        "_request: ()",
    ] {
        assert!(code.contains(expected), "{expected}\n{code}");
    }
}

#[test]
fn init_names_the_files_that_have_stubs() {
    for (security, places) in
        [("[]", "`src/handlers/`"), ("[{ login: [] }]", "`src/handlers/` and `src/handlers.rs`")]
    {
        let paths = format!(
            "  /a: {{ get: {{ tags: [a], security: {security}, responses: *done }} }}
  /b: {{ get: {{ tags: [b], responses: *done }} }}"
        );
        let (project, next) = service("openapi.yaml", &format!("{HEAD}{paths}"));
        assert_eq!(next, format!("Fill in the handlers in {places}."));
        assert!(read(project.path(), "README.md").contains(&format!("| {places} |")));
    }
}
