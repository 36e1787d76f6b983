//! The two contracts of `diff`, which have to be read alike: an unchanged document shows no change.

use std::path::{Path, PathBuf};

use counterpart_build::config::{Contract, Owner, Purpose};
use counterpart_build::{Build, Diff, Include, Unedited};

use super::overlay_rules::{Decision, Role, Situation, decide};
use super::owners::Owners;
use super::{Location, Source, is_pipe, revision_and_path};
use crate::{remote, shell};

pub(crate) struct Versions {
    pub(crate) old: Source,
    pub(crate) new: Source,
}

impl Versions {
    pub(crate) fn find(old: Location<'_>, new: Location<'_>) -> Result<Self, String> {
        let [old_argument, new_argument] = [full_argument(old, new), full_argument(new, old)];
        let mut new = Source::find(new.with_documents(new_argument.as_slice()))?;

        // An old version of the project's document is read with the project's crate.
        let is_of_project = |owner: &&Owner| {
            new.situation.role == Role::Project
                && path_in(old).is_some_and(|path| owner.names(path))
        };
        let mut old = Location { owner: new.owner.as_ref().filter(is_of_project), ..old };
        // A vendor's document gets the overlays, so its download needs the files that they refer to.
        if old_argument.as_deref().is_some_and(remote::is_url) {
            let download = Situation { is_download: true, ..Owners::given(old).situation };
            if decide(download, Some(new.situation)) == Decision::Borrowed {
                old.inputs.overlay = &new.files.overlays;
            }
        }
        let mut old = Source::find(old.with_documents(old_argument.as_slice()))?;

        let command = format!("counterpart diff {} {}", named_argument(&old), named_argument(&new));
        old.decide_overlays_next_to(&new, &command);
        new.decide_overlays_next_to(&old, &command);
        Ok(Self { old, new })
    }

    /// `ids` are those in the accept file.
    pub(crate) fn compare(&self, ids: &[&str], unedited: Unedited) -> Result<Diff, String> {
        let mut new = build_to_compare(&self.new, &self.old)?;
        let mut old = build_to_compare(&self.old, &self.new)?;
        // A named document is compared as a whole, whichever crates use it.
        let project = self.new.owner.as_ref().filter(|_| self.new.situation.role == Role::Project);
        if let Some(Owner { options, .. }) = project {
            old = self.old.options().unwrap_or(options).select(old);
            new = options.select(new);
        }
        Ok(new.diff_with_ids(&old, ids, unedited)?)
    }

    /// Like [`Source::shown`], for both versions.
    pub(crate) fn shown(&self, text: &str) -> String {
        self.new.shown(&self.old.shown(text))
    }
}

/// The argument that names a version, for a suggested command.
fn named_argument(version: &Source) -> String {
    let typed = version.path.to_string_lossy();
    match version.download() {
        // The query may contain an API key.
        Some(_) if typed.contains('?') => "URL".to_owned(),
        Some(_) => shell::quoted(&typed),
        None => shell::quoted(&version.shown(&version.files.first.to_string_lossy())),
    }
}

fn build_to_compare(version: &Source, other: &Source) -> Result<Build, String> {
    let contains = |folder: &Path, version: &Source| {
        let folder = Include::new(folder).folder().join(".").canonicalize().ok();
        let paths = folder.zip(version.files.first.canonicalize().ok());
        paths.is_some_and(|(folder, input)| input.starts_with(folder))
    };
    // With `-I old -I new`, each version only gets the folder that it is in; otherwise both would
    // take their imports from the first one.
    let mut files = Contract { extern_schemas: Vec::new(), ..version.files.clone() };
    if files.first.is_dir() || files.includes.iter().any(|folder| contains(folder, version)) {
        files.includes.retain(|folder| contains(folder, version) || !contains(folder, other));
    }

    let build = version.build(&files);
    match version.options().or(other.options()) {
        Some(options) => options.apply(build, Purpose::Compare),
        None => Ok(build),
    }
}

/// The argument of a version. `REVISION:` takes the path of the other one, if that has any.
fn full_argument(version: Location<'_>, other: Location<'_>) -> Option<PathBuf> {
    let mut argument = version.inputs.documents.first()?.clone();
    if let (Some((_, "")), Some(path)) = (revision_and_path(&argument), path_in(other)) {
        argument.as_mut_os_string().push(path);
    }
    Some(argument)
}

/// The path that an argument has in the project, whatever its revision.
fn path_in(version: Location<'_>) -> Option<&Path> {
    let argument = version.inputs.documents.first()?.as_path();
    let path = revision_and_path(argument).map_or(argument, |(_, path)| Path::new(path));
    let is_elsewhere = remote::is_url(argument) || is_pipe(argument);
    (!is_elsewhere && !path.as_os_str().is_empty()).then_some(path)
}
