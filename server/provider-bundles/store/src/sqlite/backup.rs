//! Copies the database while it is in use.

use super::{Sqlite, classify};
use crate::error::StoreError;
use crate::partial_file::PartialFile;
use std::path::Path;

impl Sqlite {
    /// Writes a consistent copy to a new file, which is complete and durable when this returns.
    /// Until then it is called `<file>.partial`.
    pub async fn backup(&self, to: &Path) -> Result<(), StoreError> {
        let refused = |reason: &dyn std::fmt::Display| {
            StoreError::Unavailable(format!(
                "failed to write the backup `{}`: {reason}",
                to.display()
            ))
        };
        // SQLite accepts an empty file.
        let partial = PartialFile::create(to).map_err(|error| refused(&error))?;
        // SQLite would read a name that begins with `file:` as a URI, and write to another place.
        let path = Path::new(".").join(partial.path());
        let Some(name) = path.to_str() else {
            return Err(refused(&"the name is not valid Unicode"));
        };
        let mut reader = self.reader().await?;
        let copy = sqlx::query("VACUUM INTO $1").bind(name.to_owned()).persistent(false);
        copy.execute(reader.connection()?).await.map_err(|error| classify::store_error(&error))?;
        partial.publish().map_err(|error| refused(&error))
    }
}
