//! A client for requests such as `POST /clusters/root/api/v1/namespaces`, and objects that several
//! tests need.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use counterpart_plane::{Plane, Settings};
use kube::client::Body;
use serde_json::{Value, json};

pub(crate) const CONFIG_MAPS: &str = "/clusters/root/api/v1/namespaces/default/configmaps";
pub(crate) const WORKSPACES: &str = "/clusters/root/apis/tenancy.kcp.io/v1alpha1/workspaces";

pub(crate) struct Client {
    http: kube::Client,
    token: String,
}

/// Starts a control plane, and connects as its administrator.
pub(crate) async fn start(settings: Settings) -> (Plane, Client) {
    let plane = Plane::start(settings).await.unwrap();
    let http = kube::Client::try_from(kube::Config::new(plane.url().parse().unwrap())).unwrap();
    let token = plane.admin_token().to_owned();
    (plane, Client { http, token })
}

impl Client {
    /// The same user with the connections of another client.
    pub(crate) fn reconnect(self, other: &Self) -> Self {
        Self { http: other.http.clone(), token: self.token }
    }

    /// Returns as soon as the head of the response has arrived.
    pub(crate) async fn open(
        &self,
        request: &str,
        content_type: &str,
        body: String,
    ) -> (u16, Body) {
        let (method, path) = request.split_once(' ').unwrap();
        let request = axum::http::Request::builder()
            .method(method)
            .uri(path)
            .header("content-type", content_type);
        let request = request.header("authorization", format!("Bearer {}", self.token));
        let response =
            self.http.send(request.body(Body::from(body.into_bytes())).unwrap()).await.unwrap();
        (response.status().as_u16(), response.into_body())
    }

    pub(crate) async fn send(&self, request: &str, body: &Value) -> (u16, Value) {
        let content_type = match body {
            _ if !request.starts_with("PATCH") => "application/json",
            _ if request.contains("fieldManager") => "application/apply-patch+yaml",
            Value::Array(_) => "application/json-patch+json",
            _ => "application/merge-patch+json",
        };
        let (code, body) = self.open(request, content_type, body.to_string()).await;
        (code, serde_json::from_slice(&body.collect_bytes().await.unwrap()).unwrap_or_default())
    }

    pub(crate) async fn check(&self, code: u16, request: &str, body: Value) -> Value {
        let (actual, response) = self.send(request, &body).await;
        assert_eq!(actual, code, "{request}: {response}");
        response
    }

    pub(crate) async fn get(&self, code: u16, path: &str) -> Value {
        self.check(code, &format!("GET {path}"), Value::Null).await
    }

    /// Sends a merge patch.
    pub(crate) async fn patch(&self, code: u16, path: &str, changes: Value) -> Value {
        self.check(code, &format!("PATCH {path}"), changes).await
    }

    pub(crate) async fn delete(&self, code: u16, path: &str) {
        self.check(code, &format!("DELETE {path}"), Value::Null).await;
    }

    pub(crate) async fn post(&self, code: u16, cluster: &str, object: Value) -> Value {
        self.check(code, &format!("POST {}", collection(cluster, &object)), object).await
    }

    pub(crate) async fn create(&self, cluster: &str, object: Value) -> Value {
        self.post(201, cluster, object).await
    }

    /// Creates a workspace below the root, and returns its id.
    pub(crate) async fn workspace(&self, name: &str) -> String {
        self.create("root", object("Workspace", name, json!({}))).await;
        self.get(200, &format!("{WORKSPACES}/{name}")).await["spec"]["cluster"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    /// Creates a service account that administers a workspace.
    pub(crate) async fn account(&self, cluster: &str) -> Self {
        for object in account() {
            self.create(cluster, object).await;
        }
        let secret = self
            .get(200, &format!("/clusters/{cluster}/api/v1/namespaces/default/secrets/token"))
            .await;
        let token = BASE64_STANDARD.decode(secret["data"]["token"].as_str().unwrap()).unwrap();
        Self { http: self.http.clone(), token: String::from_utf8(token).unwrap() }
    }

    /// Creates the workspace `provider`, which exports widgets, and `tenant`, which binds them.
    /// Returns their ids.
    pub(crate) async fn provider_and_tenant(&self) -> (String, String) {
        let provider = self.workspace("provider").await;
        let tenant = self.workspace("tenant").await;
        let [schema, export, binding] = exported_widgets();
        self.create(&provider, schema).await;
        self.create(&provider, export).await;
        self.create(&tenant, binding).await;
        (provider, tenant)
    }
}

pub(crate) fn object(kind: &str, name: &str, mut fields: Value) -> Value {
    let version = match kind {
        "APIBinding" | "APIExport" => "apis.kcp.io/v1alpha2",
        "APIExportEndpointSlice" | "APIResourceSchema" => "apis.kcp.io/v1alpha1",
        "ClusterRole" | "ClusterRoleBinding" => "rbac.authorization.k8s.io/v1",
        "CustomResourceDefinition" => "apiextensions.k8s.io/v1",
        "Lease" => "coordination.k8s.io/v1",
        "Widget" => "example.com/v1",
        "Workspace" | "WorkspaceType" => "tenancy.kcp.io/v1alpha1",
        _ => "v1",
    };
    json_patch::merge(
        &mut fields,
        &json!({"apiVersion": version, "kind": kind, "metadata": {"name": name}}),
    );
    fields
}

/// Changes a copy of an object with a merge patch.
pub(crate) fn with(object: &Value, patch: &Value) -> Value {
    let mut copy = object.clone();
    json_patch::merge(&mut copy, patch);
    copy
}

/// The path of an object.
pub(crate) fn path(cluster: &str, object: &Value) -> String {
    format!("{}/{}", collection(cluster, object), object["metadata"]["name"].as_str().unwrap())
}

/// The path at which an object is created.
pub(crate) fn collection(cluster: &str, object: &Value) -> String {
    let [version, kind] = ["apiVersion", "kind"].map(|name| object[name].as_str().unwrap());
    let api = if version == "v1" { "api" } else { "apis" };
    let namespace = if version == "v1" && kind != "Namespace" || kind == "Lease" {
        "/namespaces/default"
    } else {
        ""
    };
    format!("/clusters/{cluster}/{api}/{version}{namespace}/{}s", kind.to_lowercase())
}

pub(crate) fn account() -> [Value; 3] {
    let role = json!({"kind": "ClusterRole", "name": "cluster-admin"});
    let subject = json!({"kind": "ServiceAccount", "name": "robot", "namespace": "default"});
    let metadata = json!({"annotations": {"kubernetes.io/service-account.name": "robot"}});
    [
        object("ServiceAccount", "robot", json!({})),
        object("ClusterRoleBinding", "robot", json!({"roleRef": role, "subjects": [subject]})),
        object(
            "Secret",
            "token",
            json!({"type": "kubernetes.io/service-account-token", "metadata": metadata}),
        ),
    ]
}

/// The provider claims `update` and the tenant accepts `delete`, in addition to the verbs on which
/// they agree.
pub(crate) fn exported_widgets() -> [Value; 3] {
    let export = json!({
        "resources": [{"group": "example.com", "name": "widgets", "schema": "v1.widgets.example.com"}],
        "permissionClaims": [{"resource": "configmaps", "verbs": ["get", "list", "patch", "update"]}],
    });
    let binding = json!({
        "reference": {"export": {"path": "root:provider", "name": "widgets"}},
        "permissionClaims": [{
            "resource": "configmaps", "verbs": ["get", "list", "patch", "delete"],
            "state": "Accepted", "selector": {"matchLabels": {"shared": "yes"}},
        }],
    });
    [
        object("APIResourceSchema", "v1.widgets.example.com", json!({"spec": widgets(None)})),
        object("APIExport", "widgets", json!({"spec": export})),
        object("APIBinding", "widgets", json!({"spec": binding})),
    ]
}

/// The definition of the kind `Widget`, for CustomResourceDefinition or APIResourceSchema objects.
pub(crate) fn widgets(schema_key: Option<&str>) -> Value {
    let fields = json!({"type": "object", "properties": {"size": {"type": "integer"}, "phase": {"type": "string"}}});
    let schema = json!({"type": "object", "properties": {"spec": fields, "status": fields}});
    let schema = schema_key.map_or(schema.clone(), |key| json!({key: schema}));
    json!({
        "group": "example.com", "scope": "Cluster",
        "names": {"plural": "widgets", "singular": "widget", "kind": "Widget", "listKind": "WidgetList"},
        "versions": [{"name": "v1", "served": true, "storage": true, "subresources": {"status": {}}, "schema": schema}],
    })
}
