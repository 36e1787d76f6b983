//! The provider SDK, with the quickstart provider.

mod entry;
mod program;
mod recovery;
mod rollback;

use crate::mcp::{Assistant, call_request};
use counterpart_hub_tests::{ENTRIES, ProviderAccess, Relay, Trouble, World, eventually, token};
use counterpart_provider::{BootstrapOptions, Hub, Manifest, Provider};
use counterpart_test_support::wait::PATIENCE;
use http::{Method, Request};
use serde_json::{Value, json};
use tokio::net::TcpListener;

pub(crate) const SHOP: (&str, &str) = ("acme", "shop");
pub(crate) const GROUP: &str = "quickstart.providers.kedge.faros.sh";
pub(crate) const KCP: &str = "/apis/apis.kcp.io";

/// Runs `init` and `serve`, and returns the address of the provider.
pub(crate) async fn start_quickstart(world: &World) -> String {
    let access = world.provision("quickstart").await;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let provider =
        init(&access, Manifest { url: Some(url.clone()), ..quickstart::manifest() }).await.unwrap();
    world.listed("quickstart").await;
    let hub = Hub::new(&world.url);
    tokio::spawn(async move {
        provider
            .serve_with(listener, quickstart::start(&provider), Some(hub), std::future::pending())
            .await
    });
    eventually("the first heartbeat has arrived", async || {
        let entry = access.account.get(&format!("{ENTRIES}/quickstart")).await?;
        (entry["status"]["reportedVersion"] == "0.1.0" && entry["status"]["backendHealthy"] == true)
            .then_some(())
    })
    .await;
    url
}

pub(crate) async fn init(
    access: &ProviderAccess,
    manifest: Manifest,
) -> Result<Provider, counterpart_provider::Error> {
    let provider = Provider::open(manifest, &access.kubeconfig).await?;
    provider.bootstrap_with(&patient(), |_, _| ()).await.map(|()| provider)
}

/// On kcp, a new workspace is not complete at once.
pub(crate) fn patient() -> BootstrapOptions {
    BootstrapOptions::default().wait(PATIENCE)
}

#[tokio::test(flavor = "multi_thread")]
async fn objects_of_the_same_name_are_reconciled_with_the_claims_of_their_tenants() {
    let world = World::start().await;
    init(&world.provision("quickstart").await, quickstart::manifest()).await.unwrap();
    world.listed("quickstart").await;
    let mut clusters = Vec::new();
    for (name, claims) in [("shop", json!([{ "resource": "configmaps" }])), ("bank", json!([]))] {
        let cluster = world.add_tenant(("acme", name), "ada").await;
        let settings = json!({
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": { "name": "greetings" },
            "data": { "signature": name },
        });
        world
            .admin
            .create(&format!("/clusters/{cluster}/api/v1/namespaces/default/configmaps"), &settings)
            .await;
        let body = json!({ "acceptedClaims": claims });
        let enable = async || {
            world.tenant("ada", ("acme", name), "quickstart/enable", Some(body.clone())).await
        };
        eventually("the provider is enabled", async || enable().await.status == 200).await;
        clusters.push(cluster);
    }
    // The controller starts after the objects were created, so it receives both in one list.
    let (shop, bank, _) = tokio::join!(
        world.greet(&clusters[0], GROUP, "Grace"),
        world.greet(&clusters[1], GROUP, "Alan"),
        start_quickstart(&world),
    );
    assert_eq!([shop, bank], ["Hello, Grace! Yours, shop", "Hello, Alan!"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_controller_outlasts_times_without_tenants() {
    let world = World::start().await;
    start_quickstart(&world).await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    for recipient in ["Grace", "Alan"] {
        world.enable(SHOP, "quickstart").await;
        assert_eq!(world.greet(&cluster, GROUP, recipient).await, format!("Hello, {recipient}!"));
        eventually("the provider is disabled", async || {
            (world.tenant("ada", SHOP, "quickstart/disable", None).await.status == 204)
                .then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backend_only_believes_tokens_that_the_hub_made_for_it() {
    let mut world = World::start().await;
    let url = start_quickstart(&world).await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "quickstart").await;
    world.add_provider("thief", json!({ "displayName": "Thief", "backend": { "url": url } })).await;
    let request = |path: &str| {
        let request =
            Request::get(path).header("authorization", format!("Bearer {}", token("ada")));
        let request = request.header("x-kedge-org", "acme").header("x-kedge-workspace", "shop");
        request
            .header("x-kedge-user", "ada")
            .header("x-kedge-cluster", &cluster)
            .body(String::new())
            .unwrap()
    };
    let list = async || world.send(request("/services/providers/quickstart/greetings")).await;
    eventually("the backend lists the greetings", async || list().await.text == "[]").await;
    assert_eq!(world.send(request("/services/providers/thief/greetings")).await.status, 401);
    world.url = url;
    assert_eq!(
        world.send(request("/greetings")).await.status,
        401,
        "the request has bypassed the hub"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn the_quickstart_rejects_invalid_input_without_asking_the_control_plane() {
    let world = World::start().await;
    start_quickstart(&world).await;
    world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "quickstart").await;
    let assistant = Assistant::connect(&world, "default").await;
    eventually("the provider has tools", async || !assistant.tools().await.is_empty()).await;

    for (spec, expected) in [
        (json!({}), "`spec.recipient` is required"),
        (json!({ "recipient": 7 }), "`spec.recipient` must be a string"),
        (json!({ "recipient": "Ada", "tone": "curt" }), "`spec.tone` must be one of"),
    ] {
        let request = Request::post("/services/providers/quickstart/greetings")
            .header("authorization", format!("Bearer {}", token("ada")))
            .header("content-type", "application/json")
            .header("x-kedge-org", "acme")
            .header("x-kedge-workspace", "shop");
        let reply = world.send(request.body(spec.to_string()).unwrap()).await;
        assert!(reply.status == 422 && reply.text.starts_with(expected), "{reply:?}");

        let params = json!({ "name": "quickstart__greet", "arguments": spec });
        let reply = world.send(call_request(&params)).await;
        assert!(reply.text.contains(expected) && reply.text.contains("-32602"), "{reply:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn init_replaces_a_slice_without_a_path() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    let slice = create_slice_without_path(&access, GROUP).await;
    let path = json!({ "spec": { "export": { "path": "root:kedge:providers:quickstart" } } });
    assert_eq!(access.account.request(Method::PATCH, &slice, Some(&path)).await.0, 422);
    start_quickstart(&world).await;
    assert_eq!(
        access.account.get(&slice).await.unwrap()["spec"]["export"]["path"],
        path["spec"]["export"]["path"]
    );
    let cluster = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "quickstart").await;
    assert_eq!(world.greet(&cluster, GROUP, "Grace").await, "Hello, Grace!");
}

/// Creates the slice as earlier releases did, and returns its address. Once the export exists, it
/// has a correct one.
pub(crate) async fn create_slice_without_path(access: &ProviderAccess, export: &str) -> String {
    let slice = json!({
        "apiVersion": "apis.kcp.io/v1alpha1",
        "kind": "APIExportEndpointSlice",
        "metadata": { "name": export },
        "spec": { "export": { "name": export } },
    });
    let list = format!("{KCP}/v1alpha1/apiexportendpointslices");
    access.account.create(&list, &slice).await;
    format!("{list}/{export}")
}

/// The objects of the five steps.
async fn created(access: &ProviderAccess) -> Vec<Value> {
    let schemas = access.account.names(&format!("{KCP}/v1alpha1/apiresourceschemas")).await;
    assert_eq!(schemas.len(), 1);
    let mut objects = Vec::new();
    for path in [
        format!("{KCP}/v1alpha1/apiresourceschemas/{}", schemas[0]),
        format!("{KCP}/v1alpha2/apiexports/{GROUP}"),
        format!("{KCP}/v1alpha1/apiexportendpointslices/{GROUP}"),
        format!(
            "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/kedge:providers:bind:{GROUP}"
        ),
        format!("{ENTRIES}/{}", access.name),
    ] {
        objects.push(access.account.get(&path).await.unwrap());
    }
    objects
}

#[tokio::test(flavor = "multi_thread")]
async fn init_survives_a_fault_at_every_request_and_then_changes_nothing() {
    let world = World::start().await;
    for (number, trouble) in
        [Trouble::NewRequestsLost, Trouble::NewResponsesLost].into_iter().enumerate()
    {
        let access = world.provision(&format!("p{number}")).await;
        let relay = Relay::start(&std::fs::read_to_string(&access.kubeconfig).unwrap()).await;
        std::fs::write(
            &access.kubeconfig,
            relay.kubeconfig(&format!("/clusters/{}", access.cluster)),
        )
        .unwrap();
        relay.cause(trouble);
        let mut manifest = quickstart::manifest();
        manifest.catalog_entry =
            manifest.catalog_entry.replacen("name: quickstart\n", &format!("name: p{number}\n"), 1);
        let provider = Provider::open(manifest, &access.kubeconfig).await.unwrap();
        // Without a pause between the attempts, of which each gets one request further.
        assert!(provider.bootstrap_with(&BootstrapOptions::default(), |_, _| ()).await.is_err());
        eventually("init succeeds", async || {
            provider.bootstrap_with(&BootstrapOptions::default(), |_, _| ()).await.is_ok()
        })
        .await;
        relay.cause(Trouble::None);
        // Controllers may still be writing a status.
        eventually("another run changes nothing", async || {
            let before = created(&access).await;
            provider.bootstrap_with(&BootstrapOptions::default(), |_, _| ()).await.unwrap();
            (created(&access).await == before).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_changed_definition_replaces_its_schema_and_keeps_resources_of_others() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    let mut manifest = quickstart::manifest();
    init(&access, manifest.clone()).await.unwrap();
    let export = format!("{KCP}/v1alpha2/apiexports/{GROUP}");
    let resources = async || access.account.get(&export).await.unwrap()["spec"]["resources"].take();
    let own = resources().await[0].take();
    let other = json!({ "group": GROUP, "name": "waves", "schema": format!("v1.waves.{GROUP}"), "storage": { "crd": {} } });
    access.account.patch(&export, &json!({ "spec": { "resources": [own, other] } })).await;
    manifest.schemas[0] = manifest.schemas[0].replace("maxLength: 80", "maxLength: 90");
    init(&access, manifest).await.unwrap();
    let after = resources().await.as_array().unwrap().clone();
    assert!(after.len() == 2 && after.contains(&other) && !after.contains(&own), "{after:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn init_explains_a_bad_schema_and_a_wrong_kubeconfig() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    init(&access, quickstart::manifest()).await.unwrap();
    let schema =
        created(&access).await[0].to_string().replace(r#""maxLength":80"#, r#""maxLength":90"#);
    let error = init(&access, Manifest { schemas: vec![schema], ..quickstart::manifest() })
        .await
        .unwrap_err();
    assert!(error.to_string().contains("exists with different content"), "{error}");

    // These get 403, like a role that is not in force yet.
    for (valid, invalid) in [("type: string }", "type: int }"), ("name: v1alpha1", "name: V_1")] {
        let mut manifest = quickstart::manifest();
        manifest.schemas[0] = manifest.schemas[0].replace(valid, invalid);
        let provider = Provider::open(manifest, &access.kubeconfig).await.unwrap();
        let error = provider
            .bootstrap_with(&patient().allow_data_loss(), |_, _| ())
            .await
            .unwrap_err()
            .to_string();
        assert!(error.starts_with(&format!("the definition of `greetings.{GROUP}`: ")), "{error}");
    }

    let entry = "{ metadata: { name: other }, spec: { displayName: Other } }";
    let error = init(&access, Manifest::new(entry, &[])).await.unwrap_err().to_string();
    assert!(
        error.contains("`root:kedge:providers:quickstart`, but the provider `other`"),
        "{error}"
    );
    assert_eq!(access.account.names(ENTRIES).await, ["quickstart"]);
    assert_eq!(access.account.names(&format!("{KCP}/v1alpha2/apiexports")).await, [GROUP]);

    let admin = world.folder.path().join("root.kubeconfig");
    let relay = Relay::start(&world.admin_kubeconfig()).await;
    std::fs::write(&admin, relay.kubeconfig("/clusters/root")).unwrap();
    let provider = Provider::open(quickstart::manifest(), &admin).await.unwrap();
    let error = provider
        .bootstrap_with(&patient(), |kind, _| panic!("{kind} was written"))
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("the workspace `root`, but") && error.contains("counterpart-hub kubeconfig"),
        "{error}"
    );

    let text = std::fs::read_to_string(&access.kubeconfig).unwrap();
    std::fs::write(&access.kubeconfig, text.replace(&access.token, "revoked")).unwrap();
    let provider = Provider::open(quickstart::manifest(), &access.kubeconfig).await.unwrap();
    let error = provider
        .bootstrap_with(&BootstrapOptions::default(), |_, _| ())
        .await
        .unwrap_err()
        .to_string();
    assert!(error.contains("if the token has been replaced, fetch"), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn binding_past_the_hub_needs_an_explicit_grant() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    let stranger = world.provision("stranger").await;
    let binding = json!({
        "apiVersion": "apis.kcp.io/v1alpha2",
        "kind": "APIBinding",
        "metadata": { "name": "direct" },
        "spec": { "reference": { "export": { "path": "root:kedge:providers:quickstart", "name": GROUP } } },
    });
    let list = format!("{KCP}/v1alpha2/apibindings");
    let bind = async || stranger.account.request(Method::POST, &list, Some(&binding)).await.0;
    init(&access, quickstart::manifest()).await.unwrap();
    assert_eq!(bind().await, 403);
    let bind_groups = vec!["system:authenticated".to_owned()];
    init(&access, Manifest { bind_groups, ..quickstart::manifest() }).await.unwrap();
    eventually("the grant is in force", async || (bind().await == 201).then_some(())).await;
}
