//! Responses while the database or the checker fails.

use counterpart_store::{Outbox, Store};
use serde_json::{Value, json};

use crate::world::{World, bundle, with_bundle, without_bundle};
use counterpart_provider_bundles_tests::service::Fault;

#[tokio::test]
async fn an_unavailable_checker_is_reported_as_503() {
    let world = World::new().await;
    let empty = World::new().await;
    let (path, id) = world.bundle("hetzner").await;
    let (cloud, _) = world.cloud(without_bundle("shop")).await;
    for world in [&world, &empty] {
        world.checker.set_unavailable(true);
    }
    for (method, path, body) in [
        ("POST", "/v1/provider-bundles", bundle("other")),
        ("GET", "/v1/provider-bundles", Value::Null),
        ("GET", &*path, Value::Null),
        ("PATCH", &*path, json!({ "display_name": "Named" })),
        ("DELETE", &*path, Value::Null),
        ("GET", &*format!("{path}/clouds"), Value::Null),
        ("GET", &*format!("{path}/versions"), Value::Null),
        ("POST", "/v1/clouds", with_bundle("other", &id)),
        ("GET", "/v1/clouds", Value::Null),
        ("GET", &*cloud, Value::Null),
        ("PATCH", &*cloud, json!({ "display_name": "Named" })),
        ("DELETE", &*cloud, Value::Null),
    ] {
        let response = world.request("ada", method, path, body).await;
        assert_eq!(response.problem(), (503, "authz_unavailable"), "{method} {path}");
    }
    let nothing = empty.get("ada", "/v1/provider-bundles").await;
    assert_eq!(
        (nothing.status, nothing.items("slug").len()),
        (200, 0),
        "nothing is asked about no rows"
    );
}

#[tokio::test]
async fn a_failing_store_is_reported_as_500_and_changes_nothing() {
    let world = World::new().await;
    let (path, id) = world.bundle("hetzner").await;
    let (cloud, _) = world.cloud(without_bundle("shop")).await;
    let rows = world.log().await.len();
    for fault in [Fault::Begin, Fault::Append, Fault::Commit] {
        world.store.set(Some(fault));
        let responses = [
            world.post("/v1/provider-bundles", bundle("other")).await,
            world.patch(&path, json!({ "display_name": "Named" })).await,
            world.delete(&path).await,
            world.post("/v1/clouds", with_bundle("other", &id)).await,
            world.patch(&cloud, json!({ "provider_bundle_id": id })).await,
            world.delete(&cloud).await,
        ];
        for response in responses {
            assert_eq!(response.problem(), (500, "internal"), "{fault:?}");
            assert_eq!(
                response.text("detail"),
                "the server failed",
                "nothing of the cause is told"
            );
        }
    }
    world.store.set(Some(Fault::Read));
    for path in [
        &*path,
        "/v1/provider-bundles",
        &*format!("{path}/clouds"),
        &*format!("{path}/versions"),
        &*cloud,
        "/v1/clouds",
    ] {
        assert_eq!(world.get("ada", path).await.problem(), (500, "internal"), "{path}");
    }
    world.store.set(None);
    assert_eq!(world.log().await.len(), rows);
    assert_eq!(world.database().lag().await.unwrap().pending, 0);
    assert_eq!(world.get("ada", &path).await.text("display_name"), "Hetzner, shared");
    assert_eq!(world.database().bundles(None, 10).await.unwrap().rows.len(), 1);
}

#[tokio::test]
async fn a_duplicate_id_is_a_conflict() {
    let world = World::new().await;
    let (path, _) = world.bundle("hetzner").await;
    let (cloud, _) = world.cloud(without_bundle("shop")).await;
    world.store.set(Some(Fault::Conflict));
    for (response, problem) in [
        (
            world.post("/v1/provider-bundles", bundle("other")).await,
            (409, "provider_bundle_conflict"),
        ),
        (
            world.patch(&path, json!({ "display_name": "Named" })).await,
            (409, "provider_bundle_conflict"),
        ),
        (world.post("/v1/clouds", without_bundle("other")).await, (409, "cloud_conflict")),
        (world.patch(&cloud, json!({ "display_name": "Named" })).await, (500, "internal")),
    ] {
        assert_eq!(response.problem(), problem);
    }
}
