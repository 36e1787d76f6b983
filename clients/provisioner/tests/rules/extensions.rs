//! How the control plane treats `null` and malformed values in protocol extensions.

use control_plane::{ChangeOutcome, Proposal, SavedPlan, Scope, mask_secrets};
use counterpart_clients::console::AllowedLosses;
use serde_json::{Value, json};

use crate::scene::{DATABASE, Scene, outcome, reply, results};

/// Saves a plan with the scope that 0.1.7 wrote.
pub(crate) fn saved_by_0_1_7(proposal: &Proposal) -> SavedPlan {
    let mut saved = json!(SavedPlan::new(proposal));
    saved["scope"].as_object_mut().unwrap().remove("predates_extension_checks").unwrap();
    serde_json::from_value(saved).unwrap()
}

/// A protected database whose size is about to change from 1 to 2.
async fn pending_update() -> Scene {
    let protected = DATABASE.replace("id: db", "id: db, protected: true");
    let scene = Scene::new(DATABASE);
    assert!(scene.apply().await.values().all(ChangeOutcome::is_success));
    scene.declare(&protected.replace("size: 1", "size: 2"));
    scene
}

/// Plans with `--allow-loss disk`, against a provisioner that returns these outputs.
async fn propose(scene: &Scene, scope: &Scope, outputs: Value) -> Proposal {
    scene.respond(move |request| {
        let mut results = results(request);
        results.get_mut(0)?["outputs"] = outputs.clone();
        reply(200, &outcome("succeeded", &results))
    });
    let scope = scope.clone().with_allowed_losses(AllowedLosses::new(["disk"]));
    scene.control().await.propose(&scope).await.unwrap()
}

fn shown_size(proposal: &Proposal) -> Value {
    let mut size = json!(proposal.plan.changes[0].differences[0].to);
    mask_secrets(&mut size);
    size
}

#[tokio::test(start_paused = true)]
async fn a_null_or_malformed_value_leaves_the_others_intact() {
    let scene = pending_update().await;
    let valid = json!({
        "x-effect": "keep-data", "x-fingerprint": "a", "x-sensitive": [],
        "x-details": {
            "text": "t", "warnings": ["w"], "losses": ["l"], "missing": ["m"], "forgotten": ["f"],
            "secretAddresses": [], "unchangedOutputs": {},
        },
    });
    let extensions = valid.as_object().unwrap().keys().map(|name| ("", name));
    let details = valid["x-details"].as_object().unwrap().keys().map(|name| ("/x-details", name));

    for (parent, name) in extensions.chain(details) {
        let mut outputs = valid.clone();
        outputs.pointer_mut(parent).unwrap().as_object_mut().unwrap().remove(name);
        let absent = propose(&scene, &Scope::default(), outputs.clone()).await.plan.changes;

        outputs.pointer_mut(parent).unwrap()[name] = Value::Null;
        let with_null = propose(&scene, &Scope::default(), outputs.clone()).await.plan.changes;
        assert_eq!(json!(with_null), json!(absent), "{name}");

        outputs.pointer_mut(parent).unwrap()[name] = json!(["disk", 1]);
        let mut malformed = propose(&scene, &Scope::default(), outputs).await.plan.changes;
        let warning = malformed[0].details.warnings.pop().unwrap();
        assert!(warning.contains(&format!("{name}`: expected")), "{name}: {warning}");
        assert_eq!(malformed[0].details, absent[0].details, "{name}");
        assert_eq!(malformed[0].objection, absent[0].objection, "{name}");
    }
}

#[tokio::test(start_paused = true)]
async fn no_loss_is_waived_if_either_list_is_malformed() {
    let scene = pending_update().await;
    for (effect, listed, other) in
        [("may-delete-data", "losses", "missing"), ("creates-missing", "missing", "losses")]
    {
        let valid = json!({"x-effect": effect, "x-details": {listed: ["disk"], other: null}});
        let allowed = propose(&scene, &Scope::default(), valid.clone()).await;
        assert!(!allowed.has_errors(), "{effect}");
        let saved = SavedPlan::new(&allowed);

        for name in [listed, other] {
            let mut outputs = valid.clone();
            outputs["x-details"][name] = json!(["disk", null]);
            assert!(propose(&scene, &Scope::default(), outputs.clone()).await.has_errors());

            let refusal = saved.check(&propose(&scene, saved.scope(), outputs).await);
            let refusal = refusal.unwrap_err().to_string();
            assert!(
                refusal.contains("protected") && !refusal.contains("--allow-loss"),
                "{refusal}"
            );
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_malformed_forgotten_list_needs_confirmation_in_a_terminal() {
    let scene = pending_update().await;
    let silent = propose(&scene, &Scope::default(), json!({"x-effect": "keep-data"})).await;
    assert!(silent.warnings().is_empty());
    let saved = saved_by_0_1_7(&silent);

    for details in [json!({"forgotten": "disk"}), json!("disk")] {
        let outputs = json!({"x-effect": "keep-data", "x-details": details});
        let proposal = propose(&scene, saved.scope(), outputs).await;
        saved.check(&proposal).unwrap();
        assert_eq!(proposal.unknown_forgotten_parts().unwrap(), "`test/db`");
        assert_eq!(proposal.warnings().len(), 1);
        assert!(proposal.questions().is_empty(), "scripts don't need `--yes`");
    }
}

#[tokio::test(start_paused = true)]
async fn a_malformed_sensitive_list_hides_all_values() {
    let scene = pending_update().await;
    let public = propose(&scene, &Scope::default(), json!({"x-effect": "keep-data"})).await;
    let saved = saved_by_0_1_7(&public);

    for (list, shown) in [(json!("size"), "(not shown)"), (json!(["size", 1]), "(sensitive)")] {
        let outputs = json!({"x-effect": "keep-data", "x-sensitive": list});
        let proposal = propose(&scene, saved.scope(), outputs).await;
        assert_eq!(shown_size(&proposal), shown);
        saved.check(&proposal).unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn a_malformed_prefix_in_a_failed_plan_reveals_no_value() {
    let scene = pending_update().await;
    for (description, shown) in
        [("[x-sensitive: size]", "(not shown)"), ("[x-sensitive: peer,size] no", "(sensitive)")]
    {
        scene.respond(move |request| {
            let mut results = results(request);
            let result = results.get_mut(0)?;
            result["outcome"] = json!("failed");
            result["description"] = json!(description);
            result["outputs"] = Value::Null;
            reply(200, &outcome("failed", &results))
        });
        let proposal = scene.control().await.propose(&Scope::default()).await.unwrap();
        assert_eq!(shown_size(&proposal), shown);
    }
}

#[tokio::test(start_paused = true)]
async fn malformed_damage_is_reported() {
    let scene = pending_update().await;
    for (damage, is_reported) in [(Value::Null, false), (json!(["no login"]), true)] {
        let spec = json!({"x-damage": damage});
        let result = json!({"id": "db", "state": "present", "spec": spec, "reason": null});
        scene.respond(move |request| {
            reply(200, &json!({"results": [result]})).filter(|_| request.path == "/inspect")
        });
        let plan = scene.plan().await;
        assert_eq!(plan.changes[0].damage, None);
        assert_eq!(scene.printed().contains("malformed `x-damage`"), is_reported);
    }
}
