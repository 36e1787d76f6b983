//! A published version that is a folder.
//!
//! For protos and CustomResourceDefinitions it has a `published.toml`, which lists what the command
//! line said: the entry files and the declarations. All other files are imports. The file also
//! tells the searches of input folders to pass over the version.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use counterpart_diagnostic::{Diagnostic, Diagnostics, FileText, codes};
use counterpart_document::load::normalize;
use counterpart_proto::Role;
use serde::{Deserialize, Serialize};

use super::directory::ROOT_FILE;
use crate::product::ContractFile;

pub(crate) const MANIFEST: &str = "published.toml";

/// Paths are relative to the folder of the version.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Manifest {
    pub(crate) entries: Vec<PathBuf>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) declarations: Vec<PathBuf>,
}

impl Manifest {
    /// The manifest of a version, with paths that this process can open.
    pub(crate) fn read(version: &Path, diagnostics: &mut Diagnostics) -> Option<Self> {
        Self::parse(version)
            .map_err(|message| diagnostics.push(Diagnostic::error(codes::load::FILE, message)))
            .ok()
    }

    fn parse(version: &Path) -> Result<Self, String> {
        let path = version.join(MANIFEST);
        let fault =
            |error: &dyn std::fmt::Display| format!("failed to read `{}`: {error}", path.display());
        let text = FileText::read(&path).map_err(|error| fault(&error))?;
        let Self { entries, declarations } =
            toml::from_str(&text).map_err(|error| fault(&error.message()))?;
        if entries.is_empty() {
            return Err(fault(&"`entries` is empty"));
        }
        let inside = |paths: Vec<PathBuf>| paths.iter().map(|path| version.join(path)).collect();
        Ok(Self { entries: inside(entries), declarations: inside(declarations) })
    }
}

/// The content of each file, by its path in the folder.
pub(crate) struct Snapshot(BTreeMap<String, Vec<u8>>);

impl FromIterator<(String, Vec<u8>)> for Snapshot {
    fn from_iter<I: IntoIterator<Item = (String, Vec<u8>)>>(files: I) -> Self {
        Self(files.into_iter().collect())
    }
}

impl Snapshot {
    pub(crate) fn with_manifest(files: &[ContractFile]) -> Self {
        let paths = |role| {
            files.iter().filter(|file| file.role == role).map(|file| (&file.path).into()).collect()
        };
        let manifest =
            Manifest { entries: paths(Role::Entry), declarations: paths(Role::Declarations) };
        let manifest =
            toml::to_string_pretty(&manifest).expect("lists of strings are a valid table");
        let manifest = format!(
            "# A published version of a contract. Nothing in this folder may change.\n{manifest}"
        );
        let files = files.iter().map(|file| (file.path.clone(), file.bytes.clone()));
        files.chain([(MANIFEST.to_owned(), manifest.into_bytes())]).collect()
    }

    /// Writes the folder. One that's already there is only removed once the new one has its place.
    pub(crate) fn store(&self, target: &Path) -> io::Result<()> {
        // Half a version could never be completed, so it gets its name last.
        let name = target.file_name().unwrap_or_default().display();
        let temporary = target.with_file_name(format!(".{name}.counterpart"));
        let old = target.with_file_name(format!(".{name}.{}.old", std::process::id()));
        // An interrupted run may have left it.
        let _ = fs::remove_dir_all(&temporary);
        let is_replacing = target.exists();
        let written = self.write(&temporary).and_then(|()| {
            if is_replacing {
                fs::rename(target, &old)?;
            }
            fs::rename(&temporary, target).inspect_err(|_| drop(fs::rename(&old, target)))
        });
        written.inspect_err(|_| drop(fs::remove_dir_all(&temporary)))?;
        if is_replacing { fs::remove_dir_all(old) } else { Ok(()) }
    }

    fn write(&self, folder: &Path) -> io::Result<()> {
        self.0.iter().try_for_each(|(path, bytes)| {
            let path = folder.join(path);
            fs::create_dir_all(path.parent().unwrap_or(folder))?;
            fs::write(path, bytes)
        })
    }

    pub(crate) fn equals(&self, folder: &Path) -> io::Result<bool> {
        let is_known = |path: &PathBuf| {
            let name = crate::write::path_below(path, folder);
            self.0.contains_key(&name) || name == ROOT_FILE
        };
        Ok(self.is_at(|path| folder.join(path))
            && crate::write::files_below(folder)?.iter().all(is_known))
    }

    /// Like [`equals`](Self::equals), but finds each file by its path from the root document, since
    /// the directories above that depend on the checkout and on the release that published it.
    /// `own` is the root's path in this snapshot, and `published` is the published root.
    ///
    /// Other published files don't count, since the same documents have the same references.
    pub(crate) fn equals_around(&self, [own, published]: [&Path; 2]) -> bool {
        self.is_at(|path| published.join(pathdiff::diff_paths(path, own).unwrap_or_default()))
    }

    /// Returns true if each file is where `locate` says. Line ends and byte order marks do not
    /// count, because a checkout or an editor can change them.
    fn is_at(&self, locate: impl Fn(&Path) -> PathBuf) -> bool {
        let lines = |bytes: &[u8]| {
            let file = FileText::decode(bytes);
            let mut content = if file.is_valid { file.text.into_bytes() } else { bytes.to_vec() };
            content.retain(|byte| *byte != b'\r');
            content
        };
        self.0.iter().filter(|(path, _)| *path != ROOT_FILE).all(|(path, bytes)| {
            let present = fs::read(normalize(&locate(path.as_ref())));
            present.is_ok_and(|present| lines(&present) == lines(bytes))
        })
    }
}
