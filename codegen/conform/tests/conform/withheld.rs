//! Operations that are withheld because their names or inputs suggest that they change data.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Document, Options, Outcome, Plan, Report, Treatment};
use serde_json::{Value, json};

use crate::support::{
    Reply, all, complaints, document, item, listen, operation, run, writing_operation,
};

/// Runs against a server that accepts everything but undeclared paths, and returns the method and
/// target of each request.
fn requests(document: &str, plan: Plan) -> (Vec<String>, Report) {
    let log = Arc::new(Mutex::new(Vec::new()));
    let written = Arc::clone(&log);
    let url = listen(move |request| {
        written.lock().unwrap().push(format!("{} {}", request.method, request.target));
        let is_declared = request.method != "TRACE" && !request.target.contains("undeclared");
        Reply::json(if is_declared { 200 } else { 404 }, &json!([]))
    });

    let report = run(&url, document, &[], plan);
    let log = log.lock().unwrap().clone();
    (log, report)
}

fn writing() -> Plan {
    Plan::new(Options { requests: 20, ..all() })
}

/// Whether a run calls an operation at a path without parameters, in an API that also has
/// `/notes/{id}` and `/restore-points/{id}`.
fn is_called(plan: Plan, method: &str, path: &str, declaration: &Value) -> bool {
    let mut paths = json!({
        "/notes/{id}": item("id", "integer"),
        "/restore-points/{id}": item("id", "integer"),
    });
    paths[path][method.to_lowercase()] = declaration.clone();
    requests(&document(&paths), plan).0.contains(&format!("{method} {path}"))
}

/// A plan that lets the first operation of a document overwrite data.
fn overwriting(plan: Plan, text: &str) -> Plan {
    let (document, _) = Document::parse_with_hints(text).unwrap();
    plan.overwrite(&document.contract.operations[0])
}

fn reading() -> Plan {
    Plan::new(Options { time: all().time, ..Options::default() })
}

#[test]
fn the_search_for_the_base_path_only_requests_what_the_run_may_read() {
    let paths = json!({
        "/notes": { "get": operation(200) },
        "/trash/empty": { "post": operation(200) },
    });
    let mut text: Value = document(&paths).parse().unwrap();
    text["servers"] = json!([{ "url": "/api" }]);

    let (log, _) = requests(&text.to_string(), reading());
    assert!(log.contains(&"GET /api/notes".to_owned()), "{log:?}");
    assert!(!log.iter().any(|line| line.contains("trash")), "{log:?}");

    let (log, _) = requests(&text.to_string(), writing());
    assert!(!log.iter().any(|line| line.contains("trash")), "{log:?}");
}

#[test]
fn a_post_without_a_body_is_only_sent_if_it_adds_to_a_collection_or_is_a_query() {
    for status in [200, 201] {
        for path in
            ["/trash/empty", "/notes/erase", "/notes/read-all", "/erase-history", "/clear/history"]
        {
            assert!(!is_called(writing(), "POST", path, &operation(status)), "{path}");
        }
        for path in ["/notes", "/notes/search", "/notes:count", "/getNotes"] {
            assert!(is_called(writing(), "POST", path, &operation(status)), "{path}");
        }
    }
}

#[test]
fn a_post_without_a_body_is_sent_to_a_named_resource() {
    let id = &item("id", "integer")["parameters"];
    let paths = json!({ "/notes/{id}/pin": { "parameters": id, "post": operation(200) } });
    let values = vec![("id".to_owned(), "7".to_owned())];
    let (log, _) = requests(&document(&paths), Plan::new(Options { values, ..all() }));
    assert!(log.contains(&"POST /notes/7/pin".to_owned()), "{log:?}");
}

#[test]
fn withheld_posts_cause_one_warning_and_no_failure() {
    let text = document(&json!({
        "/trash/empty": { "post": operation(200) },
        "/users/sign-everyone-out": { "post": operation(200) },
    }));
    let (_, report) = requests(&text, writing().fail_on_untested());
    let complaints = complaints(&report);
    assert_eq!([Outcome::Fail, Outcome::Warn].map(|one| report.count(one)), [0, 1], "{complaints}");
    assert!(complaints.contains("2 operations were withheld"), "{complaints}");
    assert!(complaints.contains("`--overwrite 'POST /trash/empty'`"), "{complaints}");

    let (log, _) = requests(&text, overwriting(writing(), &text));
    assert!(log.contains(&"POST /trash/empty".to_owned()), "{log:?}");
}

#[test]
fn a_word_before_the_last_segment_counts_unless_it_names_a_collection() {
    for status in [200, 201] {
        let post = writing_operation(status, &json!({ "type": "object" }));
        for path in
            ["/notes/delete/all", "/reset/database", "/settings/import", "/bulk-update/notes"]
        {
            assert!(!is_called(writing(), "POST", path, &post), "{path}");
        }
        for path in ["/notes/import", "/restore-points/import", "/archive/search"] {
            assert!(is_called(writing(), "POST", path, &post), "{path}");
        }
    }
}

#[test]
fn a_get_that_is_named_like_a_deletion_is_withheld() {
    let with = |key: &str, text: &str| {
        let mut get = operation(200);
        get[key] = text.into();
        get
    };
    for plan in [reading, writing] {
        for (path, get, expected) in [
            ("/notes/delete/all", operation(200), false),
            ("/reset/database", operation(200), false),
            ("/deleteNotes", operation(200), false),
            ("/bin", with("operationId", "purgeBin"), false),
            ("/bin", with("summary", "Remove all notes"), false),
            ("/bin", with("summary", "Wipes the bin."), false),
            ("/bin", with("summary", "Deleted notes"), true),
            ("/restore-points", operation(200), true),
            ("/notes/deleted", operation(200), true),
        ] {
            assert_eq!(is_called(plan(), "GET", path, &get), expected, "{path} {get}");
        }
    }
}

#[test]
fn a_withheld_get_causes_no_failure_and_can_be_allowed_by_itself() {
    let id = &item("id", "integer")["parameters"];
    let text =
        document(&json!({ "/notes/delete/{id}": { "parameters": id, "get": operation(200) } }));
    let has_deleted = |log: &[String]| log.iter().any(|line| line.contains("/notes/delete/"));

    let (log, report) = requests(&text, reading().fail_on_untested());
    let complaints = complaints(&report);
    assert!(!has_deleted(&log), "{log:?}");
    assert_eq!(report.count(Outcome::Fail), 0, "{complaints}");
    assert!(complaints.contains("1 operation was withheld"), "{complaints}");

    assert!(has_deleted(&requests(&text, overwriting(reading(), &text)).0));
}

#[test]
fn a_path_parameter_does_not_lead_to_a_deletion() {
    let schema = json!({ "type": "string", "enum": ["recent", "clear", "bin", "empty"] });
    let view = json!({ "name": "view", "in": "path", "required": true, "schema": schema });
    let mut bin = operation(200);
    bin["operationId"] = "purgeBin".into();
    let paths = json!({
        "/notes/{view}": { "parameters": [view], "get": operation(200) },
        "/notes/bin": { "get": bin },
        "/notes/empty": { "post": operation(200) },
    });

    let (log, _) = requests(&document(&paths), reading());
    for (view, expected) in [("recent", true), ("clear", false), ("bin", false), ("empty", false)] {
        assert_eq!(log.contains(&format!("GET /notes/{view}")), expected, "{log:?}");
    }
}

#[test]
fn a_destructive_parameter_is_only_sent_if_the_user_allows_it() {
    let flag = |name: &str| json!({ "name": name, "in": "query", "schema": { "type": "boolean" } });
    let parameters = [flag("clear"), flag("deleted")];
    let text = document(&json!({ "/notes": { "parameters": parameters, "get": operation(200) } }));
    let sends = |plan, pair: &str| requests(&text, plan).0.iter().any(|line| line.contains(pair));
    let naming = |value: &str| {
        let values = vec![("clear".to_owned(), value.to_owned())];
        Plan::new(Options { values, time: all().time, ..Options::default() })
    };

    assert!(sends(reading(), "deleted=true"));
    assert!(!sends(reading(), "clear="));
    assert!(sends(naming("true"), "clear=true"));
    assert!(!sends(naming("false"), "clear=true"));
    assert!(sends(overwriting(reading(), &text), "clear=true"));
}

#[test]
fn a_dry_run_lists_what_a_run_would_call() {
    let mut by_id = operation(200);
    by_id["parameters"] = json!([{ "name": "id", "in": "query", "schema": { "type": "integer" } }]);
    let text = document(&json!({
        "/notes": { "get": operation(200), "post": operation(201), "delete": by_id },
        "/notes/{id}": item("id", "integer"),
        "/notes/import": { "post": writing_operation(200, &json!({ "type": "object" })) },
        "/trash/empty": { "post": operation(201) },
        "/deleteNotes": { "get": operation(200) },
    }));
    let (document, _) = Document::parse_with_hints(&text).unwrap();

    let operations = writing().dry_run(&document);
    let withheld =
        |reason: &str| Treatment::Withheld(format!("{reason}; allow it with `--overwrite`"));
    for (operation, expected) in [
        ("GET /notes", Treatment::Called),
        ("POST /notes", Treatment::Called),
        ("POST /notes/import", Treatment::Called),
        ("DELETE /notes", Treatment::OwnOrUnused),
        ("DELETE /notes/{id}", Treatment::OwnOrUnused),
        ("POST /trash/empty", withheld("it may change existing data")),
        ("GET /deleteNotes", withheld("its name suggests that it deletes data")),
    ] {
        assert!(operations.contains(&(operation.to_owned(), expected)), "{operations:#?}");
    }
}

#[test]
fn an_operation_id_that_only_starts_like_a_query_is_none() {
    for (path, id, expected) in [
        ("/history/empty", "historyEmpty", false),
        ("/notes/erase", "findAndErase", false),
        ("/notes/recent", "listRecentNotes", true),
    ] {
        let mut post = operation(200);
        post["operationId"] = id.into();
        assert_eq!(is_called(writing(), "POST", path, &post), expected, "{id}");
    }
}

#[test]
fn the_path_of_a_restricted_post_gets_no_other_method() {
    let id = &item("id", "integer")["parameters"];
    let paths = json!({ "/notes/{id}/pin": { "parameters": id, "post": operation(200) } });
    let values = vec![("id".to_owned(), "7".to_owned())];
    let (log, _) = requests(&document(&paths), Plan::new(Options { values, ..all() }));
    assert!(!log.contains(&"TRACE /notes/7/pin".to_owned()), "{log:?}");
}

#[test]
fn a_destructive_array_parameter_is_sent_with_the_named_value() {
    let schema = json!({ "type": "array", "items": { "type": "string" } });
    let parameters = json!([{ "name": "remove", "in": "query", "schema": schema }]);
    let text = document(&json!({ "/notes": { "parameters": parameters, "get": operation(200) } }));
    let values = vec![("remove".to_owned(), "a".to_owned())];
    let (log, _) = requests(&text, Plan::new(Options { values, ..all() }));
    assert!(log.contains(&"GET /notes?remove=a".to_owned()), "{log:?}");
}

#[test]
fn an_operation_that_needs_a_withheld_one_causes_no_failure() {
    let id = &item("id", "integer")["parameters"];
    let text = document(&json!({
        "/checkout": { "post": operation(201) },
        "/orders/{id}": { "parameters": id, "get": operation(200) },
    }));
    let url = listen(|_| Reply::json(404, &json!({})));
    let complaints = complaints(&run(&url, &text, &[], writing().fail_on_untested()));
    assert!(complaints.contains("1 operation was withheld"), "{complaints}");
    for failure in ["not fully tested;", "check the base path"] {
        assert!(!complaints.contains(failure), "{complaints}");
    }
}

#[test]
fn only_a_failure_that_a_withheld_operation_could_explain_is_excused() {
    for (method, path, name, status, failures) in [
        ("post", "/checkout", "view", 404, 0),
        ("post", "/checkout", "view", 409, 0),
        ("post", "/checkout", "view", 400, 1),
        ("get", "/orders/deleteAll", "cartId", 404, 0),
        ("get", "/orders/deleteAll", "view", 404, 1),
    ] {
        let parameter = json!({ "name": name, "in": "query", "schema": { "type": "string" } });
        let mut latest = operation(200);
        latest["responses"]["409"] = latest["responses"]["200"].clone();
        let text = document(&json!({
            path: { method: operation(200) },
            "/health": { "get": operation(200) },
            "/orders/latest": { "parameters": [parameter], "get": latest },
        }));
        let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
            ("GET", "/health") => Reply::json(200, &json!({})),
            _ => Reply::json(status, &json!({})),
        });
        let report = run(&url, &text, &[], writing().fail_on_untested());
        assert_eq!(report.count(Outcome::Fail), failures, "{}", complaints(&report));
    }
}
