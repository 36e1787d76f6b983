//! Cluster roles: reviews of any user's access, and the protection against granting more than one
//! has.

use crate::client::{Client, object, start};
use counterpart_plane::Settings;
use serde_json::{Value, json};

const ACCESS: &str = "system:kcp:workspace:access";

fn role(name: &str, rule: &Value) -> Value {
    object("ClusterRole", name, json!({"rules": [rule]}))
}

fn grant(role: &str, kind: &str, name: &str) -> Value {
    let fields = json!({"roleRef": {"kind": "ClusterRole", "name": role}, "subjects": [{"kind": kind, "name": name}]});
    object("ClusterRoleBinding", &format!("{role}-{name}"), fields)
}

async fn review(client: &Client, code: u16, cluster: &str, spec: &Value) -> Value {
    let review = json!({"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": spec});
    client.post(code, cluster, review).await["status"]["allowed"].clone()
}

#[tokio::test]
async fn a_review_needs_access_to_the_workspace_and_a_rule() {
    let (_plane, admin) = start(Settings::default()).await;
    let shop = admin.workspace("shop").await;
    admin.create(&shop, object("Workspace", "child", json!({}))).await;
    let rule = json!({"verbs": ["use"], "apiGroups": ["apis.kcp.io"], "resources": ["apibindings"], "resourceNames": ["a"]});
    for object in [
        role("user", &rule),
        role("pages", &json!({"verbs": ["get"], "nonResourceURLs": ["/pages/*"]})),
        grant("cluster-admin", "User", "ada"),
        grant(ACCESS, "Group", "staff"),
        grant("user", "User", "bob"),
        grant("pages", "Group", "system:authenticated"),
    ] {
        admin.create(&shop, object).await;
    }
    let path =
        |verb: &str, path: &str| json!({"nonResourceAttributes": {"verb": verb, "path": path}});
    let binding = |verb: &str, name: &str| json!({"resourceAttributes": {"verb": verb, "group": "apis.kcp.io", "resource": "apibindings", "name": name}});
    for (cluster, user, groups, mut spec, expected) in [
        ("root:shop", "ada", "", binding("delete", "a"), true),
        ("root:shop", "ada", "", path("access", "/"), true),
        ("root:shop:child", "ada", "", path("access", "/"), false),
        ("root:shop", "eve", "ada", path("access", "/"), false),
        ("root:shop", "bob", "", binding("use", "a"), false),
        ("root:shop", "bob", "staff", binding("use", "a"), true),
        ("root:shop", "bob", "staff", binding("use", "b"), false),
        ("root:shop", "bob", "staff", binding("use", ""), false),
        ("root:shop", "bob", "staff", binding("delete", "a"), false),
        ("root:shop", "eve", "staff", path("get", "/pages/1"), false),
        ("root:shop", "eve", "staff system:authenticated", path("get", "/pages/1"), true),
        ("root:shop", "eve", "staff system:authenticated", path("get", "/other"), false),
        ("root:shop", "eve", "system:authenticated", path("get", "/pages/1"), false),
        ("root", "eve", "system:authenticated", path("access", "/"), true),
        ("root:shop", "eve", "system:kcp:admin", binding("delete", "a"), true),
    ] {
        spec["user"] = user.into();
        spec["groups"] = groups.split_whitespace().collect();
        assert_eq!(review(&admin, 201, cluster, &spec).await, expected, "{cluster}: {spec}");
    }
    review(&admin, 422, &shop, &json!({"user": "ada"})).await;
    review(&admin, 422, &shop, &path("access", "/")).await;
    review(&admin.account("root").await, 403, &shop, &json!({"user": "ada"})).await;
    admin
        .get(405, &format!("/clusters/{shop}/apis/authorization.k8s.io/v1/subjectaccessreviews"))
        .await;
}

#[tokio::test]
async fn users_grant_only_what_they_have() {
    let (_plane, admin) = start(Settings::default()).await;
    let shop = admin.workspace("shop").await;
    let robot = admin.account(&shop).await;
    admin
        .delete(
            200,
            &format!(
                "/clusters/{shop}/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/robot"
            ),
        )
        .await;
    let rule = |verb: &str, resource: &str| json!({"verbs": [verb], "apiGroups": ["*"], "resources": [resource]});
    admin.create(&shop, role("creator", &rule("create", "*"))).await;
    admin.create(&shop, grant("creator", "Group", "system:serviceaccounts")).await;

    robot.post(201, &shop, role("less", &rule("create", "secrets"))).await;
    robot.post(403, &shop, role("more", &rule("*", "secrets"))).await;
    robot.post(201, &shop, grant("less", "User", "eve")).await;
    robot.post(404, &shop, grant("future", "User", "eve")).await;
    robot.post(403, &shop, grant("cluster-admin", "User", "eve")).await;
    admin.create(&shop, role("binder", &rule("bind", "clusterroles"))).await;
    admin.create(&shop, grant("binder", "User", "system:serviceaccount:default:robot")).await;
    robot.post(201, &shop, grant("cluster-admin", "User", "eve")).await;
}
