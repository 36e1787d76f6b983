//! A failure shows what the server has said, without secrets.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_conform::http::{Outcome, Plan, Report};
use serde_json::{Value, json};

use crate::support::{Reply, all, complaints, document, json_of, listen, object, operation, run};

const TOKEN: &str = "open/sesame";

/// The server responds to `GET /a` with a status that is not declared.
fn check(status: u16, body: &str) -> Report {
    let body = body.to_owned();
    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("GET", "/a") => Reply::text(status, &body),
        _ => Reply::empty(404),
    });
    let responses = json!({ "204": { "description": "Done." } });
    let paths = json!({ "/a": { "get": { "responses": responses } } });
    run(&url, &document(&paths), &[("Authorization", &format!("Bearer {TOKEN}"))], Plan::new(all()))
}

fn shown(status: u16, body: &str) -> String {
    let report = json_of(&check(status, body));
    report["checks"][0]["response"]["body"].as_str().unwrap().to_owned()
}

#[test]
fn each_format_has_the_response() {
    let report = check(400, "{\n  \"name\": \"letters only\",\n  \"code\": 3\n}");
    let expected = json!({ "status": 400, "body": r#"{ "name": "letters only", "code": 3 }"# });

    let json = json_of(&report);
    let causes = json["causes"].as_array().unwrap();
    let cause = causes.iter().find(|cause| cause["kind"] == "response-status").unwrap();
    for holder in [&json["checks"][0], cause, &cause["differences"][0]] {
        assert_eq!(holder["response"], expected);
    }
    assert!(
        report.junit("Test").contains("\nresponse 400: { &quot;name&quot;: &quot;letters only")
    );
}

#[test]
fn secrets_are_hidden() {
    let cases = [
        (400, "unknown token open/sesame", "unknown token ***"),
        (400, r#"{"got":"open\/sesame"}"#, r#"{"got":"***"}"#),
        (400, "see /login?next=open%2Fsesame", "see /login?next=***"),
        (200, r#"{"key":"a","url":"/a?token=abc"}"#, r#"{"key":"***","url":"/a?token=***"}"#),
        (200, r#"{"accessToken":"abc"}"#, r#"{"accessToken":"***"}"#),
        (200, r#"{"session":{"id":"abc"}}"#, r#"{"session":{"id":"***"}}"#),
        (200, "access_token=abc&scope=all", "access_token=***&scope=all"),
        (400, r#"{"password":["is too short"]}"#, r#"{"password":["is too short"]}"#),
    ];
    for (status, body, expected) in cases {
        assert_eq!(shown(status, body), expected);
    }
}

#[test]
fn a_long_body_is_cut_after_its_secrets_are_hidden() {
    let start = "ä".repeat(295);
    assert_eq!(shown(400, &format!("{start}{TOKEN}xyz")), format!("{start}***xy…"));
    assert_eq!(shown(200, "PNG\0\0"), "(5 bytes of binary data)");
}

#[test]
fn a_type_that_is_not_checked_under_any_name_is_one_cause() {
    let get = |name: &str| {
        let mut get = operation(200);
        get["parameters"] =
            json!([{ "name": name, "in": "query", "schema": { "type": "integer" } }]);
        json!({ "get": get })
    };
    let paths = json!({ "/a": get("since"), "/b": get("limit"), "/c": get("before") });
    let url = listen(|request| {
        let value = request.target.rsplit_once('=').map_or("1", |(_, value)| value);
        let status = match value.parse::<f64>() {
            _ if request.method != "GET" || request.target.starts_with("/undeclared") => 404,
            Ok(number) if number.is_finite() => 200,
            _ => 400,
        };
        Reply::json(status, &json!({}))
    });

    let report = json_of(&run(&url, &document(&paths), &[], Plan::new(all())));
    let causes: Vec<&Value> = report["causes"].as_array().unwrap().iter().collect();
    assert_eq!(causes.len(), 1, "{causes:#?}");
    assert_eq!(causes[0]["operations"], json!(["GET /a", "GET /b", "GET /c"]));
    assert_eq!(causes[0]["differences"].as_array().unwrap().len(), 3);
}

/// The server responds to `GET /a` with a body, for which the document has a schema.
fn check_body(schema: &Value, body: Value, plan: Plan) -> Report {
    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("GET", "/a") => Reply::json(200, &body),
        _ => Reply::empty(404),
    });
    let mut get = operation(200);
    get["responses"]["200"]["content"]["application/json"]["schema"] = schema.clone();
    run(&url, &document(&json!({ "/a": { "get": get } })), &[("X-Api-Key", TOKEN)], plan)
}

/// The pointer and the value of each wrong part.
fn wrong_parts(report: &Report) -> Vec<String> {
    let report = json_of(report);
    let responses = report["checks"].as_array().unwrap().iter().map(|check| &check["response"]);
    let part =
        |one: &Value| Some(format!("{} {}", one["pointer"].as_str()?, one["value"].as_str()?));
    responses.filter_map(part).collect()
}

/// A list of 30 items with three kinds of mistakes, of which the first occurs twice.
fn check_items(plan: Plan) -> Report {
    let properties = json!({
        "name": { "type": "string" },
        "size": { "type": "integer", "maximum": 9 },
        "state": { "enum": ["open", "closed"] },
    });
    let mut items = json!(vec![json!({ "name": "an item", "size": 1, "state": "open" }); 30]);
    items[20]["state"] = json!("archived");
    items[21]["state"] = json!("lost");
    items[25]["size"] = json!(10);
    items[27]["name"] = Value::Null;
    check_body(&json!({ "type": "array", "items": object(&properties, &[]) }), items, plan)
}

#[test]
fn each_kind_of_mistake_is_shown_once_with_its_value() {
    let report = check_items(Plan::new(all()));
    assert_eq!(wrong_parts(&report), [r#"/20/state "archived""#, "/25/size 10", "/27/name null"]);
    assert_eq!(report.count(Outcome::Fail), 3);
    assert!(report.junit("Test").contains("response 200 at `/20/state`: &quot;archived&quot;"));
}

#[test]
fn mistakes_are_found_in_maps_in_variants_and_next_to_each_other() {
    let text = json!({ "type": "string" });
    let mut closed = object(&json!({ "id": text, "pin": { "writeOnly": true } }), &["id"]);
    closed["additionalProperties"] = json!(false);
    let variant =
        |tag| object(&json!({ "kind": { "const": tag }, "x": text, "y": text }), &["kind"]);
    let properties = json!({
        "a": { "type": "object", "additionalProperties": text },
        "b": closed,
        "c": { "oneOf": [variant("one"), variant("two")] },
    });
    let body = json!({
        "a": { "ann": 1, "bob": 2, "eve": null },
        "b": { "other": 3, "pin": 4 },
        "c": { "kind": "two", "x": 5, "y": 6 },
    });

    let report = check_body(&object(&properties, &[]), body, Plan::new(all()));
    let closed = r#"/b {"other":3,"pin":4}"#;
    let expected = ["/a/ann 1", "/a/eve null", closed, closed, "/b/pin 4", "/c/x 5", "/c/y 6"];
    assert_eq!(wrong_parts(&report), expected);
}

#[test]
fn a_wrong_value_is_shown_without_secrets() {
    let number = json!({ "type": "integer" });
    let session = object(&json!({ "id": number }), &[]);
    let properties = json!({ "echo": number, "page": object(&json!({ "session": session }), &[]) });
    let body = json!({ "echo": format!("got {TOKEN}"), "page": { "session": { "id": "abc" } } });

    let report = check_body(&object(&properties, &[]), body, Plan::new(all()));
    assert_eq!(wrong_parts(&report), [r#"/echo "got ***""#, r#"/page/session/id "***""#]);
}

#[test]
fn mistakes_after_an_accepted_one_do_not_fail_the_run() {
    let differences = check_items(Plan::new(all())).differences();
    let accepting = |indices: &[usize]| {
        let ids = indices.iter().map(|index| differences[*index].id.as_str());
        check_items(ids.fold(Plan::new(all()), Plan::accept))
    };

    let report = accepting(&[0]);
    assert_eq!((report.count(Outcome::Fail), report.count(Outcome::Warn)), (0, 2));
    assert_eq!(report.differences(), differences[1..]);
    assert_eq!(accepting(&[1]).count(Outcome::Fail), 2);
    assert_eq!(complaints(&accepting(&[0, 1, 2])), "");
}
