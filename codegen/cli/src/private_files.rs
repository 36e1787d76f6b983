//! Refuses to copy a referenced file that looks private.

use std::path::Path;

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
    let Some(document) = generation.product().documents.first().cloned() else { return };
    for file in generation.unvouched_files().to_vec() {
        let is_copied = file.is_description == (copied == Copied::Descriptions);
        let Some(real) = file.path.canonicalize().ok().filter(|_| is_copied) else { continue };

        let is_ignored = repository_around(&real).is_some_and(|top| is_ignored_by(&top, &real));
        let reason = match (is_ignored, file.is_description) {
            (true, true) => "git ignores it",
            (true, false) => "git ignores it, and references only reach a part of it",
            (false, true) if !is_near(&real, &document) => "it's outside the contract's project",
            (false, _) => continue,
        };
        let code = codes::load::PRIVATE_FILE;
        let message = format!("refused to copy `{}`: {reason}", file.path.display());
        generation.diagnostics_mut().push(
            Diagnostic::error(code, message).at(file.reference, "referenced here").help(format!(
                "move what the contract needs to a tracked file in the project; if the whole file \
                 is public, add {:?} to `accept` in `counterpart.toml`",
                code.id
            )),
        );
    }
}

/// Returns true for a real path in the document's directory, repository or Cargo project.
fn is_near(file: &Path, document: &Path) -> bool {
    let document = document.canonicalize().unwrap_or_default();
    let projects = document.ancestors().filter(|above| exists(&above.join("Cargo.toml")));
    let repository = repository_around(&document);
    projects.chain(document.parent()).chain(repository.as_deref()).any(|top| file.starts_with(top))
}
