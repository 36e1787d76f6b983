//! Identifies a database by its header, and applies the migrations that it lacks.

use crate::files;
use crate::open_error::OpenError;
use sqlx::sqlite::{SqliteConnectOptions, SqliteSynchronous};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, SqliteConnection};
use std::path::Path;

/// Options with which commits survive a power failure, foreign keys are enforced, and statements
/// are not logged.
pub fn connect_options(path: &Path) -> SqliteConnectOptions {
    let options = SqliteConnectOptions::new().filename(path);
    options.synchronous(SqliteSynchronous::Full).foreign_keys(true).disable_statement_logging()
}

/// The tables of one kind of database.
#[derive(Debug, Clone, Copy)]
pub struct Schema<'m> {
    application_id: i32,
    migrations: &'m [&'static str],
}

impl<'m> Schema<'m> {
    /// Each migration is an SQL script that runs once for a database, in this order. Never change a
    /// released migration or application id; add a migration instead.
    pub const fn new(application_id: [u8; 4], migrations: &'m [&'static str]) -> Self {
        Self { application_id: i32::from_be_bytes(application_id), migrations }
    }

    /// Opens a file for writing, migrates it in one transaction, and enables its write-ahead log. A
    /// missing file is created, with permissions for its owner only.
    ///
    /// The options must not set a journal mode, since that would change the file before it is
    /// identified.
    pub async fn open(
        &self,
        options: &SqliteConnectOptions,
    ) -> Result<SqliteConnection, OpenError> {
        files::create(options.get_filename())?;
        self.connect(options).await
    }

    /// Opens a database that disappears with its connection.
    pub async fn open_in_memory(&self) -> Result<SqliteConnection, OpenError> {
        self.connect(&connect_options(Path::new(":memory:")).in_memory(true)).await
    }

    /// Checks that a file can be read without a migration. The options may be read-only.
    pub async fn check(&self, options: &SqliteConnectOptions) -> Result<(), OpenError> {
        let path = options.get_filename();
        let refused = |error| OpenError::from_sqlx(path, &error);
        let mut connection = options.connect().await.map_err(refused)?;
        let found = self.identify(path, &mut connection).await;
        connection.close().await.map_err(refused)?;
        let found = found?;
        let known = self.version();
        if found < known {
            Err(OpenError::Older { path: path.to_owned(), found, known })
        } else {
            Ok(())
        }
    }

    /// Commits a write that changes nothing to a database that [`open`](Self::open) has returned,
    /// so that a server notices a full disk when it starts.
    pub async fn probe_write(&self, connection: &mut SqliteConnection) -> Result<(), sqlx::Error> {
        let statement = format!("PRAGMA user_version = {}", self.version());
        sqlx::raw_sql(AssertSqlSafe(statement)).execute(connection).await.map(drop)
    }

    fn version(&self) -> i64 {
        i64::try_from(self.migrations.len()).unwrap_or(i64::MAX)
    }

    async fn connect(&self, options: &SqliteConnectOptions) -> Result<SqliteConnection, OpenError> {
        let path = options.get_filename();
        let refused = |error| OpenError::from_sqlx(path, &error);
        let mut connection = options.connect().await.map_err(refused)?;
        if let Err(error) = self.migrate(path, &mut connection).await {
            // A dropped connection would keep its locks until its thread ends.
            let _ = connection.close().await;
            return Err(error);
        }
        sqlx::raw_sql("PRAGMA journal_mode = WAL")
            .execute(&mut connection)
            .await
            .map_err(refused)?;
        Ok(connection)
    }

    async fn migrate(
        &self,
        path: &Path,
        connection: &mut SqliteConnection,
    ) -> Result<(), OpenError> {
        let refused = |error| OpenError::from_sqlx(path, &error);
        let mut transaction = connection.begin_with("BEGIN IMMEDIATE").await.map_err(refused)?;
        let found = self.identify(path, &mut transaction).await?;
        for migration in self.migrations.iter().skip(usize::try_from(found).unwrap_or(usize::MAX)) {
            sqlx::raw_sql(*migration).execute(&mut *transaction).await.map_err(refused)?;
        }
        // The header is set even without a migration: SQLite starts a transaction on a read-only
        // file without an error, and only fails at the first write.
        let header = format!(
            "PRAGMA application_id = {}; PRAGMA user_version = {}",
            self.application_id,
            self.version()
        );
        sqlx::raw_sql(AssertSqlSafe(header)).execute(&mut *transaction).await.map_err(refused)?;
        let ended = if found < self.version() {
            transaction.commit().await
        } else {
            transaction.rollback().await
        };
        ended.map_err(refused)
    }

    /// The schema version of a database that this program can use; 0 for an empty one.
    async fn identify(
        &self,
        path: &Path,
        connection: &mut SqliteConnection,
    ) -> Result<i64, OpenError> {
        const SQL: &str = "SELECT (SELECT application_id FROM pragma_application_id), (SELECT \
                           user_version FROM pragma_user_version), (SELECT count(*) FROM \
                           sqlite_schema)";
        let row = sqlx::query_as(SQL).fetch_one(connection).await;
        let (application_id, found, tables): (i32, i64, i64) =
            row.map_err(|error| OpenError::from_sqlx(path, &error))?;
        let is_own = application_id == self.application_id && found >= 0;
        // Most programs leave the header at zero, so only the tables tell their files from a new
        // one.
        let is_empty = application_id == 0 && found == 0 && tables == 0;
        if !is_own && !is_empty {
            return Err(OpenError::Foreign(path.to_owned()));
        }
        let known = self.version();
        if found > known {
            Err(OpenError::Newer { path: path.to_owned(), found, known })
        } else {
            Ok(found)
        }
    }
}
