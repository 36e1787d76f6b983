//! The report on a server whose only operation adds a note, which no path leads to.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::HashSet;
use std::sync::mpsc::channel;

use counterpart_conform::http::{Outcome, Plan, Report};
use serde_json::{Value, json};

use crate::support::{Reply, all, complaints, listen, run};

/// `add` responds to each valid request. A body that is not UTF-8 gets the status 400, which is not
/// declared.
fn run_with(mut add: impl FnMut(&str) -> Reply + Send + 'static) -> Report {
    let content = |schema: Value| json!({ "application/json": { "schema": schema } });
    let text = json!({ "type": "string", "maxLength": 50 });
    let note = json!({ "type": "object", "required": ["text"], "properties": { "text": text } });
    let any = json!({ "description": "Any.", "content": content(json!({})) });
    let body = json!({ "required": true, "content": content(note) });
    let paths = json!({ "/notes": { "post": { "requestBody": body, "responses": { "201": any, "422": any } } } });
    let document = json!({ "openapi": "3.1.0", "info": { "title": "Notes", "version": "1.0.0" }, "paths": paths });
    let url = listen(move |request| match request.json()["text"].as_str() {
        _ if request.method != "POST" => Reply::empty(404),
        Some(text)
            if text.chars().count() <= 50
                && request.header("content-type") == Some("application/json") =>
        {
            add(text)
        }
        _ if std::str::from_utf8(&request.body).is_err() => Reply::empty(400),
        _ => Reply::json(422, &json!({})),
    });
    run(&url, &document.to_string(), &[], Plan::new(all()))
}

/// The listed leftovers, and the ids of the notes that the run has added.
fn leftovers(response: fn(usize) -> Value) -> (Vec<Value>, Vec<usize>) {
    let (sender, receiver) = channel();
    let mut id = 0;
    let report = run_with(move |_| {
        id += 1;
        sender.send(id).unwrap();
        Reply::json(201, &response(id))
    });
    let report: Value = report.json().parse().unwrap();
    let listed = report["leftovers"].as_array().unwrap().iter().map(|one| one["resource"].clone());
    (listed.collect(), receiver.try_iter().collect())
}

#[test]
fn each_note_is_listed_by_its_id() {
    for (listed, ids) in
        [leftovers(|id| json!({ "id": id })), leftovers(|id| json!({ "note": { "id": id } }))]
    {
        assert!(!ids.is_empty());
        assert_eq!(
            listed,
            ids.iter().map(|id| format!("a resource where `id` is {id}")).collect::<Vec<_>>()
        );
    }
}

#[test]
fn notes_with_equal_texts_and_no_ids_are_all_listed() {
    let (listed, ids) = leftovers(|_| json!({}));
    assert_eq!(listed.len(), ids.len(), "{listed:?}");
}

#[test]
fn the_refusal_of_a_malformed_request_needs_no_declaration() {
    let report = run_with(|_| Reply::json(201, &json!({})));
    assert_eq!(complaints(&report), "");
    assert!(report.checks().iter().any(|check| check.message.contains("× 400")));
}

#[test]
fn the_line_for_a_duplicate_sends_the_original_first() {
    let mut texts = HashSet::new();
    let report = run_with(move |text| {
        Reply::json(if texts.insert(text.to_owned()) { 201 } else { 409 }, &json!({}))
    });
    let failure = report.checks().iter().find(|check| check.outcome == Outcome::Fail).unwrap();
    assert!(failure.message.starts_with("status 409 is not declared"), "{}", failure.message);
    let (original, duplicate) = failure.curl.as_ref().unwrap().split_once("; ").unwrap();
    assert_eq!(original, duplicate);
}
