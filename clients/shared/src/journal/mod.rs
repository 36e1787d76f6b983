//! A journal for programs that must not lose or repeat work, even if they are killed.
//!
//! A program locks its subject, writes an entry before it begins something, and finishes the entry
//! afterwards. Entries that are still [unfinished](Store::unfinished) when it starts tell what
//! the previous process may have done.
//!
//! A [`Store`] keeps the journal in a file, or on a PostgreSQL server that a team can share. The
//! program keeps its own tables in the same database. In a [`Transaction`] they are written
//! together with the end of an entry, so that one is never without the other:
//!
//! ```
//! use counterpart_clients::journal::{JournalError, Location, Migration, Program, Store, Table};
//!
//! const STACKS: &str = "CREATE TABLE stack (name TEXT PRIMARY KEY, state TEXT NOT NULL)";
//! const PROGRAM: Program = Program {
//!     schema: "stacks",
//!     migrations: &[Migration { sqlite: STACKS, postgres: STACKS }],
//!     tables: &[Table { name: "stack", columns: &["name", "state"], entry_column: None }],
//! };
//!
//! async fn deploy(location: &Location) -> Result<(), JournalError> {
//!     let mut store = Store::open(location, &PROGRAM).await?;
//!     let _lock = store.lock("shop").await?;
//!     for entry in store.unfinished("shop").await? {
//!         println!("it is not known whether `{}` was completed", entry.action);
//!     }
//!     let mut change = store.change().await?;
//!     let entry = change.begin("shop", "apply", "3 resources").await?;
//!     change.commit().await?;
//!
//!     let state = "what the provider returned";
//!
//!     let mut change = store.change().await?;
//!     change.query("INSERT INTO stack VALUES ($1, $2)", &["shop".into(), state.into()]).await?;
//!     change.finish(entry, "succeeded", "").await?;
//!     change.commit().await
//! }
//! # let folder = tempfile::tempdir().unwrap();
//! # let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
//! # runtime.block_on(deploy(&Location::File(folder.path().join("stacks.db")))).unwrap();
//! ```

mod author;
mod entry;
mod error;
mod lock;
mod open;
mod sql;
mod store;

pub use self::author::Author;
pub use self::entry::{End, Entry, EntryId};
pub use self::error::JournalError;
pub use self::lock::SubjectLock;
pub use self::sql::{Row, Value};
pub use self::store::{
    Existing, Export, ImportError, Location, LockWait, Migration, Program, Setback, Store, Table,
    Transaction, Version,
};

use std::path::PathBuf;

use sqlx::SqliteConnection;

/// A journal in a SQLite file. Several processes can open the same file.
#[derive(Debug)]
struct Journal {
    path: PathBuf,
    connection: SqliteConnection,
}
