//! The requests that are sent for the parts of a document.

use std::sync::mpsc::channel;
use std::time::Duration;

use counterpart_conform::http::{Client, Options, Outcome, Plan, Request};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, complaints, document, has_succeeded, listen, object, operation, run,
};

/// The requests of a run, and its complaints.
pub(crate) struct Recording {
    pub(crate) requests: Vec<Received>,
    complaints: String,
    json: String,
}

pub(crate) fn record(parts: &str, options: Options, respond: fn(&Received) -> Reply) -> Recording {
    let (sender, receiver) = channel();
    let url = listen(move |request| {
        // The receiver lives until the run has ended.
        let _ = sender.send(request.clone());
        respond(request)
    });
    let document = format!("openapi: 3.1.0\ninfo: {{ title: Test, version: 1.0.0 }}\n{parts}");
    let report = run(&url, &document, &[("Cookie", "session=hunter2")], Plan::new(options));
    Recording {
        requests: receiver.try_iter().collect(),
        complaints: complaints(&report).replace(&url, "URL"),
        json: report.json(),
    }
}

fn accept(request: &Received) -> Reply {
    Reply::empty(if request.method == "TRACE" || request.target.starts_with("/undeclared") {
        404
    } else {
        204
    })
}

fn with_body(content: &str) -> String {
    format!(
        "paths: {{ /a: {{ post: {{ requestBody: {{ required: true, content: {content} }}, \
         responses: {{ '204': {{ description: Done. }} }} }} }} }}"
    )
}

const PING: &str = "paths: { /ping: { get: { responses: { '204': { description: Up. }, '404': { description: Not here. } } } } }";

#[test]
fn each_keyword_gets_its_limits_and_a_fault() {
    let cases = [
        (
            "{ type: integer, minimum: -4, maximum: 21, multipleOf: 2 }",
            json!([-4, 20, 0]),
            "multiple of 2|at most 21|at least -4|an integer, not",
        ),
        (
            "{ type: number, exclusiveMinimum: 0, maximum: 1.5 }",
            json!([0.01, 1.5]),
            "greater than 0, not 0|at most 1.5",
        ),
        (
            "{ type: string, maxLength: 1 }",
            json!(["", "é"]),
            "at most 1 character, not 2|a string, not null",
        ),
        ("{ type: string, pattern: '^a{2,3}$' }", json!(["aa", "aaa"]), "the pattern"),
        ("{ type: string, format: date }", json!(["2036-02-29"]), "date"),
        ("{ enum: [a, b, c, null] }", json!(["a", "b", "c", null]), "one of"),
        (
            "{ type: array, items: { type: boolean }, maxItems: 2 }",
            json!([[], [true], [false, true]]),
            "at most 2 items",
        ),
        (
            "{ type: array, items: { type: string }, uniqueItems: true, minItems: 1 }",
            json!([]),
            "duplicate items|at least 1 item",
        ),
        (
            "{ oneOf: [{ type: boolean }, { type: integer, maximum: 3 }] }",
            json!([true, false, 3]),
            "`/v` must",
        ),
        (
            "{ type: object, additionalProperties: { type: boolean }, maxProperties: 1 }",
            json!([{}]),
            "at most 1 property",
        ),
        ("{ type: integer, not: { const: 2 } }", json!([1]), "`not`"),
    ];
    for (schema, valid, faults) in cases {
        let content = format!(
            "{{ application/json: {{ schema: {{ type: object, properties: {{ v: {schema} }} }} }} \
             }}"
        );
        // Faults of the body as a whole would fill the list.
        let respond = |request: &Received| {
            if request.json().get("v").is_some() { accept(request) } else { Reply::empty(404) }
        };
        let Recording { requests, complaints, .. } = record(&with_body(&content), all(), respond);
        let sent: Vec<Value> =
            requests.iter().filter_map(|request| request.json().get("v").cloned()).collect();
        assert!(
            valid.as_array().is_some_and(|valid| valid.iter().all(|value| sent.contains(value))),
            "{schema}: {sent:?}"
        );
        assert!(
            faults.split('|').all(|fault| complaints.contains(fault)),
            "{schema}: {complaints}"
        );
    }
}

#[test]
fn parameters_get_faults_in_each_place() {
    let parameter = |place: &str| {
        format!(
            "{{ name: {place}, in: {place}, required: true, schema: {{ type: integer, maximum: 5 \
             }} }}"
        )
    };
    for place in ["path", "query", "header", "cookie"] {
        let path = if place == "path" { "/a/{path}" } else { "/a" };
        let parameter = parameter(place);
        let paths = format!(
            "paths: {{ '{path}': {{ get: {{ parameters: [{parameter}], responses: {{ '204': {{ \
             description: Done. }} }} }} }} }}"
        );
        let Recording { requests, complaints, .. } = record(&paths, all(), accept);
        assert!(
            complaints.contains(&format!("parameter `{place}` must be at most 5, not 6")),
            "{complaints}"
        );
        assert_eq!(complaints.contains("is missing"), place != "path", "{complaints}");
        assert!(requests.iter().all(|request| {
            request.header("cookie").is_some_and(|cookie| cookie.starts_with("session=hunter2"))
        }));
    }
}

#[test]
fn a_missing_value_is_no_fault_if_it_stands_for_null() {
    for (ty, is_fault) in [("[string, 'null']", false), ("string", true)] {
        let note = format!("{{ type: {ty} }}");
        let paths = format!(
            "paths:
  /a:
    post:
      parameters: [{{ name: since, in: query, required: true, schema: {note} }}]
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {{ type: object, required: [note], properties: {{ note: {note}, more: {{ type: string }} }} }}
      responses: {{ '204': {{ description: Done. }} }}"
        );
        let Recording { complaints, .. } = record(&paths, all(), accept);
        for fault in ["`since` is missing", "missing required property `note`"] {
            assert_eq!(complaints.contains(fault), is_fault, "{complaints}");
        }

        let headers = format!("{{ X-Note: {{ required: true, schema: {note} }} }}");
        let responses = format!("{{ '204': {{ description: Done., headers: {headers} }} }}");
        let paths = format!("paths: {{ /a: {{ get: {{ responses: {responses} }} }} }}");
        let Recording { complaints, .. } = record(&paths, all(), accept);
        assert_eq!(complaints.contains("missing the `X-Note` header"), is_fault, "{complaints}");
    }
}

#[test]
fn each_media_type_is_sent_with_faults() {
    let schema =
        "{ type: object, required: [count], properties: { count: { type: integer, maximum: 5 } } }";
    let file = "{ type: object, required: [file, size], properties: { file: { type: string, format: binary }, size: { enum: [s, m] } } }";
    let content = format!(
        "{{ application/x-www-form-urlencoded: {{ schema: {schema} }}, multipart/form-data: {{ \
         schema: {file} }} }}"
    );
    let Recording { requests, complaints, .. } = record(&with_body(&content), all(), accept);
    let bodies: Vec<_> =
        requests.iter().map(|request| String::from_utf8_lossy(&request.body)).collect();
    assert!(bodies.iter().any(|body| body == "count=5"));
    assert!(bodies.iter().any(|body| body.contains("name=\"file\"; filename=\"file\"\r\n")
        && body.contains("name=\"size\"\r\n\r\nm\r\n")));
    for fault in [
        "`/count` must be at most 5",
        "multipart field `file` is missing",
        "multipart field `size` must be one of",
    ] {
        assert!(complaints.contains(fault), "{complaints}");
    }
}

#[test]
fn a_required_multipart_body_has_a_part_although_all_are_optional() {
    let content = "{ multipart/form-data: { schema: { type: object, properties: { note: { type: string } } } } }";
    let Recording { requests, .. } = record(&with_body(content), all(), accept);
    let first =
        requests.iter().find(|request| request.method == "POST" && request.target == "/a").unwrap();
    assert!(String::from_utf8_lossy(&first.body).contains("name=\"note\""));
}

#[test]
fn an_id_with_a_slash_does_not_keep_an_operation_from_being_called() {
    let paths = "paths:
  /refs:
    get:
      responses:
        '200':
          description: All.
          content: { application/json: { schema: { type: array, items: { type: object, properties: { ref: { type: string } } } } } }
  /refs/{ref}:
    get:
      parameters: [{ name: ref, in: path, required: true, schema: { type: string } }]
      responses: { '204': { description: Found. }, '404': { description: Unknown. } }";
    let respond = |request: &Received| match request.target.as_str() {
        "/refs" => Reply::json(200, &json!([{ "ref": "heads/main" }])),
        _ => Reply::empty(404),
    };
    let Recording { requests, complaints, .. } = record(paths, all(), respond);
    assert!(
        requests
            .iter()
            .any(|request| request.method == "GET" && request.target.starts_with("/refs/"))
    );
    assert!(!complaints.contains("failed to generate a valid request"), "{complaints}");
}

#[test]
fn links_and_examples_supply_values() {
    let paths = "paths:
  /report:
    get:
      operationId: report
      parameters:
        - { name: of, in: query, required: true, schema: { type: string } }
        - { name: unit, in: query, required: true, schema: { type: string }, example: kg }
      responses: { '204': { description: Done. }, '404': { description: Unknown. } }
  /start:
    get:
      responses:
        '200':
          description: Started.
          content: { application/json: { schema: {} } }
          links: { next: { operationId: report, parameters: { query.of: 'job-{$response.body#/job/number}' } } }";
    let recording =
        record(paths, all(), |request| match (request.method.as_str(), request.target.as_str()) {
            ("GET", "/start") => Reply::json(200, &json!({ "job": { "number": 17 } })),
            _ if (request.query("of"), request.query("unit")) == (Some("job-17"), Some("kg")) => {
                Reply::empty(204)
            }
            _ => Reply::empty(404),
        });
    assert_eq!(recording.complaints, "");
}

#[test]
fn a_value_that_needs_another_one_is_no_fault() {
    let number = "schema: { type: integer, minimum: 1, maximum: 9 }, in: query, required: true";
    let paths = format!(
        "paths: {{ /a: {{ get: {{ parameters: [{{ name: min, {number} }}, {{ name: max, {number} \
         }}], responses: {{ '204': {{ description: Done. }}, '400': {{ description: Refused. }} \
         }} }} }} }}"
    );
    let recording = record(&paths, all(), |request| {
        let number = |name| {
            request
                .query(name)
                .and_then(|text| text.parse::<u8>().ok())
                .filter(|number| (1..=9).contains(number))
        };
        Reply::empty(if number("min").zip(number("max")).is_some_and(|(min, max)| min <= max) {
            204
        } else {
            400
        })
    });
    assert_eq!(recording.complaints, "");
}

#[test]
fn the_path_in_servers_is_used_if_the_server_has_it() {
    let document = format!(
        "servers: [{{ url: 'https://example.com/{{version}}', variables: {{ version: {{ default: v1 }} }} }}]\n{PING}"
    );
    let below = |request: &Received| {
        if request.target == "/v1/ping" { accept(request) } else { Reply::empty(404) }
    };
    assert_eq!(record(&document, all(), below).complaints, "");
    let at_root = |request: &Received| {
        if request.target == "/ping" { accept(request) } else { Reply::empty(404) }
    };
    assert_eq!(record(&document, all(), at_root).complaints, "");
    let without_scheme = format!("servers: [{{ url: api.example/v1 }}]\n{PING}");
    assert_eq!(record(&without_scheme, all(), below).complaints, "");
}

#[test]
fn a_run_with_a_wrong_base_path_fails() {
    let expected = "fail run: no request succeeded (1 × 404); check the base path: the document's \
                    paths were appended to URL";
    let complaints = record(PING, all(), |_| Reply::empty(404)).complaints;
    assert!(complaints.ends_with(expected), "{complaints}");
}

#[test]
fn a_key_in_the_query_is_sent_and_not_shown() {
    let document = format!(
        "security: [{{ key: [] }}]\ncomponents: {{ securitySchemes: {{ key: {{ type: apiKey, in: query, name: k }} }} }}\n{PING}"
    );
    let options = Options { values: vec![("k".to_owned(), "open sesame".to_owned())], ..all() };
    let recording = record(&document, options, |request| {
        Reply::empty(if request.query("k") == Some("open%20sesame") { 202 } else { 401 })
    });
    assert!(
        recording.complaints.contains("status 202 is not declared"),
        "{}",
        recording.complaints
    );
    assert!(
        recording.json.contains("/ping?k=***") && !recording.json.contains("sesame"),
        "{}",
        recording.json
    );
}

#[test]
fn only_a_named_resource_is_deleted_if_none_can_be_created() {
    let paths = "paths:
  /pets:
    get: { responses: { '200': { description: All., content: { application/json: { schema: {} } } } } }
    delete: { responses: { '204': { description: Done. } } }
  /pets/{id}:
    delete:
      parameters: [{ name: id, in: path, required: true, schema: { type: integer, minimum: 1, maximum: 99 }, example: 3 }]
      responses: { '204': { description: Done. }, '404': { description: Unknown. } }
  /reset:
    post: { responses: { '204': { description: Done. } } }";
    let changed = |values: Vec<(String, String)>| {
        let respond = |request: &Received| {
            if request.method == "GET" {
                Reply::json(200, &json!([{ "id": 5 }]))
            } else {
                accept(request)
            }
        };
        let requests = record(paths, Options { values, ..all() }, respond).requests.into_iter();
        let targets = requests
            .filter(|request| ["DELETE", "POST"].contains(&request.method.as_str()))
            .map(|request| request.target);
        targets
            .filter(|target| !target.contains("not-a-number"))
            .collect::<std::collections::BTreeSet<_>>()
    };
    assert_eq!(changed(Vec::new()), [].into());
    assert_eq!(changed(vec![("id".to_owned(), "7".to_owned())]), ["/pets/7".to_owned()].into());
}

#[test]
fn the_report_names_the_codes_that_were_not_reached() {
    let problem = |code: &str| {
        format!("{{ type: object, required: [code], properties: {{ code: {{ const: {code} }} }} }}")
    };
    let schema = format!("{{ oneOf: [{}, {}] }}", problem("busy"), problem("stale"));
    let paths = format!(
        "paths: {{ /a: {{ get: {{ responses: {{ '204': {{ description: Done. }}, '409': {{ \
         description: No., content: {{ application/json: {{ schema: {schema} }} }} }} }} }} }} }}"
    );
    let recording = record(&paths, all(), |_| Reply::json(409, &json!({ "code": "stale" })));
    let report: Value = recording.json.parse().unwrap_or_default();
    assert_eq!(
        report["coverage"]["operations"][0]["codes"],
        json!({ "reached": ["stale"], "missed": ["busy"] })
    );
}

#[test]
fn a_small_id_is_only_overwritten_if_the_run_has_created_a_resource_of_that_kind() {
    let paths = "paths:
  /orders:
    post: { responses: { '201': &done { description: Done., content: { application/json: { schema: {} } } } } }
  /orders/{id}:
    get: { parameters: [&id { name: id, in: path, required: true, schema: { type: integer } }], responses: { '200': *done } }
  /pets:
    put:
      requestBody:
        content: { application/json: { schema: { type: object, required: [id], properties: { id: { type: integer, minimum: 1, maximum: 9 } } } } }
      responses: { '200': *done }
    delete:
      parameters: [{ name: requestId, in: query, required: true, schema: { type: string, format: uuid } }]
      responses: { '200': *done }
    post: { responses: { '200': *done, '201': *done } }
  /pets/{id}:
    delete: { parameters: [*id], responses: { '200': *done } }";
    // Order 1 is new, and pet 1 is not.
    let respond = |request: &Received| {
        Reply::json(if request.target == "/orders" { 201 } else { 200 }, &json!({ "id": 1 }))
    };
    let requests = record(paths, all(), respond).requests;
    let sent = |method: &str, path: &[&str]| {
        requests.iter().any(|one| one.method == method && one.segments() == path)
    };
    assert!(sent("GET", &["orders", "1"]) && sent("POST", &["pets"]));
    assert!(
        !sent("PUT", &["pets"]) && !sent("DELETE", &["pets"]) && !sent("DELETE", &["pets", "1"])
    );
}

#[test]
fn an_update_goes_from_each_enum_value_to_each_other() {
    let schema = "{ type: object, required: [state], properties: { state: { enum: [a, b, c] } } }";
    let paths = format!(
        "paths: {{ '/a/{{id}}': {{ patch: {{ parameters: [{{ name: id, in: path, required: true, \
         schema: {{ type: integer }} }}], requestBody: {{ content: {{ application/json: {{ \
         schema: {schema} }} }} }}, responses: {{ '204': {{ description: Done. }} }} }} }} }}"
    );
    let requests = record(
        &paths,
        Options { values: vec![("id".to_owned(), "7".to_owned())], ..all() },
        accept,
    )
    .requests;
    let states: Vec<String> =
        requests.iter().map(|one| one.json()["state"].as_str().unwrap_or("-").to_owned()).collect();
    let states = states.join(" ");
    assert!(
        ["a b", "a c", "b a", "b c", "c a", "c b"].iter().all(|pair| states.contains(pair)),
        "{states}"
    );
}

#[test]
fn a_number_for_a_date_is_only_a_conversion() {
    let schema = "{ type: object, required: [at], properties: { at: { type: [string, 'null'], format: date-time } } }";
    let recording = record(
        &with_body(&format!("{{ application/json: {{ schema: {schema} }} }}")),
        all(),
        accept,
    );
    let expected = "coerced instead of rejected:\n- `/at` must be a string, not a number";
    assert!(recording.complaints.contains(expected), "{}", recording.complaints);
}

#[test]
fn a_password_is_not_sent_in_a_form_that_a_report_would_show() {
    let password = "{ type: string, minLength: 8, pattern: '^[a-z]+$' }";
    let schema =
        format!("{{ type: object, required: [password], properties: {{ password: {password} }} }}");
    let options =
        Options { values: vec![("password".to_owned(), "wonderland".to_owned())], ..all() };
    let recording = record(
        &with_body(&format!("{{ application/json: {{ schema: {schema} }} }}")),
        options,
        accept,
    );
    let bodies: String =
        recording.requests.iter().map(|request| String::from_utf8_lossy(&request.body)).collect();
    assert!(bodies.contains("wonderland"));
    assert!(!bodies.replace("wonderland", "").to_lowercase().contains("onder"), "{bodies}");
}

#[test]
fn a_command_line_shows_header_fields_that_hold_no_secret() {
    let headers = vec![("Accept".to_owned(), "application/json".to_owned())];
    let client = Client::new("http://localhost", headers, Duration::from_mins(1)).unwrap();
    let line = client.curl(&Request::new("POST", "/").with_json("1"));
    assert!(
        line.contains("-H 'Content-Type: application/json' -H 'Accept: application/json'"),
        "{line}"
    );
}

#[test]
fn a_union_can_be_its_own_variant() {
    let reference = "{ $ref: '#/components/schemas/A' }";
    let paths = with_body(&format!("{{ application/json: {{ schema: {reference} }} }}"));
    let components = format!(
        "components: {{ schemas: {{ A: {{ anyOf: [{reference}, {{ type: string }}] }} }} }}"
    );
    let requests = record(&format!("{paths}\n{components}"), all(), accept).requests;
    assert!(requests.iter().any(|request| request.json().is_string()));
}

#[test]
fn a_value_with_the_separator_of_its_segment_is_no_fault() {
    let document = "paths: { '/{page}.{format}': { get: {
        parameters: [
            { name: page, in: path, required: true, schema: { type: integer } },
            { name: format, in: path, required: true, schema: { type: string } } ],
        responses: { '204': { description: Found. }, '404': { description: None. } } } } }";
    let recording = record(document, all(), |request| {
        let has_page = request.target[1..]
            .split_once('.')
            .is_some_and(|(page, _)| page.parse::<i64>().is_ok());
        Reply::empty(if has_page && request.method == "GET" { 204 } else { 404 })
    });
    assert!(recording.requests.iter().any(|request| request.target.starts_with("/1.5.")));
    assert_eq!(recording.complaints, "");
}

#[test]
fn the_separator_of_another_segment_excuses_no_value() {
    let document = "paths: { '/{book}/{page}.{format}': { get: {
        parameters: [
            { name: book, in: path, required: true, schema: { type: integer } },
            { name: page, in: path, required: true, schema: { type: integer } },
            { name: format, in: path, required: true, schema: { type: string } } ],
        responses: { '204': { description: Found. }, '404': { description: None. } } } } }";
    let recording = record(document, all(), |request| {
        let (book, rest) = request.target[1..].split_once('/').unwrap_or_default();
        let has_book = book == "1.5" || book.parse::<i64>().is_ok();
        let has_page = rest.split_once('.').is_some_and(|(page, _)| page.parse::<i64>().is_ok());
        Reply::empty(if has_book && has_page && request.method == "GET" { 204 } else { 404 })
    });
    let complaints = recording.complaints;
    assert!(complaints.contains("parameter `book` must be an integer, not 1.5"), "{complaints}");
}

#[test]
fn a_listed_id_is_only_sent_where_it_is_valid() {
    const UUID: &str = "123e4567-e89b-42d3-a456-426614174000";
    let document = "paths: {
        /pets: { get: { responses: { '200': { description: All., content: { application/json: { schema:
            { type: array, items: { type: object, properties: { id: { type: string } } } } } } } } } },
        '/pets/{id}': { get: {
            parameters: [{ name: id, in: path, required: true, schema: { type: string, format: uuid } }],
            responses: { '204': { description: Found. }, '404': { description: None. } } } } }";
    let recording = record(document, all(), |request| match request.segments().as_slice() {
        ["pets"] => Reply::json(200, &json!([{ "id": "rex" }, { "id": UUID }])),
        ["pets", UUID] => Reply::empty(204),
        _ => Reply::empty(404),
    });
    let was_sent =
        |id: &str| recording.requests.iter().any(|request| request.segments() == ["pets", id]);
    assert_eq!([was_sent("rex"), was_sent(UUID)], [false, true]);
}

#[test]
fn a_creation_has_a_password_and_the_booleans_of_the_user() {
    let properties =
        "{ login: { type: string }, password: { type: string }, active: { type: boolean } }";
    let schema = format!("{{ type: object, required: [login], properties: {properties} }}");
    let document = with_body(&format!("{{ application/json: {{ schema: {schema} }} }}"))
        .replace("'204'", "'201'");
    let options = Options { values: vec![("active".to_owned(), "true".to_owned())], ..all() };
    let requests = record(&document, options, accept).requests;
    let first = requests.iter().find(|request| request.method == "POST").unwrap().json();
    assert!(first["active"] == true && first["password"].is_string(), "{first}");
}

#[test]
fn only_a_safe_method_may_take_a_missing_query_object_for_empty() {
    let schema = object(&json!({ "status": { "type": "string" } }), &[]);
    let mut filtered = operation(200);
    filtered["parameters"] =
        json!([{ "name": "filter", "in": "query", "required": true, "schema": schema }]);

    for (method, needs_filter, failures) in
        [("get", false, 0), ("post", true, 0), ("post", false, 1)]
    {
        let url = listen(move |request| {
            let is_refused = needs_filter && !request.target.contains("status=");
            match (request.target.starts_with("/tasks"), request.method.to_lowercase() == method) {
                (true, true) => Reply::json(if is_refused { 400 } else { 200 }, &json!({})),
                (true, false) => Reply::empty(405),
                (false, _) => Reply::empty(404),
            }
        });
        let paths = json!({ "/tasks/search": { method: filtered } });
        let report = run(&url, &document(&paths), &[], Plan::new(all()));
        assert_eq!(report.count(Outcome::Fail), failures, "{method}: {}", complaints(&report));
        assert!(has_succeeded(&report, &format!("{} /tasks/search", method.to_uppercase())));
    }
}
