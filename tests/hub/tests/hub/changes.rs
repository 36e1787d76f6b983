//! What users learn before they disable a provider, and operators afterwards.

use counterpart_hub_tests::{Program, Trouble, World, catalogue_entry, eventually, token};
use counterpart_test_support::programs::program;
use serde_json::{Value, json};

const SHOP: (&str, &str) = ("acme", "shop");
const INVENTORY: &str = "/api/inventory/orgs/acme/workspaces/shop/providers/notes";

/// Returns the cluster of the workspace.
async fn add_provider_and_tenant(world: &World) -> String {
    world.add_provider("notes", catalogue_entry("notes", "http://127.0.0.1")).await;
    world.add_tenant(SHOP, "ada").await
}

/// Repeats a request of Ada until it is complete.
async fn complete(world: &World, action: &str, body: Option<Value>) {
    let path = format!("notes/{action}");
    eventually(action, async || {
        matches!(world.tenant("ada", SHOP, &path, body.clone()).await.status, 200 | 204)
    })
    .await;
}

/// The fields of the log lines about changes.
fn logged_changes(hub: &Program) -> Vec<String> {
    let log = hub.log();
    let lines = log.lines().filter_map(|line| line.split_once("a user changes a provider "));
    lines.map(|(_, fields)| fields.to_owned()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn each_change_is_logged_once_with_its_user() {
    let mut world = World::without_hub().await;
    let hub = world.spawn_hub(&program("counterpart-hub"), &world.kubeconfig.clone());
    world.wait_until_ready().await;
    add_provider_and_tenant(&world).await;

    let accepted = json!({ "acceptedClaims": [{ "resource": "configmaps" }] });
    complete(&world, "enable", Some(accepted.clone())).await;
    complete(&world, "enable", Some(accepted)).await;
    complete(&world, "enable", Some(json!({ "acceptedClaims": [] }))).await;
    assert_eq!(world.tenant("eve", SHOP, "notes/disable", None).await.status, 403);
    let disabled = world.tenant("ada", SHOP, "notes/disable", None).await;
    complete(&world, "disable", None).await;

    let place = r#"user="ada" org="acme" workspace="shop" provider="notes""#;
    let id = disabled.headers["x-request-id"].to_str().unwrap();
    let expected = [
        format!(
            r#"change="enable" outcome="done" {place} accepted_claims="configmaps" request_id"#
        ),
        format!(r#"change="decide_claims" outcome="done" {place} accepted_claims="" request_id"#),
        format!(r#"change="disable" outcome="done" {place} request_id="{id}""#),
    ];
    let lines = logged_changes(&hub);
    assert_eq!(lines.len(), expected.len(), "{lines:#?}");
    for (line, beginning) in lines.iter().zip(expected) {
        assert!(line.starts_with(&beginning), "{line}");
    }

    // The control plane deletes the binding, but the hub does not learn that.
    complete(&world, "enable", None).await;
    world.relay.cause(Trouble::NewResponsesLost);
    complete(&world, "disable", None).await;
    let last = logged_changes(&hub).pop().unwrap();
    assert!(last.starts_with(&format!(r#"change="disable" outcome="unknown" {place}"#)), "{last}");
}

#[tokio::test(flavor = "multi_thread")]
async fn objects_are_counted_for_those_who_may_delete_them() {
    let world = World::start().await;
    let cluster = add_provider_and_tenant(&world).await;
    let ada = token("ada");
    let counts = async || world.get(INVENTORY, Some(&ada)).await.json()["items"].clone();
    assert_eq!(counts().await, json!([]));

    world.enable(SHOP, "notes").await;
    let has = async |count: usize| {
        counts().await == json!([{ "kind": "greetings.notes.example.com", "count": count }])
    };
    eventually("there are no objects", async || has(0).await).await;

    // These are more than the hub reads at once.
    let list = format!("/clusters/{cluster}/apis/notes.example.com/v1/greetings");
    for number in 0..53 {
        let metadata = json!({ "name": format!("note-{number}") });
        let note = json!({ "apiVersion": "notes.example.com/v1", "kind": "Greeting", "metadata": metadata });
        world.admin.create(&list, &note).await;
    }
    eventually("all objects are counted", async || has(53).await).await;

    let rbac = "rbac.authorization.k8s.io";
    let guest = json!({
        "apiVersion": format!("{rbac}/v1"),
        "kind": "ClusterRoleBinding",
        "metadata": { "name": "guest" },
        "roleRef": { "apiGroup": rbac, "kind": "ClusterRole", "name": "system:kcp:workspace:access" },
        "subjects": [{ "apiGroup": rbac, "kind": "User", "name": "bob" }],
    });
    let bindings = format!("/clusters/{cluster}/apis/{rbac}/v1/clusterrolebindings");
    world.admin.create(&bindings, &guest).await;
    eventually("a guest is told the missing right", async || {
        let reply = world.get(INVENTORY, Some(&token("bob"))).await;
        assert_eq!(reply.status, 403, "{reply:?}");
        reply.text.contains("the verb `delete`")
    })
    .await;
}
