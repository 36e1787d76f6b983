//! The Secret with a provider's kubeconfig, next to its Provider object.

use super::status::Obstacle;
use hub_crds::Provider;
use hub_crds::provider::ProviderStatusConditionReason as Reason;
use k8s_openapi::ByteString;
use k8s_openapi::api::core::v1::Secret;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams};
use kube::core::ObjectMeta;
use kube::{Api, ResourceExt};
use serde_json::json;
use std::collections::BTreeMap;

/// The key of the kubeconfig within the Secret.
pub(crate) const KEY: &str = "kubeconfig";
const PROVIDER: &str = "providers.kedge.faros.sh/provider";
const MANAGED_BY: &str = "providers.kedge.faros.sh/managed-by";

/// Writes the kubeconfig, and returns the name of the Secret. Secrets under former names are deleted.
pub(super) async fn write(secrets: &Api<Secret>, provider: &Provider, kubeconfig: &str) -> Result<String, Obstacle> {
    let name = secret_name(provider);
    let failed = Obstacle::at(Reason::SecretError);
    let own = list(secrets, provider).await.map_err(&failed)?;
    let data: BTreeMap<_, _> = [(KEY.to_owned(), ByteString(kubeconfig.as_bytes().to_vec()))].into();
    match own.iter().find(|secret| secret.name_any() == name) {
        Some(present) if present.data.as_ref() == Some(&data) => {}
        Some(_) => {
            let patch = Patch::Merge(json!({ "data": data }));
            secrets.patch(&name, &PatchParams::default(), &patch).await.map_err(&failed)?;
        }
        // If the name belongs to another Secret, this fails rather than changing it.
        None => {
            let labels = [(PROVIDER, provider.name_any()), (MANAGED_BY, "counterpart-hub".to_owned())];
            let labels = labels.map(|(key, value)| (key.to_owned(), value)).into();
            let metadata = ObjectMeta { name: Some(name.clone()), labels: Some(labels), ..Default::default() };
            let secret = Secret { metadata, data: Some(data), ..Default::default() };
            secrets.create(&PostParams::default(), &secret).await.map_err(&failed)?;
        }
    }
    delete(secrets, own.into_iter().filter(|secret| secret.name_any() != name)).await.map_err(&failed)?;
    Ok(name)
}

/// Deletes all Secrets of a provider.
pub(super) async fn delete_all(secrets: &Api<Secret>, provider: &Provider) -> Result<(), kube::Error> {
    delete(secrets, list(secrets, provider).await?.into_iter()).await
}

pub(crate) fn secret_name(provider: &Provider) -> String {
    let configured = provider.spec.secret_name.as_ref().filter(|name| !name.is_empty());
    configured.cloned().unwrap_or_else(|| format!("{}-kubeconfig", provider.name_any()))
}

async fn list(secrets: &Api<Secret>, provider: &Provider) -> Result<Vec<Secret>, kube::Error> {
    let selector = format!("{PROVIDER}={}", provider.name_any());
    Ok(secrets.list(&ListParams::default().labels(&selector)).await?.items)
}

async fn delete(secrets: &Api<Secret>, list: impl Iterator<Item = Secret>) -> Result<(), kube::Error> {
    for secret in list {
        counterpart_hub_protocol::if_found(secrets.delete(&secret.name_any(), &DeleteParams::default()).await)?;
    }
    Ok(())
}
