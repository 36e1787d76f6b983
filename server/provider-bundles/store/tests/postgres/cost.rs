//! Round trips per operation, and rows that the server reads.

use crate::server::TestDatabase;
use crate::suite::administration;
use crate::suite::world::{
    attach, content, entry, event, insert, new_bundle, new_cloud, slug, tell, update,
};
use counterpart::server::Transaction;
use counterpart_store::{
    AccessChange, AuditLog, Change, Database, Outbox, RelationshipLog, Relationships, Source, Store,
};
use counterpart_test_support::wait::eventually;

/// Adds 3,000 rows to each table, and keeps the statistics from noticing it. All Clouds use the
/// same bundle.
const FILL: &str = "
    DO $$ DECLARE name text; BEGIN
        FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'counterpart_bundles' LOOP
            EXECUTE format('ALTER TABLE %I SET (autovacuum_enabled = false)', name);
        END LOOP;
    END $$;
    CREATE TEMP TABLE filler AS
    SELECT n, ('01900000-0000-7000-8000-' || lpad(n::text, 12, '0'))::uuid AS id, 'filler-' || n AS name,
    '[{\"source\":\"xpkg.example.org/a/b\",\"version\":\"v1\"}]' AS packages, 'a.example.org/v1' AS api
    FROM generate_series(1000, 3999) n;
    INSERT INTO bundles SELECT id, name, name, 'aws', packages, api, 1, 0, 0, 1 FROM filler;
    INSERT INTO versions SELECT id, 1, packages, api, 'user:ada', 0 FROM filler;
    INSERT INTO clouds SELECT id, name, name, 'aws', (SELECT id FROM filler LIMIT 1), 1, packages, api, 0, 0, 1 FROM filler;
    INSERT INTO deletions SELECT 'cloud:' || name, 0 FROM filler;
    INSERT INTO relationships SELECT 'cloud:' || id || '#viewer@user:ada', 'cloud:' || id FROM filler;
    INSERT INTO relationship_changes SELECT 'cloud:' || id || '#viewer@user:ada', n, 'present' FROM filler;
    UPDATE relationship_head SET head = 3999;
    INSERT INTO audit SELECT n, 0, '', '', '', '', 'granted', NULL, '', NULL, '', '' FROM filler;
    UPDATE audit_head SET sequence = 3999;
    INSERT INTO outbox (name, aggregate, body, request_id) SELECT 'Created', name, '{}', '' FROM filler";

const ROWS_READ: &str = "SELECT (SELECT sum(seq_tup_read) FROM pg_stat_user_tables WHERE relname \
                         <> 'filler') + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes)";

/// Runs the statements of requests and of background tasks.
async fn work(store: &Database, name: &str) {
    let bundle = insert(store, new_bundle(name)).await;
    let cloud = attach(store, new_cloud(name, Source::Bundle(bundle.id, None))).await;
    update(store, &bundle, content("v2")).await;
    store.bundle(bundle.id).await.unwrap();
    store.bundles(Some(slug("filler-2000")), 5).await.unwrap();
    store.versions(bundle.id, None, 5).await.unwrap();
    store.bundle_clouds(bundle.id, None, 5).await.unwrap();
    store.cloud(cloud.id).await.unwrap();
    store.clouds(Some(slug("filler-2000")), 5).await.unwrap();
    let object = cloud.id.get().to_string();
    let grant = vec![format!("cloud:{}#viewer@user:ada", cloud.id.get())];
    store.touch(grant.clone()).await.unwrap();
    store.delete(grant.clone()).await.unwrap();
    administration::change(store, AccessChange::Revoke(&grant)).await;
    administration::change(store, AccessChange::Grant(&grant)).await;
    store.changes(2000, 5).await.unwrap();
    let mut change = store.begin().await.unwrap();
    change.delete_cloud(cloud.id).await.unwrap();
    change.delete_bundle(bundle.id).await.unwrap();
    change.commit().await.unwrap();
    assert_eq!(store.revived().await.unwrap().len(), 1);
    store.delete_object("cloud", &object).await.unwrap();
    tell(store, &[("Created", name)]).await;
    let claimed: Vec<_> = store.claim(5).await.unwrap().iter().map(|event| event.id).collect();
    store.delivered(&claimed).await.unwrap();
    store.append(entry("1").into()).await.unwrap();
    store.rows(2000, 5).await.unwrap();
}

/// A connection reports its counts when it ends.
async fn rows_read(database: &TestDatabase) -> u64 {
    database.await_connections("true", 0).await;
    database.query(ROWS_READ).unwrap().parse().expect("a number")
}

#[tokio::test]
async fn no_statement_reads_a_whole_table_even_if_it_was_planned_for_an_empty_one() {
    let Some(database) = TestDatabase::create() else { return };
    database.open().await;
    database.query(FILL).unwrap();
    let tables = "relnamespace = 'counterpart_bundles'::regnamespace";
    let admin = database.server.url_for("admin", "", &database.name);
    for statistics in
        [&format!("UPDATE pg_class SET reltuples = 0, relpages = 1 WHERE {tables}"), "ANALYZE"]
    {
        database.server.query(&admin, statistics).unwrap();
        let before = rows_read(&database).await;
        let store = database.open().await;
        work(&store, "shop").await;
        store.close().await;
        let read = eventually("the counts arrive", async || {
            Some(rows_read(&database).await - before).filter(|read| *read > 30)
        });
        let read = read.await;
        let details =
            database.query("SELECT indexrelname, idx_tup_read FROM pg_stat_user_indexes").unwrap();
        assert!(read < 500, "{read} rows after {statistics}\n{details}");
    }
}

#[tokio::test]
async fn a_read_takes_two_round_trips_and_a_create_five() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let mut counts = Vec::new();
    for name in ["prepared", "counted"] {
        let start = store.round_trips();
        let mut change = store.begin().await.unwrap();
        let bundle = new_bundle(name);
        change.insert_bundle(bundle.clone()).await.unwrap();
        change.append(Some(entry(name)), Some(event("Created", name))).await.unwrap();
        change.commit().await.unwrap();
        let created = store.round_trips();
        store.bundle(bundle.id).await.unwrap();
        store.append(entry(name).into()).await.unwrap();
        counts.push((created - start, store.round_trips() - created));
    }
    assert_eq!((counts, store.background_round_trips()), (vec![(8, 4), (5, 2)], 0));
    store.claim(1).await.unwrap();
    assert_eq!(store.background_round_trips(), 2);
}
