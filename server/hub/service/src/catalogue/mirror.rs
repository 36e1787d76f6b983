//! A copy of the objects that a watch reports.

use kube::ResourceExt;
use kube::runtime::watcher::Event;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Objects of different workspaces can have the same name. Keys are sorted by name first.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    pub(super) name: String,
    pub(super) cluster: String,
}

impl Key {
    pub(super) fn of(object: &impl ResourceExt) -> Self {
        let cluster = object.annotations().get("kcp.io/cluster").cloned().unwrap_or_default();
        Self { name: object.name_any(), cluster }
    }
}

/// Whether a watch keeps its copy up to date.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(super) enum WatchState {
    /// It has just begun.
    #[default]
    Listing,
    Working,
    Broken,
}

#[derive(Debug)]
pub(super) struct Mirror<K> {
    objects: BTreeMap<Key, Arc<K>>,
    /// Objects of a new list, which replaces the old one when it is complete.
    incoming: BTreeMap<Key, Arc<K>>,
    pub(super) state: WatchState,
}

impl<K> Default for Mirror<K> {
    fn default() -> Self {
        Self { objects: BTreeMap::new(), incoming: BTreeMap::new(), state: WatchState::default() }
    }
}

impl<K: ResourceExt> Mirror<K> {
    pub(super) fn apply(&mut self, event: Event<K>) {
        match event {
            Event::Apply(object) => {
                self.objects.insert(Key::of(&object), Arc::new(object));
            }
            Event::Delete(object) => {
                self.objects.remove(&Key::of(&object));
            }
            Event::Init => self.incoming.clear(),
            Event::InitApply(object) => {
                self.incoming.insert(Key::of(&object), Arc::new(object));
            }
            Event::InitDone => {
                self.objects = std::mem::take(&mut self.incoming);
                self.state = WatchState::Working;
            }
        }
    }

    pub(super) fn get(&self, key: &Key) -> Option<&Arc<K>> {
        self.objects.get(key)
    }

    /// The first object with this name, in any workspace.
    pub(super) fn named(&self, name: &str) -> Option<&Arc<K>> {
        let (key, object) =
            self.objects.range(Key { name: name.to_owned(), cluster: String::new() }..).next()?;
        (key.name == name).then_some(object)
    }

    pub(super) fn remove(&mut self, key: &Key) {
        self.objects.remove(key);
    }

    pub(super) fn retain(&mut self, is_wanted: impl Fn(&Key) -> bool) {
        self.objects.retain(|key, _| is_wanted(key));
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &Key> {
        self.objects.keys()
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &Arc<K>> {
        self.objects.values()
    }
}
