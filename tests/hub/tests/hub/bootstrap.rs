//! Upgrades of a provider's API, and its claims on kinds of other providers.

use crate::sdk::{KCP, SHOP, init, patient};
use counterpart_hub_tests::{PROVIDERS, ProviderAccess, World, eventually};
use counterpart_provider::kube::Api;
use counterpart_provider::kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams};
use counterpart_provider::{Manifest, Provider};
use http::Method;
use serde_json::{Value, json};

const GROUP: &str = "example.com";

/// A definition without the names that Kubernetes fills in. The last version is the stored one.
fn definition(kind: &str, versions: &[&str]) -> Value {
    let plural = format!("{}s", kind.to_lowercase());
    let schema = json!({ "openAPIV3Schema": { "type": "object", "properties": { "size": { "type": "integer" } } } });
    let version = |name| json!({ "name": name, "served": true, "storage": versions.last() == Some(name), "schema": schema });
    json!({
        "kind": "CustomResourceDefinition",
        "metadata": { "name": format!("{plural}.{GROUP}") },
        "spec": {
            "group": GROUP,
            "scope": "Cluster",
            "names": { "kind": kind, "plural": plural },
            "versions": versions.iter().map(version).collect::<Vec<_>>(),
        },
    })
}

fn entry(name: &str) -> Value {
    json!({ "metadata": { "name": name }, "spec": { "displayName": name, "apiExport": { "name": name } } })
}

fn manifest(entry: &Value, definitions: &[Value]) -> Manifest {
    Manifest {
        schemas: definitions.iter().map(Value::to_string).collect(),
        ..Manifest::new(&entry.to_string(), &[])
    }
}

async fn export(access: &ProviderAccess) -> Value {
    access.account.get(&format!("{KCP}/v1alpha2/apiexports/{}", access.name)).await.unwrap()
}

/// Creates a widget in a version, as soon as that is served.
async fn create_widget(world: &World, cluster: &str, version: &str, name: &str) {
    let widget = json!({ "apiVersion": format!("{GROUP}/{version}"), "kind": "Widget", "metadata": { "name": name }, "size": 7 });
    let list = format!("/clusters/{cluster}/apis/{GROUP}/{version}/widgets");
    let create = async || world.admin.request(Method::POST, &list, Some(&widget)).await.0;
    eventually("the version is served", async || matches!(create().await, 201 | 409)).await;
}

#[test]
fn the_address_of_a_provider_needs_http_or_https() {
    let check = |url: &str| {
        Manifest { url: Some(url.to_owned()), ..manifest(&entry("widgets"), &[]) }.check()
    };
    for url in ["127.0.0.1:8081", "localhost:8081", "ftp://example.com", "http://"] {
        assert!(
            check(url).unwrap_err().to_string().contains("expected an http:// or https:// URL"),
            "{url}"
        );
    }
    check("https://example.com/widgets").unwrap();
}

#[test]
fn a_conversion_webhook_is_explained() {
    let warnings = |client: Value| {
        let mut widgets = definition("Widget", &["v1", "v2"]);
        widgets["spec"]["conversion"] =
            json!({ "strategy": "Webhook", "webhook": { "clientConfig": client } });
        manifest(&entry("widgets"), &[widgets]).warnings()
    };
    let error = warnings(json!({ "service": { "name": "converter" } })).unwrap_err().to_string();
    assert!(
        error.contains("`widgets.example.com` has a conversion webhook without `clientConfig.url`"),
        "{error}"
    );
    let warnings = warnings(json!({ "url": "https://converter.example" })).unwrap();
    assert!(
        warnings.len() == 1 && warnings[0].contains("which this program does not serve"),
        "{warnings:?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn an_upgrade_keeps_the_objects_of_tenants_or_is_refused() {
    let world = World::start().await;
    let access = world.provision("widgets").await;
    let own = entry("widgets");
    let with_versions =
        |versions| manifest(&own, &[definition("Widget", versions), definition("Gadget", &["v1"])]);
    init(&access, with_versions(&["v1"])).await.unwrap();
    world.listed("widgets").await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "widgets").await;
    create_widget(&world, &cluster, "v1", "old").await;

    // `v3` is never stored, so it may be dropped again.
    init(&access, with_versions(&["v3", "v1"])).await.unwrap();
    init(&access, with_versions(&["v1", "v2"])).await.unwrap();
    create_widget(&world, &cluster, "v2", "new").await;
    for version in ["v1", "v2"] {
        let list = format!("/clusters/{cluster}/apis/{GROUP}/{version}/widgets");
        eventually("both objects are listed", async || {
            world.admin.names(&list).await == ["new", "old"]
        })
        .await;
        assert_eq!(world.admin.get(&format!("{list}/old")).await.unwrap()["size"], 7);
    }

    let mut namespaced = with_versions(&["v1", "v2"]);
    namespaced.schemas[0] = namespaced.schemas[0].replace("Cluster", "Namespaced");
    let mut renamed = with_versions(&["v1", "v2"]);
    renamed.catalog_entry = renamed
        .catalog_entry
        .replace(r#""apiExport":{"name":"widgets"}"#, r#""apiExport":{"name":"w"}"#);
    let mut other_plural = with_versions(&["v1", "v2"]);
    other_plural.schemas[1] = other_plural.schemas[1].replace("gadgets", "gizmos");
    let without_gadgets = manifest(&own, &[definition("Widget", &["v1", "v2"])]);
    let schemas = format!("{KCP}/v1alpha1/apiresourceschemas");
    let state =
        async || (export(&access).await["spec"].take(), access.account.names(&schemas).await);
    let before = state().await;
    for (next, expected) in [
        (with_versions(&["v2"]), "drops the stored version `v1` of `widgets.example.com`"),
        (with_versions(&["v1"]), "drops the stored version `v2`"),
        (manifest(&own, &[definition("Widget", &["v1"])]), "drops the stored version `v2`"),
        // The suggested flag would also drop a kept kind, so the refusal has to name it.
        (manifest(&own, &[definition("Widget", &["v1"])]), "`gadgets.example.com`"),
        (other_plural, "reuses one of its names for `gizmos.example.com`"),
        (namespaced, "changes `scope`"),
        (renamed, "drops the export `widgets`"),
    ] {
        let provider = Provider::open(next, &access.kubeconfig).await.unwrap();
        for options in [patient(), patient().keep_removed_kinds()] {
            let error = provider.bootstrap_with(&options, |_, _| ()).await.unwrap_err().to_string();
            assert!(error.contains(expected) && error.contains("--allow-data-loss"), "{error}");
            assert_eq!(state().await, before);
        }
    }

    let error = init(&access, without_gadgets.clone()).await.unwrap_err().to_string();
    assert!(error.contains("drops the kind `gadgets.example.com`"), "{error}");
    assert_eq!(state().await, before);
    let provider = Provider::open(without_gadgets, &access.kubeconfig).await.unwrap();
    provider.bootstrap_with(&patient().allow_data_loss(), |_, _| ()).await.unwrap();
    assert_eq!(export(&access).await["spec"]["resources"].as_array().unwrap().len(), 1);
}

/// Installs a provider of a kind, and returns the identity hash of its export.
async fn install(world: &World, name: &str, kind: &str) -> Value {
    let access = world.provision(name).await;
    init(&access, manifest(&entry(name), &[definition(kind, &["v1"])])).await.unwrap();
    world.listed(name).await;
    eventually("the export has an identity", async || {
        Some(export(&access).await["status"]["identityHash"].take()).filter(Value::is_string)
    })
    .await
}

/// Waits until the export claims `secrets`, and exactly these other resources with these hashes.
async fn wait_for_claims(access: &ProviderAccess, mut expected: Value) {
    expected["secrets"] = "".into();
    eventually(&format!("the claims are {expected}"), async || {
        let claims = export(access).await["spec"]["permissionClaims"].take();
        let claims = claims.as_array().unwrap().iter();
        let hashes = claims.map(|claim| {
            (claim["resource"].as_str().unwrap(), claim["identityHash"].as_str().unwrap_or(""))
        });
        hashes.collect::<Value>() == expected
    })
    .await;
}

fn consumer(resources: &[&str], dependencies: &[&str]) -> Manifest {
    let mut own = entry("consumer");
    let claims = resources
        .iter()
        .map(|resource| json!({ "group": GROUP, "resource": resource, "verbs": ["list"] }));
    own["spec"]["apiExport"]["permissionClaims"] =
        claims.chain([json!({ "resource": "secrets", "verbs": ["get"] })]).collect();
    own["spec"]["dependencies"] = dependencies.iter().map(|name| json!({ "name": name })).collect();
    manifest(&own, &[definition("Report", &["v1"])])
}

#[tokio::test(flavor = "multi_thread")]
async fn the_hub_completes_claims_on_kinds_of_other_providers() {
    let mut world = World::start().await;
    let access = world.provision("consumer").await;
    install(&world, "first", "Gadget").await;
    let second = install(&world, "second", "Gadget").await;
    let provider = init(&access, consumer(&["gadgets", "widgets"], &[])).await.unwrap();
    let widgets = install(&world, "widgets", "Widget").await;
    // Two providers have gadgets, and the hub does not guess.
    wait_for_claims(&access, json!({ "widgets": widgets })).await;

    let cluster = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "widgets").await;
    create_widget(&world, &cluster, "v1", "claimed").await;
    let accepted = json!({ "acceptedClaims": [{ "group": GROUP, "resource": "widgets" }] });
    let enable =
        async || world.tenant("ada", SHOP, "consumer/enable", Some(accepted.clone())).await;
    eventually("the consumer is enabled", async || enable().await.status == 200).await;
    let kind = ApiResource::from_gvk(&GroupVersionKind::gvk(GROUP, "v1", "Widget"));
    eventually("the consumer sees the widget", async || {
        let widgets =
            Api::<DynamicObject>::all_with(provider.tenant_workspace(&cluster).await.ok()?, &kind);
        widgets.list(&ListParams::default()).await.ok()?.items.pop()
    })
    .await;

    init(&access, consumer(&["gadgets", "widgets"], &["second"])).await.unwrap();
    wait_for_claims(&access, json!({ "widgets": widgets, "gadgets": second })).await;

    let path = format!("{PROVIDERS}/second");
    world.admin.delete(&path).await;
    eventually("the provider is gone", async || world.admin.get(&path).await.is_none()).await;
    let reinstalled = install(&world, "second", "Gadget").await;
    assert_ne!(reinstalled, second);
    wait_for_claims(&access, json!({ "widgets": widgets, "gadgets": reinstalled })).await;

    // The next leader has to find out what the former one has added.
    world.end().await;
    init(&access, consumer(&[], &[])).await.unwrap();
    wait_for_claims(&access, json!({ "widgets": widgets, "gadgets": reinstalled })).await;
    world.restart().await;
    wait_for_claims(&access, json!({})).await;
}
