//! Vendors the imported protos that would be missing from a fresh clone of the project.

use std::path::{Path, PathBuf};

use counterpart_build::config::{self, IMPORTS, Paths};
use counterpart_build::{ContractFile, Generation, Include, Role};

use crate::changes::Changes;
use crate::project::{normalized, shared_root};
use crate::repository::is_ignored_by;
use crate::target::Target;

/// Replaces each include directory that isn't part of the project with `imports/`, and copies the
/// files that the contract uses there. Returns the messages to print once they're written.
pub(super) fn vendor(
    target: &mut Target,
    generation: &Generation,
    project: &Path,
    changes: &mut Changes,
) -> Result<Vec<String>, String> {
    let root = shared_root(project);
    let inputs = target.build.inputs();
    // A project that needs another checkout for its contract can get the imports the same way.
    if target.build.includes().is_empty() || !inputs.iter().all(|input| is_in_clone(input, &root)) {
        return Ok(Vec::new());
    }

    let imports = project.join(IMPORTS);
    let imports = imports.trim_prefix(".");
    let can_commit_copies = !imports.exists() || is_in_clone(imports, &root);
    let mut remaining: Vec<&ContractFile> =
        generation.contract_files().iter().filter(|file| file.role != Role::Entry).collect();
    let mut saved = Vec::new();
    let mut messages = Vec::new();
    for argument in target.build.includes() {
        let include = Include::new(argument);
        let provides = |file: &mut &ContractFile| {
            include.locate(Path::new(&file.path)).is_some_and(|path| path.is_file())
        };
        let files: Vec<&ContractFile> = remaining.extract_if(.., provides).collect();
        let would_overwrite = |file: &&ContractFile| {
            std::fs::read(imports.join(&file.path)).is_ok_and(|bytes| bytes != file.bytes)
        };

        let shown = include.folder().display();
        if is_in_clone(include.folder(), &root) {
            saved.push(argument.clone());
        } else if !can_commit_copies
            || overlaps(include.folder(), &inputs)
            || files.iter().any(would_overwrite)
        {
            saved.push(argument.clone());
            messages.push(format!(
                "warning: `{shown}` isn't part of this repository, so `counterpart generate` will \
                 fail in a fresh clone\n  \
                 help: copy the imported files into the repository, and update `include` in `{}`",
                target.folder.join(config::FILE).display()
            ));
        } else if files.is_empty() {
            messages.push(format!("note: nothing is imported from `{shown}`, so it isn't saved"));
        } else {
            for file in files {
                changes.create(imports.join(&file.path), file.bytes.clone());
            }
            if !saved.iter().any(|path| path == imports) {
                saved.push(imports.to_owned());
            }
            messages.push(format!(
                "note: copied the files imported from `{shown}` to `{}`; commit these copies, \
                 since the originals are no longer read",
                imports.display()
            ));
        }
    }

    if !messages.is_empty() {
        target.config.include = Paths::includes_relative_to(&target.folder, &saved)?;
    }
    Ok(messages)
}

/// Returns false for a path that's outside `root`, ignored by git, or in a nested clone. A
/// submodule, whose `.git` is a file, is part of the repository.
fn is_in_clone(path: &Path, root: &Path) -> bool {
    let real = path.canonicalize().unwrap_or_default();
    let mut below_root = real.ancestors().take_while(|above| *above != root);
    real.starts_with(root)
        && !below_root.any(|above| above.join(".git").is_dir())
        && !is_ignored_by(root, &real)
}

/// Returns true if the directory contains an input or is inside one. It then determines which files
/// are entry files and what they're called, so replacing it would change the contract.
fn overlaps(directory: &Path, inputs: &[PathBuf]) -> bool {
    let directory = normalized(directory);
    let mut inputs = inputs.iter().map(|input| normalized(input));
    inputs.any(|input| input.starts_with(&directory) || directory.starts_with(&input))
}
