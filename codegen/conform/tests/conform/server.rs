//! Reports about a small server, which keeps to its document except for one planted fault.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::time::Duration;

use counterpart_conform::http::{Calls, Client, Format, Options, Plan, Report, Request};
use serde_json::{Value, json};

use crate::support::{Reply, all, listen, parse};

const DOCUMENT: &str = r"
openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    get:
      operationId: listPets
      parameters: [{ name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 50 } }]
      responses:
        '200': { description: All., content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Pet' } } } } }
        '400': { description: Invalid. }
    post:
      operationId: addPet
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/NewPet' } } } }
      responses:
        '201': { description: Added., content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }
        '400': { description: Invalid. }
  /pets/{petId}:
    get:
      operationId: getPet
      parameters: [{ name: petId, in: path, required: true, schema: { type: integer } }]
      responses:
        '200': { description: One., content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }
        '400': { description: Invalid. }
        '404': { description: None. }
components:
  schemas:
    NewPet:
      type: object
      additionalProperties: false
      required: [name]
      properties: { name: { type: string, minLength: 1, maxLength: 20 } }
    Pet:
      type: object
      additionalProperties: false
      required: [id, name]
      properties: { id: { type: integer }, name: { type: string } }
";

/// A response: status and JSON body.
type Answer = (u16, Option<Value>);

type Handler = fn(&str, &str, &[u8]) -> Answer;

fn pet() -> Value {
    json!({ "id": 7, "name": "Rex" })
}

/// The server without faults.
fn respond(method: &str, target: &str, body: &[u8]) -> Answer {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    match (method, path.split('/').collect::<Vec<_>>().as_slice()) {
        ("GET", ["", "pets"]) => match query.strip_prefix("limit=").map(str::parse) {
            None | Some(Ok(1..=50)) => (200, Some(json!([pet()]))),
            _ => (400, None),
        },
        ("POST", ["", "pets"]) => {
            let body: Value = serde_json::from_slice(body).unwrap_or_default();
            let length = body["name"].as_str().map_or(0, |name| name.chars().count());
            let is_closed = body.as_object().is_some_and(|members| members.len() == 1);
            if is_closed && (1..=20).contains(&length) { (201, Some(pet())) } else { (400, None) }
        }
        ("GET", ["", "pets", id]) => match id.parse::<i64>() {
            Ok(7) => (200, Some(pet())),
            Ok(_) => (404, None),
            Err(_) => (400, None),
        },
        (_, ["", "pets", ..]) => (405, None),
        _ => (404, None),
    }
}

fn serve(respond: Handler) -> String {
    listen(move |request| match respond(&request.method, &request.target, &request.body) {
        (405, _) => Reply::empty(405).with("Allow", "GET"),
        (status, Some(body)) => Reply::json(status, &body),
        (status, None) => Reply::empty(status),
    })
}

/// The checks that did not pass, with their command lines. The port is different in each run.
fn findings(respond: Handler, calls: Calls) -> String {
    let url = serve(respond);
    let credentials = vec![("Authorization".to_owned(), "Bearer hunter2".to_owned())];
    let client = Client::new(&url, credentials, Duration::from_mins(1)).unwrap();
    let mut report = Report::new(Format::Json);
    let options = Options { calls, ..all() };
    Plan::new(options).check_server(&client, &parse(DOCUMENT), &mut report).unwrap();
    for one in report.differences() {
        let line = format!("{} {}\n", one.id, one.operation);
        assert!(include_str!("server_ids.txt").contains(&line), "new or changed ID: {line}");
    }

    let text =
        report.checks().iter().filter(|check| check.outcome.as_str() != "pass").map(|check| {
            let curl = check.curl.as_deref().unwrap_or_default();
            format!("{} {}: {}\n{curl}", check.outcome.as_str(), check.id, check.message)
        });
    text.collect::<Vec<_>>().join("\n").replace(&url, "URL")
}

#[test]
fn a_server_that_keeps_to_its_document_passes() {
    assert_eq!(findings(respond, Calls::All), "");
}

#[test]
fn operations_that_change_data_are_only_called_on_request() {
    fn reading(method: &str, target: &str, body: &[u8]) -> Answer {
        assert!(matches!(method, "GET" | "TRACE"), "{method}");
        respond(method, target, body)
    }
    assert_eq!(
        findings(reading, Calls::Reading),
        "skip POST /pets: not called: it may modify data\n"
    );
}

#[test]
fn planted_faults_are_found_once_each() {
    let faults: [(&str, Handler); 7] = [
        ("an undeclared status", |method, target, body| match respond(method, target, body) {
            (404, _) if target.starts_with("/pets/") => (410, None),
            other => other,
        }),
        ("an unknown property", |method, target, body| match respond(method, target, body) {
            (200, Some(Value::Object(mut pet))) => {
                pet.insert("color\u{1b}[2J".to_owned(), json!("red"));
                (200, Some(pet.into()))
            }
            other => other,
        }),
        ("a wrong type in a list", |method, target, body| match respond(method, target, body) {
            (200, Some(Value::Array(_))) => (200, Some(json!([{ "id": "7", "name": "Rex" }]))),
            other => other,
        }),
        ("no limit for a parameter", |method, target, body| match target {
            "/pets?limit=51" => (200, Some(json!([]))),
            _ => respond(method, target, body),
        }),
        ("no limits for a body", |method, target, body| match respond(method, target, body) {
            (400, _) if method == "POST" && serde_json::from_slice::<Value>(body).is_ok() => {
                (201, Some(pet()))
            }
            other => other,
        }),
        ("a crash", |method, target, body| match respond(method, target, body) {
            (400, _) if method == "POST" => (500, None),
            other => other,
        }),
        ("a handler for every method", |_, target, body| respond("GET", target, body)),
    ];
    let reports =
        faults.map(|(name, respond)| format!("# {name}\n{}", findings(respond, Calls::All)));
    assert!(reports.iter().all(|report| report.contains("\nfail ")), "{reports:#?}");
    insta::assert_snapshot!(reports.join("\n"));
}

#[test]
fn a_stream_that_stays_open_is_a_response() {
    for (media_type, read) in [("text/event-stream", ""), ("application/jsonl", "1\n")] {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        std::thread::spawn(move || {
            let start = format!("HTTP/1.1 200 OK\r\nContent-Type: {media_type}\r\n\r\n1\n{{");
            let mut open = Vec::new();
            for mut stream in listener.incoming().flatten() {
                BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty);
                open.extend(stream.write_all(start.as_bytes()).map(|()| stream));
            }
        });
        // The lines are read until the timeout, so a long one is only used if the machine is too
        // busy for a short one.
        let response = [1, 10, 100].into_iter().find_map(|seconds| {
            let client = Client::new(&url, Vec::new(), Duration::from_secs(seconds)).unwrap();
            client.send(&Request::new("GET", "/")).ok()
        });
        assert_eq!(
            response.map(|response| (response.status, response.body)),
            Some((200, read.into()))
        );
    }
}

#[test]
fn any_timeout_can_be_used() {
    let client = Client::new(&serve(respond), Vec::new(), Duration::MAX).unwrap();
    assert_eq!(client.send(&Request::new("GET", "/pets")).unwrap().status, 200);
}

#[test]
fn an_array_with_a_huge_minimum_is_not_generated() {
    let schema =
        json!({ "type": "array", "minItems": 4_000_000_000_u64, "items": { "type": "boolean" } });
    let body = json!({ "required": true, "content": { "application/json": { "schema": schema } } });
    let operation =
        json!({ "requestBody": body, "responses": { "204": { "description": "Done." } } });
    assert_eq!(
        only_check("post", &operation),
        "failed to generate a valid request for this operation"
    );
}

/// The only check of a document with one operation at `/pets`, against a server that accepts
/// everything.
fn only_check(method: &str, operation: &Value) -> String {
    let info = json!({ "title": "Pets", "version": "1.0.0" });
    let document =
        json!({ "openapi": "3.1.0", "info": info, "paths": { "/pets": { method: operation } } });
    let client =
        Client::new(&serve(|_, _, _| (204, None)), Vec::new(), Duration::from_mins(1)).unwrap();
    let mut report = Report::new(Format::Json);
    let options = all();
    Plan::new(options).check_server(&client, &parse(&document.to_string()), &mut report).unwrap();
    let id = format!("{} /pets", method.to_uppercase());
    report.checks().iter().find(|check| check.id == id).unwrap().message.clone()
}

#[test]
fn parameters_that_allow_null_do_not_prevent_requests() {
    let schema = json!({ "anyOf": [{ "type": "string" }, { "type": "null" }] });
    let parameter =
        |number| json!({ "name": format!("p{number}"), "in": "query", "schema": schema });
    let parameters: Vec<Value> = (0..20).map(parameter).collect();
    let operation =
        json!({ "parameters": parameters, "responses": { "204": { "description": "Done." } } });
    assert!(only_check("get", &operation).ends_with(" × 204"));
}

#[test]
fn a_skipped_operation_names_its_media_type() {
    let schema = json!({ "type": "object", "xml": { "name": "pet" }, "properties": { "note": { "type": "string" } } });
    let body = json!({ "required": true, "content": { "application/xml": { "schema": schema } } });
    let operation =
        json!({ "requestBody": body, "responses": { "204": { "description": "Done." } } });
    assert_eq!(
        only_check("post", &operation),
        "not called: generating `application/xml` request bodies isn't supported"
    );
}

#[test]
fn requests_that_a_pass_through_operation_takes_are_not_judged() {
    let passing = "paths:
  /{path}:
    get:
      operationId: proxy
      parameters: [{ name: path, in: path, required: true, schema: { type: string } }]
      responses: { '200': { description: Any. } }
      x-counterpart: { pass-through: { rest: path, methods: any } }
";
    let document = parse(&DOCUMENT.replacen("paths:\n", passing, 1));
    let url = serve(|method, target, body| match respond(method, target, body) {
        own @ (..405, _) if target.starts_with("/pets") => own,
        _ => (200, None),
    });
    let client = Client::new(&url, Vec::new(), Duration::from_mins(1)).unwrap();
    let mut report = Report::new(Format::Json);
    Plan::new(all()).check_server(&client, &document, &mut report).unwrap();
    let others = report.checks().iter().filter(|check| check.outcome.as_str() != "pass");
    let others: Vec<_> = others.map(|check| (check.outcome.as_str(), check.id.as_str())).collect();
    assert_eq!(others, [("skip", "GET /{path}")]);
}
