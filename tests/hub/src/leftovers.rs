//! Removes what earlier tests have left on a kcp.

use crate::host::Start;
use crate::{Account, LEASE, PROVIDERS, eventually};
use http::Method;
use serde_json::{Value, json};

/// Marks a workspace `root:kedge` that may be deleted.
const LABEL: &str = "created-by-hub-tests";
const SYSTEM: [&str; 2] = ["root:kedge:system:providers", "root:kedge:system:controllers"];

pub(crate) async fn remove(admin: &Account, start: Start) {
    let root = format!("{}/kedge", workspaces("root"));
    if let Some(present) = admin.get(&root).await {
        let is_own = present["metadata"]["labels"][LABEL] == "true";
        assert!(
            is_own,
            "this control plane has a workspace `root:kedge`, which the tests would delete; use \
             another"
        );
        remove_providers_and_tenants(admin).await;
        if start == Start::Clean && present["metadata"]["deletionTimestamp"].is_null() {
            return remove_state_of_hub(admin).await;
        }
        admin.delete(&root).await;
        eventually("the platform is gone", async || admin.get(&root).await.is_none()).await;
    }
    let workspace = json!({
        "apiVersion": "tenancy.kcp.io/v1alpha1",
        "kind": "Workspace",
        "metadata": { "name": "kedge", "labels": { LABEL: "true" } },
        "spec": { "type": { "name": "universal", "path": "root" } },
    });
    admin.create(&workspaces("root"), &workspace).await;
}

async fn remove_providers_and_tenants(admin: &Account) {
    for name in admin.names(PROVIDERS).await {
        delete_at_once(admin, &format!("{PROVIDERS}/{name}")).await;
    }
    let parents = ["root:kedge:tenants", "root:kedge:providers"];
    let mut doomed = Vec::new();
    for parent in parents {
        doomed.extend(descendants(admin, parent).await);
    }
    for workspace in &doomed {
        remove_bindings(admin, &format!("{}:{}", workspace.parent, workspace.name)).await;
    }
    // kcp would go through the tree level by level, with a pause of seconds at each.
    for workspace in doomed.iter().rev() {
        admin
            .request(
                Method::DELETE,
                &format!("{}/{}", workspaces(&workspace.parent), workspace.name),
                None,
            )
            .await;
    }
    for parent in parents {
        eventually("the workspaces of the last test are gone", async || {
            admin.names(&workspaces(parent)).await.is_empty()
        })
        .await;
    }
}

struct Workspace {
    parent: String,
    name: String,
}

/// Parents come before their children.
async fn descendants(admin: &Account, root: &str) -> Vec<Workspace> {
    let mut found = Vec::new();
    let mut parents = vec![root.to_owned()];
    while let Some(parent) = parents.pop() {
        for name in admin.names(&workspaces(&parent)).await {
            parents.push(format!("{parent}:{name}"));
            found.push(Workspace { parent: parent.clone(), name });
        }
    }
    found
}

/// A binding waits for the finalizers of its objects, whose controllers have ended with their test.
/// Without its own finalizer it leaves them in etcd, where nothing can reach them once the export
/// is gone. The exports of the platform stay.
async fn remove_bindings(admin: &Account, workspace: &str) {
    let list = format!("/clusters/{workspace}/apis/apis.kcp.io/v1alpha2/apibindings");
    let bindings = admin.get(&list).await.unwrap_or_default();
    for binding in bindings["items"].as_array().into_iter().flatten() {
        let path = binding["spec"]["reference"]["export"]["path"].as_str().unwrap_or_default();
        if path != "root" && !SYSTEM.contains(&path) {
            delete_at_once(
                admin,
                &format!("{list}/{}", binding["metadata"]["name"].as_str().unwrap()),
            )
            .await;
        }
    }
}

/// The lease, keys and kubeconfigs. kcp keeps the identities of exports in another namespace.
async fn remove_state_of_hub(admin: &Account) {
    admin.request(Method::DELETE, LEASE, None).await;
    for workspace in SYSTEM {
        let secrets = format!("/clusters/{workspace}/api/v1/namespaces/default/secrets");
        for name in admin.names(&secrets).await {
            admin.delete(&format!("{secrets}/{name}")).await;
        }
    }
}

async fn delete_at_once(admin: &Account, object: &str) {
    admin.request(Method::DELETE, object, None).await;
    admin
        .request(Method::PATCH, object, Some(&json!({ "metadata": { "finalizers": Value::Null } })))
        .await;
}

fn workspaces(parent: &str) -> String {
    format!("/clusters/{parent}/apis/tenancy.kcp.io/v1alpha1/workspaces")
}
