//! The consumer of the outbox.

use std::sync::Arc;
use std::time::Duration;

use counterpart_provider_bundles::{AuthzSync, LiveGraph, SyncError, SyncOptions};
use counterpart_relationships::{Object, Relationship, WriteError, Writer};
use counterpart_store::{Database, EventState, Outbox, Relationships};
use counterpart_test_support::wait::{PATIENCE, eventually};
use serde_json::json;
use tokio::sync::watch;
use tokio::time::timeout;

use crate::world::{World, bundle, schema, without_bundle};
use counterpart_provider_bundles_tests::service::Fault;

/// A graph that rejects every write with the same error.
#[derive(Debug, Clone)]
struct RejectingGraph(WriteError);

impl Writer for RejectingGraph {
    async fn touch(&self, _: Vec<Relationship>) -> Result<(), WriteError> {
        Err(self.0.clone())
    }

    async fn delete(&self, _: Vec<Relationship>) -> Result<(), WriteError> {
        Err(self.0.clone())
    }

    async fn delete_object(&self, _: &Object) -> Result<(), WriteError> {
        Err(self.0.clone())
    }
}

fn fast_options() -> SyncOptions {
    let mut options = SyncOptions::default();
    (options.interval, options.first_delay, options.attempts) =
        (Duration::from_millis(1), Duration::ZERO, 3);
    options
}

/// A graph that rejects relationships of Clouds.
#[derive(Debug, Clone)]
struct GraphWithoutClouds(LiveGraph<Database>);

impl Writer for GraphWithoutClouds {
    async fn touch(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        if relationships.iter().any(|relationship| relationship.to_string().starts_with("cloud:")) {
            return Err(WriteError::Invalid("a Cloud".to_owned()));
        }
        self.0.touch(relationships).await
    }

    async fn delete(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        self.0.delete(relationships).await
    }

    async fn delete_object(&self, object: &Object) -> Result<(), WriteError> {
        self.0.delete_object(object).await
    }
}

fn rejecting_sync(world: &World, error: WriteError) -> AuthzSync<Database, RejectingGraph> {
    AuthzSync::new(world.database().clone(), RejectingGraph(error), fast_options())
}

#[tokio::test]
async fn creators_get_access_and_deletions_remove_it() {
    let world = World::new().await;
    let (path, id) = world.bundle("hetzner").await;
    let (cloud_path, cloud) = world.cloud(without_bundle("shop")).await;
    let expected = [
        format!("cloud:{cloud}#cloud_admin@user:ada"),
        "platform:plexsphere#admin@user:ada".to_owned(),
        "platform:plexsphere#auditor@user:oscar".to_owned(),
        format!("provider_bundle:{id}#bundle_admin@user:ada"),
        format!("provider_bundle:{id}#parent@platform:plexsphere"),
    ];
    assert_eq!(world.database().load().await.unwrap(), expected);
    assert_eq!(world.patch(&path, json!({ "display_name": "Named" })).await.status, 200);
    assert_eq!(
        (world.delete(&path).await.status, world.delete(&cloud_path).await.status),
        (204, 204)
    );
    world.drain().await;
    assert_eq!(world.database().load().await.unwrap(), expected[1..3], "in the database");
    assert_eq!(world.get("ada", &path).await.status, 403, "in memory");
}

#[tokio::test]
async fn the_graph_survives_a_restart() {
    let world = World::new().await;
    let (path, _) = world.bundle("hetzner").await;
    let World { directory, store, service, checker } = world;
    store.inner().close().await;
    drop((store, service, checker));
    let again = World::in_directory(directory).await;
    assert_eq!(again.get("oscar", &path).await.status, 200);
    assert_eq!(again.get("eve", &path).await.status, 403);
}

#[tokio::test]
async fn invalid_relationships_are_neither_written_nor_loaded() {
    let world = World::new().await;
    let wrong: Relationship = "cloud:shop#owner@user:ada".parse().unwrap();
    assert!(matches!(world.graph().touch(vec![wrong]).await, Err(WriteError::Invalid(_))));
    assert_eq!(world.database().load().await.unwrap().len(), 2);
    world.database().touch(vec!["cloud:shop#owner@user:ada".to_owned()]).await.unwrap();
    let error = LiveGraph::load(world.database().clone(), Arc::new(schema()))
        .await
        .expect_err("an unknown relation");
    assert!(error.to_string().contains("cloud:shop#owner@user:ada"), "{error}");
}

#[tokio::test]
async fn events_can_be_delivered_repeatedly() {
    let world = World::new().await;
    let created = world.post("/v1/provider-bundles", bundle("hetzner")).await;
    let path = format!("/v1/provider-bundles/{}", created.text("id"));
    let consumer = AuthzSync::new(world.store.clone(), world.graph().clone(), fast_options());
    world.store.set(Some(Fault::Delivered));
    for _ in 0..3 {
        assert!(matches!(consumer.process_due().await, Err(SyncError::Store(_))));
    }
    let graph = world.database().load().await.unwrap();
    assert_eq!((graph.len(), world.get("ada", &path).await.status), (4, 200), "it was written");
    world.store.set(None);
    assert_eq!(
        (consumer.process_due().await.unwrap(), consumer.process_due().await.unwrap()),
        (1, 0)
    );
    assert_eq!(world.database().load().await.unwrap(), graph);
}

#[tokio::test]
async fn a_rejected_event_dies_and_can_be_retried() {
    let world = World::new().await;
    let created = world.post("/v1/provider-bundles", bundle("hetzner")).await;
    let path = format!("/v1/provider-bundles/{}", created.text("id"));
    world.post("/v1/clouds", without_bundle("shop")).await;
    let consumer = rejecting_sync(&world, WriteError::Invalid("rejected by the test".to_owned()));
    while consumer.process_due().await.unwrap() > 0 {}
    let dead = world.database().events(Some(EventState::Dead), 10).await.unwrap();
    assert_eq!(
        dead.iter().map(|event| (&*event.name, event.attempts)).collect::<Vec<_>>(),
        [("ProviderBundleCreated", 3), ("CloudCreated", 3)]
    );
    assert_eq!(dead[0].last_error.as_deref(), Some("rejected by the test"));
    world.drain().await;
    assert_eq!(world.get("ada", &path).await.status, 403, "a dead event stays so");
    world.database().redrive(None).await.unwrap();
    world.drain().await;
    assert_eq!(world.get("ada", &path).await.status, 200);
}

#[tokio::test]
async fn a_rejected_event_does_not_affect_others() {
    let world = World::new().await;
    world.post("/v1/provider-bundles", bundle("hetzner")).await;
    world.post("/v1/clouds", without_bundle("shop")).await;
    world.post("/v1/provider-bundles", bundle("gcp")).await;
    let consumer = AuthzSync::new(
        world.database().clone(),
        GraphWithoutClouds(world.graph().clone()),
        fast_options(),
    );
    assert_eq!(consumer.process_due().await.unwrap(), 3);
    let left = world.database().events(None, 10).await.unwrap();
    assert_eq!(
        left.iter().map(|event| (&*event.name, event.attempts)).collect::<Vec<_>>(),
        [("CloudCreated", 1)],
        "the bundles' events are delivered"
    );
    assert_eq!(world.database().load().await.unwrap().len(), 2 + 2 * 2);
}

#[tokio::test]
async fn outages_do_not_count_as_failed_attempts() {
    let world = World::new().await;
    world.post("/v1/provider-bundles", bundle("hetzner")).await;
    let consumer =
        rejecting_sync(&world, WriteError::Unavailable("unavailable in this test".to_owned()));
    for _ in 0..20 {
        assert!(matches!(consumer.process_due().await, Err(SyncError::Graph(_))));
    }
    let events = world.database().events(None, 10).await.unwrap();
    assert_eq!(
        events.iter().map(|event| (event.attempts, event.state)).collect::<Vec<_>>(),
        [(0, EventState::Pending)]
    );
}

#[tokio::test]
async fn clean_up_deletes_only_relationships_of_deleted_objects() {
    let world = World::new().await;
    let (path, id) = world.bundle("hetzner").await;
    world.delete(&path).await;
    world.drain().await;
    world.grant(&format!("provider_bundle:{id}#bundle_admin@user:ada")).await;
    world.grant("provider_bundle:never-known#bundle_admin@user:ada").await;
    assert_eq!(world.get("ada", &path).await.status, 404, "a stalled consumer has revived a grant");
    world.consumer(SyncOptions::default()).clean_up().await.unwrap();
    assert_eq!(world.get("ada", &path).await.status, 403);
    assert!(
        world
            .database()
            .load()
            .await
            .unwrap()
            .contains(&"provider_bundle:never-known#bundle_admin@user:ada".to_owned())
    );
}

#[tokio::test]
async fn run_ends_when_it_is_told_to_stop() {
    let world = World::new().await;
    let (stop, stopped) = watch::channel(false);
    let consumer = tokio::spawn(world.consumer(fast_options()).run(stopped));
    let created = world.post("/v1/provider-bundles", bundle("hetzner")).await;
    let path = format!("/v1/provider-bundles/{}", created.text("id"));
    eventually("the creator can read the bundle", async || {
        world.get("ada", &path).await.status == 200
    })
    .await;
    assert!(!consumer.is_finished());
    stop.send(true).unwrap();
    timeout(PATIENCE, consumer).await.expect("the consumer ends at the signal").unwrap();
    let (stop, stopped) = watch::channel(false);
    drop(stop);
    timeout(PATIENCE, world.consumer(fast_options()).run(stopped))
        .await
        .expect("the consumer ends without a sender");
}
