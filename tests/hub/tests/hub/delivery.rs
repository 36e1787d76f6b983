//! The hub keeps the kubeconfig of each provider in the cluster that runs its pods.

use crate::provision::{has_gone, wait_for_condition};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_hub::{connect, provider_kubeconfig};
use counterpart_hub_tests::{Account, PROVIDERS, Relay, Trouble, World, eventually};
use counterpart_test_support::programs::program;
use serde_json::json;
use std::collections::BTreeMap;
use std::process::Command;

/// A workspace that stands in for the cluster of the pods.
pub(crate) struct PodCluster {
    pub(crate) id: String,
    admin: Account,
}

impl PodCluster {
    pub(crate) async fn create(world: &World, namespaces: &[&str]) -> Self {
        let cluster = Self {
            id: world.add_tenant(("acme", "pods"), "operator").await,
            admin: world.admin.clone(),
        };
        for name in namespaces {
            cluster.create_namespace(name).await;
        }
        cluster
    }

    /// The decoded data of a Secret.
    pub(crate) async fn secret(
        &self,
        namespace: &str,
        name: &str,
    ) -> Option<BTreeMap<String, String>> {
        let mut secret = self.admin.get(&format!("{}/{name}", self.secrets(namespace))).await?;
        let data: BTreeMap<String, String> = serde_json::from_value(secret["data"].take()).unwrap();
        let decode = |value| String::from_utf8(STANDARD.decode(value).unwrap()).unwrap();
        Some(data.into_iter().map(|(key, value)| (key, decode(value))).collect())
    }

    /// The kubeconfig in a Secret of the providers' namespace.
    pub(crate) async fn kubeconfig(&self, name: &str) -> Option<String> {
        self.secret("kedge", name).await?.remove("kubeconfig")
    }

    pub(crate) async fn next_kubeconfig(&self, name: &str, former: &str) -> String {
        eventually("another kubeconfig is delivered", async || {
            self.kubeconfig(name).await.filter(|text| text != former)
        })
        .await
    }

    /// The Secret has the label of a provider, as one from that provider's chart could, but not
    /// that of the hub.
    pub(crate) async fn create_secret(
        &self,
        namespace: &str,
        name: &str,
        (key, value): (&str, &str),
    ) {
        let metadata =
            json!({ "name": name, "labels": { "providers.kedge.faros.sh/provider": "one" } });
        let data = json!({ key: STANDARD.encode(value) });
        let secret =
            json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data });
        self.admin.create(&self.secrets(namespace), &secret).await;
    }

    async fn create_namespace(&self, name: &str) {
        let namespace =
            json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
        self.admin.create(&format!("/clusters/{}/api/v1/namespaces", self.id), &namespace).await;
    }

    async fn delete_secret(&self, name: &str) {
        self.admin.delete(&format!("{}/{name}", self.secrets("kedge"))).await;
    }

    fn secrets(&self, namespace: &str) -> String {
        format!("/clusters/{}/api/v1/namespaces/{namespace}/secrets", self.id)
    }
}

/// The procedure of `docs/hub/deploying.md`.
pub(crate) async fn revoke_token(world: &World, provider: &str) {
    let secrets =
        format!("/clusters/root:kedge:providers:{provider}/api/v1/namespaces/default/secrets");
    world.admin.delete(&format!("{secrets}/provider-token")).await;
}

/// A hub that reaches the cluster through a relay of its own.
async fn stage() -> (World, PodCluster, Relay) {
    let mut world = World::start().await;
    let cluster = PodCluster::create(&world, &["kedge"]).await;
    let (relay, file) = world.other_relay().await;
    std::fs::write(&file, relay.kubeconfig(&format!("/clusters/{}", cluster.id))).unwrap();
    world.settings.pod_namespace = Some("kedge".to_owned());
    world.settings.pod_kubeconfig = Some(file);
    world.restart().await;
    (world, cluster, relay)
}

#[tokio::test(flavor = "multi_thread")]
async fn the_copy_follows_the_provider_and_spares_secrets_of_others() {
    let (world, cluster, _relay) = stage().await;
    let object = format!("{PROVIDERS}/one");
    let plane = connect(&world.kubeconfig).await.unwrap();
    cluster.create_secret("kedge", "one-kubeconfig", ("kubeconfig", "by hand")).await;
    world.create_provider("one").await;
    let message = wait_for_condition(&world, "one", "SecretError").await;
    assert!(
        message.contains("`kedge`") && message.contains("`one-kubeconfig` that the hub has not"),
        "{message}"
    );
    let original = provider_kubeconfig(&plane, "one").await.unwrap().unwrap();

    world.admin.patch(&object, &json!({ "spec": { "secretName": "renamed" } })).await;
    wait_for_condition(&world, "one", "Provisioned").await;
    assert_eq!(cluster.kubeconfig("renamed").await.unwrap(), original);
    cluster.delete_secret("renamed").await;
    assert_eq!(cluster.next_kubeconfig("renamed", "").await, original);

    revoke_token(&world, "one").await;
    let replaced = cluster.next_kubeconfig("renamed", &original).await;
    assert_eq!(provider_kubeconfig(&plane, "one").await.unwrap(), Some(replaced));

    world.admin.delete(&object).await;
    eventually("the provider is gone", async || has_gone(&world, "one").await).await;
    assert_eq!(cluster.kubeconfig("renamed").await, None);
    assert_eq!(cluster.kubeconfig("one-kubeconfig").await.unwrap(), "by hand");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_outage_of_the_cluster_is_reported_and_need_not_block_a_deletion() {
    let (world, cluster, relay) = stage().await;
    let object = format!("{PROVIDERS}/one");
    relay.cause(Trouble::Outage);
    world.create_provider("one").await;
    let message = wait_for_condition(&world, "one", "SecretError").await;
    assert!(message.contains("the pods' cluster") && !message.contains("Status {"), "{message}");
    relay.cause(Trouble::None);
    wait_for_condition(&world, "one", "Provisioned").await;
    assert!(cluster.kubeconfig("one-kubeconfig").await.is_some());

    relay.cause(Trouble::Outage);
    world.admin.delete(&object).await;
    let force = "admin.kedge.faros.sh/delete-with-tenants";
    eventually("the condition tells the way out", async || {
        let condition = world.admin.get(&object).await.unwrap()["status"]["conditions"][0].take();
        condition["reason"] == "SecretError"
            && condition["message"].as_str().unwrap().contains(force)
    })
    .await;
    world.admin.patch(&object, &json!({ "metadata": { "annotations": { force: "true" } } })).await;
    eventually("the provider is gone", async || has_gone(&world, "one").await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hub_outside_a_pod_asks_for_the_kubeconfig_of_the_cluster() {
    let world = World::without_hub().await;
    let mut hub = Command::new(program("counterpart-hub"));
    hub.args([
        "serve",
        "--listen",
        "127.0.0.1:0",
        "--jwt-secret-file",
        "secret",
        "--pod-namespace",
        "kedge",
    ]);
    let output = hub
        .arg("--kubeconfig")
        .arg(&world.kubeconfig)
        .current_dir(&world.folder)
        .env_clear()
        .output()
        .unwrap();
    let error = String::from_utf8(output.stderr).unwrap();
    assert!(!output.status.success() && error.contains("--pod-kubeconfig"), "{error}");
}
