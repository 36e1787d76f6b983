//! The life cycle of objects: creation, versions, finalizers and owners.

use crate::access::ACCOUNT_UID;
use crate::json::ValueExt as _;
use crate::list::Snapshot;
use crate::store::{Key, Store};
use crate::table;
use crate::versions::Versions;
use crate::watch::Changes;
use serde_json::{Value, json};
use std::collections::{BTreeSet, HashMap, VecDeque};
use std::sync::Arc;
use std::time::SystemTime;
use uuid::Uuid;

#[derive(Debug, Default)]
pub(crate) struct State {
    pub(crate) store: Store,
    pub(crate) changes: Changes,
    /// The base address, such as `http://127.0.0.1:6443`.
    pub(crate) url: String,
    pub(crate) admin_token: String,
    pub(crate) requests: u64,
    /// The kind of each table.
    pub(crate) kinds: HashMap<String, Arc<Versions>>,
    /// Objects that the built-in controllers have to reconcile.
    pub(crate) queue: VecDeque<Key>,
    /// Objects that finalizers hold and kinds that are missing, with the objects that wait for
    /// them.
    pub(crate) waiting: HashMap<Key, BTreeSet<Key>>,
    pub(crate) snapshots: VecDeque<Arc<Snapshot>>,
}

impl State {
    /// Writes an entry of an index, or removes it if the value is null.
    pub(crate) fn index(&mut self, key: &Key, value: &Value) {
        if self.store.get(key) != *value {
            self.store.replace(key, (!value.is_null()).then(|| value.to_string().into()));
            self.queue.push_back(key.clone());
        }
    }

    /// Creates an object, unless it exists.
    pub(crate) fn ensure(&mut self, key: &Key, mut object: Value) {
        if !self.store.has(key) {
            self.initialize(key, &mut object);
            self.commit(key, object);
        }
    }

    /// Sets the fields that the control plane gives to a new object.
    pub(crate) fn initialize(&self, key: &Key, object: &mut Value) {
        let Some(kind) = self.kinds.get(&key.table).map(|versions| &versions.storage) else {
            return;
        };
        let has_path =
            matches!(&*key.table, table::EXPORTS | table::BINDINGS | table::WORKSPACE_TYPES);
        let path = has_path.then(|| self.workspace(&key.cluster)["path"].take());
        let metadata = json!({
            "name": key.name,
            "namespace": kind.is_namespaced.then_some(&key.namespace),
            "uid": Uuid::new_v4().to_string(),
            "creationTimestamp": now(),
            "generation": (kind.is_custom || key.table == table::DEFINITIONS).then_some(1),
            "annotations": {"kcp.io/cluster": key.cluster, "kcp.io/path": path},
        });
        json_patch::merge(
            object,
            &json!({"apiVersion": kind.api_version(), "kind": kind.name(), "metadata": metadata}),
        );
        if key.table == table::NAMESPACES {
            object["metadata"]["labels"]["kubernetes.io/metadata.name"] = json!(key.name);
            object["spec"]["finalizers"] = json!(["kubernetes"]);
            object["status"]["phase"] = "Active".into();
        }
    }

    /// Writes an object unless it is unchanged, and returns it. A deleted object without finalizers
    /// is removed instead.
    pub(crate) fn commit(&mut self, key: &Key, mut new: Value) -> Value {
        let old = self.store.get(key);
        if old == new {
            return new;
        }
        self.queue.push_back(key.clone());
        self.index_owners(&old, &Value::Null);
        if is_deleting(&new) && finalizers(&new).is_empty() {
            self.changes.publish(key, self.store.replace(key, None), None);
            self.queue.extend(self.waiting.remove(key).unwrap_or_default());
            self.queue.push_back(Key::new(table::DEPENDENTS, uid(&old), "", ""));
            return new;
        }
        self.index_owners(&new, &json!(key));
        let is_changed = content(&old).ne(content(&new)) || is_deleting(&old) != is_deleting(&new);
        if let Some(generation) = old["metadata"]["generation"].as_u64().filter(|_| is_changed) {
            new["metadata"]["generation"] = (generation + 1).into();
        }
        new["metadata"]["resourceVersion"] = (self.changes.version + 1).to_string().into();
        let text = Some(new.to_string().into());
        self.changes.publish(key, self.store.replace(key, text.clone()), text);
        new
    }

    /// Deletes an existing object, and returns it. If it has finalizers, it is only marked.
    pub(crate) fn delete(&mut self, key: &Key) -> Value {
        let mut object = self.store.get(key);
        if !is_deleting(&object) {
            object["metadata"]["deletionTimestamp"] = now().into();
            object["metadata"]["deletionGracePeriodSeconds"] = 0.into();
            add_own_finalizer(key, &mut object);
        }
        self.commit(key, object)
    }

    /// Deletes all objects below some prefixes, and returns the finalizers of those that remain.
    ///
    /// `waiting` is reconciled again when one remaining object is gone. That object is picked at
    /// random, by its uid, so that half of the others are gone by then on average and the total
    /// work stays linear.
    pub(crate) fn clear(
        &mut self,
        prefixes: impl Iterator<Item = Key>,
        waiting: &Key,
    ) -> Vec<Value> {
        let keys: Vec<Key> = prefixes.flat_map(|prefix| self.store.keys_below(prefix)).collect();
        let mut rest: Vec<(Value, Key)> =
            keys.into_iter().map(|key| (self.delete(&key), key)).collect();
        rest.retain(|(_, key)| self.store.has(key));
        if let Some((_, key)) = rest.iter().max_by_key(|(object, _)| uid(object)) {
            self.waiting.entry(key.clone()).or_default().insert(waiting.clone());
        }
        rest.iter().flat_map(|(object, _)| finalizers(object)).cloned().collect()
    }

    /// Removes the references to an owner that is gone, and deletes the objects that have no other
    /// owner.
    pub(crate) fn release_dependents(&mut self, prefix: &Key) {
        for token in self.store.keys_below(Key::new(table::TOKENS, &prefix.cluster, "", "")) {
            self.index(&token, &Value::Null);
        }
        for entry in self.store.keys_below(prefix.clone()) {
            let Ok(key) = serde_json::from_value(self.store.get(&entry)) else { continue };
            let mut object = self.store.get(&key);
            let mut owners = object["metadata"]["ownerReferences"].items().to_vec();
            owners.retain(|owner| owner["uid"] != prefix.cluster);
            if owners.is_empty() {
                self.delete(&key);
            } else {
                object["metadata"]["ownerReferences"] = owners.into();
                self.commit(&key, object);
            }
        }
    }

    /// Returns true if an object has owners, and none of them is in its workspace and namespace.
    pub(crate) fn has_lost_owners(&self, key: &Key, object: &Value) -> bool {
        let is_lost = |owner: &Value| {
            let group = owner["apiVersion"].text().split_once('/').map_or("", |(group, _)| group);
            // An owner of an unknown kind may exist.
            self.tables(&key.cluster).iter().any(|table| {
                let kind = self.kinds.get(table).map(|versions| &versions.storage);
                kind.filter(|kind| kind.group == group && owner["kind"] == kind.name()).is_some_and(
                    |kind| {
                        let namespace =
                            if kind.is_namespaced { key.namespace.as_str() } else { "" };
                        let found = self.store.get(&Key::new(
                            table,
                            &key.cluster,
                            namespace,
                            owner["name"].text(),
                        ));
                        // Kubernetes never collects a cluster-scoped object with a namespaced
                        // owner.
                        (!kind.is_namespaced || !namespace.is_empty())
                            && owner["uid"] != uid(&found)
                    },
                )
            })
        };
        let owners = object["metadata"]["ownerReferences"].items();
        !owners.is_empty() && owners.iter().all(is_lost)
    }

    fn index_owners(&mut self, object: &Value, entry: &Value) {
        let owners =
            object["metadata"]["ownerReferences"].items().iter().map(|owner| &owner["uid"]);
        let account = &object["metadata"]["annotations"][ACCOUNT_UID];
        for owner in owners.chain([account]).filter_map(Value::as_str) {
            self.index(&Key::new(table::DEPENDENTS, owner, "", uid(object)), entry);
        }
    }
}

pub(crate) fn uid(object: &Value) -> &str {
    object["metadata"]["uid"].text()
}

pub(crate) fn is_deleting(object: &Value) -> bool {
    object["metadata"]["deletionTimestamp"].is_string()
}

pub(crate) fn finalizers(object: &Value) -> &[Value] {
    object["metadata"]["finalizers"].items()
}

/// The finalizer with which a built-in controller holds an object until its contents are gone.
pub(crate) fn own_finalizer(key: &Key) -> Value {
    match &*key.table {
        table::BINDINGS => "apis.kcp.io/apibinding-finalizer".into(),
        table::DEFINITIONS => "customresourcecleanup.apiextensions.k8s.io".into(),
        table::NAMESPACES => "kubernetes".into(),
        table::WORKSPACES => "core.kcp.io/logicalcluster".into(),
        _ => Value::Null,
    }
}

pub(crate) fn add_own_finalizer(key: &Key, object: &mut Value) {
    let own = own_finalizer(key);
    if !own.is_null() && !finalizers(object).contains(&own) {
        object["metadata"]["finalizers"] = [finalizers(object), &[own]].concat().into();
    }
}

pub(crate) fn remove_own_finalizer(key: &Key, object: &mut Value) {
    let others = finalizers(object).iter().filter(|name| **name != own_finalizer(key));
    object["metadata"]["finalizers"] = others.cloned().collect();
}

pub(crate) fn now() -> String {
    humantime::format_rfc3339_seconds(SystemTime::now()).to_string()
}

/// Hexadecimal digits for names, ids and tokens.
pub(crate) fn random_text(length: usize) -> String {
    let digits =
        std::iter::repeat_with(|| Uuid::new_v4().simple().to_string().into_bytes()).flatten();
    digits.take(length).map(char::from).collect()
}

/// The members whose changes start a new generation.
fn content(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object
        .members()
        .filter(|(name, _)| !matches!(name.as_str(), "apiVersion" | "metadata" | "status"))
}
