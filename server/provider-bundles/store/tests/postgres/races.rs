//! Transactions that wait for each other, and how they end.

use crate::server::TestDatabase;
use crate::suite::world::{
    attach, content, declaration, insert, new_bundle, new_cloud, slug, source_patch,
};
use counterpart_store::{
    Change, DatabaseChange, DeleteOutcome, InsertOutcome, Source, Store, StoreError, UpdateOutcome,
};

/// Runs an operation until it waits for a lock, and then commits the transaction that holds it.
async fn after_waiting<T>(
    database: &TestDatabase,
    first: DatabaseChange,
    second: impl Future<Output = Result<T, StoreError>>,
) -> T {
    let commit = async {
        database.await_connections("wait_event_type = 'Lock'", 1).await;
        first.commit().await.expect("commit");
    };
    tokio::join!(second, commit).0.expect("an outcome")
}

#[tokio::test]
async fn a_cloud_that_waits_for_the_deletion_of_its_bundle_finds_no_bundle() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let cloud = attach(&store, new_cloud("own", Source::Own(declaration("v7")))).await;
    for is_new in [true, false] {
        let id = insert(&store, new_bundle("shop")).await.id;
        let mut first = store.begin().await.unwrap();
        let mut second = store.begin().await.unwrap();
        assert_eq!(first.delete_bundle(id).await.unwrap(), DeleteOutcome::Done);
        if is_new {
            let inserted = second.insert_cloud(new_cloud("late", Source::Bundle(id, None)));
            assert_eq!(after_waiting(&database, first, inserted).await, InsertOutcome::NoBundle);
        } else {
            let updated = second.update_cloud(
                cloud.id,
                cloud.revision,
                source_patch(Source::Bundle(id, None)),
            );
            assert_eq!(after_waiting(&database, first, updated).await, UpdateOutcome::NoBundle);
        }
        second.commit().await.expect("the transaction is intact");
    }
}

#[tokio::test]
async fn a_deletion_that_waits_for_a_new_cloud_counts_it() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let id = insert(&store, new_bundle("shop")).await.id;
    let mut first = store.begin().await.unwrap();
    let mut second = store.begin().await.unwrap();
    first.insert_cloud(new_cloud("c", Source::Bundle(id, None))).await.unwrap();
    assert_eq!(
        after_waiting(&database, first, second.delete_bundle(id)).await,
        DeleteOutcome::Referenced(Some(1))
    );
}

#[tokio::test]
async fn the_second_of_two_equal_changes_gets_its_outcome() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let mut first = store.begin().await.unwrap();
    let mut second = store.begin().await.unwrap();
    let bundle = new_bundle("shop");
    first.insert_bundle(bundle.clone()).await.unwrap();
    assert_eq!(
        after_waiting(&database, first, second.insert_bundle(new_bundle("shop"))).await,
        InsertOutcome::SlugTaken
    );

    let mut first = store.begin().await.unwrap();
    first.update_bundle(bundle.id, 1, content("v2")).await.unwrap();
    let updated = second.update_bundle(bundle.id, 1, content("v3"));
    assert_eq!(after_waiting(&database, first, updated).await, UpdateOutcome::Stale);
    second.commit().await.unwrap();

    let mut first = store.begin().await.unwrap();
    let mut second = store.begin().await.unwrap();
    first.delete_bundle(bundle.id).await.unwrap();
    assert_eq!(
        after_waiting(&database, first, second.delete_bundle(bundle.id)).await,
        DeleteOutcome::Missing
    );
}

#[tokio::test]
async fn a_commit_after_a_violated_constraint_is_an_error() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let id = insert(&store, new_bundle("shop")).await.id;
    store.attach_in_next_delete(new_cloud("late", Source::Bundle(id, None)));
    let mut change = store.begin().await.unwrap();
    change.insert_bundle(new_bundle("lost")).await.unwrap();
    assert_eq!(change.delete_bundle(id).await.unwrap(), DeleteOutcome::Referenced(None));
    assert!(matches!(change.commit().await, Err(StoreError::Failed(_))));
    assert_eq!(store.bundles(None, 10).await.unwrap().rows.len(), 1);
}

#[tokio::test]
async fn pages_are_sorted_by_bytes_in_any_locale() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    if database.query("SELECT current_setting('server_version_num')::int >= 150000").unwrap() == "t"
    {
        assert_eq!(
            database.query("SELECT 'ab' < 'a-c'").unwrap(),
            "t",
            "the locale sorts differently"
        );
    }
    for text in ["ab", "a-c"] {
        insert(&store, new_bundle(text)).await;
        attach(&store, new_cloud(text, Source::Own(declaration("v7")))).await;
    }
    assert_eq!(store.bundles(None, 1).await.unwrap().rows[0].slug, slug("a-c"));
    assert_eq!(store.bundles(Some(slug("a-c")), 1).await.unwrap().rows[0].slug, slug("ab"));
    assert_eq!(store.clouds(None, 1).await.unwrap().rows[0].slug, slug("a-c"));
    assert_eq!(store.clouds(Some(slug("a-c")), 1).await.unwrap().rows[0].slug, slug("ab"));
}
