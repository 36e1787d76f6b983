//! The arguments `OLD` and `NEW`: files on disk, or in a git revision.

use std::path::{Path, PathBuf};

use counterpart_build::Build;

use super::git::Export;

/// One of the two versions, as files that a [`Build`] can read.
pub(super) struct Version {
    /// The path as it was typed, without a revision.
    typed: PathBuf,
    input: PathBuf,
    includes: Vec<PathBuf>,
    /// The temporary copy of a revision, in which `input` is.
    export: Option<Export>,
}

impl Version {
    /// Finds the files of an argument. `REVISION:` without a path has the path of `other`.
    pub(super) fn open(argument: &Path, other: Option<&Self>, includes: &[PathBuf]) -> Result<Self, String> {
        let Some((revision, path)) = revision_and_path(argument) else {
            let (typed, input) = (argument.to_owned(), argument.to_owned());
            return Ok(Self { typed, input, includes: includes.to_vec(), export: None });
        };
        let typed = other.filter(|_| path.is_empty()).map_or_else(|| PathBuf::from(path), |other| other.typed.clone());
        let export = Export::new(revision)?;
        let input = export.contract(&typed, includes)?;
        let includes = includes.iter().map(|folder| export.include(folder)).collect::<Result<_, _>>()?;
        Ok(Self { typed, input, includes, export: Some(export) })
    }

    /// The build of this version. With `-I old -I new`, each version only gets the folder that it is in; otherwise both
    /// would take their imports from the first one.
    pub(super) fn build(&self, other: &Self) -> Build {
        let contains = |folder: &Path, version: &Self| {
            let paths = folder.join(".").canonicalize().ok().zip(version.input.canonicalize().ok());
            paths.is_some_and(|(folder, input)| input.starts_with(folder))
        };
        let has_own_root = self.input.is_dir() || self.includes.iter().any(|folder| contains(folder, self));
        let is_foreign = |folder: &Path| has_own_root && contains(folder, other) && !contains(folder, self);
        self.includes.iter().filter(|folder| !is_foreign(folder)).fold(Build::new(&self.input), Build::include)
    }

    /// Replaces the paths of the temporary copy in a text by `REVISION:PATH`.
    pub(super) fn shown(&self, text: &str) -> String {
        self.export.as_ref().map_or_else(|| text.to_owned(), |export| export.shown(text))
    }
}

/// Splits `main:openapi.yaml`. A file of this name wins, and URLs and Windows drives are no revisions.
fn revision_and_path(argument: &Path) -> Option<(&str, &str)> {
    let is_drive = matches!(argument.components().next(), Some(std::path::Component::Prefix(_)));
    let parts = argument.to_str()?.split_once(':');
    parts.filter(|(_, path)| !path.starts_with("//") && !is_drive && !argument.exists())
}
