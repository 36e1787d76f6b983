//! The file with the keys of pagination cursors.

use crate::failure::Failure;
use counterpart::server::CursorKeys;
use counterpart_files::write_durably;
use std::io::Write;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

/// Loads the configured file. Without one, loads the file next to the database, such as
/// `bundles.db.cursor-keys` for `bundles.db`, and creates it with a new key if it is missing.
pub fn load(configured: Option<&Path>, database: &Path) -> Result<CursorKeys, Failure> {
    if let Some(path) = configured {
        return read(path);
    }
    let path = database.with_added_extension("cursor-keys");
    if !path.try_exists().map_err(|error| Failure::in_file(&path, &error))? {
        create(&path).map_err(|error| Failure::in_file(&path, &*error))?;
        tracing::info!(file = %path.display(), "cursor keys created");
    }
    read(&path)
}

/// Reads an existing key file, and logs a warning if other users can access it.
pub fn read(path: &Path) -> Result<CursorKeys, Failure> {
    let text =
        counterpart_files::read_text(path).map_err(|error| Failure::in_file(path, &error))?;
    if std::fs::metadata(path).is_ok_and(|metadata| metadata.mode() & 0o077 != 0) {
        tracing::warn!(file = %path.display(), "other users have access to the cursor keys");
    }
    CursorKeys::parse(&text).map_err(|error| Failure::in_file(path, &error))
}

fn create(path: &Path) -> Result<(), Box<dyn std::error::Error>> {
    let key = CursorKeys::generate("1")?;
    Ok(write_durably(path, 0o600, |file| writeln!(file, "{key}"))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_keys_are_created_once_and_only_for_their_owner() {
        let folder = tempfile::tempdir().unwrap();
        let database = folder.path().join("bundles.db");
        load(None, &database).unwrap();
        let path = folder.path().join("bundles.db.cursor-keys");
        let text = std::fs::read_to_string(&path).unwrap();
        assert_eq!(std::fs::metadata(&path).unwrap().mode() & 0o777, 0o600);
        load(None, &database).unwrap();
        assert_eq!(std::fs::read_to_string(&path).unwrap(), text);
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[test]
    fn a_configured_file_is_never_created() {
        let folder = tempfile::tempdir().unwrap();
        let configured = folder.path().join("keys");
        let database = folder.path().join("bundles.db");
        assert!(load(Some(&configured), &database).unwrap_err().to_string().contains("keys"));
        std::fs::write(&configured, "a:AAAA\n").unwrap();
        let failure = load(Some(&configured), &database).unwrap_err().to_string();
        assert!(failure.contains("line 1") && !failure.contains("AAAA"), "{failure}");
        std::fs::write(&configured, CursorKeys::generate("a").unwrap()).unwrap();
        load(Some(&configured), &database).unwrap();
    }
}
