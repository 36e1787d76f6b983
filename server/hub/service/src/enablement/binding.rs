//! API bindings, with the parts of their status that only the hub reads.

use counterpart_hub_protocol::kinds::{APIBinding, APIBindingSpec, ExportedClaim, qualified_name};
use counterpart_hub_protocol::{ControlPlane, if_found};
use hub::types::EnablementState as State;
use kube::Api;
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, Object};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The objects in one response while they are counted.
const PAGE_SIZE: u32 = 50;

pub(crate) type Binding = Object<APIBindingSpec, BindingStatus>;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct BindingStatus {
    phase: String,
    conditions: Vec<Condition>,
    /// The kinds that the workspace has through this binding. With a conflict, these are the ones
    /// without it.
    bound_resources: Vec<BoundResource>,
    export_permission_claims: Vec<ExportedClaim>,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
struct Condition {
    r#type: String,
    status: String,
    reason: String,
    message: String,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct BoundResource {
    group: String,
    resource: String,
    storage_versions: Vec<String>,
}

/// What a workspace has of the kinds of a binding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Content {
    Empty,
    Objects,
    /// A kind cannot be listed, as in the first moments after it was bound.
    Unknown,
}

pub(crate) fn bindings_of(plane: &ControlPlane, cluster: &str) -> Api<Binding> {
    Api::all_with(plane.workspace(cluster), &ApiResource::erase::<APIBinding>(&()))
}

pub(crate) fn new_binding(name: &str, spec: APIBindingSpec) -> Binding {
    Binding::new(name, &ApiResource::erase::<APIBinding>(&()), spec)
}

/// The meaning of the status of a binding.
pub(crate) trait BindingExt {
    /// Whether the binding has ever worked. It keeps the phase `Bound` while it is being deleted,
    /// and after its export is gone.
    fn was_bound(&self) -> bool;

    /// The message of kcp, if the binding has never worked because the workspace has other kinds
    /// with the same names.
    fn naming_conflict(&self) -> Option<&str>;

    /// The claims of the export; `None` while kcp may not have looked at it.
    fn exported_claims(&self) -> Option<&[ExportedClaim]>;

    /// The state, and what is being waited for or wrong.
    fn state(&self) -> (State, Option<&str>);

    /// Whether the provider and others can rely on it.
    fn is_active(&self) -> bool {
        matches!(self.state().0, State::Enabled | State::Enabling)
    }
}

impl BindingExt for Binding {
    fn was_bound(&self) -> bool {
        self.status.as_ref().is_some_and(|status| status.phase == "Bound")
    }

    fn naming_conflict(&self) -> Option<&str> {
        conflict(self).filter(|_| !self.was_bound())
    }

    fn exported_claims(&self) -> Option<&[ExportedClaim]> {
        self.status
            .as_ref()
            .filter(|_| self.was_bound())
            .map(|status| status.export_permission_claims.as_slice())
    }

    fn state(&self) -> (State, Option<&str>) {
        let problem =
            |name: &str| failed_condition(self, name).map(|condition| condition.message.as_str());
        if self.metadata.deletion_timestamp.is_some() {
            return (State::Disabling, problem("BindingResourceDeleteSuccess"));
        }
        if let Some(message) = problem("APIExportValid").or(self.naming_conflict()) {
            return (State::Broken, Some(message));
        }
        if self.was_bound() {
            // A kind that the provider adds later can have a conflict too. The others keep working.
            return (State::Enabled, conflict(self).or(problem("PermissionClaimsValid")));
        }
        (State::Enabling, problem("Ready"))
    }
}

fn conflict(binding: &Binding) -> Option<&str> {
    let condition = failed_condition(binding, "BindingUpToDate")?;
    (condition.reason == "NamingConflicts").then_some(condition.message.as_str())
}

fn failed_condition<'b>(binding: &'b Binding, name: &str) -> Option<&'b Condition> {
    binding
        .status
        .as_ref()?
        .conditions
        .iter()
        .find(|condition| condition.r#type == name && condition.status == "False")
}

/// Looks for the objects that would be deleted together with a binding.
pub(crate) async fn find_content(
    plane: &ControlPlane,
    cluster: &str,
    binding: &Binding,
) -> Result<Content, kube::Error> {
    let Some(status) = &binding.status else { return Ok(Content::Empty) };
    for bound in &status.bound_resources {
        let Some(objects) = bound.objects(plane, cluster) else { return Ok(Content::Unknown) };
        match if_found(objects.list(&ListParams::default().limit(1)).await)? {
            None => return Ok(Content::Unknown),
            Some(list) if !list.items.is_empty() => return Ok(Content::Objects),
            Some(_) => {}
        }
    }
    Ok(Content::Empty)
}

/// Counts the objects that would be deleted together with a binding, by kind. A kind that cannot be
/// listed has no number.
pub(crate) async fn count_objects(
    plane: &ControlPlane,
    cluster: &str,
    binding: &Binding,
) -> Result<BTreeMap<String, Option<u64>>, kube::Error> {
    let mut counts = BTreeMap::new();
    let Some(status) = &binding.status else { return Ok(counts) };
    for bound in &status.bound_resources {
        let count = match bound.objects(plane, cluster) {
            Some(objects) => if_found(Box::pin(count(&objects)).await)?,
            None => None,
        };
        counts.insert(qualified_name(&bound.group, &bound.resource), count);
    }
    Ok(counts)
}

async fn count(objects: &Api<DynamicObject>) -> Result<u64, kube::Error> {
    let mut parameters = ListParams::default().limit(PAGE_SIZE);
    let mut total = 0;
    loop {
        let page = objects.list(&parameters).await?;
        total += page.items.len() as u64;

        // A server that tells how many remain spares the further pages.
        if let Some(remaining) = page.metadata.remaining_item_count {
            return Ok(total + remaining.unsigned_abs());
        }
        match page.metadata.continue_.filter(|token| !token.is_empty()) {
            Some(token) => parameters.continue_token = Some(token),
            None => return Ok(total),
        }
    }
}

impl BoundResource {
    /// The objects of all namespaces; `None` while the kind has no version.
    fn objects(&self, plane: &ControlPlane, cluster: &str) -> Option<Api<DynamicObject>> {
        let version = self.storage_versions.last()?;
        let kind = GroupVersionKind::gvk(&self.group, version, "");
        let resource = ApiResource::from_gvk_with_plural(&kind, &self.resource);
        Some(Api::all_with(plane.workspace(cluster), &resource))
    }
}
