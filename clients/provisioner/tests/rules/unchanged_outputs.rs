//! What the control plane does with the outputs that an update leaves as they are.

use control_plane::{ChangeOutcome, PlannedChange, SavedPlan, Scope};
use serde_json::{Value, json};

use crate::extensions::saved_by_0_1_7;
use crate::scene::{Reply, Request, Scene, outcome, reply, result};

/// `web` refers to `app`, and `app` to `db`.
fn chain([db, app, web]: [u32; 3]) -> String {
    let entry = |id: &str, size: u32, peer: &str| {
        let settings = json!({ "size": size, "peer": peer });
        let entry = json!({ "id": id, "kind": "managed-resource", "type": "postgres", "settings": settings });
        format!("- {entry}\n")
    };
    entry("db", db, "") + &entry("app", app, "${{ db.url }}") + &entry("web", web, "${{ app.url }}")
}

/// A chain that was applied with the size 1, and now has these sizes.
async fn resized(sizes: [u32; 3]) -> Scene {
    let scene = Scene::new(&chain([1; 3]));
    assert!(scene.apply().await.values().all(ChangeOutcome::is_success));
    scene.declare(&chain(sizes));
    scene.forget_requests();
    scene.respond(|request| respond(request, |_, _| {}));
    scene
}

/// Responds with plans that keep the data and all outputs. `edit` gets each change and its result.
fn respond(request: &Request, edit: impl Fn(&Value, &mut Value)) -> Option<Reply> {
    let results = request.body["changes"].as_array()?.iter().map(|change| {
        let mut result = result(change);
        if request.path == "/plan" {
            let details = json!({ "unchangedOutputs": result["outputs"] });
            result["outputs"] = json!({ "x-effect": "keep-data", "x-details": details });
        }
        edit(change, &mut result);
        result
    });
    reply(200, &outcome("succeeded", &results.collect()))
}

fn fail(result: &mut Value) {
    result["outcome"] = json!("failed");
    result["description"] = json!("no such role");
    result["outputs"] = Value::Null;
}

/// The IDs of the planned changes, with `?` for one that waits for an output.
async fn planned(scene: &Scene) -> Vec<String> {
    let name =
        |change: &PlannedChange| change.key.id.clone() + &"?".repeat(change.unresolved.len());
    scene.plan().await.changes.iter().map(name).collect()
}

#[tokio::test(start_paused = true)]
async fn only_resources_with_changes_of_their_own_are_updated() {
    let scene = resized([2, 1, 1]).await;
    assert_eq!(planned(&scene).await, ["db"]);
    assert_eq!(scene.requests_to("/plan").len(), 1);
    assert_eq!(scene.plan().await.changes[0].summary, "", "it was about three changes");

    scene.declare(&chain([2, 2, 1]));
    assert_eq!(planned(&scene).await, ["db", "app"]);
    scene.declare(&chain([2, 2, 2]));
    assert_eq!(planned(&scene).await, ["db", "app", "web"]);
}

#[tokio::test(start_paused = true)]
async fn an_output_is_unknown_unless_the_plan_has_its_recorded_value() {
    let scene = resized([2, 1, 1]).await;
    for details in [
        Value::Null,
        json!({ "unchangedOutputs": {} }),
        json!({ "unchangedOutputs": true }),
        json!({ "unchangedOutputs": { "port": 5432 } }),
        json!({ "unchangedOutputs": { "url": "pg://elsewhere" } }),
    ] {
        let stated = details.clone();
        scene.respond(move |request| {
            respond(request, |change, result| {
                if change["id"] == "db" {
                    result["outputs"]["x-details"] = stated.clone();
                }
            })
        });
        assert_eq!(planned(&scene).await, ["db", "app?", "web?"], "{details}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_change_still_waits_for_an_update_behind_an_unchanged_resource() {
    let scene = resized([2, 1, 2]).await;
    scene.respond(|request| {
        respond(request, |change, result| {
            if request.path == "/apply" && change["id"] == "db" {
                fail(result);
            }
        })
    });
    let blocked = ChangeOutcome::Blocked("it depends on `test/db`".to_owned());
    assert_eq!(scene.apply().await["test/web"], blocked);
}

#[tokio::test(start_paused = true)]
async fn a_plan_that_needs_the_update_waits_for_it() {
    let scene = resized([2, 2, 1]).await;
    scene.respond(|request| {
        respond(request, |change, result| {
            if change["spec"]["peer"] == "pg://db" {
                fail(result);
            }
        })
    });
    assert_eq!(planned(&scene).await, ["db", "app?", "web?"]);
    let app = scene.plan().await.changes.remove(1);
    let warning = "it can't be fully planned until the changes it depends on are applied: no such \
                   role";
    assert_eq!((app.objection, app.details.warnings), (None, vec![warning.to_owned()]));
}

#[tokio::test(start_paused = true)]
async fn a_loss_that_appears_after_the_update_is_refused() {
    let scene = resized([2, 2, 1]).await;
    let control = scene.control().await;
    let _lock = control.lock().await.unwrap();
    let proposal = control.propose(&Scope::default()).await.unwrap();

    scene.respond(|request| {
        respond(request, |_, result| {
            if request.path == "/plan" {
                result["outputs"]["x-effect"] = json!("may-delete-data");
            }
        })
    });
    let outcomes = control.execute(&proposal).await.unwrap();
    let (_, app) = outcomes.iter().find(|(key, _)| key.id == "app").unwrap();
    assert!(matches!(app, ChangeOutcome::Failed(it) if it.contains("may delete data")), "{app:?}");
}

#[tokio::test(start_paused = true)]
async fn a_saved_plan_is_checked_by_the_rules_of_its_release() {
    let scene = resized([2, 1, 1]).await;
    let control = scene.control().await;
    let present = SavedPlan::new(&control.propose(&Scope::default()).await.unwrap());

    // Up to 0.1.5, provisioners have listed no outputs, and the scope had one property less.
    scene.respond(|request| respond(request, |_, it| it["outputs"]["x-details"] = Value::Null));
    let mut earlier = json!(SavedPlan::new(&control.propose(&Scope::default()).await.unwrap()));
    earlier["scope"].as_object_mut().unwrap().remove("ignores_unchanged_outputs").unwrap();
    let earlier: SavedPlan = serde_json::from_value(earlier).unwrap();

    scene.respond(|request| respond(request, |_, _| {}));
    for (saved, count) in [(present, 1), (earlier, 3)] {
        let proposal = control.propose(saved.scope()).await.unwrap();
        saved.check(&proposal).unwrap();
        assert_eq!(proposal.plan.changes.len(), count);
    }
}

#[tokio::test(start_paused = true)]
async fn a_plan_saved_by_a_release_that_discarded_the_details_still_applies() {
    let scene = resized([2, 1, 1]).await;
    let control = scene.control().await;
    let with_details = saved_by_0_1_7(&control.propose(&Scope::default()).await.unwrap());
    with_details.check(&control.propose(with_details.scope()).await.unwrap()).unwrap();

    scene.respond(|request| respond(request, |_, it| it["outputs"]["x-details"] = Value::Null));
    let saved = saved_by_0_1_7(&control.propose(&Scope::default()).await.unwrap());
    for losses in [Value::Null, json!(1)] {
        scene.respond(move |request| {
            respond(request, |_, it| it["outputs"]["x-details"]["losses"] = losses.clone())
        });
        assert_eq!(planned(&scene).await, ["db"]);
        saved.check(&control.propose(saved.scope()).await.unwrap()).unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn a_resource_is_stale_if_an_output_changes_despite_the_plan() {
    for (sizes, url, expected) in [
        ([2, 1, 1], "pg://db", vec![]),
        ([2, 1, 1], "pg://moved", vec!["test/app"]),
        ([2, 2, 1], "pg://moved", vec![]),
    ] {
        let scene = resized(sizes).await;
        scene.respond(move |request| {
            respond(request, |change, result| {
                if request.path == "/apply" && change["id"] == "db" {
                    result["outputs"]["url"] = json!(url);
                }
            })
        });
        let control = scene.control().await;
        let _lock = control.lock().await.unwrap();
        let proposal = control.propose(&Scope::default()).await.unwrap();
        let outcomes = control.execute(&proposal).await.unwrap();

        let stale = control.stale_resources(&outcomes).await.unwrap();
        let stale: Vec<String> = stale.iter().map(ToString::to_string).collect();
        assert_eq!(stale, expected, "{sizes:?} {url}");
    }
}
