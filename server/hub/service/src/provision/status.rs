//! The status of a Provider object.

use super::{Provisioner, secret};
use crate::platform::PROVIDERS;
use counterpart::DateTime;
use counterpart_hub_protocol::error_text;
use hub_crds::Provider;
use hub_crds::provider::{
    ProviderStatus, ProviderStatusCondition as Condition, ProviderStatusConditionReason as Reason,
    ProviderStatusConditionStatus as ConditionStatus, ProviderStatusSecretRef,
};
use kube::ResourceExt;
use kube::api::{Patch, PatchParams};
use serde_json::json;
use std::time::Duration;

/// Everything that a provider needs in the control plane exists.
#[derive(Debug)]
pub(super) struct Provisioned {
    pub(super) cluster: String,
    /// The name of the Secret with the kubeconfig.
    pub(super) secret: String,
    /// Why the Secret has no copy in the cluster of the pods. An operator can still fetch the
    /// kubeconfig.
    pub(super) undelivered: Option<Obstacle>,
}

/// The reason why a provider is not provisioned, or not deleted.
#[derive(Debug)]
pub(super) struct Obstacle {
    pub(super) reason: Reason,
    pub(super) message: String,
}

impl Obstacle {
    pub(super) fn new(reason: Reason, message: impl Into<String>) -> Self {
        Self { reason, message: message.into() }
    }

    /// The control plane is working on it.
    pub(super) fn waiting(message: &str) -> Self {
        Self::new(Reason::Provisioning, message)
    }

    /// A step has failed.
    pub(super) fn at(reason: Reason) -> impl Fn(kube::Error) -> Self {
        move |error| Self::new(reason, error_text(&error))
    }

    pub(super) fn with_advice(self, advice: &str) -> Self {
        Self::new(self.reason, format!("{}; {advice}", self.message))
    }
}

impl Provisioner {
    /// Writes the status, unless it is the same.
    pub(super) async fn report(
        &self,
        provider: &Provider,
        outcome: Result<Provisioned, Obstacle>,
    ) -> Result<(), kube::Error> {
        let status = status(provider, outcome, DateTime::now());
        if provider.status.as_ref() == Some(&status) {
            return Ok(());
        }
        let patch = Patch::Merge(json!({ "status": status }));
        self.objects()
            .patch_status(&provider.name_any(), &PatchParams::default(), &patch)
            .await
            .map(drop)
    }
}

/// What keeps a provider from being ready.
pub(super) fn obstacle(outcome: &Result<Provisioned, Obstacle>) -> Option<&Obstacle> {
    outcome.as_ref().map_or_else(Some, |provisioned| provisioned.undelivered.as_ref())
}

pub(super) fn is_ready(provider: &Provider) -> bool {
    present_condition(provider).is_some_and(|condition| condition.status == ConditionStatus::True)
}

/// For how long the condition has had this status; zero if it has another one.
pub(super) fn time_with(provider: &Provider, status: ConditionStatus) -> Duration {
    let condition = present_condition(provider).filter(|condition| condition.status == status);
    let seconds = condition
        .map_or(0, |it| DateTime::now().unix_seconds() - it.last_transition_time.unix_seconds());
    Duration::from_secs(seconds.try_into().unwrap_or_default())
}

fn present_condition(provider: &Provider) -> Option<&Condition> {
    provider.status.as_ref()?.conditions.as_ref()?.first()
}

/// The new status. Times only change together with something else.
fn status(
    provider: &Provider,
    outcome: Result<Provisioned, Obstacle>,
    now: DateTime,
) -> ProviderStatus {
    let old = provider.status.clone();
    let condition = condition(provider, obstacle(&outcome), now.clone());
    let (cluster, secret_ref) = match outcome {
        Ok(Provisioned { cluster, secret, .. }) => {
            let namespace = Some("default".to_owned());
            let key = Some(secret::KEY.to_owned());
            (Some(cluster), Some(ProviderStatusSecretRef { namespace, name: secret, key }))
        }
        Err(_) => old.clone().map_or((None, None), |old| (old.workspace_cluster, old.secret_ref)),
    };
    let status = ProviderStatus {
        workspace_path: Some(format!("{PROVIDERS}:{}", provider.name_any())),
        workspace_cluster: cluster,
        secret_ref,
        last_provisioned: old.as_ref().and_then(|old| old.last_provisioned.clone()),
        conditions: Some(vec![condition]),
    };
    let is_ready = status
        .conditions
        .iter()
        .flatten()
        .all(|condition| condition.status == ConditionStatus::True);
    if is_ready && old.as_ref() != Some(&status) {
        return ProviderStatus { last_provisioned: Some(now), ..status };
    }
    status
}

fn condition(provider: &Provider, obstacle: Option<&Obstacle>, now: DateTime) -> Condition {
    let (status, reason, message) = match obstacle {
        None => (
            ConditionStatus::True,
            Reason::Provisioned,
            "workspace and kubeconfig exist".to_owned(),
        ),
        Some(Obstacle { reason, message }) => (ConditionStatus::False, *reason, message.clone()),
    };
    let old = present_condition(provider).filter(|old| old.status == status);
    Condition {
        status,
        reason,
        message,
        last_transition_time: old.map_or(now, |old| old.last_transition_time.clone()),
        observed_generation: provider
            .metadata
            .generation
            .and_then(|generation| generation.try_into().ok()),
    }
}
