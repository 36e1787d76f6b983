//! Settings of the provider-bundle service.
//!
//! `flags` declares flags and variables, and `parse` turns their text into [`Settings`].

mod flags;
mod parse;

pub(crate) use self::flags::{DatabaseFlag, ProviderBundles, ServeFlags, SpiceDbFlags};
pub(crate) use self::parse::parse_database_url;

use counterpart_identity::{ExpectedClaims, KeySource, TokenRules};
use counterpart_process::{Limits, LogFormat, ProblemTypeBase};
use counterpart_store::Location;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

/// Everything that a server needs to start.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The server listens on the first of these addresses that can be bound.
    pub listen: Vec<SocketAddr>,
    pub database: Location,
    /// Maximum number of connections to PostgreSQL.
    pub postgres_connections: Option<u32>,
    /// The SpiceDB that takes the place of the embedded checker.
    pub spicedb: Option<counterpart_spicedb::Options>,
    /// The keys that verify tokens.
    pub keys: KeySource,
    pub expected: ExpectedClaims,
    pub token_rules: TokenRules,
    /// The file with the keys of pagination cursors. `None` selects the file next to the database.
    pub cursor_keys: Option<PathBuf>,
    /// The relationships file, which is loaded at startup and on SIGHUP.
    pub relationships: Option<PathBuf>,
    /// Pause between polls of an empty outbox.
    pub outbox_interval: Duration,
    pub api: ApiSwitch,
    pub log: LogFormat,
    pub limits: Limits,
    /// The beginning of the `type` of problems. `None` keeps that of the contract.
    pub problem_type_base: Option<ProblemTypeBase>,
    /// The time after which a connection without a request is closed. `None` selects the default.
    pub idle_timeout: Option<Duration>,
    /// How long a stopping server keeps accepting requests while `/readyz` fails.
    pub shutdown_delay: Duration,
}

/// Whether the operations of the API are available.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ApiSwitch {
    On,
    /// Every operation responds with 501. The operator pages work as usual.
    Off,
}

#[cfg(test)]
mod tests;
