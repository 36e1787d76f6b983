//! The order of changes, and what a failure blocks.

use control_plane::ChangeOutcome;
use serde_json::{Value, json};

use crate::scene::{DATABASE, Request, Scene, on_apply, outcome, reply, result};

const CHAIN: &str = "
- {id: a, kind: managed-resource, type: postgres, settings: {peer: '${{ b.url }}'}}
- {id: b, kind: deployment, type: web, settings: {database: '${{ c.port }}'}}
- {id: c, kind: managed-resource, type: postgres}
- {id: d, kind: managed-resource, type: postgres}";

/// The type `web` of the catalogue has no outputs, so the chain leads through databases only.
fn chain() -> String {
    CHAIN.replace(
        "kind: deployment, type: web, settings: {database: '${{ c.port }}'}",
        "kind: managed-resource, type: postgres, settings: {peer: '${{ c.url }}'}",
    )
}

/// The IDs in each request to `apply`.
fn batches(scene: &Scene) -> Vec<Vec<String>> {
    let ids = |request: Request| {
        let changes = request.body["changes"].as_array().unwrap().clone();
        changes.iter().map(|change| change["id"].as_str().unwrap().to_owned()).collect()
    };
    scene.requests_to("/apply").into_iter().map(ids).collect()
}

#[tokio::test(start_paused = true)]
async fn resources_are_created_after_those_that_they_refer_to_and_removed_before() {
    let scene = Scene::new(&chain());
    assert!(scene.apply().await.values().all(ChangeOutcome::is_success));
    assert_eq!(batches(&scene), [vec!["c", "d"], vec!["b"], vec!["a"]]);
    for progress in ["applying 2 of 4 changes", "applying 1 of 4", "4 of 4 changes succeeded"] {
        assert!(scene.printed().contains(progress), "{}", scene.printed());
    }
    scene.forget_requests();
    scene.declare("");
    assert!(scene.apply().await.values().all(ChangeOutcome::is_success));
    assert_eq!(batches(&scene), [vec!["a", "d"], vec!["b"], vec!["c"]]);
    assert!(scene.control().await.records().await.unwrap().is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_failure_blocks_only_what_depends_on_it() {
    let scene = Scene::new(&chain());
    scene.respond(on_apply(|request| {
        let judge = |change: &Value| {
            let mut result = result(change);
            if change["id"] == "c" {
                (result["outcome"], result["outputs"]) = (json!("failed"), json!(null));
            }
            result
        };
        let results: Value =
            request.body["changes"].as_array().unwrap().iter().map(judge).collect();
        reply(200, &outcome("failed", &results))
    }));
    let outcomes = scene.apply().await;
    let expected = [
        ("test/a", ChangeOutcome::Blocked("it depends on `test/b`".to_owned())),
        ("test/b", ChangeOutcome::Blocked("it depends on `test/c`".to_owned())),
        ("test/c", ChangeOutcome::Failed("done".to_owned())),
        ("test/d", ChangeOutcome::Succeeded),
    ];
    assert_eq!(outcomes, expected.map(|(key, outcome)| (key.to_owned(), outcome)).into());
    // The next run continues, and does not repeat what was done.
    scene.respond(|_| None);
    scene.forget_requests();
    assert_eq!(scene.apply().await.len(), 3);
    assert_eq!(batches(&scene), [vec!["c"], vec!["b"], vec!["a"]]);
}

#[tokio::test(start_paused = true)]
async fn a_dependent_resource_is_updated_only_if_the_output_changes() {
    for (url, updated) in [("pg://c", 1), ("pg://elsewhere", 2)] {
        let scene = Scene::new(&chain());
        scene.apply().await;
        scene.declare(&chain().replace(
            "id: c, kind: managed-resource, type: postgres",
            "id: c, kind: managed-resource, type: postgres, settings: {size: 3}",
        ));
        scene.forget_requests();
        scene.respond(on_apply(move |request| {
            let mut result = result(&request.body["changes"][0]);
            if result["id"] == "c" {
                result["outputs"]["url"] = json!(url);
            }
            reply(200, &outcome("succeeded", &json!([result])))
        }));
        let outcomes = scene.apply().await;
        assert_eq!(batches(&scene).len(), updated, "{outcomes:?}");
        assert_eq!(outcomes["test/a"], ChangeOutcome::Unchanged);
    }
}

#[tokio::test(start_paused = true)]
async fn settings_are_checked_again_when_their_references_are_known() {
    let resources = format!(
        "{DATABASE}\n{}",
        "- {id: copy, kind: managed-resource, type: postgres, settings: {size: '${{ db.url }}'}}"
    );
    let scene = Scene::new(&resources);
    let outcomes = scene.apply().await;
    let reason = "the setting `size` violates `type` in the catalog".to_owned();
    assert_eq!(outcomes["test/copy"], ChangeOutcome::Failed(reason));
    assert_eq!(batches(&scene), [["db"]]);
}

#[tokio::test(start_paused = true)]
async fn a_change_that_the_provisioner_cannot_make_is_not_sent() {
    let scene = Scene::new(DATABASE);
    scene.respond(|request| {
        if request.path == "/plan" { reply(200, &outcome("failed", &json!([]))) } else { None }
    });
    assert_eq!(scene.failure().await, "overall");
    assert!(batches(&scene).is_empty());
}
