//! A Cloud that is added to a bundle during its deletion.

use crate::open;
use crate::suite::world::{TestClock, insert, new_bundle, new_cloud};
use counterpart_store::{Change, DeleteOutcome, Source, Store};

#[tokio::test]
async fn a_cloud_added_during_a_deletion_prevents_it() {
    let (store, _kept) = open(TestClock::default().clock()).await;
    let bundle = insert(&store, new_bundle("shop")).await;
    store.attach_in_next_delete(new_cloud("late", Source::Bundle(bundle.id, None)));
    let mut change = store.begin().await.expect("begin");
    assert_eq!(
        change.delete_bundle(bundle.id).await.expect("delete"),
        DeleteOutcome::Referenced(None)
    );
    drop(change);
    // The failpoint acts once, and its Cloud was rolled back.
    assert!(store.clouds(None, 10).await.expect("Clouds").rows.is_empty());
    let mut change = store.begin().await.expect("begin");
    assert_eq!(change.delete_bundle(bundle.id).await.expect("delete"), DeleteOutcome::Done);
    change.commit().await.expect("commit");
}
