//! The arguments `OLD` and `NEW`: files on disk, or in a git revision.

use std::path::{Path, PathBuf};

use counterpart_build::{Build, Include};

use super::git::{self, Export};

/// One of the two versions, as files that a [`Build`] can read.
pub(super) struct Version {
    input: PathBuf,
    /// The path as the user knows it, also for a revision.
    pub(super) typed: PathBuf,
    includes: Vec<PathBuf>,
    /// The temporary copy of a revision, in which `input` is.
    export: Option<Export>,
}

impl Version {
    /// Finds the files of an argument. `REVISION:` without a path has the path of the other
    /// argument.
    pub(super) fn open(
        argument: &Path,
        other: &Path,
        includes: &[PathBuf],
    ) -> Result<Self, String> {
        let Some((revision, path)) = revision_and_path(argument) else {
            if let Some(name) =
                argument.to_str().filter(|name| !argument.exists() && git::tree_of(name).is_some())
            {
                return Err(format!(
                    "`{name}` is no file; for the git revision, write `{name}:` or `{name}:PATH`"
                ));
            }
            return Ok(Self {
                input: argument.to_owned(),
                typed: argument.to_owned(),
                includes: includes.to_vec(),
                export: None,
            });
        };
        let other_path = revision_and_path(other).map_or(other, |(_, path)| Path::new(path));
        let typed = if path.is_empty() { other_path } else { Path::new(path) };
        let export = Export::new(revision)?;
        let input = export.contract(typed, includes)?;
        let copy = |include: Include| {
            export.include(include.folder()).map(|folder| include.argument_for(&folder))
        };
        let includes =
            includes.iter().map(|include| copy(Include::new(include))).collect::<Result<_, _>>()?;
        Ok(Self { input, typed: typed.to_owned(), includes, export: Some(export) })
    }

    /// The build of this version. With `-I old -I new`, each version only gets the folder that it
    /// is in; otherwise both would take their imports from the first one.
    pub(super) fn build(&self, other: &Self) -> Build {
        let contains = |folder: &Path, version: &Self| {
            let paths = Include::new(folder)
                .folder()
                .join(".")
                .canonicalize()
                .ok()
                .zip(version.input.canonicalize().ok());
            paths.is_some_and(|(folder, input)| input.starts_with(folder))
        };
        let has_own_root =
            self.input.is_dir() || self.includes.iter().any(|folder| contains(folder, self));
        let is_foreign =
            |folder: &Path| has_own_root && contains(folder, other) && !contains(folder, self);
        self.includes
            .iter()
            .filter(|folder| !is_foreign(folder))
            .fold(Build::new(&self.input), Build::include)
    }

    /// Replaces the paths of the temporary copy in a text by `REVISION:PATH`.
    pub(super) fn shown(&self, text: &str) -> String {
        self.export.as_ref().map_or_else(|| text.to_owned(), |export| export.shown(text))
    }
}

/// Splits `main:openapi.yaml`. A file of this name wins, and URLs and Windows drives are no
/// revisions.
fn revision_and_path(argument: &Path) -> Option<(&str, &str)> {
    let is_drive = matches!(argument.components().next(), Some(std::path::Component::Prefix(_)));
    let parts = argument.to_str()?.split_once(':');
    parts.filter(|(_, path)| !path.starts_with("//") && !is_drive && !argument.exists())
}
