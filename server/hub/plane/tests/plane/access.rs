//! The limits of service accounts and permission claims.

use crate::client::{WORKSPACES, account, object, path, start};
use counterpart_plane::Settings;
use serde_json::json;

#[tokio::test]
async fn a_token_works_in_one_workspace_until_its_account_is_deleted() {
    let (_plane, admin) = start(Settings::default()).await;
    let (own, other) = admin.provider_and_tenant().await;
    let robot = admin.account(&own).await;
    // An account with the same name in another workspace is another user.
    admin.account(&other).await;
    robot.get(200, &format!("/clusters/{own}/api/v1/configmaps")).await;
    robot.get(403, "/clusters/root:provider/api/v1/configmaps").await;
    robot.get(403, &format!("/clusters/{other}/api/v1/configmaps")).await;
    robot.get(404, &format!("/clusters/{other}/apis")).await;
    admin
        .delete(200, &format!("/clusters/{own}/api/v1/namespaces/default/serviceaccounts/robot"))
        .await;
    admin.create(&own, object("ServiceAccount", "robot", json!({}))).await;
    robot.get(401, &format!("/clusters/{own}/api/v1/configmaps")).await;
}

#[tokio::test]
async fn what_a_public_kcp_turns_off_is_missing() {
    let (_plane, admin) = start(Settings::default()).await;
    admin.get(404, &format!("{WORKSPACES}/~")).await;
    admin.get(404, "/clusters/root/debug/pprof/").await;

    let robot = admin.account("root").await;
    robot.get(200, "/clusters/root/version").await;
    admin.delete(200, "/clusters/root/api/v1/namespaces/default/serviceaccounts/robot").await;
    robot.get(401, "/clusters/root/version").await;
    robot.get(401, "/readyz").await;
}

#[tokio::test]
async fn only_a_new_account_gets_a_new_token() {
    let (_plane, admin) = start(Settings::default()).await;
    let robot = admin.account("root").await;
    let [account, _, secret] = account();
    let secret_path = path("root", &secret);
    let maps = "/clusters/root/api/v1/configmaps";
    admin.delete(200, &secret_path).await;
    robot.get(401, maps).await;
    admin.create("root", secret.clone()).await;
    robot.get(200, maps).await;

    admin.delete(200, &path("root", &account)).await;
    admin.create("root", secret.clone()).await;
    admin.get(404, &secret_path).await;
    admin.create("root", account).await;
    admin.create("root", secret).await;
    assert!(admin.get(200, &secret_path).await["data"]["token"].is_string());
    robot.get(401, maps).await;
}

#[tokio::test]
async fn a_provider_gets_only_what_it_claims_and_the_tenant_accepts() {
    let (_plane, admin) = start(Settings::default()).await;
    let (provider, tenant) = admin.provider_and_tenant().await;
    let shared =
        |name| object("ConfigMap", name, json!({"metadata": {"labels": {"shared": "yes"}}}));
    admin.create(&tenant, shared("shared")).await;
    admin.create(&tenant, object("ConfigMap", "private", json!({}))).await;
    admin.create("root", shared("unbound")).await;

    let robot = admin.account(&provider).await;
    let endpoint = format!("/services/apiexport/{provider}/widgets/clusters");
    let maps = format!("{endpoint}/{tenant}/api/v1/namespaces/default/configmaps");
    let visible = robot.get(200, &format!("{maps}/shared")).await;
    assert_eq!(
        robot.get(200, &format!("{endpoint}/*/api/v1/configmaps")).await["items"],
        json!([visible])
    );
    robot.get(404, &format!("{maps}/private")).await;
    robot.delete(403, &format!("{maps}/shared")).await;
    robot.delete(404, &format!("{endpoint}/*/api/v1/namespaces/default/configmaps")).await;
    robot.check(403, &format!("PUT {maps}/shared"), shared("shared")).await;
    robot.check(403, &format!("PATCH {maps}/shared"), json!({"metadata": {"labels": null}})).await;
    // Apply neither takes over a hidden object, nor creates one without the verb `create`.
    for (code, name) in [(200, "shared"), (404, "private"), (403, "new")] {
        robot.check(code, &format!("PATCH {maps}/{name}?fieldManager=robot"), shared(name)).await;
    }
    robot.get(403, &format!("{endpoint}/{tenant}/api/v1/secrets")).await;
    robot.get(403, &format!("{endpoint}/root/api/v1/configmaps")).await;
}

#[tokio::test]
async fn identities_of_exports_and_workspaces_cannot_be_forged() {
    let (_plane, admin) = start(Settings::default()).await;
    let (provider, _) = admin.provider_and_tenant().await;
    let status =
        format!("PATCH /clusters/{provider}/apis/apis.kcp.io/v1alpha2/apiexports/widgets/status");
    admin.check(403, &status, json!({"status": {"identityHash": "stolen"}})).await;
    let patch = json!({"metadata": {"finalizers": null}, "spec": {"cluster": "root"}});
    assert_eq!(
        admin.check(200, &format!("PATCH {WORKSPACES}/provider"), patch).await["spec"]["cluster"],
        provider
    );
    admin.delete(200, &format!("{WORKSPACES}/provider")).await;
    admin.get(403, &format!("/clusters/{provider}/api/v1/namespaces")).await;
    admin.get(200, "/clusters/root/api/v1/namespaces/default").await;
}
