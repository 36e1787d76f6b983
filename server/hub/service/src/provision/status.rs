//! The status of a Provider object.

use super::{Provisioner, secret};
use crate::platform::PROVIDERS;
use counterpart_hub_protocol::error_text;
use hub_crds::Provider;
use hub_crds::provider::{Condition, ConditionStatus, ConditionType, ProviderStatus, Reason};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use k8s_openapi::jiff::Timestamp;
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
        move |error| Self::new(reason.clone(), error_text(&error))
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
        let status = status(provider, outcome, Time(Timestamp::now()));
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
pub(super) fn time_with(provider: &Provider, status: &ConditionStatus) -> Duration {
    let condition = present_condition(provider).filter(|condition| condition.status == *status);
    let seconds = condition
        .map_or(0, |it| Timestamp::now().as_second() - it.last_transition_time.0.as_second());
    Duration::from_secs(seconds.try_into().unwrap_or_default())
}

fn present_condition(provider: &Provider) -> Option<&Condition> {
    provider.status.as_ref()?.conditions.as_ref()?.first()
}

/// The new status. Times only change together with something else.
///
/// It's an edited copy of the old one. Otherwise, a field that this release doesn't know would look
/// like a change, and be followed by another write forever.
fn status(
    provider: &Provider,
    outcome: Result<Provisioned, Obstacle>,
    now: Time,
) -> ProviderStatus {
    let is_ready = obstacle(&outcome).is_none();
    let mut status = provider.status.clone().unwrap_or_default();
    status.workspace_path = Some(format!("{PROVIDERS}:{}", provider.name_any()));
    status.conditions = Some(vec![condition(provider, obstacle(&outcome), now.clone())]);
    if let Ok(Provisioned { cluster, secret, .. }) = outcome {
        status.workspace_cluster = Some(cluster);
        let reference = status.secret_ref.get_or_insert_default();
        reference.namespace = Some("default".to_owned());
        reference.name = secret;
        reference.key = Some(secret::KEY.to_owned());
    }

    if is_ready && provider.status.as_ref() != Some(&status) {
        status.last_provisioned = Some(now);
    }
    status
}

fn condition(provider: &Provider, obstacle: Option<&Obstacle>, now: Time) -> Condition {
    let (status, reason, message) = match obstacle {
        None => (ConditionStatus::True, Reason::Provisioned, "workspace and kubeconfig exist"),
        Some(Obstacle { reason, message }) => (ConditionStatus::False, reason.clone(), &**message),
    };
    let old = present_condition(provider).filter(|old| old.status == status);
    let fresh = || Condition { last_transition_time: now, ..Condition::default() };
    let base = old.map_or_else(fresh, Clone::clone);
    Condition {
        r#type: ConditionType::Ready,
        status,
        reason,
        message: message.to_owned(),
        observed_generation: provider.metadata.generation,
        ..base
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_status_from_another_release_is_not_rewritten() {
        let time = "2027-01-05T08:00:00.123456789Z";
        let provider = json!({
            "metadata": { "name": "shop" },
            "spec": {},
            "status": {
                "workspacePath": "root:kedge:providers:shop",
                "workspaceCluster": "1",
                "secretRef": { "namespace": "default", "name": "a", "key": "kubeconfig", "uid": "" },
                "lastProvisioned": time,
                "conditions": [{
                    "type": "Ready", "status": "True", "reason": "Provisioned",
                    "message": "workspace and kubeconfig exist", "lastTransitionTime": time,
                }],
                "shard": "root",
            },
        });
        let provider: Provider = serde_json::from_value(provider).unwrap();
        let outcome = Provisioned { cluster: "1".into(), secret: "a".into(), undelivered: None };
        assert_eq!(Some(status(&provider, Ok(outcome), Time(Timestamp::now()))), provider.status);
    }
}
