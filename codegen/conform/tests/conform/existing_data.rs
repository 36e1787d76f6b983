//! The check of existing data at the end of a run, for users that are only shown in a list.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::time::Instant;

use counterpart_conform::http::{Options, Plan, Report};
use serde_json::{Value, json};

use crate::support::{
    Reply, all, document, has_succeeded, item, listen, object, operation, run, writing_operation,
};

const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Teams, version: 1.0.0 }
paths:
  /users:
    get: &plain { responses: &done { '200': { description: Done. } } }
  /tasks:
    post: { responses: { '201': { description: Created. } } }
  /tasks/{id}:
    parameters: [&id { name: id, in: path, required: true, schema: { type: integer } }]
    delete: *plain
  /projects:
    get: *plain
  /projects/{id}:
    get: { parameters: [*id], responses: *done }
";

/// What a run has done so far.
#[derive(Default)]
struct History {
    /// The ids of the tasks that it has created and not deleted.
    tasks: Vec<u64>,
    last_task: u64,
    removals: usize,
}

impl History {
    fn has_written(&self) -> bool {
        self.last_task > 0
    }
}

/// `read` responds to each `GET`, or returns `None` for the status 404.
fn visit(read: impl Fn(&[&str], &History) -> Option<Reply> + Send + 'static) -> Report {
    let mut history = History::default();
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("GET", segments) => read(segments, &history).unwrap_or(Reply::empty(404)),
        ("POST", ["tasks"]) => {
            history.last_task = history.last_task.max(50) + 1;
            history.tasks.push(history.last_task);
            Reply::json(201, &json!({ "id": history.last_task }))
        }
        ("DELETE", ["tasks", id]) if history.tasks.iter().any(|task| task.to_string() == *id) => {
            history.tasks.retain(|task| task.to_string() != *id);
            history.removals += 1;
            Reply::empty(200)
        }
        _ => Reply::empty(404),
    });
    run(&url, DOCUMENT, &[], Plan::new(Options { requests: 20, ..all() }))
}

fn visit_users(list: impl Fn(&History) -> Value + Send + 'static) -> Report {
    visit(move |path, history| (path == ["users"]).then(|| Reply::json(200, &list(history))))
}

/// The users up to `last`. The first write deletes the user `victim`.
fn users(last: u64, victim: u64, history: &History) -> impl Iterator<Item = Value> {
    let ids = (1..=last).filter(move |id| *id != victim || !history.has_written());
    ids.map(|id| json!({ "id": id }))
}

fn changes(report: &Report) -> Value {
    report.json().parse::<Value>().unwrap()["changes"].clone()
}

fn only_user(id: u64, state: &str) -> Value {
    let resource = format!("/users, the item whose `id` is {id}");
    json!([{ "resource": resource, "state": state, "properties": [] }])
}

#[test]
fn a_user_who_leaves_a_full_page_is_named() {
    let report = visit_users(|history| users(30, 1, history).take(10).collect());
    assert_eq!(changes(&report), only_user(1, "unknown"));

    let remarks = report.remarks();
    assert!(remarks.contains("couldn't be checked"), "{remarks}");
    assert!(remarks.contains("`id` is 1 is no longer listed"), "{remarks}");
}

#[test]
fn a_list_in_an_envelope_is_checked() {
    let report = visit_users(|history| {
        let users: Value = users(3, 1, history).collect();
        json!({ "data": { "_embedded": { "users": users } }, "errors": [] })
    });
    assert_eq!(changes(&report), only_user(1, "gone"));
}

#[test]
fn the_end_of_a_long_list_is_checked() {
    let report = visit_users(|history| users(200, 200, history).collect());
    assert_eq!(changes(&report), only_user(200, "gone"));
}

#[test]
fn a_user_beyond_the_limit_is_named() {
    // A single list of that length would be shortened.
    let report = visit_users(|history| {
        let all: Vec<Value> = users(10_001, 0, history).collect();
        json!({ "data": all[..5_000], "users": all[5_000..] })
    });
    assert_eq!(changes(&report), only_user(10_001, "unknown"));
}

#[test]
fn a_list_without_ids_is_checked() {
    let report = visit_users(|history| {
        let first = if history.has_written() { "Eve" } else { "Ann" };
        json!([{ "rollNo": 1, "name": first }, { "rollNo": 2, "name": "Bob" }])
    });
    let resource = "/users, the item whose `rollNo` is 1";
    let expected = json!({ "resource": resource, "state": "changed", "properties": ["/name"] });
    assert_eq!(changes(&report), json!([expected]));

    let report =
        visit_users(|history| json!(["ann", "bob"][..if history.has_written() { 1 } else { 2 }]));
    let expected = json!({ "resource": "/users, item 2", "state": "gone", "properties": [] });
    assert_eq!(changes(&report), json!([expected]));
}

#[test]
fn a_clock_is_no_change() {
    let start = Instant::now();
    let report = visit_users(move |history| {
        // The first response differs from the later ones, however fast the run is.
        let age = start.elapsed().as_secs() + u64::from(history.has_written());
        json!([{ "id": 1, "age": age }])
    });
    assert_eq!(changes(&report), json!([]));
}

#[test]
fn a_failed_read_does_not_show_that_a_project_is_still_there() {
    let report =
        visit(|path, history| match (path, history.removals > 0 && history.tasks.is_empty()) {
            (["projects"], false) => Some(Reply::json(200, &json!([{ "id": 1 }, { "id": 2 }]))),
            (["projects"], true) => Some(Reply::json(200, &json!([{ "id": 1 }, { "id": 3 }]))),
            (["projects", "1"], _) => Some(Reply::json(200, &json!({ "id": 1 }))),
            (["projects", "2"], _) => Some(Reply::empty(503)),
            _ => None,
        });
    let expected = json!([{ "resource": "/projects/2", "state": "unknown", "properties": [] }]);
    assert_eq!(changes(&report), expected);
}

/// The changes of a project that has the new tasks, and is first read after the run has added one.
fn changes_of_project(old_tasks: fn(&History) -> Vec<u64>) -> Value {
    changes(&visit(move |path, history| {
        let tasks = [old_tasks(history), history.tasks.clone()].concat();
        let project = json!({
            "id": 1,
            "task_ids": tasks,
            "task_count": tasks.len(),
            "last_task_id": tasks.last(),
        });
        match path {
            ["projects"] => Some(Reply::json(200, &json!([{ "id": 1 }]))),
            ["projects", "1"] => Some(Reply::json(200, &project)),
            _ => None,
        }
    }))
}

#[test]
fn the_removal_of_test_data_is_no_change() {
    assert_eq!(changes_of_project(|_| vec![1]), json!([]));

    let changes = changes_of_project(|history| if history.removals > 0 { vec![] } else { vec![1] });
    let expected =
        json!({ "resource": "/projects/1", "state": "changed", "properties": ["/task_ids"] });
    assert_eq!(changes, json!([expected]));
}

#[test]
fn the_members_of_a_team_that_came_with_a_new_organisation_are_no_existing_data() {
    // The team 1 belongs to the first organisation.
    let mut orgs: Vec<Option<Value>> = Vec::new();
    let url = listen(move |request| {
        let team = orgs.first().cloned().flatten().map(|name| json!({ "id": 1, "org": name }));
        let body = match (request.method.as_str(), &request.segments()[..]) {
            ("POST", ["orgs"]) => {
                orgs.push(Some(request.json()["name"].clone()));
                return Reply::json(201, &json!({ "id": orgs.len() }));
            }
            ("DELETE", ["orgs", id]) => {
                let index = id.parse::<usize>().ok().and_then(|id| id.checked_sub(1));
                index.and_then(|index| orgs.get_mut(index)?.take())
            }
            ("GET", ["teams", "1"]) => team,
            ("GET", ["teams", "1", "members"]) => team.map(|_| json!([{ "id": 7 }])),
            _ => None,
        };
        body.map_or(Reply::json(404, &json!({})), |body| Reply::json(200, &body))
    });

    let name = object(&json!({ "name": { "type": "string" } }), &["name"]);
    let id = &item("id", "integer")["parameters"];
    let mut team = id[0].clone();
    team["schema"] = json!({ "type": "integer", "minimum": 1, "maximum": 1 });
    let member = &item("memberId", "integer")["parameters"][0];
    let paths = json!({
        "/orgs": { "post": writing_operation(201, &name) },
        "/orgs/{id}": { "parameters": id, "delete": operation(200) },
        "/teams/{id}": { "parameters": [team], "get": operation(200) },
        "/teams/{id}/members": { "parameters": [team], "get": operation(200) },
        "/teams/{id}/members/{memberId}": { "parameters": [team, member], "get": operation(200) },
    });
    let report = run(&url, &document(&paths), &[], Plan::new(Options { requests: 20, ..all() }));
    assert!(has_succeeded(&report, "GET /teams/{id}/members"));
    assert_eq!(changes(&report), json!([]));
}
