//! The schema in a SpiceDB that other applications use too.

use counterpart_provider_bundles_tests::spicedb::plain::Answer;
use counterpart_provider_bundles_tests::spicedb::server::Question;
use counterpart_relationships::{WriteError, Writer};

use super::{Backends, SCHEMA, observes, parsed, viewer};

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
    let Some(mut backends) = Backends::start().await else { return };
    backends.server.schema(FOREIGN).await.unwrap();
    let order = Question {
        object: "shop/order:1".into(),
        name: "buyer".into(),
        subject: "user:ada".into(),
    };
    backends.server.touch(std::slice::from_ref(&order)).await.unwrap();
    let before = backends.server.read_schema().await;

    backends.replica().await.touch(parsed([viewer(1)])).await.unwrap();
    let after = backends.server.read_schema().await;
    assert!(before.split("\n\n").all(|definition| after.contains(definition)), "{after}");
    assert_eq!(backends.server.ask(&order).await, Answer::Yes);
    assert!(observes(&backends.replica().await, 1).await);
}

#[tokio::test]
async fn a_schema_is_compared_by_its_meaning() {
    let Some(mut backends) = Backends::start().await else { return };
    backends
        .server
        .schema(&SCHEMA.replace("read = admin + auditor\n", "read = auditor + admin\n"))
        .await
        .unwrap();
    backends.replica().await;

    let wider = backends
        .server
        .read_schema()
        .await
        .replace("manage = cloud_admin", "manage = cloud_admin + viewer");
    backends.server.schema(&wider).await.unwrap();
    let refusal = backends.connect(backends.store.clone()).await.unwrap_err().to_string();
    assert!(refusal.contains("`cloud` has another definition"), "{refusal}");
    assert_eq!(backends.server.read_schema().await, wider);
}

/// `WriteError::Invalid` would count towards the death of an event.
#[tokio::test]
async fn a_missing_definition_is_an_outage_and_no_fault_of_a_write() {
    let Some(mut backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    let complete = backends.server.read_schema().await;
    backends
        .server
        .schema(&complete.replace("definition cloud ", "definition mist "))
        .await
        .unwrap();
    assert!(matches!(replica.touch(parsed([viewer(1)])).await, Err(WriteError::Unavailable(_))));
    backends.server.schema(&complete).await.unwrap();
    replica.touch(parsed([viewer(1)])).await.unwrap();
    assert!(observes(&replica, 1).await);
}
