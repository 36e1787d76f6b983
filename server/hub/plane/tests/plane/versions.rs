//! Kinds with several versions, and exports that move to another schema.

use crate::client::{Client, exported_widgets, object, path, start, widgets, with};
use counterpart_plane::Settings;
use serde_json::{Value, json};

/// Exports a schema in which `v2` has `color` in addition to `size`. A version is its name, with
/// `*` for storage.
async fn upgrade(admin: &Client, provider: &str, name: &str, versions: &[&str]) {
    let [schema, export, _] = exported_widgets();
    let version = |text: &&str| {
        let color = text.starts_with("v2").then(|| json!({"type": "string", "default": "grey"}));
        let patch = json!({
            "name": text.trim_end_matches('*'), "storage": text.ends_with('*'),
            "schema": {"properties": {"spec": {"properties": {"color": color}}}},
        });
        with(&schema["spec"]["versions"][0], &patch)
    };
    let name = format!("{name}.widgets.example.com");
    let spec = json!({"conversion": {"strategy": "None"}, "versions": versions.iter().map(version).collect::<Value>()});
    admin.create(provider, with(&schema, &json!({"metadata": {"name": name}, "spec": spec}))).await;
    let resources = json!([{"group": "example.com", "name": "widgets", "schema": name}]);
    admin.patch(200, &path(provider, &export), json!({"spec": {"resources": resources}})).await;
}

#[tokio::test]
async fn objects_survive_a_new_version_and_are_served_in_each() {
    let (_plane, admin) = start(Settings::default()).await;
    let (provider, tenant) = admin.provider_and_tenant().await;
    let widgets = |version: &str| format!("/clusters/{tenant}/apis/example.com/{version}/widgets");
    let first = format!("{}/one", widgets("v1"));
    let second = format!("{}/one", widgets("v2"));
    let created =
        admin.create(&tenant, object("Widget", "one", json!({"spec": {"size": 1}}))).await;
    admin.get(404, &second).await;
    let (_, former) =
        admin.open(&format!("GET {}?watch=true", widgets("v1")), "", String::new()).await;

    upgrade(&admin, &provider, "b", &["v1*", "v2"]).await;
    // The watch ends with its schema.
    former.collect_bytes().await.unwrap();
    let converted = with(&created, &json!({"apiVersion": "example.com/v2"}));
    let all =
        format!("/services/apiexport/{provider}/widgets/clusters/*/apis/example.com/v2/widgets");
    assert_eq!(admin.get(200, &all).await["items"], json!([converted]));
    assert_eq!(
        admin.get(200, &format!("{all}?watch=true&timeoutSeconds=0")).await["object"],
        converted
    );
    // The storage version has no place for a color.
    let red = json!({"spec": {"color": "red"}});
    assert_eq!(admin.patch(200, &second, red.clone()).await["spec"], json!({"size": 1}));

    upgrade(&admin, &provider, "c", &["v2*"]).await;
    admin.get(500, &widgets("v2")).await;
    upgrade(&admin, &provider, "d", &["v1", "v2*"]).await;
    assert_eq!(admin.patch(200, &second, red).await["spec"], json!({"size": 1, "color": "red"}));
    assert_eq!(admin.get(200, &first).await["spec"], json!({"size": 1}));
    let binding = admin.get(200, &path(&tenant, &exported_widgets()[2])).await;
    assert_eq!(binding["status"]["boundResources"][0]["storageVersions"], json!(["v1", "v2"]));

    // The object was written again, so the first version can go.
    upgrade(&admin, &provider, "e", &["v2*"]).await;
    admin.get(404, &first).await;
    assert_eq!(admin.get(200, &second).await["metadata"]["uid"], created["metadata"]["uid"]);
}

#[tokio::test]
async fn a_definition_keeps_the_versions_that_it_has_stored() {
    let (_plane, admin) = start(Settings::default()).await;
    let spec = widgets(Some("openAPIV3Schema"));
    let definition =
        object("CustomResourceDefinition", "widgets.example.com", json!({"spec": spec}));
    let definition = path("root", &admin.create("root", definition).await);
    let retired = with(&spec["versions"][0], &json!({"served": false, "storage": false}));
    let second = with(&spec["versions"][0], &json!({"name": "v2"}));
    admin.patch(422, &definition, json!({"spec": {"versions": [second]}})).await;
    admin.patch(200, &definition, json!({"spec": {"versions": [retired, second]}})).await;
    admin.get(404, "/clusters/root/apis/example.com/v1/widgets").await;
    admin.get(200, "/clusters/root/apis/example.com/v2/widgets").await;
}
