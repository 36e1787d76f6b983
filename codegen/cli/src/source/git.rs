//! Copies the files of a contract from a git revision to a temporary folder.
//!
//! Only plumbing commands such as `rev-parse`, `ls-tree` and `cat-file` are used, so no
//! hook or filter runs, and neither the index nor the working tree changes. Only the name of the
//! revision can begin an argument of git, and it is checked first.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io;
use std::path::{Component, Path, PathBuf};

use counterpart_build::{Build, Diagnostics, Include, Language, Sources, config};
use counterpart_document::load::{Disk, Files, MAX_BYTES, Public, Workspace, normalize};

use tempfile::TempDir;

use super::gap::Gap;
use super::tree::{Folder, Object, Tree};
use crate::repository::{git, is_ignored_by, top_of_repository};
use crate::temporary::write_with_folders;

/// Files by which the reader of protos recognises folders to pass over. They are copied with the
/// protos.
const MARKERS: [&str; 4] = ["CACHEDIR.TAG", "published.toml", "Cargo.toml", "contract.toml"];

/// The start of the text that Git LFS commits in place of a file.
const LFS_POINTER: &[u8] = b"version https://git-lfs.github.com/spec/";

/// A revision, and a folder with copies of the files that a contract needs. The folder is removed
/// on drop.
pub(super) struct Export {
    revision: String,
    tree: Tree,
    /// The top folder of the working tree.
    top: PathBuf,
    pub(super) folder: TempDir,
    /// The last file that couldn't be copied. The contract may turn out not to need it.
    pub(super) gap: RefCell<Option<Gap>>,
}

/// Links to folders can form a cycle, so those in a linked folder are skipped.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Links {
    Follow,
    Skip,
}

impl Export {
    pub(super) fn new(revision: &str, folder: TempDir) -> Result<Self, String> {
        let top = top_of_repository().map_err(|error| {
            format!("no such file, and failed to read `{revision}` as a git revision: {error}")
        })?;
        let id = tree_of(revision).ok_or_else(|| unknown_revision(revision))?;
        let tree = Tree::open(id, &top).map_err(|error| format!("failed to run git: {error}"))?;
        Ok(Self { revision: revision.to_owned(), tree, top, folder, gap: RefCell::default() })
    }

    /// The path in the working tree that the path of an argument stands for. Nothing has to be
    /// there.
    pub(super) fn in_working_tree(
        &self,
        typed: &Path,
        includes: &[PathBuf],
    ) -> Result<PathBuf, String> {
        let path = self.locate(typed, includes).map_err(|error| self.failure(&error))?;
        let Some(path) = path else { return Ok(typed.to_owned()) };
        if self.in_repository(typed).as_ref() == Some(&path) {
            return Ok(typed.to_owned());
        }
        let top = config::relative(&self.top, Path::new("."))?;
        Ok(Path::new(&top).join(path))
    }

    /// Copies each `counterpart.toml` of the revision. Returns its folder in the working tree and
    /// in the copy. `known` is such a folder, which may be in a submodule.
    pub(super) fn crates(&self, known: Option<&Path>) -> Result<Vec<(PathBuf, PathBuf)>, String> {
        let entries = self.tree.root().list(&["-r"]).map_err(|error| self.failure(&error))?;
        let files = entries.iter().map(|entry| Path::new(&entry.path));
        let listed = files.filter(|path| path.ends_with(config::FILE)).filter_map(Path::parent);
        let known = known.and_then(|folder| self.in_repository(folder));

        let copy = |folder: &Path| {
            self.copy(&folder.join(config::FILE)).map_err(|error| self.failure(&error))?;
            let short = config::relative(&self.top.join(folder), Path::new("."))?;
            Ok((normalize(Path::new(&short)), self.folder.path().join(folder)))
        };
        listed.chain(known.as_deref()).collect::<BTreeSet<_>>().into_iter().map(copy).collect()
    }

    /// The content of a file, by its path in the working tree.
    pub(super) fn content(&self, file: &Path) -> Option<Vec<u8>> {
        match self.tree.object(&self.in_repository(file)?).ok()? {
            Object::File(content) => Some(content),
            Object::Folder(_) | Object::Missing => None,
        }
    }

    /// Copies a contract with the files that it refers to, and returns its path in the copy.
    pub(super) fn contract(&self, file: &Path, overlays: &[PathBuf]) -> Result<PathBuf, String> {
        let missing = |message: String| {
            self.record(Gap::Uncommitted(file.to_owned()));
            Err(message)
        };
        let Some(path) = self.in_repository(file) else {
            return missing(format!("`{}` is outside the git repository", file.display()));
        };
        match self.copy_contract(&path, overlays) {
            Ok(true) => Ok(self.folder.path().join(path)),
            Ok(false) => missing(format!(
                "`{}` does not exist in revision `{}`; if it's new, there is nothing to compare, \
                 and if it was moved, specify its old path",
                path.display(),
                self.revision
            )),
            Err(error) => Err(self.failure(&error)),
        }
    }

    /// The copy of an include folder. One that is not in the revision, such as downloaded protos,
    /// is used as it is.
    pub(super) fn include(&self, typed: &Path) -> Result<PathBuf, String> {
        let Some(path) = self.in_repository(typed) else { return Ok(typed.to_owned()) };
        match self.copy(&path).map_err(|error| self.failure(&error))? {
            Object::Folder(_) => Ok(self.folder.path().join(path)),
            // The revision may not have the link.
            Object::File(_) | Object::Missing => match typed.canonicalize() {
                Ok(target) if target.starts_with(&self.top) && target != self.top.join(path) => {
                    self.include(&target)
                }
                _ => {
                    self.warn_if_tracked(typed);
                    Ok(typed.to_owned())
                }
            },
        }
    }

    /// Warns of an include folder that git tracks now. It may have been moved since the revision,
    /// and then both versions would have the same imports.
    fn warn_if_tracked(&self, folder: &Path) {
        let folder = folder.to_string_lossy();
        if git(&["ls-files", "--", &folder]).is_ok_and(|files| !files.is_empty()) {
            eprintln!(
                "warning: `{}` has no `{folder}` directory, so its imports are read from the \
                 working tree; if the directory was moved, specify its old path (with \
                 `--old-include` for `diff`)",
                self.revision
            );
        }
    }

    /// An overlay as the revision has it. `None` if it was added later.
    pub(super) fn overlay(&self, typed: &Path) -> Result<Option<PathBuf>, String> {
        let Some(path) = self.in_repository(typed) else { return Ok(Some(typed.to_owned())) };
        let Object::File(_) = self.copy(&path).map_err(|error| self.failure(&error))? else {
            return Ok(None);
        };

        // `diff` recognises the actions that both versions share by the name of their file.
        let copy = self.folder.path().join(path);
        let is_unchanged = std::fs::read(&copy).ok() == std::fs::read(typed).ok();
        Ok(Some(if is_unchanged { typed.to_owned() } else { copy }))
    }

    /// The path in the repository. Like every other argument, it is relative to the current folder
    /// or to an include folder. If it is in neither, it is relative to the top, as for git.
    fn locate(&self, typed: &Path, includes: &[PathBuf]) -> io::Result<Option<PathBuf>> {
        let in_folders = includes.iter().filter_map(|include| Include::new(include).locate(typed));
        let from_top =
            (!typed.starts_with(".") && !typed.starts_with("..")).then(|| self.top.join(typed));
        for candidate in std::iter::once(typed.to_owned()).chain(in_folders).chain(from_top) {
            if let Some(path) = self.in_repository(&candidate)
                && (candidate.exists() || !matches!(self.tree.object(&path)?, Object::Missing))
            {
                return Ok(Some(path));
            }
        }
        Ok(self.in_repository(typed))
    }

    fn in_repository(&self, path: &Path) -> Option<PathBuf> {
        let mut absolute = Path::new(".").canonicalize().ok()?;
        for part in path.components() {
            match part {
                Component::CurDir => {}
                Component::ParentDir => drop(absolute.pop()),
                other => absolute.push(other),
            }
            // A link above the repository leads into it. One inside it may have had another target
            // in the revision.
            if !absolute.starts_with(&self.top) {
                absolute = absolute.canonicalize().unwrap_or(absolute);
            }
        }
        Some(absolute.strip_prefix(&self.top).ok()?.to_owned())
    }

    /// Returns false if the revision has nothing at this path.
    fn copy_contract(&self, path: &Path, overlays: &[PathBuf]) -> io::Result<bool> {
        let copy = self.folder.path().join(path);
        match self.copy(path)? {
            Object::Missing => return Ok(false),
            // CustomResourceDefinitions are directly in their folder.
            Object::Folder(folder) => {
                let documents = folder
                    .list(&[])?
                    .into_iter()
                    .filter(|entry| entry.has_extension(&["yaml", "yml", "json"]));
                documents
                    .into_iter()
                    .try_for_each(|entry| self.copy(&path.join(entry.path)).map(drop))?;
            }
            Object::File(_) => {}
        }
        match Build::new(&copy).language() {
            Ok(Language::OpenApi) => {
                // The document may also be read without its overlays, which can remove references.
                self.copy_references(&copy, &[]);
                if !overlays.is_empty() {
                    self.copy_references(&copy, overlays);
                }
            }
            Ok(Language::Crd) => {}
            _ => self.copy_protos(path, self.tree.root(), Path::new(""), Links::Follow)?,
        }
        Ok(true)
    }

    /// Copies each file that the reader of documents opens. Problems are reported when it reads the
    /// copy.
    fn copy_references(&self, document: &Path, overlays: &[PathBuf]) {
        let read = |file: &Path| {
            // An overlay can add references, and need not be in the copy.
            if overlays.iter().any(|overlay| overlay == file) {
                return Disk.read(file, MAX_BYTES);
            }
            let Ok(path) = file.strip_prefix(self.folder.path()) else {
                let path = config::relative(file, self.folder.path()).unwrap_or_default();
                if !file.exists() && self.top.join(&path).is_file() {
                    self.record(Gap::Uncommitted(path.into()));
                }
                return Err(io::ErrorKind::NotFound.into());
            };
            // A reference to a file that was never meant to be there is merely broken.
            if matches!(self.copy(path)?, Object::Missing) && is_ignored_by(&self.top, path) {
                self.record(Gap::Uncommitted(path.to_owned()));
            }
            Disk.read(file, MAX_BYTES)
        };
        Workspace::load_with_overlays(
            document,
            overlays,
            &Public { files: read, directory: Some(self.folder.path()) },
            &mut Sources::default(),
            &mut Diagnostics::default(),
        );
    }

    /// Copies all protos below a folder, since an import can be in any folder above its importer.
    fn copy_protos(
        &self,
        contract: &Path,
        folder: &Folder,
        below: &Path,
        links: Links,
    ) -> io::Result<()> {
        for entry in folder.list(&["-r"])? {
            let path = below.join(&entry.path);
            let is_marker = MARKERS.iter().any(|marker| path.ends_with(marker));
            if entry.is_submodule() {
                match self.copy(&path) {
                    Ok(Object::Folder(submodule)) => {
                        std::fs::create_dir_all(self.folder.path().join(&path).join(".git"))?;
                        self.copy_protos(contract, &submodule, &path, links)?;
                    }
                    Err(error) if path.starts_with(contract) => return Err(error),
                    // If the contract imports a file of this submodule, the reader of protos
                    // reports it as missing.
                    _ => {}
                }
            } else if entry.has_extension(&["proto"]) || entry.path.ends_with(".counterpart.toml") || is_marker {
                if let Err(error) = self.copy(&path)
                    && path.starts_with(contract)
                {
                    return Err(error);
                }
            } else if entry.is_link()
                && links == Links::Follow
                && let Object::Folder(linked) = self.object(&path).or_else(|error| {
                    if path.starts_with(contract) { Err(error) } else { Ok(Object::Missing) }
                })?
                && !path
                    .ancestors()
                    .skip(1)
                    .any(|above| matches!(self.tree.object(above), Ok(Object::Folder(outer)) if outer == linked))
            {
                self.copy_protos(contract, &linked, &path, Links::Skip)?;
            }
        }
        Ok(())
    }

    /// Writes a file, or creates a folder without its content. A link becomes a copy of its target.
    fn copy(&self, path: &Path) -> io::Result<Object> {
        let object = self.object(path)?;
        let target = self.folder.path().join(path);
        match &object {
            Object::File(content) => write_with_folders(&target, content)?,
            Object::Folder(_) => std::fs::create_dir_all(target)?,
            Object::Missing => {}
        }
        Ok(object)
    }

    /// Fails for a file whose content git can't supply.
    fn object(&self, path: &Path) -> io::Result<Object> {
        let gap = match self.tree.object(path) {
            Ok(Object::File(content)) if content.starts_with(LFS_POINTER) => {
                Gap::Lfs(path.to_owned())
            }
            Ok(object) => return Ok(object),
            Err(error) => {
                error.downcast().unwrap_or_else(|error| Gap::Unfetched(error.to_string()))
            }
        };
        let error = io::Error::other(gap.to_string());
        self.record(gap);
        Err(error)
    }

    fn record(&self, gap: Gap) {
        self.gap.replace(Some(gap));
    }

    fn failure(&self, error: &io::Error) -> String {
        format!("failed to copy files from revision `{}`: {error}", self.revision)
    }
}

pub(super) fn tree_of(revision: &str) -> Option<String> {
    // Git allows no name that looks like an option.
    if revision.is_empty() || revision.starts_with('-') {
        return None;
    }
    let id = git(&["rev-parse", "--verify", "--quiet", &format!("{revision}^{{tree}}")]).ok()?;
    Some(id.trim().to_owned()).filter(|id| id.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

fn unknown_revision(revision: &str) -> String {
    let remote = format!("origin/{revision}");
    let advice = if tree_of(&remote).is_some() {
        format!("did you mean `{remote}`?")
    } else if git(&["rev-parse", "--is-shallow-repository"])
        .is_ok_and(|output| output.trim() == "true")
    {
        "this is a shallow clone: fetch the revision first, or set `fetch-depth: 0` for \
         `actions/checkout`"
            .to_owned()
    } else {
        "check its name, or fetch it first".to_owned()
    };
    format!("git revision `{revision}` not found; {advice}")
}
