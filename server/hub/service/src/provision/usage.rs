//! Finds out whether any workspace binds an export of a provider.
//!
//! The search reads the bindings of every workspace. Endpoint slices and the virtual workspaces of
//! exports would be quicker, but they belong to the provider, and can be missing or late while
//! tenants still have objects.

use crate::platform::PROVIDERS;
use counterpart_hub_protocol::kinds::{
    APIBinding, APIExportEndpointSlice, ExportReference, Workspace,
};
use counterpart_hub_protocol::{ControlPlane, if_found};
use kube::ResourceExt;
use kube::api::ListParams;
use std::collections::BTreeSet;

/// The export that lets a workspace have workspaces of its own.
const TENANCY: &str = "tenancy.kcp.io";
/// The number of workspaces that a description names.
const NAMED: usize = 5;

/// A workspace whose bindings or children cannot be read.
pub(super) struct Unreadable {
    pub(super) path: String,
    pub(super) error: Box<kube::Error>,
}

#[derive(Default)]
struct Contents {
    bound: Vec<ExportReference>,
    /// The paths of the workspaces inside.
    children: Vec<String>,
}

/// Describes the uses of the API of the provider with this workspace.
///
/// The search goes on if a workspace in `skippable` cannot be read. Whatever can be read of it
/// still counts.
pub(super) async fn find_use(
    plane: &ControlPlane,
    provider: &Workspace,
    skippable: &[&str],
) -> Result<Option<String>, Unreadable> {
    let Some(cluster) = &provider.spec.cluster else { return Ok(None) };
    let own_path = format!("{PROVIDERS}:{}", provider.name_any());
    let unreadable =
        |path: &str, error| Unreadable { path: path.to_owned(), error: Box::new(error) };
    // With a grant, workspaces that are not tenants of the hub can bind too.
    let mut open = vec!["root".to_owned()];
    let mut users = BTreeSet::new();
    while let Some(path) = open.pop() {
        let mut contents = Contents::default();
        match contents.read(plane, &path).await {
            Ok(()) => {}
            Err(_) if skippable.contains(&path.as_str()) => {}
            Err(error) if users.is_empty() => return Err(unreadable(&path, error)),
            Err(_) => return Ok(Some(format!("at least {}", describe(&users)))),
        }
        if contents.bound.iter().any(|export| export.path == own_path || export.path == *cluster) {
            users.insert(path);
        }
        open.extend(contents.children);
    }
    if !users.is_empty() {
        return Ok(Some(describe(&users)));
    }
    // An endpoint reveals bindings outside the tree, in skipped workspaces, and those made during
    // the search. kcp does not keep slices without a path up to date.
    let slices =
        match plane.objects::<APIExportEndpointSlice>(cluster).list(&ListParams::default()).await {
            Ok(slices) => slices,
            Err(_) if skippable.contains(&own_path.as_str()) => return Ok(None),
            Err(error) => return Err(unreadable(&own_path, error)),
        };
    let used = slices
        .iter()
        .find(|slice| slice.spec.export.path == own_path && !slice.endpoints().is_empty());
    Ok(used.map(|slice| format!("the endpoint slice `{}` reports a binding", slice.name_any())))
}

fn describe(users: &BTreeSet<String>) -> String {
    let names: Vec<_> = users.iter().take(NAMED).map(|path| format!("`{path}`")).collect();
    let names = names.join(", ");
    match users.len() {
        1 => format!("1 workspace binds the provider's API: {names}"),
        count if count <= NAMED => format!("{count} workspaces bind the provider's API: {names}"),
        count => format!(
            "{count} workspaces bind the provider's API: {names} and {} more",
            count - NAMED
        ),
    }
}

impl Contents {
    /// After a failure, this has the part that could be read.
    async fn read(&mut self, plane: &ControlPlane, path: &str) -> Result<(), kube::Error> {
        let all = ListParams::default();
        let bindings = plane.objects::<APIBinding>(path).list(&all).await?;
        self.bound = bindings.into_iter().map(|binding| binding.spec.reference.export).collect();
        let children = plane.objects::<Workspace>(path).list(&all).await;
        // 404 means "no children" only where the kind is not expected.
        let has_tenancy = path == "root" || self.bound.iter().any(|export| export.name == TENANCY);
        let children = if has_tenancy { Some(children?) } else { if_found(children)? };
        let scheduled = children.into_iter().flatten().filter(|child| child.spec.cluster.is_some());
        self.children = scheduled.map(|child| format!("{path}:{}", child.name_any())).collect();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn many_workspaces_are_counted() {
        let users = ["g", "f", "e", "d", "c", "b", "a"].map(str::to_owned).into();
        assert_eq!(
            super::describe(&users),
            "7 workspaces bind the provider's API: `a`, `b`, `c`, `d`, `e` and 2 more"
        );
    }
}
