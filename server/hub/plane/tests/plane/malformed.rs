//! Requests that are malformed, or meant to exhaust the server.

use crate::client::{CONFIG_MAPS, account, collection, exported_widgets, object, start, widgets};
use counterpart_plane::Settings;
use serde_json::{Value, json};

#[tokio::test]
async fn excessive_requests_are_rejected() {
    let (_plane, admin) = start(Settings::default()).await;
    admin.create("root", object("ConfigMap", "note", json!({}))).await;
    let patch = format!("PATCH {CONFIG_MAPS}/note");
    admin.check(422, &patch, json!([{"op": "copy", "from": "", "path": "/data"}])).await;
    let nest = |depth| json!({"op": "add", "path": "/x".repeat(depth), "value": {}});
    admin.check(422, &patch, (1..200).map(nest).collect()).await;
    admin.check(400, &patch, json!({"x".repeat(100_000): vec![0; 1000]})).await;
    admin.get(410, &format!("{CONFIG_MAPS}?limit=1&continue=none.1")).await;

    let post = format!("POST {CONFIG_MAPS}");
    assert_eq!(admin.open(&post, "application/json", "[".repeat(100_000)).await.0, 400);
    assert_eq!(admin.open(&post, "application/vnd.kubernetes.protobuf", "k8s".into()).await.0, 415);
    assert_eq!(admin.open(&post, "application/json", " ".repeat((3 << 20) + 1)).await.0, 413);
}

/// Replaces each value of some valid objects with values of other types. A panic would close the
/// connection.
#[tokio::test]
async fn values_of_any_type_get_a_response() {
    let (_plane, admin) = start(Settings::default()).await;
    let (cluster, _) = admin.provider_and_tenant().await;
    let others = [
        object(
            "CustomResourceDefinition",
            "widgets.example.com",
            json!({"spec": widgets(Some("openAPIV3Schema"))}),
        ),
        object(
            "Workspace",
            "child",
            json!({"spec": {"type": {"name": "universal", "path": "root"}}, "status": {}}),
        ),
        object(
            "Secret",
            "key",
            json!({"data": {}, "stringData": {"a": "b"}, "metadata": {"labels": {"a": "b"}}}),
        ),
    ];
    for valid in exported_widgets().into_iter().rev().chain(account()).chain(others) {
        let collection = collection(&cluster, &valid);
        let path = format!("{collection}/{}", valid["metadata"]["name"].as_str().unwrap());
        let requests = [
            format!("PATCH {path}"),
            format!("PATCH {path}?fieldManager=test"),
            format!("DELETE {path}"),
            format!("POST {collection}"),
        ];
        for mutant in mutants(&valid) {
            admin.send(&format!("POST {collection}"), &valid).await;
            for request in &requests {
                assert!(admin.send(request, &mutant).await.0 < 500, "{request} {mutant}");
            }
        }
    }
}

fn mutants(value: &Value) -> Vec<Value> {
    let mut all = vec![Value::Null, json!(""), json!([1]), json!({})];
    for (name, member) in value.as_object().into_iter().flatten() {
        for mutant in mutants(member) {
            let mut copy = value.clone();
            copy[name] = mutant;
            all.push(copy);
        }
    }
    all.extend(value.get(0).into_iter().flat_map(mutants).map(|item| json!([item])));
    all
}
