//! Finds the objects that a request is about, and checks that the user may reach them.

use crate::access::User;
use crate::controllers::{exported_table, resource_id_of, tenants};
use crate::failure::{Failure, PAGE_NOT_FOUND};
use crate::json::ValueExt as _;
use crate::kind::{BUILT_IN, Kind, resource_id};
use crate::request::{Address, Request, not_found};
use crate::roles::{Action, covers};
use crate::selector::Selector;
use crate::state::State;
use crate::store::{Key, parse};
use crate::table;
use crate::versions::Versions;
use serde_json::{Value, json};
use std::sync::Arc;

#[derive(Debug)]
pub(crate) struct Scope {
    /// The version in the address.
    pub(crate) kind: Arc<Kind>,
    pub(crate) versions: Arc<Versions>,
    /// The workspace is empty for all tenants of an export.
    pub(crate) key: Key,
    pub(crate) route: Route,
    pub(crate) selector: Selector,
}

#[derive(Debug)]
pub(crate) enum Route {
    Workspace,
    /// The endpoint of an export, for one of its own kinds.
    Exported(Key),
    /// The endpoint of an export, for another kind and a verb that tenants have to accept.
    Claimed(Key, &'static str),
    /// The endpoint of an export, for reading the bindings to it.
    Bindings(Key),
}

impl Scope {
    /// Converts a stored object to the version in the address.
    pub(crate) fn present(&self, object: Value) -> Result<Value, Failure> {
        self.versions.present(object, &self.kind)
    }
}

impl State {
    pub(crate) fn scope(&self, request: &Request, verb: &'static str) -> Result<Scope, Failure> {
        let address = &request.address;
        let mut cluster = self.authorize(&request.user, address, verb)?;
        if address.tenant == "*" && !matches!(verb, "list" | "watch") {
            let details = json!({"causes": [{"reason": "UnexpectedServerResponse", "message": "404 page not found"}]});
            return Err(
                Failure::new(404, "NotFound", "name a tenant instead of `*`").details(&details)
            );
        }
        let id = resource_id(&address.group, &address.plural);
        let (table, route) = if address.export.is_empty() {
            (self.table(&cluster, &id).ok_or(PAGE_NOT_FOUND)?, Route::Workspace)
        } else {
            let denied = || address.forbidden(&format!("no binding of the export allows `{verb}`"));
            let export = Key::new(table::EXPORTS, &cluster, "", &address.export);
            cluster = if address.tenant == "*" {
                String::new()
            } else {
                self.resolve(&address.tenant).ok_or_else(denied)?
            };
            self.route(export, &cluster, &id, verb).ok_or_else(denied)?
        };
        let versions = self.kinds.get(&table).ok_or(PAGE_NOT_FOUND)?.clone();
        let kind = versions
            .served()
            .find(|kind| is_served(kind, address, verb))
            .ok_or(PAGE_NOT_FOUND)?
            .clone();
        // With the identity of another export in its status, a provider could read the objects of
        // that export's tenants.
        if verb != "get" && !address.subresource.is_empty() && BUILT_IN.contains_key(&table) {
            return Err(address.forbidden("only the control plane writes the status"));
        }
        let selector =
            Selector::parse(&request.options.label_selector, &request.options.field_selector)?;
        Ok(Scope {
            kind,
            versions,
            key: Key::new(&table, &cluster, &address.namespace, &address.name),
            route,
            selector,
        })
    }

    /// Returns false for the bindings to other exports, and for a claimed object that lacks the
    /// labels to which the tenant has limited the claim.
    pub(crate) fn reaches(&self, scope: &Scope, cluster: &str, object: &Value) -> bool {
        let has_all = |labels: Value| {
            labels.members().all(|(name, value)| object["metadata"]["labels"][name] == *value)
        };
        match &scope.route {
            Route::Workspace | Route::Exported(_) => true,
            Route::Claimed(export, verb) => {
                self.claimed_labels(export, cluster, &scope.key.table, verb).is_some_and(has_all)
            }
            Route::Bindings(export) => {
                object["status"]["apiExportClusterName"] == export.cluster
                    && object["spec"]["reference"]["export"]["name"] == export.name
            }
        }
    }

    /// Checks the roles of the user, and returns the id of the addressed workspace.
    fn authorize(&self, user: &User, address: &Address, verb: &str) -> Result<String, Failure> {
        let denied = || {
            address.forbidden(&format!("the user may not {verb} this resource in this workspace"))
        };
        let missing = || not_found("tenancy.kcp.io", "workspaces", &address.cluster);
        let is_path = address.cluster.contains(':');
        let cluster = self
            .resolve(&address.cluster)
            .ok_or_else(|| if is_path { missing() } else { denied() })?;
        // A kcp with several shards finds the workspace of a service account by its id only.
        if is_path && user.is_service_account() {
            return Err(address
                .forbidden("service accounts must use the id of their workspace, not its path"));
        }
        let resource = format!("{}/{}", address.plural, address.subresource);
        let is_allowed = if address.export.is_empty() {
            let resource = resource.trim_end_matches('/');
            self.is_allowed(
                user,
                &cluster,
                Action::Resource { verb, group: &address.group, resource, name: &address.name },
            )
        } else {
            let content = Action::Resource {
                verb,
                group: "apis.kcp.io",
                resource: "apiexports/content",
                name: &address.export,
            };
            self.is_granted(user, &cluster, content)
        };
        if is_allowed { Ok(cluster) } else { Err(denied()) }
    }

    /// Finds the table of a kind at the endpoint of an export.
    fn route(
        &self,
        export: Key,
        tenant: &str,
        id: &str,
        verb: &'static str,
    ) -> Option<(String, Route)> {
        let object = self.store.get(&export);
        let is_bound =
            |table: &String| tenant.is_empty() || self.table(tenant, id).as_ref() == Some(table);
        let table = format!("{id}:{}", object["status"]["identityHash"].as_str()?);
        let mut resources = object["spec"]["resources"].items().iter();
        if resources
            .any(|resource| resource_id(resource["group"].text(), resource["name"].text()) == id)
        {
            return is_bound(&table).then_some((table, Route::Exported(export)));
        }
        let mut claims = object["spec"]["permissionClaims"].items().iter();
        let claim =
            claims.find(|claim| resource_id_of(claim) == id && covers(&claim["verbs"], verb));
        if let Some(claim) = claim {
            let table = exported_table(claim);
            // kcp takes the verbs that both lists have, so a `*` counts only if it is in both.
            let has_wildcards = covers(&claim["verbs"], "*")
                && self.claimed_labels(&export, tenant, &table, "*").is_some();
            let verb = if has_wildcards || !claim["verbs"].items().contains(&verb.into()) {
                "*"
            } else {
                verb
            };
            let is_accepted =
                tenant.is_empty() || self.claimed_labels(&export, tenant, &table, verb).is_some();
            if is_accepted && is_bound(&table) {
                return Some((table, Route::Claimed(export, verb)));
            }
        }
        let is_tenant =
            tenant.is_empty() || self.store.below(tenants(&export, tenant)).next().is_some();
        let reads_bindings = id == table::BINDINGS && matches!(verb, "get" | "list" | "watch");
        (reads_bindings && is_tenant).then(|| (id.to_owned(), Route::Bindings(export)))
    }

    /// Returns `None` unless the tenant has accepted exactly this verb.
    fn claimed_labels(&self, export: &Key, tenant: &str, table: &str, verb: &str) -> Option<Value> {
        let mut claims = self
            .store
            .below(tenants(export, tenant))
            .map(|(_, claims)| parse(claims)[table].take());
        claims
            .find(|claim| claim["verbs"].items().contains(&verb.into()))
            .map(|mut claim| claim["selector"]["matchLabels"].take())
    }
}

fn is_served(kind: &Kind, address: &Address, verb: &str) -> bool {
    let fits_scope =
        kind.is_namespaced != address.namespace.is_empty() || matches!(verb, "list" | "watch");
    let has_subresource =
        address.subresource.is_empty() || address.subresource == "status" && kind.has_status;
    kind.group == address.group && kind.version == address.version && fits_scope && has_subresource
}
