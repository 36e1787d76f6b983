//! Opens database files.

use super::connect::{to_migrate, to_read, to_write};
use super::options::Options;
use super::readers::Readers;
use super::schema::{FileSchema, SCHEMA};
use super::writer::Writer;
use super::{Inner, Sqlite, WriteHalf};
use crate::queries::audit;
use crate::queries::group_commit::GroupCommit;
use counterpart_database::{FileLock, OpenError, directory, with_suffix};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{Connection, SqliteConnection};
use std::path::Path;
use std::sync::Arc;

impl Sqlite {
    /// Opens a database for reading and writing. Creates the file if it is missing, and updates an
    /// older schema.
    pub async fn open(options: impl Into<Options>) -> Result<Self, OpenError> {
        let options = options.into();
        let path = options.path.as_path();
        check_directory(path)?;
        counterpart_files::ignore_unless_shared(directory(path), &[]);
        // SQLite itself would let several processes write in turn.
        let lock = FileLock::take(path, ".lock")?;
        let refused = |error| OpenError::from_sqlx(path, &error);
        let mut connection = SCHEMA.open(&to_migrate(&options)).await?;
        SCHEMA.probe_write(&mut connection).await.map_err(refused)?;
        connection.close().await.map_err(refused)?;
        Ok(Self::for_writing(&options, Some(lock)))
    }

    /// Opens a database for reading and writing, even if a server has it open. Their transactions
    /// then take turns.
    pub async fn open_shared(options: impl Into<Options>) -> Result<Self, OpenError> {
        let options = options.into();
        let in_use = match Self::open(options.clone()).await {
            Err(error @ OpenError::InUse(_)) => error,
            opened => return opened,
        };
        match SCHEMA.check(&to_read(&options)).await {
            // The second schema has all tables for granting and revoking, which must not wait for
            // the server's upgrade.
            Ok(()) | Err(OpenError::Older { found: 2.., .. }) => {
                Ok(Self::for_writing(&options, None))
            }
            // A server of the first schema would not notice the changes.
            Err(OpenError::Older { .. }) => Err(in_use),
            Err(error) => Err(error),
        }
    }

    pub(crate) async fn check_schema(&self) -> Result<(), OpenError> {
        SCHEMA.check(&to_read(&Options::from(self.0.path.as_path()))).await
    }

    /// Opens a database only for reading, while another process may be writing to it.
    pub async fn open_to_read(options: impl Into<Options>) -> Result<Self, OpenError> {
        let options = options.into();
        let path = options.path.as_path();
        check_directory(path)?;
        check_file(path)?;
        let to_read = to_read(&options);
        let found = FileSchema::of(&to_read).await;
        // On a read-only disk SQLite cannot create its lock files, and has to be told that nothing
        // will change.
        let still = matches!(found, Err(OpenError::Unreadable(..) | OpenError::ReadOnly(..)))
            && !with_suffix(&counterpart_files::link_target(path), "-wal").exists();
        if !still {
            return found.map(|schema| {
                Self::from_parts(&options, Readers::new(&options, to_read, schema), None)
            });
        }
        let to_read = to_read.immutable(true);
        let schema = FileSchema::of(&to_read).await?;
        Ok(Self::from_parts(&options, Readers::new(&options, to_read, schema), None))
    }

    fn for_writing(options: &Options, lock: Option<FileLock>) -> Self {
        let readers = Readers::new(options, to_read(options), FileSchema::Current);
        Self::from_parts(options, readers, Some(WriteHalf::new(options, to_write(options), lock)))
    }

    fn from_parts(options: &Options, readers: Readers, writer: Option<WriteHalf>) -> Self {
        Self(Arc::new(Inner {
            path: options.path.clone(),
            readers,
            writer,
            clock: options.clock.clone(),
            #[cfg(feature = "failpoints")]
            failpoint: crate::failpoint::Failpoint::default(),
        }))
    }
}

impl WriteHalf {
    fn new(options: &Options, connect: SqliteConnectOptions, lock: Option<FileLock>) -> Self {
        let connection = Writer::new(options, connect, lock);
        let writer = connection.clone();
        let group = GroupCommit::start(move |mut rows| {
            let writer = writer.clone();
            async move {
                let mut transaction = writer.begin().await?;
                audit::append(transaction.session()?, &mut rows).await?;
                transaction.commit().await
            }
        });
        Self { connection, group }
    }
}

/// A file that no process can change, and that no server has open. It is not migrated.
pub(crate) struct FrozenFile {
    pub(crate) connection: SqliteConnection,
    _no_server: FileLock,
}

impl FrozenFile {
    pub(crate) async fn open(path: &Path) -> Result<Self, OpenError> {
        check_directory(path)?;
        check_file(path)?;
        let lock = FileLock::take(path, ".lock")?;
        let connect = to_migrate(&Options::new(path));
        let refused = |error| OpenError::from_sqlx(path, &error);
        let mut connection =
            FileSchema::of(&connect).await?.connect(&connect).await.map_err(refused)?;
        // Commands that write next to a server ignore the lock.
        sqlx::raw_sql("BEGIN IMMEDIATE").execute(&mut connection).await.map_err(refused)?;
        Ok(Self { connection, _no_server: lock })
    }

    pub(crate) async fn close(self) {
        // Nothing was written, so an error loses nothing.
        let _ = self.connection.close().await;
    }
}

fn check_file(path: &Path) -> Result<(), OpenError> {
    let exists = path
        .try_exists()
        .map_err(|error| OpenError::Unreadable(path.to_owned(), error.to_string()))?;
    if exists { Ok(()) } else { Err(OpenError::NoFile(path.to_owned())) }
}

fn check_directory(path: &Path) -> Result<(), OpenError> {
    if directory(path).is_dir() { Ok(()) } else { Err(OpenError::NoDirectory(path.to_owned())) }
}
