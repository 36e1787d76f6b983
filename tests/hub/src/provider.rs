//! Providers, as they set themselves up.

use crate::control_plane::{Account, Scope};
use crate::eventually;
use crate::world::{Reply, World, token};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_hub_protocol::PUBLIC_PATHS;
use http::Request;
use serde_json::{Value, json};
use std::path::PathBuf;

pub const PROVIDERS: &str =
    "/clusters/root:kedge:system:providers/apis/admin.kedge.faros.sh/v1alpha1/providers";
pub const WORKSPACES: &str =
    "/clusters/root:kedge:providers/apis/tenancy.kcp.io/v1alpha1/workspaces";
pub const SECRETS: &str = "/clusters/root:kedge:system:providers/api/v1/namespaces/default/secrets";
pub const ENTRIES: &str = "/apis/providers.kedge.faros.sh/v1alpha1/catalogentries";

/// A provider with its own access to the control plane.
pub struct ProviderAccess {
    pub name: String,
    pub cluster: String,
    pub token: String,
    pub kubeconfig: PathBuf,
    pub account: Account,
    /// The same account, for other workspaces.
    pub abroad: Account,
}

/// The `spec` of an entry whose API has the kind `Greeting`, and asks for access to ConfigMaps.
pub fn catalogue_entry(name: &str, url: &str) -> Value {
    let claim = json!({ "resource": "configmaps", "verbs": ["get", "list"], "tenantScoped": true });
    json!({
        "displayName": name,
        "version": "0.1.0",
        "ui": { "url": url, "indexPath": "/index.html" },
        "backend": { "url": url },
        "apiExport": { "name": format!("{name}.example.com"), "permissionClaims": [claim] },
    })
}

impl World {
    pub async fn create_provider(&self, name: &str) {
        let provider = json!({
            "apiVersion": "admin.kedge.faros.sh/v1alpha1",
            "kind": "Provider",
            "metadata": { "name": name },
            "spec": { "displayName": name },
        });
        self.admin.create(PROVIDERS, &provider).await;
    }

    /// Creates a Provider object, and waits for its kubeconfig.
    pub async fn provision(&self, name: &str) -> ProviderAccess {
        self.create_provider(name).await;
        let status = eventually("the provider is provisioned", async || {
            let provider = self.admin.get(&format!("{PROVIDERS}/{name}")).await?;
            let is_ready = provider["status"]["conditions"][0]["status"] == "True";
            is_ready.then(|| provider["status"].clone())
        })
        .await;
        let secret = status["secretRef"]["name"].as_str().unwrap();
        let secret = self.admin.get(&format!("{SECRETS}/{secret}")).await.unwrap();
        let text = decode(secret["data"]["kubeconfig"].as_str().unwrap());
        let file: Value = serde_json::from_str(&text).unwrap();
        let kubeconfig = self.folder.path().join(format!("{name}.kubeconfig"));
        std::fs::write(&kubeconfig, &text).unwrap();
        ProviderAccess {
            kubeconfig,
            name: name.to_owned(),
            cluster: status["workspaceCluster"].as_str().unwrap().to_owned(),
            token: file["users"][0]["user"]["token"].as_str().unwrap().to_owned(),
            account: Account::open(&text, Scope::Workspace).await,
            abroad: Account::open(&text, Scope::ControlPlane).await,
        }
    }

    /// Provisions a provider that exports an API and enters the catalogue, and waits until the hub
    /// lists it.
    pub async fn add_provider(&self, name: &str, spec: Value) -> ProviderAccess {
        let provider = self.provision(name).await;
        provider.export_api().await;
        provider.enter_catalogue(name, spec).await;
        self.listed(name).await;
        provider
    }

    /// Like [`add_provider`](Self::add_provider), for a backend whose paths are all public.
    pub async fn add_public_provider(&self, name: &str, spec: Value) -> ProviderAccess {
        let provider = self.provision(name).await;
        provider.export_api().await;
        let metadata = json!({ "name": name, "annotations": { PUBLIC_PATHS: "/" } });
        provider.create_entry(metadata, spec).await;
        self.listed(name).await;
        provider
    }

    /// Waits until the hub lists a provider, and returns its item.
    pub async fn listed(&self, name: &str) -> Value {
        let token = token("ada");
        eventually("the provider is listed", async || {
            let list = self.get("/api/providers", Some(&token)).await.json();
            list["items"].as_array()?.iter().find(|item| item["name"] == name).cloned()
        })
        .await
    }

    /// Creates the greeting `morning`, and waits for its message.
    pub async fn greet(&self, cluster: &str, group: &str, recipient: &str) -> String {
        let list = format!("/clusters/{cluster}/apis/{group}/v1alpha1/greetings");
        let greeting = json!({
            "apiVersion": format!("{group}/v1alpha1"),
            "kind": "Greeting",
            "metadata": { "name": "morning" },
            "spec": { "recipient": recipient },
        });
        self.admin.create(&list, &greeting).await;
        eventually("the controller writes a message", async || {
            self.admin.get(&format!("{list}/morning")).await?["status"]["message"]
                .as_str()
                .map(str::to_owned)
        })
        .await
    }

    pub async fn heartbeat(&self, provider: &str, token: &str, body: &str) -> Reply {
        let request = Request::post(format!("/api/providers/{provider}/heartbeat"))
            .header("authorization", format!("Bearer {token}"))
            .header("content-type", "application/json");
        self.send(request.body(body.to_owned()).unwrap()).await
    }
}

impl ProviderAccess {
    pub async fn enter_catalogue(&self, name: &str, spec: Value) {
        self.create_entry(json!({ "name": name }), spec).await;
    }

    async fn create_entry(&self, metadata: Value, spec: Value) {
        let entry = json!({
            "apiVersion": "providers.kedge.faros.sh/v1alpha1",
            "kind": "CatalogEntry",
            "metadata": metadata,
            "spec": spec,
        });
        self.account.create(ENTRIES, &entry).await;
    }

    /// Exports the kind `Greeting` in a group of the provider's own.
    pub async fn export_api(&self) {
        let group = format!("{}.example.com", self.name);
        let object = json!({ "type": "object", "x-kubernetes-preserve-unknown-fields": true });
        let schema = json!({
            "apiVersion": "apis.kcp.io/v1alpha1",
            "kind": "APIResourceSchema",
            "metadata": { "name": format!("v1.greetings.{group}") },
            "spec": {
                "group": group,
                "scope": "Cluster",
                "names": { "plural": "greetings", "singular": "greeting", "kind": "Greeting", "listKind": "GreetingList" },
                "versions": [{ "name": "v1", "served": true, "storage": true, "schema": object }],
            },
        });
        self.account.create("/apis/apis.kcp.io/v1alpha1/apiresourceschemas", &schema).await;
        let resource = json!({
            "group": group,
            "name": "greetings",
            "schema": format!("v1.greetings.{group}"),
            "storage": { "crd": {} },
        });
        let claim = json!({ "group": "", "resource": "configmaps", "verbs": ["get", "list"] });
        let export = json!({
            "apiVersion": "apis.kcp.io/v1alpha2",
            "kind": "APIExport",
            "metadata": { "name": group },
            "spec": { "resources": [resource], "permissionClaims": [claim] },
        });
        self.account.create("/apis/apis.kcp.io/v1alpha2/apiexports", &export).await;
    }
}

/// Decodes a value of a Secret.
fn decode(text: &str) -> String {
    String::from_utf8(STANDARD.decode(text).unwrap()).unwrap()
}
