//! Tenants enable and disable providers.

use counterpart_hub_tests::{Backend, World, catalogue_entry, eventually};
use serde_json::{Value, json};

const TENANT: (&str, &str) = ("acme", "shop");
const BINDINGS: &str = "/apis/apis.kcp.io/v1alpha2/apibindings";

/// A provider, and a workspace that `ada` administers.
async fn world() -> (World, String) {
    let world = World::start().await;
    let backend = Backend::start().await;
    world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    let cluster = world.add_tenant(TENANT, "ada").await;
    (world, cluster)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_tenant_creates_objects_until_the_provider_is_disabled() {
    let (world, cluster) = world().await;
    let greetings = format!("/clusters/{cluster}/apis/quickstart.example.com/v1/greetings");
    assert_eq!(world.admin.get(&greetings).await, None);
    let body = json!({ "acceptedClaims": [{ "resource": "configmaps" }] });
    let enabled = world.tenant("ada", TENANT, "quickstart/enable", Some(body)).await;
    let expected = json!({
        "provider": "quickstart",
        "bindingName": "quickstart",
        "state": "enabled",
        "rejectedClaims": [],
    });
    assert_eq!((enabled.status, enabled.json()), (200, expected.clone()));
    assert_eq!(world.tenant("ada", TENANT, "enabled", None).await.json(), json!({ "items": [expected] }));

    let greeting = json!({
        "apiVersion": "quickstart.example.com/v1",
        "kind": "Greeting",
        "metadata": { "name": "morning", "finalizers": ["example.com/keep"] },
    });
    world.admin.create(&greetings, &greeting).await;
    let removing = world.tenant("ada", TENANT, "quickstart/disable", None).await;
    assert_eq!((removing.status, &removing.json()["state"]), (202, &json!("disabling")), "a finalizer blocks it");
    assert!(removing.json()["message"].as_str().unwrap().contains("example.com/keep"), "{removing:?}");
    assert!(removing.headers.contains_key("retry-after"));
    let refused = world.tenant("ada", TENANT, "quickstart/enable", Some(json!({}))).await;
    assert_eq!(refused.code(), "disable_in_progress");
    world.admin.patch(&format!("{greetings}/morning"), &json!({ "metadata": { "finalizers": null } })).await;
    eventually("the provider is disabled", async || {
        (world.tenant("ada", TENANT, "quickstart/disable", None).await.status == 204).then_some(())
    })
    .await;
    assert_eq!(world.tenant("ada", TENANT, "enabled", None).await.json(), json!({ "items": [] }));
}

#[tokio::test(flavor = "multi_thread")]
async fn claims_have_the_declared_verbs_and_can_be_changed() {
    let (world, cluster) = world().await;
    let claim = async || {
        let binding = world.admin.get(&format!("/clusters/{cluster}{BINDINGS}/quickstart")).await.unwrap();
        let claim = binding["spec"]["permissionClaims"][0].clone();
        (claim["state"].clone(), claim["verbs"].clone())
    };
    let enabled = world.tenant("ada", TENANT, "quickstart/enable", Some(json!({}))).await;
    assert_eq!(enabled.json()["rejectedClaims"][0]["resource"], "configmaps", "the caller sees what is missing");
    assert_eq!(claim().await, (json!("Rejected"), json!(["get", "list"])));
    let wider = json!({ "acceptedClaims": [{ "resource": "configmaps", "verbs": ["*"] }] });
    assert_eq!(world.tenant("ada", TENANT, "quickstart/enable", Some(wider)).await.code(), "invalid_body");
    let accepted = json!({ "acceptedClaims": [{ "resource": "configmaps" }] });
    assert_eq!(world.tenant("ada", TENANT, "quickstart/enable", Some(accepted)).await.status, 200);
    assert_eq!(claim().await, (json!("Accepted"), json!(["get", "list"])));
}

#[tokio::test(flavor = "multi_thread")]
async fn only_bindings_of_providers_are_deleted() {
    let (world, cluster) = world().await;
    let binding = json!({
        "apiVersion": "apis.kcp.io/v1alpha2",
        "kind": "APIBinding",
        "metadata": { "name": "platform" },
        "spec": { "reference": { "export": {
            "path": "root:kedge:system:controllers",
            "name": "providers.kedge.faros.sh",
        } } },
    });
    world.admin.create(&format!("/clusters/{cluster}{BINDINGS}"), &binding).await;
    assert_eq!(world.tenant("ada", TENANT, "platform/disable", None).await.code(), "not_a_provider_binding");
    let present = world.admin.get(&format!("/clusters/{cluster}{BINDINGS}/platform")).await.unwrap();
    assert_eq!(present["metadata"]["deletionTimestamp"], Value::Null);
}

#[tokio::test(flavor = "multi_thread")]
async fn simultaneous_requests_agree() {
    let (world, _) = world().await;
    let enable = || world.tenant("ada", TENANT, "quickstart/enable", Some(json!({})));
    let replies = tokio::join!(enable(), enable(), enable(), enable());
    for reply in [replies.0, replies.1, replies.2, replies.3] {
        assert_eq!(reply.status, 200, "{reply:?}");
    }
}
