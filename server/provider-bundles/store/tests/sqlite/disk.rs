//! A full disk: changes fail completely, reads continue, and writing works again once there is
//! space.

use crate::file::directory;
use crate::open_file;
use crate::suite::world::{entry, event, insert, largest, new_bundle};
use counterpart::server::Transaction;
use counterpart_store::{
    AuditLog, Change, Database, NewBundle, Options, Outbox, Store, StoreError, Verdict,
};

async fn create(store: &Database, number: usize) -> Result<(), StoreError> {
    let mut change = store.begin().await?;
    let bundle = NewBundle { declaration: largest(), ..new_bundle(&format!("b{number:04}")) };
    let id = bundle.id.get().to_string();
    change.insert_bundle(bundle).await?;
    change.append(Some(entry(&id)), Some(event("ProviderBundleCreated", &id))).await?;
    change.commit().await
}

#[tokio::test]
async fn changes_fail_on_a_full_disk_and_work_again_later() {
    let directory = directory();
    let path = directory.path().join("store.db");
    let options = |max_pages| Options { max_pages, ..Options::new(&path) };
    let store = open_file(options(Some(120))).await;
    let mut acknowledged = 0;
    let error = loop {
        match create(&store, acknowledged).await {
            Ok(()) => acknowledged += 1,
            Err(error) => break error,
        }
    };
    assert!(matches!(error, StoreError::Unavailable(_)), "{error}");
    assert!(error.to_string().contains("full"), "{error}");
    assert!(acknowledged > 5, "{acknowledged}");
    // Further attempts fail in the same way, and do not hang.
    for _ in 0..5 {
        assert!(matches!(create(&store, acknowledged).await, Err(StoreError::Unavailable(_))));
    }
    check(&store, acknowledged).await;
    // Deleting events needs no space, and frees some.
    for event in store.claim(1000).await.expect("claim") {
        store.delivered(&[event.id]).await.expect("delivered");
    }
    store.close().await;
    drop(store);
    let store = open_file(options(None)).await;
    assert!(store.events(None, 1000).await.expect("events").is_empty());
    create(&store, acknowledged).await.expect("there is room");
}

async fn check(store: &Database, acknowledged: usize) {
    assert_eq!(store.bundles(None, 1000).await.expect("bundles").rows.len(), acknowledged);
    assert_eq!(store.events(None, 1000).await.expect("events").len(), acknowledged);
    let Verdict::Sound(head) = store.verify().await.expect("verify") else { unreachable!("sound") };
    assert_eq!(usize::try_from(head.sequence), Ok(acknowledged));
}

#[tokio::test]
async fn audit_rows_fail_on_a_full_disk_and_reads_continue() {
    let directory = directory();
    let options =
        Options { max_pages: Some(60), ..Options::new(directory.path().join("store.db")) };
    let store = open_file(options).await;
    insert(&store, new_bundle("shop")).await;
    let mut acknowledged = 0;
    while store.append(entry(&"x".repeat(2000)).into()).await.is_ok() {
        acknowledged += 1;
    }
    assert!(matches!(
        store.append(entry(&"x".repeat(9000)).into()).await,
        Err(StoreError::Unavailable(_))
    ));
    let Verdict::Sound(head) = store.verify().await.expect("verify") else { unreachable!("sound") };
    assert_eq!(head.sequence, acknowledged);
    assert_eq!(store.bundles(None, 10).await.expect("reads go on").rows.len(), 1);
}
