//! A failure shows what the server has said, without secrets.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_conform::http::{Plan, Report};
use serde_json::{Value, json};

use crate::support::{Reply, all, document, json_of, listen, operation, run};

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
    assert_eq!(shown(200, "PNG\0\0"), "(5 bytes that are not text)");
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
