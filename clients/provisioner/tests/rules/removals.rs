//! Nothing is removed unless the rest of the plan has succeeded.

use control_plane::ChangeOutcome;
use serde_json::{Value, json};

use crate::scene::{DATABASE, Scene, outcome, reply, result};

/// Lets the change of one resource fail in requests to this path.
fn fail(scene: &Scene, path: &'static str, id: &'static str) {
    scene.respond(move |request| {
        let changes = request.body["changes"].as_array().filter(|_| request.path == path)?;
        let mut results: Vec<Value> = changes.iter().map(result).collect();
        let failed = results.iter_mut().find(|result| result["id"] == id)?;
        (failed["outcome"], failed["outputs"]) = (json!("failed"), json!(null));
        reply(200, &outcome("failed", &json!(results)))
    });
}

fn changes_sent_to(scene: &Scene, path: &str) -> Vec<Value> {
    scene
        .requests_to(path)
        .iter()
        .flat_map(|request| request.body["changes"].as_array().unwrap().clone())
        .collect()
}

fn is_removal(change: &Value) -> bool {
    change["action"] == "removed"
}

#[tokio::test(start_paused = true)]
async fn a_resource_stays_if_its_successor_is_not_created() {
    for (path, expected) in [("/plan", "created refused"), ("/apply", "created failed")] {
        let scene = Scene::new(DATABASE);
        scene.apply().await;
        scene.declare(&DATABASE.replace("id: db", "id: new"));
        fail(&scene, path, "new");
        let reason = "removals were skipped because the change to `test/new` wasn't applied";
        assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Blocked(reason.to_owned()));
        let history = scene.control().await.history(2).await.unwrap().into_iter();
        let mut history: Vec<_> = history
            .map(|entry| format!("{} {}", entry.action, entry.end.unwrap().outcome))
            .collect();
        history.sort();
        assert_eq!(history, [expected, "removed blocked"]);
    }
}

#[tokio::test(start_paused = true)]
async fn random_edits_remove_exactly_when_nothing_else_fails() {
    const DATABASE_TYPE: &str = "kind: managed-resource, type: postgres";
    const RESOURCES: [(&str, &str); 4] = [
        ("a", DATABASE_TYPE),
        ("b", DATABASE_TYPE),
        ("c", "kind: deployment, type: web"),
        ("d", "kind: tool, type: pipeline"),
    ];
    let scene = Scene::new("");
    let mut random = fastrand::Rng::with_seed(1);
    let mut held_back = 0;
    let mut made = 0;
    for step in 0..80 {
        let mut declared = String::new();
        for (id, kind) in RESOURCES {
            if random.bool() {
                declared +=
                    &format!("- {{id: {id}, {kind}, settings: {{size: {}}}}}\n", random.u8(..2));
            }
        }
        scene.declare(&declared);
        let path = random.choice(["/plan", "/apply"]).unwrap();
        let (id, _) = random.choice(RESOURCES).unwrap();
        fail(&scene, path, id);
        scene.forget_requests();
        scene.apply().await;

        let planned = changes_sent_to(&scene, "/plan");
        let sent = changes_sent_to(&scene, "/apply");
        let [wanted, removed] =
            [&planned, &sent].map(|changes| changes.iter().filter(|it| is_removal(it)).count());
        let has_error = planned
            .iter()
            .any(|change| change["id"] == id && (path == "/plan" || !is_removal(change)));
        assert_eq!(removed, if has_error { 0 } else { wanted }, "step {step}: {planned:?}");
        assert!(sent.is_sorted_by_key(is_removal), "step {step}: {sent:?}");
        held_back += wanted - removed;
        made += removed;
    }
    assert!(held_back > 10 && made > 10, "{held_back} held back, {made} made");
}
