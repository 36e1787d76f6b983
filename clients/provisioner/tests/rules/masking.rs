//! Hiding a secret changes what's displayed, and nothing that's compared.

use control_plane::{ChangeOutcome, Proposal, SavedPlan, Scope};
use counterpart_clients::console::AllowedLosses;
use serde_json::{Value, json};

use crate::scene::{Request, Scene, outcome, reply, results};

const PARTS: [&str; 2] = ["data.orders", "data.migrate"];

fn database(size: u8, extra: &str) -> String {
    let settings = format!("{{size: {size}, extra: {extra}}}");
    format!("- {{id: db, kind: managed-resource, type: postgres, settings: {settings}}}")
}

async fn applied(extra: &str) -> Scene {
    let scene = Scene::new(&database(1, extra));
    assert!(scene.apply().await.values().all(ChangeOutcome::is_success));
    scene
}

async fn propose(scene: &Scene, allowed: &[&str]) -> Proposal {
    let scope = Scope::default().with_allowed_losses(AllowedLosses::new(allowed.iter().copied()));
    scene.control().await.propose(&scope).await.unwrap()
}

fn plan_with_losses(request: &Request) -> Option<Value> {
    let mut results = results(request);
    let result = results.get_mut(0)?;
    result["description"] = json!("replaces data.orders because of orders");
    result["outputs"] = json!({"x-effect": "may-delete-data", "x-details": {"losses": PARTS}});
    Some(outcome("succeeded", &results))
}

#[tokio::test(start_paused = true)]
async fn addresses_that_contain_a_secret_are_intact() {
    for extra in ["{secret_name: orders, token_name: migrate}", "{a: !file a, b: !file b}"] {
        let scene = applied("{}").await;
        std::fs::write(scene.file("a"), "orders").unwrap();
        std::fs::write(scene.file("b"), "migrate").unwrap();
        scene.declare(&database(2, extra).replace("id: db", "id: db, protected: true"));
        scene.respond(|request| reply(200, &plan_with_losses(request)?));

        assert!(!propose(&scene, &PARTS).await.has_errors(), "{extra}");
        let refused = propose(&scene, &["data.(sensitive)"]).await;
        let change = &refused.plan.changes[0];
        assert_eq!(change.details.losses, PARTS);
        assert_eq!(change.description, "replaces data.orders because of (sensitive)");
        let flags = "--allow-loss test/db:data.orders --allow-loss test/db:data.migrate";
        assert!(change.objection.as_ref().unwrap().contains(flags), "{:?}", change.objection);
    }
}

#[tokio::test(start_paused = true)]
async fn a_suspected_secret_in_damage_leaves_a_saved_plan_valid() {
    let mut plans = Vec::new();
    for extra in ["{label: orders}", "{secret_name: orders}"] {
        let scene = applied(extra).await;
        let spec = json!({"x-damage": "lost orders"});
        let result = json!({"id": "db", "state": "present", "spec": spec, "reason": null});
        scene.respond(move |request| {
            reply(200, &json!({"results": [result]})).filter(|_| request.path == "/inspect")
        });
        let proposal = propose(&scene, &[]).await;
        plans.push((json!(SavedPlan::new(&proposal)), proposal));
    }
    let [(plain, _), (saved, proposal)] = &mut plans[..] else { unreachable!() };

    assert_eq!(saved["plan"]["changes"][0]["damage"], "lost (sensitive)");
    // A release that didn't suspect the secret saved these.
    saved["basis"]["resources"] = plain["basis"]["resources"].take();
    saved["plan"]["changes"][0]["damage"] = json!("lost orders");
    serde_json::from_value::<SavedPlan>(saved.take()).unwrap().check(proposal).unwrap();
}
