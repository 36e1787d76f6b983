//! Pairs the crates of a workspace with those of a revision.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Config, Owner, Side, Workspace, package_name};

use super::ACCEPT_FILE;
use crate::project::{exists, normalized};
use crate::source::Revision;

/// A generated crate in the working tree or in a revision.
#[derive(Clone)]
pub(super) struct Crate {
    /// Relative to the current folder, and empty for that folder itself.
    pub(super) folder: PathBuf,
    pub(super) name: String,
    /// The error is the reason why `counterpart.toml` can't be read.
    pub(super) owner: Result<Owner, String>,
}

/// The crates that have a contract to compare, in the order of their paths.
pub(super) struct Pairs {
    /// Each crate of the working tree, with its old version unless it's new.
    pub(super) current: Vec<(Crate, Option<Crate>)>,
    pub(super) removed: Vec<Crate>,
}

impl Pairs {
    pub(super) fn find(revision: &Revision) -> Result<Self, String> {
        let here = Path::new(".");
        let workspace = Workspace::around(here)?;
        let (mut old, elsewhere): (Vec<Crate>, Vec<Crate>) = revision
            .crates()?
            .into_iter()
            .filter_map(|(folder, options)| Crate::new(&folder, options))
            .partition(|one| workspace.covers(&normalized(&here.join(&one.folder))));

        // A workspace without crates is only expected if its last one was removed.
        let saved =
            if old.is_empty() { config::saved_crates(here)? } else { config::search_crates(here)? };
        let current = saved.iter().filter_map(|saved| {
            Crate::new(
                &saved.folder,
                Config::read(&saved.folder).map_err(String::from).transpose()?,
            )
        });
        let mut current: Vec<_> = current.map(|one| (one, None)).collect();

        if old.is_empty() {
            // The whole workspace may have moved.
            let is_gone = |one: &Crate| !one.folder.join(config::FILE).exists();
            let mut gone = elsewhere.into_iter().filter(is_gone).collect();
            pair(&mut current, &mut gone, |new, old| new.name == old.name);
            pair_leftovers(&mut current, &mut gone, revision);
        }
        pair(&mut current, &mut old, |new, old| new.name == old.name && new.folder == old.folder);
        pair(&mut current, &mut old, |new, old| new.name == old.name);
        pair(&mut current, &mut old, |new, old| new.folder == old.folder);
        pair(&mut current, &mut old, |new, old| new.is_same_kind(old) && new.reads_like(old));
        pair_by_moved_accept_file(&mut current, revision);
        pair_leftovers(&mut current, &mut old, revision);
        Ok(Self { current, removed: old })
    }
}

impl Crate {
    /// Returns `None` for a types-only crate, whose changes appear in the contracts that use it.
    fn new(folder: &Path, options: Result<Config, String>) -> Option<Self> {
        let readable = options.as_ref().ok();
        if readable.is_some_and(|options| options.only == Some(Side::Types)) {
            return None;
        }

        let folder = counterpart_document::load::normalize(folder);
        let name = readable.and_then(|options| options.name.clone());
        let name = name.unwrap_or_else(|| package_name(&normalized(&Path::new(".").join(&folder))));
        let owner = options.map(|options| Owner::new(&folder, options));
        Some(Self { folder, name, owner })
    }

    fn has_accept_file(&self) -> bool {
        exists(&self.folder.join(ACCEPT_FILE))
    }

    fn had_accept_file(&self, revision: &Revision) -> bool {
        revision.file(&self.folder.join(ACCEPT_FILE)).is_some()
    }

    /// Returns true if both crates have a contract at the same path.
    fn reads_like(&self, other: &Self) -> bool {
        let (Ok(own), Ok(other)) = (&self.owner, &other.owner) else { return false };
        own.documents() == other.documents()
    }

    /// The names of the contract's files, without their directories.
    fn file_names(&self) -> Vec<OsString> {
        let documents = self.owner.iter().flat_map(Owner::documents);
        documents.filter_map(|path| path.file_name().map(ToOwned::to_owned)).collect()
    }

    /// Returns false if only one of the crates has a server.
    fn is_same_kind(&self, other: &Self) -> bool {
        let (Ok(own), Ok(other)) = (&self.owner, &other.owner) else { return true };
        own.has_server() == other.has_server()
    }

    /// The folder as reports show it.
    pub(super) fn path(&self) -> String {
        let path = self.folder.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        if path.is_empty() { ".".to_owned() } else { path }
    }
}

/// Gives each crate that has no old version yet the first one that matches it.
fn pair(
    current: &mut [(Crate, Option<Crate>)],
    unpaired: &mut Vec<Crate>,
    is_match: fn(&Crate, &Crate) -> bool,
) {
    for (new, old) in current.iter_mut().filter(|(_, old)| old.is_none()) {
        *old = unpaired.iter().position(|old| is_match(new, old)).map(|at| unpaired.remove(at));
    }
}

/// Compares a new crate with the one whose contract and accept file it takes over, as when a crate
/// is split into a client and a server.
fn pair_by_moved_accept_file(current: &mut [(Crate, Option<Crate>)], revision: &Revision) {
    let unchecked = current.iter().filter(|(new, _)| !new.has_accept_file());
    let old = unchecked.filter_map(|(_, old)| old.clone());
    let mut old: Vec<Crate> = old.filter(|old| old.had_accept_file(revision)).collect();
    pair(current, &mut old, |new, old| new.has_accept_file() && new.reads_like(old));
}

/// Takes a new crate with an accept file for a removed one that had one too, since git records no
/// renames. A wrong guess only asks for acceptance, whereas no guess would turn the check off.
fn pair_leftovers(
    current: &mut [(Crate, Option<Crate>)],
    unpaired: &mut Vec<Crate>,
    revision: &Revision,
) {
    for (new, old) in current.iter_mut().filter(|(_, old)| old.is_none()) {
        if new.has_accept_file() {
            let candidates = (0..).zip(&*unpaired).filter(|(_, old)| old.had_accept_file(revision));
            let best = candidates.min_by_key(|(_, old)| old.file_names() != new.file_names());
            *old = best.map(|(at, _)| at).map(|at| unpaired.remove(at));
        }
    }
}
