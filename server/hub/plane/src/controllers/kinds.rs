//! The kinds that a workspace serves. Apart from the built-in ones, each has a source: a definition
//! or a binding.

use super::set_condition;
use crate::json::ValueExt as _;
use crate::kind::{BUILT_IN, Kind};
use crate::state::{State, is_deleting, remove_own_finalizer, uid};
use crate::store::Key;
use crate::table;
use crate::versions::{Versions, storage_version};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;

impl State {
    /// Reads an entry of [`table::SERVED`].
    pub(crate) fn served(&self, cluster: &str, id: &str) -> Value {
        self.store.get(&Key::new(table::SERVED, cluster, "", id))
    }

    /// Returns the table of a kind, if the workspace serves it.
    pub(crate) fn table(&self, cluster: &str, id: &str) -> Option<String> {
        match BUILT_IN.get(id) {
            Some(kind)
                if kind.storage.group == "tenancy.kcp.io"
                    && self.workspace(cluster)["hasTenancy"] != true =>
            {
                None
            }
            Some(_) => Some(id.to_owned()),
            None => self.served(cluster, id)["table"].as_str().map(str::to_owned),
        }
    }

    pub(crate) fn tables(&self, cluster: &str) -> Vec<String> {
        let served = self
            .store
            .below(Key::new(table::SERVED, cluster, "", ""))
            .map(|(entry, _)| &entry.name);
        BUILT_IN.keys().chain(served).filter_map(|id| self.table(cluster, id)).collect()
    }

    /// Sets the kind of a table, or forgets it if `spec` is null.
    pub(super) fn define_kind(&mut self, table: &str, spec: &Value) {
        if self.kinds.get(table).is_some_and(|versions| versions.spec == *spec) {
            return;
        }
        // Open watches would go on with the former schema.
        self.changes.end_watches(table);
        self.kinds.remove(table);
        if let Ok(versions) = Versions::parse(spec) {
            self.queue.extend(
                self.waiting.remove(&missing_kind(&versions.storage.id())).unwrap_or_default(),
            );
            self.kinds.insert(table.to_owned(), Arc::new(versions));
        }
    }

    /// Serves the kind of a table, unless another source has a kind with one of its names.
    pub(super) fn serve(&mut self, cluster: &str, source: &Value, table: &str) -> bool {
        let Some(kind) = self.kinds.get(table).map(|versions| versions.storage.clone()) else {
            return false;
        };
        let is_in_conflict = |other: &Kind| {
            self.served(cluster, &other.id())["source"] != uid(source) && collide(&kind, other)
        };
        let is_served = self.served(cluster, &kind.id())["source"] == uid(source);
        let tables = self.tables(cluster);
        if !is_served
            && tables
                .iter()
                .filter_map(|table| self.kinds.get(table))
                .any(|it| is_in_conflict(&it.storage))
        {
            return false;
        }
        self.index(
            &Key::new(table::SERVED, cluster, "", &kind.id()),
            &json!({"table": table, "source": uid(source)}),
        );
        true
    }

    /// Deletes the objects of a source's kinds, and then releases the source. Returns the
    /// finalizers that delay it.
    pub(super) fn retire_kinds(&mut self, key: &Key, source: &mut Value) -> Vec<Value> {
        let mut finalizers = Vec::new();
        for entry in self.store.keys_below(Key::new(table::SERVED, &key.cluster, "", "")) {
            let mut served = self.store.get(&entry);
            if served["source"] == uid(source) {
                let rest = self.clear(
                    [Key::new(served["table"].text(), &key.cluster, "", "")].into_iter(),
                    key,
                );
                served["isTerminating"] = true.into();
                self.index(&entry, if rest.is_empty() { &Value::Null } else { &served });
                if rest.is_empty() {
                    // Another binding may have a conflict with this kind.
                    self.enqueue_neighbors(table::BINDINGS, key);
                }
                finalizers.extend(rest);
            }
        }
        if finalizers.is_empty() {
            remove_own_finalizer(key, source);
        }
        finalizers
    }

    pub(super) fn reconcile_definition(&mut self, key: &Key, definition: &mut Value) {
        let table = format!("{}@{}", key.name, key.cluster);
        let is_gone = is_deleting(definition) && self.retire_kinds(key, definition).is_empty();
        self.define_kind(&table, if is_gone { &Value::Null } else { &definition["spec"] });
        if is_deleting(definition) {
            return;
        }
        let is_served = self.serve(&key.cluster, definition, &table);
        definition["status"]["acceptedNames"] = definition["spec"]["names"].clone();
        definition["status"]["storedVersions"] = stored_versions(
            &definition["status"]["storedVersions"],
            storage_version(&definition["spec"]),
        );
        for (name, reason) in
            [("NamesAccepted", "NoConflicts"), ("Established", "InitialNamesAccepted")]
        {
            let (status, reason) =
                if is_served { ("True", reason) } else { ("False", "NameConflict") };
            set_condition(
                definition,
                json!({"type": name, "status": status, "reason": reason, "message": reason}),
            );
        }
    }
}

/// The key in `State::waiting` for a kind that no export has yet.
pub(super) fn missing_kind(id: &str) -> Key {
    Key::new(table::EXPORTED, "", "", id)
}

/// Adds a version to the list of those in which objects may be stored.
pub(super) fn stored_versions(former: &Value, current: &Value) -> Value {
    let versions: BTreeSet<&str> =
        former.items().iter().chain([current]).map(Value::text).collect();
    versions.into_iter().collect()
}

/// Names of resources are in lower case and names of kinds are not, so one comparison covers both.
fn collide(one: &Kind, other: &Kind) -> bool {
    let names = |kind: &Kind| {
        let fixed =
            ["plural", "singular", "kind", "listKind"].map(|field| kind.names[field].clone());
        [&fixed[..], kind.names["shortNames"].items()].concat()
    };
    one.group == other.group && names(one).iter().any(|name| names(other).contains(name))
}
