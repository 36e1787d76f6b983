//! The data folder of a command: its archive, and its replacement by a backup.
//!
//! A backup is unpacked to `data.new`. Then `data` is renamed to `data.old`, and `data.new` to
//! `data`. The old data is deleted only after the application has started with the new data, so
//! that one complete folder exists at any time.

use std::fs::{self, File, Permissions};
use std::io::{self, Read, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use crate::site::Site;

impl Site {
    /// Writes the data folder as a tar archive. The application must not run.
    pub(crate) fn pack_data(&self, to: impl Write) -> io::Result<()> {
        let data = self.data();
        let mut archive = tar::Builder::new(to);
        archive.follow_symlinks(false);
        visit(&data, &mut |path, kind| {
            // Sockets and pipes have no content, and a program creates its own again.
            if !(kind.is_file() || kind.is_dir() || kind.is_symlink()) {
                return Ok(());
            }
            archive.append_path_with_name(path, path.strip_prefix(&data).map_err(io::Error::other)?)
        })?;
        archive.into_inner()?.flush()
    }

    /// The size of all data that can be read, in bytes.
    pub(crate) fn data_size(&self) -> u64 {
        let size = |path: &Path| path.symlink_metadata().map_or(0, |file| file.len());
        let mut bytes = size(&self.database());
        let _ = visit(&self.data(), &mut |path, _| {
            bytes += size(path);
            Ok(())
        });
        bytes
    }

    /// Unpacks an archive next to the data folder. The application can run meanwhile.
    pub(crate) fn stage_data(&self, from: impl Read) -> io::Result<()> {
        let new = self.new_data();
        remove_folder(&new)?;
        counterpart_files::create_private_directory(&new)?;
        let mut archive = tar::Archive::new(from);
        archive.set_preserve_permissions(true);
        let sync = |path: &Path| File::open(path)?.sync_all();
        let staged = archive.unpack(&new).and_then(|()| {
            visit(&new, &mut |path, kind| if kind.is_symlink() { Ok(()) } else { sync(path) })?;
            sync(&new)
        });
        // After a full disk, the application needs the space.
        staged.inspect_err(|_| drop(remove_folder(&new)))
    }

    /// Puts the staged data in place, and keeps the present data.
    pub(crate) fn swap_data(&self) -> io::Result<()> {
        if self.data().exists() {
            remove_folder(&self.old_data())?;
            rename(&self.data(), &self.old_data())?;
        }
        rename(&self.new_data(), &self.data())
    }

    /// Undoes [`Self::swap_data`].
    pub(crate) fn swap_data_back(&self) -> io::Result<()> {
        if self.old_data().exists() {
            rename(&self.data(), &self.new_data())?;
            self.recover_data()?;
        }
        Ok(())
    }

    pub(crate) fn delete_old_data(&self) -> io::Result<()> {
        remove_folder(&self.old_data())
    }

    /// Whether a restore was interrupted between its two renames.
    pub(crate) fn is_swapping_data(&self) -> bool {
        !self.data().exists() && self.old_data().exists() && self.new_data().exists()
    }

    /// Puts the old data back after an interrupted restore.
    pub(crate) fn recover_data(&self) -> io::Result<()> {
        if self.is_swapping_data() {
            rename(&self.old_data(), &self.data())?;
            remove_folder(&self.new_data())?;
        }
        Ok(())
    }

    pub(crate) fn delete_data(&self) -> io::Result<()> {
        [self.new_data(), self.old_data(), self.data()]
            .iter()
            .try_for_each(|folder| remove_folder(folder))
    }

    fn new_data(&self) -> PathBuf {
        self.folder.join("data.new")
    }

    fn old_data(&self) -> PathBuf {
        self.folder.join("data.old")
    }
}

fn rename(from: &Path, to: &Path) -> io::Result<()> {
    fs::rename(from, to)?;
    counterpart_files::sync_directory(to)
}

/// Deletes a folder if it exists, also if a program has made folders in it read-only, as Go does
/// with its modules.
pub(crate) fn remove_folder(folder: &Path) -> io::Result<()> {
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
            let allow = |path: &Path| fs::set_permissions(path, Permissions::from_mode(0o700));
            allow(folder)?;
            visit(folder, &mut |path, kind| if kind.is_dir() { allow(path) } else { Ok(()) })?;
            fs::remove_dir_all(folder)
        }
        other => other,
    }
}

/// Visits everything in a folder, each folder before its content, and follows no links. An error
/// names its path.
fn visit(
    folder: &Path,
    action: &mut impl FnMut(&Path, fs::FileType) -> io::Result<()>,
) -> io::Result<()> {
    let at = |path: &Path, error: io::Error| {
        io::Error::new(error.kind(), format!("`{}`: {error}", path.display()))
    };
    let mut open = vec![folder.to_owned()];
    while let Some(folder) = open.pop() {
        for entry in fs::read_dir(&folder).map_err(|error| at(&folder, error))? {
            let entry = entry?;
            let path = entry.path();
            let kind = entry.file_type()?;
            action(&path, kind).map_err(|error| at(&path, error))?;
            if kind.is_dir() {
                open.push(path);
            }
        }
    }
    Ok(())
}
