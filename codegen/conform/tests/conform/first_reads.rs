//! The reads that record existing data don't take a response away from the tests.

use counterpart_conform::http::{Outcome, Plan, Report};
use serde_json::{Value, json};

use crate::support::{Reply, all, complaints, document, has_succeeded, listen, operation, run};

/// Runs against a server whose `GET /next` returns `first` once, and then the `later` status.
fn respond_once(first: Reply, later: u16) -> Report {
    let mut first = Some(first);
    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("GET", "/next") => first.take().unwrap_or_else(|| Reply::json(later, &json!({}))),
        _ => Reply::empty(404),
    });
    let text = document(&json!({ "/next": { "get": operation(200) } }));
    run(&url, &text, &[], Plan::new(all()))
}

#[test]
fn an_operation_that_only_succeeds_once_is_reached() {
    let report = respond_once(Reply::json(200, &json!({ "id": 1 })), 404);
    assert!(has_succeeded(&report, "GET /next"));
    assert_eq!(report.count(Outcome::Fail), 0, "{}", complaints(&report));
}

#[test]
fn a_fault_in_only_the_first_response_is_reported() {
    for first in [Reply::empty(500), Reply::text(200, "starting")] {
        let complaints = complaints(&respond_once(first, 200));
        assert!(complaints.contains("fail GET /next"), "{complaints}");
    }
}

#[test]
fn a_first_read_that_came_too_early_is_sent_again() {
    for status in [404, 503] {
        let report = respond_once(Reply::empty(status), 200);
        assert_eq!(report.count(Outcome::Fail), 0, "{}", complaints(&report));
    }
}

#[test]
fn a_test_repeats_a_request_from_the_base_path_search() {
    let mut first = Some(Reply::json(200, &json!({})));
    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("GET", "/api/next") => first.take().unwrap_or_else(|| Reply::empty(500)),
        _ => Reply::empty(404),
    });
    let mut text: Value = document(&json!({ "/next": { "get": operation(200) } })).parse().unwrap();
    text["servers"] = json!([{ "url": "/api" }]);

    let complaints = complaints(&run(&url, &text.to_string(), &[], Plan::new(all())));
    assert!(complaints.contains("fail GET /next"), "{complaints}");
}
