//! Errors while a database is opened, with advice for the operator.

use crate::LockError;
use crate::result_code::{
    self, BUSY, CANNOT_OPEN, CORRUPT, FULL, LOCKED, NOT_A_DATABASE, READ_ONLY,
};
use std::fmt;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

/// Why a database was not opened. It was not changed.
#[derive(Debug)]
#[non_exhaustive]
pub enum OpenError {
    /// The directory of this file does not exist.
    NoDirectory(PathBuf),
    /// The file does not exist, and is not created for a reader.
    NoFile(PathBuf),
    /// Another process holds a lock.
    InUse(PathBuf),
    /// The file, its directory or the disk is read-only, for this reason.
    ReadOnly(PathBuf, String),
    /// The file cannot be read, for this reason.
    Unreadable(PathBuf, String),
    /// The disk or a quota has no space for the file or a migration.
    DiskFull(PathBuf),
    /// The file is damaged, or not a SQLite database.
    Corrupt(PathBuf, String),
    /// A SQLite database that belongs to another program.
    Foreign(PathBuf),
    /// The schema was created by a newer version of this program.
    Newer {
        /// The database file.
        path: PathBuf,
        /// Schema version of the file.
        found: i64,
        /// Newest schema version that this program supports.
        known: i64,
    },
    /// The schema must be updated first, which a reader cannot do.
    Older {
        /// The database file.
        path: PathBuf,
        /// Schema version of the file.
        found: i64,
        /// Schema version that this program requires.
        known: i64,
    },
    /// Any other reason, such as an invalid migration.
    Failed(PathBuf, String),
    /// A database server cannot be reached or used.
    Server {
        /// Its URL, without the password.
        address: String,
        /// What the server or the network has reported.
        reason: String,
    },
    /// A subject in the database is not, or no longer, ours to change.
    Lock(LockError),
}

impl OpenError {
    /// Interprets an error of the file system about a database or its directory.
    pub fn from_io(database: &Path, error: &io::Error) -> Self {
        let path = database.to_owned();
        match error.kind() {
            ErrorKind::NotFound => Self::NoDirectory(path),
            ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => {
                Self::ReadOnly(path, error.to_string())
            }
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => Self::DiskFull(path),
            _ => Self::Failed(path, error.to_string()),
        }
    }

    /// Interprets an error of a connection to a database.
    pub fn from_sqlx(database: &Path, error: &sqlx::Error) -> Self {
        let path = database.to_owned();
        let Some(error) = error.as_database_error() else {
            return Self::Failed(path, error.to_string());
        };
        let reason = error.message().to_owned();
        match result_code::primary(error) {
            BUSY | LOCKED => Self::InUse(path),
            READ_ONLY => Self::ReadOnly(path, reason),
            CORRUPT | NOT_A_DATABASE => Self::Corrupt(path, reason),
            FULL => Self::DiskFull(path),
            CANNOT_OPEN => Self::Unreadable(path, reason),
            _ => Self::Failed(path, reason),
        }
    }

    /// What the operator can do about it.
    pub fn help(&self) -> &'static str {
        match self {
            Self::NoDirectory(_) => "create the directory, or specify a different file",
            Self::NoFile(_) => "check the path; `serve` and `migrate` create a missing file",
            Self::InUse(_) => "stop the other process, or specify a different file",
            Self::ReadOnly(..) => "make the file and its directory writable by this user",
            Self::Unreadable(..) => "make the file readable by this user",
            Self::DiskFull(_) => "free some space; no data was lost",
            Self::Corrupt(..) => {
                "restore the latest backup, and keep the damaged file for analysis"
            }
            Self::Foreign(_) => "specify a different file",
            Self::Newer { .. } => {
                "run the newer version of this program, or restore a backup from before the upgrade"
            }
            Self::Older { .. } => "run `migrate`, or start the server",
            Self::Failed(..) | Self::Server { .. } | Self::Lock(_) => {
                "no further advice is available"
            }
        }
    }
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            // The URL of a database server can contain a password.
            Self::NoDirectory(path) | Self::NoFile(path)
                if path.to_string_lossy().contains("://") =>
            {
                return f.write_str("the database must be the path of a SQLite file, not a URL");
            }
            Self::Server { address, reason } => {
                return write!(f, "the database `{address}` cannot be used: {reason}");
            }
            Self::Lock(error) => return fmt::Display::fmt(error, f),
            Self::NoDirectory(path) => {
                write!(f, "the directory for the database `{}` does not exist", path.display())
            }
            Self::NoFile(path) => write!(f, "the database `{}` does not exist", path.display()),
            Self::InUse(path) => {
                write!(f, "the database `{}` is in use by another process", path.display())
            }
            Self::ReadOnly(path, reason) => {
                write!(f, "the database `{}` cannot be written: {reason}", path.display())
            }
            Self::Unreadable(path, reason) => {
                write!(f, "the database `{}` cannot be read: {reason}", path.display())
            }
            Self::DiskFull(path) => {
                write!(f, "the disk containing the database `{}` is full", path.display())
            }
            Self::Corrupt(path, reason) => {
                write!(f, "the file `{}` is damaged or not a database: {reason}", path.display())
            }
            Self::Foreign(path) => {
                write!(f, "the file `{}` belongs to another program", path.display())
            }
            Self::Newer { path, found, known } => write!(
                f,
                "the database `{}` has schema version {found}, but this program supports only \
                 versions up to {known}",
                path.display()
            ),
            Self::Older { path, found, known } => write!(
                f,
                "the database `{}` has schema version {found}, but this program requires version \
                 {known}",
                path.display()
            ),
            Self::Failed(path, reason) => {
                write!(f, "the database `{}` cannot be opened: {reason}", path.display())
            }
        }?;
        write!(f, "; {}", self.help())
    }
}

impl std::error::Error for OpenError {}
