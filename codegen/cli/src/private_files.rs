//! Refuses to copy a referenced file that looks private.

use std::env::home_dir;
use std::path::{Path, PathBuf};

use counterpart_build::Generation;
use counterpart_build::diagnostic::{Diagnostic, codes};

use crate::project::{exists, repository_around};
use crate::repository::is_ignored_by;

/// What a command copies from a contract's files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Copied {
    /// The text of Markdown files, as every generated crate does.
    Descriptions,
    /// The other files, including the parts that no reference reaches.
    Definitions,
}

/// Adds an error for each private file that would be copied.
pub(crate) fn refuse(generation: &mut Generation, copied: Copied) {
    let document = generation.product().documents.first().and_then(|path| path.canonicalize().ok());
    let Some(directory) = document.as_deref().and_then(Path::parent) else { return };
    for file in generation.unvouched_files().to_vec() {
        let is_copied = file.is_description == (copied == Copied::Descriptions);
        let Some(real) = file.path.canonicalize().ok().filter(|_| is_copied) else { continue };

        let reason = match (is_ignored(&real), file.is_description) {
            // A download has its descriptions with it.
            (true, true) if real.starts_with(directory) && is_ignored(directory) => continue,
            (true, true) => "git ignores it",
            (true, false) => "git ignores it, and references only reach a part of it",
            (false, true) if !is_near(&real, directory) => "it's outside the contract's project",
            (false, _) => continue,
        };
        let code = codes::load::PRIVATE_FILE;
        let message = format!("refused to copy `{}`: {reason}", file.path.display());
        generation.diagnostics_mut().push(
            Diagnostic::error(code, message).at(file.reference, "referenced here").help(format!(
                "move what the contract needs to a tracked file in the project; if the whole file \
                 is public, add {:?} to `accept` in the crate's `counterpart.toml`, or pass it to `--accept`",
                code.id
            )),
        );
    }
}

fn is_ignored(real: &Path) -> bool {
    repository_around(real).is_some_and(|top| is_ignored_by(&top, real))
}

/// Returns true for a file in the document's directory, repository or Cargo project, or in the
/// current directory unless that holds the user's home. Both arguments are real paths.
fn is_near(file: &Path, directory: &Path) -> bool {
    let projects = directory.ancestors().filter(|above| exists(&above.join("Cargo.toml")));
    let home = home_dir().and_then(|home| home.canonicalize().ok());
    let is_project = |here: &PathBuf| home.is_none_or(|home| !home.starts_with(here));
    let others =
        [repository_around(directory), Path::new(".").canonicalize().ok().filter(is_project)];
    let mut all = projects.chain([directory]).chain(others.iter().flatten().map(|it| &**it));
    all.any(|top| file.starts_with(top))
}
