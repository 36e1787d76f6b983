//! The path of `servers`, the documentation, and operations that cannot be mocked.

use counterpart_mock::Mock;
use serde_json::json;

use crate::support::{mock, send};

const DONE: &str = "responses: { 204: { description: '' } }";

#[tokio::test]
async fn paths_work_with_and_without_the_prefix_of_servers() {
    let servers = "[{ url: 'https://{host}/api/{v}/', variables: { host: { default: a }, v: { default: v1 } } }, { url: /beta }]";
    let mock = mock(&format!(
        "servers: {servers}\npaths: {{ /pets: {{ get: {{ {DONE} }} }}, /beta/own: {{ get: {{ {DONE} }} }} }}"
    ));
    for (request, status) in [
        ("GET /pets", 204),
        ("GET /%70ets", 204),
        ("GET /api/v1/pets", 204),
        ("GET /beta/pets", 204),
        ("GET /beta/own", 204),
        ("PUT /beta/own", 405),
        ("PUT /api/v1/pets", 405),
        ("GET /api/pets", 404),
        ("GET /betapets", 404),
    ] {
        assert_eq!(send(&mock, request).await.status, status, "{request}");
    }
}

#[tokio::test]
async fn a_host_without_a_scheme_is_not_a_part_of_the_prefix() {
    let mock = mock(&format!(
        "servers: [{{ url: api.example/v1 }}]\npaths: {{ /pets: {{ get: {{ {DONE} }} }} }}"
    ));
    assert_eq!(send(&mock, "GET /v1/pets").await.status, 204);
    assert_eq!(send(&mock, "GET /api.example/v1/pets").await.status, 404);
}

#[tokio::test]
async fn the_viewer_sends_its_requests_to_the_mock() {
    let servers = "servers: [{ url: 'https://api.example.com' }]";
    let id = "parameters: [{ name: id, in: path, required: true, schema: { type: string } }]";
    let mock = mock(&format!(
        "{servers}\npaths: {{ '/{{id}}': {{ {servers}, get: {{ {servers}, {id}, {DONE} }} }} }}"
    ));
    assert_eq!(mock.docs_path(), "/docs");
    assert!(send(&mock, "GET /docs").await.text().contains("swagger-ui-bundle.js"));
    assert_eq!(send(&mock, "GET /docs/swagger-ui-bundle.js").await.status, 200);
    let document = send(&mock, "GET /openapi.json").await;
    assert_eq!(document.json()["servers"], json!([{ "url": "/" }]));
    assert!(!document.text().contains("example.com"));
}

#[tokio::test]
async fn an_operation_at_docs_moves_the_viewer() {
    let mock = mock(&format!("paths: {{ /docs: {{ get: {{ {DONE} }} }} }}"));
    assert_eq!(send(&mock, "GET /docs").await.status, 204);
    assert_eq!(send(&mock, &format!("GET {}", mock.docs_path())).await.status, 200);
    assert_eq!(send(&mock, "GET /_mock/openapi.json").await.json()["info"]["title"], "Pets");
}

#[tokio::test]
async fn operations_that_cannot_be_mocked_name_the_reason() {
    let mock = mock(&format!(
        "paths:
  /fine: {{ get: {{ {DONE} }} }}
  /fine#twin: {{ get: {{ {DONE} }} }}
  /socket: {{ get: {{ responses: {{ 101: {{ description: '' }}, 400: {{ description: '' }} }} }} }}
  /odd: {{ get: {{ responses: {{ 200: {{ $ref: '#/components/responses/Odd' }} }} }} }}
components: {{ responses: {{ Odd: {{ description: '', content: {{ odd: {{}} }} }} }} }}"
    ));
    let expected = "Pets 1.0.0: 1 of 4 operations are mocked
warning: GET /fine#twin cannot be mocked: its requests are indistinguishable from `getFine`, which handles them instead
warning: GET /socket cannot be mocked: it only succeeds with a 1xx status, such as a WebSocket upgrade
warning: GET /odd cannot be mocked: `odd` is not a valid media type (openapi.yaml:8)";
    assert_eq!(mock.to_string(), expected);
    let reply = send(&mock, "GET /odd").await;
    let detail = "the operation cannot be mocked: `odd` is not a valid media type (openapi.yaml:8)";
    assert_eq!((reply.status, &reply.json()["detail"]), (501, &json!(detail)));
    assert_eq!(
        (send(&mock, "GET /socket").await.status, send(&mock, "GET /fine").await.status),
        (501, 204)
    );
}

#[test]
fn an_invalid_document_is_refused_with_its_place() {
    assert!(Mock::parse("openapi: 3.1.0\npaths: [").unwrap_err().contains("openapi.yaml:2"));
}

#[test]
fn ignored_parts_are_listed() {
    let typo =
        mock(&format!("paths:\n  /a: {{ gett: {{ {DONE} }} }}\n  /b: {{ $ref: '#/nothing' }}"))
            .to_string();
    let expected = "Pets 1.0.0: 0 of 0 operations are mocked
warning: reference target `#/nothing` does not exist (openapi.yaml:5)
warning: `gett` is not a property of a path item (openapi.yaml:4)";
    assert_eq!(typo, expected);
    let many = mock("paths: { /a: { a: 1, b: 1, c: 1, d: 1, e: 1, f: 1, g: 1 } }").to_string();
    assert!(
        many.lines().count() == 7 && many.ends_with("run `counterpart check` for the full list"),
        "{many}"
    );
}

#[tokio::test]
async fn an_unknown_path_has_a_note_with_a_similar_one() {
    let id = "parameters: [{ name: id, in: path, required: true, schema: { type: string } }]";
    let mock = mock(&format!(
        "paths: {{ /pets/: {{ get: {{ {DONE} }} }}, '/pets/{{id}}/toys': {{ get: {{ {id}, {DONE} \
         }} }} }}"
    ));
    for (path, hint) in [
        ("/pets", Some("did you mean `/pets/`?")),
        ("/pet/7/toys", Some("did you mean `/pets/{id}/toys`?")),
        ("/api/pets/7/toys", Some("did you mean `/pets/{id}/toys`?")),
        ("/", Some("the documentation is at `/docs`")),
        ("/favicon.ico", None),
    ] {
        let reply = send(&mock, &format!("GET {path}")).await;
        assert_eq!((reply.status, reply.notes().get(1).copied()), (404, hint), "{path}");
    }
}

#[tokio::test]
async fn missing_credentials_are_named() {
    let mock = mock(&format!(
        "paths: {{ /: {{ get: {{ security: [{{ a: [] }}, {{ b: [] }}], {DONE} }} }} }}
components: {{ securitySchemes: {{ a: {{ type: http, scheme: bearer }}, b: {{ type: apiKey, in: cookie, name: sid }} }} }}"
    ));
    let hint = "send `Authorization: Bearer TOKEN`, or the `sid` cookie; any value is accepted";
    assert_eq!(send(&mock, "GET /").await.notes().last(), Some(&hint));
}

#[tokio::test]
async fn any_token_has_the_required_scopes() {
    let mock = mock(&format!(
        "paths: {{ /: {{ get: {{ security: [{{ a: [read, write] }}], {DONE} }} }} }}
components: {{ securitySchemes: {{ a: {{ type: openIdConnect, openIdConnectUrl: 'https://id.example' }} }} }}"
    ));
    assert_eq!(send(&mock, "GET /\nAuthorization: Bearer a").await.status, 204);
}
