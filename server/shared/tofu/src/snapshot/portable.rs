//! A snapshot as a value.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::fs::{self, DirBuilder, Permissions};
use std::io::{self, Read};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};

use super::listing::{Links, Listing, is_configuration, normalize};
use super::removal::decides_removal;
use super::{ROOT, outside, place};
use crate::error::{AtPath, Error};
use crate::folder::{read_if_present, write_json};
use crate::layout::Layout;
use crate::pins::Pins;
use crate::program::Tofu;
use crate::workspace::Workspace;

/// A caller stores the snapshot with each state.
const MAX_BYTES: u64 = 8 << 20;

/// Lists the unpacked files, so that those which a module writes itself are never deleted.
const LIST: &str = "unpacked.json";

/// The files of a module and of the local modules that it calls, for use on any machine.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Snapshot {
    /// By their paths from the root module, such as `../network/main.tf`.
    files: BTreeMap<PathBuf, File>,
    /// What OpenTofu downloads for the module. It is empty after [`read`](Self::read).
    #[serde(default, skip_serializing_if = "Pins::is_empty")]
    pub pins: Pins,
    #[serde(skip)]
    left_out: Vec<PathBuf>,
}

#[derive(Clone, Serialize, Deserialize)]
struct File {
    base64: String,
    is_executable: bool,
    /// Snapshots of earlier releases lack it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    mode: Option<u32>,
}

impl Snapshot {
    /// Reads a module of at most 8 MiB. It follows links.
    pub fn read(module: &Path) -> Result<Self, Error> {
        Self::read_files(module).map_err(|error| {
            Error::Module(format!("cannot use the module `{}`: {error}", module.display()))
        })
    }

    /// The files and folders that the module names by a path such as `../policies`, and that
    /// [`read`](Self::read) has not taken. OpenTofu will not find them.
    pub fn left_out(&self) -> &[PathBuf] {
        &self.left_out
    }

    /// Returns true if a variable's value names a file around `module` that isn't stored.
    pub fn leaves_out(&self, module: &Path, value: &str) -> bool {
        let path = normalize(Path::new(value));
        path.starts_with("..")
            && module.join(&path).exists()
            && !self.files.keys().any(|file| file.starts_with(&path))
    }

    /// The files that differ in `module` and could decide a removal, by the rule of
    /// [`Workspace::is_removal_edited`]. Of a mode, only the permission to execute counts, since
    /// the rest differs between checkouts.
    pub fn removal_edits(&self, module: &Path) -> Result<BTreeSet<PathBuf>, Error> {
        let present = Self::read(module)?;
        let listing = Listing::new(module, Links::Follow)?.with_called_modules()?;
        let is_edited = |name: &&PathBuf| match (self.files.get(*name), present.files.get(*name)) {
            (Some(applied), Some(present)) => {
                applied.base64 != present.base64
                    || applied.is_executable != present.is_executable && !is_configuration(name)
            }
            _ => true,
        };

        let edited = self.files.keys().chain(present.files.keys()).filter(is_edited).cloned();
        Ok(edited.filter(decides_removal(&listing, module, &[])).collect())
    }

    fn read_files(module: &Path) -> Result<Self, Error> {
        let listing = Listing::new(module, Links::Follow)?.with_called_modules()?;
        let mut files = BTreeMap::new();
        let mut room = MAX_BYTES;
        for name in listing.entries.keys() {
            let path = module.join(name);
            let file = fs::File::open(&path).at(&path)?;
            let mode = file.metadata().at(&path)?.permissions().mode() & 0o777;
            let mut content = Vec::new();
            file.take(room + 1).read_to_end(&mut content).at(&path)?;
            room = room.checked_sub(content.len() as u64).ok_or_else(too_large)?;
            let base64 = STANDARD.encode(content);
            let is_executable = mode & 0o100 != 0;
            files.insert(name.clone(), File { base64, is_executable, mode: Some(mode) });
        }
        Ok(Self { files, pins: Pins::default(), left_out: outside::unlisted(module, &listing) })
    }

    /// Replaces the snapshot in a folder, and returns the place of the root module.
    fn unpack(&self, folder: &Path, layout: Layout) -> Result<PathBuf, Error> {
        let root = folder.join(ROOT);
        counterpart_files::create_private_directory(&root).at(&root)?;

        let list = folder.join(LIST);
        let unpacked = read_if_present(&list)?.unwrap_or_else(|| b"[]".to_vec());
        let unpacked: Vec<PathBuf> =
            serde_json::from_slice(&unpacked).map_err(io::Error::from).at(&list)?;
        for name in unpacked.iter().filter(|name| !self.files.contains_key(*name)) {
            let path = folder.join(place(name)?);
            if path.is_file() {
                fs::remove_file(&path).at(&path)?;
            }
        }

        let names: Vec<&PathBuf> = self.files.keys().collect();
        write_json(&list, &names)?;
        for (name, file) in &self.files {
            let path = folder.join(place(name)?);
            file.write(&path, layout).at(&path)?;
        }
        Ok(root)
    }
}

impl Tofu {
    /// Like [`open`](Self::open), for a snapshot, which is unpacked into `place`.
    ///
    /// The caller must keep others from using `place` meanwhile. It should be the same for all
    /// snapshots of an instance, since it can be in the `path.module` of a called module.
    pub async fn open_snapshot(
        &self,
        snapshot: &Snapshot,
        place: &Path,
        folder: &Path,
    ) -> Result<Workspace, Error> {
        let module = snapshot.unpack(place, self.layout)?;
        let mut workspace = self.open(&module, folder).await?;
        workspace.pin(snapshot.pins.clone());
        let paths = snapshot.files.keys().map(|name| normalize(&workspace.module.join(name)));
        workspace.unpacked = paths.collect();
        Ok(workspace)
    }
}

impl fmt::Debug for Snapshot {
    /// A file can contain secrets.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Snapshot").field("files", &self.files.keys()).finish_non_exhaustive()
    }
}

impl File {
    /// The folder of the snapshot is private, whatever the modes in it are.
    fn write(&self, path: &Path, layout: Layout) -> io::Result<()> {
        let (mode, folder_mode) = match self.mode {
            // The original may belong to another user.
            Some(mode) if layout == Layout::Checkout => ((mode & 0o777) | 0o400, 0o777),
            _ => (if self.is_executable { 0o700 } else { 0o600 }, 0o700),
        };
        let content = STANDARD.decode(&self.base64).map_err(io::Error::other)?;
        // An earlier snapshot had a folder of this name.
        if path.is_dir() {
            fs::remove_dir_all(path)?;
        }
        // A running command, such as that of a followed log, may be reading the file.
        if fs::read(path).ok().as_ref() != Some(&content) {
            if let Some(parent) = path.parent() {
                DirBuilder::new().recursive(true).mode(folder_mode).create(parent)?;
            }
            // The earlier file may be read-only.
            if path.is_file() {
                fs::remove_file(path)?;
            }
            fs::write(path, content)?;
        }
        fs::set_permissions(path, Permissions::from_mode(mode))
    }
}

fn too_large() -> Error {
    Error::Module(format!(
        "with the modules that it calls, it has more than {} MiB; move other files away",
        MAX_BYTES >> 20
    ))
}
