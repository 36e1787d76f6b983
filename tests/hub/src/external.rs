//! A control plane that the tests did not start, such as a real kcp.
//!
//! The hub works below a fixed path, so only one test at a time can use it, and each begins by deleting `root:kedge`.

use crate::{Account, PROVIDERS, eventually};
use serde_json::json;
use tokio::sync::{Mutex, MutexGuard};

const ROOTS: &str = "/clusters/root/apis/tenancy.kcp.io/v1alpha1/workspaces";
/// Marks a workspace `root:kedge` that may be deleted.
const LABEL: &str = "created-by-hub-tests";

/// The text of the kubeconfig. `KUBECONFIG` itself is not read: many shells have it set to a cluster that matters.
pub(crate) fn kubeconfig() -> Option<String> {
    std::env::var_os("COUNTERPART_TEST_KUBECONFIG").map(|path| std::fs::read_to_string(path).unwrap())
}

/// Waits for the end of other tests, and removes what they have left.
pub(crate) async fn reserve(admin: &Account) -> MutexGuard<'static, ()> {
    static TURN: Mutex<()> = Mutex::const_new(());
    let turn = TURN.lock().await;
    let root = format!("{ROOTS}/kedge");
    if let Some(present) = admin.get(&root).await {
        let is_own = present["metadata"]["labels"][LABEL] == "true";
        assert!(
            is_own,
            "this control plane has a workspace `root:kedge`, which the tests would delete; use another one"
        );
        for name in admin.names(PROVIDERS).await {
            admin.patch(&format!("{PROVIDERS}/{name}"), &json!({ "metadata": { "finalizers": null } })).await;
        }
        // Bindings go before the exports that they refer to.
        let parts = "/clusters/root:kedge/apis/tenancy.kcp.io/v1alpha1/workspaces";
        for workspace in [format!("{parts}/tenants"), format!("{parts}/providers"), root] {
            admin.delete(&workspace).await;
            eventually("the workspace is gone", async || admin.get(&workspace).await.is_none().then_some(())).await;
        }
    }
    let workspace = json!({
        "apiVersion": "tenancy.kcp.io/v1alpha1",
        "kind": "Workspace",
        "metadata": { "name": "kedge", "labels": { LABEL: "true" } },
        "spec": { "type": { "name": "universal", "path": "root" } },
    });
    admin.create(ROOTS, &workspace).await;
    turn
}
