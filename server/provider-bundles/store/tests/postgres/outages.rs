//! A server that crashes or lacks its standby, a failover, and a network that goes silent.

use crate::server::{self, PASSWORD, TestDatabase, USER, engine, patient};
use crate::suite::world::{content, entry, insert, new_bundle, update};
use counterpart_store::{
    AuditLog, Change, Database, Postgres, PostgresOptions, ServerRole, Store, StoreError,
    UpdateOutcome, Verdict,
};
use counterpart_test_support::postgres::Postgres as Server;
use counterpart_test_support::wait::{PATIENCE, eventually};
use std::net::SocketAddr;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

const SHORT: Duration = Duration::from_secs(1);

fn is_unavailable<T>(result: &Result<T, StoreError>) -> bool {
    matches!(result, Err(StoreError::Unavailable(_)))
}

fn has_unknown_outcome<T>(result: &Result<T, StoreError>) -> bool {
    matches!(result, Err(StoreError::Unavailable(reason)) if reason.contains("may still take effect"))
}

fn asks_for_the_primary<T>(result: &Result<T, StoreError>) -> bool {
    result.as_ref().is_err_and(|error| {
        error.to_string().ends_with("`target_session_attrs=read-write` to the URL")
    })
}

#[tokio::test]
async fn a_crash_yields_errors_and_loses_nothing() {
    let Some(mut server) = server::start() else { return };
    server::create_database(&server, "shop");
    let address = server.tls_url_for(USER, PASSWORD, "shop").parse().expect("an address");
    let options = patient(address);
    let store = server::open(options.clone()).await;
    let quiet = server::open(options).await;
    let bundle = insert(&store, new_bundle("kept")).await;
    quiet.append(entry("kept").into()).await.expect("append");
    let mut change = store.begin().await.expect("begin");
    change.insert_bundle(new_bundle("lost")).await.expect("insert");

    server.crash();
    assert!(has_unknown_outcome(&change.commit().await));
    assert!(is_unavailable(&store.bundle(bundle.id).await));
    assert!(is_unavailable(&store.append(entry("lost").into()).await));
    assert!(is_unavailable(&store.begin().await));

    server.restart();
    // The second store has not noticed the crash, and replaces its dead connection without an
    // error.
    for store in [&store, &quiet] {
        assert_eq!(
            store.bundles(None, 10).await.expect("read").rows,
            std::slice::from_ref(&bundle)
        );
    }
    assert!(matches!(store.verify().await, Ok(Verdict::Sound(head)) if head.sequence == 1));
}

async fn await_reason(store: &Database, reason: &str) {
    eventually(reason, async || {
        engine(store)
            .check_ready(SHORT / 2)
            .await
            .is_err_and(|failure| failure.reason.contains(reason))
    })
    .await;
}

fn configure(server: &Server, setting: &str) {
    server.query(&server.url(), &format!("ALTER SYSTEM {setting}")).unwrap();
    server.query(&server.url(), "SELECT pg_reload_conf()").unwrap();
}

#[tokio::test]
async fn a_missing_standby_takes_no_more_sessions_than_the_limit_and_nothing_is_acknowledged() {
    let Some(server) = server::start() else { return };
    server::create_database(&server, "shop");
    let options = patient(server.url_for(USER, PASSWORD, "shop").parse().expect("an address"));
    let other = server::open(options.clone()).await;
    let options = options.timeout(SHORT).max_connections(3);
    let store = eventually("it opens", async || Postgres::open(options.clone()).await.ok()).await;
    let store = Database::from(store);
    let of_waiting = |value: &str| {
        let sql = format!(
            "SELECT {value} FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND datname = 'shop'"
        );
        server.query(&server.url(), &sql).unwrap()
    };
    configure(&server, "SET synchronous_standby_names = 'absent'");
    await_reason(&store, "synchronous standby").await;

    let hang_up = async || {
        drop(tokio::time::timeout(SHORT / 10, store.append(entry("hung up").into())).await);
    };
    eventually("all places are taken", async || {
        hang_up().await;
        of_waiting("count(*) >= 3") == "t"
    })
    .await;
    for _ in 0..2 {
        hang_up().await;
        assert!(is_unavailable(&store.append(entry("unanswered").into()).await));
    }
    assert_eq!(of_waiting("count(*)"), "3");
    await_reason(&store, "synchronous standby").await;

    let mut change = other.begin().await.unwrap();
    change.insert_bundle(new_bundle("cancelled")).await.unwrap();
    let cancel = async {
        eventually("both wait", async || of_waiting("count(*)") == "5").await;
        of_waiting("pg_cancel_backend(pid)");
        let confirming = "count(*) FILTER (WHERE query LIKE '%confirmation%')";
        eventually("both wait again", async || of_waiting(confirming) == "2").await;
        of_waiting("pg_cancel_backend(pid)");
    };
    let (committed, appended, ()) =
        tokio::join!(change.commit(), other.append(entry("cancelled").into()), cancel);
    for result in [committed, appended] {
        assert!(has_unknown_outcome(&result));
        assert!(result.unwrap_err().to_string().contains("not confirmed"));
    }

    configure(&server, "RESET synchronous_standby_names");
    eventually("it is ready", async || engine(&store).check_ready(SHORT).await.is_ok()).await;
}

#[tokio::test]
async fn an_unrelated_warning_fails_no_commit() {
    const WARN: &str = "CREATE FUNCTION warn() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE \
                        WARNING 'unrelated'; RETURN NULL; END $$; CREATE TRIGGER warns AFTER \
                        INSERT ON audit_unsealed EXECUTE FUNCTION warn(); CREATE CONSTRAINT \
                        TRIGGER warns AFTER INSERT ON bundles INITIALLY DEFERRED FOR EACH ROW \
                        EXECUTE FUNCTION warn()";
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    database.query(WARN).unwrap();
    store.append(entry("alone").into()).await.unwrap();
    insert(&store, new_bundle("deferred")).await;
    assert_eq!(store.bundles(None, 1).await.unwrap().rows.len(), 1);
}

#[tokio::test]
async fn readiness_names_an_exhausted_pool() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open_with(|options| options.max_connections(1)).await;
    let change = store.begin().await.unwrap();
    await_reason(&store, "in use").await;
    drop(change);
    engine(&store).check_ready(PATIENCE).await.unwrap();
}

#[tokio::test]
async fn a_store_follows_the_host_that_takes_writes() {
    let (Some(second), Some(mut first)) = (TestDatabase::create(), server::start()) else { return };
    let name = &second.name;
    server::create_database(&first, name);
    insert(&second.open().await, new_bundle("second")).await;
    let hosts = format!("{},{}", first.address(), second.server.address());
    let url = format!(
        "postgres://{USER}:{PASSWORD}@{hosts}/{name}?sslmode=disable&target_session_attrs=read-write"
    );
    let store = server::open(patient(url.parse().unwrap()).lease(PATIENCE)).await;
    let fixed = server::open(patient(first.url_for(USER, PASSWORD, name).parse().unwrap())).await;
    let mut lock = store.try_lock(ServerRole::Only).await.unwrap().expect("free");
    assert!(store.bundles(None, 1).await.unwrap().rows.is_empty());

    configure(&first, "SET default_transaction_read_only = on");
    await_reason(&fixed, "is read-only").await;
    assert!(asks_for_the_primary(&fixed.append(entry("refused").into()).await));
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("noticed");
    eventually("it is ready", async || engine(&store).check_ready(PATIENCE).await.is_ok()).await;
    assert_eq!(store.bundles(None, 1).await.unwrap().rows.len(), 1);

    first.crash();
    std::fs::write(first.authority().with_file_name("data/standby.signal"), "").unwrap();
    first.restart();
    await_reason(&fixed, "hot standby").await;
    assert!(asks_for_the_primary(&fixed.try_lock(ServerRole::Only).await));
    let started_later = server::open(patient(url.parse().unwrap())).await;
    assert!(started_later.try_lock(ServerRole::Only).await.unwrap().is_some());
}

/// Forwards connections. Those that it has during a silence stay open and never carry a byte again.
async fn proxy(to: SocketAddr, silence: watch::Receiver<bool>) -> SocketAddr {
    let listener = TcpListener::bind((to.ip(), 0)).await.expect("a port");
    let address = listener.local_addr().expect("an address");
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let mut silence = silence.clone();
            tokio::spawn(async move {
                let mut server = TcpStream::connect(to).await.expect("the server");
                tokio::select! {
                    biased;
                    _ = silence.wait_for(|is_silent| *is_silent) => {}
                    _ = tokio::io::copy_bidirectional(&mut client, &mut server) => return,
                }
                std::future::pending::<()>().await;
            });
        }
    });
    address
}

/// A store with short timeouts and one connection, and the switch for its network.
async fn behind_proxy(database: &TestDatabase) -> (Database, watch::Sender<bool>) {
    let (switch, silence) = watch::channel(false);
    let server = database.server.address();
    let url =
        database.url().replace(&server.to_string(), &proxy(server, silence).await.to_string());
    let address = format!("{url}&connect_timeout=2").parse().expect("an address");
    let options = PostgresOptions::new(address).timeout(SHORT).lease(SHORT * 2).max_connections(1);
    (
        eventually("it opens", async || Postgres::open(options.clone()).await.ok()).await.into(),
        switch,
    )
}

#[tokio::test]
async fn silence_yields_errors_until_it_ends() {
    let Some(database) = TestDatabase::create() else { return };
    let (store, silence) = behind_proxy(&database).await;
    eventually("it reads", async || store.bundles(None, 1).await.is_ok()).await;
    silence.send_replace(true);
    // The first uses the idle connection, and keeps its place until the server can be asked about
    // it.
    let all = async {
        tokio::join!(store.bundles(None, 1), store.begin(), store.append(entry("1").into()))
    };
    let (read, begun, appended) =
        tokio::time::timeout(PATIENCE, all).await.expect("no operation hangs");
    assert!(is_unavailable(&read) && is_unavailable(&begun) && is_unavailable(&appended));
    silence.send_replace(false);
    eventually("it reads again", async || store.bundles(None, 1).await.is_ok()).await;
}

#[tokio::test]
async fn a_silent_replica_loses_its_locks() {
    let Some(database) = TestDatabase::create() else { return };
    let other = database.open().await;
    let bundle = insert(&other, new_bundle("shop")).await;
    let (store, silence) = behind_proxy(&database).await;
    let mut lock =
        eventually("it locks", async || store.try_lock(ServerRole::Only).await.ok().flatten())
            .await;
    let change = eventually("it updates", async || {
        let mut change = store.begin().await.ok()?;
        change.update_bundle(bundle.id, bundle.revision, content("lost")).await.ok().map(|_| change)
    });
    let change = change.await;
    silence.send_replace(true);
    assert!(matches!(update(&other, &bundle, content("kept")).await, UpdateOutcome::Done(_)));
    assert!(has_unknown_outcome(&change.commit().await));
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("noticed");
    eventually("the lock is free", async || {
        other.try_lock(ServerRole::Only).await.expect("a response")
    })
    .await;
}
