//! Checks and completes an object before it is written.

use crate::failure::{Failure, cause};
use crate::json::ValueExt as _;
use crate::kind::Kind;
use crate::request::{Address, Request, not_found};
use crate::roles::Action;
use crate::scope::{Route, Scope};
use crate::state::{State, add_own_finalizer, finalizers, is_deleting, own_finalizer};
use crate::store::Key;
use crate::table;
use serde_json::{Value, json};

/// Fields that cannot change: the table, the pointer, and the field that the error names.
const IMMUTABLE: [(&str, &str, &str); 6] = [
    (table::BINDINGS, "/spec/reference", "spec.reference"),
    (table::DEFINITIONS, "/spec/scope", "spec.scope"),
    (table::ROLE_BINDINGS, "/roleRef", "roleRef"),
    (table::SLICES, "/spec/export", "spec.export"),
    (table::WORKSPACES, "/spec/type/name", "spec.type"),
    (table::WORKSPACES, "/spec/type/path", "spec.type"),
];

impl State {
    /// Returns warnings for the client. `old` is null for a new object.
    pub(crate) fn admit(
        &self,
        scope: &Scope,
        request: &Request,
        old: &Value,
        new: &mut Value,
    ) -> Result<Vec<String>, Failure> {
        let (address, mut findings) = (&request.address, scope.kind.schema.complete(new));
        match request.options.field_validation.as_str() {
            "Strict" if !findings.warnings.is_empty() => {
                return Err(Failure::bad_request(&findings.warnings.join(", ")));
            }
            "Ignore" => findings.warnings.clear(),
            _ => {}
        }
        findings.causes.extend(if old.is_null() { check_name(&scope.key) } else { check_change(&scope.key, old, new) });
        if !findings.causes.is_empty() {
            return Err(address.invalid(scope.kind.name(), &findings.causes));
        }
        if !self.reaches(scope, &scope.key.cluster, new) {
            return Err(address.forbidden("the labels do not match the selector of the accepted permission claim"));
        }
        if added_finalizers(old, new).any(|name| !name.text().contains('/')) {
            findings.warnings.push("metadata.finalizers: prefer a domain-qualified finalizer name".to_owned());
        }
        if finalizers(old).contains(&own_finalizer(&scope.key)) {
            add_own_finalizer(&scope.key, new);
        }
        self.admit_built_in(scope, request, old, new)?;
        if old.is_null() {
            self.check_place(scope, address)?;
        }
        Ok(findings.warnings)
    }

    /// A new object needs a free name, and a kind and a namespace that are not being deleted.
    fn check_place(&self, Scope { key, kind, .. }: &Scope, address: &Address) -> Result<(), Failure> {
        let namespace = self.store.get(&Key::new(table::NAMESPACES, &key.cluster, "", &key.namespace));
        if kind.is_namespaced && namespace.is_null() {
            Err(not_found("", "namespaces", &key.namespace))
        } else if is_deleting(&namespace) || self.served(&key.cluster, &kind.id())["isTerminating"] == true {
            Err(address.forbidden("its namespace or its definition is terminating"))
        } else if self.store.has(key) {
            Err(address.failure(409, "AlreadyExists", "already exists"))
        } else {
            Ok(())
        }
    }

    /// Users grant only the permissions that they have, unless they may `escalate` or `bind` the role.
    fn check_escalation(&self, key: &Key, Request { user, address, .. }: &Request, new: &Value) -> Result<(), Failure> {
        let is_role = key.table == table::ROLES;
        let (verb, name) = if is_role { ("escalate", &*key.name) } else { ("bind", new["roleRef"]["name"].text()) };
        let exemption = Action::Resource { verb, group: &address.group, resource: "clusterroles", name };
        if self.is_granted(user, &key.cluster, exemption) {
            return Ok(());
        }
        let rules = if is_role { Some(new["rules"].items().to_vec()) } else { self.role_rules(&key.cluster, name) };
        let rules = rules.ok_or_else(|| not_found(&address.group, "clusterroles", name))?;
        let denied = || address.forbidden("the user is attempting to grant RBAC permissions not currently held");
        self.holds_all(user, &key.cluster, &rules).then_some(()).ok_or_else(denied)
    }

    fn admit_built_in(&self, scope: &Scope, request: &Request, old: &Value, new: &mut Value) -> Result<(), Failure> {
        let (key, address) = (&scope.key, &request.address);
        let invalid = |cause| address.invalid(scope.kind.name(), &[cause]);
        match key.table.as_str() {
            table::BINDINGS if old.is_null() => {
                let export = self.referenced(table::EXPORTS, &new["spec"]["reference"]["export"], key);
                let bind =
                    Action::Resource { verb: "bind", group: "apis.kcp.io", resource: "apiexports", name: &export.name };
                if !self.store.has(&export) || !self.is_granted(&request.user, &export.cluster, bind) {
                    return Err(address.forbidden(&format!("no permission to bind to export {}", export.name)));
                }
                add_own_finalizer(key, new);
            }
            // The endpoint of an export writes with the rights of an administrator.
            table::ROLES | table::ROLE_BINDINGS if matches!(scope.route, Route::Workspace) => {
                self.check_escalation(key, request, new)?;
            }
            table::SCHEMAS if old.is_null() => drop(Kind::parse(&new["spec"]).map_err(invalid)?),
            table::SCHEMAS if old["spec"] != new["spec"] => return Err(address.forbidden("spec is immutable")),
            table::DEFINITIONS => {
                let kind = Kind::parse(&new["spec"]).map_err(invalid)?;
                if kind.id() != key.name {
                    return Err(invalid(cause("Invalid", "metadata.name", &format!("must be {}", kind.id()))));
                }
                new["spec"]["names"] = kind.names;
            }
            // Clients choose the type of a workspace, and never its id.
            table::WORKSPACES if old.is_null() => {
                if !self.store.has(&self.referenced(table::WORKSPACE_TYPES, &new["spec"]["type"], key)) {
                    return Err(address.forbidden("the workspace type does not exist"));
                }
                new["spec"] = json!({"type": new["spec"]["type"]});
                new["status"]["phase"] = "Scheduling".into();
            }
            table::WORKSPACES | table::NAMESPACES => new["spec"] = old["spec"].clone(),
            _ => {}
        }
        Ok(())
    }
}

fn check_name(Key { table, name, .. }: &Key) -> Vec<Value> {
    let is_allowed = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
    let is_label = |label: &str| !label.is_empty() && label.trim_matches('-') == label && label.bytes().all(is_allowed);
    // Names of roles may contain anything that fits into a path.
    let is_role = matches!(table.as_str(), table::ROLES | table::ROLE_BINDINGS) && !name.contains(['/', '%']);
    match name.len() {
        0 => vec![cause("Required", "metadata.name", "name or generateName is required")],
        1..=253 if is_role || name.split('.').all(is_label) => Vec::new(),
        _ => vec![cause("Invalid", "metadata.name", "must be a lowercase RFC 1123 subdomain")],
    }
}

fn check_change(key: &Key, old: &Value, new: &Value) -> Vec<Value> {
    if is_deleting(old) && added_finalizers(old, new).next().is_some() {
        // Kubernetes reports it twice.
        return vec![cause("Forbidden", "metadata.finalizers", "cannot be added while the object is being deleted"); 2];
    }
    let changed = IMMUTABLE
        .iter()
        .filter(|(table, pointer, _)| *table == key.table && old.pointer(pointer) != new.pointer(pointer));
    changed.map(|(.., field)| cause("Invalid", field, "is immutable")).collect()
}

fn added_finalizers<'n>(old: &Value, new: &'n Value) -> impl Iterator<Item = &'n Value> {
    finalizers(new).iter().filter(|name| !finalizers(old).contains(name))
}
