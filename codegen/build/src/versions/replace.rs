//! Replaces a contract's only snapshot, which then works like a lock file: every edit has to be
//! accepted, but the version stays the same.
//!
//! A snapshot doesn't record where it came from. It belongs to every contract that's compared with
//! it, so it's only replaced if no other input could be.

use std::path::{Path, PathBuf};
use std::{fs, io};

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_proto::is_proto_file;

use super::directory::{ROOT_FILE, is_document, published_folder, version_of};
use super::publish::Publication;
use super::snapshot::{MANIFEST, Manifest};
use crate::product::{Changes, Generation};
use crate::project::is_project_document;
use crate::read::Language;
use crate::{drift, write};

const HELP: &str = "bump the version, or if this contract has no releases, accept the changes with \
                    `counterpart publish --replace`";

impl Generation {
    /// Returns true if the contract has a single snapshot, and that has the current version.
    #[doc(hidden)]
    pub fn can_replace(&self) -> bool {
        self.sole_snapshot().is_some()
    }

    /// Explains how to get back to a single snapshot, if there are some with other versions.
    #[doc(hidden)]
    pub fn single_snapshot_help(&self) -> Option<String> {
        let current = &self.version.as_ref()?.text;
        let snapshots =
            self.history.published_versions.iter().filter_map(|path| self.snapshot_of(path));
        let (own, others): (Vec<_>, Vec<_>) =
            snapshots.partition(|path| version_of(path) == *current);
        let others: Vec<String> =
            others.iter().map(|path| format!("`{}`", path.display())).collect();
        let flag = if own.is_empty() { "" } else { " --replace" };
        (!others.is_empty()).then(|| {
            format!(
                "if this contract has no releases, delete {}, and run `counterpart publish{flag}`",
                others.join(", ")
            )
        })
    }

    /// Adds [`replace_help`](Self::replace_help) to the error about a reused version.
    pub(crate) fn offer_replacement(&mut self) {
        let is_reuse = |found: &Diagnostic| found.code == codes::evolution::VERSION_REUSED;
        if self.product.diagnostics.iter().any(is_reuse)
            && let Some(help) = self.replace_help()
        {
            self.product.diagnostics.amend(|one| is_reuse(one).then(|| one.clone().help(help)));
        }
    }

    /// Returns the help for an unchanged version, if [`replace`](Self::replace) would work.
    pub(crate) fn replace_help(&self) -> Option<&'static str> {
        self.check_ownership(self.sole_snapshot()?).ok().map(|()| HELP)
    }

    /// Publishes this generation in place of the snapshot that `compared` was compared with, and
    /// records the changes in the product. This one must be of the same contract without its
    /// published versions, and `compared` must be judged.
    ///
    /// # Errors
    ///
    /// Fails if a file can't be read or written, or may belong to another contract.
    #[doc(hidden)]
    pub fn replace(&mut self, compared: &Self) -> io::Result<Publication> {
        let publisher = self.facts.publisher.clone().filter(|_| !self.product.has_errors());
        let Some(draft) = publisher.map_or(Ok(None), |publisher| publisher.draft(self))? else {
            return Ok(Publication::Rejected);
        };
        let old = compared.sole_snapshot().filter(|old| old.parent() == draft.target.parent());
        let Some(old) = old else {
            return Ok(Publication::Rejected);
        };
        if draft.equals(old)? {
            return Ok(Publication::Unchanged(old.to_owned()));
        }
        compared.check_ownership(old)?;

        let since = version_of(old);
        let publication = draft.write(&self.product)?;
        if old != draft.target {
            let removed = if old.is_dir() { fs::remove_dir_all(old) } else { fs::remove_file(old) };
            removed?;
        }
        let changes = compared.history.verdict.iter().flat_map(|verdict| &verdict.report.changes);
        let notes = changes.map(|one| drift::with_operations(&one.operations, &one.sentence));
        self.product.changes = Some(Changes { since, notes: notes.collect() });
        Ok(publication)
    }

    /// Returns the file or directory of the only snapshot, if that has the current version.
    fn sole_snapshot(&self) -> Option<&Path> {
        let [path] = self.history.published_versions.as_slice() else { return None };
        let snapshot = self.snapshot_of(path)?;
        // An overlay that sets the version also applies to snapshots, so the name must match too.
        (self.history.is_published && version_of(snapshot) == self.version.as_ref()?.text)
            .then_some(snapshot)
    }

    /// Returns the file or directory that holds a published version.
    fn snapshot_of<'p>(&self, version: &'p Path) -> Option<&'p Path> {
        if self.language != Language::OpenApi {
            return Some(version).filter(|path| path.join(MANIFEST).is_file());
        }
        // For a split document, the path is that of the root file inside the snapshot.
        let folder = published_folder(self.inputs.first()?);
        version.ancestors().find(|entry| entry.parent() == Some(&folder))
    }

    /// Fails if replacing `old` would affect anything but this contract's snapshot.
    fn check_ownership(&self, old: &Path) -> io::Result<()> {
        let refuse = |path: &Path, reason: &str| {
            Err(io::Error::other(format!("`{}` {reason}, so nothing was replaced", path.display())))
        };
        let snapshot = old.canonicalize()?;
        if real_paths(&self.product.documents).any(|source| source.starts_with(&snapshot)) {
            return refuse(old, "is still used by the current contract");
        }
        if let Some(link) = self.link_to(old) {
            return refuse(link, "is a symbolic link, which may lead to another contract's files");
        }

        // A document that has been split needs a directory in place of its file.
        let directory = old.with_file_name(version_of(old));
        let foreign = if old.is_file() && self.product.documents.len() > 1 && directory.exists() {
            Some(directory)
        } else if self.is_contested(old)? {
            Some(old.to_owned())
        } else {
            self.stray_file(old)?
        };
        foreign.map_or(Ok(()), |path| refuse(&path, "may belong to another contract"))
    }

    /// Finds a symbolic link between the contract's directory and its snapshot. Only the inputs'
    /// neighbors are known, so there's no telling who else uses the link's target.
    fn link_to<'s>(&self, snapshot: &'s Path) -> Option<&'s Path> {
        let holds_input = |path: &Path| self.inputs.iter().any(|input| input.starts_with(path));
        snapshot.ancestors().take_while(|path| !holds_input(path)).find(|path| path.is_symlink())
    }

    /// Returns true if other inputs publish to the same directory, unless the snapshot is named
    /// after this contract's files and after none of theirs.
    fn is_contested(&self, snapshot: &Path) -> io::Result<bool> {
        let manifest = Manifest::read(snapshot, &mut Diagnostics::default());
        let roots =
            manifest.as_ref().map_or(&self.history.published_versions, |found| &found.entries);
        let is_root = |file: &Path| {
            let mut ends = roots.iter().flat_map(|root| root.strip_prefix(snapshot));
            snapshot.is_dir() && ends.any(|end| file.ends_with(end))
        };
        let is_source = |file: &PathBuf| {
            is_root(file) || (snapshot.is_file() && file.extension() == snapshot.extension())
        };

        let inputs: Vec<PathBuf> = real_paths(&self.inputs).collect();
        let (own, others): (Vec<_>, Vec<_>) =
            self.claimants(is_root)?.into_iter().partition(|file| {
                let is_own = |file: &Path| inputs.iter().any(|input| file.starts_with(input));
                is_own(file) || file.canonicalize().is_ok_and(|target| is_own(&target))
            });
        let has_rival = others.iter().any(|file| is_document(file) || is_proto_file(file));
        Ok(others.iter().any(is_source) || (has_rival && !own.iter().any(is_source)))
    }

    /// Returns the files of every input that publishes where one of this contract's inputs does:
    /// `api.yaml`, `api.json`, `api.proto` and the directory `api` all use `published/api/`. So
    /// does `api.proto other.proto`, which is why neighbors that the snapshot lists count too,
    /// unless this contract imports them.
    fn claimants(&self, is_root: impl Fn(&Path) -> bool) -> io::Result<Vec<PathBuf>> {
        // Like a snapshot, an input is named by its stem, or by its whole name if it's a directory.
        let name = version_of;
        let documents: Vec<PathBuf> = real_paths(&self.product.documents).collect();
        let mut files = Vec::new();
        for input in &self.inputs {
            let input = if input.file_name().is_some() {
                std::path::absolute(input)
            } else {
                input.canonicalize()
            }?;
            for entry in fs::read_dir(input.parent().unwrap_or(&input).canonicalize()?)? {
                let path = entry?.path();
                // The first release put a project's versions where those of `openapi.yaml` go.
                let is_legacy = name(&input) == "openapi"
                    && is_project_document(&path)
                    && !published_folder(&path).exists();
                let is_listed = input.is_file() && is_root(&path) && !documents.contains(&path);
                if name(&path) != name(&input) && !is_legacy && !is_listed {
                    continue;
                }
                match self.language {
                    _ if !path.is_dir() => files.push(path),
                    Language::Proto => files.extend(write::files_below(&path)?),
                    Language::Crd => files.extend(counterpart_crd::definitions_in(&path)?),
                    Language::OpenApi => {}
                }
            }
        }
        Ok(files)
    }

    /// Finds a file in the snapshot that `publish` didn't put there. Hidden files count too.
    fn stray_file(&self, snapshot: &Path) -> io::Result<Option<PathBuf>> {
        let loaded: Vec<PathBuf> = real_paths(&self.product.published).collect();
        let mut pending = vec![snapshot.to_owned()];
        while let Some(path) = pending.pop() {
            if path.symlink_metadata()?.is_dir() {
                for entry in fs::read_dir(&path)? {
                    pending.push(entry?.path());
                }
                continue;
            }
            let index = if self.language == Language::OpenApi { ROOT_FILE } else { MANIFEST };
            let is_own = path.canonicalize().is_ok_and(|path| loaded.contains(&path))
                || path == snapshot.join(index);
            if !is_own {
                return Ok(Some(path));
            }
        }
        Ok(None)
    }
}

/// Resolves links and `..` in the paths that exist.
fn real_paths(paths: &[PathBuf]) -> impl Iterator<Item = PathBuf> {
    paths.iter().filter_map(|path| path.canonicalize().ok())
}
