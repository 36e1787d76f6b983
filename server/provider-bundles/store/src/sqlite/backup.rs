//! Copies the database while it is in use.

use super::{Sqlite, classify};
use crate::error::StoreError;
use counterpart_database::{directory, private_file, with_suffix};
use std::fs::{File, remove_file, rename};
use std::io;
use std::path::Path;

impl Sqlite {
    /// Writes a consistent copy to a new file, which is complete and durable when this returns. Until then it is called
    /// `<file>.partial`.
    pub async fn backup(&self, to: &Path) -> Result<(), StoreError> {
        let refused = |reason: &dyn std::fmt::Display| {
            StoreError::Unavailable(format!("cannot write the backup `{}`: {reason}", to.display()))
        };
        if to.try_exists().map_err(|error| refused(&error))? {
            return Err(refused(&"the file already exists"));
        }
        let partial = with_suffix(to, ".partial");
        let Some(name) = partial.to_str() else { return Err(refused(&"the name is not valid Unicode")) };
        // SQLite accepts an empty file. Creating it here gives it permissions for its owner only.
        private_file().create_new(true).write(true).open(&partial).map_err(|error| refused(&error))?;
        let copied = async {
            let mut reader = self.0.readers.get().await?;
            let copy = sqlx::query("VACUUM INTO $1").bind(name.to_owned()).persistent(false);
            copy.execute(reader.connection()?).await.map_err(|error| classify::store_error(&error))?;
            publish_file(&partial, to).map_err(|error| refused(&error))
        };
        copied.await.inspect_err(|_| {
            // If this fails too, the name tells that the file is incomplete.
            let _ = remove_file(&partial);
        })
    }
}

fn publish_file(partial: &Path, to: &Path) -> io::Result<()> {
    File::open(partial)?.sync_all()?;
    rename(partial, to)?;
    File::open(directory(to))?.sync_all()
}
