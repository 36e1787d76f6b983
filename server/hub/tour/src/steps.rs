//! The steps of the tour.

use crate::actor::Actor;
use crate::write_private;
use counterpart_hub::{connect, provider_kubeconfig};
use counterpart_process::Failure;
use counterpart_provider::{BootstrapOptions, Hub, Manifest, Provider};
use serde_json::{Value, json};
use std::path::Path;
use tokio::net::TcpListener;

pub(crate) const PROVIDER_OBJECTS: &str = "/clusters/root:kedge:system:providers";
pub(crate) const SHOP: &str = "/clusters/root:kedge:tenants:acme:shop";

pub(crate) struct Tour<'a> {
    /// An administrator of the control plane.
    pub(crate) admin: Actor,
    /// A user of the hub.
    pub(crate) ada: Actor,
    /// The address of the hub.
    pub(crate) hub: &'a str,
    pub(crate) data: &'a Path,
}

impl Tour<'_> {
    pub(crate) async fn show(&self) -> Result<(), Failure> {
        self.ada.wait_for("/api/providers", "/items").await?;
        self.add_provider().await?;
        self.start_provider().await?;
        self.add_tenant().await?;
        self.use_provider().await
    }

    async fn add_provider(&self) -> Result<(), Failure> {
        println!(
            "\n# 1. An administrator creates a Provider. The hub gives it a workspace and a kubeconfig."
        );
        let version = "admin.kedge.faros.sh/v1alpha1";
        let spec = json!({ "spec": { "displayName": "Quickstart" } });
        let provider =
            self.create(PROVIDER_OBJECTS, (version, "Provider", "quickstart"), spec).await?;
        self.admin.show(&provider, "/status/secretRef").await
    }

    async fn start_provider(&self) -> Result<(), Failure> {
        println!(
            "\n# 2. With this kubeconfig, the provider creates its API and registers in the \
             catalog.\n$ quickstart init"
        );
        let plane = connect(&self.data.join("admin.kubeconfig")).await?;
        let kubeconfig = provider_kubeconfig(&plane, "quickstart").await?.unwrap_or_default();
        let kubeconfig = write_private(self.data, "quickstart.kubeconfig", &kubeconfig)?;
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let manifest = Manifest {
            url: Some(format!("http://{}", listener.local_addr()?)),
            ..quickstart::manifest()
        };
        let provider = Provider::open(manifest, &kubeconfig).await?;
        let report = |kind: &str, name: &str| println!("{kind} {name} is up to date");
        provider.bootstrap_with(&BootstrapOptions::default(), report).await?;
        self.ada.show("/api/providers", "/items/0").await?;

        println!(
            "\n# 3. It starts serving, and sends POST /api/providers/quickstart/heartbeat every 30 \
             seconds."
        );
        let hub = self.hub.to_owned();
        println!("$ quickstart serve --hub-url {hub}");
        tokio::spawn(async move {
            let routes = quickstart::start(&provider);
            if let Err(error) = provider
                .serve_with(listener, routes, Some(Hub::new(&hub)), std::future::pending())
                .await
            {
                eprintln!("the provider stopped: {error}");
            }
        });
        let entries = "/clusters/root:kedge:providers:quickstart/apis/providers.kedge.faros.sh/v1alpha1/catalogentries";
        self.admin.show(&format!("{entries}/quickstart"), "/status/lastHeartbeat").await
    }

    async fn add_tenant(&self) -> Result<(), Failure> {
        println!(
            "\n# 4. The administrator creates the organization acme, its workspace shop, and the member Ada."
        );
        for (parent, name) in [
            ("/clusters/root:kedge:tenants", "acme"),
            ("/clusters/root:kedge:tenants:acme", "shop"),
        ] {
            let workspace = self
                .create(
                    parent,
                    ("tenancy.kcp.io/v1alpha1", "Workspace", name),
                    json!({ "spec": {} }),
                )
                .await?;
            self.admin.wait_until(&workspace, "/status/phase", |phase| phase == "Ready").await?;
        }
        let member = json!({
            "roleRef": { "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin" },
            "subjects": [{ "kind": "User", "name": "ada" }],
        });
        self.create(SHOP, ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "ada"), member)
            .await
            .map(drop)
    }

    async fn use_provider(&self) -> Result<(), Failure> {
        println!("\n# 5. Ada enables the provider, and accepts its permission claim.");
        let claims = json!({ "acceptedClaims": [{ "resource": "configmaps" }] });
        self.ada.post("/api/orgs/acme/workspaces/shop/providers/quickstart/enable", claims).await?;

        println!(
            "\n# 6. Greetings are now ordinary objects in her workspace, and the provider reconciles them."
        );
        let version = "quickstart.providers.kedge.faros.sh/v1alpha1";
        let spec = json!({ "spec": { "recipient": "Grace" } });
        let greeting = self.create(SHOP, (version, "Greeting", "morning"), spec).await?;
        self.admin.show(&greeting, "/status/message").await?;

        println!("\n# 7. Her AI assistant can use the provider's tools.");
        let servers = "/services/mcpserver/root:kedge:tenants:acme:shop/apis/kedge.faros.sh/v1alpha1/mcpservers";
        let params = json!({ "name": "quickstart__list_greetings" });
        let call = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params });
        self.ada.post(&format!("{servers}/default/mcp"), call).await
    }

    /// Creates an object in the control plane, and returns its path.
    async fn create(
        &self,
        workspace: &str,
        (version, kind, name): (&str, &str, &str),
        mut object: Value,
    ) -> Result<String, Failure> {
        object["apiVersion"] = version.into();
        object["kind"] = kind.into();
        object["metadata"]["name"] = name.into();
        let list = format!("{workspace}/apis/{version}/{}s", kind.to_lowercase());
        self.admin.post(&list, object).await?;
        Ok(format!("{list}/{name}"))
    }
}
