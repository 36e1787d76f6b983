//! Interrupted work is completed: a fault is injected after, or instead of, each single request to
//! the control plane.

use counterpart_hub::{Provisioner, connect};
use counterpart_hub_tests::{
    Backend, ENTRIES, PROVIDERS, SECRETS, Trouble, WORKSPACES, World, catalogue_entry, eventually,
};
use hub_crds::Provider;
use serde_json::{Value, json};

/// A control plane whose hub has ended, and a provisioner without a watch. Tests call it
/// themselves.
async fn stage() -> (World, Provisioner) {
    let mut world = World::start().await;
    world.end().await;
    let plane = connect(&world.kubeconfig).await.unwrap();
    (world, Provisioner::new(plane, None))
}

/// Reconciles until the object is as wanted. Errors are expected.
async fn reconcile_until(
    world: &World,
    provisioner: &Provisioner,
    name: &str,
    done: impl Fn(Option<&Value>) -> bool,
) {
    eventually("the provider converges", async || {
        let object = world.admin.get(&format!("{PROVIDERS}/{name}")).await;
        if done(object.as_ref()) {
            return Some(());
        }
        let _ = provisioner.reconcile(&serde_json::from_value(object?).unwrap()).await;
        None
    })
    .await;
}

fn is_ready(object: Option<&Value>) -> bool {
    object.is_some_and(|object| object["status"]["conditions"][0]["status"] == "True")
}

/// The faults for work that takes this many requests without one.
///
/// On kcp, the work includes polling, so a number does not identify a step, and each run takes
/// seconds.
fn faults(world: &World, requests: usize) -> Vec<Trouble> {
    let mut faults = vec![Trouble::NewRequestsLost, Trouble::NewResponsesLost];
    if !world.is_on_kcp() {
        faults.extend(
            (1..=requests)
                .flat_map(|number| [Trouble::LostRequest(number), Trouble::LostResponse(number)]),
        );
    }
    faults
}

#[tokio::test(flavor = "multi_thread")]
async fn provisioning_and_teardown_survive_a_fault_at_every_request() {
    let (world, provisioner) = stage().await;
    let secrets = world.admin.names(SECRETS).await.len();
    let add_and_remove = async |name: &str, trouble| {
        world.create_provider(name).await;
        world.relay.cause(trouble);
        reconcile_until(&world, &provisioner, name, is_ready).await;
        let provisioning = world.relay.requests().len();
        world.admin.delete(&format!("{PROVIDERS}/{name}")).await;
        world.relay.cause(trouble);
        reconcile_until(&world, &provisioner, name, |object| object.is_none()).await;
        assert_eq!(
            world.admin.names(WORKSPACES).await.len(),
            0,
            "{trouble:?}: a workspace is left"
        );
        assert_eq!(
            world.admin.names(SECRETS).await.len(),
            secrets,
            "{trouble:?}: a Secret is left"
        );
        provisioning.max(world.relay.requests().len())
    };
    let requests = add_and_remove("undisturbed", Trouble::None).await;
    assert!(requests >= 10, "{requests}");
    for (index, trouble) in faults(&world, requests).into_iter().enumerate() {
        add_and_remove(&format!("p{index}"), trouble).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_is_written_when_nothing_has_changed() {
    let (world, provisioner) = stage().await;
    let mut costs = Vec::new();
    for number in 0..5 {
        let name = format!("quiet{number}");
        world.create_provider(&name).await;
        reconcile_until(&world, &provisioner, &name, is_ready).await;
        let object = world.admin.get(&format!("{PROVIDERS}/{name}")).await.unwrap();
        let provider: Provider = serde_json::from_value(object).unwrap();
        world.relay.cause(Trouble::None);
        provisioner.reconcile(&provider).await.unwrap();
        let requests = world.relay.requests();
        assert!(requests.iter().all(|request| request.starts_with("GET ")), "{requests:?}");
        costs.push(requests.len());
    }
    assert!(costs.iter().all(|cost| *cost == costs[0]), "the cost does not grow: {costs:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn enabling_and_disabling_survive_a_fault_at_every_request() {
    let world = World::start().await;
    let tenant = ("acme", "shop");
    world
        .add_provider("quickstart", catalogue_entry("quickstart", &Backend::start().await.url))
        .await;
    let bindings = format!(
        "/clusters/{}/apis/apis.kcp.io/v1alpha2/apibindings",
        world.add_tenant(tenant, "ada").await
    );
    let before = world.admin.names(&bindings).await.len();
    let enable_and_disable = async |trouble| {
        let mut requests = 0;
        for (path, status, added) in [("quickstart/enable", 200, 1), ("quickstart/disable", 204, 0)]
        {
            world.relay.cause(trouble);
            eventually("a repeated request succeeds", async || {
                let reply =
                    world.tenant("ada", tenant, path, (added == 1).then(|| json!({}))).await;
                assert!(
                    reply.status == status || reply.headers.contains_key("retry-after"),
                    "{trouble:?}: {reply:?}"
                );
                reply.status == status
            })
            .await;
            assert_eq!(world.admin.names(&bindings).await.len(), before + added, "{trouble:?}");
            requests = requests.max(world.relay.requests().len());
        }
        requests
    };
    let requests = enable_and_disable(Trouble::None).await;
    assert!(requests >= 3, "{requests}");
    for trouble in faults(&world, requests) {
        enable_and_disable(trouble).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_status_of_an_entry_survives_a_lost_write() {
    let world = World::start().await;
    let provider = world
        .add_provider("quickstart", catalogue_entry("quickstart", &Backend::start().await.url))
        .await;
    let entry = format!("{ENTRIES}/quickstart");
    let has_reason = async |reason: &str| {
        (provider.account.get(&entry).await?["status"]["conditions"][0]["reason"] == reason)
            .then_some(())
    };
    eventually("the entry is ready", async || has_reason("EndpointsResolved").await).await;
    world.relay.cause(Trouble::LostRequest(1));
    provider
        .account
        .patch(&entry, &json!({ "spec": { "ui": { "url": "http://elsewhere" } } }))
        .await;
    eventually("the write is repeated", async || has_reason("InvalidEndpoint").await).await;
}
