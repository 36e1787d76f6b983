//! Options for opening a database on a server.

use crate::queries::Clock;
use counterpart_database::postgres::Address;
use std::time::Duration;

/// Options for opening a database on a server. An address converts into them with defaults for the
/// rest.
#[derive(Debug, Clone)]
#[must_use]
pub struct PostgresOptions {
    pub(super) address: Address,
    pub(super) max_connections: u32,
    pub(super) timeout: Duration,
    pub(super) lease: Duration,
    pub(super) clock: Clock,
}

impl PostgresOptions {
    pub fn new(address: Address) -> Self {
        let timeout = Duration::from_secs(10);
        let lease = Duration::from_secs(15);
        Self { address, max_connections: 16, timeout, lease, clock: Clock::default() }
    }

    /// Maximum number of connections; 16 by default. A statement that was given up counts until the
    /// server has ended it. One more connection holds a [`ServerLock`](super::ServerLock), and
    /// looks for the cause of failures.
    pub fn max_connections(self, max_connections: u32) -> Self {
        Self { max_connections: max_connections.max(1), ..self }
    }

    /// Maximum wait for a free connection, and for the response to a statement; 10 seconds by
    /// default. The server ends a transaction that is idle for this long, so that a paused process
    /// does not keep its locks.
    pub fn timeout(self, timeout: Duration) -> Self {
        Self { timeout, ..self }
    }

    /// How long a silent process keeps its claimed events and its server lock; 15 seconds by
    /// default.
    pub fn lease(self, lease: Duration) -> Self {
        Self { lease, ..self }
    }

    /// The source of the times in records. The outbox uses the clock of the database server.
    pub fn clock(self, clock: Clock) -> Self {
        Self { clock, ..self }
    }
}

impl From<Address> for PostgresOptions {
    fn from(address: Address) -> Self {
        Self::new(address)
    }
}
