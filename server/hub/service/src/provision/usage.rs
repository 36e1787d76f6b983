//! Finds out whether any workspace binds an export of a provider.
//!
//! The search reads the bindings of every workspace. Endpoint slices and the virtual workspaces of exports would be
//! quicker, but they belong to the provider, and can be missing or late while tenants still have objects.

use crate::platform::PROVIDERS;
use counterpart_hub_protocol::kinds::{APIBinding, APIExportEndpointSlice, ExportReference, Workspace};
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

struct Contents {
    bound: Vec<ExportReference>,
    /// The paths of the workspaces inside.
    children: Vec<String>,
}

/// Describes the uses of the API of the provider with this workspace.
pub(super) async fn find_use(plane: &ControlPlane, provider: &Workspace) -> Result<Option<String>, Unreadable> {
    let Some(cluster) = &provider.spec.cluster else { return Ok(None) };
    let own_path = format!("{PROVIDERS}:{}", provider.name_any());
    let unreadable = |path: &str, error| Unreadable { path: path.to_owned(), error: Box::new(error) };
    // With a grant, workspaces that are not tenants of the hub can bind too.
    let mut open = vec!["root".to_owned()];
    let mut users = BTreeSet::new();
    while let Some(path) = open.pop() {
        let contents = match read_workspace(plane, &path).await {
            Ok(contents) => contents,
            Err(error) if users.is_empty() => return Err(unreadable(&path, error)),
            Err(_) => return Ok(Some(format!("at least {}", describe(&users)))),
        };
        if contents.bound.iter().any(|export| export.path == own_path || export.path == *cluster) {
            users.insert(path);
        }
        open.extend(contents.children);
    }
    if !users.is_empty() {
        return Ok(Some(describe(&users)));
    }
    // An endpoint reveals bindings outside the tree, and those made during the search. kcp does not keep slices
    // without a path up to date.
    let slices = plane.objects::<APIExportEndpointSlice>(cluster).list(&ListParams::default()).await;
    let slices = slices.map_err(|error| unreadable(&own_path, error))?;
    let used = slices.iter().find(|slice| slice.spec.export.path == own_path && !slice.endpoints().is_empty());
    Ok(used.map(|slice| format!("the endpoint slice `{}` reports a binding", slice.name_any())))
}

fn describe(users: &BTreeSet<String>) -> String {
    let names: Vec<_> = users.iter().take(NAMED).map(|path| format!("`{path}`")).collect();
    let names = names.join(", ");
    match users.len() {
        1 => format!("1 workspace binds the provider's API: {names}"),
        count if count <= NAMED => format!("{count} workspaces bind the provider's API: {names}"),
        count => format!("{count} workspaces bind the provider's API: {names} and {} more", count - NAMED),
    }
}

async fn read_workspace(plane: &ControlPlane, path: &str) -> Result<Contents, kube::Error> {
    let all = ListParams::default();
    let bindings = plane.objects::<APIBinding>(path).list(&all).await?;
    let bound: Vec<_> = bindings.into_iter().map(|binding| binding.spec.reference.export).collect();
    let children = plane.objects::<Workspace>(path).list(&all).await;
    // 404 means "no children" only where the kind is not expected.
    let has_tenancy = path == "root" || bound.iter().any(|export| export.name == TENANCY);
    let children = if has_tenancy { Some(children?) } else { if_found(children)? };
    let scheduled = children.into_iter().flatten().filter(|child| child.spec.cluster.is_some());
    Ok(Contents { bound, children: scheduled.map(|child| format!("{path}:{}", child.name_any())).collect() })
}

#[cfg(test)]
mod tests {
    #[test]
    fn many_workspaces_are_counted() {
        let users = ["g", "f", "e", "d", "c", "b", "a"].map(str::to_owned).into();
        assert_eq!(super::describe(&users), "7 workspaces bind the provider's API: `a`, `b`, `c`, `d`, `e` and 2 more");
    }
}
