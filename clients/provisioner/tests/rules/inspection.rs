//! C-40 to C-43: what the responses to `inspect` mean for a plan.

use std::sync::{Arc, Mutex};

use control_plane::{Inspection, Plan, Scope};
use provisioner::types::Action;
use serde_json::{Value, json};

use crate::scene::{DATABASE, Request, Scene, reply};

/// Two databases that were applied, and a provisioner that responds to `inspect` with this
/// function.
async fn applied(respond: impl Fn(&Request) -> (u16, Value) + Send + Sync + 'static) -> Scene {
    let scene = Scene::new(&format!("{DATABASE}\n{}", DATABASE.replace("id: db", "id: other")));
    scene.apply().await;
    scene.respond(move |request| {
        let (status, body) =
            if request.path == "/inspect" { respond(request) } else { return None };
        reply(status, &body)
    });
    scene
}

fn present(id: &str, spec: &Value) -> Value {
    json!({"id": id, "state": "present", "spec": spec, "reason": null})
}

fn summary(plan: &Plan) -> Vec<(String, Action)> {
    plan.changes.iter().map(|change| (change.key.to_string(), change.action)).collect()
}

#[tokio::test(start_paused = true)]
async fn c_40_any_other_status_is_a_failed_inspection() {
    for status in [202, 400, 500, 503] {
        let scene = applied(move |_| (status, json!({"results": []}))).await;
        let plan = scene.plan().await;
        assert_eq!(plan.changes, []);
        let [note] = plan.notes.as_slice() else { panic!("{:?}", plan.notes) };
        let expected = "managed-resource/postgres: couldn't inspect 2 resource(s), so the plan \
                        uses their recorded state: provisioner: Inspect (POST /inspect) failed";
        assert!(note.starts_with(expected), "{note}");
    }
}

#[tokio::test(start_paused = true)]
async fn c_41_without_inspection_the_plan_relies_on_the_record() {
    for status in [404, 405, 501] {
        let scene = applied(move |_| (status, json!("no such page"))).await;
        scene.declare(&DATABASE.replace("size: 1", "size: 2"));
        let plan = scene.plan().await;
        assert_eq!(
            summary(&plan),
            [("test/db".to_owned(), Action::Updated), ("test/other".to_owned(), Action::Removed)]
        );
        assert!(
            plan.notes[0].ends_with("the provisioner does not implement inspection"),
            "{:?}",
            plan.notes
        );
    }
}

#[tokio::test(start_paused = true)]
async fn c_42_only_the_faulty_result_is_unknown() {
    let faulty = [
        vec![],
        vec![present("db", &json!({})), present("db", &json!({}))],
        vec![present("db", &json!(null))],
        vec![json!({"id": "db", "state": "absent", "spec": {}, "reason": null})],
        vec![json!({"id": "db", "state": "unknown", "spec": null, "reason": null})],
        vec![json!({"id": "db", "state": "gone", "spec": null, "reason": null})],
        vec![json!({"id": "db", "state": "present", "spec": {}, "reason": null, "size": 1})],
        vec![json!({"id": "db", "state": "unknown", "spec": null, "reason": "x".repeat(513)})],
        vec![json!("db")],
    ];
    for results in faulty {
        let shown = format!("{results:?}");
        let scene = applied(move |_| {
            let other = present("other", &json!({"size": 7}));
            (200, json!({"results": results.iter().cloned().chain([other]).collect::<Vec<_>>()}))
        });
        let inspected = scene.await.control().await.inspect_in(&Scope::default()).await.unwrap();
        let [first, second] = inspected.as_slice() else { panic!("{inspected:?}") };
        assert!(matches!(first.inspection, Inspection::Unknown(_)), "{shown}: {first:?}");
        assert_eq!(second.drift["size"], 7, "{shown}");
    }
}

#[tokio::test(start_paused = true)]
async fn c_42_a_response_without_results_makes_all_unknown() {
    for body in [json!([]), json!({"results": {}}), json!({"results": [], "more": 1}), json!(null)]
    {
        let inspected = applied(move |_| (200, body.clone()))
            .await
            .control()
            .await
            .inspect_in(&Scope::default())
            .await
            .unwrap();
        assert!(
            inspected.iter().all(|found| matches!(found.inspection, Inspection::Unknown(_))),
            "{inspected:?}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn c_43_a_setting_that_is_left_out_is_no_drift() {
    let specs = [
        (json!({}), 0),
        (json!({"size": 1.0}), 0),
        (json!({"size": 1, "region": "eu"}), 0),
        (json!({"size": 2}), 1),
        (json!({"size": null}), 1),
    ];
    for (spec, changes) in specs {
        let shown = spec.to_string();
        let scene = applied(move |_| {
            (200, json!({"results": [present("db", &spec), present("other", &json!({}))]}))
        });
        assert_eq!(scene.await.plan().await.changes.len(), changes, "{shown}");
    }
}

#[tokio::test(start_paused = true)]
async fn drift_is_repaired_by_the_next_apply() {
    let scene = applied(|_| {
        let absent = json!({"id": "other", "state": "absent", "spec": null, "reason": null});
        (200, json!({"results": [present("db", &json!({"size": 5})), absent]}))
    });
    let scene = scene.await;
    let plan = scene.plan().await;
    assert_eq!(
        summary(&plan),
        [("test/db".to_owned(), Action::Updated), ("test/other".to_owned(), Action::Created)]
    );
    let [difference] = plan.changes[0].differences.as_slice() else { panic!("{plan:?}") };
    let values = [&difference.from, &difference.to, &difference.drifted_from]
        .map(|value| value.clone().unwrap());
    assert_eq!(values, [json!(5), json!(1), json!(1)]);
    scene.forget_requests();
    assert!(scene.apply().await.values().all(control_plane::ChangeOutcome::is_success));
    assert_eq!(scene.requests_to("/apply")[0].body["changes"][0]["spec"], json!({"size": 1}));
}

#[tokio::test(start_paused = true)]
async fn only_a_provisioner_that_announces_its_limit_gets_more_time() {
    for (reason, waited) in [(None, 30), (Some("x-inspection-limit=300"), 310)] {
        let scene = Arc::new(Scene::new(DATABASE));
        scene.apply().await;
        scene.forget_requests();
        let control = scene.control().await;

        let arrival = Arc::new(Mutex::new(None));
        if let Some(reason) = reason {
            let weak = Arc::downgrade(&scene);
            let arrival = arrival.clone();
            scene.respond(move |request| {
                assert_eq!(request.headers["prefer"], "x-inspection-limit");
                *arrival.lock().unwrap() = Some(weak.upgrade().unwrap().hang_once("/inspect"));
                let result =
                    json!({"id": "db", "state": "unknown", "spec": null, "reason": reason});
                reply(200, &json!({"results": [result]}))
            });
        } else {
            *arrival.lock().unwrap() = Some(scene.hang_once("/inspect"));
        }

        let inspected = control.inspect_in(&Scope::default()).await.unwrap();
        assert!(matches!(inspected[0].inspection, Inspection::Unknown(_)), "{inspected:?}");
        let requests = scene.requests_to("/inspect");
        assert_eq!(requests.len(), 1 + usize::from(reason.is_some()));
        assert_eq!(requests.last().unwrap().at.elapsed().as_secs(), waited);
    }
}
