//! The files of a module, as they were when a stack was planned.
//!
//! The host takes whatever a preview of the stored plan creates for lost. If that plan read the user's folder, each
//! resource that was added there would count as lost, and a new variable would break `status` and `destroy`.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::io::{self, Read};
use std::os::unix::fs::PermissionsExt;
use std::path::{Component, Path, PathBuf};

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::stack::{create_private, root};

/// Each checkpoint contains the module, and the host keeps earlier states.
const MAX_BYTES: u64 = 8 << 20;

const SKIPPED: [&str; 4] = [".counterpart", ".git", ".terraform", "terraform.tfstate.backup"];

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Module {
    files: BTreeMap<PathBuf, File>,
}

#[derive(Serialize, Deserialize)]
struct File {
    base64: String,
    is_executable: bool,
}

impl Module {
    pub(crate) fn read(folder: &Path) -> io::Result<Self> {
        let failed =
            |reason: String| io::Error::other(format!("cannot use the module `{}`: {reason}", folder.display()));
        if folder.join("terraform.tfstate").exists() {
            let reason = "the resources in its `terraform.tfstate` would be created a second time; \
                          adopt them with `import` blocks, and move the file away";
            return Err(failed(reason.to_owned()));
        }
        let (mut module, mut room) = (Self::default(), MAX_BYTES);
        module.add(folder, Path::new(""), &mut room).map_err(|error| failed(error.to_string()))?;
        Ok(module)
    }

    /// Returns a folder with the files. It is named after its content, so running commands never see it change.
    pub(crate) fn unpack(&self) -> io::Result<PathBuf> {
        let modules = root()?.join("modules");
        let folder = modules.join(URL_SAFE_NO_PAD.encode(Sha256::digest(serde_json::to_vec(self)?)));
        if folder.exists() {
            return Ok(folder);
        }
        create_private(&modules)?;
        let draft = tempfile::tempdir_in(&modules)?;
        self.files.iter().try_for_each(|(name, file)| file.write(draft.path(), name))?;
        match fs::rename(draft.path(), &folder) {
            // If it exists, another process was faster.
            Err(error) if !folder.exists() => Err(error),
            _ => Ok(folder),
        }
    }

    fn add(&mut self, folder: &Path, inner: &Path, room: &mut u64) -> io::Result<()> {
        for entry in fs::read_dir(folder.join(inner))? {
            let entry = entry?;
            if SKIPPED.iter().any(|skipped| entry.file_name() == *skipped) {
                continue;
            }
            let name = inner.join(entry.file_name());
            let named = |error: io::Error| io::Error::other(format!("`{}`: {error}", name.display()));
            // Follows links.
            let metadata = fs::metadata(entry.path()).map_err(named)?;
            if metadata.is_dir() {
                self.add(folder, &name, room)?;
            } else if metadata.is_file() {
                let mut content = Vec::new();
                fs::File::open(entry.path())
                    .and_then(|file| file.take(*room + 1).read_to_end(&mut content))
                    .map_err(named)?;
                *room = room.checked_sub(content.len() as u64).ok_or_else(too_large)?;
                let is_executable = metadata.permissions().mode() & 0o100 != 0;
                self.files.insert(name, File { base64: STANDARD.encode(content), is_executable });
            }
        }
        Ok(())
    }
}

impl File {
    fn write(&self, folder: &Path, name: &Path) -> io::Result<()> {
        if !name.components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(io::Error::other(format!("`{}` is outside of the module", name.display())));
        }
        let path = folder.join(name);
        fs::create_dir_all(path.parent().unwrap_or(folder))?;
        fs::write(&path, STANDARD.decode(&self.base64).map_err(io::Error::other)?)?;
        fs::set_permissions(path, Permissions::from_mode(if self.is_executable { 0o700 } else { 0o600 }))
    }
}

fn too_large() -> io::Error {
    io::Error::other(format!("its files have more than {} MiB; give it a folder of its own", MAX_BYTES >> 20))
}
