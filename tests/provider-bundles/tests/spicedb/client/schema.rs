//! The schema in a SpiceDB that other applications use too.

use counterpart_provider_bundles_tests::spicedb::plain::Answer;
use counterpart_provider_bundles_tests::spicedb::server::Question;
use counterpart_relationships::{WriteError, Writer};

use super::{SCHEMA, World, observes, parsed, viewer};

const FOREIGN: &str = r#"use expiration
caveat named(name string) { name == "}" }
/** People of the shop. */
definition user {}
definition shop/order {
    relation buyer: user | user with named | user with expiration
    relation part: shop/order
    permission see = buyer + part.any(see)
}"#;

#[tokio::test]
async fn definitions_of_other_applications_are_left_alone() {
    let Some(mut world) = World::start().await else { return };
    world.server.schema(FOREIGN).await.unwrap();
    let order = Question {
        object: "shop/order:1".into(),
        name: "buyer".into(),
        subject: "user:ada".into(),
    };
    world.server.touch(std::slice::from_ref(&order)).await.unwrap();
    let before = world.server.read_schema().await;

    world.replica().await.touch(parsed([viewer(1)])).await.unwrap();
    let after = world.server.read_schema().await;
    assert!(before.split("\n\n").all(|definition| after.contains(definition)), "{after}");
    assert_eq!(world.server.ask(&order).await, Answer::Yes);
    assert!(observes(&world.replica().await, 1).await);
}

#[tokio::test]
async fn a_schema_is_compared_by_its_meaning() {
    let Some(mut world) = World::start().await else { return };
    world
        .server
        .schema(&SCHEMA.replace("read = admin + auditor\n", "read = auditor + admin\n"))
        .await
        .unwrap();
    world.replica().await;

    let wider = world
        .server
        .read_schema()
        .await
        .replace("manage = cloud_admin", "manage = cloud_admin + viewer");
    world.server.schema(&wider).await.unwrap();
    let refusal = world.connect(world.store.clone()).await.unwrap_err().to_string();
    assert!(refusal.contains("`cloud` has another definition"), "{refusal}");
    assert_eq!(world.server.read_schema().await, wider);
}

/// `WriteError::Invalid` would count towards the death of an event.
#[tokio::test]
async fn a_missing_definition_is_an_outage_and_no_fault_of_a_write() {
    let Some(mut world) = World::start().await else { return };
    let replica = world.replica().await;
    let complete = world.server.read_schema().await;
    world.server.schema(&complete.replace("definition cloud ", "definition mist ")).await.unwrap();
    assert!(matches!(replica.touch(parsed([viewer(1)])).await, Err(WriteError::Unavailable(_))));
    world.server.schema(&complete).await.unwrap();
    replica.touch(parsed([viewer(1)])).await.unwrap();
    assert!(observes(&replica, 1).await);
}
