//! Values of a new resource that lead to an existing one, which must not change.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan};
use serde_json::{Value, json};

use crate::support::{Received, Reply, all, complaints, listen, run};

/// Each `POST` and `PATCH` requires all of the properties.
fn document(routes: &[&str], properties: &Value) -> String {
    let content = |schema: Value| json!({ "application/json": { "schema": schema } });
    let response =
        json!({ "description": "Any.", "content": content(json!({ "type": "object" })) });
    let required: Vec<&String> = properties.as_object().unwrap().keys().collect();
    let body = content(json!({ "type": "object", "required": required, "properties": properties }));
    let mut paths = json!({});
    for route in routes {
        let (method, path) = route.split_once(' ').unwrap();
        let names =
            path.split('/').filter_map(|segment| segment.strip_prefix('{')?.strip_suffix('}'));
        let parameter = |name| json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" } });
        let statuses = [if method == "POST" { "201" } else { "200" }, "404", "409"];
        let responses: Value =
            statuses.map(|status| (status, response.clone())).into_iter().collect();
        let mut operation = json!({ "parameters": names.map(parameter).collect::<Value>(), "responses": responses });
        if matches!(method, "POST" | "PATCH") {
            operation["requestBody"] = json!({ "required": true, "content": body });
        }
        paths[path][method.to_lowercase()] = operation;
    }
    json!({ "openapi": "3.1.0", "info": { "title": "Test", "version": "1.0.0" }, "paths": paths })
        .to_string()
}

/// The second segments of the paths at which a run has changed or deleted something. A request
/// without a body from `respond` gets the status 404.
fn changed(
    routes: &[&str],
    properties: &Value,
    mut respond: impl FnMut(&Received) -> Option<Value> + Send + 'static,
) -> Vec<String> {
    let log = Arc::new(Mutex::new(Vec::<String>::new()));
    let shared = Arc::clone(&log);
    let url = listen(move |request| {
        let Some(body) = respond(request) else { return Reply::json(404, &json!({})) };
        if matches!(request.method.as_str(), "PATCH" | "DELETE") {
            shared.lock().unwrap().extend(request.segments().get(1).copied().map(String::from));
        }
        Reply::json(if request.method == "POST" { 201 } else { 200 }, &body)
    });
    run(&url, &document(routes, properties), &[], Plan::new(Options { requests: 40, ..all() }));
    log.lock().unwrap().clone()
}

/// Each `POST` responds with `new`, and the resource `old` exists at the value 7.
fn check_is_kept(routes: &[&str], properties: &Value, new: Value, old: Value) {
    let respond =
        move |request: &Received| match (request.method.as_str(), request.segments().as_slice()) {
            ("POST", ["teams"]) => Some(new.clone()),
            (_, ["teams", "7", ..]) => Some(old.clone()),
            _ => None,
        };
    assert_eq!(changed(routes, properties, respond), [""; 0]);
}

fn text(name: &str) -> Value {
    json!({ name: { "type": "string" } })
}

const BY_ID: [&str; 3] = ["POST /teams", "GET /teams/{id}", "DELETE /teams/{id}"];
const BY_ANY: [&str; 4] =
    ["POST /teams", "GET /teams/{team}", "PATCH /teams/{team}", "DELETE /teams/{team}"];

#[test]
fn the_code_of_an_envelope_is_no_id() {
    check_is_kept(
        &BY_ID,
        &text("note"),
        json!({ "code": 7 }),
        json!({ "code": 7, "payload": { "id": 7 } }),
    );
}

#[test]
fn a_number_in_the_request_is_no_id() {
    let properties = json!({ "number": { "type": "integer", "minimum": 7, "maximum": 7 } });
    check_is_kept(&BY_ID, &properties, json!({}), json!({ "id": 7, "number": 7 }));
}

#[test]
fn the_only_id_of_a_response_is_no_address_if_another_resource_is_read_there() {
    for old in [json!({ "id": 3 }), json!({ "number": 7 })] {
        check_is_kept(&BY_ID, &text("note"), json!({ "id": 7 }), old.clone());
        check_is_kept(&BY_ANY, &text("note"), json!({ "id": 7 }), old);
    }
}

/// Runs three times against a server that replaces labels by name, and cannot delete them. Each
/// team with a name of one letter exists. Reading an existing label returns `status`.
fn check_reruns(routes: &[&str], status: u16) {
    let is_plain = |name: &&str| name.chars().all(|c| c.is_ascii_alphanumeric());
    let labels = Arc::new(Mutex::new(BTreeMap::<String, bool>::new()));
    let shared = Arc::clone(&labels);
    let url = listen(move |request| {
        let mut labels = shared.lock().unwrap();
        let body = request.json();
        match (
            request.method.as_str(),
            request.segments().as_slice(),
            body["name"].as_str().filter(is_plain),
        ) {
            (_, ["teams", team, ..], _) if team.len() != 1 => Reply::json(404, &json!({})),
            ("POST", [.., "labels"], Some(name)) => {
                labels.insert(format!("{}/{name}", request.target), true);
                Reply::json(201, &json!({ "name": name }))
            }
            ("GET", [.., name], _) if labels.contains_key(&request.target) => {
                Reply::json(status, &json!({ "name": name }))
            }
            _ => Reply::json(404, &json!({})),
        }
    });
    for _ in 0..3 {
        let old: Vec<String> = labels.lock().unwrap().keys().cloned().collect();
        run(&url, &document(routes, &text("name")), &[], Plan::new(all()));
        let mut labels = labels.lock().unwrap();
        let written: Vec<&String> =
            labels.iter().filter(|(_, is_written)| **is_written).map(|(path, _)| path).collect();
        assert!(
            !written.is_empty() && !written.iter().any(|path| old.contains(path)),
            "{written:?} in {old:?}"
        );
        labels.values_mut().for_each(|is_written| *is_written = false);
    }
}

#[test]
fn a_run_does_not_replace_what_an_earlier_one_with_the_same_seed_has_left() {
    check_reruns(&["POST /labels", "GET /labels/{label}"], 200);
    check_reruns(&["POST /labels", "GET /labels/{label}"], 500);
    check_reruns(&["POST /teams/{team}/labels", "GET /teams/{team}/labels/{label}"], 200);
}

#[test]
fn a_put_without_a_body_only_claims_a_new_resource_with_status_201() {
    for (status, outcome) in [(200, "warn"), (201, "fail")] {
        let url = listen(move |request| {
            Reply::json(if request.method == "PUT" { status } else { 404 }, &json!({}))
        });
        let document = document(&["PUT /following/{user}", "GET /following/{user}"], &json!({}));
        let found =
            complaints(&run(&url, &document, &[], Plan::new(Options { requests: 10, ..all() })));
        let is_it = |line: &&str| line.contains("failed to fetch a newly created resource");
        assert!(found.lines().find(is_it).is_some_and(|line| line.starts_with(outcome)), "{found}");
    }
}

#[test]
fn an_id_that_cannot_be_read_may_be_the_number_of_another_resource() {
    let routes = ["POST /teams", "DELETE /teams/{team}"];
    check_is_kept(&routes, &text("note"), json!({ "id": 7, "number": 31 }), json!({}));
}

#[test]
fn the_id_of_a_parent_that_cannot_be_read_may_be_the_name_of_another_one() {
    let routes = ["POST /teams", "DELETE /teams/{team}/members/{member}"];
    let is_plain = |name: &str| name.len() > 1 && name.chars().all(|c| c.is_ascii_alphanumeric());
    let respond =
        move |request: &Received| match (request.method.as_str(), request.segments().as_slice()) {
            ("POST", ["teams"]) => {
                request.json()["name"].as_str().is_some_and(is_plain).then(|| json!({ "id": 7 }))
            }
            (_, ["teams", "7", ..]) => Some(json!({})),
            _ => None,
        };
    assert_eq!(changed(&routes, &text("name"), respond), [""; 0]);
}

#[test]
fn another_id_in_the_response_to_an_update_is_no_new_name() {
    let respond =
        |request: &Received| match (request.method.as_str(), request.segments().as_slice()) {
            ("PATCH", ["teams", "31"]) | (_, ["teams", "7"]) => Some(json!({ "id": 7 })),
            ("POST", ["teams"]) | (_, ["teams", "31"]) => Some(json!({ "id": 31 })),
            _ => None,
        };
    let ids = changed(&BY_ANY, &text("note"), respond);
    assert!(!ids.is_empty() && ids.iter().all(|id| id == "31"), "{ids:?}");
}

#[test]
fn a_renamed_resource_is_not_sought_under_a_name_that_it_only_displays() {
    let mut teams: BTreeMap<String, u32> = ('a'..='z').map(String::from).zip(1..).collect();
    let mut last_id = 100;
    let respond = move |request: &Received| {
        let is_free =
            |slug: &&str| slug.len() > 1 && slug.chars().all(|c| c.is_ascii_alphanumeric());
        let slug = request.json()["slug"].as_str().filter(is_free).map(String::from);
        let slug = slug.filter(|slug| !teams.contains_key(slug));
        match (request.method.as_str(), request.segments().as_slice(), slug) {
            ("POST", ["teams"], Some(slug)) => {
                last_id += 1;
                teams.insert(slug.clone(), last_id);
                Some(json!({ "id": last_id, "slug": slug }))
            }
            ("GET", ["teams", team], _) => {
                teams.get(*team).map(|id| json!({ "id": id, "slug": team }))
            }
            ("PATCH", ["teams", team], Some(slug)) => {
                let id = teams.remove(*team)?;
                teams.insert(slug, id);
                Some(json!({}))
            }
            ("DELETE", ["teams", team], _) => teams.remove(*team).map(|_| json!({})),
            _ => None,
        }
    };
    let properties =
        json!({ "name": { "type": "string", "minLength": 1 }, "slug": { "type": "string" } });
    let slugs = changed(&BY_ANY, &properties, respond);
    assert!(!slugs.is_empty() && slugs.iter().all(|slug| slug.len() > 1), "{slugs:?}");
}
