//! The quickstart program after a rollback from a release that added a kind or a field.

use super::program::{quickstart, run};
use super::{GROUP, KCP, SHOP, init};
use counterpart_hub_tests::{Program, ProviderAccess, World, eventually};
use counterpart_provider::Manifest;
use http::Method;
use serde_json::{Value, json};

const KEEP: (&str, &str) = ("KEDGE_KEEP_REMOVED_KINDS", "true");

#[tokio::test(flavor = "multi_thread")]
async fn the_previous_release_keeps_a_newer_kind_until_data_loss_is_allowed() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    init(&access, newer_release()).await.unwrap();
    world.listed("quickstart").await;
    let tenant = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "quickstart").await;
    let waves = format!("/clusters/{tenant}/apis/{GROUP}/v1alpha1/waves");
    create_wave(&world, &waves).await;
    let newer = export(&access).await;
    assert_eq!(newer["permissionClaims"].as_array().unwrap().len(), 2);

    let refusal = run_init(&access, &[]).await.unwrap_err();
    assert!(refusal.contains("--keep-removed-kinds"), "{refusal}");

    // Every restart of the pod reruns `init`.
    for _ in 0..2 {
        let log = run_init(&access, &[KEEP]).await.unwrap();
        assert_eq!(log.matches("keeping the kind `waves.").count(), 1, "{log}");
        let export = export(&access).await;
        assert_eq!(export["resources"], newer["resources"]);
        assert_eq!(export["permissionClaims"].as_array().unwrap().len(), 1);
    }
    let _server = Program::start(quickstart().env("KEDGE_PROVIDER_KUBECONFIG", &access.kubeconfig));
    assert_eq!(world.greet(&tenant, GROUP, "Grace").await, "Hello, Grace!");
    assert_eq!(world.admin.names(&waves).await, ["first"]);

    // Roll forward.
    init(&access, newer_release()).await.unwrap();
    assert_eq!(export(&access).await, newer);
    assert_eq!(world.admin.names(&waves).await, ["first"]);

    // Roll back again, and remove the kind later.
    run_init(&access, &[KEEP]).await.unwrap();
    run_init(&access, &[]).await.unwrap_err();
    run_init(&access, &[KEEP, ("KEDGE_ALLOW_DATA_LOSS", "true")]).await.unwrap();
    let log = run_init(&access, &[KEEP]).await.unwrap();
    assert!(!log.contains("waves"), "{log}");
    assert_eq!(export(&access).await["resources"], json!([newer["resources"][0]]));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_previous_release_keeps_a_newer_field_until_data_loss_is_allowed() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    init(&access, release_with_language()).await.unwrap();
    world.listed("quickstart").await;
    let tenant = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "quickstart").await;
    let greetings = format!("/clusters/{tenant}/apis/{GROUP}/v1alpha1/greetings");
    let greeting = json!({
        "apiVersion": format!("{GROUP}/v1alpha1"),
        "kind": "Greeting",
        "metadata": { "name": "first" },
        "spec": { "recipient": "Ada", "language": "de" },
    });
    world.admin.create(&greetings, &greeting).await;
    let newer = export(&access).await;
    // Fields are pruned when an object is written.
    let language_after_an_edit = async || {
        let edit = json!({ "metadata": { "labels": { "edit": fastrand::u32(..).to_string() } } });
        let path = format!("{greetings}/first");
        world.admin.request(Method::PATCH, &path, Some(&edit)).await.1["spec"]["language"].take()
    };

    let log = run_init(&access, &[]).await.unwrap();
    assert!(log.contains("keeping the field `.spec.language` of `greetings."), "{log}");
    let rolled_back = export(&access).await;
    run_init(&access, &[]).await.unwrap();
    assert_eq!(export(&access).await, rolled_back);
    // The field was required. Once it's optional, the workspace has the new schema.
    let _server = Program::start(quickstart().env("KEDGE_PROVIDER_KUBECONFIG", &access.kubeconfig));
    let second = greeting.to_string().replace("first", "second").replace("language", "other");
    let second: Value = serde_json::from_str(&second).unwrap();
    eventually("the field is optional", async || {
        world.admin.request(Method::POST, &greetings, Some(&second)).await.0 == 201
    })
    .await;
    assert_eq!(world.greet(&tenant, GROUP, "Grace").await, "Hello, Grace!");
    assert_eq!(language_after_an_edit().await, "de");

    // Roll forward.
    init(&access, release_with_language()).await.unwrap();
    assert_eq!(export(&access).await, newer);
    assert_eq!(language_after_an_edit().await, "de");

    let log = run_init(&access, &[("KEDGE_ALLOW_DATA_LOSS", "true")]).await.unwrap();
    assert!(log.contains("it drops the field `.spec.language`"), "{log}");
    eventually("the field is pruned", async || language_after_an_edit().await.is_null()).await;
    let log = run_init(&access, &[]).await.unwrap();
    assert!(!log.contains("language"), "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_previous_release_is_refused_if_a_newer_field_cannot_be_kept() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    let mut manifest = release_with_language();
    let structured = "type: object, properties: { text: { type: string } } }";
    manifest.schemas[0] = manifest.schemas[0]
        .replace("greeting., type: string }", &format!("greeting., {structured}"));
    init(&access, manifest).await.unwrap();
    let newer = export(&access).await;

    let refusal = run_init(&access, &[KEEP]).await.unwrap_err();
    for expected in ["changes the type of `.status.message`", "also drops `.spec.language`"] {
        assert!(refusal.contains(expected), "{refusal}");
    }
    assert_eq!(export(&access).await, newer);
}

/// The quickstart with a required `language` field.
fn release_with_language() -> Manifest {
    let mut manifest = quickstart::manifest();
    manifest.schemas[0] = manifest.schemas[0]
        .replace("[recipient]", "[recipient, language]")
        .replace("  tone: {", "  language: { type: string }\n                tone: {");
    manifest
}

/// The quickstart with a `Wave` kind and a claim on Secrets.
fn newer_release() -> Manifest {
    let mut manifest = quickstart::manifest();
    let waves = manifest.schemas[0].replace("greeting", "wave").replace("Greeting", "Wave");
    manifest.schemas.push(waves);
    manifest.catalog_entry.push_str("      - { resource: secrets, verbs: [get] }\n");
    manifest
}

/// Runs the previous release's `init`, and returns its log either way.
async fn run_init(access: &ProviderAccess, variables: &[(&str, &str)]) -> Result<String, String> {
    let mut command = quickstart();
    command.arg("init").env("KEDGE_PROVIDER_KUBECONFIG", &access.kubeconfig);
    command.envs(variables.iter().copied());
    let output = run(command).await;
    let log = String::from_utf8(output.stderr).unwrap();
    if output.status.success() { Ok(log) } else { Err(log) }
}

async fn export(access: &ProviderAccess) -> Value {
    access.account.get(&format!("{KCP}/v1alpha2/apiexports/{GROUP}")).await.unwrap()["spec"].take()
}

async fn create_wave(world: &World, list: &str) {
    let wave = json!({
        "apiVersion": format!("{GROUP}/v1alpha1"),
        "kind": "Wave",
        "metadata": { "name": "first" },
        "spec": { "recipient": "Ada" },
    });
    eventually("the kind is served", async || {
        world.admin.request(Method::POST, list, Some(&wave)).await.0 == 201
    })
    .await;
}
