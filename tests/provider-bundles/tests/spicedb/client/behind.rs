//! A database and a SpiceDB that differ: after a restore of either, a failover, or a start from a
//! copy.

use std::sync::atomic::Ordering;

use counterpart_provider_bundles_tests::spicedb::plain::Answer;
use counterpart_provider_bundles_tests::spicedb::server::Question;
use counterpart_relationships::{CheckError, Checker, Decision, Writer};
use counterpart_spicedb::{Comparison, Error, Options, SpiceDb};
use counterpart_store::{CopyProgress, Database, RelationshipLog, Relationships, Sqlite};

use super::copy::is_stored;
use super::slow_log::SlowLog;
use super::{Backends, ada, cloud, grant, observes, operator, parsed, schema, viewer};

/// What a restore, a test installation or a promoted standby begins with.
async fn backup(backends: &Backends, name: &str) -> Database {
    let path = backends.folder.path().join(name);
    engine(&backends.store).backup(&path).await.unwrap();
    Sqlite::open(&path).await.unwrap().into()
}

fn engine(store: &Database) -> &Sqlite {
    let Database::Sqlite(sqlite) = store else { unreachable!("{store:?}") };
    sqlite
}

async fn assert_behind(replica: &SpiceDb<Database>) {
    assert!(replica.probe().await.unwrap_err().is_behind());
    let decision = replica.check(&ada(), &cloud(0), "observe").await;
    assert_eq!(decision, Err(CheckError::Unavailable(Error::BEHIND.to_owned())));
}

/// Like the operator's command, it has a client of its own.
async fn take_over(options: &Options, store: &Database, agreed: &Comparison) -> Result<(), Error> {
    let command = SpiceDb::new(options, store.clone(), schema())?;
    command.take_over(agreed, &operator()).await
}

fn stored(object: &str, name: &str, subject: &str) -> Question {
    Question { object: object.to_owned(), name: name.to_owned(), subject: subject.to_owned() }
}

/// Leaves SpiceDB with this marker in place of the recorded one.
async fn set_marker(backends: &mut Backends, marker: &str) {
    backends.server.clear(&["counterpart_copy"]).await;
    let marker = stored(
        "counterpart_copy:relationships",
        "last_write",
        &format!("counterpart_copy:{marker}"),
    );
    backends.server.touch(&[marker]).await.unwrap();
}

#[tokio::test]
async fn a_database_that_lacks_a_single_grant_waits_for_a_take_over() {
    let Some(mut backends) = Backends::start().await else { return };
    let original = backends.replica().await;
    original.touch(parsed([viewer(0)])).await.unwrap();
    let restored = backup(&backends, "restored.db").await;
    original.touch(parsed([viewer(1)])).await.unwrap();

    // Both databases now have the same number of changes.
    grant(&restored, viewer(2)).await;
    let replica = backends.connect(restored.clone()).await.unwrap();
    assert_behind(&replica).await;
    assert!(replica.touch(parsed([viewer(2)])).await.is_err());
    let comparison = replica.compare().await.unwrap();
    assert!(comparison.is_behind);
    assert_eq!(
        (comparison.only_in_spicedb, comparison.only_in_database),
        (vec![viewer(1)], vec![viewer(2)])
    );
    assert!(!is_stored(&mut backends.server, 2).await && observes(&original, 1).await);

    take_over(&backends.options(), &restored, &replica.compare().await.unwrap()).await.unwrap();
    assert_eq!(
        [observes(&replica, 0).await, observes(&replica, 1).await, observes(&replica, 2).await],
        [true, false, true]
    );
    assert!(!replica.compare().await.unwrap().has_differences());
    assert_behind(&original).await;
}

#[tokio::test]
async fn a_copy_that_wrote_as_often_to_its_own_spicedb_is_behind() {
    let (Some(backends), Some(other)) = (Backends::start().await, Backends::start().await) else {
        return;
    };
    let original = backends.replica().await;
    let copy = backup(&backends, "copy.db").await;
    original.touch(parsed([viewer(1)])).await.unwrap();
    original.touch(parsed([viewer(2)])).await.unwrap();
    other.connect(copy.clone()).await.unwrap().touch(parsed([viewer(3)])).await.unwrap();
    assert_behind(&backends.connect(copy).await.unwrap()).await;
}

/// No comparison of the markers runs between the grant and the check.
#[tokio::test]
async fn a_grant_in_a_copy_is_never_in_force_for_the_original() {
    let Some(backends) = Backends::start().await else { return };
    let original = backends.replica().await;
    // Without a token, checks see the grant at once.
    let progress =
        CopyProgress { token: String::new(), ..backends.store.log_state().await.unwrap().copy };
    backends.store.record_copy(&progress.marker, &progress).await.unwrap();
    let copy = backends.connect(backup(&backends, "copy.db").await).await.unwrap();
    copy.touch(parsed([viewer(1)])).await.unwrap();
    let decision = original.check(&ada(), &cloud(1), "observe").await;
    assert_eq!(decision, Err(CheckError::Unavailable(Error::BEHIND.to_owned())));

    let agreed = original.compare().await.unwrap();
    copy.touch(parsed([viewer(2)])).await.unwrap();
    let outdated = take_over(&backends.options(), &backends.store, &agreed).await.unwrap_err();
    assert!(outdated.to_string().contains("since the comparison"));
    assert!(observes(&copy, 2).await);
    take_over(&backends.options(), &backends.store, &original.compare().await.unwrap())
        .await
        .unwrap();
    assert_eq!(original.check(&ada(), &cloud(1), "observe").await, Ok(Decision::NotHeld));
}

#[tokio::test]
async fn a_standby_with_only_the_announcement_goes_on() {
    let Some(mut backends) = Backends::start().await else { return };
    let log = SlowLog::new(&backends.store);
    let primary = backends.connect(log.clone()).await.unwrap();
    log.control.fail_from.store(1, Ordering::SeqCst);
    assert!(primary.touch(parsed([viewer(1)])).await.is_err());
    assert!(is_stored(&mut backends.server, 1).await);
    let standby = backup(&backends, "standby.db").await;

    // The standby is gone. The next grant is visible on the primary, but no later commit is
    // acknowledged.
    log.control.fail_from.store(0, Ordering::SeqCst);
    log.control.fail_announcements.store(true, Ordering::SeqCst);
    grant(&backends.store, viewer(2)).await;
    assert!(primary.check(&ada(), &cloud(2), "observe").await.is_err());
    assert!(!is_stored(&mut backends.server, 2).await);

    let promoted = backends.connect(standby).await.unwrap();
    assert!(observes(&promoted, 1).await && !observes(&promoted, 2).await);
}

#[tokio::test]
async fn a_restored_spicedb_is_filled_without_a_take_over() {
    let Some(mut backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    replica.touch(parsed([viewer(1)])).await.unwrap();
    let earlier = backends.store.log_state().await.unwrap().copy.marker;
    replica.delete(parsed([viewer(1)])).await.unwrap();
    replica.touch(parsed([viewer(2)])).await.unwrap();

    backends.server.clear(&["cloud"]).await;
    backends.server.touch(&[stored("cloud:1", "viewer", "user:ada")]).await.unwrap();
    set_marker(&mut backends, &earlier).await;
    replica.compare_and_copy().await.unwrap();
    assert!(!observes(&replica, 1).await && observes(&replica, 2).await);
}

#[tokio::test]
async fn what_a_release_left_serves_and_its_lost_grants_can_be_deleted() {
    let Some(mut backends) = Backends::start().await else { return };
    backends.store.touch(vec![viewer(0)]).await.unwrap();
    let unconnected = SpiceDb::new(&backends.options(), backends.store.clone(), schema()).unwrap();
    assert_eq!(unconnected.compare().await.unwrap().only_in_database, [viewer(0)]);
    backends.replica().await;

    // A release records its marker, and does not announce it.
    let recorded = backends.store.log_state().await.unwrap().copy;
    let marker = "0123456789abcdef-fedcba9876543210";
    set_marker(&mut backends, marker).await;
    let released = CopyProgress {
        position: recorded.position,
        marker: marker.to_owned(),
        token: String::new(),
    };
    assert!(backends.store.record_copy(&recorded.marker, &released).await.unwrap());
    let replica = backends.replica().await;
    assert!(observes(&replica, 0).await);

    let shared = format!(
        "{}\ndefinition order {{ relation buyer: user; }}",
        backends.server.read_schema().await
    );
    backends.server.schema(&shared).await.unwrap();
    // More than one read or write of SpiceDB takes.
    let mut lost: Vec<_> =
        (1..=1001).map(|id| stored(&format!("cloud:{id}"), "viewer", "group:a#member")).collect();
    let order = stored("order:1", "buyer", "user:ada");
    lost.extend([stored("group:a", "member", "user:ada"), order.clone()]);
    backends.server.touch(&lost).await.unwrap();
    let comparison = replica.compare().await.unwrap();
    assert_eq!((comparison.is_behind, comparison.only_in_spicedb.len()), (false, 1002));
    assert_eq!(comparison.only_in_spicedb[0], "cloud:1#viewer@group:a#member");

    take_over(&backends.options(), &backends.store, &comparison).await.unwrap();
    assert!(!replica.compare().await.unwrap().has_differences());
    assert!(observes(&replica, 0).await && !observes(&replica, 1).await);
    assert_eq!(backends.server.ask(&order).await, Answer::Yes);
}

#[tokio::test]
async fn the_spicedb_of_another_installation_is_not_taken_over() {
    let Some(mut backends) = Backends::start().await else { return };
    let store =
        Database::from(Sqlite::open(backends.folder.path().join("other.db")).await.unwrap());
    let options = backends.options().installation("other");
    let other = SpiceDb::new(&options, store.clone(), schema()).unwrap();
    let agreed = other.compare().await.unwrap();
    let owner = SpiceDb::connect(
        &backends.options().installation("owner"),
        backends.store.clone(),
        schema(),
    )
    .await
    .unwrap();
    owner.touch(parsed([viewer(1)])).await.unwrap();
    for error in [
        other.compare().await.unwrap_err(),
        take_over(&options, &store, &agreed).await.unwrap_err(),
    ] {
        assert!(error.to_string().contains("of another database"), "{error}");
    }
    assert!(is_stored(&mut backends.server, 1).await);
}

/// Stops a take-over after its first write to SpiceDB, since a reader cannot commit audit rows.
async fn interrupt_take_over(backends: &Backends, store: &Database) -> Comparison {
    let reader = Sqlite::open_to_read(engine(store).path()).await.unwrap().into();
    let client = SpiceDb::new(&backends.options(), store.clone(), schema()).unwrap();
    take_over(&backends.options(), &reader, &client.compare().await.unwrap()).await.unwrap_err();

    let comparison = client.compare().await.unwrap();
    assert!(comparison.is_behind);
    comparison
}

#[tokio::test]
async fn an_interrupted_take_over_is_no_sign_of_revocations() {
    let Some(mut backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    replica.touch(parsed([viewer(1)])).await.unwrap();
    let earlier = backends.store.log_state().await.unwrap().copy.marker;
    replica.touch(parsed([viewer(2)])).await.unwrap();

    // SpiceDB is restored to the state with one relationship.
    backends.server.clear(&["cloud"]).await;
    backends.server.touch(&[stored("cloud:1", "viewer", "user:ada")]).await.unwrap();
    set_marker(&mut backends, &earlier).await;
    for _ in 0..2 {
        let comparison = interrupt_take_over(&backends, &backends.store).await;
        assert_eq!(comparison.only_in_database, [viewer(2)]);
        assert!(comparison.probably_revoked.is_empty(), "{comparison:?}");
    }

    let agreed = replica.compare().await.unwrap();
    take_over(&backends.options(), &backends.store, &agreed).await.unwrap();
    assert!(observes(&replica, 1).await && observes(&replica, 2).await);

    // What a real restore of the database shows outlasts an interruption.
    let restored = backup(&backends, "restored.db").await;
    replica.delete(parsed([viewer(2)])).await.unwrap();
    assert_eq!(interrupt_take_over(&backends, &restored).await.probably_revoked, [viewer(2)]);
}

#[tokio::test]
async fn a_spicedb_without_relationships_is_no_sign_of_revocations() {
    let Some(mut backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    replica.touch(parsed([viewer(1)])).await.unwrap();
    let recorded = backends.store.log_state().await.unwrap().copy.marker;
    backends.server.clear(&["cloud"]).await;

    for marker in [recorded.as_str(), "0123456789abcdef-"] {
        set_marker(&mut backends, marker).await;
        let comparison = replica.compare().await.unwrap();
        assert_eq!(comparison.only_in_database, [viewer(1)]);
        assert!(comparison.probably_revoked.is_empty(), "{comparison:?}");
    }
}
