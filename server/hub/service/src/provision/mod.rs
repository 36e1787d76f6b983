//! Provisions a workspace and a kubeconfig for each Provider object.
//!
//! Every step first looks at what exists, so a reconciliation can be interrupted after any request and repeated. If
//! nothing is missing, it changes nothing.

mod account;
mod kubeconfig;
mod secret;
mod status;
mod teardown;
mod usage;

pub(crate) use self::account::TOKEN_SECRET;

use self::status::Obstacle;
use crate::platform::{PROVIDER_OBJECTS, PROVIDER_TYPE, PROVIDERS, ROOT};
use counterpart_hub_protocol::kinds::{Workspace, WorkspaceSpec, WorkspaceTypeReference};
use counterpart_hub_protocol::{ControlPlane, create_if_missing};
use futures::StreamExt;
use hub_crds::Provider;
use hub_crds::provider::ProviderStatusConditionReason as Reason;
use k8s_openapi::api::core::v1::Secret;
use kube::api::{Patch, PatchParams};
use kube::runtime::controller::{Action, Config};
use kube::runtime::{Controller, watcher};
use kube::{Api, ResourceExt};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;

const FINALIZER: &str = "admin.kedge.faros.sh/cleanup";
/// Pause before the next look at something that the control plane is working on.
const PROGRESS: Duration = Duration::from_secs(1);
const RETRY: Duration = Duration::from_secs(5);
/// How often everything is checked, in case a part of it has been deleted.
const REPAIR: Duration = Duration::from_mins(10);
/// Providers that are reconciled at the same time. A new leader reconciles all, which must not flood the control plane.
const CONCURRENCY: u16 = 16;

/// The kubeconfig of a provider; `None` if it has not been created.
pub async fn provider_kubeconfig(plane: &ControlPlane, name: &str) -> Result<Option<String>, kube::Error> {
    let provider = plane.objects::<Provider>(PROVIDER_OBJECTS).get_opt(name).await?;
    let secret = provider.and_then(|provider| provider.status).and_then(|status| status.secret_ref);
    let Some(reference) = secret else { return Ok(None) };
    let secret = plane.namespaced::<Secret>(PROVIDER_OBJECTS).get_opt(&reference.name).await?;
    let text = secret.and_then(|secret| secret.data?.remove(secret::KEY));
    Ok(text.and_then(|text| String::from_utf8(text.0).ok()))
}

/// Reconciles Provider objects.
#[derive(Clone)]
pub struct Provisioner {
    plane: ControlPlane,
    /// The URL of the control plane in kubeconfigs, unless an object has its own.
    server_url: String,
}

impl Provisioner {
    pub fn new(plane: ControlPlane, server_url: Option<String>) -> Self {
        let server_url = server_url.unwrap_or_else(|| plane.url().to_owned());
        Self { plane, server_url }
    }

    pub(crate) async fn with_options(self, _: &crate::Options) -> Result<Self, counterpart_process::Failure> {
        Ok(self)
    }

    /// Reconciles all objects whenever they change. Runs until the future is dropped.
    pub(crate) async fn run(self) {
        let controller = Controller::new(self.objects(), watcher::Config::default())
            .with_config(Config::default().concurrency(CONCURRENCY));
        let reconciled = controller.run(
            |provider, provisioner| async move { provisioner.reconcile(&provider).await },
            |_, _, _| Action::requeue(RETRY),
            Arc::new(self),
        );
        reconciled
            .for_each(|result| async {
                if let Err(error) = result {
                    tracing::warn!(error = &error as &dyn std::error::Error, "a provider is not reconciled yet");
                }
            })
            .await;
    }

    /// Takes an object one step further. The result tells when to look at it again.
    pub async fn reconcile(&self, provider: &Provider) -> Result<Action, kube::Error> {
        let has_finalizer = provider.finalizers().iter().any(|name| name == FINALIZER);
        match (provider.metadata.deletion_timestamp.is_some(), has_finalizer) {
            (true, false) => Ok(Action::await_change()),
            (true, true) => self.tear_down(provider).await,
            // Nothing is created before it is certain that it will be deleted. The change leads to the next call.
            (false, false) => {
                let finalizers = provider.finalizers().iter().cloned().chain([FINALIZER.to_owned()]).collect();
                self.set_finalizers(provider, finalizers).await?;
                Ok(Action::await_change())
            }
            (false, true) => {
                let outcome = self.provision(provider).await;
                let next = match &outcome {
                    Ok(_) => REPAIR,
                    Err(obstacle) if obstacle.reason == Reason::Provisioning => PROGRESS,
                    Err(_) => RETRY,
                };
                self.report(provider, outcome).await?;
                Ok(Action::requeue(next))
            }
        }
    }

    async fn provision(&self, provider: &Provider) -> Result<status::Provisioned, Obstacle> {
        let cluster = self.workspace(provider).await?;
        let token = account::provider_token(&self.plane, &cluster).await?;
        let server = provider.spec.server_url_override.clone().unwrap_or_else(|| self.server_url.clone());
        let server = format!("{}/clusters/{cluster}", server.trim_end_matches('/'));
        let kubeconfig = kubeconfig::text(&server, self.plane.certificate_authority(), &token);
        let secret = secret::write(&self.secrets(), provider, &kubeconfig).await?;
        Ok(status::Provisioned { cluster, secret })
    }

    /// Returns the id of the provider's logical cluster.
    async fn workspace(&self, provider: &Provider) -> Result<String, Obstacle> {
        let r#type = WorkspaceTypeReference { name: PROVIDER_TYPE.to_owned(), path: Some(ROOT.to_owned()) };
        let spec = WorkspaceSpec { r#type: Some(r#type), cluster: None };
        let workspace = create_if_missing(&self.workspaces(), &Workspace::new(provider.name_any(), spec)).await;
        let workspace = workspace.map_err(Obstacle::at(Reason::WorkspaceError))?;
        if workspace.metadata.deletion_timestamp.is_some() {
            return Err(Obstacle::waiting("an earlier workspace of this name is being deleted"));
        }
        let cluster = workspace.ready_cluster().map(str::to_owned);
        cluster.ok_or_else(|| Obstacle::waiting("the workspace is being created"))
    }

    /// Fails if the object has changed in the meantime, because other programs have finalizers too.
    async fn set_finalizers(&self, provider: &Provider, finalizers: Vec<String>) -> Result<(), kube::Error> {
        let metadata = json!({ "finalizers": finalizers, "resourceVersion": provider.resource_version() });
        let patch = Patch::Merge(json!({ "metadata": metadata }));
        self.objects().patch(&provider.name_any(), &PatchParams::default(), &patch).await.map(drop)
    }

    fn objects(&self) -> Api<Provider> {
        self.plane.objects(PROVIDER_OBJECTS)
    }
    fn workspaces(&self) -> Api<Workspace> {
        self.plane.objects(PROVIDERS)
    }
    fn secrets(&self) -> Api<Secret> {
        self.plane.namespaced(PROVIDER_OBJECTS)
    }
}
