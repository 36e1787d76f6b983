//! An operation only passes if its trials have taken place.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::channel;
use std::time::{Duration, Instant};

use counterpart_conform::http::{Document, Options, Outcome, Plan, Report, Selection};
use counterpart_test_support::random::{is_soak_run, sample_or_all};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, complaints, document, item, json_of, listen, object, reach, run,
    writing_operation,
};

/// The operations `GET /r00`, `GET /r01` and so on, which take a `limit` of at most 50.
fn lists(count: usize) -> Value {
    let schema = json!({ "type": "integer", "maximum": 50 });
    let parameters = json!([{ "name": "limit", "in": "query", "schema": schema }]);
    let any = json!({ "description": "Any." });
    let responses = json!({ "204": any, "4XX": any, "503": any });
    let item = json!({ "get": { "parameters": parameters, "responses": responses } });
    (0..count).map(|number| (format!("/r{number:02}"), item.clone())).collect()
}

/// The operation at `faulty` crashes for the limit 51.
fn respond(request: &Received, faulty: &str) -> Reply {
    let status = match request.query("limit").map(str::parse::<i64>) {
        _ if request.method != "GET" || !request.target.starts_with("/r") => 404,
        Some(Ok(51)) if request.segments() == [faulty] => 500,
        None | Some(Ok(..=50)) => 204,
        _ => 400,
    };
    Reply::empty(status)
}

/// Three operations of which the last is faulty. `interfere` may respond to the request with a
/// number instead.
fn visit(
    plan: Plan,
    mut interfere: impl FnMut(usize, &Received) -> Option<Reply> + Send + 'static,
) -> Report {
    let mut count = 0;
    let url = listen(move |request| {
        count += 1;
        interfere(count, request).unwrap_or_else(|| respond(request, "r02"))
    });
    run(&url, &document(&lists(3)), &[], plan)
}

fn trials(report: &Report, operation: &str) -> Value {
    reach(report, operation)["trials"].clone()
}

const CRASH: &str = "fail GET /r02: requests caused a server error:\n- parameter `limit` must be \
                     at most 50, not 51 (status 500)";

#[test]
fn a_request_is_repeated_after_the_pause_that_the_server_asks_for() {
    let undisturbed = visit(Plan::new(all()), |_, _| None);
    assert_eq!(complaints(&undisturbed), CRASH);

    for (status, retry_after, millis) in
        [(429, Some("1"), 1_000), (503, Some("0"), 0), (429, None, 0)]
    {
        let (sender, receiver) = channel();
        let mut has_refused = false;
        let report = visit(Plan::new(all()), move |_, request| {
            sender.send((request.target.clone(), Instant::now())).unwrap();
            if request.target != "/r02?limit=51" || std::mem::replace(&mut has_refused, true) {
                return None;
            }
            let reply = Reply::empty(status);
            Some(retry_after.iter().fold(reply, |reply, text| reply.with("Retry-After", text)))
        });
        assert_eq!(complaints(&report), CRASH);
        assert_eq!(trials(&report, "GET /r02"), trials(&undisturbed, "GET /r02"));

        let mut later = receiver.try_iter().skip_while(|(target, _)| target != "/r02?limit=51");
        let (refused, repeated) = (later.next().unwrap(), later.next().unwrap());
        assert_eq!(refused.0, repeated.0);
        assert!(repeated.1 - refused.1 >= Duration::from_millis(millis));
    }
}

#[test]
fn an_operation_whose_pause_outlasts_the_run_gets_no_further_request() {
    let planned = trials(&visit(Plan::new(all()), |_, _| None), "GET /r01")["made"].clone();
    let report = visit(Plan::new(all()), |_, request| {
        let is_limited = request.target.starts_with("/r01?");
        is_limited.then(|| Reply::empty(429).with("Retry-After", "3600"))
    });

    assert_eq!(reach(&report, "GET /r01")["responses"], json!({ "204": 1, "429": 1 }));
    let missing = trials(&report, "GET /r01")["missing"].as_u64().unwrap();
    // Without accepted values, there are no combinations either.
    assert!((10..=planned.as_u64().unwrap()).contains(&missing), "{missing} of {planned}");
    let warning = format!(
        "warn GET /r01: {missing} of {missing} test cases didn't run because the server was busy \
         or rate limiting requests"
    );
    assert_eq!(complaints(&report), format!("{warning}\n{CRASH}"));
}

#[test]
fn a_refusal_that_the_valid_request_gets_too_is_no_result() {
    for (status, reason) in
        [(401, "valid-request-fails"), (404, "valid-request-fails"), (408, "busy")]
    {
        let report =
            visit(Plan::new(all()), move |count, _| (count > 10).then(|| Reply::empty(status)));
        assert_eq!(report.count(Outcome::Fail), 0);
        assert_eq!(report.count(Outcome::Warn), 3, "{}", complaints(&report));

        let trials = trials(&report, "GET /r02");
        assert_eq!(trials["made"], 0, "{status}");
        assert_eq!(trials["reasons"], json!({ reason: trials["missing"] }));
    }
}

#[test]
fn missing_trials_only_fail_a_run_on_request() {
    let url = listen(|request| respond(request, ""));
    let failures = |plan: Plan| {
        let report = run(&url, &document(&lists(2)), &[], plan);
        (report.count(Outcome::Warn), report.count(Outcome::Fail))
    };
    let short = || Plan::new(Options { requests: 6, ..all() });

    assert_eq!(failures(short()), (2, 0));
    assert_eq!(failures(short().fail_on_untested()), (2, 1));
    assert_eq!(failures(Plan::new(all()).fail_on_untested()), (0, 0));
}

#[test]
fn few_requests_suffice_to_notice_that_a_removal_does_nothing() {
    let schema = object(&json!({ "text": { "type": "string", "maxLength": 20 } }), &["text"]);
    let post = json!({ "post": writing_operation(201, &schema) });
    let paths = json!({ "/notes": post, "/notes/{id}": item("id", "integer") });

    for requests in [6, 8, 12] {
        let mut count = 0;
        let url = listen(move |request| {
            let id = request.target.strip_prefix("/notes/").and_then(|id| id.parse().ok());
            match (request.method.as_str(), id) {
                ("POST", None) if request.json()["text"].is_string() => {
                    count += 1;
                    Reply::json(201, &json!({ "id": count }))
                }
                (_, Some(id)) if (1..=count).contains(&id) => {
                    Reply::json(200, &json!({ "id": id }))
                }
                _ => Reply::json(404, &json!({})),
            }
        });

        let report = run(&url, &document(&paths), &[], Plan::new(Options { requests, ..all() }));
        let text = complaints(&report);
        assert!(text.contains("still succeeds for a deleted resource"), "{requests}: {text}");
    }
}

#[test]
fn an_accepted_difference_is_not_stale_if_its_trial_is_missing() {
    let id = visit(Plan::new(all()), |_, _| None).differences().remove(0).id;
    let report = visit(Plan::new(all()).accept(&id), |_, request| {
        request.query("limit").map(|_| Reply::empty(408))
    });
    assert!(!report.is_stale(&id));
}

#[test]
fn an_operation_that_only_succeeds_in_the_clean_up_does_not_pass() {
    let interruption = Arc::new(AtomicBool::new(false));
    let flag = Arc::clone(&interruption);
    let mut exists = false;
    let url = listen(move |request| match (request.method.as_str(), &request.segments()[..]) {
        ("POST", ["notes"]) => {
            exists = true;
            flag.store(true, Ordering::Relaxed);
            Reply::json(201, &json!({ "id": 7 }))
        }
        (method, ["notes", "7"]) if exists => {
            exists = method != "DELETE";
            Reply::json(200, &json!({ "id": 7 }))
        }
        _ => Reply::json(404, &json!({})),
    });

    let creation = writing_operation(201, &object(&json!({}), &[]));
    let paths = json!({ "/notes": { "post": creation }, "/notes/{id}": item("id", "integer") });
    let report = run(&url, &document(&paths), &[], Plan::new(all()).interrupt_on(interruption));
    assert_eq!(reach(&report, "DELETE /notes/{id}")["succeeded"], true);
    let expected = "warn DELETE /notes/{id}: 1 or more test cases didn't run";
    assert!(complaints(&report).contains(expected), "{}", complaints(&report));
}

/// All trials would take 12 seconds.
#[test]
fn a_slow_server_has_no_pass_and_each_operation_gets_time() {
    let url = listen(|request| {
        std::thread::sleep(Duration::from_millis(50));
        respond(request, "r11")
    });
    let time = Duration::from_secs(sample_or_all(2, 6));
    let report =
        run(&url, &document(&lists(12)), &[], Plan::new(Options { time, ..Options::default() }));

    let checks = report.checks().iter().filter(|check| check.id.starts_with("GET /r"));
    assert!(checks.clone().count() >= 12);
    assert!(checks.clone().all(|check| check.outcome != Outcome::Pass), "{}", report.json());

    // A busy machine may leave no time for any trial.
    if is_soak_run() {
        let text = complaints(&report);
        assert_eq!(
            text.matches("didn't run because the `--time` limit was reached").count(),
            12,
            "{text}"
        );
        assert!(text.contains("fail GET /r11: requests caused a server error"), "{text}");
    }
}

/// Only `GET /ping` can be read.
const UNREADABLE: &str = "
openapi: 3.1.0
info: { title: Tasks, version: 1.0.0 }
paths:
  /ping:
    get: { responses: &done { '204': { description: Done. } } }
    trace: { tags: [debug], parameters: [{ $ref: '#/components/parameters/total' }], responses: *done }
  /tasks:
    get: { operationId: listTasks, parameters: [{ $ref: '#/components/parameters/total' }], responses: *done }
    post: { requestBody: { $ref: '#/components/requestBodies/Task' }, responses: *done }
  /notes: { $ref: '#/components/pathItems/notes' }
  /search:
    additionalOperations: { PURGE: { responses: *done } }
";

fn visit_unreadable(options: Options, skip: &[&str]) -> Report {
    let url = listen(|request| Reply::empty(if request.target == "/ping" { 204 } else { 404 }));
    let (document, hints) = Document::parse_with_hints(UNREADABLE).unwrap();
    let skip: Vec<String> = skip.iter().map(|pattern| (*pattern).to_owned()).collect();
    let selection = Selection::new(&document, &hints, &[], &skip).unwrap();
    run(&url, UNREADABLE, &[], Plan::new(options).select(selection).fail_on_untested())
}

#[test]
fn an_operation_that_cannot_be_read_is_named_and_counted() {
    let report = visit_unreadable(all(), &[]);
    let skipped = report.checks().iter().filter(|check| check.outcome == Outcome::Skip);
    let skipped: Vec<&str> = skipped.map(|check| check.id.as_str()).collect();
    assert_eq!(skipped, ["TRACE /ping", "GET /tasks", "POST /tasks", "/notes", "PURGE /search"]);
    assert_eq!(report.count(Outcome::Warn), 0, "{}", complaints(&report));

    let expected = "skip GET /tasks: not called: failed to load the operation: reference target \
                    `#/components/parameters/total` does not exist";
    assert!(complaints(&report).contains(expected), "{}", complaints(&report));
    let totals = &json_of(&report)["coverage"]["totals"];
    assert_eq!(totals["operations"], json!({ "reached": 1, "declared": 6 }));
}

#[test]
fn only_a_broken_reference_in_an_operation_to_call_fails_the_run() {
    let reading = || Options { time: all().time, ..Options::default() };
    let others = ["listTasks", "debug", "/notes"];
    for (options, skip, failure) in [
        (all(), vec![], Some("4 operations were not fully tested")),
        (reading(), vec![], Some("3 operations were not fully tested")),
        (all(), others.to_vec(), Some("1 operation was not fully tested")),
        (reading(), others.to_vec(), None),
        (all(), vec!["/tasks", "TRACE /*", "/notes"], None),
    ] {
        let report = visit_unreadable(options, &skip);
        let text = complaints(&report);
        assert_eq!(report.count(Outcome::Fail), usize::from(failure.is_some()), "{text}");
        assert!(text.contains(failure.unwrap_or("PURGE /search")), "{text}");
    }
}

#[test]
fn a_late_run_that_has_only_read_does_not_warn_of_test_data() {
    let report =
        visit(Plan::new(Options { time: Duration::ZERO, ..Options::default() }), |_, _| None);
    let expected = "warn run: the time limit was reached, so some requests weren't sent";
    assert!(complaints(&report).ends_with(expected), "{}", complaints(&report));
}
