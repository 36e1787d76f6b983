//! Tests that queries use an index and do not sort, so that their time does not depend on the
//! number of rows.

use super::Sqlite;
use crate::error::StoreError;
use crate::queries::{
    Arg, Dialects, Session, StatementError, audit, bundles, clouds, outbox, relationships,
};
use provider_bundles::types::{CloudId, ProviderBundleId};
use sqlx::sqlite::SqliteRow;
use sqlx::{AssertSqlSafe, Row, SqliteConnection};
use uuid::Uuid;

/// A connection that records the query plan of each statement.
struct Planned<'a> {
    connection: &'a mut SqliteConnection,
    steps: Vec<String>,
}

impl Session for Planned<'_> {
    type Row = SqliteRow;

    fn dialect(&self, sql: &Dialects) -> &'static str {
        sql.sqlite
    }

    async fn rows(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<Vec<SqliteRow>, StatementError> {
        let explain = sqlx::raw_sql(AssertSqlSafe(format!("EXPLAIN QUERY PLAN {sql}")));
        let rows = explain.fetch_all(&mut *self.connection).await.expect(sql);
        self.steps.extend(rows.iter().map(|row| row.get::<String, _>("detail")));
        self.connection.rows(sql, args).await
    }

    async fn execute(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<u64, StatementError> {
        self.rows(sql, args).await.map(|_| 0)
    }
}

#[tokio::test]
async fn queries_use_indexes() -> Result<(), StoreError> {
    let directory = tempfile::tempdir().expect("a directory");
    let store = Sqlite::open(directory.path().join("store.db")).await.expect("open");
    let bundle = ProviderBundleId::new(Uuid::now_v7()).expect("a UUIDv7");
    let cloud = CloudId::new(Uuid::now_v7()).expect("a UUIDv7");
    let mut transaction = store.transaction().await?;
    let mut planned = Planned { connection: transaction.session()?, steps: Vec::new() };
    bundles::get(&mut planned, bundle).await?;
    bundles::list(&mut planned, None, 50).await?;
    bundles::versions(&mut planned, bundle, None, 50).await?;
    bundles::references(&mut planned, bundle).await?;
    bundles::delete(&mut planned, bundle, 0).await?;
    clouds::get(&mut planned, cloud).await?;
    clouds::list(&mut planned, None, 50).await?;
    clouds::of_bundle(&mut planned, bundle, None, 50).await?;
    audit::rows(&mut planned, 0, 50).await?;
    audit::head(&mut planned).await?;
    outbox::delivered(&mut planned, &[1]).await?;
    relationships::changes(&mut planned, 0, 50).await?;
    relationships::log_state(&mut planned).await?;
    assert!(planned.steps.len() >= 12, "{:?}", planned.steps);
    for step in &planned.steps {
        assert!(step.starts_with("SEARCH ") && !step.contains("TEMP B-TREE"), "{step}");
    }
    // These may scan the results of subqueries, and the deleted objects that have relationships.
    planned.steps.clear();
    outbox::claim(&mut planned, 50, 0).await?;
    outbox::lag(&mut planned, 0).await?;
    relationships::revived(&mut planned).await?;
    relationships::touch(&mut planned, &["cloud:1#viewer@user:ada".to_owned()]).await?;
    relationships::delete(&mut planned, &["cloud:1#viewer@user:ada".to_owned()]).await?;
    relationships::delete_object(&mut planned, "cloud:1").await?;
    for table in ["outbox", "earlier", "deletions", "relationship"] {
        assert!(
            !planned.steps.iter().any(|step| step.starts_with(&format!("SCAN {table}"))),
            "{:?}",
            planned.steps
        );
    }
    Ok(())
}
