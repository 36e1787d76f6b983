//! Behavior that the recordings of a real kcp do not cover.

use crate::client::{CONFIG_MAPS, collection, object, path, start};
use counterpart_plane::Settings;
use serde_json::{Value, json};

#[tokio::test]
async fn a_namespace_is_removed_after_its_last_object() {
    let (_plane, admin) = start(Settings::default()).await;
    let namespace = "/clusters/root/api/v1/namespaces/shop";
    let names = ["a", "b", "c", "d"];
    admin.create("root", object("Namespace", "shop", json!({}))).await;
    let post = format!("POST {namespace}/configmaps");
    for name in names {
        admin
            .check(
                201,
                &post,
                object("ConfigMap", name, json!({"metadata": {"finalizers": ["a.b/c"]}})),
            )
            .await;
    }
    admin.delete(403, "/clusters/root/api/v1/namespaces/default").await;
    admin.delete(200, namespace).await;
    admin.check(403, &post, object("ConfigMap", "late", json!({}))).await;
    for name in names {
        assert_eq!(admin.get(200, namespace).await["status"]["phase"], "Terminating");
        admin
            .patch(
                200,
                &format!("{namespace}/configmaps/{name}"),
                json!({"metadata": {"finalizers": null}}),
            )
            .await;
    }
    admin.get(404, namespace).await;
}

#[tokio::test]
async fn an_object_is_deleted_with_its_last_owner() {
    let (_plane, admin) = start(Settings::default()).await;
    let mut owners = Vec::new();
    for name in ["one", "two"] {
        let owner = admin.create("root", object("ConfigMap", name, json!({}))).await;
        owners.push(json!({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": owner["metadata"]["uid"]}));
    }
    let owned = object("ConfigMap", "owned", json!({"metadata": {"ownerReferences": owners}}));
    admin.create("root", owned.clone()).await;
    // Owners in another workspace count as gone.
    let other = admin.workspace("other").await;
    admin.get(404, &path(&other, &admin.create(&other, owned).await)).await;
    for (name, code) in [("one", 200), ("two", 404)] {
        admin.delete(200, &format!("{CONFIG_MAPS}/{name}")).await;
        admin.get(code, &format!("{CONFIG_MAPS}/owned")).await;
    }
}

#[tokio::test]
async fn only_one_candidate_takes_a_lease() {
    let (_plane, admin) = start(Settings::default()).await;
    let spec = json!({"leaseDurationSeconds": 15, "renewTime": "2026-01-01T00:00:00.000000Z"});
    let mut lease = admin.create("root", object("Lease", "leader", json!({"spec": spec}))).await;
    let path = format!("{}/leader", collection("root", &lease));
    for (candidate, code) in [("first", 200), ("second", 409)] {
        lease["spec"]["holderIdentity"] = candidate.into();
        admin.check(code, &format!("PUT {path}"), lease.clone()).await;
    }
    assert_eq!(admin.get(200, &path).await["spec"]["holderIdentity"], "first");
}

#[tokio::test]
async fn managers_apply_their_own_items_of_a_list() {
    let (_plane, admin) = start(Settings::default()).await;
    for (manager, applied, expected) in [
        ("one", "aa bb", "aa bb"),
        ("two", "bb cc", "aa bb cc"),
        ("one", "", "bb cc"),
        ("two", "cc", "cc"),
    ] {
        let claim =
            |name| json!({"resource": name, "verbs": ["get"], "group": "a.b", "identityHash": "1"});
        let claims = |names: &'static str| names.split_whitespace().map(claim).collect::<Value>();
        let export =
            object("APIExport", "shop", json!({"spec": {"permissionClaims": claims(applied)}}));
        let request = format!("PATCH {}/shop?fieldManager={manager}", collection("root", &export));
        assert_eq!(
            admin.send(&request, &export).await.1["spec"]["permissionClaims"],
            claims(expected)
        );
    }
    // The identity is no part of a claim's key.
    let claim = json!({"resource": "cc", "verbs": ["get"], "group": "a.b", "identityHash": "2"});
    let export = object("APIExport", "shop", json!({"spec": {"permissionClaims": [claim]}}));
    let apply = format!("{}?fieldManager=one", path("root", &export));
    admin.patch(409, &apply, export.clone()).await;
    assert_eq!(
        admin.patch(200, &format!("{apply}&force=true"), export).await["spec"]["permissionClaims"],
        json!([claim])
    );
}

#[tokio::test]
async fn dry_runs_and_repeated_applies_write_nothing() {
    let (plane, admin) = start(Settings::default()).await;
    let secret = object("Secret", "key", json!({"stringData": {"a": "b"}}));
    let path = format!("{}/key?fieldManager=test", collection("root", &secret));
    assert_eq!(
        admin.check(201, &format!("PATCH {path}"), secret.clone()).await["data"],
        json!({"a": "Yg=="})
    );
    let version = plane.version();
    admin.check(200, &format!("PATCH {path}"), secret).await;
    admin.check(200, &format!("PATCH {path}&dryRun=All"), object("Secret", "key", json!({}))).await;
    admin.delete(200, &format!("{path}&dryRun=All")).await;
    assert_eq!(plane.version(), version);
}

#[tokio::test]
async fn a_watch_that_falls_behind_continues_without_a_gap() {
    const OBJECTS: usize = 1100;
    let (plane, admin) = start(Settings::default()).await;
    for number in 0..OBJECTS {
        admin.create("root", object("ConfigMap", &number.to_string(), json!({}))).await;
    }
    let watch = |version: u64| format!("GET {CONFIG_MAPS}?watch=true&resourceVersion={version}");
    let count = async |body: kube::client::Body| {
        String::from_utf8_lossy(&body.collect_bytes().await.unwrap())
            .matches(r#""type":"DELETED""#)
            .count()
    };
    let version = plane.version();
    let (_, first) = admin.open(&watch(version), "", String::new()).await;
    admin.delete(200, CONFIG_MAPS).await;
    let seen = count(first).await;
    assert!(seen < OBJECTS);
    let (_, second) = admin
        .open(&format!("{}&timeoutSeconds=1", watch(version + seen as u64)), "", String::new())
        .await;
    assert_eq!(seen + count(second).await, OBJECTS);
}
