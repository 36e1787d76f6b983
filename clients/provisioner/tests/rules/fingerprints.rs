//! What the control plane does with the fingerprints of plans.

use control_plane::Scope;
use serde_json::json;

use crate::scene::{DATABASE, Scene, outcome, reply, results};

const FINGERPRINT: &str = "template=1.values=1";

fn report(scene: &Scene, fingerprint: &str) {
    let outputs = json!({ "x-fingerprint": fingerprint });
    scene.respond(move |request| {
        if request.path != "/plan" {
            return None;
        }
        let mut results = results(request);
        for result in results.as_array_mut().unwrap() {
            result["outputs"] = outputs.clone();
        }
        reply(200, &outcome("succeeded", &results))
    });
}

#[tokio::test(start_paused = true)]
async fn only_a_single_change_is_bound_to_values_that_another_could_alter() {
    let two = format!("{DATABASE}\n{}", DATABASE.replace("id: db", "id: other"));
    for (resources, header) in [(DATABASE, FINGERPRINT), (&two, "template=1,template=1")] {
        let scene = Scene::new(resources);
        report(&scene, FINGERPRINT);
        let control = scene.control().await;
        let _lock = control.lock().await.unwrap();
        let mut proposal = control.propose(&Scope::default()).await.unwrap();

        // Before the first change, the values of all are compared.
        report(&scene, "template=1.values=2");
        let refusal = control.confirm(&mut proposal).await.unwrap_err().to_string();
        assert!(refusal.contains("its inputs have changed (values)"), "{refusal}");

        report(&scene, FINGERPRINT);
        control.confirm(&mut proposal).await.unwrap();
        control.execute(&proposal).await.unwrap();
        assert_eq!(scene.requests_to("/apply")[0].headers["x-fingerprint"], header);
    }
}

#[tokio::test(start_paused = true)]
async fn a_plan_that_was_not_reviewed_is_not_bound() {
    let scene = Scene::new(DATABASE);
    report(&scene, FINGERPRINT);
    scene.apply().await;
    assert!(!scene.requests_to("/apply")[0].headers.contains_key("x-fingerprint"));
}

#[tokio::test(start_paused = true)]
async fn a_fingerprint_must_fit_into_the_header() {
    let scene = Scene::new(DATABASE);
    for unusable in ["", "-", "a,b", "a\nb", "ä", &"a".repeat(81)] {
        report(&scene, unusable);
        let objection = scene.plan().await.changes.remove(0).objection;
        assert!(objection.is_some_and(|it| it.contains("fingerprint must be")), "{unusable}");
    }
}
