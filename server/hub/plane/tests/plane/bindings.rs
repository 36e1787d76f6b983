//! The status of bindings while exports change, and claims on the kinds of other exports.

use crate::client::{Client, WORKSPACES, collection, exported_widgets, object, path, start, with};
use counterpart_plane::Settings;
use serde_json::{Value, json};

/// Returns the phase, and each false condition with its reason.
async fn state(admin: &Client, binding: &str) -> String {
    let status = admin.get(200, binding).await["status"].take();
    let failed = status["conditions"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|condition| condition["status"] == "False");
    let mut parts: Vec<_> =
        failed.map(|condition| format!("{}={}", condition["type"], condition["reason"])).collect();
    parts.sort();
    format!("{} {}", status["phase"], parts.join(" ")).replace('"', "").trim().to_owned()
}

/// Creates a schema like that of widgets, and returns its item for an export.
async fn add_schema(admin: &Client, cluster: &str, plural: &str, kind: &str) -> Value {
    let [schema, ..] = exported_widgets();
    let name = format!("v1.{plural}.example.com");
    let names = json!({"plural": plural, "singular": format!("{plural}-one"), "kind": kind, "listKind": format!("{kind}List")});
    admin
        .create(
            cluster,
            with(&schema, &json!({"metadata": {"name": name}, "spec": {"names": names}})),
        )
        .await;
    json!({"group": "example.com", "name": plural, "schema": name})
}

fn binding_to(export: &str, claims: &[Value]) -> Value {
    let reference = json!({"export": {"path": "root", "name": export}});
    object(
        "APIBinding",
        export,
        json!({"spec": {"reference": reference, "permissionClaims": claims}}),
    )
}

fn accept(claim: &Value) -> Value {
    with(claim, &json!({"state": "Accepted", "selector": {"matchAll": true}}))
}

#[tokio::test]
async fn kinds_with_the_same_names_are_not_bound() {
    let (_plane, admin) = start(Settings::default()).await;
    let (_, tenant) = admin.provider_and_tenant().await;
    let free = add_schema(&admin, "root", "gadgets", "Gadget").await;
    let same_kind = add_schema(&admin, "root", "things", "Widget").await;
    let export = admin
        .create(
            "root",
            object("APIExport", "other", json!({"spec": {"resources": [free, same_kind]}})),
        )
        .await;
    let other = path(&tenant, &admin.create(&tenant, binding_to("other", &[])).await);
    let conflict = "BindingUpToDate=NamingConflicts";
    let incomplete =
        format!("Binding {conflict} InitialBindingCompleted=NamingConflicts Ready=NamingConflicts");
    assert_eq!(state(&admin, &other).await, incomplete);
    let kinds = format!("/clusters/{tenant}/apis/example.com/v1");
    admin.get(200, &format!("{kinds}/gadgets")).await;
    admin.get(404, &format!("{kinds}/things")).await;

    // A binding that was complete stays bound, and keeps the kinds that the export drops.
    let resources = async |list: Value| {
        admin.patch(200, &path("root", &export), json!({"spec": {"resources": list}})).await
    };
    resources(json!([])).await;
    assert_eq!(state(&admin, &other).await, "Bound");
    admin.get(200, &format!("{kinds}/gadgets")).await;
    admin.get(403, &format!("/services/apiexport/root/other{kinds}/gadgets")).await;
    resources(json!([with(&free, &json!({"schema": "missing.gadgets.example.com"}))])).await;
    assert_eq!(state(&admin, &other).await, "Bound APIExportValid=InternalError");
    resources(json!([free, same_kind])).await;
    assert_eq!(state(&admin, &other).await, format!("Bound {conflict}"));

    admin.delete(200, &path(&tenant, &exported_widgets()[2])).await;
    assert_eq!(state(&admin, &other).await, "Bound");
    admin.get(200, &format!("{kinds}/things")).await;
}

#[tokio::test]
async fn claims_that_an_export_adds_or_widens_are_not_granted() {
    let (_plane, admin) = start(Settings::default()).await;
    let tenant = admin.workspace("tenant").await;
    let claim = |resource: &str, verbs: &[&str]| json!({"resource": resource, "verbs": verbs});
    let export = path("root", &admin.create("root", object("APIExport", "shop", json!({}))).await);
    let binding = binding_to("shop", &[accept(&claim("configmaps", &["get", "list"]))]);
    let binding = path(&tenant, &admin.create(&tenant, binding).await);
    let endpoint = format!("/services/apiexport/root/shop/clusters/{tenant}/api/v1");
    for (claims, expected, applied, code) in [
        (
            json!([claim("configmaps", &["list", "get"]), claim("secrets", &["list"])]),
            "",
            true,
            200,
        ),
        (
            json!([claim("configmaps", &["get", "list", "watch"])]),
            " PermissionClaimsValid=PermissionClaimsMismatch",
            true,
            200,
        ),
        (json!([claim("configmaps", &["*"])]), "", true, 403),
        (json!([]), " PermissionClaimsValid=InvalidPermissionClaims", false, 403),
    ] {
        admin.patch(200, &export, json!({"spec": {"permissionClaims": claims}})).await;
        assert_eq!(state(&admin, &binding).await, format!("Bound{expected}"), "{claims}");
        let status = admin.get(200, &binding).await["status"].take();
        assert_eq!(
            status["appliedPermissionClaims"].as_array().map(Vec::len),
            applied.then_some(1),
            "{claims}"
        );
        admin.get(code, &format!("{endpoint}/configmaps")).await;
        admin.get(403, &format!("{endpoint}/configmaps?watch=true")).await;
        admin.get(403, &format!("{endpoint}/secrets")).await;
    }
}

#[tokio::test]
async fn a_claim_reaches_the_kind_of_the_export_with_its_identity() {
    let (_plane, admin) = start(Settings::default()).await;
    let (provider, tenant) = admin.provider_and_tenant().await;
    let [_, export, binding] = exported_widgets();
    let identity = admin.get(200, &path(&provider, &export)).await["status"]["identityHash"].take();
    let bound = admin.get(200, &path(&tenant, &binding)).await["status"]["boundResources"].take();
    assert_eq!(bound[0]["schema"]["identityHash"], identity);
    let widget = admin.create(&tenant, object("Widget", "one", json!({}))).await;
    for (name, resource, identity, expected, code) in [
        ("right", "widgets", identity, "Bound", 200),
        ("wrong", "widgets", json!("0123"), "Bound", 403),
        ("unknown", "gadgets", json!("0123"), "Bound PermissionClaimsApplied=InternalError", 403),
    ] {
        let claim = json!({"group": "example.com", "resource": resource, "identityHash": identity, "verbs": ["list"]});
        admin
            .create(
                "root",
                object("APIExport", name, json!({"spec": {"permissionClaims": [claim]}})),
            )
            .await;
        let binding = admin.create(&tenant, binding_to(name, &[accept(&claim)])).await;
        assert_eq!(state(&admin, &path(&tenant, &binding)).await, expected);
        let list = admin
            .get(code, &format!("/services/apiexport/root/{name}{}", collection(&tenant, &widget)))
            .await;
        assert_eq!(list["items"] == json!([widget]), code == 200);
    }

    // Without a claim, a provider can read the bindings to its own export and no others.
    let endpoint = |tenant: &str| {
        format!("/services/apiexport/{provider}/widgets{}", collection(tenant, &binding))
    };
    let own = admin.get(200, &path(&tenant, &binding)).await;
    assert_eq!(admin.get(200, &endpoint(&tenant)).await["items"], json!([own]));
    assert_eq!(admin.get(200, &endpoint("*")).await["items"], json!([own]));
    admin.get(403, &endpoint("root")).await;
    admin.delete(403, &format!("{}/widgets", endpoint(&tenant))).await;
}

#[tokio::test]
async fn a_provider_that_is_installed_again_does_not_get_the_former_objects() {
    let (_plane, admin) = start(Settings::default()).await;
    let (_, tenant) = admin.provider_and_tenant().await;
    let [schema, export, binding] = exported_widgets();
    let binding = path(&tenant, &binding);
    let widget = admin.create(&tenant, object("Widget", "one", json!({}))).await;
    admin.delete(200, &format!("{WORKSPACES}/provider")).await;
    assert!(state(&admin, &binding).await.starts_with("Bound APIExportValid=APIExportNotFound"));
    admin.get(200, &path(&tenant, &widget)).await;

    let provider = admin.workspace("provider").await;
    admin.create(&provider, schema).await;
    admin.create(&provider, export).await;
    assert!(!state(&admin, &binding).await.contains("APIExportValid"));
    assert_eq!(admin.get(200, &collection(&tenant, &widget)).await["items"], json!([]));
}
