//! How the SDK checks a catalog entry, whose generated type can read any object.

use super::init;
use counterpart_hub_tests::{ENTRIES, World};
use counterpart_provider::Manifest;
use serde_json::{Value, json};

fn manifest(entry: &Value) -> Manifest {
    Manifest::new(&entry.to_string(), &[])
}

#[test]
fn an_invalid_entry_is_rejected() {
    let check = |manifest: Manifest| manifest.check().unwrap_err().to_string();
    let with_spec = |spec| manifest(&json!({ "metadata": { "name": "shop" }, "spec": spec }));
    for (spec, expected) in [
        (json!({}), "`spec.displayName` is required"),
        (json!({ "displayName": "Shop", "version": 1.5 }), "`spec.version` must be a string"),
        (json!({ "displayName": "Shop", "ui": {} }), "`spec.ui.url` is required"),
    ] {
        let error = check(with_spec(spec));
        assert!(error.contains(expected), "{error}");
    }

    let page = with_spec(json!({ "displayName": "Shop", "ui": { "url": "http://shop.svc" } }));
    let url = Some(format!("http://shop.svc/{}", "a".repeat(512)));
    assert!(check(Manifest { url, ..page }).contains("`spec.ui.url` must have at most 512"));

    let metadata = json!({ "name": "shop", "labels": { "replicas": 2 } });
    let error =
        check(manifest(&json!({ "metadata": metadata, "spec": { "displayName": "Shop" } })));
    assert!(error.contains("`metadata`: invalid type"), "{error}");
}

#[test]
fn a_schema_of_another_api_version_is_rejected() {
    let spec = json!({ "displayName": "Shop", "apiExport": { "name": "shop" } });
    let entry = json!({ "metadata": { "name": "shop" }, "spec": spec }).to_string();
    let schema = "{ apiVersion: apis.kcp.io/v2, kind: APIResourceSchema, spec: {} }";
    let error = Manifest::new(&entry, &[schema]).check().unwrap_err().to_string();
    assert!(error.contains("found `apis.kcp.io/v2`"), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_fields_are_reported_and_left_out() {
    let page = json!({ "displayName": "Orders", "builtinRoute": "orders", "extra": 1 });
    let claim = json!({ "resource": "secrets", "verbs": ["get"], "extra": 1 });
    let manifest = manifest(&json!({
        "extra": 1,
        "metadata": { "name": "shop", "extra": 1 },
        "spec": {
            "displayName": "Shop",
            "extra": 1,
            "dependencies": [{ "name": "bank", "extra": 1 }],
            "ui": { "url": "http://127.0.0.1:1", "children": [page], "extra": 1 },
            "backend": { "url": "http://127.0.0.1:1", "extra": 1 },
            "apiExport": { "name": "shop", "permissionClaims": [claim], "extra": 1 },
        },
        "status": { "conditions": [{ "reason": "FromAnotherRelease" }] },
    }));
    let warnings = manifest.warnings().unwrap();
    let mut paths: Vec<_> = warnings.iter().filter_map(|text| text.split('`').nth(1)).collect();
    paths.sort_unstable();
    let expected = [
        "extra",
        "metadata.extra",
        "spec.apiExport.extra",
        "spec.apiExport.permissionClaims[0].extra",
        "spec.backend.extra",
        "spec.dependencies[0].extra",
        "spec.extra",
        "spec.ui.children[0].extra",
        "spec.ui.extra",
    ];
    assert_eq!(paths, expected);

    // Server-side apply fails for an undeclared field.
    let world = World::start().await;
    let access = world.provision("shop").await;
    init(&access, manifest).await.unwrap();
    let stored = access.account.get(&format!("{ENTRIES}/shop")).await.unwrap();
    assert!(!stored.to_string().contains("extra\""), "{stored}");
}
