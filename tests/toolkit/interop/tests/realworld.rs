//! The example `conduit`, compared with RealWorld's OpenAPI document and tested with its Postman
//! collection.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use conduit::App;
use counterpart_build::{Build, Layout, Membership, Package, Runtime};
use counterpart_test_support::components::component;
use counterpart_test_support::root;
use serde_json::Value;

/// The folder with `openapi.yml` and `Conduit.postman_collection.json`.
const REALWORLD: &str = "COUNTERPART_REALWORLD";

#[tokio::test(flavor = "multi_thread")]
async fn all_requests_of_the_collection_succeed() {
    let (Some(realworld), Some(newman)) = (component(REALWORLD), component("COUNTERPART_NEWMAN"))
    else {
        return;
    };
    let folder = tempfile::tempdir().unwrap();
    let service = App::open(folder.path().join("conduit.db")).await.unwrap().into_service();
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("APIURL=http://{}/api", listener.local_addr().unwrap());
    let app = axum::Router::new().nest_service("/api", service);
    let server = tokio::spawn(async move { axum::serve(listener, app).await });

    let mut command = Command::new(newman);
    command
        .arg("run")
        .arg(realworld.join("Conduit.postman_collection.json"))
        .args(["--color", "off"]);
    for variable in [&url, "USERNAME=ada", "EMAIL=ada@example.com", "PASSWORD=correct horse"] {
        command.args(["--global-var", variable]);
    }
    let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(
        output.status.success() && text.contains("✓"),
        "{text}{}",
        String::from_utf8_lossy(&output.stderr)
    );
    server.abort();
}

#[test]
fn the_contract_has_the_operations_and_schemas_of_realworld() {
    let Some(realworld) = component(REALWORLD) else { return };
    let official = operations(&realworld.join("openapi.yml"));
    let own = operations(&root().join("examples/conduit/contract/openapi.yaml"));
    assert!(official.contains_key("put /articles/{slug}"), "{:?}", official.keys());
    assert!(official.keys().eq(own.keys()), "{:?}\n{:?}", official.keys(), own.keys());
    for (operation, expected) in &official {
        assert_eq!(&own[operation], expected, "{operation}");
    }
}

/// What callers can notice of each operation: parameters, bodies, responses and security, with all
/// references replaced.
fn operations(document: &Path) -> BTreeMap<String, Value> {
    let package = Package {
        name: "api".to_owned(),
        runtime: Runtime::Workspace,
        membership: Membership::Plain,
    };
    let build = Build::new(document).layout(Layout::Crate(package));
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    let json = product.files.iter().find(|file| file.path == "openapi.json").unwrap();
    let document: Value = serde_json::from_str(&json.text).unwrap();
    let mut operations = BTreeMap::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        let common = item["parameters"].as_array().cloned().unwrap_or_default();
        for (method, operation) in
            item.as_object().unwrap().iter().filter(|(key, _)| *key != "parameters")
        {
            let mut operation = operation.clone();
            let own = operation["parameters"].as_array().cloned().unwrap_or_default();
            operation["parameters"] = common.iter().chain(&own).cloned().collect();
            operations.insert(format!("{method} {path}"), observable(&operation, &document));
        }
    }
    operations.insert(
        "security schemes".to_owned(),
        observable(&document["components"]["securitySchemes"], &document),
    );
    operations
}

/// Keys that callers cannot notice.
const PROSE: &[&str] = &["description", "operationId", "summary", "tags"];

/// Replaces references, removes prose and extensions, and sorts lists, whose order has no meaning.
fn observable(value: &Value, document: &Value) -> Value {
    match value {
        Value::Object(map) => {
            if let Some(reference) = map.get("$ref").and_then(Value::as_str) {
                return observable(
                    document.pointer(reference.trim_start_matches('#')).unwrap(),
                    document,
                );
            }
            let is_observable = |key: &str, value: &Value| {
                let is_prose = PROSE.contains(&key) && (value.is_string() || value.is_array());
                let is_default = value.as_object().is_some_and(serde_json::Map::is_empty)
                    || *value == Value::Bool(false);
                !is_prose && !is_default && !key.starts_with("x-")
            };
            let kept = map.iter().filter(|(key, value)| is_observable(key, value));
            kept.map(|(key, value)| (key.clone(), observable(value, document))).collect()
        }
        Value::Array(items) => {
            let mut items: Vec<Value> =
                items.iter().map(|item| observable(item, document)).collect();
            items.sort_by_key(ToString::to_string);
            Value::Array(items)
        }
        other => other.clone(),
    }
}
