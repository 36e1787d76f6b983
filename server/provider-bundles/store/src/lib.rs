//! The database of the provider-bundle service.
//!
//! A SQLite file or a PostgreSQL database holds bundles, Clouds, relationships, the audit log and
//! the outbox. A [`Database`] is either of them, and implements a trait for each part: [`Store`],
//! [`Relationships`] with [`RelationshipLog`], [`AuditLog`] and [`Outbox`]. [`Sqlite`] and
//! [`Postgres`] have what differs between the engines. [`copy`] moves a file's data to a server.
//!
//! What the database guarantees:
//!
//! - **Durability.** When a write returns, it survives a crash of the process and of the machine.
//! - **Atomicity.** A [`Change`] writes the data, its audit row and its event in one transaction,
//!   or nothing at all.
//! - **No lost updates.** A change names the revision that it is based on, and has no effect if the
//!   record has changed since.
//! - **One server per file.** Commands can read and write next to it. Any number of replicas can
//!   share PostgreSQL.
//!
//! ```
//! use counterpart_store::{Database, OpenError, Sqlite, Store};
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let directory = tempfile::tempdir()?;
//! # let path = directory.path().join("catalogue.db");
//! let store = Database::from(Sqlite::open(&path).await?);
//! assert!(store.bundles(None, 50).await?.rows.is_empty());
//!
//! // The file is locked for other writers, but not for readers.
//! assert!(matches!(Sqlite::open(&path).await, Err(OpenError::InUse(_))));
//! let reader = Sqlite::open_to_read(&path).await?;
//! # drop(reader);
//! # Ok(())
//! # }
//! ```
//!
//! The SQL in `queries` runs on any engine that implements a small trait; `sqlite` and `postgres`
//! contain the rest. The tests in `tests/suite` run on both.

mod audit;
mod copy;
mod database;
mod error;
#[cfg(feature = "failpoints")]
mod failpoint;
mod location;
mod outbox;
mod partial_file;
mod postgres;
mod queries;
mod records;
mod relationships;
mod sqlite;
mod store;

pub use self::audit::{Actor, AuditHead, AuditLog, AuditRow, Decision, Verdict};
pub use self::copy::{CopyError, CopyReport, Progress, copy};
pub use self::database::{Database, DatabaseChange};
pub use self::error::StoreError;
pub use self::location::Location;
pub use self::outbox::{Event, EventState, Lag, Outbox};
pub use self::partial_file::PartialFile;
pub use self::postgres::{NotReady, Postgres, PostgresOptions, ServerLock, ServerRole};
pub use self::queries::Clock;
pub use self::records::{
    Bundle, BundleCloud, BundlePatch, Cloud, CloudPatch, Content, Declaration, NewBundle, NewCloud,
    Page, Pin, Source, Version,
};
pub use self::relationships::{
    AccessChange, AccessReport, CopyProgress, LogState, RelationshipChange, RelationshipLog,
    Relationships,
};
pub use self::sqlite::{Options, Sqlite};
pub use self::store::{Change, DeleteOutcome, InsertOutcome, Store, UpdateOutcome};
pub use counterpart_database::OpenError;
pub use counterpart_database::postgres::Address;
