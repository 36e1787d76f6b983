//! The called modules in a working folder.
//!
//! OpenTofu lists them in `modules.json`, and `init` keeps each one whose source is unchanged and
//! whose folder exists. That list has no commits, so a second file has the revisions.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde::{Deserialize, Serialize};

use super::{Call, Revision};
use crate::error::{AtPath, Error};
use crate::folder::{Folder, read_json, remove_folder, write_json};
use crate::snapshot::copy::{COPY, digest};
use crate::snapshot::{normalize, relative_path};

/// From a root module. Each download is a folder in it, named by its key.
const PACKAGES: &str = ".terraform/modules";
pub(super) const LIST: &str = ".terraform/modules/modules.json";
const REVISIONS: &str = "revisions.json";

#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct List {
    modules: Vec<Record>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Record {
    key: String,
    source: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    version: Option<String>,
    /// The module, which can be a subfolder of its download.
    dir: String,
    #[serde(skip)]
    revision: Option<Revision>,
}

pub(super) struct Downloads {
    copy: PathBuf,
    records: BTreeMap<String, Record>,
}

impl Downloads {
    pub(super) fn read(folder: &Folder) -> Result<Self, Error> {
        let copy = folder.path(COPY);
        let noted: BTreeMap<String, Call> = read_json(&folder.path(REVISIONS))?;

        let mut records = read_list(&copy)?;
        records.retain(|_, record| record.is_local() || copy.join(&record.dir).is_dir());
        for (key, record) in &mut records {
            let noted = noted.get(key).filter(|call| call.source == record.source);
            let noted = noted.and_then(|call| call.revision.clone());
            record.revision = record.version.clone().map(Revision::Version).or(noted);
        }
        Ok(Self { copy, records })
    }

    pub(super) fn delete(folder: &Folder) -> Result<(), Error> {
        folder.remove(REVISIONS)?;
        remove_folder(&folder.path(COPY).join(PACKAGES))
    }

    pub(super) fn calls(&self) -> BTreeMap<String, Call> {
        self.records.iter().map(|(key, record)| (key.clone(), record.call())).collect()
    }

    pub(super) fn has(&self, key: &str, call: &Call) -> bool {
        self.records.get(key).is_some_and(|record| record.call() == *call)
    }

    /// Lists a module that needs no download. Returns whether it is one.
    pub(super) fn add_if_local(&mut self, key: &str, call: &Call) -> bool {
        let record =
            Record { key: key.to_owned(), source: call.source.clone(), ..Record::default() };
        let is_local = record.is_local();
        if is_local {
            self.records.insert(key.to_owned(), record);
        }
        is_local
    }

    /// Moves a module here that the root module in `helper` has downloaded as `name`. Returns
    /// `false` if there is none.
    pub(super) fn take(
        &mut self,
        (helper, name): (&Path, &str),
        key: &str,
        call: &Call,
    ) -> Result<bool, Error> {
        let Some(fetched) = read_list(helper)?.remove(name) else { return Ok(false) };
        let Some(subfolder) = fetched.dir.strip_prefix(&format!("{PACKAGES}/{name}")) else {
            return Ok(false);
        };

        let packages = self.copy.join(PACKAGES);
        let package = self.package(key);
        fs::create_dir_all(&packages).at(&packages)?;
        remove_folder(&package)?;
        fs::rename(helper.join(PACKAGES).join(name), &package).at(&package)?;

        // The source may have other files by now.
        let revision = call.revision.clone().filter(|it| !matches!(it, Revision::Digest(_)));
        let record = Record {
            key: key.to_owned(),
            source: call.source.clone(),
            dir: format!("{PACKAGES}/{key}{subfolder}"),
            version: fetched.version,
            revision,
        };
        self.records.insert(key.to_owned(), record);
        Ok(true)
    }

    /// Writes both files. `init` then looks for the local modules again, since OpenTofu remembers
    /// them by absolute paths, which differ between a module and its snapshot.
    pub(super) fn write(&self, folder: &Folder) -> Result<(), Error> {
        if self.records.is_empty() {
            return folder.remove(REVISIONS);
        }

        let mut modules: Vec<Record> = self.records.values().cloned().collect();
        for record in modules.iter_mut().filter(|record| record.is_local()) {
            record.dir.clear();
        }
        write_list(folder, modules)?;
        self.write_revisions(folder)
    }

    /// Gives the local modules the `path.module` that they have in `original`, the root module.
    /// `init` has resolved the links around the copy, and so has listed absolute paths.
    pub(super) fn make_relative(&self, folder: &Folder, original: &Path) -> Result<(), Error> {
        let instance = folder.root.canonicalize().at(&folder.root)?;
        let mut modules: Vec<Record> = self.records.values().cloned().collect();
        for record in modules.iter_mut().filter(|record| Path::new(&record.dir).is_absolute()) {
            // A source that comes back into the root module has led into the copy.
            let relative = if Path::new(&record.dir).starts_with(&instance) {
                self.joined_sources(&record.key)
            } else {
                relative_path(original, Path::new(&record.dir))
            };
            // The links reach only a few folders up.
            if self.copy.join(&relative).canonicalize().is_ok_and(|it| it == Path::new(&record.dir))
            {
                record.dir = relative.display().to_string();
            }
        }
        if modules.is_empty() { Ok(()) } else { write_list(folder, modules) }
    }

    /// Finds the revisions of what `init` has downloaded since `self` was written.
    pub(super) fn after_init(&self, folder: &Folder) -> Result<Self, Error> {
        let mut present = Self { copy: self.copy.clone(), records: read_list(&self.copy)? };
        let mut revisions = Vec::new();
        for (key, record) in &present.records {
            let kept = self.records.get(key).filter(|_| self.is_kept_in(&present, key));
            revisions.push(match kept.and_then(|kept| kept.revision.clone()) {
                Some(revision) => Some(revision),
                None => present.find_revision(record)?,
            });
        }
        for (record, revision) in present.records.values_mut().zip(revisions) {
            record.revision = revision;
        }

        if !present.records.is_empty() {
            present.write_revisions(folder)?;
        }
        Ok(present)
    }

    fn joined_sources(&self, key: &str) -> PathBuf {
        let callers = key.match_indices('.').map(|(at, _)| &key[..at]);
        let records = callers.chain([key]).filter_map(|key| self.records.get(key));
        normalize(&records.map(|record| &record.source).collect::<PathBuf>())
    }

    fn write_revisions(&self, folder: &Folder) -> Result<(), Error> {
        write_json(&folder.path(REVISIONS), &self.calls())
    }

    /// With a module, OpenTofu replaces all that it calls.
    fn is_kept_in(&self, present: &Self, key: &str) -> bool {
        let callers = key.match_indices('.').map(|(at, _)| &key[..at]);
        callers.chain([key]).all(|key| match (self.records.get(key), present.records.get(key)) {
            (Some(before), Some(now)) => {
                before.source == now.source && before.version == now.version
            }
            _ => false,
        })
    }

    fn find_revision(&self, record: &Record) -> Result<Option<Revision>, Error> {
        if let Some(version) = &record.version {
            return Ok(Some(Revision::Version(version.clone())));
        }
        // For an absolute path, OpenTofu makes a link.
        let package = self.package(&record.key);
        if record.is_local() || package.is_symlink() || !package.is_dir() {
            return Ok(None);
        }
        let is_git = record.source.starts_with("git::");
        if is_git && let Some(commit) = commit(&package) {
            return Ok(Some(Revision::Commit(commit)));
        }

        // A second call of a repository gets a copy of the first download, without `.git`.
        let files = digest_of_folder(&package)?;
        for other in self.records.values().filter(|_| is_git) {
            let original = self.package(&other.key);
            if repository(&other.source) == repository(&record.source)
                && let Some(commit) = commit(&original)
                && digest_of_folder(&original)? == files
            {
                return Ok(Some(Revision::Commit(commit)));
            }
        }
        Ok(Some(Revision::Digest(files)))
    }

    fn package(&self, key: &str) -> PathBuf {
        self.copy.join(PACKAGES).join(key)
    }
}

impl Record {
    fn is_local(&self) -> bool {
        matches!(self.source.split('/').next(), Some("." | ".."))
    }

    fn call(&self) -> Call {
        Call { source: self.source.clone(), revision: self.revision.clone() }
    }
}

/// Adds the record of the root module.
fn write_list(folder: &Folder, mut modules: Vec<Record>) -> Result<(), Error> {
    modules.push(Record { dir: ".".to_owned(), ..Record::default() });
    let packages = folder.path(COPY).join(PACKAGES);
    fs::create_dir_all(&packages).at(&packages)?;
    write_json(&folder.path(COPY).join(LIST), &List { modules })
}

/// The records by their keys, without that of the root module.
fn read_list(root_module: &Path) -> Result<BTreeMap<String, Record>, Error> {
    let list: List = read_json(&root_module.join(LIST))?;
    let called = list.modules.into_iter().filter(|record| !record.key.is_empty());
    Ok(called.map(|record| (record.key.clone(), record)).collect())
}

/// A source without its subfolder and its parameters.
fn repository(source: &str) -> Vec<&str> {
    source.split('?').next().unwrap_or_default().split("//").take(2).collect()
}

fn commit(package: &Path) -> Option<String> {
    let git_folder = Some(package.join(".git")).filter(|folder| folder.exists())?;
    let mut command = Command::new("git");
    let output =
        command.arg("--git-dir").arg(git_folder).args(["rev-parse", "HEAD"]).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Skips hidden files, which OpenTofu does not copy, and links.
fn digest_of_folder(folder: &Path) -> Result<String, Error> {
    let mut entries = BTreeMap::new();
    for entry in fs::read_dir(folder).at(folder)? {
        let entry = entry.at(folder)?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = entry.path();
        if name.starts_with('.') || path.is_symlink() {
            continue;
        }
        let content = if path.is_dir() {
            digest_of_folder(&path)?
        } else {
            digest(&fs::read(&path).at(&path)?)
        };
        entries.insert(name, content);
    }
    Ok(digest(&serde_json::to_vec(&entries).expect("strings can be serialized")))
}
