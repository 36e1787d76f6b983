//! Copies a SQLite file into an empty PostgreSQL database.

mod tables;

use self::tables::{TABLES, Table};
use crate::audit::{AuditHead, Verdict};
use crate::error::StoreError;
use crate::postgres::{PooledSession, Postgres, PostgresOptions, Purpose, ServerRole};
use crate::queries::{Columns, Session, audit};
use crate::sqlite::FrozenFile;
use counterpart_database::OpenError;
use counterpart_database::postgres::Address;
use sqlx::SqliteConnection;
use std::fmt;
use std::path::Path;
use std::time::Duration;

/// Counting the rows of a large table takes longer than a request may.
const TIMEOUT: Duration = Duration::from_mins(10);

/// How much of one table is copied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    pub table: &'static str,
    pub copied: u64,
    pub total: u64,
}

/// What was copied and verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CopyReport {
    pub tables: Vec<Progress>,
    /// The head of the audit chain, which is the same in both databases.
    pub head: AuditHead,
}

/// An error of a copy. The source file is unchanged.
#[derive(Debug)]
#[non_exhaustive]
pub enum CopyError {
    /// One of the databases cannot be opened, for example because a server has the file open.
    Open(OpenError),
    /// A server or another copy is using the target.
    TargetInUse,
    TargetNotEmpty {
        table: &'static str,
    },
    /// The audit chain does not verify.
    BrokenChain {
        sequence: i64,
        reason: String,
    },
    /// The target has another number of rows than the file.
    CountMismatch {
        table: &'static str,
        expected: u64,
        found: u64,
    },
    Store(StoreError),
    /// The commit was not confirmed, so the target has all data or none.
    Unconfirmed(StoreError),
}

/// Copies all data of a file in one transaction, and verifies the counts and the audit chain before
/// the commit. After an error the target has at most empty tables. The file is neither changed nor
/// migrated.
///
/// With the text of the file's `cursor_keys`, the cursors that clients hold stay valid. `progress`
/// is called after each batch of rows.
pub async fn copy(
    from: &Path,
    to: &Address,
    cursor_keys: Option<&str>,
    mut progress: impl FnMut(Progress) + Send,
) -> Result<CopyReport, CopyError> {
    let mut source = FrozenFile::open(from).await?;
    let copied = async {
        let target = Postgres::open(PostgresOptions::new(to.clone()).timeout(TIMEOUT)).await?;
        let copied =
            Box::pin(fill(&mut source.connection, &target, cursor_keys, &mut progress)).await;
        target.close().await;
        copied
    };
    let copied = copied.await;
    source.close().await;
    copied
}

async fn fill(
    source: &mut SqliteConnection,
    target: &Postgres,
    cursor_keys: Option<&str>,
    progress: &mut (dyn FnMut(Progress) + Send),
) -> Result<CopyReport, CopyError> {
    let mut target = target.transaction(Purpose::Background).await?;
    reserve_empty(&mut target).await?;
    let mut tables = Vec::new();
    for table in &TABLES {
        let copied = table.copy(source, &mut target, progress).await?;
        let found = count(&mut target, table).await?;
        if found != copied.total {
            return Err(CopyError::CountMismatch {
                table: table.name,
                expected: copied.total,
                found,
            });
        }
        tables.push(copied);
    }
    let head = match audit::verify(&mut target).await? {
        Verdict::Sound(head) => head,
        Verdict::Broken { sequence, reason } => {
            return Err(CopyError::BrokenChain { sequence, reason });
        }
    };
    continue_event_ids(source, &mut target).await?;
    if let Some(keys) = cursor_keys {
        const SQL: &str = "INSERT INTO cursor_keys VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET \
                           keys = excluded.keys";
        target.execute(SQL, &[keys.into()]).await.map_err(StoreError::from)?;
    }
    target.commit().await.map_err(CopyError::Unconfirmed)?;
    Ok(CopyReport { tables, head })
}

/// Keeps servers and commands away from the target, checks that it has no data, and removes the
/// initial heads.
async fn reserve_empty(target: &mut PooledSession) -> Result<(), CopyError> {
    const LOCK: &str = "LOCK bundles, clouds, deletions, relationship_head, audit_head, \
                        audit_unsealed, outbox IN EXCLUSIVE MODE";
    const UNSEALED: &str = "SELECT FROM audit_unsealed LIMIT 1";
    const CLEAR: &str = "WITH cleared AS (DELETE FROM audit_head) DELETE FROM relationship_head";
    if !ServerRole::exclude_all(target).await? {
        return Err(CopyError::TargetInUse);
    }
    target.execute(LOCK, &[]).await.map_err(StoreError::from)?;
    target.execute(CLEAR, &[]).await.map_err(StoreError::from)?;
    for table in &TABLES {
        if count(target, table).await? > 0 {
            return Err(CopyError::TargetNotEmpty { table: table.name });
        }
    }
    match target.row(UNSEALED, &[]).await.map_err(StoreError::from)? {
        Some(_) => Err(CopyError::TargetNotEmpty { table: "audit_unsealed" }),
        None => Ok(()),
    }
}

async fn count(session: &mut impl Session, table: &Table) -> Result<u64, StoreError> {
    let row = session.row(table.count, &[]).await?;
    Ok(row.map(|row| row.integer(0)).transpose()?.unwrap_or(0).unsigned_abs())
}

/// The ids of delivered events are not used again.
async fn continue_event_ids(
    source: &mut SqliteConnection,
    target: &mut PooledSession,
) -> Result<(), StoreError> {
    let Some(row) =
        source.row("SELECT seq FROM sqlite_sequence WHERE name = 'outbox'", &[]).await?
    else {
        return Ok(());
    };
    let last_id = row.integer(0)?;
    target
        .row(
            "SELECT setval(pg_get_serial_sequence('outbox', 'id'), $1 + 1, false)",
            &[last_id.into()],
        )
        .await?;
    Ok(())
}

impl From<OpenError> for CopyError {
    fn from(error: OpenError) -> Self {
        Self::Open(error)
    }
}

impl From<StoreError> for CopyError {
    fn from(error: StoreError) -> Self {
        Self::Store(error)
    }
}

impl fmt::Display for CopyError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if matches!(self, Self::Unconfirmed(_)) {
            "the commit was not confirmed: "
        } else {
            "nothing was copied: "
        })?;
        match self {
            Self::Open(error) => error.fmt(f),
            Self::TargetInUse => f.write_str("another process is using the target; stop it"),
            Self::TargetNotEmpty { table } => {
                write!(f, "the target's `{table}` table is not empty; specify a new database")
            }
            Self::BrokenChain { sequence, reason } => {
                write!(
                    f,
                    "the audit chain is broken at {sequence}: {reason}; run `audit verify` on the \
                     source"
                )
            }
            Self::CountMismatch { table, expected, found } => {
                write!(
                    f,
                    "the table `{table}` has {expected} rows in the source, but {found} in the \
                     target"
                )
            }
            Self::Store(error) => error.fmt(f),
            Self::Unconfirmed(error) => {
                write!(
                    f,
                    "{error}; run the command again, which will refuse to copy if the data is \
                     already there"
                )
            }
        }
    }
}

impl std::error::Error for CopyError {}
