//! What is left when the load has ended: exactly the objects of the audit log, each with its
//! relationships.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_provider_bundles_tests::process::eventually;

use super::audit::AuditLog;
use super::cluster::Cluster;
use super::exchange::{Action, Kind, Outcome, Request};

/// Objects by their id.
#[derive(Default)]
pub(super) struct Survivors {
    live: BTreeMap<String, Kind>,
    deleted: BTreeMap<String, Kind>,
}

impl Survivors {
    pub(super) fn new(cluster: &Cluster, audit: &AuditLog) -> Self {
        let mut objects = Self::default();
        for exchange in cluster.exchanges() {
            let Some(id) = audit.changed_object(&exchange) else { continue };
            match exchange.request.action {
                Action::Create => objects.live.insert(id.to_owned(), exchange.request.kind),
                Action::Delete => objects.deleted.insert(id.to_owned(), exchange.request.kind),
                _ => None,
            };
        }
        objects.live.retain(|id, _| !objects.deleted.contains_key(id));
        objects
    }

    pub(super) async fn assert_stored(&self, cluster: &Cluster) {
        let world = &cluster.world;
        let ids = cluster.query("SELECT id FROM bundles UNION SELECT id FROM clouds");
        assert_eq!(
            ids.lines().collect::<BTreeSet<_>>(),
            self.live.keys().map(String::as_str).collect()
        );

        // A replica that wakes up late may write the relationships of a deleted object, until the
        // next cleanup.
        let stored = eventually("deleted objects have no relationships", async || {
            let export = world.done(&["relationships", "export"]);
            (!self.deleted.keys().any(|id| export.contains(id))).then_some(export)
        });
        let stored = stored.await;
        let is_of_object =
            |line: &&str| line.starts_with("cloud:") || line.starts_with("provider_bundle:");
        let stored: BTreeSet<_> =
            stored.lines().map(str::trim).filter(is_of_object).map(str::to_owned).collect();
        assert_eq!(
            stored,
            self.live.iter().flat_map(|(id, kind)| relationships(*kind, id)).collect()
        );
    }

    /// These reads end the histories, so that the last change of an object cannot be lost
    /// unnoticed.
    pub(super) async fn read_all(&self, cluster: &Cluster) {
        for (replica, (id, kind)) in cluster.replicas().cycle().zip(&self.live) {
            cluster
                .insist(replica, Request::new(Action::Read, *kind, Some(id)), Outcome::Success)
                .await;
            if *kind == Kind::Bundle {
                cluster
                    .insist(
                        replica,
                        Request::new(Action::Versions, *kind, Some(id)),
                        Outcome::Success,
                    )
                    .await;
            }
        }
        // If SpiceDB still had a relationship, the response would be 404.
        for (replica, (id, kind)) in cluster.replicas().cycle().zip(&self.deleted) {
            cluster
                .insist(replica, Request::new(Action::Read, *kind, Some(id)), Outcome::Denied)
                .await;
        }
    }
}

fn relationships(kind: Kind, id: &str) -> Vec<String> {
    let relations: &[&str] = match kind {
        Kind::Bundle => &["parent@platform:plexsphere", "bundle_admin@user:ada"],
        Kind::Cloud => &["cloud_admin@user:ada"],
    };
    relations.iter().map(|relation| format!("{}:{id}#{relation}", kind.name())).collect()
}
