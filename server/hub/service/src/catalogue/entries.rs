//! The catalogue entries of all shards.
//!
//! kcp removes an endpoint from the slice when no workspace of its shard binds the export any more,
//! but a starting kcp can do so by mistake. The entries of a lost endpoint therefore stay until
//! their providers are gone, another shard has them, or the endpoint has been missing for
//! [`PATIENCE`].

use super::mirror::{Key, Mirror, WatchState};
use hub_crds::CatalogEntry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

const PATIENCE: Duration = Duration::from_mins(2);

#[derive(Debug, Default)]
pub(super) struct Entries {
    /// The watch for the endpoint slice.
    pub(super) slice: WatchState,
    /// By the URL of their endpoint.
    shards: BTreeMap<String, Mirror<CatalogEntry>>,
    /// Shards whose endpoint has left the slice.
    lost: BTreeMap<String, Mirror<CatalogEntry>>,
    absence: Absence,
}

/// Whether the slice lacks an endpoint that providers need.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
enum Absence {
    #[default]
    None,
    Since(Instant),
    /// It has lasted so long that the slice is right.
    Accepted,
}

impl Entries {
    pub(super) fn set_endpoints(&mut self, urls: impl IntoIterator<Item = String>) {
        self.slice = WatchState::Working;
        self.lost.append(&mut self.shards);
        for url in urls {
            if let Some(shard) = self.lost.remove(&url) {
                self.shards.insert(url, shard);
            } else {
                self.shards.entry(url).or_default();
            }
        }
        self.lost.values_mut().for_each(|shard| shard.state = WatchState::Listing);
    }

    /// `None` unless the endpoint is in the slice.
    pub(super) fn shard(&mut self, url: &str) -> Option<&mut Mirror<CatalogEntry>> {
        self.shards.get_mut(url)
    }

    /// Forgets what is no longer needed of lost shards. `provider_clusters` has the clusters of all
    /// providers.
    pub(super) fn settle<'a>(
        &mut self,
        provider_clusters: impl Iterator<Item = &'a str>,
        now: Instant,
    ) {
        if self.lost.is_empty() && !self.shards.is_empty() {
            self.absence = Absence::None;
            return;
        }
        let clusters: BTreeSet<_> = provider_clusters.collect();
        let has_moved = |key: &Key| self.shards.values().any(|shard| shard.get(key).is_some());
        self.lost.retain(|_, shard| {
            shard.retain(|key| clusters.contains(key.cluster.as_str()) && !has_moved(key));
            shard.values().next().is_some()
        });
        let is_missing = !self.lost.is_empty() || (self.shards.is_empty() && !clusters.is_empty());
        self.absence = match self.absence {
            _ if !is_missing => Absence::None,
            Absence::Accepted if self.lost.is_empty() => Absence::Accepted,
            // Only time counts in which the slice can be read.
            Absence::Since(since)
                if self.slice == WatchState::Working && now - since < PATIENCE =>
            {
                self.absence
            }
            Absence::Since(_) if self.slice == WatchState::Working => {
                tracing::warn!(
                    "the endpoint slice still lacks a shard, so its providers leave the catalogue"
                );
                self.lost.clear();
                Absence::Accepted
            }
            _ => Absence::Since(now),
        };
    }

    /// Whether an entry that is not here does not exist.
    pub(super) fn is_complete(&self) -> bool {
        self.slice == WatchState::Working
            && self.shards.values().all(|shard| shard.state == WatchState::Working)
            && !matches!(self.absence, Absence::Since(_))
    }

    /// Whether each shard has been read or has failed. An empty slice that is in doubt has no
    /// shards to go on with.
    pub(super) fn has_tried_all(&self) -> bool {
        let is_in_doubt = self.shards.is_empty() && matches!(self.absence, Absence::Since(_));
        self.slice == WatchState::Working
            && self.shards.values().all(|shard| shard.state != WatchState::Listing)
            && !is_in_doubt
    }

    /// The number of shards whose watch is broken, or that are missing from the slice.
    pub(super) fn unreadable_shards(&self) -> usize {
        self.shards.values().filter(|shard| shard.state == WatchState::Broken).count()
            + self.lost.len()
    }

    /// Whether a working watch has this entry, so that changes to it will be seen.
    pub(super) fn is_current(&self, key: &Key) -> bool {
        self.shards
            .values()
            .any(|shard| shard.state == WatchState::Working && shard.get(key).is_some())
    }

    /// While a workspace moves, two shards can have its entry. One whose watch works is preferred.
    pub(super) fn get(&self, key: &Key) -> Option<&Arc<CatalogEntry>> {
        let holders = self.mirrors().filter(|shard| shard.get(key).is_some());
        holders.min_by_key(|shard| shard.state != WatchState::Working)?.get(key)
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &Arc<CatalogEntry>> {
        let keys: BTreeSet<_> = self.mirrors().flat_map(Mirror::keys).collect();
        keys.into_iter().filter_map(|key| self.get(key))
    }

    fn mirrors(&self) -> impl Iterator<Item = &Mirror<CatalogEntry>> {
        self.shards.values().chain(self.lost.values())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kube::runtime::watcher::Event;
    use serde_json::json;

    /// Lets an endpoint list an entry for each of the clusters.
    fn list(entries: &mut Entries, url: &str, clusters: &[&str]) {
        let shard = entries.shard(url).unwrap();
        shard.apply(Event::Init);
        for cluster in clusters {
            let entry = json!({
                "apiVersion": "providers.kedge.faros.sh/v1alpha1",
                "kind": "CatalogEntry",
                "metadata": { "name": cluster, "annotations": { "kcp.io/cluster": cluster } },
                "spec": { "displayName": cluster },
            });
            shard.apply(Event::InitApply(serde_json::from_value(entry).unwrap()));
        }
        shard.apply(Event::InitDone);
    }

    /// The number of entries, and whether they are complete.
    fn settle(entries: &mut Entries, providers: &[&str], now: Instant) -> (usize, bool) {
        entries.settle(providers.iter().copied(), now);
        (entries.values().count(), entries.is_complete())
    }

    fn with_lost_shard() -> Entries {
        let mut entries = Entries::default();
        entries.set_endpoints(["a".to_owned(), "b".to_owned()]);
        list(&mut entries, "a", &["one"]);
        list(&mut entries, "b", &["two"]);
        entries.set_endpoints(["a".to_owned()]);
        entries
    }

    #[test]
    fn the_entries_of_a_lost_shard_stay_while_the_slice_may_be_wrong() {
        let mut entries = with_lost_shard();
        let both = ["one", "two"];
        let start = Instant::now();
        assert_eq!(settle(&mut entries, &both, start), (2, false));
        entries.slice = WatchState::Broken;
        assert_eq!(
            settle(&mut entries, &both, start + PATIENCE),
            (2, false),
            "an outage proves nothing"
        );
        entries.set_endpoints(["a".to_owned()]);
        assert_eq!(settle(&mut entries, &both, start + PATIENCE * 3 / 2), (2, false));
        assert_eq!(settle(&mut entries, &both, start + PATIENCE * 2), (1, true));
    }

    #[test]
    fn a_lost_shard_is_forgotten_when_its_providers_are_gone_or_have_moved() {
        assert_eq!(settle(&mut with_lost_shard(), &["one"], Instant::now()), (1, true));
        let mut entries = with_lost_shard();
        list(&mut entries, "a", &["one", "two"]);
        assert_eq!(settle(&mut entries, &["one", "two"], Instant::now()), (2, true));
    }

    #[test]
    fn an_empty_slice_is_doubted_if_there_are_providers() {
        let mut entries = Entries::default();
        let start = Instant::now();
        entries.set_endpoints([]);
        assert_eq!(settle(&mut entries, &[], start), (0, true));
        assert_eq!(settle(&mut entries, &["one"], start), (0, false));
        assert_eq!(settle(&mut entries, &["one"], start + PATIENCE), (0, true));
        assert_eq!(settle(&mut entries, &["one"], start + PATIENCE * 2), (0, true));
    }
}
