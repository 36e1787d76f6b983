//! The whole content of the lock file, of which [`LockFile`] is the public view.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

use counterpart_files::{directory, write_durably};
use serde::{Deserialize, Serialize};

use crate::error::Reason;
use crate::files::read_small_file;
use crate::lock_file::{Digest, LockFile, LockedProvider, ProviderId, without_duplicates};
use crate::platform::normalize;
use crate::publisher::Publisher;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Lock {
    #[serde(deserialize_with = "without_duplicates")]
    pub(crate) providers: BTreeMap<ProviderId, Entry>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Entry {
    pub(crate) version: String,
    pub(crate) protocol: u32,
    pub(crate) signer: Publisher,
    /// Path of a private trust root, from the folder of the lock file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) trust_root: Option<String>,
    /// Digests of the executables by platform. Only these and the signer decide what runs.
    #[serde(deserialize_with = "without_duplicates")]
    pub(crate) sha256: BTreeMap<String, Digest>,
    #[serde(
        default,
        deserialize_with = "without_duplicates",
        skip_serializing_if = "BTreeMap::is_empty"
    )]
    pub(crate) sources: BTreeMap<String, Source>,
}

/// Where the release for one platform is: URLs, or paths from the folder of the lock file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Source {
    /// The executable, or an archive that contains it.
    pub(crate) file: String,
    /// If there is a checksum file, that is what is signed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) checksums: Option<String>,
    pub(crate) signature: String,
}

impl Lock {
    /// A file that does not exist is the same as one without providers.
    pub(crate) fn read(path: &Path) -> Result<Self, Reason> {
        match read_small_file(path) {
            Ok(text) => Self::parse(&text).map_err(|problem| {
                invalid(path, &format!("{problem}; fix it, or restore it from version control"))
            }),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Self::default()),
            Err(error) => Err(invalid(path, &error)),
        }
    }

    /// Changes a lock file. Programs that do this at the same time wait for each other, and readers
    /// see the old or the new file. If `change` fails or changes nothing, the file is not written.
    pub(crate) fn update<T, E: From<Reason>>(
        path: &Path,
        change: impl FnOnce(&mut Self) -> Result<T, E>,
    ) -> Result<T, E> {
        let failed = |error: io::Error| invalid(path, &error);
        // The lock is on the folder, since the file is replaced.
        let folder = File::open(directory(path)).map_err(failed)?;
        folder.lock().map_err(failed)?;
        let old = Self::read(path)?;
        let mut new = old.clone();
        let result = change(&mut new)?;
        if new != old {
            let text =
                serde_json::to_string_pretty(&new).map_err(|error| invalid(path, &error))? + "\n";
            write_durably(path, 0o644, |file| file.write_all(text.as_bytes())).map_err(failed)?;
        }
        Ok(result)
    }

    fn parse(text: &str) -> Result<Self, String> {
        if let Some(index) = text.lines().position(|line| line.starts_with("<<<<<<<")) {
            return Err(format!("merge conflict at line {}", index + 1));
        }
        let mut lock: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        for entry in lock.providers.values_mut() {
            normalize_platforms(&mut entry.sha256)?;
            normalize_platforms(&mut entry.sources)?;
        }
        Ok(lock)
    }
}

impl From<Lock> for LockFile {
    fn from(lock: Lock) -> Self {
        Self {
            providers: lock.providers.into_iter().map(|(id, entry)| (id, entry.into())).collect(),
        }
    }
}

impl From<Entry> for LockedProvider {
    fn from(Entry { version, protocol, signer, sha256, .. }: Entry) -> Self {
        Self { version, protocol, signer: signer.to_signer(), sha256 }
    }
}

/// Earlier releases wrote `macos/arm64`.
fn normalize_platforms<V: PartialEq>(platforms: &mut BTreeMap<String, V>) -> Result<(), String> {
    for (written, value) in std::mem::take(platforms) {
        let platform = normalize(&written);
        if platforms.get(&platform).is_some_and(|other| *other != value) {
            return Err(format!("the platform `{platform}` has two different entries"));
        }
        platforms.insert(platform, value);
    }
    Ok(())
}

fn invalid(path: &Path, problem: &impl ToString) -> Reason {
    Reason::LockFile { path: path.to_owned(), problem: problem.to_string() }
}
