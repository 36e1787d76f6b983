//! A path below one of the run's resources can still lead to existing data.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeSet;
use std::sync::mpsc::channel;

use counterpart_conform::http::{Options, Plan, Report};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, document, item, listen, object, operation, run, writing_operation,
};

/// Runs against a server that has ticket 1, and numbers new tickets from 50. `respond` handles the
/// additional `paths`. Returns the writes that it received.
fn visit(
    mut paths: Value,
    mut respond: impl FnMut(&str, &[&str]) -> Option<Reply> + Send + 'static,
) -> (Report, Vec<Received>) {
    let (sender, writes) = channel();
    let mut tickets = BTreeSet::from(["1".to_owned()]);
    let mut last = 49;
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("POST", ["tickets"]) => {
            last += 1;
            tickets.insert(last.to_string());
            Reply::json(201, &json!({ "id": last }))
        }
        (_, ["tickets", id, ..]) if !tickets.contains(*id) => Reply::json(404, &json!({})),
        (method, ["tickets", id]) => {
            tickets.retain(|other| method != "DELETE" || other != id);
            Reply::json(200, &json!({}))
        }
        (method, segments) => {
            if !matches!(method, "GET" | "TRACE") {
                sender.send(request.clone()).unwrap();
            }
            respond(method, segments).unwrap_or_else(|| Reply::json(404, &json!({})))
        }
    });

    paths["/tickets"] = json!({ "post": operation(201) });
    paths["/tickets/{ticketId}"] = item("ticketId", "integer");
    let report = run(&url, &document(&paths), &[], Plan::new(Options { requests: 40, ..all() }));
    (report, writes.try_iter().collect())
}

fn ticket_id() -> Value {
    item("ticketId", "integer")["parameters"][0].take()
}

/// The writes that have an ID at the end of their path, or as the `labelId` in their body.
fn uses_of(id: &str, writes: &[Received]) -> Vec<String> {
    let uses =
        writes.iter().filter(|one| one.segments().ends_with(&[id]) || one.json()["labelId"] == id);
    uses.map(|one| format!("{} {}", one.method, one.target)).collect()
}

/// `POST /tickets/{ticketId}/agents` returns a resource that lives at `/agents/{id}`.
fn agent_paths(status: u16, id_type: &str) -> Value {
    let mut agent = item("id", id_type);
    agent["get"]["responses"]["200"] = json!({ "description": "An agent." });
    json!({
        "/tickets/{ticketId}/agents": { "parameters": [ticket_id()], "post": operation(status) },
        "/agents/{id}": agent,
    })
}

#[test]
fn an_existing_numbered_agent_is_kept_despite_status_201() {
    let (_, writes) = visit(agent_paths(201, "integer"), |method, path| match (method, path) {
        ("POST", ["tickets", _, "agents"]) => Some(Reply::json(201, &json!({ "id": 2 }))),
        ("GET", ["agents", id @ ("1" | "2" | "3")]) => Some(Reply::json(200, &json!({ "id": id }))),
        _ => None,
    });
    assert_ne!(uses_of("agents", &writes), [""; 0]);
    assert_eq!(uses_of("2", &writes), [""; 0]);
}

#[test]
fn a_listed_agent_is_kept_despite_status_201() {
    let mut paths = agent_paths(201, "string");
    paths["/agents"] = json!({ "get": operation(200) });
    let (_, writes) = visit(paths, |method, path| match (method, path) {
        ("POST", ["tickets", _, "agents"]) => Some(Reply::json(201, &json!({ "id": "ann" }))),
        ("GET", ["agents"]) => Some(Reply::json(200, &json!([{ "id": "bob" }, { "id": "ann" }]))),
        _ => None,
    });
    assert_ne!(uses_of("agents", &writes), [""; 0]);
    assert_eq!(uses_of("ann", &writes), [""; 0]);
}

/// Agents 1 to 3 exist, and each `POST` creates another with status 200.
fn create_agents(paths: Value) -> (Report, Vec<Received>) {
    let mut agents = BTreeSet::from([1, 2, 3]);
    let mut last = 3;
    visit(paths, move |method, path| {
        let id = match (method, path) {
            ("POST", ["tickets", _, "agents"]) => {
                last += 1;
                agents.insert(last);
                last
            }
            ("GET", ["agents", id]) => *agents.get(&id.parse().ok()?)?,
            ("DELETE", ["agents", id]) => agents.take(&id.parse().ok()?)?,
            _ => return None,
        };
        Some(Reply::json(200, &json!({ "id": id })))
    })
}

#[test]
fn the_first_new_agent_is_deleted_if_its_number_was_vacant() {
    let (_, writes) = create_agents(agent_paths(200, "integer"));
    assert!(uses_of("4", &writes).contains(&"DELETE /agents/4".to_owned()));
}

#[test]
fn the_first_new_agent_is_reported_if_agents_cannot_be_read() {
    let mut paths = agent_paths(200, "integer");
    paths["/agents/{id}"].as_object_mut().unwrap().remove("get");
    let (report, writes) = create_agents(paths);
    assert_eq!(uses_of("4", &writes), [""; 0]);
    assert!(report.json().contains("\"/agents/4\""), "{}", report.json());
}

/// The writes that use an existing label, which the server finds below any ticket. `is_listed`
/// says whether a ticket's list shows it.
fn uses_of_label(id: &'static str, id_type: &str, is_listed: fn(&str) -> bool) -> Vec<String> {
    let mut label = item("labelId", id_type);
    label["parameters"].as_array_mut().unwrap().push(ticket_id());
    let pin =
        writing_operation(200, &object(&json!({ "labelId": { "type": id_type } }), &["labelId"]));
    let paths = json!({
        "/tickets/{ticketId}/labels": { "parameters": [ticket_id()], "get": operation(200) },
        "/tickets/{ticketId}/labels/{labelId}": label,
        "/tickets/{ticketId}/pin": { "parameters": [ticket_id()], "post": pin },
    });

    let (_, writes) = visit(paths, move |_, path| {
        let body = match path {
            ["tickets", ticket, "labels"] if is_listed(ticket) => json!([{ "labelId": id }]),
            ["tickets", _, "labels" | "pin"] => json!([]),
            ["tickets", _, "labels", label] if *label == id => json!({ "labelId": id }),
            _ => return None,
        };
        Some(Reply::json(200, &body))
    });
    uses_of(id, &writes)
}

#[test]
fn an_existing_id_is_not_used_below_a_new_parent() {
    for id in ["f47ac10b-58cc-4372-a567-0e02b2c3d479", "bug"] {
        assert_eq!(uses_of_label(id, "string", |ticket| ticket == "1"), [""; 0]);
    }
}

#[test]
fn a_shared_label_is_kept_after_a_parent_that_listed_it_is_deleted() {
    assert_eq!(uses_of_label("1", "integer", |_| true), [""; 0]);
}
