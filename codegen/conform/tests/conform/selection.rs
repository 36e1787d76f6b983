//! Operations that are left out get no request.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::sync::mpsc::channel;

use counterpart_conform::http::{Document, Plan, Selection};
use serde_json::json;

use crate::support::{Reply, all, listen, parse, run};

const PETS: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
servers: [{ url: /v1 }]
paths:
  /pets:
    post:
      operationId: addPet
      tags: [pets]
      responses:
        '201': &pet { description: A pet., content: { application/json: { schema: { type: object } } } }
    get: { operationId: listPets, tags: [pets, lists], responses: { '200': *pet } }
  /pets/mail:
    get: { operationId: sendMail, tags: [security], responses: { '200': *pet } }
  /pets/{id}:
    parameters: [{ name: id, in: path, required: true, schema: { type: string }, example: mail }]
    get: { operationId: getPet, responses: { '200': *pet } }
    delete: { operationId: removePet, responses: { '204': { description: Done. } } }
";

fn select(only: &[&str], skip: &[&str]) -> Result<Selection, String> {
    let (document, hints) = Document::parse_with_hints(PETS).unwrap();
    let owned = |patterns: &[&str]| {
        patterns.iter().map(|pattern| (*pattern).to_owned()).collect::<Vec<_>>()
    };
    Selection::new(&document, &hints, &owned(only), &owned(skip))
}

fn selected(only: &[&str], skip: &[&str]) -> String {
    let selection = select(only, skip).unwrap();
    let contract = parse(PETS).contract;
    let operations = contract.operations.iter().filter(|operation| selection.contains(operation));
    let mut names: Vec<&str> = operations.map(|operation| operation.names.wire.as_str()).collect();
    names.sort_unstable();
    names.join(" ")
}

#[test]
fn patterns_match_names_tags_and_paths() {
    assert_eq!(selected(&["addPet", "lists"], &[]), "addPet listPets");
    assert_eq!(selected(&["/pets"], &[]), "addPet listPets");
    assert_eq!(selected(&["get /pets*"], &["tag:security"]), "getPet listPets");
    assert_eq!(selected(&[], &["/p*s/*", "add_pet"]), "listPets");
    assert_eq!(selected(&["DELETE /pets/{id}"], &[]), "removePet");
}

#[test]
fn a_pattern_must_match_and_leave_something() {
    assert_eq!(
        select(&[], &["sendMails"]).unwrap_err(),
        "no operation matches `sendMails`; did you mean `sendMail`?"
    );
    assert!(select(&["/pets/mail*l"], &[]).unwrap_err().starts_with("no operation matches"));
    assert_eq!(select(&["addPet"], &["pets"]).unwrap_err(), "the patterns exclude every operation");
}

#[test]
fn an_operation_that_is_left_out_is_never_requested() {
    let (sender, receiver) = channel();
    let url = listen(move |request| {
        let _ =
            sender.send(format!("{} {}", request.method, request.target.trim_start_matches("/v1")));
        Reply::json(if request.method == "POST" { 201 } else { 200 }, &json!({ "id": "rex" }))
    });
    let selection = select(&[], &["listPets", "sendMail", "removePet"]).unwrap();
    let report = run(&url, PETS, &[], Plan::new(all()).select(selection));
    let sent: Vec<String> = receiver.try_iter().collect();
    assert!(
        ["POST /pets", "GET /pets/rex"].iter().all(|line| sent.iter().any(|one| one == line)),
        "{sent:?}"
    );
    let is_left_out = |line: &String| {
        line.starts_with("DELETE")
            || ["GET /pets", "GET /pets/", "GET /pets/mail"].contains(&line.as_str())
    };
    assert!(!sent.iter().any(is_left_out), "{sent:?}");
    let json: serde_json::Value = serde_json::from_str(&report.json()).unwrap();
    assert_eq!(json["coverage"]["totals"]["operations"], json!({ "reached": 2, "declared": 2 }));
}

#[test]
fn writes_are_only_omitted_if_one_is_selected() {
    let (document, _) = Document::parse_with_hints(PETS).unwrap();
    let omits = |plan: Plan, only: &str| {
        plan.select(select(&[only], &[]).unwrap()).omits_writes(&document.contract)
    };
    assert!(omits(Plan::default(), "pets"));
    assert!(!omits(Plan::default(), "lists"));
    assert!(!omits(Plan::new(all()), "pets"));
}

#[test]
fn a_named_value_with_a_slash_is_one_segment() {
    for (value, expected) in [("team/north", Some("/pets/team%2Fnorth")), ("a/../b", None)] {
        let (sender, targets) = channel();
        let url = listen(move |request| {
            sender.send(request.target.clone()).unwrap();
            Reply::json(200, &json!({}))
        });
        let mut options = all();
        options.values.push(("id".to_owned(), value.to_owned()));
        run(&url, PETS, &[], Plan::new(options).select(select(&["getPet"], &[]).unwrap()));

        let sent = targets.try_iter().find(|target| target.contains("%2F"));
        assert_eq!(sent.as_deref(), expected);
    }
}

#[test]
fn a_write_with_a_slash_does_not_reach_an_unselected_operation() {
    let delete = |name: &str| {
        let id =
            json!({ "name": "id", "in": "path", "required": true, "schema": { "type": "string" } });
        let responses = json!({ "204": { "description": "Deleted." } });
        json!({ "delete": { "operationId": name, "parameters": [id], "responses": responses } })
    };
    let paths = json!({ "/pets/{id}": delete("deletePet"), "/pets/{id}/toys": delete("clear") });
    let document = crate::support::document(&paths);
    let (parsed, hints) = Document::parse_with_hints(&document).unwrap();
    for (value, is_sent) in [("team/north", true), ("7/toys", false)] {
        let (sender, targets) = channel();
        let url = listen(move |request| {
            sender.send(request.target.clone()).unwrap();
            Reply::empty(204)
        });
        let mut options = all();
        options.values.push(("id".to_owned(), value.to_owned()));
        let selection = Selection::new(&parsed, &hints, &["deletePet".to_owned()], &[]).unwrap();
        run(&url, &document, &[], Plan::new(options).select(selection));

        assert_eq!(targets.try_iter().any(|target| target.contains("%2F")), is_sent, "{value}");
    }
}
