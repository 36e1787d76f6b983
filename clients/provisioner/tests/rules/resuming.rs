//! What happens after the control plane was killed. The tests drop it in the middle of `apply`.

use control_plane::{ChangeOutcome, Progress};
use serde_json::json;

use crate::scene::{DATABASE, OPERATION, Scene, finished, on_poll, reply};

/// Applies until a request to this path was sent, which gets no response, and then drops
/// everything.
async fn kill_at(scene: &Scene, path: &'static str) {
    let reached = scene.hang_once(path);
    tokio::select! {
        outcomes = scene.apply() => panic!("there was no request to {path}: {outcomes:?}"),
        _ = reached => {}
    }
}

#[tokio::test(start_paused = true)]
async fn an_accepted_operation_is_polled_and_not_applied_again() {
    let scene = Scene::new(DATABASE);
    scene.respond(on_poll(|_| reply(200, &finished())));
    kill_at(&scene, "/operations/").await;
    let records = scene.control().await.records().await.unwrap();
    let record = records.values().next().unwrap();
    assert_eq!(
        (record.progress, record.operation.unwrap().get().to_string().as_str()),
        (Progress::Running, OPERATION)
    );

    let polls = scene.requests_to("/operations/").len();
    assert_eq!(scene.apply().await, [].into(), "everything was done already");
    assert_eq!(scene.requests_to("/operations/").len(), polls + 1);
    assert_eq!(scene.requests_to("/apply").len(), 1);
    let records = scene.control().await.records().await.unwrap();
    assert_eq!(records.values().next().unwrap().outputs["url"], "pg://db");
}

#[tokio::test(start_paused = true)]
async fn a_change_without_a_known_outcome_is_applied_again() {
    let scene = Scene::new(DATABASE);
    kill_at(&scene, "/apply").await;
    assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
    let actions: Vec<_> = scene
        .requests_to("/apply")
        .iter()
        .map(|sent| sent.body["changes"][0]["action"].clone())
        .collect();
    assert_eq!(actions, [json!("created"), json!("created")]);
    let history = scene.control().await.history(10).await.unwrap();
    let outcomes: Vec<_> = history
        .iter()
        .map(|entry| entry.end.as_ref().unwrap())
        .map(|end| (&*end.outcome, &*end.detail))
        .collect();
    assert_eq!(
        outcomes,
        [("succeeded", ""), ("failed", "the control plane exited before it received a response")]
    );
}

#[tokio::test(start_paused = true)]
async fn a_resource_that_may_exist_is_removed() {
    let scene = Scene::new(DATABASE);
    kill_at(&scene, "/apply").await;
    scene.declare("");
    assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
    assert_eq!(scene.requests_to("/apply")[1].body["changes"][0]["action"], "removed");
}

#[tokio::test(start_paused = true)]
async fn one_process_at_a_time_applies() {
    let scene = Scene::new(DATABASE);
    let control = scene.control().await;
    let _lock = control.lock().await.unwrap();
    let refused = scene.control().await.lock().await.unwrap_err();
    assert!(refused.to_string().starts_with("another process is working on"), "{refused}");
}
