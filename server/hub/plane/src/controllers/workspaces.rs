//! Workspaces, their types, and their namespaces.

use super::report;
use crate::json::ValueExt as _;
use crate::state::{State, add_own_finalizer, random_text, remove_own_finalizer};
use crate::store::Key;
use crate::table;
use serde_json::{Value, json};

impl State {
    /// Reads the entry of [`table::CLUSTERS`] for an id or a path.
    pub(crate) fn workspace(&self, name: &str) -> Value {
        self.store.get(&Key::new(table::CLUSTERS, name, "", ""))
    }

    /// Returns the id of the workspace with this id or path.
    pub(crate) fn resolve(&self, name: &str) -> Option<String> {
        self.workspace(name)["id"].as_str().map(str::to_owned)
    }

    /// Follows a reference such as `{"path": "root:shop", "name": "widgets"}`. Without a path it
    /// stays in the workspace.
    pub(crate) fn referenced(&self, table: &str, reference: &Value, from: &Key) -> Key {
        let path =
            reference["path"].as_str().filter(|path| !path.is_empty()).unwrap_or(&from.cluster);
        Key::new(table, self.resolve(path).as_deref().unwrap_or(path), "", reference["name"].text())
    }

    pub(crate) fn create_root(&mut self) {
        let universal =
            json!({"spec": {"defaultAPIBindings": [{"path": "root", "export": "tenancy.kcp.io"}]}});
        self.create_cluster("root", "root", &universal);
        self.ensure(&Key::new(table::WORKSPACE_TYPES, "root", "", "universal"), universal);
    }

    pub(super) fn reconcile_workspace(&mut self, key: &Key, workspace: &mut Value) {
        let path = format!("{}:{}", self.workspace(&key.cluster)["path"].text(), key.name);
        workspace["spec"]["URL"] = format!("{}/clusters/{path}", self.url).into();
        if workspace["spec"]["cluster"].is_null() {
            let id = random_text(16);
            let type_key = self.referenced(table::WORKSPACE_TYPES, &workspace["spec"]["type"], key);
            self.create_cluster(&id, &path, &self.store.get(&type_key));
            add_own_finalizer(key, workspace);
            workspace["spec"]["cluster"] = id.into();
            workspace["status"]["phase"] = "Ready".into();
            report(workspace, &["WorkspaceInitialized", "WorkspaceScheduled"], None);
        }
    }

    pub(super) fn reconcile_workspace_type(
        &self,
        Key { cluster, name, .. }: &Key,
        object: &mut Value,
    ) {
        let url = |phase| format!("{}/services/{phase}workspaces/{cluster}:{name}", self.url);
        let endpoints =
            ["initializing", "terminating"].map(|phase| json!({"type": phase, "url": url(phase)}));
        object["status"]["virtualWorkspaces"] = json!(endpoints);
        report(object, &["Ready", "VirtualWorkspaceURLsReady"], None);
    }

    pub(super) fn delete_workspace(&mut self, key: &Key, workspace: &mut Value) {
        let entry = self.workspace(workspace["spec"]["cluster"].text());
        if entry["id"].as_str().is_none_or(|id| self.delete_contents(id, "", key)) {
            for name in ["id", "path"] {
                self.index(&Key::new(table::CLUSTERS, entry[name].text(), "", ""), &Value::Null);
            }
            remove_own_finalizer(key, workspace);
        }
    }

    pub(super) fn delete_namespace(&mut self, key: &Key, namespace: &mut Value) {
        namespace["status"]["phase"] = "Terminating".into();
        if self.delete_contents(&key.cluster, &key.name, key) {
            remove_own_finalizer(key, namespace);
        }
    }

    /// Returns true when all objects of the workspace or namespace are gone.
    fn delete_contents(&mut self, cluster: &str, namespace: &str, waiting: &Key) -> bool {
        let prefixes =
            self.tables(cluster).into_iter().map(|table| Key::new(&table, cluster, namespace, ""));
        self.clear(prefixes, waiting).is_empty()
    }

    /// Registers a workspace, and creates the objects that its type gives it.
    fn create_cluster(&mut self, id: &str, path: &str, workspace_type: &Value) {
        let bindings = workspace_type["spec"]["defaultAPIBindings"].items().iter();
        let (tenancy, others): (Vec<_>, _) =
            bindings.partition(|binding| binding["export"] == "tenancy.kcp.io");
        let entry = json!({"id": id, "path": path, "hasTenancy": !tenancy.is_empty()});
        for name in [id, path] {
            self.index(&Key::new(table::CLUSTERS, name, "", ""), &entry);
        }
        if !tenancy.is_empty() {
            self.ensure(&Key::new(table::NAMESPACES, id, "", "default"), json!({}));
        }
        for binding in others {
            let name = format!("{}-{}", binding["export"].text(), random_text(5));
            let reference = json!({"export": {"name": binding["export"], "path": binding["path"]}});
            self.ensure(
                &Key::new(table::BINDINGS, id, "", &name),
                json!({"spec": {"reference": reference}}),
            );
        }
    }
}
