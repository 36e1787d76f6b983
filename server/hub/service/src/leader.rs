//! Elects the replica that runs the controllers. All replicas serve requests.
//!
//! The leader renews a Lease. Another replica takes the lease when it has seen no renewal for
//! [`LEASE_DURATION`]. It measures this on its own clock and ignores the times in the object, so
//! the clocks of the replicas need not agree. Each write names the version that was read, so only
//! one of several candidates wins.

use crate::platform::{CONTROLLERS, named};
use counterpart_hub_protocol::{ControlPlane, create_if_missing, error_text, is_unavailable};
use k8s_openapi::api::coordination::v1::{Lease, LeaseSpec};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;
use k8s_openapi::jiff::Timestamp;
use kube::Api;
use kube::api::PostParams;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout, timeout_at};

const LEASE: &str = "counterpart-hub";
const LEASE_DURATION: Duration = Duration::from_secs(12);
/// A leader that cannot renew the lease for this long stops its work, well before another replica
/// begins.
const RENEW_DEADLINE: Duration = Duration::from_secs(8);
/// Pause between two renewals, and between two reads by a candidate.
const INTERVAL: Duration = Duration::from_secs(2);
/// A replica that stops waits this long for the control plane. After that, its lease expires.
const RESIGN_TIMEOUT: Duration = Duration::from_secs(8);

// A candidate notices both the last renewal and the expiry up to one interval late. Operators are
// promised 20 seconds.
const _: () = assert!(LEASE_DURATION.as_secs() + 2 * INTERVAL.as_secs() < 20);

/// This replica as a participant of the election.
#[derive(Debug, Clone)]
pub(crate) struct Candidate {
    leases: Api<Lease>,
    identity: String,
    is_leader: Arc<AtomicBool>,
}

impl Candidate {
    pub(crate) fn new(plane: &ControlPlane) -> Self {
        // In a pod, the variable has its name.
        let host = std::env::var("HOSTNAME").unwrap_or_else(|_| "hub".to_owned());
        let identity = format!("{host}_{}", uuid::Uuid::new_v4());
        Self { leases: plane.namespaced(CONTROLLERS), identity, is_leader: Arc::default() }
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.is_leader.load(Ordering::Relaxed)
    }

    pub(crate) async fn read_lease(&self) -> Result<Lease, kube::Error> {
        self.leases.get(LEASE).await
    }

    /// Runs `work` whenever this replica leads, and drops it when the lease is lost. Never returns.
    pub(crate) async fn lead<F: Future>(&self, work: impl Fn() -> F) {
        loop {
            let acquired = self.acquire().await;
            tracing::info!(identity = self.identity, "this replica is the leader");
            self.is_leader.store(true, Ordering::Relaxed);
            tokio::select! {
                biased;
                () = self.hold(acquired) => {}
                _ = work() => {}
            }
            self.is_leader.store(false, Ordering::Relaxed);
            tracing::warn!("this replica is no longer the leader");
        }
    }

    /// Lets another replica take over without waiting for the expiry. Call it after the work has
    /// stopped.
    pub(crate) async fn resign(&self) {
        let _ = timeout(RESIGN_TIMEOUT, self.release()).await;
    }

    async fn release(&self) -> Result<(), kube::Error> {
        loop {
            let lease = self.read_lease().await?;
            if !self.holds(&lease) {
                return Ok(());
            }
            match self.write(lease, None).await {
                // A renewal that was interrupted can still arrive after the read.
                Err(kube::Error::Api(status)) if status.code == 409 => {}
                written => return written.map(drop),
            }
        }
    }

    /// Waits until this replica has the lease. Returns an instant before its write.
    async fn acquire(&self) -> Instant {
        let mut version = None;
        let mut unchanged_since = Instant::now();
        loop {
            match create_if_missing(&self.leases, &Lease { metadata: named(LEASE), spec: None })
                .await
            {
                Ok(lease) => {
                    let now = Instant::now();
                    if lease.metadata.resource_version != version {
                        (version, unchanged_since) = (lease.metadata.resource_version.clone(), now);
                    }
                    let is_free =
                        holder(&lease).is_none() || now - unchanged_since >= LEASE_DURATION;
                    if (is_free || self.holds(&lease))
                        && self.write(lease, Some(&self.identity)).await.is_ok()
                    {
                        return now;
                    }
                }
                // The monitor logs outages.
                Err(error) if is_unavailable(&error) => {}
                Err(error) => tracing::warn!(
                    error = error_text(&error),
                    "the lease of the leader cannot be read"
                ),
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
            if self
                .write(lease.filter(|lease| self.holds(lease))?, Some(&self.identity))
                .await
                .is_ok()
            {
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

#[cfg(test)]
mod tests {
    use super::*;
    use http::{Method, StatusCode};
    use serde_json::json;
    use std::sync::Mutex;

    #[tokio::test]
    async fn the_lease_is_released_although_a_late_renewal_changes_it() {
        let writes = Arc::new(Mutex::new(Vec::new()));
        let recorded = writes.clone();
        let control_plane = axum::Router::new().fallback(move |method: Method, body: String| {
            let mut writes = recorded.lock().unwrap();
            writes.extend(
                (method == Method::PUT).then(|| serde_json::from_str::<Lease>(&body).unwrap()),
            );
            let metadata = json!({ "name": LEASE, "resourceVersion": writes.len().to_string() });
            let lease = json!({ "metadata": metadata, "spec": { "holderIdentity": "own" } });
            std::future::ready(match (method == Method::PUT, writes.len()) {
                (true, 1) => (StatusCode::CONFLICT, "the object has been modified".to_owned()),
                _ => (StatusCode::OK, lease.to_string()),
            })
        });
        let leases = Api::default_namespaced(kube::Client::new(control_plane, "default"));
        Candidate { leases, identity: "own".to_owned(), is_leader: Arc::default() }
            .release()
            .await
            .unwrap();
        let writes = writes.lock().unwrap();
        let writes: Vec<_> = writes
            .iter()
            .map(|lease| (lease.metadata.resource_version.as_deref(), holder(lease)))
            .collect();
        assert_eq!(writes, [(Some("0"), None), (Some("1"), None)]);
    }
}
