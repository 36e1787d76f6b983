//! The spans of operations, on both engines.

use crate::server::TestDatabase;
use crate::suite::world::{entry, insert, new_bundle};
use counterpart_store::{AuditLog, Database, Sqlite};
use std::fs::File;
use tracing::{Instrument, Level};
use tracing_subscriber::fmt::format::FmtSpan;

#[tokio::test]
async fn each_operation_has_a_span_in_that_of_its_caller() {
    let Some(database) = TestDatabase::create() else { return };
    let folder = tempfile::tempdir().expect("a folder");
    let sqlite = Sqlite::open(folder.path().join("store.db")).await.expect("open");
    let log = folder.path().join("log");
    // `tracing` caches the interest in a span for all threads, so a subscriber for this thread
    // alone could miss some.
    let subscriber =
        tracing_subscriber::fmt().with_max_level(Level::DEBUG).with_span_events(FmtSpan::NEW);
    subscriber
        .without_time()
        .with_ansi(false)
        .with_writer(File::create(&log).expect("a file"))
        .init();
    for (store, system) in
        [(Database::from(sqlite), "sqlite"), (database.open().await, "postgresql")]
    {
        let request = async {
            insert(&store, new_bundle("shop")).await;
            store.append(entry("1").into()).await.expect("append");
        };
        request.instrument(tracing::info_span!("request", system)).await;
        let text = std::fs::read_to_string(&log).expect("the log");
        let parent = format!("DEBUG request{{system=\"{system}\"}}:");
        let created = text.lines().filter(|line| line.ends_with(": new"));
        let found: Vec<_> =
            created.filter_map(|line| line.strip_prefix(&parent)?.split_once(": ")).collect();
        let found: Vec<_> = found.iter().map(|(span, _)| *span).collect();
        let expected = ["begin", "insert_bundle", "commit", "append_audit_row"].map(|operation| {
            format!(r#"database{{otel.kind="client" db.system.name="{system}" db.operation.name="{operation}"}}"#)
        });
        assert_eq!(found, expected);
    }
}
