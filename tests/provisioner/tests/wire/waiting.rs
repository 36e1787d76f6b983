//! Long-running operations: the client polls every ten seconds, for half an hour at most.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use counterpart::client::{ErrorKind, WaitOutcome};
use counterpart_test_http::{HttpMessage, Origin, example_response};
use provisioner::operations::{ApplyResponse, GetOperationError, PlanError, PlanResponse};
use provisioner::types::{ChangeSet, OperationState};
use serde_json::json;
use tokio::time::Instant;

use crate::scene::{EXAMPLES, Scene, good, patient};

/// An origin that accepts work and finishes it after this many polls, with the result of an example
/// of `GetOperation`.
fn accepting(questions: usize, case: &'static str) -> Scene {
    let left = AtomicUsize::new(questions);
    let accepted = example_response(EXAMPLES.get("Apply", "accepted"));
    Scene::new(Origin::new(move |request: &HttpMessage| {
        if request.method() == "POST" {
            return accepted.clone();
        }
        assert_eq!(request.path(), "/operations/d41f7c06-52b9-4e8a-a6d3-0c97e15b8f24");
        let goes_on = left
            .try_update(Ordering::Relaxed, Ordering::Relaxed, |left| left.checked_sub(1))
            .is_ok();
        example_response(EXAMPLES.get("GetOperation", if goes_on { "in_progress" } else { case }))
    }))
}

fn changes(operation: &str) -> ChangeSet {
    counterpart::decode(&good(operation).body).expect("a change set")
}

#[tokio::test(start_paused = true)]
async fn polling_ends_with_the_work() {
    for (case, state) in
        [("succeeded", OperationState::Succeeded), ("failed", OperationState::Failed)]
    {
        let scene = accepting(2, case);
        let start = Instant::now();
        let waited = scene.client().apply(changes("Apply")).wait().await.expect("the work ends");
        let WaitOutcome::Finished(outcome) = waited else { panic!("{waited:?}") };
        assert_eq!((outcome.outcome, outcome.results.len()), (state, 1));
        assert_eq!(
            (scene.origin.requests().len(), start.elapsed().as_secs()),
            (1 + 3, 30),
            "{case}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn polling_ends_after_the_documented_time() {
    let scene = accepting(usize::MAX, "succeeded");
    let start = Instant::now();
    let waited = scene.client().apply(changes("Apply")).wait().await;
    assert_eq!(waited.expect_err("the work never ends").kind(), ErrorKind::TimedOut);
    assert_eq!(
        (scene.origin.requests().len(), start.elapsed()),
        (1 + 180, Duration::from_mins(30))
    );
}

#[tokio::test(start_paused = true)]
async fn finished_work_is_not_polled() {
    let scene = Scene::success("Plan");
    let start = Instant::now();
    let waited = scene.client().plan(changes("Plan")).wait().await.expect("an outcome");
    assert!(matches!(waited, WaitOutcome::Immediate(PlanResponse::Ok(_))), "{waited:?}");
    assert_eq!((scene.origin.requests().len(), start.elapsed()), (1, Duration::ZERO));
}

#[tokio::test(start_paused = true)]
async fn without_waiting_the_promise_is_the_answer() {
    let scene = accepting(0, "succeeded");
    let outcome = scene.client().apply(changes("Apply")).await.expect("a promise");
    let ApplyResponse::Accepted(accepted) = outcome else { panic!("{outcome:?}") };
    assert_eq!(accepted.operation_id.get().to_string(), "d41f7c06-52b9-4e8a-a6d3-0c97e15b8f24");
}

#[tokio::test(start_paused = true)]
async fn a_failure_ends_polling() {
    let scene = Scene::new(Origin::always(example_response(EXAMPLES.get("Plan", "broken"))));
    let waited = scene.client().plan(changes("Plan")).wait().await;
    let error = waited.expect_err("the call fails");
    assert_eq!(error.problem(), Some(&PlanError::InternalServerError), "{error}");

    let waited = accepting(1, "unknown").client().apply(changes("Apply")).wait().await;
    let error = waited.expect_err("the poll fails").erase();
    assert_eq!(error.problem(), Some(&GetOperationError::NotFound), "{error}");

    // `in_progress` with results is a response that the contract does not allow.
    let mut hasty = example_response(EXAMPLES.get("GetOperation", "succeeded")).json();
    hasty["outcome"] = json!("in_progress");
    let accepted = example_response(EXAMPLES.get("Apply", "accepted"));
    let scene = Scene::new(Origin::new(move |request: &HttpMessage| match request.method() {
        "POST" => accepted.clone(),
        _ => HttpMessage::response(200).with_json("application/json", &hasty),
    }));
    let waited = patient(scene.origin.transport()).apply(changes("Apply")).wait().await;
    assert_eq!(waited.expect_err("the poll is invalid").kind(), ErrorKind::InvalidResponse);
}
