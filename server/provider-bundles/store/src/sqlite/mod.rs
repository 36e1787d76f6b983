//! Everything that is specific to SQLite: one connection that writes, several that read, and a lock
//! that keeps other servers away.

pub(crate) mod audit;
mod backup;
pub(crate) mod classify;
mod connect;
mod open;
mod options;
mod outbox;
#[cfg(test)]
mod plans;
mod readers;
mod schema;
mod session;
mod writer;

pub(crate) use self::open::FrozenFile;
pub use self::options::Options;
pub(crate) use self::readers::Reader;
pub(crate) use self::writer::WriteTransaction;

use self::readers::Readers;
use self::writer::Writer;
use crate::error::StoreError;
use crate::queries::Clock;
use crate::queries::group_commit::GroupCommit;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// An open database file. Clones share it; it is closed when the last one is dropped.
#[derive(Clone)]
pub struct Sqlite(Arc<Inner>);

struct Inner {
    path: PathBuf,
    readers: Readers,
    /// `None` if the file was opened only for reading.
    writer: Option<WriteHalf>,
    clock: Clock,
    #[cfg(feature = "failpoints")]
    failpoint: crate::failpoint::Failpoint,
}

struct WriteHalf {
    connection: Writer,
    group: GroupCommit,
}

impl Sqlite {
    pub fn path(&self) -> &Path {
        &self.0.path
    }

    /// Checks that the write lock can be taken.
    pub async fn probe_write(&self) -> Result<(), StoreError> {
        self.transaction().await.map(drop)
    }

    /// Waits for running reads and changes, and closes the file. The write-ahead log is merged, so
    /// a single file remains.
    pub async fn close(&self) {
        self.0.readers.close().await;
        if let Some(writer) = &self.0.writer {
            writer.connection.close().await;
        }
    }

    pub(crate) async fn reader(&self) -> Result<Reader<'_>, StoreError> {
        self.0.readers.get().await
    }

    /// Only one exists at a time.
    pub(crate) async fn transaction(&self) -> Result<WriteTransaction, StoreError> {
        self.0.writer.as_ref().ok_or_else(read_only)?.connection.begin().await
    }

    pub(crate) fn clock(&self) -> &Clock {
        &self.0.clock
    }

    #[cfg(feature = "failpoints")]
    pub(crate) fn failpoint(&self) -> &crate::failpoint::Failpoint {
        &self.0.failpoint
    }
}

fn timed_out() -> StoreError {
    StoreError::Unavailable("timed out while waiting for a connection".to_owned())
}

fn closed() -> StoreError {
    StoreError::Unavailable("it was closed".to_owned())
}

fn read_only() -> StoreError {
    StoreError::Unavailable("it was opened only for reading".to_owned())
}

impl fmt::Debug for Sqlite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Sqlite").field(&self.0.path).finish()
    }
}
