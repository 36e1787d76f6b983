//! The database of the provider-bundle service.
//!
//! One SQLite file holds bundles, Clouds, relationships, the audit log and the outbox. [`Sqlite`] implements a trait
//! for each part: [`Store`], [`Relationships`], [`AuditLog`] and [`Outbox`].
//!
//! What the database guarantees:
//!
//! - **Durability.** When a write returns, it survives a crash of the process and of the machine.
//! - **Atomicity.** A [`Change`] writes the data, its audit row and its event in one transaction, or nothing at all.
//! - **No lost updates.** A change names the revision that it is based on, and has no effect if the record has changed since.
//! - **One writer.** Only one process can open a file for writing. Others can read it at the same time.
//!
//! ```
//! use counterpart_store::{OpenError, Sqlite, Store};
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let directory = tempfile::tempdir()?;
//! # let path = directory.path().join("catalogue.db");
//! let store = Sqlite::open(&path).await?;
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
//! The SQL in `queries` runs on any engine that implements a small trait; `sqlite` contains everything that is specific
//! to SQLite. The test suite in `tests/suite` is written against the traits, so a second engine can run it too.

mod audit;
mod error;
mod outbox;
mod queries;
mod records;
mod relationships;
mod sqlite;
mod store;

pub use self::audit::{AuditHead, AuditLog, AuditRow, Decision, Verdict};
pub use self::error::StoreError;
pub use self::outbox::{Event, EventState, Lag, Outbox};
pub use self::queries::Clock;
pub use self::records::{
    Bundle, BundleCloud, BundlePatch, Cloud, CloudPatch, Content, Declaration, NewBundle, NewCloud, Page, Pin, Source,
    Version,
};
pub use self::relationships::Relationships;
pub use self::sqlite::{Options, Sqlite, SqliteChange};
pub use self::store::{Change, DeleteOutcome, InsertOutcome, Store, UpdateOutcome};
pub use counterpart_database::OpenError;
