//! Where a database is.

use counterpart_database::postgres::Address;
use std::fmt;
use std::path::PathBuf;

/// A SQLite file, or a database on a PostgreSQL server. It is printed without a password.
#[derive(Debug, Clone)]
pub enum Location {
    File(PathBuf),
    Server(Address),
}

impl From<PathBuf> for Location {
    fn from(path: PathBuf) -> Self {
        Self::File(path)
    }
}

impl From<Address> for Location {
    fn from(address: Address) -> Self {
        Self::Server(address)
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File(path) => path.display().fmt(f),
            Self::Server(address) => address.fmt(f),
        }
    }
}
