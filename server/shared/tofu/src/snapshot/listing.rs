//! Decides which files belong to a module.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsStr;
use std::fs;
use std::path::{Component, Path, PathBuf};

use crate::error::{AtPath, Error};
use crate::folder::LOCK;

const SKIPPED: &[&str] = &[".git", ".terraform", ".counterpart", ".provisioner"];

/// Whether a file or folder with this name is no part of a module, such as `.git` or a state.
pub fn is_skipped(name: &str) -> bool {
    SKIPPED.contains(&name) || name.contains(".tfstate")
}

/// Whether a file is a `.tf` or `.tofu` file, or the JSON form of one.
pub fn is_configuration(path: &Path) -> bool {
    let name = path.to_string_lossy();
    matches!(
        Path::new(name.trim_end_matches(".json")).extension().and_then(OsStr::to_str),
        Some("tf" | "tofu")
    )
}

/// Fails if a relative path names one module from the working directory, and another from `base`,
/// the directory of the file that contains the path.
pub fn check_unambiguous(module: &Path, base: &Path) -> Result<(), Error> {
    let find = |directory: &Path| {
        let mut files = fs::read_dir(directory).ok()?.flatten();
        files.any(|file| is_configuration(&file.path())).then(|| directory.canonicalize().ok())?
    };
    match (find(module), find(&base.join(module))) {
        (Some(here), Some(there)) if here != there => Err(Error::Module(format!(
            "`{}` is the module `{}` from the working directory, but `{}` from the config file; \
             run the program in `{}`, or use an absolute path",
            module.display(),
            here.display(),
            there.display(),
            base.display()
        ))),
        _ => Ok(()),
    }
}

/// The files in a folder of a module, by their paths from there.
pub(crate) fn reachable_files(folder: &Path) -> Result<Vec<PathBuf>, Error> {
    Ok(Listing::new(folder, Links::FollowUsable)?.entries.into_keys().collect())
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Entry {
    File,
    /// A link to a folder.
    Link,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Links {
    /// Lists a link to a folder as such, and skips a broken one.
    Keep,
    /// Lists the files behind each link, for a copy that other machines get.
    Follow,
    /// Lists the files behind each link, but skips broken links, circles and unreadable folders.
    FollowUsable,
}

pub(super) struct Listing<'a> {
    root: &'a Path,
    links: Links,
    /// By their paths from the root module, such as `../network/main.tf`.
    pub(super) entries: BTreeMap<PathBuf, Entry>,
    /// The folders of the listed modules. That of the root module is empty.
    pub(super) modules: BTreeSet<PathBuf>,
}

impl<'a> Listing<'a> {
    /// Lists the folder of the root module.
    pub(super) fn new(root: &'a Path, links: Links) -> Result<Self, Error> {
        let modules = BTreeSet::from([PathBuf::new()]);
        let mut listing = Self { root, links, entries: BTreeMap::new(), modules };
        listing.add_folder(Path::new(""))?;
        Ok(listing)
    }

    /// Adds the local modules that are called by a literal `source`.
    pub(super) fn with_called_modules(mut self) -> Result<Self, Error> {
        let mut pending = vec![PathBuf::new()];
        while let Some(caller) = pending.pop() {
            for called in self.sources(&caller) {
                // OpenTofu reports a source that does not exist.
                if !self.root.join(&called).is_dir() || !self.modules.insert(called.clone()) {
                    continue;
                }
                for folder in called.ancestors().collect::<Vec<_>>().into_iter().rev() {
                    if self.entries.remove(folder).is_some() {
                        self.add_folder(folder)?;
                    }
                }
                self.add_folder(&called)?;
                pending.push(called);
            }
        }
        Ok(self)
    }

    /// The names and texts of the configuration files in one folder.
    pub(super) fn configuration(&self, folder: &Path) -> Vec<(&Path, String)> {
        let names = self.entries.keys().map(PathBuf::as_path);
        names
            .filter(|name| name.parent() == Some(folder) && is_configuration(name))
            .map(|name| {
                let content = fs::read(self.root.join(name)).unwrap_or_default();
                (name, String::from_utf8_lossy(&content).into_owned())
            })
            .collect()
    }

    /// Whether a normalized path is in the folder of a listed module.
    pub(super) fn covers(&self, path: &Path) -> bool {
        self.modules.iter().any(|module| {
            path.strip_prefix(module).is_ok_and(|rest| !rest.starts_with(Component::ParentDir))
        })
    }

    fn sources(&self, caller: &Path) -> Vec<PathBuf> {
        let mut sources = Vec::new();
        for (_, text) in self.configuration(caller) {
            for line in code_lines(&text) {
                let rests = line.match_indices("source").map(|(at, word)| &line[at + word.len()..]);
                let found = rests.filter_map(local_source);
                sources.extend(found.map(|source| normalize(&caller.join(source))));
            }
        }
        sources
    }

    fn add_folder(&mut self, relative: &Path) -> Result<(), Error> {
        let parent = self.root.join(relative);
        let entries = fs::read_dir(&parent);
        if self.links == Links::FollowUsable && (entries.is_err() || is_circle(&parent)) {
            return Ok(());
        }

        for entry in entries.at(&parent)? {
            let entry = entry.at(&parent)?;
            let path = entry.path();
            // The folders of instances can be inside the module.
            let is_instance = path.join(LOCK).exists();
            if is_instance || entry.file_name().to_str().is_none_or(is_skipped) {
                continue;
            }

            let name = relative.join(entry.file_name());
            if self.links == Links::Follow {
                fs::metadata(&path).at(&path)?;
            }
            if path.is_file() {
                self.entries.insert(name, Entry::File);
            } else if path.is_dir() && path.is_symlink() && self.keeps_link(&name) {
                self.entries.insert(name, Entry::Link);
            } else if path.is_dir() {
                self.add_folder(&name)?;
            }
        }
        Ok(())
    }

    /// A link that leads to a called module is always followed.
    fn keeps_link(&self, name: &Path) -> bool {
        self.links == Links::Keep && !self.modules.iter().any(|module| module.starts_with(name))
    }
}

/// Returns true if a folder is a symbolic link to one of its own ancestors.
fn is_circle(folder: &Path) -> bool {
    let Some(target) = folder.is_symlink().then(|| folder.canonicalize().ok()).flatten() else {
        return false;
    };
    folder.ancestors().skip(1).any(|above| above.canonicalize().is_ok_and(|it| it == target))
}

/// The lines that do not begin with a comment.
pub(super) fn code_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim_start).filter(|line| !line.starts_with(['#', '/']))
}

/// Resolves `.` and `..`. The result is empty for the root module, which is how stored snapshots
/// name it.
pub(crate) fn normalize(path: &Path) -> PathBuf {
    let normal = path_clean::clean(path);
    if normal == Path::new(".") { PathBuf::new() } else { normal }
}

/// The way from one absolute path to another, such as `../scripts/run.sh`.
pub(crate) fn relative_path(from: &Path, to: &Path) -> PathBuf {
    pathdiff::diff_paths(to, from).unwrap_or_else(|| to.to_owned())
}

/// Reads what follows the word `source`: ` = "../network"`, or `": "../network"` in JSON.
fn local_source(rest: &str) -> Option<&str> {
    let value = rest.trim_start_matches('"').trim_start().strip_prefix(['=', ':'])?;
    let (source, _) = value.trim_start().strip_prefix('"')?.split_once('"')?;
    matches!(source.split('/').next(), Some("." | "..")).then_some(source)
}
