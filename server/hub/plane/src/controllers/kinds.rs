//! The kinds that a workspace serves. Apart from the built-in ones, each has a source: a definition or a binding.

use super::set_condition;
use crate::json::ValueExt as _;
use crate::kind::{BUILT_IN, Kind};
use crate::state::{State, is_deleting, remove_own_finalizer, uid};
use crate::store::Key;
use crate::table;
use serde_json::{Value, json};
use std::sync::Arc;

impl State {
    /// Reads an entry of [`table::SERVED`].
    pub(crate) fn served(&self, cluster: &str, id: &str) -> Value {
        self.store.get(&Key::new(table::SERVED, cluster, "", id))
    }

    /// Returns the table of a kind, if the workspace serves it.
    pub(crate) fn table(&self, cluster: &str, id: &str) -> Option<String> {
        match BUILT_IN.get(id) {
            Some(kind) if kind.group == "tenancy.kcp.io" && self.workspace(cluster)["hasTenancy"] != true => None,
            Some(_) => Some(id.to_owned()),
            None => self.served(cluster, id)["table"].as_str().map(str::to_owned),
        }
    }

    pub(crate) fn tables(&self, cluster: &str) -> Vec<String> {
        let served = self.store.below(Key::new(table::SERVED, cluster, "", "")).map(|(entry, _)| &entry.name);
        BUILT_IN.keys().chain(served).filter_map(|id| self.table(cluster, id)).collect()
    }

    /// Sets the kind of a table, or forgets it if `spec` is null.
    pub(super) fn define_kind(&mut self, table: &str, spec: &Value) {
        match Kind::parse(spec) {
            Ok(kind) => self.kinds.insert(table.to_owned(), Arc::new(kind)),
            Err(_) => self.kinds.remove(table),
        };
    }

    /// Serves kinds, given by id and table. Returns false and serves none if one of them has another source.
    pub(super) fn serve(&mut self, cluster: &str, source: &Value, kinds: &[(String, String)]) -> bool {
        let is_taken = |id| self.table(cluster, id).is_some() && self.served(cluster, id)["source"] != uid(source);
        if kinds.iter().any(|(id, _)| is_taken(id)) {
            return false;
        }
        for (id, table) in kinds {
            self.index(&Key::new(table::SERVED, cluster, "", id), &json!({"table": table, "source": uid(source)}));
        }
        true
    }

    /// Deletes the objects of a source's kinds, and then releases the source. Returns the finalizers that delay it.
    pub(super) fn retire_kinds(&mut self, key: &Key, source: &mut Value) -> Vec<Value> {
        let mut finalizers = Vec::new();
        for entry in self.store.keys_below(Key::new(table::SERVED, &key.cluster, "", "")) {
            let mut served = self.store.get(&entry);
            if served["source"] == uid(source) {
                let rest = self.clear([Key::new(served["table"].text(), &key.cluster, "", "")].into_iter(), key);
                served["isTerminating"] = true.into();
                self.index(&entry, if rest.is_empty() { &Value::Null } else { &served });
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
        let is_served = self.serve(&key.cluster, definition, &[(key.name.clone(), table)]);
        definition["status"]["acceptedNames"] = definition["spec"]["names"].clone();
        definition["status"]["storedVersions"] = json!([definition["spec"]["versions"][0]["name"]]);
        for (name, reason) in [("NamesAccepted", "NoConflicts"), ("Established", "InitialNamesAccepted")] {
            let (status, reason) = if is_served { ("True", reason) } else { ("False", "NameConflict") };
            set_condition(definition, json!({"type": name, "status": status, "reason": reason, "message": reason}));
        }
    }
}
