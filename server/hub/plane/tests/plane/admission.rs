//! Objects that kcp rejects. Each case is a valid object with one change.

use crate::client::{
    Client, account, collection, exported_widgets, object, path, start, widgets, with,
};
use counterpart_plane::Settings;
use serde_json::{Value, json};

/// Checks the status and a part of the message for each merge patch of an object, and then creates
/// the object itself.
async fn check(client: &Client, cluster: &str, valid: &Value, cases: &[(u16, &str, Value)]) {
    for (code, expected, patch) in cases {
        let response = client.post(*code, cluster, with(valid, patch)).await;
        assert!(response["message"].as_str().unwrap().contains(expected), "{patch}: {response}");
    }
    client.create(cluster, valid.clone()).await;
}

fn named(name: &str) -> Value {
    json!({"metadata": {"name": name}})
}

fn spec(name: &str, value: Value) -> Value {
    json!({"spec": Value::from_iter([(name, value)])})
}

/// A patch that gives a schema one property.
fn property(schema: &Value) -> Value {
    let schema = json!({"type": "object", "properties": {"spec": schema}});
    spec("versions", json!([{"name": "v1", "storage": true, "schema": schema}]))
}

#[tokio::test]
async fn schemas() {
    let (_plane, admin) = start(Settings::default()).await;
    let [schema, ..] = exported_widgets();
    let first = &schema["spec"]["versions"][0];
    let two = |storage: bool| {
        spec("versions", json!([first, with(first, &json!({"name": "v2", "storage": storage}))]))
    };
    let keyed = json!({
        "type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["id"],
        "items": {"type": "object", "properties": {"id": {"type": "string"}}},
    });
    let closed = json!({"type": "object", "properties": {"a": {"type": "string"}}, "additionalProperties": false});
    let cases = [
        (403, "singular", spec("names", json!({"singular": null}))),
        (403, "listKind", spec("names", json!({"listKind": null}))),
        (403, "metadata.name", named("widgets.example.com")),
        (403, "metadata.name", named("1a.widgets.example.com")),
        (403, "one dot", with(&named("v1.widgets.example"), &spec("group", json!("example")))),
        (403, "protected", with(&named("v1.widgets.a.k8s.io"), &spec("group", json!("a.k8s.io")))),
        (422, "Conversion must be specified", two(false)),
        (
            403,
            "exactly one version",
            with(&two(true), &spec("conversion", json!({"strategy": "None"}))),
        ),
        (403, "type must be", property(&json!({"description": "anything"}))),
        (403, "items must be", property(&json!({"type": "array"}))),
        (403, "$ref", property(&json!({"$ref": "#/definitions/Spec"}))),
        (
            403,
            "uniqueItems",
            property(&json!({"type": "array", "items": {"type": "string"}, "uniqueItems": true})),
        ),
        (403, "mutually exclusive", property(&closed)),
        (403, "list-map-keys", property(&keyed)),
        (403, "regular expression", property(&json!({"type": "string", "pattern": "(?x)a"}))),
        (403, "default must", property(&json!({"type": "integer", "minimum": 1, "default": 0}))),
    ];
    check(&admin, "root", &schema, &cases).await;
}

#[tokio::test]
async fn exports_slices_and_bindings() {
    let (_plane, admin) = start(Settings::default()).await;
    let provider = admin.workspace("provider").await;
    let tenant = admin.workspace("tenant").await;
    let [schema, export, binding] = exported_widgets();
    admin.create(&provider, schema).await;
    let claim = |group: &str, resource: &str| {
        spec("permissionClaims", json!([{"group": group, "resource": resource, "verbs": ["get"]}]))
    };
    let cases = [
        (403, "identityHash is required", claim("example.org", "gadgets")),
        (403, "identityHash is required", claim("authentication.k8s.io", "tokenreviews")),
        (403, "identityHash is required", claim("tenancy.kcp.io", "workspaces")),
        (
            403,
            "must end in",
            spec("resources", json!([{"group": "a.b", "name": "widgets", "schema": "v1.widgets"}])),
        ),
    ];
    check(&admin, &provider, &export, &cases).await;

    let slice = object("APIExportEndpointSlice", "own", spec("export", json!({"name": "widgets"})));
    let missing = spec("export", json!({"name": "none", "path": "root:provider"}));
    check(&admin, &provider, &slice, &[(403, "no permission to bind", missing)]).await;

    let accepted = &binding["spec"]["permissionClaims"][0];
    let selector = |patch: Value| {
        spec("permissionClaims", json!([with(accepted, &json!({"selector": patch}))]))
    };
    let cases = [
        (403, "matchAll", selector(json!({"matchAll": true}))),
        (403, "matchAll", selector(json!({"matchLabels": null}))),
    ];
    check(&admin, &tenant, &binding, &cases).await;

    let definition = json!({"spec": widgets(Some("openAPIV3Schema"))});
    admin
        .post(403, &tenant, object("CustomResourceDefinition", "widgets.example.com", definition))
        .await;
    // Only the slice with a path, which the control plane has made, learns of the binding.
    assert!(admin.get(200, &path(&provider, &slice)).await["status"]["endpoints"].is_null());
    assert!(
        admin.get(200, &path(&provider, &with(&slice, &named("widgets")))).await["status"]
            ["endpoints"]
            .is_array()
    );
}

#[tokio::test]
async fn workspaces_and_their_types() {
    let (_plane, admin) = start(Settings::default()).await;
    let cases =
        [(422, "metadata.name", named("my.app")), (422, "metadata.name", named(&"a".repeat(64)))];
    check(&admin, "root", &object("Workspace", "shop", json!({})), &cases).await;

    let limits = json!({
        "limitAllowedParents": {"types": [{"name": "universal", "path": "root"}]},
        "limitAllowedChildren": {"types": [{"name": "team", "path": "root"}]},
        "defaultAPIBindings": [{"path": "root", "export": "tenancy.kcp.io"}],
    });
    let team = object("WorkspaceType", "team", json!({"spec": limits}));
    let cases = [
        (
            403,
            "must have a path",
            spec("limitAllowedParents", json!({"types": [{"name": "universal"}]})),
        ),
        (
            403,
            "no permission to bind",
            spec("defaultAPIBindings", json!([{"path": "root:none", "export": "a"}])),
        ),
    ];
    check(&admin, "root", &team, &cases).await;
    let of_type =
        |name: &str| object("Workspace", name, spec("type", json!({"name": name, "path": "root"})));
    let shop = admin.get(200, &path("root", &object("Workspace", "shop", json!({})))).await["spec"]
        ["cluster"]
        .take();
    let robot = admin.account(shop.as_str().unwrap()).await;
    robot.create(shop.as_str().unwrap(), of_type("universal")).await;
    robot.post(403, shop.as_str().unwrap(), of_type("team")).await;
    admin.create("root:shop", of_type("team")).await;
    for (name, limit) in [("universal", "limitAllowedChildren"), ("team", "limitAllowedParents")] {
        let response = admin.post(403, "root:shop:team", of_type(name)).await;
        assert!(response["message"].as_str().unwrap().contains(limit), "{response}");
    }
}

#[tokio::test]
async fn kinds_of_kubernetes() {
    let (_plane, admin) = start(Settings::default()).await;
    let metadata = |fields: Value| Value::from_iter([("metadata", fields)]);
    let map = object("ConfigMap", "note", json!({"immutable": true}));
    let cases = [
        (422, "metadata.labels", metadata(json!({"labels": {"a/b/c": ""}}))),
        (422, "metadata.annotations", metadata(json!({"annotations": {"a b": ""}}))),
        (
            422,
            "metadata.annotations",
            metadata(json!({"annotations": {"a": "a".repeat(256 << 10)}})),
        ),
        (422, "metadata.finalizers", metadata(json!({"finalizers": ["cleanup"]}))),
        (400, "namespace", metadata(json!({"namespace": "other"}))),
        (500, "resourceVersion", metadata(json!({"resourceVersion": "1"}))),
        (422, "data[a/b]", json!({"data": {"a/b": ""}})),
        (422, "bytes", json!({"data": {"a": "a".repeat((1 << 20) + 1)}})),
    ];
    check(&admin, "root", &map, &cases).await;
    admin.patch(422, &path("root", &map), json!({"data": {"a": "b"}})).await;
    check(
        &admin,
        "root",
        &object("Namespace", "shop", json!({})),
        &[(422, "metadata.name", named("a.b"))],
    )
    .await;
    let seconds = spec("renewTime", json!("2026-01-01T00:00:00Z"));
    check(&admin, "root", &object("Lease", "leader", json!({})), &[(422, "renewTime", seconds)])
        .await;
    let rules = json!({"rules": [{"verbs": ["get"], "resources": ["secrets"]}]});
    check(&admin, "root", &object("ClusterRole", "reader", json!({})), &[(422, "rules[0]", rules)])
        .await;

    let [robot, binding, secret] = account();
    admin.create("root", robot).await;
    let subjects = json!({"subjects": [{"kind": "ServiceAccount", "name": "robot"}]});
    check(&admin, "root", &binding, &[(422, "subjects[0]", subjects)]).await;
    check(
        &admin,
        "root",
        &secret,
        &[(422, "service-account.name", metadata(json!({"annotations": null})))],
    )
    .await;
    admin.patch(422, &path("root", &secret), json!({"type": "Opaque"})).await;
}

#[tokio::test]
async fn keywords_of_schemas_and_unknown_fields() {
    let (_plane, admin) = start(Settings::default()).await;
    let mut definition = widgets(Some("openAPIV3Schema"));
    definition["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = json!({
        "type": "object", "minProperties": 1, "maxProperties": 2,
        "oneOf": [{"required": ["size"]}, {"required": ["port"]}],
        "properties": {
            "size": {"type": "integer", "minimum": 0, "exclusiveMinimum": true, "multipleOf": 2},
            "port": {"x-kubernetes-int-or-string": true},
            "name": {"type": "string", "not": {"enum": ["ab"]}, "anyOf": [{"pattern": "^a"}, {"pattern": "^b"}]},
        },
    });
    admin
        .create(
            "root",
            object("CustomResourceDefinition", "widgets.example.com", json!({"spec": definition})),
        )
        .await;
    let widget = object("Widget", "one", json!({"spec": {"size": 2, "name": "b"}}));
    let cases = [
        (422, "exclusiveMinimum", spec("size", json!(0))),
        (422, "multipleOf", spec("size", json!(3))),
        (422, "oneOf", spec("size", Value::Null)),
        (422, "maxProperties", spec("port", json!(80))),
        (422, "int-or-string", json!({"spec": {"size": null, "port": true}})),
        (422, "anyOf", spec("name", json!("c"))),
        (422, "`not", spec("name", json!("ab"))),
    ];
    check(&admin, "root", &widget, &cases).await;

    let unknown = with(&widget, &json!({"metadata": {"name": "two"}, "spec": {"color": "red"}}));
    let post = |validation: &str| {
        format!("POST {}?fieldValidation={validation}", collection("root", &widget))
    };
    admin.check(400, &post("Strict"), unknown.clone()).await;
    let apply = format!("{}?fieldManager=test&fieldValidation=Ignore", path("root", &unknown));
    admin.patch(500, &apply, unknown.clone()).await;
    admin
        .patch(409, &apply, with(&widget, &json!({"metadata": {"name": "two", "uid": "gone"}})))
        .await;
    admin.patch(422, &path("root", &widget), json!({"metadata": {"uid": "other"}})).await;
    assert_eq!(admin.check(201, &post("Warn"), unknown).await["spec"], widget["spec"]);
}
