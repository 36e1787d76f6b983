//! The installed releases: `.counterpart/providers/ID/DIGEST/` next to the lock file.
//!
//! Such a folder holds the files as they were published, so that each start can verify the whole
//! chain again.

use std::fs::{self, File};
use std::io::{self, Seek};
use std::path::{Path, PathBuf};

use counterpart_files::{create_ignored_directory, if_found, write_durably};

use crate::error::Reason;
use crate::lock::Lock;
use crate::lock_file::{Digest, ProviderId};
use crate::program::{Place, Program, open_installed, open_named};
use crate::release::{Location, Part, Release, Signed};

/// The executable, or the archive that contains it.
const FILE: &str = "provider";
/// Has this name in every form.
const SIGNATURE: &str = "provider.sigstore.json";
const CHECKSUMS: &str = "checksums.txt";

pub(crate) struct Store {
    /// `.counterpart`
    root: PathBuf,
}

impl Store {
    pub(crate) fn next_to(lock_file: &Path) -> Self {
        Self { root: lock_file.with_file_name(".counterpart") }
    }

    /// Copies the executable or the archive.
    pub(crate) fn read_file(
        &self,
        id: &ProviderId,
        digest: &Digest,
        place: Place,
    ) -> Result<Part, Reason> {
        read(self.folder(id, digest).join(FILE), open_installed, place)
    }

    /// Copies the files next to that of [`Self::read_file`].
    pub(crate) fn complete(file: Part, place: Place) -> Result<Release, Reason> {
        let path = |name| file.location.sibling(name).to_path();
        let signature = read(path(SIGNATURE), open_named, place)?;
        if !path(CHECKSUMS).exists() {
            return Ok(Release { signed: Signed { content: file, signature }, listed: None });
        }
        let content = read(path(CHECKSUMS), open_named, place)?;
        Ok(Release { signed: Signed { content, signature }, listed: Some(file) })
    }

    /// Stores the release of the executable with this digest.
    pub(crate) fn write(
        &self,
        id: &ProviderId,
        digest: &Digest,
        release: &Release,
    ) -> Result<(), Reason> {
        let folder = self.folder(id, digest);
        let write = |name, part: &Part, mode| {
            (&part.copy.file).rewind()?;
            write_durably(&folder.join(name), mode, |file| {
                io::copy(&mut &part.copy.file, file).map(drop)
            })
        };
        let stored = self.create(&folder).and_then(|()| {
            write(FILE, release.file(), 0o755)?;
            write(SIGNATURE, &release.signed.signature, 0o644)?;
            match release.listed {
                Some(_) => write(CHECKSUMS, &release.signed.content, 0o644),
                None => if_found(fs::remove_file(folder.join(CHECKSUMS))).map(drop),
            }
        });
        stored.map_err(|error| Reason::file(&folder, error))
    }

    /// Deletes all releases of a provider.
    pub(crate) fn remove(&self, id: &ProviderId) -> Result<(), Reason> {
        let folder = self.providers().join(id.as_str());
        if_found(fs::remove_dir_all(&folder))
            .map(drop)
            .map_err(|error| Reason::file(&folder, error))
    }

    /// Deletes the releases that the lock file does not name, and returns them. Folders with other
    /// names are not ours.
    pub(crate) fn prune(&self, lock: &Lock) -> Result<Vec<(ProviderId, Digest)>, Reason> {
        let mut deleted = Vec::new();
        for id in folders::<ProviderId>(&self.providers())? {
            let provider = self.providers().join(id.as_str());
            let is_locked = |digest: &Digest| {
                lock.providers
                    .get(&id)
                    .is_some_and(|entry| entry.sha256.values().any(|locked| locked == digest))
            };
            for digest in
                folders::<Digest>(&provider)?.into_iter().filter(|digest| !is_locked(digest))
            {
                let folder = self.folder(&id, &digest);
                if_found(fs::remove_dir_all(&folder))
                    .map_err(|error| Reason::file(&folder, error))?;
                deleted.push((id.clone(), digest));
            }
            // Fails unless it is empty.
            let _ = fs::remove_dir(provider);
        }
        Ok(deleted)
    }

    fn providers(&self) -> PathBuf {
        self.root.join("providers")
    }

    /// The parts of this path contain neither separators nor `..`.
    fn folder(&self, id: &ProviderId, digest: &Digest) -> PathBuf {
        self.providers().join(id.as_str()).join(digest.to_string())
    }

    fn create(&self, folder: &Path) -> io::Result<()> {
        // The states of stacks, with their secrets, will be in the same folder.
        create_ignored_directory(&self.root)?;
        fs::create_dir_all(folder)
    }
}

fn read(path: PathBuf, open: fn(&Path) -> io::Result<File>, place: Place) -> Result<Part, Reason> {
    match open(&path).and_then(|file| Program::copy(&file, place)) {
        Ok(copy) => Ok(Part::new(Location::Path(path), copy)),
        Err(error) => Err(Reason::file(path, error)),
    }
}

/// The sorted names of the folders in `parent` that are a `T`. Links are not followed.
fn folders<T: TryFrom<String>>(parent: &Path) -> Result<Vec<T>, Reason> {
    let entries = if_found(fs::read_dir(parent).and_then(Iterator::collect::<io::Result<Vec<_>>>));
    let entries = entries.map_err(|error| Reason::file(parent, error))?.unwrap_or_default();
    let folders =
        entries.into_iter().filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()));
    let mut names: Vec<String> =
        folders.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    names.sort();
    Ok(names.into_iter().filter_map(|name| T::try_from(name).ok()).collect())
}
