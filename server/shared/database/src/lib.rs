//! Creates, locks, identifies and migrates SQLite files.
//!
//! The header of a file names its program (`application_id`) and counts its migrations
//! (`user_version`). A [`Schema`] checks both before it writes anything, so a mistyped path cannot
//! damage the data of another program.
//!
//! ```
//! use counterpart_database::{FileLock, Schema, connect_options};
//!
//! const SCHEMA: Schema = Schema::new(*b"NOTE", &["CREATE TABLE note (text TEXT NOT NULL) STRICT"]);
//!
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let folder = tempfile::tempdir()?;
//! # let path = folder.path().join("notes.db");
//! let _only_writer = FileLock::take(&path, ".lock")?;
//! let mut connection = SCHEMA.open(&connect_options(&path)).await?;
//! sqlx::query("INSERT INTO note VALUES ('hello')").execute(&mut connection).await?;
//! # Ok(())
//! # }
//! ```

#![warn(missing_docs)]

mod files;
mod lock_error;
mod open_error;
#[cfg(feature = "postgres")]
pub mod postgres;
pub mod result_code;
mod schema;

pub use counterpart_files::directory;

pub use self::files::{FileLock, private_file, with_suffix};
pub use self::lock_error::LockError;
pub use self::open_error::OpenError;
pub use self::schema::{Schema, connect_options};
