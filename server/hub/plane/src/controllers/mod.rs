//! The built-in controllers. They run within the request that causes their work, so the next
//! request sees the result.
//!
//! A controller gets an object and changes it in place. The object is written if it differs
//! afterwards.

mod bindings;
mod claims;
mod exports;
mod kinds;
mod workspaces;

pub(crate) use self::exports::{exported_table, resource_id_of, tenants};

use crate::json::ValueExt as _;
use crate::state::{State, is_deleting, now};
use crate::store::Key;
use crate::table;
use serde_json::{Value, json};

impl State {
    /// Does all work that earlier writes have caused, and saves the result.
    pub(crate) fn settle(&mut self) -> std::io::Result<()> {
        while let Some(key) = self.queue.pop_front() {
            self.reconcile(&key);
        }
        self.store.flush()
    }

    fn reconcile(&mut self, key: &Key) {
        let mut object = self.store.get(key);
        match key.table.as_str() {
            table::DEPENDENTS if key.name.is_empty() => self.release_dependents(key),
            table::EXPORTED => self.define_kind(&key.name, &object),
            table::EXPORTS => self.reconcile_export(key, &mut object),
            _ if object.is_null() => return,
            _ if !is_deleting(&object) && self.is_garbage(key, &object) => {
                return drop(self.delete(key));
            }
            table::BINDINGS => self.reconcile_binding(key, &mut object),
            table::DEFINITIONS => self.reconcile_definition(key, &mut object),
            table::NAMESPACES if is_deleting(&object) => self.delete_namespace(key, &mut object),
            table::SCHEMAS => self.enqueue_neighbors(table::EXPORTS, key),
            table::SECRETS => self.issue_token(key, &mut object),
            table::SLICES => self.reconcile_slice(key, &mut object),
            table::WORKSPACES if is_deleting(&object) => self.delete_workspace(key, &mut object),
            table::WORKSPACES => self.reconcile_workspace(key, &mut object),
            table::WORKSPACE_TYPES => self.reconcile_workspace_type(key, &mut object),
            _ => return,
        }
        self.commit(key, object);
    }

    fn is_garbage(&self, key: &Key, object: &Value) -> bool {
        self.has_lost_owners(key, object) || self.is_token_without_account(key, object)
    }

    /// Enqueues the objects of a table that are in the same workspace and namespace as `key`.
    fn enqueue_neighbors(&mut self, table: &str, key: &Key) {
        self.queue.extend(self.store.keys_below(Key::new(table, &key.cluster, &key.namespace, "")));
    }
}

/// Replaces the condition of the same type. Its time only changes with its status.
fn set_condition(object: &mut Value, mut condition: Value) {
    let mut list = object["status"]["conditions"].items().to_vec();
    let same = list
        .iter()
        .find(|old| old["type"] == condition["type"] && old["status"] == condition["status"]);
    condition["lastTransitionTime"] =
        same.map_or_else(|| now().into(), |old| old["lastTransitionTime"].clone());
    match list.iter_mut().find(|old| old["type"] == condition["type"]) {
        Some(old) => *old = condition,
        None => list.push(condition),
    }
    object["status"]["conditions"] = list.into();
}

/// Sets conditions in the style of kcp: true, or false with the reason and the message of a
/// problem.
fn report(object: &mut Value, types: &[&str], problem: Option<(&str, &str)>) {
    let mut condition = problem.map_or(json!({"status": "True"}), |(reason, message)| {
        let severity = match reason {
            "PermissionClaimsMismatch" => "Warning",
            "WaitingForEstablished" => "Info",
            _ => "Error",
        };
        json!({"status": "False", "severity": severity, "reason": reason, "message": message})
    });
    for name in types {
        condition["type"] = json!(name);
        set_condition(object, condition.clone());
    }
}
