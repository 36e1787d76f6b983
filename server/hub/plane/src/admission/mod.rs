//! Checks and completes an object before it is written.

mod definitions;
mod exports;
mod validation;
mod workspaces;

use crate::failure::{Failure, describe};
use crate::json::ValueExt as _;
use crate::request::{Address, Request, not_found};
use crate::roles::Action;
use crate::scope::{Route, Scope};
use crate::state::{State, add_own_finalizer, finalizers, is_deleting, own_finalizer};
use crate::store::Key;
use crate::table;
use serde_json::Value;

/// The circumstances of a write.
#[derive(Clone, Copy)]
struct Change<'a> {
    scope: &'a Scope,
    request: &'a Request,
    /// Null for a new object.
    old: &'a Value,
}

impl<'a> Change<'a> {
    fn key(self) -> &'a Key {
        &self.scope.key
    }

    fn invalid(self, causes: &[Value]) -> Failure {
        self.request.address.invalid(self.scope.kind.name(), causes)
    }

    fn forbidden(self, why: &str) -> Failure {
        self.request.address.forbidden(why)
    }

    /// kcp reports the violations that its admission plugins find with the status 403.
    fn forbid_all(self, causes: &[Value]) -> Result<(), Failure> {
        if causes.is_empty() { Ok(()) } else { Err(self.forbidden(&describe(causes))) }
    }
}

impl State {
    /// Returns warnings for the client. `old` is null for a new object.
    pub(crate) fn admit(
        &self,
        scope: &Scope,
        request: &Request,
        old: &Value,
        new: &mut Value,
    ) -> Result<Vec<String>, Failure> {
        let address = &request.address;
        let mut findings = scope.kind.schema.complete_update(new, old);
        match request.options.field_validation.as_str() {
            "Strict" if !findings.warnings.is_empty() => {
                return Err(Failure::bad_request(&findings.warnings.join(", ")));
            }
            "Ignore" => findings.warnings.clear(),
            _ => {}
        }
        let change = Change { scope, request, old };
        findings.causes.extend(validation::validate(change, new));
        if !findings.causes.is_empty() {
            return Err(change.invalid(&findings.causes));
        }
        if !self.reaches(scope, &scope.key.cluster, new) {
            return Err(address.forbidden(
                "the labels do not match the selector of the accepted permission claim",
            ));
        }
        if added_finalizers(old, new).any(|name| !name.text().contains('/')) {
            findings
                .warnings
                .push("metadata.finalizers: prefer a domain-qualified finalizer name".to_owned());
        }
        if finalizers(old).contains(&own_finalizer(&scope.key)) {
            add_own_finalizer(&scope.key, new);
        }
        self.admit_built_in(change, new)?;
        if old.is_null() {
            self.check_place(scope, address)?;
        }
        Ok(findings.warnings)
    }

    /// A new object needs a free name, and a kind and a namespace that are not being deleted.
    fn check_place(
        &self,
        Scope { key, kind, .. }: &Scope,
        address: &Address,
    ) -> Result<(), Failure> {
        let namespace =
            self.store.get(&Key::new(table::NAMESPACES, &key.cluster, "", &key.namespace));
        if kind.is_namespaced && namespace.is_null() {
            Err(not_found("", "namespaces", &key.namespace))
        } else if is_deleting(&namespace)
            || self.served(&key.cluster, &kind.id())["isTerminating"] == true
        {
            Err(address.forbidden("its namespace or its definition is terminating"))
        } else if self.store.has(key) {
            Err(address.failure(409, "AlreadyExists", "already exists"))
        } else {
            Ok(())
        }
    }

    /// Users grant only the permissions that they have, unless they may `escalate` or `bind` the
    /// role.
    fn check_escalation(&self, change: Change<'_>, new: &Value) -> Result<(), Failure> {
        let key = change.key();
        let Request { user, address, .. } = change.request;
        let is_role = key.table == table::ROLES;
        let (verb, name) = if is_role {
            ("escalate", &*key.name)
        } else {
            ("bind", new["roleRef"]["name"].text())
        };
        let exemption =
            Action::Resource { verb, group: &address.group, resource: "clusterroles", name };
        if self.is_granted(user, &key.cluster, exemption) {
            return Ok(());
        }
        let rules = if is_role {
            Some(new["rules"].items().to_vec())
        } else {
            self.role_rules(&key.cluster, name)
        };
        let rules = rules.ok_or_else(|| not_found(&address.group, "clusterroles", name))?;
        let denied = || {
            address.forbidden("the user is attempting to grant RBAC permissions not currently held")
        };
        self.holds_all(user, &key.cluster, &rules).then_some(()).ok_or_else(denied)
    }

    fn admit_built_in(&self, change: Change<'_>, new: &mut Value) -> Result<(), Failure> {
        match change.key().table.as_str() {
            table::BINDINGS => self.admit_binding(change, new),
            table::DEFINITIONS => self.admit_definition(change, new),
            table::EXPORTS => exports::admit_export(change, new),
            // The endpoint of an export writes with the rights of an administrator.
            table::ROLES | table::ROLE_BINDINGS
                if matches!(change.scope.route, Route::Workspace) =>
            {
                self.check_escalation(change, new)
            }
            table::SCHEMAS => definitions::admit_schema(change, new),
            table::SLICES => self.admit_slice(change, new),
            table::WORKSPACES if change.old.is_null() => self.admit_new_workspace(change, new),
            table::WORKSPACES | table::NAMESPACES => {
                new["spec"] = change.old["spec"].clone();
                Ok(())
            }
            table::WORKSPACE_TYPES => self.admit_workspace_type(change, new),
            _ => Ok(()),
        }
    }
}

fn added_finalizers<'n>(old: &Value, new: &'n Value) -> impl Iterator<Item = &'n Value> {
    finalizers(new).iter().filter(|name| !finalizers(old).contains(name))
}
