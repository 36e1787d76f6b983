//! Providers get a workspace and a kubeconfig, and lose both.

use counterpart_hub_tests::{Backend, PROVIDERS, SECRETS, World, catalogue_entry, eventually};
use serde_json::{Value, json};

async fn secrets(world: &World) -> Vec<String> {
    let names = world.admin.names(SECRETS).await.into_iter();
    names.filter(|name| name.contains("kubeconfig") || name.contains("renamed")).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_administers_its_own_workspace_only() {
    let world = World::start().await;
    let (one, two) = (world.provision("one").await, world.provision("two").await);
    let namespaces = "/api/v1/namespaces";
    assert!(one.account.get(namespaces).await.is_some());
    for foreign in [two.cluster.as_str(), "root:kedge:system:providers", "root"] {
        assert!(one.abroad.get(&format!("/clusters/{foreign}{namespaces}")).await.is_none(), "{foreign}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_renamed_secret_replaces_the_old_one() {
    let world = World::start().await;
    world.provision("quickstart").await;
    assert_eq!(secrets(&world).await, ["quickstart-kubeconfig"]);
    let object = format!("{PROVIDERS}/quickstart");
    world.admin.patch(&object, &json!({ "spec": { "secretName": "renamed" } })).await;
    eventually("only the new Secret exists", async || (secrets(&world).await == ["renamed"]).then_some(())).await;
    eventually("the status names it", async || {
        (world.admin.get(&object).await?["status"]["secretRef"]["name"] == "renamed").then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_secret_of_others_is_not_overwritten() {
    let world = World::start().await;
    let own = json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": { "name": "taken-kubeconfig" },
        "data": { "key": "dmFsdWU=" },
    });
    world.admin.create(SECRETS, &own).await;
    world.create_provider("taken").await;
    eventually("the conflict is reported", async || {
        let provider = world.admin.get(&format!("{PROVIDERS}/taken")).await?;
        (provider["status"]["conditions"][0]["reason"] == "SecretError").then_some(())
    })
    .await;
    assert_eq!(world.admin.get(&format!("{SECRETS}/taken-kubeconfig")).await.unwrap()["data"], own["data"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_in_use_is_only_deleted_by_force() {
    let world = World::start().await;
    let (backend, tenant) = (Backend::start().await, ("acme", "shop"));
    world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    world.add_tenant(tenant, "ada").await;
    assert_eq!(world.tenant("ada", tenant, "quickstart/enable", Some(json!({}))).await.status, 200);

    let object = format!("{PROVIDERS}/quickstart");
    world.admin.delete(&object).await;
    eventually("the obstacle is reported", async || {
        let provider = world.admin.get(&object).await?;
        (provider["status"]["conditions"][0]["reason"] == "InUse").then_some(())
    })
    .await;
    let workspace = "/clusters/root:kedge:providers/apis/tenancy.kcp.io/v1alpha1/workspaces/quickstart";
    assert_eq!(world.admin.get(workspace).await.unwrap()["metadata"]["deletionTimestamp"], Value::Null);

    let force = json!({ "metadata": { "annotations": { "admin.kedge.faros.sh/delete-with-tenants": "true" } } });
    world.admin.patch(&object, &force).await;
    eventually("the object is gone", async || world.admin.get(&object).await.is_none().then_some(())).await;
    assert_eq!(world.admin.get(workspace).await, None, "the object stays until the workspace is gone");
    assert!(secrets(&world).await.is_empty());

    // The tenant's binding still exists, and the phase is `Bound`.
    let enabled = world.tenant("ada", tenant, "enabled", None).await.json();
    assert_eq!(
        (&enabled["items"][0]["provider"], &enabled["items"][0]["state"]),
        (&json!("quickstart"), &json!("broken"))
    );
    let disabled = world.tenant("ada", tenant, "quickstart/disable", None).await;
    assert_eq!(disabled.status, 204, "{disabled:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_kubeconfig_names_the_cluster_and_can_be_fetched() {
    let world = World::start().await;
    let provider = world.provision("quickstart").await;
    let plane = counterpart_hub::connect(&world.kubeconfig).await.unwrap();
    let text = counterpart_hub::provider_kubeconfig(&plane, "quickstart").await.unwrap().unwrap();
    assert!(text.contains(&format!("/clusters/{}\"", provider.cluster)) && !text.contains("insecure"));
    assert_eq!(counterpart_hub::provider_kubeconfig(&plane, "unknown").await.unwrap(), None);
}
