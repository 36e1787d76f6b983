//! Elects the replica that runs the controllers. All replicas serve requests.
//!
//! The leader renews a Lease. Another replica takes the lease when it has seen no renewal for [`LEASE_DURATION`]. It
//! measures this on its own clock and ignores the times in the object, so the clocks of the replicas need not agree.
//! Each write names the version that was read, so only one of several candidates wins.

use crate::platform::{CONTROLLERS, named};
use counterpart_hub_protocol::{ControlPlane, create_if_missing};
use k8s_openapi::api::coordination::v1::{Lease, LeaseSpec};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;
use k8s_openapi::jiff::Timestamp;
use kube::Api;
use kube::api::PostParams;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout, timeout_at};

const LEASE: &str = "counterpart-hub";
const LEASE_DURATION: Duration = Duration::from_secs(12);
/// A leader that cannot renew the lease for this long stops its work, well before another replica begins.
const RENEW_DEADLINE: Duration = Duration::from_secs(8);
/// Pause between two renewals, and between two reads by a candidate.
const INTERVAL: Duration = Duration::from_secs(2);

// A candidate notices both the last renewal and the expiry up to one interval late. Operators are promised 20 seconds.
const _: () = assert!(LEASE_DURATION.as_secs() + 2 * INTERVAL.as_secs() < 20);

/// This replica as a participant of the election.
#[derive(Debug, Clone)]
pub(crate) struct Candidate {
    leases: Api<Lease>,
    identity: String,
}

impl Candidate {
    pub(crate) fn new(plane: &ControlPlane) -> Self {
        // In a pod, the variable has its name.
        let host = std::env::var("HOSTNAME").unwrap_or_else(|_| "hub".to_owned());
        Self { leases: plane.namespaced(CONTROLLERS), identity: format!("{host}_{}", uuid::Uuid::new_v4()) }
    }

    /// Runs `work` whenever this replica leads, and drops it when the lease is lost. Never returns.
    pub(crate) async fn lead<F: Future>(&self, work: impl Fn() -> F) {
        loop {
            let acquired = self.acquire().await;
            tracing::info!(identity = self.identity, "this replica is the leader");
            tokio::select! {
                biased;
                () = self.hold(acquired) => {}
                _ = work() => {}
            }
            tracing::warn!("this replica is no longer the leader");
        }
    }

    /// Lets another replica take over without waiting for the expiry. Call it after the work has stopped.
    pub(crate) async fn resign(&self) {
        let release = async {
            let lease = self.leases.get(LEASE).await.ok().filter(|lease| self.holds(lease))?;
            self.write(lease, None).await.ok()
        };
        // If this fails, the lease expires.
        let _ = timeout(INTERVAL, release).await;
    }

    /// Waits until this replica has the lease. Returns an instant before its write.
    async fn acquire(&self) -> Instant {
        let (mut version, mut unchanged_since) = (None, Instant::now());
        loop {
            match create_if_missing(&self.leases, &Lease { metadata: named(LEASE), spec: None }).await {
                Ok(lease) => {
                    let now = Instant::now();
                    if lease.metadata.resource_version != version {
                        (version, unchanged_since) = (lease.metadata.resource_version.clone(), now);
                    }
                    let is_free = holder(&lease).is_none() || now - unchanged_since >= LEASE_DURATION;
                    if (is_free || self.holds(&lease)) && self.write(lease, Some(&self.identity)).await.is_ok() {
                        return now;
                    }
                }
                Err(error) => tracing::warn!(%error, "the lease of the leader cannot be read"),
            }
            sleep(INTERVAL).await;
        }
    }

    /// Renews the lease, and returns when it is lost.
    async fn hold(&self, mut renewed: Instant) {
        while let Ok(Some(next)) = timeout_at(renewed + RENEW_DEADLINE, self.renew()).await {
            renewed = next;
        }
    }

    /// Retries until a renewal succeeds. Returns `None` if another replica has the lease.
    async fn renew(&self) -> Option<Instant> {
        loop {
            sleep(INTERVAL).await;
            let now = Instant::now();
            let Ok(lease) = self.leases.get_opt(LEASE).await else { continue };
            if self.write(lease.filter(|lease| self.holds(lease))?, Some(&self.identity)).await.is_ok() {
                return Some(now);
            }
        }
    }

    async fn write(&self, mut lease: Lease, holder: Option<&str>) -> Result<Lease, kube::Error> {
        lease.spec = Some(LeaseSpec {
            holder_identity: holder.map(str::to_owned),
            lease_duration_seconds: LEASE_DURATION.as_secs().try_into().ok(),
            renew_time: Some(MicroTime(Timestamp::now())),
            ..LeaseSpec::default()
        });
        self.leases.replace(LEASE, &PostParams::default(), &lease).await
    }

    fn holds(&self, lease: &Lease) -> bool {
        holder(lease) == Some(&self.identity)
    }
}

fn holder(lease: &Lease) -> Option<&str> {
    lease.spec.as_ref()?.holder_identity.as_deref().filter(|holder| !holder.is_empty())
}
