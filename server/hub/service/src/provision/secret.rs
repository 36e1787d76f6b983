//! The Secrets with a provider's kubeconfig: one next to its Provider object, and a copy in the
//! cluster of its pods.

use super::status::Obstacle;
use counterpart_hub_protocol::{error_text, if_found};
use hub_crds::Provider;
use hub_crds::provider::Reason;
use k8s_openapi::ByteString;
use k8s_openapi::api::core::v1::Secret;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams};
use kube::core::ObjectMeta;
use kube::{Api, ResourceExt};
use serde_json::json;
use std::collections::BTreeMap;

/// The key of the kubeconfig within the Secret.
pub(super) const KEY: &str = "kubeconfig";
/// The label with the name of the provider.
pub(super) const PROVIDER: &str = "providers.kedge.faros.sh/provider";
const MANAGED_BY: &str = "providers.kedge.faros.sh/managed-by";
const HUB: &str = "counterpart-hub";
const MAX_LABEL_LENGTH: usize = 63;

/// A namespace in which the hub keeps kubeconfigs. Only Secrets with both of its labels are changed
/// or deleted.
#[derive(Clone)]
pub(super) struct Namespace {
    pub(super) secrets: Api<Secret>,
    /// Names it in messages.
    pub(super) description: String,
}

/// The Secrets that one provider has in a namespace.
pub(super) struct OwnSecrets<'a> {
    namespace: &'a Namespace,
    provider: &'a Provider,
    present: Vec<Secret>,
}

impl Namespace {
    pub(super) async fn secrets_of<'a>(
        &'a self,
        provider: &'a Provider,
    ) -> Result<OwnSecrets<'a>, Obstacle> {
        let name = provider.name_any();
        let mut present = Vec::new();
        // No Secret has a longer label, and the selector would be rejected.
        if name.len() <= MAX_LABEL_LENGTH {
            let own = ListParams::default().labels(&format!("{},{PROVIDER}={name}", selector()));
            present = self
                .secrets
                .list(&own)
                .await
                .map_err(|error| self.failure("list the Secrets", &error))?
                .items;
        }
        Ok(OwnSecrets { namespace: self, provider, present })
    }

    /// Writes the kubeconfig of a provider.
    pub(super) async fn write(
        &self,
        provider: &Provider,
        kubeconfig: &str,
    ) -> Result<(), Obstacle> {
        self.secrets_of(provider).await?.write(kubeconfig).await
    }

    pub(super) async fn delete_all(&self, provider: &Provider) -> Result<(), Obstacle> {
        self.secrets_of(provider).await?.delete_except(None).await
    }

    fn failure(&self, step: &str, error: &kube::Error) -> Obstacle {
        Obstacle::new(
            Reason::SecretError,
            format!("cannot {step} in {}: {}", self.description, error_text(error)),
        )
    }
}

impl OwnSecrets<'_> {
    /// The content of the Secret with the present name.
    pub(super) fn kubeconfig(&self) -> Option<&str> {
        kubeconfig_in(self.current()?)
    }

    /// Writes the kubeconfig, and deletes the Secrets under former names.
    pub(super) async fn write(&self, kubeconfig: &str) -> Result<(), Obstacle> {
        let name = secret_name(self.provider);
        let secrets = &self.namespace.secrets;
        let data: BTreeMap<_, _> =
            [(KEY.to_owned(), ByteString(kubeconfig.as_bytes().to_vec()))].into();
        let written = if self.kubeconfig() == Some(kubeconfig) {
            Ok(())
        } else if self.current().is_some() {
            secrets
                .patch(&name, &PatchParams::default(), &Patch::Merge(json!({ "data": data })))
                .await
                .map(drop)
        } else {
            let labels = [(PROVIDER, self.provider.name_any()), (MANAGED_BY, HUB.to_owned())];
            let labels = labels.map(|(key, value)| (key.to_owned(), value)).into();
            let metadata =
                ObjectMeta { name: Some(name.clone()), labels: Some(labels), ..Default::default() };
            let secret = Secret { metadata, data: Some(data), ..Default::default() };
            secrets.create(&PostParams::default(), &secret).await.map(drop)
        };
        match written {
            Ok(()) => self.delete_except(Some(&name)).await,
            Err(kube::Error::Api(status)) if status.is_already_exists() => {
                let place = &self.namespace.description;
                let message = format!(
                    "{place} has a Secret `{name}` that the hub has not created for this \
                     provider; delete it, or set `spec.secretName` to another name"
                );
                Err(Obstacle::new(Reason::SecretError, message))
            }
            Err(error) => {
                Err(self.namespace.failure(&format!("write the Secret `{name}`"), &error))
            }
        }
    }

    fn current(&self) -> Option<&Secret> {
        let name = secret_name(self.provider);
        self.present.iter().find(|secret| secret.name_any() == name)
    }

    async fn delete_except(&self, kept: Option<&str>) -> Result<(), Obstacle> {
        for name in self.present.iter().map(ResourceExt::name_any) {
            if kept != Some(&name) {
                let deleted =
                    if_found(self.namespace.secrets.delete(&name, &DeleteParams::default()).await);
                deleted.map_err(|error| {
                    self.namespace.failure(&format!("delete the Secret `{name}`"), &error)
                })?;
            }
        }
        Ok(())
    }
}

/// Selects the Secrets of all providers by their labels.
pub(super) fn selector() -> String {
    format!("{MANAGED_BY}={HUB}")
}

pub(super) fn secret_name(provider: &Provider) -> String {
    let configured = provider.spec.secret_name.as_ref().filter(|name| !name.is_empty());
    configured.cloned().unwrap_or_else(|| format!("{}-kubeconfig", provider.name_any()))
}

pub(super) fn kubeconfig_in(secret: &Secret) -> Option<&str> {
    str::from_utf8(&secret.data.as_ref()?.get(KEY)?.0).ok()
}
