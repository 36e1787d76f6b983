//! Replaces a contract's only snapshot, which then works like a lock file: every edit has to be
//! accepted, but the version stays the same.

use std::path::{Path, PathBuf};
use std::{fs, io};

use counterpart_diagnostic::Diagnostics;
use counterpart_proto::Role;

use super::directory::version_of;
use super::publish::{Publication, is_proto_source};
use super::snapshot::{MANIFEST, Manifest};
use crate::drift;
use crate::language::Language;
use crate::product::{Changes, Generation};

/// The help for an unchanged version whose snapshot can be replaced.
pub(crate) const HELP: &str = "bump the version, or if this contract has no releases, accept the \
                               changes with `counterpart publish --replace`";

impl Generation {
    /// Returns true if the contract has a single snapshot, and that has the current version.
    #[doc(hidden)]
    pub fn can_replace(&self) -> bool {
        let ([path], Some(version)) = (self.published_versions.as_slice(), &self.version) else {
            return false;
        };
        // An overlay that sets the version also applies to snapshots, so the name must match too.
        let mut inside = path.ancestors().take_while(|one| !one.ends_with("published"));
        self.is_published && inside.any(|entry| version_of(entry) == version.text)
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
        let is_allowed = compared.can_replace() && !self.product.has_errors();
        let publisher = self.publisher.clone().filter(|_| is_allowed);
        let Some(draft) = publisher.map_or(Ok(None), |publisher| publisher.draft(self))? else {
            return Ok(Publication::Rejected);
        };
        // For a split document, the published path is that of the root file inside the snapshot.
        let mut entries = compared.published_versions.iter().flat_map(|path| path.ancestors());
        let Some(old) = entries.find(|entry| entry.parent() == draft.target.parent()) else {
            return Ok(Publication::Rejected);
        };
        if draft.equals(old)? {
            return Ok(Publication::Unchanged(old.to_owned()));
        }
        compared.check_ownership(old, &draft.target)?;

        let since = version_of(old);
        let publication = draft.write(&self.product)?;
        if old != draft.target {
            let removed = if old.is_dir() { fs::remove_dir_all(old) } else { fs::remove_file(old) };
            removed?;
        }
        let changes = compared.verdict.iter().flat_map(|verdict| &verdict.report.changes);
        let notes = changes.map(|one| drift::with_operations(&one.operations, &one.sentence));
        self.product.changes = Some(Changes { since, notes: notes.collect() });
        Ok(publication)
    }

    /// Fails if replacing `old` with `target` would affect anything but this contract's snapshot.
    fn check_ownership(&self, old: &Path, target: &Path) -> io::Result<()> {
        let refuse = |path: &Path, reason: &str| {
            Err(io::Error::other(format!("`{}` {reason}, so nothing was replaced", path.display())))
        };
        let snapshot = old.canonicalize()?;
        if real_paths(&self.product.documents).any(|source| source.starts_with(&snapshot)) {
            return refuse(old, "is still used by the current contract");
        }

        let foreign = if target != old && target.exists() {
            Some(target.to_owned())
        } else if self.has_other_source(old) || self.has_namesake(old) {
            Some(old.to_owned())
        } else {
            self.stray_file(old)?
        };
        foreign.map_or(Ok(()), |path| refuse(&path, "may belong to another contract"))
    }

    /// Returns true if the snapshot seems to be of another input with the same name: `api.yaml`,
    /// `api.json`, `api.proto` and the directory `api` all publish to `published/api/`.
    fn has_other_source(&self, snapshot: &Path) -> bool {
        if snapshot.is_file() {
            let documents = &self.product.documents;
            let owner = documents.first().zip(snapshot.extension());
            let owner = owner.map(|(own, extension)| own.with_extension(extension));
            return owner.is_some_and(|owner| owner.exists() && !documents.contains(&owner));
        }
        Manifest::read(snapshot, &mut Diagnostics::default()).is_some_and(|manifest| {
            let mut entries = self.copy.iter().filter(|file| file.role == Role::Entry);
            !entries.any(|file| manifest.entries.contains(&snapshot.join(&file.path)))
        })
    }

    /// Returns true if another input publishes a file of the same name to the same directory, as
    /// `shop.proto` and `shop/shop.proto` do. The snapshot could then be of either.
    fn has_namesake(&self, snapshot: &Path) -> bool {
        let Some(name) = snapshot.parent().and_then(Path::file_name) else { return false };
        let published = snapshot.ancestors().nth(2).filter(|path| path.ends_with("published"));
        let Some(inputs) = published.and_then(Path::parent) else { return false };

        let mut candidates = Vec::new();
        for entry in self.copy.iter().filter(|file| file.role == Role::Entry) {
            let path = Path::new(&entry.path);
            candidates.push(inputs.join(name).join(path));
            if path.with_extension("") == Path::new(name) {
                candidates.push(inputs.join(path));
            }
        }
        let own: Vec<PathBuf> = real_paths(&self.product.documents).collect();
        real_paths(&candidates).any(|file| !own.contains(&file))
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
            // A project's snapshot has all its protos, even those that nothing imports.
            let is_own = path.canonicalize().is_ok_and(|path| loaded.contains(&path))
                || (self.language != Language::OpenApi
                    && (path == snapshot.join(MANIFEST) || is_proto_source(&path)));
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
