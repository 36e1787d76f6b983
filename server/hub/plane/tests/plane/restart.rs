//! A control plane with a data file continues where it stopped.

use crate::client::{WORKSPACES, object, path, start, with};
use counterpart_plane::{Plane, Settings};
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::wait::eventually_blocking;
use serde_json::json;
use std::io::Write as _;

#[tokio::test]
async fn objects_and_pending_deletions_survive_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("plane.data");
    let settings = Settings { data: Some(data.clone()), ..Settings::default() };
    let (plane, admin) = start(settings.clone()).await;
    assert!(Plane::start(settings.clone()).await.is_err(), "the file is locked");
    let (_, tenant) = admin.provider_and_tenant().await;
    let widgets = format!("/clusters/{tenant}/apis/example.com/v1/widgets");
    let binding = format!("/clusters/{tenant}/apis/apis.kcp.io/v1alpha2/apibindings/widgets");
    admin
        .create(&tenant, object("Widget", "held", json!({"metadata": {"finalizers": ["a.b/c"]}})))
        .await;
    admin.create(&tenant, object("Widget", "deleted", json!({}))).await;
    admin.delete(200, &format!("{WORKSPACES}/provider")).await;
    admin.delete(200, &binding).await;
    let held = admin.get(200, &format!("{widgets}/held")).await;
    let version = plane.version();
    drop(plane);
    // A child process that another test is starting shares the lock until it executes its program.
    let file = std::fs::File::open(&data).unwrap();
    eventually_blocking("the file is unlocked", || file.try_lock().is_ok());
    file.unlock().unwrap();

    // A line that was not written completely.
    std::fs::OpenOptions::new().append(true).open(&data).unwrap().write_all(b"[[{\"tab").unwrap();
    let (plane, admin) = start(settings).await;
    assert_eq!(admin.get(200, &widgets).await["items"], json!([held]));
    let workspace = admin.get(200, &format!("{WORKSPACES}/tenant")).await;
    assert_eq!(workspace["spec"]["URL"], format!("{}/clusters/root:tenant", plane.url()));
    assert_eq!(
        admin.get(200, &format!("{widgets}?watch=1&resourceVersion={version}")).await["object"]["code"],
        410
    );
    admin
        .check(200, &format!("PATCH {widgets}/held"), json!({"metadata": {"finalizers": null}}))
        .await;
    admin.get(404, &binding).await;
}

#[tokio::test]
async fn a_restart_keeps_the_address_and_replaces_the_token() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("plane.data");
    let settings =
        Settings { listen: reserve_address(), data: Some(data.clone()), ..Settings::default() };
    let (plane, former) = start(settings.clone()).await;
    let robot = former.account("root").await;
    let claims = |names: &[&str]| {
        let claims: Vec<_> =
            names.iter().map(|name| json!({"resource": name, "verbs": ["get"]})).collect();
        object("APIExport", "shop", json!({"spec": {"permissionClaims": claims}}))
    };
    let apply = format!("{}?fieldManager=init", path("root", &claims(&[])));
    former.patch(201, &apply, claims(&["configmaps", "secrets"])).await;
    plane.stop().await;
    let file = std::fs::File::open(&data).unwrap();
    eventually_blocking("the file is unlocked", || file.try_lock().is_ok());
    file.unlock().unwrap();

    // The keys of claims in the data of earlier releases.
    let text = std::fs::read_to_string(&data).unwrap();
    let key = r#"\\\"resource\\\":"#;
    assert!(text.contains(key));
    std::fs::write(&data, text.replace(key, &format!(r#"\\\"identityHash\\\":\\\"\\\",{key}"#)))
        .unwrap();

    let (_plane, admin) = start(settings).await;
    former.reconnect(&admin).get(401, WORKSPACES).await;
    robot.reconnect(&admin).get(200, WORKSPACES).await;
    let export = admin.patch(200, &apply, claims(&["secrets"])).await;
    assert_eq!(export["spec"]["permissionClaims"].as_array().unwrap().len(), 1, "{export}");
}

#[tokio::test]
async fn stored_values_that_are_now_invalid_do_not_block_updates() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("plane.data");
    let settings = Settings { data: Some(data.clone()), ..Settings::default() };
    let (plane, admin) = start(settings.clone()).await;
    let range = json!({"type": "string", "format": "unchecked"});
    let route = json!({"type": "object", "required": ["id"], "properties": {"id": {"type": "integer"}, "to": range}});
    let fields = json!({
        "range": range, "ranges": {"type": "array", "items": range}, "code": {"type": "string", "pattern": "^lower$"},
        "routes": {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["id"], "items": route},
    });
    let mut spec = crate::client::widgets(Some("openAPIV3Schema"));
    spec["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"] = fields;
    let definition =
        object("CustomResourceDefinition", "widgets.example.com", json!({"spec": spec}));
    admin.create("root", definition.clone()).await;
    let spec = json!({"range": "all", "ranges": ["all"], "routes": [{"id": 1, "to": "all"}]});
    let widget = object("Widget", "one", json!({"spec": spec}));
    let stored = admin.create("root", widget.clone()).await;
    plane.stop().await;
    let file = std::fs::File::open(&data).unwrap();
    eventually_blocking("the file is unlocked", || file.try_lock().is_ok());
    file.unlock().unwrap();

    // Earlier releases did not check `cidr`, and admitted patterns that Go rejects.
    let text = std::fs::read_to_string(&data).unwrap();
    std::fs::write(&data, text.replace("unchecked", "cidr").replace("^lower$", "(?x) ^lower$"))
        .unwrap();

    let (_plane, admin) = start(settings).await;
    let one = path("root", &widget);
    assert_eq!(admin.get(200, &one).await, stored);
    admin.patch(200, &path("root", &definition), json!({"metadata": {"labels": {"a": "b"}}})).await;
    admin.patch(200, &format!("{one}/status"), json!({"status": {"phase": "Ready"}})).await;
    for (code, spec) in [
        (200, json!({"code": "lower"})),
        (200, json!({"routes": [{"id": 2, "to": "10.0.0.0/8"}, {"id": 1, "to": "all"}]})),
        (422, json!({"routes": [{"id": 3, "to": "all"}]})),
        (422, json!({"ranges": ["all", "10.0.0.0/8"]})),
        (422, json!({"range": "none"})),
        (200, json!({"range": "10.0.0.0/8"})),
        (422, json!({"range": "all"})),
    ] {
        admin.patch(code, &one, json!({"spec": spec})).await;
    }
    admin.post(422, "root", with(&widget, &json!({"metadata": {"name": "two"}}))).await;
}

#[tokio::test]
async fn a_pipe_is_no_data_file() {
    let folder = tempfile::tempdir().unwrap();
    let pipe = folder.path().join("pipe");
    assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let settings = Settings { data: Some(pipe), ..Settings::default() };
    let error = Plane::start(settings).await.map(drop).unwrap_err();
    assert!(error.to_string().contains("is not a regular file"), "{error}");
}
