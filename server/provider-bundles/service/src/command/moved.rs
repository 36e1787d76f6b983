//! The note that `migrate-data` leaves next to a file. The file itself stays unchanged, so the
//! operator can return to it.

use counterpart_files::write_durably;
use counterpart_process::Failure;
use counterpart_store::{Address, Location, Sqlite};
use std::io::Write;
use std::path::{Path, PathBuf};

/// An address is printed without its password.
pub(super) fn leave_note(database: &Path, target: &Address) {
    let note = note_path(database);
    if let Err(error) = write_durably(&note, 0o644, |file| writeln!(file, "{target}")) {
        super::warn(&format!(
            "failed to write `{}`, so commands won't notice if you use the old file: {error}",
            note.display()
        ));
    }
}

/// The warning for a file that was copied.
pub(super) fn warning(location: &Location) -> Option<String> {
    let Location::File(database) = location else { return None };
    let note = note_path(database);
    if !note.exists() {
        return None;
    }

    let target = std::fs::read_to_string(&note)
        .map_or_else(|_| "PostgreSQL".to_owned(), |target| format!("`{}`", target.trim()));
    Some(format!(
        "`{}` was copied to {target}, and the two aren't kept in sync; use that URL, or delete \
         `{}` if you've switched back to the file",
        database.display(),
        note.display()
    ))
}

pub(super) fn warn_if_moved(location: &Location) {
    if let Some(text) = warning(location) {
        super::warn(&text);
    }
}

/// Fails for a file that was copied, since a change such as a revocation would reach no server. If
/// a server has the file open, the operator has switched back, so this only warns.
pub(super) fn refuse_if_moved(location: &Location) -> Result<(), Failure> {
    let Some(text) = warning(location) else { return Ok(()) };
    if matches!(location, Location::File(database) if Sqlite::is_in_use(database)) {
        super::warn(&text);
        return Ok(());
    }
    Err(Failure::new(format!("nothing was changed, because {text}")))
}

fn note_path(database: &Path) -> PathBuf {
    let mut path = database.as_os_str().to_owned();
    path.push(".moved");
    path.into()
}
