//! Where a database is.

use counterpart_database::postgres::Address;
use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

/// A SQLite file, or a database on a PostgreSQL server. It is printed without a password.
#[derive(Debug, Clone)]
#[expect(clippy::large_enum_variant, reason = "a process has one")]
pub enum Location {
    File(PathBuf),
    Server(Address),
}

impl FromStr for Location {
    type Err = String;

    /// Parses `postgres://…`, `sqlite://PATH`, `sqlite:PATH` or a path. An error never quotes the text.
    fn from_str(text: &str) -> Result<Self, String> {
        if Address::is_url(text) {
            return text.parse::<Address>().map(Self::Server).map_err(|error| error.to_string());
        }
        let path = text.strip_prefix("sqlite://").or_else(|| text.strip_prefix("sqlite:")).unwrap_or(text);
        if path.is_empty() || path.contains("://") {
            return Err("expected `sqlite://PATH` or `postgres://USER:PASSWORD@HOST:PORT/DATABASE`".to_owned());
        }
        Ok(Self::File(path.into()))
    }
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
