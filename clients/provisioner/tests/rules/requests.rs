//! C-01 to C-07: the requests of the control plane.

use std::collections::BTreeSet;

use control_plane::{ControlPlane, Files, Options, Scope};
use counterpart_clients::journal::Location;
use counterpart_test_http::{HttpMessage, Origin};
use provisioner::types::{ChangeSet, InspectRequest};
use serde_json::{Value, json};

use crate::scene::{APPLICATION, DATABASE, Scene};

/// Two databases, one of which refers to the other, a deployment and a tool.
const RESOURCES: &str = "
- {id: db, kind: managed-resource, type: postgres, settings: {size: 1}}
- {id: copy, kind: managed-resource, type: postgres, settings: {peer: '${{ db.url }}', extra: {a: ['x-${{ db.port }}']}}}
- {id: shop, kind: deployment, type: web, settings: {database: '${{ db.url }}', replicas: 2}}
- {id: build, kind: tool, type: pipeline}";

/// Creates everything, plans again, and removes everything.
async fn live() -> Scene {
    let scene = Scene::new(RESOURCES);
    assert!(scene.apply().await.values().all(control_plane::ChangeOutcome::is_success));
    assert_eq!(scene.plan().await.changes, []);
    scene.declare("");
    assert_eq!(scene.apply().await.len(), 4);
    scene
}

fn changes(scene: &Scene, path: &str) -> Vec<Value> {
    let sets = scene.requests_to(path).into_iter();
    sets.flat_map(|request| request.body["changes"].as_array().unwrap().clone()).collect()
}

#[tokio::test(start_paused = true)]
async fn c_01_requests_are_valid_and_ids_unique() {
    let many: Vec<String> =
        (0..250).map(|id| DATABASE.replace("id: db", &format!("id: db-{id}"))).collect();
    let scene = Scene::new(&many.join("\n"));
    assert_eq!(scene.apply().await.len(), 250);
    scene.plan().await;
    for request in live().await.requests().iter().chain(&scene.requests()) {
        let body = request.body.to_string();
        let decoded = match request.path.as_str() {
            "/inspect" => counterpart::decode::<InspectRequest>(body.as_bytes()).map(drop),
            _ => counterpart::decode::<ChangeSet>(body.as_bytes()).map(drop),
        };
        assert_eq!(decoded, Ok(()), "{} {body}", request.path);
    }
}

#[tokio::test(start_paused = true)]
async fn c_02_a_request_concerns_one_application_and_one_pair() {
    let scene = live().await;
    for request in scene.requests() {
        assert_eq!(request.body["applicationId"], APPLICATION);
        let resources =
            request.body["resources"].as_array().into_iter().flatten().chain([&request.body]);
        let types: BTreeSet<&str> =
            resources.filter_map(|body| body["resourceType"].as_str()).collect();
        let host = request.host.trim_end_matches(".test");
        assert_eq!(types, BTreeSet::from([host]), "{request:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn c_03_only_removals_have_no_spec() {
    let changes = changes(&live().await, "/apply");
    assert_eq!(changes.len(), 8);
    for change in changes {
        assert_eq!(change["spec"].is_null(), change["action"] == "removed", "{change}");
    }
}

#[tokio::test(start_paused = true)]
async fn c_04_only_plans_have_unresolved_fields() {
    let scene = live().await;
    assert!(changes(&scene, "/apply").iter().all(|change| change["unresolvedFields"] == json!([])));
    let planned = changes(&scene, "/plan");
    let copy = planned.iter().find(|change| change["id"] == "copy").unwrap();
    assert_eq!(
        (&copy["spec"]["peer"], &copy["unresolvedFields"]),
        (&json!("${{ db.url }}"), &json!(["extra", "peer"]))
    );
    let applied = changes(&scene, "/apply");
    let copy = applied.iter().find(|change| change["id"] == "copy").unwrap();
    assert_eq!(copy["spec"], json!({"peer": "pg://db", "extra": {"a": ["x-5432"]}}));
}

#[tokio::test(start_paused = true)]
async fn c_05_inspect_precedes_plan() {
    let scene = Scene::new(DATABASE);
    scene.apply().await;
    scene.declare(&DATABASE.replace("size: 1", "size: 2"));
    scene.forget_requests();
    scene.plan().await;
    let paths: Vec<String> = scene.requests().into_iter().map(|request| request.path).collect();
    assert_eq!(paths, ["/inspect", "/plan"]);
}

#[tokio::test(start_paused = true)]
async fn c_06_inspect_contains_no_setting_with_a_reference() {
    let scene = live().await;
    let inspected: Vec<Value> =
        scene.requests_to("/inspect").into_iter().map(|request| request.body).collect();
    let resources = inspected.iter().flat_map(|body| body["resources"].as_array().unwrap());
    let mut specs: Vec<(&str, &Value)> =
        resources.map(|found| (found["id"].as_str().unwrap(), &found["spec"])).collect();
    specs.sort_by_key(|(id, _)| *id);
    specs.dedup();
    assert_eq!(
        specs,
        [("copy", &json!({})), ("db", &json!({"size": 1})), ("shop", &json!({"replicas": 2}))]
    );
}

#[tokio::test]
async fn c_07_paths_follow_the_base_address_without_a_version() {
    let origin = Origin::always(HttpMessage::response(500));
    let scene = Scene::new(DATABASE);
    let catalogue = std::fs::read_to_string(scene.file("catalogue.yaml")).unwrap();
    let address = format!("http://{}/platform/postgres/", origin.address());
    std::fs::write(
        scene.file("catalogue.yaml"),
        catalogue.replace("http://postgres.test", &address),
    )
    .unwrap();
    let files = Files::read(&scene.file("application.yaml"), &scene.file("catalogue.yaml"));
    let state = Location::File(scene.file("state.db"));
    let control = ControlPlane::new(files.unwrap(), &state, Options::default()).await.unwrap();
    let plan = control.propose(&Scope::default()).await.unwrap().plan;
    assert!(plan.changes[0].objection.is_some());
    let paths: Vec<String> =
        origin.requests().iter().map(|request| request.path().to_owned()).collect();
    assert_eq!(paths, ["/platform/postgres/inspect", "/platform/postgres/plan"]);
}
