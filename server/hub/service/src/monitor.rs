//! Readiness and metrics.

mod watches;

pub(crate) use self::watches::{WatchReport, Watches};

use crate::catalogue::Catalogue;
use crate::leader::Candidate;
use counterpart_hub_protocol::error_text;
use counterpart_process::{Metrics, Probe};
use parking_lot::Mutex;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::DescriptorEncoder;
use prometheus_client::metrics::MetricType;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// Pause between two checks of the control plane. Open watches do not show that new requests fail.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// The state of this replica, as `/readyz` and `/metrics` show it. Clones share it.
#[derive(Debug, Clone)]
pub(crate) struct Monitor {
    catalogue: Catalogue,
    candidate: Candidate,
    pub(crate) watches: Watches,
    contact: Arc<Mutex<Contact>>,
}

/// The result of the last check of the control plane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Contact {
    Unknown,
    Working,
    Unreachable,
    Rejected,
}

impl Monitor {
    pub(crate) fn new(catalogue: Catalogue, candidate: Candidate) -> Self {
        Self {
            catalogue,
            candidate,
            watches: Watches::default(),
            contact: Arc::new(Mutex::new(Contact::Unknown)),
        }
    }

    pub(crate) fn metrics(&self) -> Metrics {
        Metrics::new(|registry| {
            self.watches.register(registry);
            registry.register_collector(Box::new(self.clone()));
        })
    }

    /// Checks the control plane, and logs each change. Runs until the future is dropped.
    pub(crate) async fn check_control_plane(self) {
        loop {
            let result = self.candidate.read_lease().await;
            let contact = result.as_ref().map_or_else(Contact::after, |_| Contact::Working);
            let former = std::mem::replace(&mut *self.contact.lock(), contact);
            match (former, contact, result) {
                (Contact::Unreachable | Contact::Rejected, Contact::Working, _) => {
                    tracing::info!("the control plane is available again");
                }
                (_, Contact::Unreachable | Contact::Rejected, Err(error)) if former != contact => {
                    tracing::warn!(error = error_text(&error), "the control plane is unavailable");
                }
                _ => {}
            }
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }

    fn contact(&self) -> Contact {
        *self.contact.lock()
    }
}

impl Contact {
    fn after(error: &kube::Error) -> Self {
        match error {
            kube::Error::Api(status) if status.code == 401 => Self::Rejected,
            kube::Error::Auth(_) => Self::Rejected,
            // The lease and its workspace do not exist at the first start. The watches show any
            // other reason.
            kube::Error::Api(status) if matches!(status.code, 403 | 404) => Self::Working,
            _ => Self::Unreachable,
        }
    }
}

impl Probe for Monitor {
    async fn check_ready(&self) -> Result<(), &'static str> {
        match self.contact() {
            Contact::Unknown | Contact::Unreachable => Err("the control plane does not respond"),
            Contact::Rejected => Err("the control plane rejects the credentials of the hub"),
            Contact::Working => self.catalogue.check(),
        }
    }

    async fn update_metrics(&self) {}
}

/// These gauges are computed for each request, so no series outlives its provider.
impl Collector for Monitor {
    fn encode(&self, mut encoder: DescriptorEncoder) -> fmt::Result {
        let gauges = [
            (
                "counterpart_hub_control_plane_up",
                "1 if the control plane responds and accepts the credentials of the hub.",
                i64::from(self.contact() == Contact::Working),
            ),
            (
                "counterpart_hub_leader",
                "1 if this replica runs the controllers.",
                i64::from(self.candidate.is_leader()),
            ),
            (
                "counterpart_hub_unreadable_shards",
                "Shards whose catalogue entries cannot be read, or that are missing from the \
                 endpoint slice.",
                i64::try_from(self.catalogue.unreadable_shards()).unwrap_or(i64::MAX),
            ),
        ];
        for (name, help, value) in gauges {
            encoder.encode_descriptor(name, help, None, MetricType::Gauge)?.encode_gauge(&value)?;
        }

        let help = "1 if a provider of the catalogue is ready.";
        let mut gauges = encoder.encode_descriptor(
            "counterpart_hub_provider_ready",
            help,
            None,
            MetricType::Gauge,
        )?;
        for listing in self.catalogue.list().unwrap_or_default() {
            let is_ready = self.catalogue.readiness(&listing.entry).is_ready;
            gauges
                .encode_family(&[("provider", listing.name.as_str())])?
                .encode_gauge(&i64::from(is_ready))?;
        }
        Ok(())
    }
}
