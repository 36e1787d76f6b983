//! Providers get a workspace and a kubeconfig, and lose both.

use crate::delivery::revoke_token;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_hub::{Provisioner, connect, provider_kubeconfig};
use counterpart_hub_tests::{
    Backend, PROVIDERS, ProviderAccess, SECRETS, Trouble, WORKSPACES, World, catalogue_entry,
    eventually,
};
use http::Method;
use kube::runtime::controller::Action;
use serde_json::{Value, json};

/// Waits until the condition `Ready` has this reason, and returns its message.
pub(crate) async fn wait_for_condition(world: &World, provider: &str, reason: &str) -> String {
    eventually(&format!("the reason is {reason}"), async || {
        let condition =
            world.admin.get(&format!("{PROVIDERS}/{provider}")).await?["status"]["conditions"][0]
                .clone();
        condition["message"].as_str().filter(|_| condition["reason"] == reason).map(str::to_owned)
    })
    .await
}

pub(crate) async fn has_gone(world: &World, provider: &str) -> bool {
    world.admin.get(&format!("{PROVIDERS}/{provider}")).await.is_none()
}

async fn secrets(world: &World) -> Vec<String> {
    let names = world.admin.names(SECRETS).await.into_iter();
    names.filter(|name| name.contains("kubeconfig") || name.contains("renamed")).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_administers_its_own_workspace_only() {
    let world = World::start().await;
    let one = world.provision("one").await;
    let two = world.provision("two").await;
    let namespaces = "/api/v1/namespaces";
    assert!(one.account.get(namespaces).await.is_some());
    for foreign in [two.cluster.as_str(), "root:kedge:system:providers", "root"] {
        assert!(
            one.abroad.get(&format!("/clusters/{foreign}{namespaces}")).await.is_none(),
            "{foreign}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_renamed_secret_replaces_the_old_one() {
    let world = World::start().await;
    world.provision("quickstart").await;
    assert_eq!(secrets(&world).await, ["quickstart-kubeconfig"]);
    let object = format!("{PROVIDERS}/quickstart");
    world.admin.patch(&object, &json!({ "spec": { "secretName": "renamed" } })).await;
    eventually("only the new Secret exists", async || {
        (secrets(&world).await == ["renamed"]).then_some(())
    })
    .await;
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
    assert_eq!(
        world.admin.get(&format!("{SECRETS}/taken-kubeconfig")).await.unwrap()["data"],
        own["data"]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_in_use_is_only_deleted_by_force() {
    let world = World::start().await;
    let backend = Backend::start().await;
    let tenant = ("acme", "shop");
    world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    world.add_tenant(tenant, "ada").await;
    world.enable(tenant, "quickstart").await;

    let object = format!("{PROVIDERS}/quickstart");
    world.admin.delete(&object).await;
    eventually("the obstacle is reported", async || {
        let provider = world.admin.get(&object).await?;
        (provider["status"]["conditions"][0]["reason"] == "InUse").then_some(())
    })
    .await;
    let workspace =
        "/clusters/root:kedge:providers/apis/tenancy.kcp.io/v1alpha1/workspaces/quickstart";
    assert_eq!(
        world.admin.get(workspace).await.unwrap()["metadata"]["deletionTimestamp"],
        Value::Null
    );

    let force = json!({ "metadata": { "annotations": { "admin.kedge.faros.sh/delete-with-tenants": "true" } } });
    world.admin.patch(&object, &force).await;
    eventually("the object is gone", async || {
        world.admin.get(&object).await.is_none().then_some(())
    })
    .await;
    assert_eq!(
        world.admin.get(workspace).await,
        None,
        "the object stays until the workspace is gone"
    );
    assert!(secrets(&world).await.is_empty());

    // The tenant's binding still exists, and the phase is `Bound`.
    eventually("the tenant sees a broken provider", async || {
        let item = world.tenant("ada", tenant, "enabled", None).await.json()["items"][0].take();
        item["provider"] == "quickstart" && item["state"] == "broken"
    })
    .await;
    eventually("it is disabled", async || {
        let reply = world.tenant("ada", tenant, "quickstart/disable", None).await;
        assert!(matches!(reply.status, 202 | 204), "{reply:?}");
        reply.status == 204
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_kubeconfig_names_the_cluster_and_can_be_fetched() {
    let world = World::start().await;
    let provider = world.provision("quickstart").await;
    let plane = connect(&world.kubeconfig).await.unwrap();
    let text = provider_kubeconfig(&plane, "quickstart").await.unwrap().unwrap();
    assert!(
        text.contains(&format!("/clusters/{}\"", provider.cluster)) && !text.contains("insecure")
    );
    assert_eq!(provider_kubeconfig(&plane, "unknown").await.unwrap(), None);
}

/// Waits until the hub has issued another token that works, and the former one no longer does.
async fn wait_for_new_token(world: &World, former: &ProviderAccess) -> ProviderAccess {
    let plane = connect(&world.kubeconfig).await.unwrap();
    eventually("there is another token", async || {
        provider_kubeconfig(&plane, &former.name)
            .await
            .unwrap()
            .is_some_and(|text| !text.contains(&former.token))
    })
    .await;
    let next = world.provision(&former.name).await;
    let status = async |provider: &ProviderAccess| {
        provider.account.request(Method::GET, "/api/v1/namespaces", None).await.0
    };
    assert_eq!(status(&next).await, 200);
    eventually("the former token is rejected", async || status(former).await == 401).await;
    next
}

/// The regular repair comes after ten minutes, so only a watch can do this before a test gives up.
#[tokio::test(flavor = "multi_thread")]
async fn a_deleted_or_overwritten_token_is_replaced_through_one_watch() {
    let world = World::start().await;
    let (one, two) = tokio::join!(world.provision("one"), world.provision("two"));
    let status =
        async || world.admin.get(&format!("{PROVIDERS}/one")).await.unwrap()["status"].take();
    let before = status().await;
    revoke_token(&world, "one").await;
    let secret =
        format!("/clusters/{}/api/v1/namespaces/default/secrets/provider-token", two.cluster);
    world.admin.patch(&secret, &json!({ "data": { "token": STANDARD.encode("made-up") } })).await;
    let (one, _) = tokio::join!(wait_for_new_token(&world, &one), wait_for_new_token(&world, &two));
    assert_ne!(status().await["lastProvisioned"], before["lastProvisioned"]);

    // A watch of a collection in the provider's workspace would be one for each provider.
    let own_watch = format!("GET /clusters/{}/api/v1/namespaces/default/secrets", one.cluster);
    assert!(!world.relay.requests().contains(&own_watch));
    let shared_watch = "/tokens.admin.kedge.faros.sh/clusters/*/api/v1/secrets";
    assert!(world.relay.requests().iter().any(|request| request.ends_with(shared_watch)));

    world.admin.delete(&format!("{SECRETS}/one-kubeconfig")).await;
    eventually("the kubeconfig is back", async || {
        secrets(&world).await == ["one-kubeconfig", "two-kubeconfig"]
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_revoked_token_is_never_handed_out_and_the_condition_shows_its_replacement() {
    let mut world = World::start().await;
    let former = world.provision("one").await;
    world.end().await;
    revoke_token(&world, "one").await;
    let plane = connect(&world.kubeconfig).await.unwrap();
    assert_eq!(provider_kubeconfig(&plane, "one").await.unwrap(), None);

    let provisioner = Provisioner::new(plane.clone(), None);
    let step = async || {
        let object = format!("{PROVIDERS}/one");
        provisioner
            .reconcile(&serde_json::from_value(world.admin.get(&object).await?).unwrap())
            .await
            .unwrap();
        let is_ready =
            world.admin.get(&object).await?["status"]["conditions"][0]["status"] == "True";
        let kubeconfig = provider_kubeconfig(&plane, "one").await.unwrap();
        assert_eq!(is_ready, kubeconfig.is_some());
        kubeconfig
    };
    assert_eq!(step().await, None);
    assert!(!eventually("the token is replaced", &step).await.contains(&former.token));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_name_that_no_workspace_can_have_is_explained_once_and_can_be_deleted() {
    let mut world = World::start().await;
    let names = ["my.app".to_owned(), "a".repeat(64)];
    for name in &names {
        world.create_provider(name).await;
        let message = wait_for_condition(&world, name, "WorkspaceError").await;
        assert!(message.contains("63 lower-case letters"), "{message}");
    }
    assert_eq!(world.admin.names(WORKSPACES).await, [""; 0]);

    world.end().await;
    let provisioner = Provisioner::new(connect(&world.kubeconfig).await.unwrap(), None);
    for name in &names {
        let object = format!("{PROVIDERS}/{name}");
        let read =
            async || serde_json::from_value(world.admin.get(&object).await.unwrap()).unwrap();
        world.relay.cause(Trouble::None);
        assert_eq!(provisioner.reconcile(&read().await).await.unwrap(), Action::await_change());
        assert_eq!(world.relay.writes(), [""; 0]);
        // Earlier hubs have added their finalizer to such objects.
        world
            .admin
            .patch(
                &object,
                &json!({ "metadata": { "finalizers": ["admin.kedge.faros.sh/cleanup"] } }),
            )
            .await;
        world.admin.delete(&object).await;
        provisioner.reconcile(&read().await).await.unwrap();
        assert!(has_gone(&world, name).await);
    }
}
