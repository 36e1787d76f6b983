//! Opens database files.

use super::connect::{to_migrate, to_read, to_write};
use super::options::Options;
use super::readers::Readers;
use super::writer::Writer;
use super::{Inner, Sqlite, WriteHalf};
use crate::queries::audit;
use crate::queries::group_commit::GroupCommit;
use counterpart_database::{FileLock, OpenError, Schema, directory, with_suffix};
use sqlx::Connection;
use sqlx::sqlite::SqliteConnectOptions;
use std::path::Path;
use std::sync::Arc;

const SCHEMA: Schema = Schema::new(*b"CPB1", &[include_str!("migrations/0001.sql")]);

impl Sqlite {
    /// Opens a database for reading and writing. Creates the file if it is missing, and updates an older schema.
    pub async fn open(options: impl Into<Options>) -> Result<Self, OpenError> {
        let options = options.into();
        let path = options.path.as_path();
        check_directory(path)?;
        // SQLite itself would let several processes write in turn.
        let lock = FileLock::take(path, ".lock")?;
        let refused = |error| OpenError::from_sqlx(path, &error);
        let mut connection = SCHEMA.open(&to_migrate(&options)).await?;
        SCHEMA.probe_write(&mut connection).await.map_err(refused)?;
        connection.close().await.map_err(refused)?;
        Ok(Self::from_parts(&options, to_read(&options), Some((to_write(&options), lock))))
    }

    /// Opens a database only for reading, while another process may be writing to it.
    pub async fn open_to_read(options: impl Into<Options>) -> Result<Self, OpenError> {
        let options = options.into();
        let path = options.path.as_path();
        check_directory(path)?;
        if !path.try_exists().map_err(|error| OpenError::Unreadable(path.to_owned(), error.to_string()))? {
            return Err(OpenError::NoFile(path.to_owned()));
        }
        let to_read = to_read(&options);
        let found = SCHEMA.check(&to_read).await;
        // On a read-only disk SQLite cannot create its lock files, and has to be told that nothing will change.
        let still = matches!(found, Err(OpenError::Unreadable(..) | OpenError::ReadOnly(..)))
            && !with_suffix(path, "-wal").exists();
        if !still {
            return found.map(|()| Self::from_parts(&options, to_read, None));
        }
        let to_read = to_read.immutable(true);
        SCHEMA.check(&to_read).await?;
        Ok(Self::from_parts(&options, to_read, None))
    }

    fn from_parts(
        options: &Options,
        read: SqliteConnectOptions,
        write: Option<(SqliteConnectOptions, FileLock)>,
    ) -> Self {
        Self(Arc::new(Inner {
            path: options.path.clone(),
            readers: Readers::new(options, read),
            writer: write.map(|(connect, lock)| WriteHalf::new(options, connect, lock)),
            clock: options.clock.clone(),
            #[cfg(feature = "failpoints")]
            failpoint: super::change::Failpoint::default(),
        }))
    }
}

impl WriteHalf {
    fn new(options: &Options, connect: SqliteConnectOptions, lock: FileLock) -> Self {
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

fn check_directory(path: &Path) -> Result<(), OpenError> {
    if directory(path).is_dir() { Ok(()) } else { Err(OpenError::NoDirectory(path.to_owned())) }
}
