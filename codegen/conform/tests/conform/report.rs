//! A report has one entry for a cause, and blames a value only if it is the cause.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};

use counterpart_conform::http::{Options, Outcome, Plan, Report};
use serde_json::{Value, json};

use crate::support::{Received, Reply, all, complaints, listen, object, run, writing_operation};

/// The server has the paths of the document, and nothing else.
fn check(paths: &Value, plan: Plan, status: fn(&Received) -> u16) -> Report {
    let known = paths.clone();
    let url = listen(move |request| {
        let item = &known[format!("/{}", request.segments().join("/"))];
        Reply::empty(if item[request.method.to_lowercase()].is_object() {
            status(request)
        } else {
            404
        })
    });
    let document = json!({ "openapi": "3.1.0", "info": { "title": "Test", "version": "1.0.0" }, "paths": paths });
    run(&url, &document.to_string(), &[], plan)
}

fn get(parameters: &Value) -> Value {
    json!({ "get": { "parameters": parameters, "responses": { "204": { "description": "Done." } } } })
}

fn in_query(name: &str, schema: &Value) -> Value {
    json!({ "name": name, "in": "query", "schema": schema })
}

/// An operation whose `schedule` has the variants `every` and `cron`.
fn schedules() -> Value {
    let every = json!({ "type": "object", "required": ["every"], "properties": { "every": { "type": "boolean" } } });
    let properties = json!({ "cron": { "type": "string" }, "strict": { "type": "boolean" } });
    let cron = json!({ "type": "object", "required": ["cron"], "properties": properties });
    let schedule = json!({ "anyOf": [every, cron] });
    let schema = json!({ "type": "object", "required": ["schedule"], "properties": { "schedule": schedule } });
    let body = json!({ "required": true, "content": { "application/json": { "schema": schema } } });
    let responses =
        json!({ "204": { "description": "Done." }, "422": { "description": "Invalid." } });
    json!({ "/a": { "post": { "requestBody": body, "responses": responses } } })
}

#[test]
fn a_variant_that_is_always_refused_is_one_warning() {
    let status = |request: &Received| {
        if request.json()["schedule"]["every"].is_boolean() { 204 } else { 422 }
    };
    let text = complaints(&check(&schedules(), Plan::new(all()), status));
    assert!(text.contains("an undocumented constraint:\n- `/schedule` is {\"cron\":"), "{text}");
    assert!(
        !text.contains("`/schedule/") && !text.contains("valid requests were rejected"),
        "{text}"
    );
}

#[test]
fn a_value_in_a_variant_is_blamed_if_the_variant_succeeds_without_it() {
    let status = |request: &Received| {
        let body = request.json();
        let schedule = &body["schedule"];
        let is_cron = schedule["cron"].is_string()
            && schedule.get("strict").is_none_or(|strict| *strict == false);
        if schedule["every"].is_boolean() || is_cron { 204 } else { 422 }
    };
    let text = complaints(&check(&schedules(), Plan::new(all()), status));
    assert!(
        text.contains("valid requests were rejected:\n- `/schedule/strict` is true (status 422)"),
        "{text}"
    );
}

#[test]
fn no_value_is_blamed_for_an_operation_that_always_crashes() {
    let paths = json!({ "/a": get(&json!([in_query("page", &json!({ "type": "integer" }))])) });
    let report = check(&paths, Plan::new(all()), |_| 500);
    let crash = report.checks().iter().find(|check| check.curl.is_some()).unwrap();
    assert_eq!(crash.message, "requests caused a server error:\n- a valid request (status 500)");
}

#[test]
fn a_combination_is_reduced_to_the_values_that_cause_the_server_error() {
    let schema = json!({ "type": "string", "enum": ["x", "y", "z"] });
    let parameters: Value =
        ["a", "b", "c", "d", "e"].iter().map(|name| in_query(name, &schema)).collect();
    let status = |request: &Received| {
        if ["a", "b"].map(|name| request.query(name)) == [Some("y"); 2] { 500 } else { 204 }
    };
    let report = check(&json!({ "/a": get(&parameters) }), Plan::new(all()), status);
    let crash =
        report.checks().iter().find(|check| check.message.contains("server error")).unwrap();
    let blamed =
        ["a", "b", "c", "d", "e"].map(|name| crash.message.contains(&format!("`{name}` is")));
    assert_eq!(blamed, [true, true, false, false, false], "{}", crash.message);
}

#[test]
fn a_crash_is_reported_if_the_server_is_unavailable_afterwards() {
    static IS_DOWN: AtomicBool = AtomicBool::new(false);
    let schema = json!({ "type": "string", "enum": ["x", "y", "z"] });
    let parameters: Value =
        ["a", "b", "c", "d", "e"].iter().map(|name| in_query(name, &schema)).collect();
    let mut paths = json!({ "/a": get(&parameters) });
    paths["/a"]["get"]["responses"]["503"] = json!({ "description": "Unavailable." });
    let status = |request: &Received| {
        if IS_DOWN.load(Ordering::Relaxed) {
            return 503;
        }
        let crashes = ["a", "b"].map(|name| request.query(name)) == [Some("y"); 2];
        IS_DOWN.store(crashes, Ordering::Relaxed);
        if crashes { 500 } else { 204 }
    };
    let text = complaints(&check(&paths, Plan::new(all()), status));
    assert!(text.contains("(status 500)"), "{text}");
}

/// Twenty operations refuse nonsense in a header field with an undeclared status, and the last one
/// crashes.
fn versioned(plan: Plan) -> Report {
    let header =
        json!([{ "name": "X-Api-Version", "in": "header", "schema": { "type": "string" } }]);
    let mut paths: Value = (0..20).map(|number| (format!("/r{number}"), get(&header))).collect();
    paths["/z"] =
        get(&json!([in_query("page", &json!({ "type": "integer", "minimum": 0, "maximum": 9 }))]));
    check(&paths, plan, |request| match request.query("page").map(str::parse::<i8>) {
        _ if request.header("x-api-version").is_some() => 400,
        None | Some(Ok(-1..=8)) => 204,
        _ => 500,
    })
}

fn ids(report: &Report) -> BTreeSet<String> {
    report.differences().into_iter().map(|difference| difference.id).collect()
}

#[test]
fn a_cause_has_one_entry_and_the_worst_comes_first() {
    let report = versioned(Plan::new(all()));
    let json: Value = report.json().parse().unwrap();
    let line = |cause: &Value| {
        let count = cause["operations"].as_array().unwrap().len();
        format!("{} {} {count}", cause["result"].as_str().unwrap(), cause["kind"].as_str().unwrap())
    };
    let causes: Vec<String> = json["causes"].as_array().unwrap().iter().map(line).collect();
    assert_eq!(
        causes,
        [
            "fail server-error 1",
            "fail invalid-accepted 1",
            "fail response-status 20",
            "warn valid-refused 20"
        ]
    );
    assert_eq!((report.count(Outcome::Fail), report.count(Outcome::Warn)), (22, 20));
}

#[test]
fn a_type_that_is_not_checked_is_one_cause_under_every_name() {
    let integer = json!({ "type": "integer" });
    let paths = json!({
        "/a": get(&json!([in_query("limit", &integer)])),
        "/b": get(&json!([in_query("since", &integer)])),
    });
    let report = check(&paths, Plan::new(all()), |_| 204);

    let json: Value = report.json().parse().unwrap();
    let causes = json["causes"].as_array().unwrap().iter();
    let failures: Vec<_> = causes.filter(|cause| cause["result"] == "fail").collect();
    assert_eq!(failures.len(), 1, "{json}");
    assert_eq!(failures[0]["operations"].as_array().unwrap().len(), 2);
}

#[test]
fn ids_do_not_depend_on_the_seed() {
    let first = ids(&versioned(Plan::new(all())));
    assert!(first.contains("response-status:3b3b1be013dc"), "users store this id: {first:?}");
    assert_eq!(ids(&versioned(Plan::new(Options { seed: 7, ..all() }))), first);
}

#[test]
fn only_the_differences_that_are_not_accepted_fail() {
    let differences = versioned(Plan::new(all())).differences();
    let (new, known): (Vec<_>, Vec<_>) =
        differences.iter().partition(|one| one.message.contains("at least 0"));
    let report = versioned(known.iter().fold(Plan::new(all()), |plan, one| plan.accept(&one.id)));
    let expected = "fail GET /z: invalid requests were accepted:\n- parameter `page` must be at \
                    least 0, not -1";
    assert_eq!(
        (complaints(&report).as_str(), ids(&report)),
        (expected, BTreeSet::from([new[0].id.clone()]))
    );
    assert!(
        report
            .checks()
            .iter()
            .filter_map(|check| check.curl.as_ref())
            .all(|curl| curl.ends_with("page=-1'"))
    );
    assert!(!report.is_stale(&known[0].id) && report.is_stale("response-status:000000000000"));
}

#[test]
fn an_operation_without_a_success_keeps_its_warning() {
    let paths = json!({ "/a": get(&json!([])), "/b": get(&json!([])) });
    let status: fn(&Received) -> u16 = |request| if request.target == "/a" { 204 } else { 404 };
    let report = check(&paths, Plan::new(all()), status);
    let warning = "warn GET /b: no request succeeded (1 × 404)";
    assert!(
        complaints(&report).contains("status 404 is not declared")
            && complaints(&report).contains(warning)
    );
    let accepting = ids(&report).iter().fold(Plan::new(all()), |plan, id| plan.accept(id));
    assert!(complaints(&check(&paths, accepting, status)).starts_with(warning));
}

#[test]
fn a_failure_and_a_warning_for_one_value_each_show_their_own_request() {
    let schema = object(&json!({ "count": { "type": "integer" } }), &["count"]);
    let mut post = writing_operation(204, &schema);
    post["responses"]["204"] = json!({ "description": "Done." });
    let status = |request: &Received| {
        let count = &request.json()["count"];
        let is_digits = count.as_str().is_some_and(|text| text.parse::<u8>().is_ok());
        if count.is_number() || is_digits { 204 } else { 400 }
    };
    let report = check(&json!({ "/a": { "post": post } }), Plan::new(all()), status);

    let line = |heading: &str| {
        let mut checks = report.checks().iter();
        checks.find(|check| check.message.starts_with(heading)).and_then(|one| one.curl.clone())
    };
    let converted = line("invalid values were coerced").unwrap_or_default();
    let accepted = line("invalid requests were accepted").unwrap_or_default();
    assert!(converted.contains(r#"{"count":""#), "{converted}");
    assert!(accepted.contains(".5}"), "{accepted}");
}
