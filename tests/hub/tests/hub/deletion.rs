//! A provider is not deleted while a workspace may have objects of its API.

use crate::clusters::kubeconfig;
use crate::sdk::{SHOP, create_slice_without_path};
use axum::Router;
use axum::routing::{any, get};
use counterpart_hub::{Provisioner, connect};
use counterpart_hub_tests::{
    Backend, PROVIDERS, ProviderAccess, Trouble, WORKSPACES, World, eventually,
};
use http::{Method, StatusCode};
use kube::runtime::controller::Action;
use serde_json::{Value, json};

const EXPORT: &str = "greeter.example.com";
const PATH: &str = "root:kedge:providers:greeter";
const ORGANIZATION: &str = "root:kedge:tenants:acme";
const TENANT: &str = "root:kedge:tenants:acme:shop";
const PAST: &str = "2026-01-01T00:00:00Z";

/// A tenant, and a provider whose slice does not show its tenants. Also returns the address of the
/// slice.
async fn stage() -> (World, ProviderAccess, String) {
    let world = World::start().await;
    let provider = world.provision("greeter").await;
    let slice = create_slice_without_path(&provider, EXPORT).await;
    provider.export_api().await;
    world.add_tenant(SHOP, "ada").await;
    (world, provider, slice)
}

fn greetings(workspace: &str) -> String {
    format!("/clusters/{workspace}/apis/{EXPORT}/v1/greetings")
}

/// Binds the export at `path`, creates an object, and returns the address of the binding.
async fn use_api(world: &World, workspace: &str, path: &str) -> String {
    let bindings = format!("/clusters/{workspace}/apis/apis.kcp.io/v1alpha2/apibindings");
    let binding = json!({
        "apiVersion": "apis.kcp.io/v1alpha2",
        "kind": "APIBinding",
        "metadata": { "name": "any" },
        "spec": { "reference": { "export": { "path": path, "name": EXPORT } } },
    });
    world.admin.create(&bindings, &binding).await;
    let greeting = json!({ "apiVersion": format!("{EXPORT}/v1"), "kind": "Greeting", "metadata": { "name": "kept" } });
    eventually("the API is served", async || {
        (world.admin.request(Method::POST, &greetings(workspace), Some(&greeting)).await.0 == 201)
            .then_some(())
    })
    .await;
    format!("{bindings}/any")
}

async fn provider_object(world: &World) -> Option<Value> {
    world.admin.get(&format!("{PROVIDERS}/greeter")).await
}

async fn check_deletion_is_held_by(world: &World, workspace: &str) {
    world.admin.delete(&format!("{PROVIDERS}/greeter")).await;
    let condition = eventually("the use is reported", async || {
        let condition = provider_object(world).await.unwrap()["status"]["conditions"][0].take();
        (condition["reason"] == "InUse").then_some(condition)
    })
    .await;
    assert!(
        condition["message"].as_str().unwrap().contains(&format!("`{workspace}`")),
        "{condition}"
    );
}

async fn wait_for_deletion(world: &World) {
    eventually("the provider is gone", async || {
        provider_object(world).await.is_none().then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_binding_holds_a_provider_with_an_empty_slice_until_it_is_deleted() {
    let (world, provider, slice) = stage().await;
    let binding = use_api(&world, TENANT, PATH).await;
    check_deletion_is_held_by(&world, TENANT).await;
    assert_eq!(provider.account.get(&slice).await.unwrap()["status"]["endpoints"], Value::Null);
    assert_eq!(world.admin.names(&greetings(TENANT)).await, ["kept"]);

    let second = use_api(&world, ORGANIZATION, PATH).await;
    let both = format!("2 workspaces bind the provider's API: `{ORGANIZATION}`, `{TENANT}`;");
    eventually("both workspaces are named", async || {
        provider_object(&world).await.unwrap()["status"]["conditions"][0]["message"]
            .as_str()
            .unwrap()
            .starts_with(&both)
    })
    .await;
    world.admin.delete(&second).await;
    world.admin.delete(&binding).await;
    wait_for_deletion(&world).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_binding_by_id_outside_the_tenants_holds_a_provider_without_its_export() {
    let (world, provider, _) = stage().await;
    world.provision("other").await;
    let binding = use_api(&world, "root:kedge:providers:other", &provider.cluster).await;
    provider.account.delete(&format!("/apis/apis.kcp.io/v1alpha2/apiexports/{EXPORT}")).await;
    check_deletion_is_held_by(&world, "root:kedge:providers:other").await;
    provider.export_api().await;
    world.admin.delete(&binding).await;
    wait_for_deletion(&world).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn no_failed_request_makes_a_provider_look_unused() {
    let (mut world, ..) = stage().await;
    use_api(&world, TENANT, PATH).await;
    world.end().await;
    world.admin.delete(&format!("{PROVIDERS}/greeter")).await;
    let provisioner = Provisioner::new(connect(&world.kubeconfig).await.unwrap(), None);
    let mut reasons = Vec::new();
    for number in 1.. {
        world.relay.cause(Trouble::LostRequest(number));
        let _ = provisioner
            .reconcile(&serde_json::from_value(provider_object(&world).await.unwrap()).unwrap())
            .await;
        let workspace = world.admin.get(&format!("{WORKSPACES}/greeter")).await.unwrap();
        assert_eq!(workspace["metadata"]["deletionTimestamp"], Value::Null, "request {number}");
        reasons.push(
            provider_object(&world).await.unwrap()["status"]["conditions"][0]["reason"].take(),
        );
        if number > world.relay.requests().len() {
            break;
        }
    }
    reasons.dedup();
    assert_eq!(reasons, ["Provisioned", "WorkspaceError", "InUse"]);
}

/// The embedded control plane has no such state, so there the relay responds as kcp would.
async fn deactivate(world: &World, workspace: &str) {
    if !world.is_on_kcp() {
        return world.relay.fail_workspace(workspace, StatusCode::FORBIDDEN);
    }
    annotate_cluster(world, workspace, json!("true")).await;
    let bindings = format!("/clusters/{workspace}/apis/apis.kcp.io/v1alpha2/apibindings");
    // kcp responds with 504 to a request that the deactivation cancels.
    let is_refused =
        async || matches!(world.admin.request(Method::GET, &bindings, None).await, (403 | 404, _));
    eventually("the workspace is inactive", is_refused).await;
}

async fn wait_for_message(world: &World, provider: &str, text: &str) {
    eventually(text, async || {
        let provider = world.admin.get(&format!("{PROVIDERS}/{provider}")).await.unwrap();
        provider["status"]["conditions"][0]["message"].as_str().unwrap().contains(text)
    })
    .await;
}

async fn annotate_cluster(world: &World, workspace: &str, inactive: Value) {
    let cluster =
        format!("/clusters/{workspace}/apis/core.kcp.io/v1alpha1/logicalclusters/cluster");
    world
        .admin
        .patch(
            &cluster,
            &json!({ "metadata": { "annotations": { "core.kcp.io/inactive": inactive } } }),
        )
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_inactive_workspace_is_skipped_without_dropping_the_guard_for_others() {
    const SKIP: &str = "admin.kedge.faros.sh/skip-unreadable";
    const IDLE: &str = "root:kedge:tenants:acme:idle";
    let (world, ..) = stage().await;
    let skip = async |provider: &str, paths: &str| {
        let changes = json!({ "metadata": { "annotations": { SKIP: paths } } });
        world.admin.patch(&format!("{PROVIDERS}/{provider}"), &changes).await;
    };
    // An inactive workspace also interrupts the watches of kcp's own controllers, so their work
    // comes first.
    world.provision("unused").await;
    use_api(&world, TENANT, PATH).await;
    world.add_tenant(("acme", "idle"), "ada").await;
    deactivate(&world, IDLE).await;

    skip("unused", TENANT).await;
    world.admin.delete(&format!("{PROVIDERS}/unused")).await;
    wait_for_message(&world, "unused", &format!("`{SKIP}={TENANT},{IDLE}`")).await;
    skip("unused", &format!("{TENANT}, {IDLE}")).await;
    eventually("the workspace is deleted", async || {
        let workspace = world.admin.get(&format!("{WORKSPACES}/unused")).await;
        workspace.is_none_or(|workspace| workspace["metadata"]["deletionTimestamp"].is_string())
    })
    .await;

    // A workspace that can be read counts, even if it is named.
    skip("greeter", &format!("{TENANT},{IDLE}")).await;
    check_deletion_is_held_by(&world, TENANT).await;
    if world.is_on_kcp() {
        // The next test has to delete the workspace.
        annotate_cluster(&world, IDLE, Value::Null).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn installing_a_provider_again_does_not_bring_objects_back() {
    let (world, ..) = stage().await;
    let binding = use_api(&world, TENANT, PATH).await;
    let force = json!({ "metadata": { "annotations": { "admin.kedge.faros.sh/delete-with-tenants": "true" } } });
    world.admin.patch(&format!("{PROVIDERS}/greeter"), &force).await;
    world.admin.delete(&format!("{PROVIDERS}/greeter")).await;
    wait_for_deletion(&world).await;
    let successor = world.provision("greeter").await;
    successor.export_api().await;
    eventually("the binding serves the new export, without objects", async || {
        let is_moved = world.admin.get(&binding).await?["status"]["apiExportClusterName"]
            == *successor.cluster;
        let (_, list) = world.admin.request(Method::GET, &greetings(TENANT), None).await;
        (is_moved && list["items"] == json!([])).then_some(())
    })
    .await;
}

/// Reconciles a deleted provider once, and returns the request for its workspace. The control plane
/// is a mock, because kcp only has unscheduled workspaces for a moment, and the embedded one never
/// does.
async fn request_for_workspace(
    deletion_timestamp: Option<&str>,
    cluster: Option<&str>,
) -> Option<(Method, Value)> {
    let provider = json!({
        "apiVersion": "admin.kedge.faros.sh/v1alpha1",
        "kind": "Provider",
        "metadata": { "name": "early", "deletionTimestamp": PAST, "finalizers": ["admin.kedge.faros.sh/cleanup"] },
        "spec": { "displayName": "Early" },
    });
    let workspace = json!({
        "apiVersion": "tenancy.kcp.io/v1alpha1",
        "kind": "Workspace",
        "metadata": { "name": "early", "resourceVersion": "7", "deletionTimestamp": deletion_timestamp },
        "spec": { "cluster": cluster },
    });
    let list = json!({ "metadata": {}, "items": [workspace] });
    let (sender, requests) = std::sync::mpsc::channel();
    let record = move |method: Method, body: String| {
        // kcp has changed the workspace since the list.
        let response = match method {
            Method::DELETE => {
                (StatusCode::CONFLICT, json!({ "status": "Failure", "code": 409 }).to_string())
            }
            _ => (StatusCode::OK, workspace.to_string()),
        };
        sender.send((method, serde_json::from_str::<Value>(&body).unwrap())).unwrap();
        std::future::ready(response)
    };
    let routes = Router::new()
        .route(WORKSPACES, get(list.to_string()))
        .route(&format!("{WORKSPACES}/early"), any(record))
        .fallback(provider.to_string());
    let plane = Backend::serve(routes).await;
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, kubeconfig(&json!({ "server": plane.url }), &json!({}))).unwrap();

    let provisioner = Provisioner::new(connect(file.path()).await.unwrap(), None);
    let action = provisioner.reconcile(&serde_json::from_value(provider).unwrap()).await.unwrap();
    assert_ne!(action, Action::await_change(), "no watch reports the changes of a workspace");
    requests.try_recv().ok()
}

#[tokio::test]
async fn an_unscheduled_workspace_is_only_deleted_if_it_is_unchanged() {
    let options = json!({ "preconditions": { "resourceVersion": "7" } });
    assert_eq!(request_for_workspace(None, None).await, Some((Method::DELETE, options)));
}

#[tokio::test]
async fn kcp_is_reminded_of_a_deleted_workspace_only_if_it_is_unscheduled() {
    let reminder =
        json!({ "metadata": { "annotations": { "admin.kedge.faros.sh/deletion-reminder": "7" } } });
    assert_eq!(request_for_workspace(Some(PAST), None).await, Some((Method::PATCH, reminder)));
    assert_eq!(request_for_workspace(Some(PAST), Some("a")).await, None);
}
