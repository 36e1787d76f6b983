//! The comparison of lists and singletons before and after a run, in both modes.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_conform::http::{Calls, Options, Outcome, Plan, Report};
use serde_json::{Value, json};

use crate::support::{
    Reply, all, complaints, document, item, json_of, listen, object, operation, reach, run,
    writing_operation,
};

fn plan(calls: Calls) -> Plan {
    Plan::new(Options { calls, requests: 30, ..all() })
}

/// The resource and the state of each change.
fn changes(report: &Report) -> Vec<String> {
    let report = json_of(report);
    let text = |change: &Value, key: &str| change[key].as_str().unwrap().to_owned();
    let changes = report["changes"].as_array().unwrap().iter();
    changes
        .map(|change| format!("{}: {}", text(change, "resource"), text(change, "state")))
        .collect()
}

/// `GET /next` removes a job, and `GET /jobs` shows the rest with `show`.
fn drain_queue(length: u64, show: fn(&[Value]) -> Value, plan: Plan) -> Report {
    let mut jobs: Vec<Value> = (1..=length).map(|id| json!({ "id": id })).collect();
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("GET", ["jobs"]) => Reply::json(200, &show(&jobs)),
        ("GET", ["next"]) => Reply::json(200, &json!({ "job": jobs.pop() })),
        _ => Reply::json(404, &json!({})),
    });
    let paths = json!({ "/next": { "get": operation(200) }, "/jobs": { "get": operation(200) } });
    run(&url, &document(&paths), &[], plan)
}

#[test]
fn an_item_that_a_get_removes_is_reported_and_only_fails_the_run_on_request() {
    let report = drain_queue(1, |jobs| json!(jobs), plan(Calls::Reading));
    assert_eq!(changes(&report)[0], "/jobs, the item whose `id` is 1: gone");
    assert_eq!(report.count(Outcome::Fail), 0, "{}", complaints(&report));
    assert_eq!(
        json_of(&report)["compared"],
        json!({ "resources": 2, "requests": ["GET /jobs", "GET /next"], "unread": [] })
    );

    let report = drain_queue(1, |jobs| json!(jobs), plan(Calls::Reading).fail_on_changes());
    assert_eq!(report.count(Outcome::Fail), 1, "{}", complaints(&report));
}

#[test]
fn an_array_that_keeps_losing_items_is_not_volatile() {
    let show = |jobs: &[Value]| json!({ "name": "main", "waiting": jobs });
    assert_eq!(changes(&drain_queue(50, show, plan(Calls::Reading))), ["/jobs: changed"]);
}

#[test]
fn a_number_that_another_get_lowers_is_not_volatile() {
    let show = |jobs: &[Value]| json!({ "depth": jobs.len() });
    assert_eq!(changes(&drain_queue(50, show, plan(Calls::Reading))), ["/jobs: changed"]);
}

#[test]
fn the_items_that_the_comparison_itself_removes_are_reported() {
    let changes = changes(&drain_queue(3, |jobs| json!(jobs), plan(Calls::Reading)));
    assert_eq!(changes.iter().filter(|change| change.ends_with(": gone")).count(), 3);
}

/// Runs against a server whose `POST /import` replaces what the `read` operation shows.
fn import(read: (&'static str, &'static str), before: Value, after: Value) -> Report {
    let mut has_imported = false;
    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("POST", "/import") => {
            has_imported = true;
            Reply::json(200, &json!({}))
        }
        other if other == read => Reply::json(200, if has_imported { &after } else { &before }),
        ("GET", "/projects") => Reply::json(200, &(1..=5).map(|id| json!({ "id": id })).collect()),
        ("GET", "/projects/1") => Reply::json(200, &json!({ "id": 1 })),
        _ => Reply::json(404, &json!({})),
    });

    let any = writing_operation(200, &json!({ "type": "object" }));
    let id = &item("id", "integer")["parameters"];
    let state = json!({ "name": "state", "in": "query", "schema": { "enum": ["open", "closed"] } });
    let paths = json!({
        "/import": { "post": any },
        "/branding": { "get": operation(200) },
        "/notes/search": { "post": any },
        "/projects": { "parameters": [state], "get": operation(200) },
        "/projects/{id}": { "parameters": id, "get": operation(200) },
        "/projects/{id}/tasks": { "parameters": id, "get": operation(200) },
    });
    run(&url, &document(&paths), &[], plan(Calls::All))
}

/// Reads `/files/1`, whose content is `after` from the second request on.
fn read_file(media_type: &'static str, before: &'static [u8], after: &'static [u8]) -> Report {
    let mut next = before;
    let url = listen(move |request| match request.target.as_str() {
        "/files" => Reply::json(200, &json!([{ "id": 1 }])),
        "/files/1" => {
            let content = std::mem::replace(&mut next, after);
            Reply::empty(200).with("Content-Type", media_type).map_body(|_| content.to_vec())
        }
        _ => Reply::json(404, &json!({})),
    });

    let id = &item("id", "integer")["parameters"];
    let paths = json!({
        "/files": { "get": operation(200) },
        "/files/{id}": { "parameters": id, "get": operation(200) },
    });
    run(&url, &document(&paths), &[], plan(Calls::Reading))
}

#[test]
fn a_file_is_only_reported_if_it_differs() {
    let files: [(_, &[u8], &[u8]); 6] = [
        ("text/plain", b"old", b"new"),
        ("text/csv", b"id\n1\n", b"id\n2\n"),
        ("application/json", br#""old""#, br#""new""#),
        ("application/json", b"", b"{}"),
        ("image/png", b"\x89old", b"\x89new"),
        ("application/octet-stream", b"", b"new"),
    ];
    for (media_type, before, after) in files {
        assert_eq!(changes(&read_file(media_type, before, before)), [""; 0], "{media_type}");
        let report = read_file(media_type, before, after);
        assert_eq!(changes(&report), ["/files/1: unknown"], "{media_type}");
    }
}

#[test]
fn a_maintenance_page_in_place_of_json_is_not_a_file() {
    let report = complaints(&read_file("application/json", b"{}", b"<h1>Back soon</h1>"));
    assert!(report.contains("/files/1 couldn't be fetched again"), "{report}");
}

#[test]
fn a_changed_singleton_is_reported() {
    let branding = |title| json!({ "title": title, "colors": ["red"], "menu": { "items": [] } });
    let report = import(("GET", "/branding"), branding("Acme"), branding(""));
    let report = json_of(&report);
    let expected = json!({ "resource": "/branding", "state": "changed", "properties": ["/title"] });
    assert_eq!(report["changes"], json!([expected]));
    assert_eq!(report["compared"]["unread"], json!(["POST /notes/search"]));
}

#[test]
fn a_changed_property_that_no_list_shows_is_reported() {
    let project = |text| json!({ "id": 1, "text": text, "items": [] });
    let report = import(("GET", "/projects/1"), project("Plans"), project(""));
    assert_eq!(changes(&report), ["/projects/1: changed"]);
}

#[test]
fn an_item_that_leaves_its_list_but_stays_readable_is_reported() {
    let report = import(("GET", "/projects"), json!([{ "id": 1 }]), json!([]));
    assert_eq!(changes(&report), ["/projects/1: changed"]);
    assert!(report.remarks().contains("still exists, but is no longer listed"));
}

#[test]
fn a_lost_item_that_only_a_filter_shows_is_reported() {
    let report = import(("GET", "/projects?state=closed"), json!([{ "id": 9 }]), json!([]));
    assert_eq!(changes(&report), ["/projects/9: gone"]);
}

#[test]
fn a_property_beside_the_items_is_compared_except_in_a_collection_or_query() {
    let body = |discount| json!({ "discount": discount, "items": [{ "id": 1 }] });
    let changes_in = |read| changes(&import(read, body(50), body(70)));
    assert_eq!(changes_in(("GET", "/branding")), ["/branding: changed"]);
    assert_eq!(changes_in(("GET", "/projects")), [""; 0]);
    assert_eq!(changes_in(("POST", "/notes/search")), [""; 0]);
}

#[test]
fn a_property_beside_an_empty_list_is_compared() {
    let body = |title| json!({ "title": title, "items": [] });
    assert_eq!(
        changes(&import(("GET", "/branding"), body("a"), body("b"))),
        ["/branding: changed"]
    );
}

#[test]
fn a_lower_decimal_total_is_reported() {
    let body = |total| json!({ "items": [{ "id": 1 }], "total": total });
    let report = import(("GET", "/branding"), body(50.5), body(20.5));
    assert_eq!(changes(&report), ["/branding: changed"]);
}

#[test]
fn a_clock_beside_the_items_is_no_change() {
    let mut time = 1_000;
    let url = listen(move |_| {
        time -= 1;
        Reply::json(200, &json!({ "items": [1], "expiresIn": time, "timing": { "total": time } }))
    });
    let text = document(&json!({ "/cart": { "get": operation(200) } }));
    assert_eq!(changes(&run(&url, &text, &[], plan(Calls::Reading))), [""; 0]);
}

#[test]
fn a_lower_total_reveals_a_loss_on_a_later_page() {
    let page = |total| json!({ "items": [{ "id": 1 }], "meta": { "total_count": total } });
    let report = import(("GET", "/projects"), page(60), page(45));
    assert_eq!(changes(&report), ["/projects: changed"]);
    assert_eq!(changes(&import(("GET", "/branding"), page(45), page(60))), [""; 0]);
}

#[test]
fn queries_and_nested_lists_are_read_before_the_first_write() {
    for read in
        [("POST", "/notes/search"), ("GET", "/projects/1/tasks"), ("GET", "/projects/5/tasks")]
    {
        let report = import(read, json!([{ "id": 4 }]), json!([]));
        assert_eq!(changes(&report), [format!("{}, the item whose `id` is 4: gone", read.1)]);
    }
}

/// Runs against a server whose `GET /notes` shows `before` until the first `POST /import`, and then
/// `after`.
fn replace_notes(mut paths: Value, before: Value, after: Value) -> Report {
    let mut notes = before;
    let url = listen(move |request| match request.segments()[..] {
        ["import"] if request.method == "POST" => {
            notes.clone_from(&after);
            Reply::json(200, &json!({}))
        }
        ["notes", ..] => Reply::json(200, &notes),
        _ => Reply::json(404, &json!({})),
    });
    paths["/import"]["post"] = writing_operation(200, &json!({ "type": "object" }));
    paths.sort_all_objects();
    run(&url, &document(&paths), &[], plan(Calls::All).fail_on_changes())
}

/// `GET /notes` with a query parameter.
fn notes_with(name: &str) -> Value {
    let parameter = json!({ "name": name, "in": "query", "schema": { "type": "integer" } });
    json!({ "/notes": { "parameters": [parameter], "get": operation(200) } })
}

#[test]
fn the_loss_of_one_of_two_equal_items_is_reported() {
    for note in [json!("a"), json!({ "text": "a" }), json!({ "id": 4 })] {
        for (after, expected) in [(1, &["/notes, item 2: gone"][..]), (2, &[]), (3, &[])] {
            let after = json!(vec![&note; after]);
            let report = replace_notes(notes_with("limit"), json!([note, note]), after);
            assert_eq!(changes(&report), expected, "{note}");
        }
    }
}

#[test]
fn replaced_items_fail_the_run_even_if_they_may_be_on_another_page() {
    let report = replace_notes(notes_with("tag"), json!([{ "id": 4 }]), json!([{ "id": 5 }]));
    assert_eq!(changes(&report), ["/notes, the item whose `id` is 4: unknown"]);
    assert!(complaints(&report).contains("fail run: some existing data couldn't be checked"));
}

fn returning(mut operation: Value, schema: &Value) -> Value {
    operation["responses"]["200"]["content"]["application/json"]["schema"] = schema.clone();
    operation
}

#[test]
fn a_list_is_read_before_a_get_that_empties_it() {
    let list = returning(operation(200), &json!({ "type": "array" }));
    let path = "/my/inbox";
    for emptier in ["/process", path] {
        // Without a base path in the URL, the run searches for it.
        for base in ["", "/api"] {
            let mut inbox = json!([{ "id": 4 }]);
            let url = listen(move |request| {
                let Some(target) = request.target.strip_prefix("/api") else {
                    return Reply::empty(404);
                };
                let body = if target == path { inbox.clone() } else { json!({}) };
                if target == emptier {
                    inbox = json!([]);
                }
                Reply::json(200, &body)
            });

            let paths = json!({ "/process": { "get": operation(200) }, path: { "get": list } });
            let mut text: Value = document(&paths).parse().unwrap();
            text["servers"] = json!([{ "url": "/api" }]);
            let report = run(&(url + base), &text.to_string(), &[], plan(Calls::All));
            assert_eq!(changes(&report), [format!("{path}, the item whose `id` is 4: gone")]);
        }
    }
}

#[test]
fn a_post_that_returns_a_page_is_compared() {
    let page =
        writing_operation(200, &object(&json!({ "page": { "type": "integer" } }), &["page"]));
    let envelope = object(&json!({ "rows": { "type": "array" } }), &[]);
    for (path, post) in [
        ("/notes/page", returning(page.clone(), &envelope)),
        ("/notes/browse", returning(page, &envelope)),
    ] {
        let before = json!({ "rows": [{ "id": 4 }], "total": 1 });
        let after = json!({ "rows": [], "total": 0 });
        let report = replace_notes(json!({ path: { "post": post } }), before, after);
        assert_eq!(changes(&report), [format!("{path}, the item whose `id` is 4: gone")]);
    }
}

/// The targets and bodies of the requests that precede the first test.
fn early_requests(document: &str, values: &[(&str, &str)]) -> Vec<String> {
    let (sender, requests) = std::sync::mpsc::channel();
    let url = listen(move |request| {
        sender
            .send(format!("{}{}", request.target, String::from_utf8_lossy(&request.body)))
            .unwrap();
        Reply::json(200, &json!([]))
    });
    let values = values.iter().map(|&(name, value)| (name.into(), value.into())).collect();
    run(&url, document, &[], Plan::new(Options { values, requests: 1, ..all() }));
    requests.try_iter().take_while(|request| !request.starts_with("/undeclared")).collect()
}

#[test]
fn an_unchosen_base_path_only_gets_the_samples() {
    let paths = json!({ "/next": { "get": operation(200) } });
    let mut text: Value = document(&paths).parse().unwrap();
    text["servers"] = json!([{ "url": "/live" }]);
    assert_eq!(early_requests(&text.to_string(), &[]), ["/next", "/live/next"]);
}

#[test]
fn an_ordinary_post_is_not_sent_early() {
    let list = json!({ "type": "array" });
    let resource = object(&json!({ "id": {}, "tags": list }), &[]);
    for (path, id, status, schema) in [
        ("/jobs/claim", "getJobs", 200, &list),
        ("/page", "createPage", 200, &list),
        ("/page", "page", 201, &list),
        ("/page", "page", 200, &resource),
    ] {
        let mut post = returning(writing_operation(status, &json!({ "type": "object" })), schema);
        post["operationId"] = json!(id);
        let text = document(&json!({ path: { "post": post } }));
        assert_eq!(early_requests(&text, &[]), [""; 0], "{id}");
    }
}

#[test]
fn a_first_read_includes_the_users_values() {
    for (ty, sent) in
        [("boolean", json!({ "scope": true })), ("string", json!({ "scope": "true" }))]
    {
        let post = writing_operation(200, &object(&json!({ "scope": { "type": ty } }), &[]));
        let text = document(&json!({ "/search": { "post": post } }));
        assert_eq!(early_requests(&text, &[("scope", "true")]), [format!("/search{sent}")]);
    }
}

#[test]
fn the_total_of_a_list_is_no_singleton() {
    let page = |items: &[Value]| json!({ "items": items, "total": items.len() });
    let items = [json!({ "id": 4 }), json!({ "id": 5 })];
    let report = import(("GET", "/projects/1/tasks"), page(&items[..1]), page(&items));
    assert_eq!(changes(&report), [""; 0]);
}

#[test]
fn the_first_reads_do_not_count_toward_the_limit() {
    let url = listen(|_| Reply::json(200, &json!([{ "id": 1 }])));
    let text = document(&json!({ "/notes": { "get": operation(200) } }));
    let report = run(&url, &text, &[], Plan::new(Options { requests: 1, ..all() }));
    assert_eq!(reach(&report, "GET /notes")["succeeded"], true);
    assert_eq!(json_of(&report)["compared"]["resources"], 1);
}

#[test]
fn an_own_resource_that_was_read_by_its_name_is_not_reported_as_lost() {
    // The newest container has the name `0`.
    let mut containers: Vec<u64> = Vec::new();
    let mut last = 10;
    let url = listen(move |request| {
        let id = match (request.method.as_str(), &request.segments()[..]) {
            ("POST", ["containers"]) => {
                last += 1;
                containers.push(last);
                return Reply::json(201, &json!({ "id": last }));
            }
            ("GET", ["containers", "0"]) => containers.last().copied(),
            (method @ ("GET" | "DELETE"), ["containers", id]) => {
                let id = id.parse::<u64>().ok().filter(|id| containers.contains(id));
                containers.retain(|other| method == "GET" || Some(*other) != id);
                id
            }
            _ => None,
        };
        id.map_or(Reply::json(404, &json!({})), |id| Reply::json(200, &json!({ "id": id })))
    });

    let mut container = item("id", "integer");
    container["parameters"][0]["schema"]["minimum"] = 0.into();
    let post = writing_operation(201, &object(&json!({ "size": { "type": "boolean" } }), &[]));
    let paths = json!({ "/containers": { "post": post }, "/containers/{id}": container });
    let report = run(&url, &document(&paths), &[], Plan::new(all()));
    assert_eq!(changes(&report), [""; 0]);
}

/// The complaints of a run whose `POST` at a path takes these properties and creates a user.
fn register(path: &str, properties: &Value, can_delete: bool) -> String {
    let mut users: Vec<u64> = Vec::new();
    let mut last = 10;
    let url = listen(move |request| {
        let id = request
            .segments()
            .last()
            .and_then(|id| id.parse::<u64>().ok())
            .filter(|id| users.contains(id));
        match (request.method.as_str(), id) {
            ("POST", None) => {
                last += 1;
                users.push(last);
                Reply::json(201, &json!({ "id": last }))
            }
            ("DELETE", Some(_)) if !can_delete => Reply::json(403, &json!({})),
            (method @ ("GET" | "DELETE"), Some(id)) => {
                users.retain(|other| method == "GET" || *other != id);
                Reply::json(200, &json!({ "id": id }))
            }
            _ => Reply::json(404, &json!({})),
        }
    });

    let mut paths = json!({ "/people/{id}": item("id", "integer") });
    paths[path] = json!({ "post": writing_operation(201, &object(properties, &[])) });
    complaints(&run(&url, &document(&paths), &[], Plan::new(all())))
}

#[test]
fn leftovers_that_may_be_accounts_cause_a_warning() {
    let password = json!({ "password": { "type": "string" } });
    let nickname = json!({ "nickname": { "type": "string" } });
    for (path, properties, can_delete, expected) in [
        ("/people", &password, false, true),
        ("/auth/register", &nickname, false, true),
        ("/people", &password, true, false),
        ("/people", &nickname, false, false),
    ] {
        let complaints = register(path, properties, can_delete);
        assert_eq!(complaints.contains("working accounts"), expected, "{path}: {complaints}");
    }
}

#[test]
fn a_first_read_omits_destructive_and_read_only_properties() {
    let properties =
        json!({ "clear": { "type": "boolean" }, "id": { "type": "integer", "readOnly": true } });
    let post = writing_operation(200, &object(&properties, &[]));
    let text = document(&json!({ "/search": { "post": post } }));
    assert_eq!(early_requests(&text, &[("clear", "true"), ("id", "7")]), ["/search{}"]);
}

#[test]
fn only_the_start_of_a_very_long_list_is_checked() {
    let items: Vec<Value> = (0..10_000).map(Value::from).chain(["last".into()]).collect();
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("GET", ["jobs"]) => Reply::json(200, &json!(items)),
        _ => Reply::json(404, &json!({})),
    });
    let mut list = operation(200);
    list["responses"]["200"]["content"]["application/json"]["schema"] =
        json!({ "type": "array", "minItems": 10_001, "items": { "type": "integer" } });

    let text = document(&json!({ "/jobs": { "get": list } }));
    let message = "GET /jobs: only the start of a long list or map in the response was checked";
    let report = run(&url, &text, &[], plan(Calls::Reading));
    assert_eq!(complaints(&report), format!("warn {message}"));

    let report = run(&url, &text, &[], plan(Calls::Reading).fail_on_changes());
    assert_eq!(complaints(&report), format!("fail {message}"));
}

#[test]
fn shortening_only_excuses_what_was_removed() {
    let counts: Value = (0..10_001).map(|at| (format!("{at:05}"), 1)).collect();
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("GET", ["stats"]) => Reply::json(200, &json!({ "counts": counts, "tags": [] })),
        _ => Reply::json(404, &json!({})),
    });
    let complaints_with = |min_tags: u32| {
        let counts = json!({ "type": "object", "required": ["10000"] });
        let tags = json!({ "type": "array", "minItems": min_tags });
        let mut read = operation(200);
        read["responses"]["200"]["content"]["application/json"]["schema"] =
            object(&json!({ "counts": counts, "tags": tags }), &[]);
        let text = document(&json!({ "/stats": { "get": read } }));
        complaints(&run(&url, &text, &[], plan(Calls::Reading)))
    };

    assert!(!complaints_with(0).contains("fail"), "{}", complaints_with(0));
    assert!(complaints_with(1).contains("`/tags` must have at least 1 item"));
}
