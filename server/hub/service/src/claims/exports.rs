//! A copy of the exports whose kinds can be claimed: those of providers, and kcp's own in `root`.
//!
//! No single watch covers the exports of all workspaces, so they are read one by one: at once when
//! the entry of a provider changes, and otherwise in turns.

use crate::catalogue::Listing;
use counterpart_hub_protocol::kinds::APIExport;
use counterpart_hub_protocol::{ControlPlane, error_text};
use futures::StreamExt;
use kube::api::ListParams;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

/// An export is not read again before this time, unless its entry has changed.
const LIFETIME: Duration = Duration::from_secs(5);
/// The number of unchanged providers that one round reads again, and of requests at the same time.
const BATCH: usize = 8;
/// Stands for kcp among the names of providers, none of which has a colon.
const ROOT: &str = "kcp:root";

pub(super) struct Exports {
    plane: ControlPlane,
    /// By the name of the provider.
    owners: BTreeMap<String, Owner>,
    /// Providers that may have an export on a shard that cannot be read.
    unknown: BTreeSet<String>,
}

struct Owner {
    place: Place,
    /// `None` until they could be read.
    exports: Option<Vec<APIExport>>,
    /// The time of the last attempt to read them.
    read_at: Option<Instant>,
}

/// Where the exports of an owner are.
#[derive(Clone, PartialEq)]
struct Place {
    workspace: String,
    /// `None` for all exports of the workspace.
    name: Option<String>,
    /// Of the catalogue entry. `init` writes the entry after the export, so a new one announces a
    /// change.
    generation: Option<i64>,
}

/// An export that has a kind.
pub(super) struct Source<'e> {
    pub(super) owner: &'e str,
    pub(super) hash: &'e str,
}

impl Exports {
    pub(super) fn new(plane: ControlPlane) -> Self {
        Self { plane, owners: BTreeMap::new(), unknown: BTreeSet::new() }
    }

    /// Reads the exports that are due, and describes each failure. The former copy stays after a
    /// failure.
    pub(super) async fn refresh(
        &mut self,
        providers: &[Listing],
        unknown: BTreeSet<String>,
    ) -> BTreeSet<String> {
        self.unknown = unknown;
        self.follow(providers);
        let mut reads = Vec::new();
        for (name, place) in self.due() {
            let plane = self.plane.clone();
            reads.push(async move { (name, read(&plane, &place).await) });
        }
        let mut outcomes = futures::stream::iter(reads).buffer_unordered(BATCH);
        let mut problems = BTreeSet::new();
        while let Some((name, outcome)) = outcomes.next().await {
            let Some(owner) = self.owners.get_mut(&name) else { continue };
            owner.read_at = Some(Instant::now());
            match outcome {
                Ok(exports) => owner.exports = Some(exports),
                Err(error) => {
                    problems.insert(format!(
                        "the export of `{name}` cannot be read: {}",
                        error_text(&error)
                    ));
                }
            }
        }
        problems
    }

    /// Drops the copy, which would be out of date when it is next needed.
    pub(super) fn forget(&mut self) {
        self.owners.clear();
    }

    /// Whether all exports have been read.
    pub(super) fn is_complete(&self) -> bool {
        self.unknown.is_empty() && self.owners.values().all(|owner| owner.exports.is_some())
    }

    /// Whether a provider may have an export that has not been read.
    pub(super) fn is_unknown(&self, provider: &str) -> bool {
        self.unknown.contains(provider)
            || self.owners.get(provider).is_some_and(|owner| owner.exports.is_none())
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &APIExport> {
        self.owners.values().flat_map(|owner| owner.exports.iter().flatten())
    }

    pub(super) fn of(&self, provider: &str) -> Option<&APIExport> {
        self.owners.get(provider)?.exports.as_ref()?.first()
    }

    pub(super) fn replace(&mut self, provider: &str, export: APIExport) {
        if let Some(owner) = self.owners.get_mut(provider) {
            owner.exports = Some(vec![export]);
        }
    }

    pub(super) fn sources(&self, group: &str, resource: &str) -> Vec<Source<'_>> {
        let mut sources = Vec::new();
        for (name, owner) in &self.owners {
            let with_kind = owner
                .exports
                .iter()
                .flatten()
                .filter(|export| export.has_resource(group, resource));
            sources.extend(
                with_kind
                    .filter_map(APIExport::identity_hash)
                    .map(|hash| Source { owner: name, hash }),
            );
        }
        sources
    }

    /// Adds and removes owners. The copy of one whose entry has changed is dropped.
    fn follow(&mut self, providers: &[Listing]) {
        let root =
            (ROOT.to_owned(), Place { workspace: "root".to_owned(), name: None, generation: None });
        let places = providers.iter().filter_map(|provider| {
            let name = Some(provider.entry.spec.api_export.as_ref()?.name.clone());
            let generation = provider.entry.metadata.generation;
            Some((
                provider.name.clone(),
                Place { workspace: provider.cluster.clone(), name, generation },
            ))
        });
        let mut former = std::mem::take(&mut self.owners);
        for (name, place) in places.chain([root]) {
            let unchanged = former.remove(&name).filter(|owner| owner.place == place);
            self.owners
                .insert(name, unchanged.unwrap_or(Owner { place, exports: None, read_at: None }));
        }
    }

    /// All owners that are new or changed, and some of those that were read longest ago.
    fn due(&self) -> Vec<(String, Place)> {
        let is_due = |owner: &Owner| owner.read_at.is_none_or(|at| at.elapsed() >= LIFETIME);
        let mut due: Vec<_> = self.owners.iter().filter(|(_, owner)| is_due(owner)).collect();
        due.sort_by_key(|(_, owner)| owner.read_at);
        due.truncate(due.partition_point(|(_, owner)| owner.read_at.is_none()) + BATCH);
        due.into_iter().map(|(name, owner)| (name.clone(), owner.place.clone())).collect()
    }
}

async fn read(plane: &ControlPlane, location: &Place) -> Result<Vec<APIExport>, kube::Error> {
    // A starting shard responds with 404 for the whole kind, so only a list shows that an export is
    // gone.
    let field_selector = location.name.as_ref().map(|name| format!("metadata.name={name}"));
    let selection = ListParams { field_selector, ..ListParams::default() };
    Ok(plane.objects::<APIExport>(&location.workspace).list(&selection).await?.items)
}
