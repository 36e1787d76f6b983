//! The rules for workspaces and their types.

use super::Change;
use crate::failure::Failure;
use crate::json::ValueExt as _;
use crate::roles::Action;
use crate::state::State;
use crate::store::Key;
use crate::table;
use serde_json::{Value, json};

impl State {
    pub(super) fn admit_new_workspace(
        &self,
        change: Change<'_>,
        new: &mut Value,
    ) -> Result<(), Failure> {
        let key = change.key();
        let child = self.referenced(table::WORKSPACE_TYPES, &new["spec"]["type"], key);
        let parent = self.workspace_type(&key.cluster);
        if !self.store.has(&child) || !self.store.has(&parent) {
            return Err(
                change.forbidden("the type of the workspace or of its parent does not exist")
            );
        }
        let action = Action::Resource {
            verb: "use",
            group: "tenancy.kcp.io",
            resource: "workspacetypes",
            name: &child.name,
        };
        if !self.is_granted(&change.request.user, &child.cluster, action) {
            return Err(change.forbidden(&format!(
                "missing verb='use' permission on workspace type {}",
                child.name
            )));
        }
        for (own, limit, other) in
            [(&child, "limitAllowedParents", &parent), (&parent, "limitAllowedChildren", &child)]
        {
            let allowed = self.store.get(own)["spec"][limit].take();
            let types = allowed["types"].items();
            let is_listed =
                types.iter().any(|it| self.referenced(table::WORKSPACE_TYPES, it, own) == *other);
            if allowed["none"] == true || !types.is_empty() && !is_listed {
                return Err(change.forbidden(&format!(
                    "{limit} of the type {} excludes {}",
                    own.name, other.name
                )));
            }
        }
        // Clients choose the type of a workspace, and never its id.
        new["spec"] = json!({"type": new["spec"]["type"]});
        new["status"]["phase"] = "Scheduling".into();
        Ok(())
    }

    /// Workspaces get the default bindings without a check, so the author of the type needs the
    /// permission.
    pub(super) fn admit_workspace_type(
        &self,
        change: Change<'_>,
        new: &Value,
    ) -> Result<(), Failure> {
        let former = change.old["spec"]["defaultAPIBindings"].items();
        for binding in new["spec"]["defaultAPIBindings"]
            .items()
            .iter()
            .filter(|binding| !former.contains(binding))
        {
            let reference = json!({"path": binding["path"], "name": binding["export"]});
            self.check_bind(change, &self.referenced(table::EXPORTS, &reference, change.key()))?;
        }
        for limit in ["limitAllowedChildren", "limitAllowedParents"] {
            if new["spec"][limit]["types"].items().iter().any(|it| it["path"].text().is_empty()) {
                return Err(
                    change.forbidden(&format!("each type in spec.{limit} must have a path"))
                );
            }
        }
        Ok(())
    }

    /// The root counts as `universal`, which its type extends on kcp.
    fn workspace_type(&self, cluster: &str) -> Key {
        let entry = self.workspace(cluster);
        let Some((parent, name)) = entry["path"].text().rsplit_once(':') else {
            return Key::new(table::WORKSPACE_TYPES, "root", "", "universal");
        };
        let key = self.referenced(
            table::WORKSPACES,
            &json!({"path": parent, "name": name}),
            &Key::new("", cluster, "", ""),
        );
        self.referenced(table::WORKSPACE_TYPES, &self.store.get(&key)["spec"]["type"], &key)
    }
}
