//! The database of operations: work that continues after its response, and after a restart.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use counterpart::{Decode, Uuid, encode_to_string};
use counterpart_database::{Schema, connect_options};
use counterpart_process::Failure;
use provisioner::types::{ChangeSet, OperationOutcome, ResultSchema};
use sqlx::sqlite::SqliteLockingMode;
use sqlx::{Connection, Row, SqliteConnection, query};
use tokio::sync::Mutex;

use crate::fingerprint::SavedFingerprints;
use crate::resource_type::Step;

/// How long ended operations are kept.
const KEPT: Duration = Duration::from_hours(7 * 24);

const SCHEMA: Schema = Schema::new(*b"CPO1", &[include_str!("operations.sql")]);

/// It is no migration, since earlier releases would refuse the file, although they can ignore it.
const FINGERPRINTS: &str = include_str!("operations_fingerprints.sql");

/// The database of operations. Clones share it.
#[derive(Debug, Clone)]
pub struct Operations(Arc<Mutex<SqliteConnection>>);

/// An operation that had not ended when the process stopped.
pub(crate) struct Unfinished {
    pub(crate) id: Uuid,
    pub(crate) age: Duration,
    pub(crate) step: Step,
    /// `None` if another version of the contract was used.
    pub(crate) set: Option<ChangeSet>,
    pub(crate) fingerprints: SavedFingerprints,
    /// Positions of changes, with their results.
    pub(crate) results: Vec<(usize, ResultSchema)>,
}

pub(crate) enum OperationRecord {
    Running,
    Ended(OperationOutcome),
}

impl Operations {
    /// Opens a database, and creates the file if it is missing. Only one process can have it open.
    ///
    /// A file of another program, or of a newer version, is refused and stays unchanged.
    pub async fn open(path: &Path) -> Result<Self, Failure> {
        // With a single connection, the lock of SQLite keeps other processes out, and no lock file
        // is needed.
        let options = connect_options(path).locking_mode(SqliteLockingMode::Exclusive);
        let connection = SCHEMA.open(&options.busy_timeout(Duration::from_secs(2))).await?;
        Self::new(connection).await
    }

    /// A database that disappears with the process, for tests.
    pub async fn in_memory() -> Result<Self, Failure> {
        Self::new(SCHEMA.open_in_memory().await?).await
    }

    async fn new(mut connection: SqliteConnection) -> Result<Self, Failure> {
        query(FINGERPRINTS).execute(&mut connection).await?;
        Ok(Self(Arc::new(Mutex::new(connection))))
    }

    /// Saves a change set before it is accepted, with the results that it already has.
    pub(crate) async fn accept(
        &self,
        step: Step,
        set: &ChangeSet,
        fingerprints: &SavedFingerprints,
        results: &[Option<ResultSchema>],
    ) -> Result<Uuid, sqlx::Error> {
        let id = Uuid::now_v7();
        let now = since_1970();
        let mut connection = self.0.lock().await;
        let mut transaction = connection.begin().await?;
        let expired = query("DELETE FROM operations WHERE outcome IS NOT NULL AND accepted < ?");
        expired.bind(seconds(now.saturating_sub(KEPT))).execute(&mut *transaction).await?;
        query("INSERT INTO operations (id, accepted, is_plan, changes) VALUES (?, ?, ?, ?)")
            .bind(id.to_string())
            .bind(seconds(now))
            .bind(step == Step::Plan)
            .bind(encode_to_string(set))
            .execute(&mut *transaction)
            .await?;
        if let Some(header) = &fingerprints.0 {
            let insert = query("INSERT INTO fingerprints (operation, header) VALUES (?, ?)");
            insert.bind(id.to_string()).bind(header).execute(&mut *transaction).await?;
        }
        for (position, result) in
            results.iter().enumerate().filter_map(|(at, result)| Some((at, result.as_ref()?)))
        {
            insert_result(&mut transaction, id, position, result).await?;
        }
        transaction.commit().await?;
        Ok(id)
    }

    /// Saves the result of a change, so that the change is not repeated after a restart.
    pub(crate) async fn record(
        &self,
        id: Uuid,
        position: usize,
        result: &ResultSchema,
    ) -> Result<(), sqlx::Error> {
        insert_result(&mut *self.0.lock().await, id, position, result).await
    }

    /// Saves the final response.
    pub(crate) async fn end(
        &self,
        id: Uuid,
        outcome: &OperationOutcome,
    ) -> Result<(), sqlx::Error> {
        let mut connection = self.0.lock().await;
        let mut transaction = connection.begin().await?;
        query("UPDATE operations SET outcome = ?, changes = NULL WHERE id = ? AND outcome IS NULL")
            .bind(encode_to_string(outcome))
            .bind(id.to_string())
            .execute(&mut *transaction)
            .await?;
        query("DELETE FROM results WHERE operation = ?")
            .bind(id.to_string())
            .execute(&mut *transaction)
            .await?;
        // Also those of operations that an earlier release has ended.
        let ended = query(
            "DELETE FROM fingerprints WHERE NOT EXISTS \
             (SELECT 1 FROM operations WHERE id = operation AND outcome IS NULL)",
        );
        ended.execute(&mut *transaction).await?;
        transaction.commit().await
    }

    /// `None` if there is no operation with this id.
    pub(crate) async fn find(&self, id: Uuid) -> Result<Option<OperationRecord>, Failure> {
        let found = query("SELECT outcome FROM operations WHERE id = ?").bind(id.to_string());
        let Some(row) = found.fetch_optional(&mut *self.0.lock().await).await? else {
            return Ok(None);
        };
        let outcome: Option<&str> = row.try_get(0)?;
        Ok(Some(
            outcome
                .map(decode)
                .transpose()?
                .map_or(OperationRecord::Running, OperationRecord::Ended),
        ))
    }

    /// All operations that have not ended, in the order in which they were accepted.
    pub(crate) async fn unfinished(&self) -> Result<Vec<Unfinished>, Failure> {
        let mut connection = self.0.lock().await;
        let rows = query(
            "SELECT id, accepted, is_plan, changes, header FROM operations \
             LEFT JOIN fingerprints ON operation = id \
             WHERE outcome IS NULL ORDER BY position",
        );
        let mut unfinished = Vec::new();
        for row in rows.fetch_all(&mut *connection).await? {
            let id: &str = row.try_get(0)?;
            let rows = query("SELECT position, result FROM results WHERE operation = ?").bind(id);
            let mut results = Vec::new();
            for row in rows.fetch_all(&mut *connection).await? {
                let position = usize::try_from(row.try_get::<i64, _>(0)?)?;
                results.extend(decode(row.try_get(1)?).ok().map(|result| (position, result)));
            }
            let accepted = Duration::from_secs(u64::try_from(row.try_get::<i64, _>(1)?)?);
            unfinished.push(Unfinished {
                id: id.parse()?,
                age: since_1970().saturating_sub(accepted),
                step: if row.try_get(2)? { Step::Plan } else { Step::Apply },
                set: decode(row.try_get(3)?).ok(),
                fingerprints: SavedFingerprints(row.try_get(4)?),
                results,
            });
        }
        Ok(unfinished)
    }
}

async fn insert_result(
    connection: &mut SqliteConnection,
    id: Uuid,
    position: usize,
    result: &ResultSchema,
) -> Result<(), sqlx::Error> {
    query("INSERT OR REPLACE INTO results (operation, position, result) VALUES (?, ?, ?)")
        .bind(id.to_string())
        .bind(i64::try_from(position).unwrap_or(i64::MAX))
        .bind(encode_to_string(result))
        .execute(connection)
        .await?;
    Ok(())
}

fn decode<T: Decode>(text: &str) -> Result<T, counterpart::DecodeError> {
    counterpart::decode(text.as_bytes())
}

fn since_1970() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}

fn seconds(duration: Duration) -> i64 {
    i64::try_from(duration.as_secs()).unwrap_or(i64::MAX)
}
