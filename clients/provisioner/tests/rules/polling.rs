//! C-20 to C-26: operations.

use control_plane::{ChangeOutcome, OnFailure};
use serde_json::json;

use crate::scene::{
    DATABASE, OPERATION, Scene, finished, on_apply, on_poll, outcome, reply, result, running,
    seconds,
};

/// The times of the polls since the operation was accepted, in seconds.
fn polls(scene: &Scene) -> Vec<u64> {
    let accepted = scene.requests_to("/apply")[0].at;
    let polls = scene.requests_to("/operations/").into_iter();
    polls.map(|poll| (poll.at - accepted).as_secs()).collect()
}

#[tokio::test(start_paused = true)]
async fn c_20_an_accepted_operation_has_an_id_and_nothing_else() {
    for body in [
        json!({}),
        json!({"operationId": "4821"}),
        json!({"operationId": OPERATION, "state": "queued"}),
    ] {
        let scene = Scene::new(DATABASE);
        scene.respond(on_apply(move |_| reply(202, &body)));
        let reason = scene.failure().await;
        assert!(reason.starts_with("provisioner: Apply (POST /apply) failed"), "{reason}");
        assert_eq!(scene.requests_to("/operations/").len(), 0);
    }
}

#[tokio::test(start_paused = true)]
async fn c_21_the_control_plane_polls_every_ten_seconds_or_as_configured() {
    for (interval, expected) in [(10, [10, 20, 30]), (3, [3, 6, 9])] {
        let mut scene = Scene::new(DATABASE);
        if interval != 10 {
            scene.polling.interval = seconds(interval);
        }
        scene.respond(on_poll(|count| reply(200, &if count < 3 { running() } else { finished() })));
        assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
        assert_eq!(polls(&scene), expected);
        assert_eq!(scene.requests_to("/operations/")[0].path, format!("/operations/{OPERATION}"));
    }
}

#[tokio::test(start_paused = true)]
async fn c_22_a_final_outcome_is_not_asked_for_again() {
    for last in [finished(), outcome("failed", &json!([]))] {
        let scene = Scene::new(DATABASE);
        scene.respond(on_poll(move |_| reply(200, &last)));
        scene.apply().await;
        assert_eq!(polls(&scene), [10]);
        scene.respond(|_| None);
        scene.apply().await;
        assert_eq!(polls(&scene), [10]);
    }
}

#[tokio::test(start_paused = true)]
async fn c_23_an_operation_fails_after_thirty_minutes() {
    let scene = Scene::new(DATABASE);
    scene.respond(on_poll(|_| reply(200, &running())));
    assert_eq!(scene.failure().await, "the operation didn't finish within 30m");
    assert_eq!(polls(&scene).last(), Some(&1800));
}

#[tokio::test(start_paused = true)]
async fn c_24_an_unknown_operation_has_failed_at_once() {
    let mut scene = Scene::new(DATABASE);
    scene.polling.on_failure = OnFailure::Continue;
    scene.respond(on_poll(|_| Some((404, Vec::new()))));
    assert_eq!(
        scene.failure().await,
        "the provisioner accepted the operation, but no longer has any record of it"
    );
    assert_eq!(polls(&scene), [10]);
}

#[tokio::test(start_paused = true)]
async fn c_25_results_of_a_running_operation_are_ignored_and_reported() {
    let scene = Scene::new(DATABASE);
    let early =
        outcome("in_progress", &json!([result(&json!({"id": "db", "environment": "test"}))]));
    scene.respond(on_poll(move |count| {
        reply(200, &if count < 2 { early.clone() } else { finished() })
    }));
    assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
    assert_eq!(polls(&scene), [10, 20]);
    assert!(scene.printed().contains("overall (early results are ignored)"), "{}", scene.printed());
}

#[tokio::test(start_paused = true)]
async fn c_26_an_invalid_response_to_a_poll_fails_the_operation() {
    for status in [202, 400, 403] {
        let scene = Scene::new(DATABASE);
        scene.respond(on_poll(move |_| reply(status, &finished())));
        let reason = scene.failure().await;
        assert!(reason.starts_with("provisioner: GetOperation "), "{reason}");
        assert!(reason.contains("had already accepted the operation"), "{reason}");
        assert_eq!(polls(&scene), [10]);
    }
}

#[tokio::test(start_paused = true)]
async fn c_26_transient_errors_fail_the_operation_after_thirty_in_a_row() {
    for status in [429, 500, 503] {
        let scene = Scene::new(DATABASE);
        scene.respond(on_poll(move |_| reply(status, &json!({}))));
        let reason = scene.failure().await;
        assert!(reason.contains("had already accepted the operation"), "{reason}");
        assert_eq!((polls(&scene).len(), polls(&scene).last()), (30, Some(&300)), "{status}");
    }
}

#[tokio::test(start_paused = true)]
async fn c_26_a_valid_response_resets_the_count_of_transient_errors() {
    let scene = Scene::new(DATABASE);
    scene.respond(on_poll(|count| match count {
        30 => reply(200, &running()),
        60 => reply(200, &finished()),
        _ => reply(503, &json!({})),
    }));
    assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
    assert_eq!(polls(&scene).len(), 60);
}

#[tokio::test(start_paused = true)]
async fn c_26_polling_goes_on_after_a_timeout() {
    let scene = Scene::new(DATABASE);
    scene.respond(on_poll(|_| reply(200, &finished())));
    let _arrival = scene.hang_once("/operations/");
    assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
    assert_eq!(polls(&scene), [10, 50]);
}

#[tokio::test(start_paused = true)]
async fn c_26_polling_can_go_on_after_any_number_of_failures() {
    for status in [400, 503] {
        let mut scene = Scene::new(DATABASE);
        scene.polling.on_failure = OnFailure::Continue;
        scene.respond(on_poll(move |count| {
            if count < 40 { reply(status, &json!({})) } else { reply(200, &finished()) }
        }));
        assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
        assert_eq!(polls(&scene).len(), 40);
    }
}
