//! Creations whose path does not lead to their resource, and the count of what they leave behind.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::channel;
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan, Report};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, complaints, document, has_succeeded, item, json_of, listen, object,
    operation, reach, run, writing_operation,
};

/// The comments of jobs by their ids.
type Jobs = BTreeMap<u64, Value>;

fn old_jobs() -> Jobs {
    (1..=9).map(|id| (id, json!("old"))).collect()
}

fn comment() -> Value {
    object(&json!({ "comment": { "type": "string" } }), &["comment"])
}

/// Takes the comment and the number of a valid request, and returns the id for the response.
type Post = fn(&mut Jobs, Value, u64) -> u64;

/// Jobs are at `/job/{jobID}`, and no list shows them. `post` handles the requests to `path`.
fn visit(path: &str, status: u16, post: Post) -> (Report, Jobs) {
    let jobs = Arc::new(Mutex::new(old_jobs()));
    let shared = Arc::clone(&jobs);
    let mut count = 0;
    let url = listen(move |request| {
        let mut jobs = shared.lock().unwrap();
        let id = request.target.strip_prefix("/job/").and_then(|id| id.parse().ok());
        let comment = request.json()["comment"].clone();
        let found = match (request.method.as_str(), id) {
            ("POST", None) if comment.is_string() => {
                count += 1;
                return Reply::json(status, &json!({ "jobID": post(&mut jobs, comment, count) }));
            }
            ("POST", None) => return Reply::json(400, &json!({})),
            ("GET", Some(id)) => jobs.get(&id).cloned(),
            ("DELETE", Some(id)) => jobs.remove(&id),
            _ => None,
        };
        match found {
            Some(comment) => Reply::json(200, &json!({ "id": id, "comment": comment })),
            None => Reply::json(404, &json!({})),
        }
    });

    let post = json!({ "post": writing_operation(status, &comment()) });
    let paths = json!({ path: post, "/job/{jobID}": item("jobID", "integer") });
    let report = run(&url, &document(&paths), &[], Plan::new(all()));
    let jobs = jobs.lock().unwrap().clone();
    (report, jobs)
}

fn leftovers(report: &Report) -> usize {
    json_of(report)["leftovers"].as_array().unwrap().len()
}

#[test]
fn a_property_with_the_name_of_a_path_parameter_leads_to_the_new_resource() {
    for (path, status) in [("/jobs", 200), ("/jobs/create", 201), ("/addJob", 200)] {
        let (report, jobs) = visit(path, status, |jobs, comment, count| {
            jobs.insert(9 + count, comment);
            9 + count
        });
        assert!(has_succeeded(&report, "DELETE /job/{jobID}"), "{path}: {}", complaints(&report));
        assert_eq!(jobs, old_jobs(), "{path}");
        assert_eq!(leftovers(&report), 0, "{path}");
    }
}

/// The job 101 might have existed before.
#[test]
fn the_first_resource_stays_if_the_run_has_not_seen_its_place_empty() {
    for (path, status) in [("/jobs", 200), ("/addJob", 200), ("/run", 202)] {
        let (report, jobs) = visit(path, status, |jobs, comment, count| {
            jobs.insert(100 + count, comment);
            100 + count
        });
        assert!(has_succeeded(&report, "DELETE /job/{jobID}"), "{path}: {}", complaints(&report));
        assert!(jobs.keys().eq(old_jobs().keys().chain(&[101])), "{path}: {jobs:?}");
        assert_eq!(json_of(&report)["leftovers"][0]["resource"], "/job/101", "{path}");
        assert_eq!(leftovers(&report), 1, "{path}");
    }
}

#[test]
fn the_last_resources_may_be_reused_before_new_ones_are_created() {
    fn write(jobs: &mut Jobs, comment: Value, id: u64) -> u64 {
        jobs.insert(id, comment);
        id
    }
    let servers: [Post; 3] = [
        // 9, 10, 11, …
        |jobs, comment, count| write(jobs, comment, 8 + count),
        // 7, 8, 9, 10, …
        |jobs, comment, count| write(jobs, comment, 6 + count),
        // 9, 8, 7, 10, …
        |jobs, comment, count| write(jobs, comment, if count < 4 { 10 - count } else { 6 + count }),
    ];

    for (path, status) in [("/jobs", 200), ("/jobs", 201), ("/submit", 200), ("/jobs/claim", 201)] {
        for (index, post) in servers.into_iter().enumerate() {
            let (report, jobs) = visit(path, status, post);
            let context = format!("{path}, status {status}, server {index}");
            assert!(jobs.keys().eq(old_jobs().keys()), "{context}: {jobs:?}");
            assert!(has_succeeded(&report, "DELETE /job/{jobID}"), "{context}");
        }
    }
}

#[test]
fn such_a_property_may_also_name_an_existing_resource() {
    for path in ["/tickets", "/jobs/claim", "/jobs/add-note"] {
        // Each request is assigned to another job.
        let (_, jobs) = visit(path, 201, |_, _, count| 1 + count % 9);
        assert_eq!(jobs, old_jobs(), "{path}");
    }

    // Each request changes the caller's job.
    let (_, jobs) = visit("/current", 201, |jobs, comment, _| {
        jobs.insert(1, comment);
        1
    });
    assert!(jobs.keys().eq(old_jobs().keys()), "{jobs:?}");
}

#[test]
fn an_existing_resource_may_get_the_text_of_the_request() {
    for path in ["/jobs/claim", "/reservations", "/reservations/create"] {
        let (_, jobs) = visit(path, 200, |jobs, comment, count| {
            jobs.insert(1 + count % 9, comment);
            1 + count % 9
        });
        assert!(jobs.keys().eq(old_jobs().keys()), "{path}: {jobs:?}");
    }

    // The server only adds jobs once the existing ones are taken.
    let (_, jobs) = visit("/jobs/claim", 200, |jobs, comment, count| {
        jobs.insert(count, comment);
        count
    });
    assert!(old_jobs().keys().all(|id| jobs.contains_key(id)), "{jobs:?}");
}

#[test]
fn an_unconfirmed_resource_that_is_gone_is_not_left_behind() {
    let (report, _) = visit("/jobs/claim", 200, |jobs, comment, count| {
        // Only consecutive numbers show that the operation creates jobs.
        let id = if count < 10 { 100 * count } else { 1000 + count };
        jobs.insert(id, comment);
        if count == 10 {
            jobs.remove(&100);
        }
        id
    });
    let listed = json_of(&report)["leftovers"].to_string();
    assert!(listed.contains("\"/job/200\"") && !listed.contains("\"/job/100\""), "{listed}");
}

#[test]
fn the_number_of_a_deleted_resource_may_be_used_again() {
    let (_, jobs) = visit("/addJob", 200, |jobs, comment, _| {
        let id = jobs.keys().max().unwrap() + 1;
        jobs.insert(id, comment);
        id
    });
    assert_eq!(jobs, old_jobs());
}

#[test]
fn a_user_who_is_added_to_a_new_team_is_not_new() {
    let (sender, deletions) = channel();
    let mut teams = 0;
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("POST", ["teams"]) => {
            teams += 1;
            Reply::json(201, &json!({ "id": teams }))
        }
        ("POST", ["teams", _, "addUser"]) => Reply::json(200, &json!({ "userId": "ann" })),
        ("GET", ["users", "ann"]) => Reply::json(200, &json!({ "id": "ann" })),
        ("DELETE", ["users", "ann"]) => {
            sender.send(()).unwrap();
            Reply::json(200, &json!({}))
        }
        _ => Reply::json(404, &json!({})),
    });

    let parameters = &item("teamId", "integer")["parameters"];
    let paths = json!({
        "/teams": { "post": writing_operation(201, &comment()) },
        "/teams/{teamId}/addUser": { "parameters": parameters, "post": operation(200) },
        "/users/{userId}": item("userId", "string"),
    });
    let report = run(&url, &document(&paths), &[], Plan::new(all()));
    assert!(has_succeeded(&report, "POST /teams/{teamId}/addUser"));
    assert_eq!(deletions.try_iter().count(), 0);
}

#[test]
fn an_agent_who_is_assigned_to_a_new_ticket_is_not_new() {
    let (sender, deletions) = channel();
    let mut tickets = 0;
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("POST", ["tickets"]) => {
            tickets += 1;
            Reply::json(201, &json!({ "id": tickets }))
        }
        ("POST", ["tickets", _, "agents"]) | ("GET", ["agents", "ann"]) => {
            Reply::json(200, &json!({ "id": "ann" }))
        }
        ("DELETE", ["agents", "ann"]) => {
            sender.send(()).unwrap();
            Reply::json(200, &json!({}))
        }
        _ => Reply::json(404, &json!({})),
    });

    let mut paths = json!({
        "/tickets": { "post": writing_operation(201, &comment()) },
        "/tickets/{id}/agents": {
            "parameters": item("id", "integer")["parameters"],
            "post": operation(200),
        },
        "/agents/{id}": item("id", "string"),
    });
    paths["/agents/{id}"]["get"]["responses"]["200"] = json!({ "description": "An agent." });
    let report = run(&url, &document(&paths), &[], Plan::new(all()));
    assert!(has_succeeded(&report, "POST /tickets/{id}/agents"));
    assert_eq!(deletions.try_iter().count(), 0);
}

#[test]
fn a_removal_lacks_a_trial_if_its_resources_can_no_longer_be_read() {
    let mut count = 0;
    let url = listen(move |request| match request.method.as_str() {
        "POST" => {
            count += 1;
            Reply::json(201, &json!({ "id": count }))
        }
        "GET" if request.target.starts_with("/jobs/") => {
            Reply::json(429, &json!({})).with("Retry-After", "3600")
        }
        _ => Reply::json(200, &json!({})),
    });

    let post = json!({ "post": writing_operation(201, &comment()) });
    let paths = json!({ "/jobs": post, "/jobs/{id}": item("id", "integer") });
    let report = run(&url, &document(&paths), &[], Plan::new(all()));
    assert_eq!(reach(&report, "DELETE /jobs/{id}")["trials"]["reasons"], json!({ "busy": 1 }));
}

/// Returns the numbers of the listed and of the stored resources. `store` returns the keys of those
/// in a request, and `respond` gets the number of all.
fn count(
    collection: &Value,
    store: fn(&Received, usize) -> Option<Vec<String>>,
    respond: fn(usize) -> Value,
) -> (usize, usize) {
    let stored = Arc::new(Mutex::new(BTreeSet::from(["old".to_owned()])));
    let shared = Arc::clone(&stored);
    let url = listen(move |request| {
        let mut stored = shared.lock().unwrap();
        match (request.method.as_str(), store(request, stored.len())) {
            ("GET", _) => {
                Reply::json(200, &stored.iter().map(|key| json!({ "key": key })).collect())
            }
            ("POST", Some(keys)) => {
                stored.extend(keys);
                Reply::json(200, &respond(stored.len()))
            }
            _ => Reply::json(400, &json!({})),
        }
    });

    let report = run(&url, &document(&json!({ "/alerts": collection })), &[], Plan::new(all()));
    let stored = stored.lock().unwrap().len() - 1;
    assert!(stored > 5);
    (leftovers(&report), stored)
}

#[test]
fn each_successful_creation_is_counted() {
    let add = |request: &Received, count: usize| {
        request.json()["comment"].is_string().then(|| vec![count.to_string()])
    };
    let post = writing_operation(200, &comment());
    let mut pages = operation(200);
    pages["parameters"] =
        json!([{ "name": "page", "in": "query", "schema": { "type": "integer" } }]);

    for (listed, stored) in [
        count(&json!({ "post": post, "get": pages }), add, |_| json!({})),
        count(&json!({ "post": post }), add, |count| json!({ "alertID": count })),
    ] {
        assert_eq!(listed, stored);
    }
}

#[test]
fn each_job_with_a_random_id_is_listed_if_nothing_shows_that_it_is_new() {
    let count_only = object(&json!({ "count": { "type": "integer" } }), &["count"]);
    for (path, status, schema) in [
        ("/enqueue", 200, comment()),
        ("/enqueue", 200, count_only.clone()),
        ("/run", 202, count_only),
    ] {
        let jobs = Arc::new(Mutex::new(BTreeMap::<String, Value>::new()));
        let shared = Arc::clone(&jobs);
        let url = listen(move |request| {
            let mut jobs = shared.lock().unwrap();
            match (request.method.as_str(), &request.segments()[..]) {
                ("POST", _) if request.target == path && request.json().is_object() => {
                    let id = format!("3f2a9c1e-7b4d-4e8a-9c21-{:012x}", jobs.len());
                    jobs.insert(id.clone(), request.json());
                    Reply::json(status, &json!({ "jobId": id }))
                }
                ("GET", ["jobs", id]) if jobs.contains_key(*id) => Reply::json(200, &jobs[*id]),
                _ => Reply::json(404, &json!({})),
            }
        });

        let post = json!({ "post": writing_operation(status, &schema) });
        let paths = json!({ path: post, "/jobs/{jobId}": item("jobId", "string") });
        let report = run(&url, &document(&paths), &[], Plan::new(all()));
        let stored = jobs.lock().unwrap().len();
        assert!(stored > 5);
        assert_eq!(leftovers(&report), stored, "{path} with {schema}");
    }
}

#[test]
fn a_list_shows_how_many_alerts_the_server_has_merged() {
    let post = writing_operation(200, &json!({ "type": "array", "items": comment() }));
    let merge = |request: &Received, _| {
        let comment = |alert: &Value| alert["comment"].as_str().map(str::to_owned);
        request.json().as_array()?.iter().map(comment).collect()
    };
    let (listed, stored) =
        count(&json!({ "post": post, "get": operation(200) }), merge, |_| json!({}));
    assert_eq!(listed, stored);
}

/// The behaviour of `POST /users/signup`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Signup {
    Adds,
    /// It refuses a comment that a user has.
    AddsOnce,
    /// It writes the comment into the next existing user, whom the list has hidden so far.
    Claims,
    /// The same, for users without a name.
    ClaimsNameless,
    /// It writes all texts into the caller's own user, whom the list never shows.
    Renames,
}

/// The other operations for users.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Users {
    WithoutPath,
    WithoutList,
    Listed,
    /// All responses with a user have the same named schema.
    Typed,
}

fn document_of_users(others: Users, status: u16) -> String {
    let text = json!({ "type": "string" });
    let schema = object(&json!({ "name": text, "comment": text }), &["name", "comment"]);
    let post = json!({ "post": writing_operation(status, &schema) });
    let mut paths = json!({ "/users/signup": post });
    if others != Users::WithoutPath {
        paths["/users"] = post;
        paths["/users/{id}"] = item("id", "string");
    }
    if matches!(others, Users::Listed | Users::Typed) {
        paths["/users"]["get"] = operation(200);
    }
    let mut document: Value = document(&paths).parse().unwrap();
    if others == Users::Typed {
        document["components"]["schemas"]["User"] = object(&json!({ "id": text }), &["id"]);
        let content =
            json!({ "application/json": { "schema": { "$ref": "#/components/schemas/User" } } });
        for (path, method, status) in
            [("/users/signup", "post", status), ("/users/{id}", "get", 200)]
        {
            document["paths"][path][method]["responses"][status.to_string()]["content"] =
                content.clone();
        }
    }
    document.to_string()
}

/// Returns how many users of the second creation stay, after checking that the report has each new
/// user that stays, and that all existing ones do. A claim leaves their `name` as it is.
fn sign_up(signup: Signup, others: Users, status: u16) -> usize {
    const OLD: usize = 200;
    let user = |number: usize, name: &Value| {
        let id = format!("3f2a9c1e-7b4d-4e8a-9c21-{number:012x}");
        json!({ "id": id, "name": name })
    };
    let name = if signup == Signup::ClaimsNameless { Value::Null } else { json!("old") };
    let mut old: Vec<Value> = (0..OLD).map(|number| user(number, &name)).collect();
    for user in &mut old {
        user["isOld"] = true.into();
        // Go and Jackson can omit `null`.
        if let Value::Object(properties) = user
            && status == 201
        {
            properties.retain(|_, value| !value.is_null());
        }
    }
    let users = Arc::new(Mutex::new(old));
    let shared = Arc::clone(&users);
    let mut count = 0;
    let url = listen(move |request| {
        let mut users = shared.lock().unwrap();
        let body = request.json();
        let segments = request.segments();
        let index = users.iter().position(|user| user["id"].as_str() == segments.get(1).copied());
        let is_signup = segments == ["users", "signup"];
        let is_taken = users.iter().any(|user| user["comment"] == body["comment"]);

        match (request.method.as_str(), index) {
            ("POST", _) if !body["comment"].is_string() => Reply::json(400, &json!({})),
            ("POST", _) if is_taken && signup != Signup::Adds => Reply::json(409, &json!({})),
            ("POST", _) => {
                count += 1;
                if is_signup && signup == Signup::Renames {
                    users[0]["name"] = body["name"].clone();
                    users[0]["comment"] = body["comment"].clone();
                    users[0]["isHidden"] = true.into();
                    return Reply::json(status, &users[0]);
                }
                let is_claim =
                    is_signup && matches!(signup, Signup::Claims | Signup::ClaimsNameless);
                if !is_claim {
                    users.push(user(OLD + count, &body["name"]));
                }
                let index = if is_claim { count % OLD } else { users.len() - 1 };
                users[index]["comment"] = body["comment"].clone();
                users[index]["signedUp"] = is_signup.into();
                Reply::json(status, &users[index])
            }
            ("GET", None) if segments == ["users"] => {
                let shown = users
                    .iter()
                    .filter(|user| user["comment"].is_string() && user["isHidden"] != true);
                Reply::json(200, &shown.cloned().collect())
            }
            ("GET", Some(index)) => Reply::json(200, &users[index]),
            ("DELETE", Some(index)) => Reply::json(200, &users.remove(index)),
            _ => Reply::json(404, &json!({})),
        }
    });

    let document = document_of_users(others, status);
    let report = run(&url, &document, &[], Plan::new(Options { requests: 25, ..all() }));
    let context = format!("{signup:?}, {others:?}, status {status}");
    assert!(has_succeeded(&report, "POST /users/signup"), "{context}");

    let users = users.lock().unwrap();
    let (old, new): (Vec<&Value>, Vec<&Value>) =
        users.iter().partition(|user| user["isOld"] == true);
    assert_eq!(old.len(), OLD, "{context}");
    let listed = json_of(&report)["leftovers"].to_string();
    let is_listed = |user: &&Value| listed.contains(user["id"].as_str().unwrap());
    assert!(new.iter().all(is_listed), "{context}: {listed}");
    new.iter().filter(|user| user["signedUp"] == true).count()
}

#[test]
fn the_users_of_a_second_creation_are_deleted() {
    for (signup, others, status) in [
        (Signup::Adds, Users::Listed, 200),
        (Signup::AddsOnce, Users::Typed, 200),
        (Signup::AddsOnce, Users::Typed, 201),
    ] {
        assert_eq!(sign_up(signup, others, status), 0, "{signup:?}, {others:?}, status {status}");
    }
}

#[test]
fn they_are_only_listed_if_nothing_shows_that_they_are_new() {
    for (others, status) in
        [(Users::WithoutPath, 200), (Users::WithoutList, 200), (Users::WithoutList, 201)]
    {
        assert!(sign_up(Signup::Adds, others, status) > 2, "{others:?}, status {status}");
    }
}

#[test]
fn a_claim_is_no_creation_even_if_the_list_grows() {
    for (others, status) in [(Users::Listed, 200), (Users::Listed, 201), (Users::Typed, 201)] {
        sign_up(Signup::Claims, others, status);
        sign_up(Signup::ClaimsNameless, others, status);
    }
}

#[test]
fn status_201_is_no_proof_of_a_creation() {
    sign_up(Signup::Renames, Users::Listed, 201);
}

/// Returns the report and the posted texts of a run against comments with these ids and texts.
fn check_comments(existing: [(&'static str, &'static str); 2], schema: &Value) -> (Report, Value) {
    let comment = |id: &str, text: &Value| json!({ "id": id, "comment": text });
    let mut comments = existing.map(|(id, text)| comment(id, &text.into())).to_vec();
    let mut last = 50;
    let (sender, receiver) = channel();
    let url = listen(move |request| {
        let id = request.segments().get(1).copied();
        let found = comments.iter().position(|one| one["id"].as_str() == id);
        let text = &request.json()["comment"];
        match (request.method.as_str(), found) {
            ("GET", _) if request.target == "/comments" => Reply::json(200, &json!(comments)),
            ("POST", _) if request.target == "/comments" && text.is_string() => {
                sender.send(text.clone()).unwrap();
                last += 1;
                comments.push(comment(&last.to_string(), text));
                Reply::json(201, comments.last().unwrap())
            }
            ("GET", Some(index)) => Reply::json(200, &comments[index]),
            ("DELETE", Some(index)) => Reply::json(200, &comments.remove(index)),
            _ => Reply::json(404, &json!({})),
        }
    });

    let creation = writing_operation(201, &object(&json!({ "comment": schema }), &["comment"]));
    let paths = json!({
        "/comments": { "get": operation(200), "post": creation },
        "/comments/{id}": item("id", "string"),
    });
    let report = run(&url, &document(&paths), &[], Plan::new(all()));
    (report, receiver.try_iter().collect())
}

#[test]
fn a_text_that_is_named_like_its_collection_is_no_reference() {
    let hashed = [("5f3a9c0e17b4d2", "Thanks"), ("77c1e09ab35f68", "Agreed")];
    for (existing, schema) in [
        ([("1", "42"), ("2", "Thanks")], json!({ "type": "string" })),
        ([("1", "Well done"), ("2", "Thanks")], json!({ "type": "string", "examples": ["Hi"] })),
        (hashed, json!({ "type": "string" })),
    ] {
        let (report, sent) = check_comments(existing, &schema);
        assert!(has_succeeded(&report, "DELETE /comments/{id}"), "{}", report.json());
        assert!(sent[0].as_str().unwrap().starts_with("text"), "{sent}");
        assert!(existing.iter().all(|(id, _)| !sent.as_array().unwrap().contains(&json!(id))));
    }
}

#[test]
fn a_property_that_has_ids_in_the_list_stays_a_reference() {
    let (report, _) = check_comments([("1", "2"), ("2", "17")], &json!({ "type": "string" }));
    let advice = "choose a resource with `--value comment=ID`, or allow this with `--overwrite`";
    assert!(report.json().contains(advice), "{}", report.json());
}
