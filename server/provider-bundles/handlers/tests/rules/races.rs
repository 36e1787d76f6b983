//! Concurrent requests.

use std::sync::Arc;

use counterpart_store::Outbox;
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::world::{World, with_bundle, without_bundle};

/// Sends requests concurrently, and returns status and problem code of each.
async fn all(
    world: &Arc<World>,
    requests: Vec<(&'static str, String, Value)>,
) -> Vec<(u16, String)> {
    let mut tasks = JoinSet::new();
    for (method, path, body) in requests {
        let world = world.clone();
        tasks.spawn(async move {
            let response = world.request("ada", method, &path, body).await;
            let (status, code) = response.problem();
            (status, code.to_owned())
        });
    }
    tasks.join_all().await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn each_accepted_patch_publishes_one_version() {
    let world = Arc::new(World::new().await);
    let (path, _) = world.bundle("hetzner").await;
    let publish = |number: usize| {
        let version = format!("hcloud.example.org/v{number}");
        ("PATCH", path.clone(), json!({ "provider_config_api_version": version }))
    };
    let responses = all(&world, (0..64).map(publish).collect()).await;
    let accepted = responses.iter().filter(|(status, _)| *status == 200).count();
    let stale = responses.iter().filter(|(_, code)| code == "provider_bundle_stale").count();
    assert_eq!(accepted + stale, 64, "{responses:?}");
    assert!(accepted > 0 && stale > 0, "{accepted} accepted, {stale} stale");
    let read = world.get("ada", &path).await;
    assert_eq!(read.json["latest_version"], json!(accepted + 1));
    let history = world.get("ada", &format!("{path}/versions?limit=200")).await;
    assert_eq!(history.items("version").len(), accepted + 1, "no update is lost");
    let events = world.database().lag().await.unwrap();
    assert_eq!(events.pending, u64::try_from(accepted).unwrap(), "one event each");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn no_cloud_refers_to_a_deleted_bundle() {
    let world = Arc::new(World::new().await);
    for round in 0..8 {
        let (path, id) = world.bundle(&format!("bundle-{round}")).await;
        let (cloud, _) = world.cloud(without_bundle(&format!("moved-{round}"))).await;
        let mut requests: Vec<_> = (0..4)
            .map(|number| {
                (
                    "POST",
                    "/v1/clouds".to_owned(),
                    with_bundle(&format!("cloud-{round}-{number}"), &id),
                )
            })
            .collect();
        requests.insert(round % 5, ("DELETE", path.clone(), Value::Null));
        requests.push(("PATCH", cloud.clone(), json!({ "provider_bundle_id": id })));
        let responses = all(&world, requests).await;
        let known = |(status, code): &(u16, String)| match status {
            200 | 201 | 204 => true,
            409 => matches!(&**code, "provider_bundle_unavailable" | "provider_bundle_referenced"),
            _ => false,
        };
        assert!(responses.iter().all(known), "{responses:?}");
        let deleted = responses.iter().any(|(status, _)| *status == 204);
        let attached = responses.iter().any(|(status, _)| matches!(status, 200 | 201));
        assert!(deleted != attached, "{responses:?}");
        assert_eq!(world.get("ada", &path).await.status, if deleted { 404 } else { 200 });
        world.drain().await;
    }
}
