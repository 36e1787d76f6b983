//! Where a store is.

use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

use counterpart_database::postgres::Address;

/// A file, or a PostgreSQL database. It is printed without a password.
///
/// Parse it yourself rather than through clap, whose errors repeat the value.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum Location {
    File(PathBuf),
    Postgres(Box<Address>),
}

impl FromStr for Location {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if Address::is_url(text) {
            let address = text.parse::<Address>().map_err(|error| error.to_string())?;
            Ok(Self::Postgres(Box::new(address)))
        } else if is_mistyped_address(text) || text.trim().is_empty() {
            // A mistyped URL must not become a new file, with the password in its name.
            Err("the state must be a file path or a `postgres://` URL".to_owned())
        } else {
            counterpart_files::refuse_unexpanded(text)?;
            Ok(Self::File(text.into()))
        }
    }
}

/// Another scheme, no scheme, or the `key=value` form of libpq.
fn is_mistyped_address(text: &str) -> bool {
    let has_credentials = text.split_once('@').is_some_and(|(before, _)| before.contains(':'));
    let is_setting =
        |word: &str| ["host=", "dbname=", "password="].iter().any(|key| word.starts_with(key));
    text.contains("://") || has_credentials || text.to_lowercase().split([' ', ';']).any(is_setting)
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File(path) => path.display().fmt(f),
            Self::Postgres(address) => address.fmt(f),
        }
    }
}
