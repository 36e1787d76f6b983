//! Provisions a workspace and a kubeconfig for each Provider object, and delivers the kubeconfig to
//! its pods.
//!
//! Every step first looks at what exists, so a reconciliation can be interrupted after any request
//! and repeated. If nothing is missing, it changes nothing.

mod account;
mod controller;
mod kubeconfig;
mod secret;
mod status;
mod teardown;
mod token_export;
mod usage;

pub(crate) use self::account::TOKEN_SECRET;
pub(crate) use self::kubeconfig::{authority_data, public_authority};

use self::account::Account;
use self::controller::WatchedTokens;
use self::kubeconfig::HubAddress;
use self::secret::Namespace;
use self::status::{Obstacle, Provisioned};
use crate::Settings;
use crate::monitor::Watches;
use crate::platform::{PROVIDER_OBJECTS, PROVIDER_TYPE, PROVIDERS, ROOT, connect};
use counterpart_hub_protocol::kinds::{Workspace, WorkspaceSpec, WorkspaceTypeReference};
use counterpart_hub_protocol::{ControlPlane, create_if_missing, if_found};
use counterpart_process::Failure;
use hub::types::ProviderName;
use hub_crds::Provider;
use hub_crds::provider::{ConditionStatus, Reason};
use k8s_openapi::api::core::v1::Secret;
use kube::api::{Patch, PatchParams};
use kube::runtime::controller::Action;
use kube::{Api, ResourceExt};
use serde_json::json;
use std::time::Duration;

const FINALIZER: &str = "admin.kedge.faros.sh/cleanup";
/// Pause before the next look at something that the control plane is working on.
const PROGRESS: Duration = Duration::from_secs(1);
const RETRY: Duration = Duration::from_secs(5);
const LONGEST_RETRY: Duration = Duration::from_mins(1);
/// How often everything is checked, in case a part that no watch covers has been deleted.
const REPAIR: Duration = Duration::from_mins(10);
const INVALID_NAME: &str = "the name cannot be that of a workspace: use up to 63 lower-case \
                            letters, digits and `-`, with a letter or a digit at both ends; \
                            delete this Provider and create another one";

/// The kubeconfig of a provider; `None` if it has not been created, or if its token is revoked and
/// not replaced yet.
pub async fn provider_kubeconfig(
    plane: &ControlPlane,
    name: &str,
) -> Result<Option<String>, kube::Error> {
    let provider = plane.objects::<Provider>(PROVIDER_OBJECTS).get_opt(name).await?;
    let Some(status) = provider.and_then(|provider| provider.status) else { return Ok(None) };
    let (Some(reference), Some(cluster)) = (status.secret_ref, status.workspace_cluster) else {
        return Ok(None);
    };
    let secret = plane.namespaced::<Secret>(PROVIDER_OBJECTS).get_opt(&reference.name).await?;
    let Some(text) = secret.as_ref().and_then(secret::kubeconfig_in) else { return Ok(None) };
    let token = Account { plane, cluster: &cluster }.present_token().await?;
    Ok(token.filter(|token| kubeconfig::has_token(text, &token.text)).map(|_| text.to_owned()))
}

/// Reconciles Provider objects.
#[derive(Clone)]
pub struct Provisioner {
    plane: ControlPlane,
    /// The URL of the control plane in kubeconfigs, unless an object has its own.
    server_url: String,
    /// Takes the place of `server_url`.
    hub: Option<HubAddress>,
    /// Has the Secrets that the status of a Provider refers to.
    originals: Namespace,
    /// Has copies of them for the pods of providers.
    pods: Option<Namespace>,
    watched_tokens: WatchedTokens,
    watches: Watches,
}

impl Provisioner {
    pub fn new(plane: ControlPlane, server_url: Option<String>) -> Self {
        let server_url = server_url.unwrap_or_else(|| plane.url().to_owned());
        let description = format!("the workspace `{PROVIDER_OBJECTS}`");
        let originals = Namespace { secrets: plane.namespaced(PROVIDER_OBJECTS), description };
        Self {
            plane,
            server_url,
            hub: None,
            originals,
            pods: None,
            watched_tokens: WatchedTokens::default(),
            watches: Watches::default(),
        }
    }

    /// Counts its broken watches in these metrics.
    pub(crate) fn with_watches(self, watches: Watches) -> Self {
        Self { watches, ..self }
    }

    /// Applies [`Settings::kubeconfigs_through_hub`] and [`Settings::pod_namespace`]. This makes no
    /// request.
    pub async fn with_settings(mut self, settings: &Settings) -> Result<Self, Failure> {
        self.hub =
            settings.kubeconfigs_through_hub.then(|| HubAddress::new(settings)).transpose()?;
        let Some(namespace) = &settings.pod_namespace else { return Ok(self) };
        let cluster = match &settings.pod_kubeconfig {
            Some(file) => connect(file).await?,
            None => ControlPlane::new(kube::Config::incluster().map_err(|error| {
                Failure::new(format!(
                    "COUNTERPART_POD_NAMESPACE needs the service account of a pod, or \
                     COUNTERPART_POD_KUBECONFIG (--pod-kubeconfig): {error}"
                ))
            })?)?,
        };
        let description = format!("the namespace `{namespace}` of the pods' cluster");
        Ok(Self {
            pods: Some(Namespace {
                secrets: Api::namespaced(cluster.client(), namespace),
                description,
            }),
            ..self
        })
    }

    /// Takes an object one step further. The result tells when to look at it again.
    pub async fn reconcile(&self, provider: &Provider) -> Result<Action, kube::Error> {
        let has_finalizer = provider.finalizers().iter().any(|name| name == FINALIZER);
        match (provider.metadata.deletion_timestamp.is_some(), has_finalizer) {
            (true, false) => Ok(Action::await_change()),
            (true, true) => self.tear_down(provider).await,
            // A name cannot change, so there is nothing to try again.
            (false, _) if ProviderName::new(provider.name_any()).is_err() => {
                self.report(provider, Err(Obstacle::new(Reason::WorkspaceError, INVALID_NAME)))
                    .await?;
                Ok(Action::await_change())
            }
            // Nothing is created before it is certain that it will be deleted. The change leads to
            // the next call.
            (false, false) => {
                let finalizers =
                    provider.finalizers().iter().cloned().chain([FINALIZER.to_owned()]).collect();
                self.set_finalizers(provider, finalizers).await?;
                Ok(Action::await_change())
            }
            (false, true) => {
                let outcome = self.provision(provider).await;
                let pause = self.pause_after(provider, &outcome);
                self.report(provider, outcome).await?;
                Ok(Action::requeue(pause))
            }
        }
    }

    async fn provision(&self, provider: &Provider) -> Result<Provisioned, Obstacle> {
        let cluster = self.workspace(provider).await?;
        token_export::bind(&self.plane, &cluster)
            .await
            .map_err(Obstacle::at(Reason::WorkspaceError))?;
        let account = Account { plane: &self.plane, cluster: &cluster };
        let token = account.provide_token().await?;
        let (server, authority) = match (&provider.spec.server_url_override, &self.hub) {
            (None, Some(hub)) => (&hub.url, hub.authority.clone()),
            (own, _) => (
                own.as_ref().unwrap_or(&self.server_url),
                self.plane.present_certificate_authority(),
            ),
        };
        let server = format!("{}/clusters/{cluster}", server.trim_end_matches('/'));
        let kubeconfig = kubeconfig::text(&server, authority.as_deref(), &token.text);

        let originals = self.originals.secrets_of(provider).await?;
        if originals.kubeconfig().is_some_and(|former| !kubeconfig::has_token(former, &token.text))
        {
            // The condition changes first, so that it records the replacement even if the hub ends
            // halfway.
            if status::is_ready(provider) {
                return Err(Obstacle::waiting(
                    "the token has changed, and the kubeconfig is being replaced",
                ));
            }
            account.require_accepted(&token).await?;
        }
        originals.write(&kubeconfig).await?;
        let undelivered = match &self.pods {
            Some(pods) => pods.write(provider, &kubeconfig).await.err(),
            None => None,
        };
        Ok(Provisioned { cluster, secret: secret::secret_name(provider), undelivered })
    }

    fn pause_after(
        &self,
        provider: &Provider,
        outcome: &Result<Provisioned, Obstacle>,
    ) -> Duration {
        let is_watched =
            |provisioned: &Provisioned| self.watched_tokens.lock().contains(&provisioned.cluster);
        match status::obstacle(outcome) {
            Some(obstacle) if obstacle.reason == Reason::Provisioning => PROGRESS,
            Some(_) => pause_after_failure(provider),
            None if outcome.as_ref().is_ok_and(is_watched) => REPAIR,
            // kcp takes a moment to show a new token to the watch. If it never does, these pauses
            // double.
            None => status::time_with(provider, &ConditionStatus::True).clamp(RETRY, REPAIR),
        }
    }

    /// Returns the id of the provider's logical cluster.
    async fn workspace(&self, provider: &Provider) -> Result<String, Obstacle> {
        let r#type =
            WorkspaceTypeReference { name: PROVIDER_TYPE.to_owned(), path: Some(ROOT.to_owned()) };
        let spec = WorkspaceSpec { r#type: Some(r#type), cluster: None };
        let workspace =
            create_if_missing(&self.workspaces(), &Workspace::new(provider.name_any(), spec)).await;
        let workspace = workspace.map_err(Obstacle::at(Reason::WorkspaceError))?;
        if workspace.metadata.deletion_timestamp.is_some() {
            return Err(Obstacle::waiting("an earlier workspace of this name is being deleted"));
        }
        let cluster = workspace.ready_cluster().map(str::to_owned);
        cluster.ok_or_else(|| Obstacle::waiting("the workspace is being created"))
    }

    /// Fails if the object has changed in the meantime, because other programs have finalizers too.
    async fn set_finalizers(
        &self,
        provider: &Provider,
        finalizers: Vec<String>,
    ) -> Result<(), kube::Error> {
        let metadata =
            json!({ "finalizers": finalizers, "resourceVersion": provider.resource_version() });
        let patch = Patch::Merge(json!({ "metadata": metadata }));
        if_found(self.objects().patch(&provider.name_any(), &PatchParams::default(), &patch).await)
            .map(drop)
    }

    fn objects(&self) -> Api<Provider> {
        self.plane.objects(PROVIDER_OBJECTS)
    }

    fn workspaces(&self) -> Api<Workspace> {
        self.plane.objects(PROVIDERS)
    }
}

/// Grows with the duration of a failure, since it may concern all providers at once.
fn pause_after_failure(provider: &Provider) -> Duration {
    (status::time_with(provider, &ConditionStatus::False) / 10).clamp(RETRY, LONGEST_RETRY)
}
