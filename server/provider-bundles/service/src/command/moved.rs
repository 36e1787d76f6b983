//! The note that `migrate-data` leaves next to a file. The file itself stays unchanged, so the
//! operator can return to it.

use counterpart_files::{link_target, write_durably};
use counterpart_process::Failure;
use counterpart_store::{Address, Location};
use std::io::Write;
use std::path::{Path, PathBuf};

/// An address is printed without its password.
pub(super) fn leave_note(database: &Path, target: &Address) -> Result<(), Failure> {
    let note = note_path(&link_target(database));
    write_durably(&note, 0o644, |file| writeln!(file, "{target}")).map_err(|error| {
        Failure::new(format!(
            "the data was copied, but a server could still use the old file; create `{}` \
             yourself, since writing it failed: {error}",
            note.display()
        ))
    })
}

/// Fails for a file that was copied. Changes to it would be lost, and its backups outdated.
pub(super) fn refuse_if_moved(location: &Location) -> Result<(), Failure> {
    let Location::File(database) = location else { return Ok(()) };
    let notes = [note_path(database), note_path(&link_target(database))];
    let Some(note) = notes.into_iter().find(|note| note.exists()) else { return Ok(()) };

    let target = std::fs::read_to_string(&note).unwrap_or_default();
    let target = if target.is_empty() { "PostgreSQL" } else { &format!("`{}`", target.trim()) };
    Err(Failure::new(format!(
        "`{}` was copied to {target}, and the two aren't kept in sync; use that URL, or delete \
         `{}` to switch back to the file",
        database.display(),
        note.display()
    )))
}

fn note_path(database: &Path) -> PathBuf {
    database.with_added_extension("moved")
}
