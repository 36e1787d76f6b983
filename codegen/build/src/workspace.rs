//! All generated crates of a cargo workspace, for an `xtask` and for tests.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

use crate::config::{
    PinChange, SavedCrate, check_upgraded, credentials_warning, hide_credentials,
    mixed_runtimes_warning, runtime_warning, saved_crates, source_of_this_library,
};
use crate::product::Product;
use crate::write::{self, File};

/// Generates a crate for each `counterpart.toml` in the Cargo workspace containing `folder`,
/// without writing to disk. The output is the same as for `counterpart generate --workspace`.
///
/// The search skips hidden directories, build output, symbolic links, other git repositories,
/// git-ignored paths, and anything listed under `exclude` in `[workspace.metadata.counterpart]`.
///
/// If a crate's options don't set `runtime`, it keeps the path or git revision in its `Cargo.toml`,
/// while a version requirement is updated to this library's version.
/// [`diagnostics`](GeneratedWorkspace::diagnostics) warns if that runtime may be older than this
/// library, or if the workspace uses several runtimes.
///
/// ```no_run
/// let workspace = counterpart_build::generate_workspace(".")?;
/// eprint!("{}", workspace.diagnostics());
/// eprint!("{}", workspace.changes());
/// workspace.write()?;
/// # Ok::<(), counterpart_build::WorkspaceError>(())
/// ```
///
/// # Errors
///
/// Fails if there's no workspace, it doesn't contain a `counterpart.toml`, or one of its
/// directories can't be read. A broken contract doesn't stop the others from being generated, and
/// is reported by the returned value's methods instead.
///
/// It also fails if a crate's options ask for an earlier runtime version, or for an interface that
/// no longer exists. The message has the step to take.
pub fn generate_workspace(folder: impl AsRef<Path>) -> Result<GeneratedWorkspace, WorkspaceError> {
    let found = saved_crates(folder.as_ref()).map_err(WorkspaceError)?;
    let generator = source_of_this_library(folder.as_ref());
    check_upgraded(&found).map_err(WorkspaceError)?;

    let mut workspace = GeneratedWorkspace {
        crates: Vec::new(),
        changes: String::new(),
        notes: Vec::new(),
        warnings: Vec::new(),
    };
    let mut changes = Vec::new();
    for saved in found {
        let build = saved.build();
        if let Ok(build) = &build {
            workspace.warnings.extend(runtime_warning(build, &saved.folder, &generator));
        }
        let product = build.and_then(|build| {
            let generation = build.generate(&mut |_| ())?;
            workspace.changes += &build.drift_note(&saved.folder, &generation);
            workspace.changes.extend(generation.unpublished_note(&saved.folder));

            let mut product = generation.into_product();
            write::spare_inputs(&saved.folder, &mut product.files, &product.documents);
            Ok(product)
        });
        if let Ok(product) = &product {
            changes.extend(PinChange::find(&saved.folder, &product.files));
        }
        workspace.crates.push(GeneratedCrate { saved, product });
    }

    workspace.notes.extend(changes.iter().map(|change| change.message(&generator)));
    workspace.warnings.extend(mixed_runtimes_warning(folder.as_ref(), &generator, &changes));
    workspace.warnings.extend(credentials_warning(folder.as_ref(), &generator));
    for message in workspace.notes.iter_mut().chain(&mut workspace.warnings) {
        *message = hide_credentials(message);
    }
    Ok(workspace)
}

/// The result of [`generate_workspace`].
#[derive(Debug)]
pub struct GeneratedWorkspace {
    crates: Vec<GeneratedCrate>,
    /// Found before anything is written, since writing replaces the old contracts.
    changes: String,
    /// About runtime pins that change.
    notes: Vec<String>,
    /// About runtimes that don't fit.
    warnings: Vec<String>,
}

#[derive(Debug)]
struct GeneratedCrate {
    saved: SavedCrate,
    /// The error is about the options. Errors in the contract are diagnostics.
    product: Result<Product, String>,
}

impl GeneratedWorkspace {
    /// Writes missing or stale files, and removes files that are no longer generated. Returns all
    /// the affected paths.
    ///
    /// # Errors
    ///
    /// Fails if any crate has errors or can't be written. The other crates are still written.
    pub fn write(&self) -> Result<Vec<PathBuf>, WorkspaceError> {
        let mut changed = Vec::new();
        self.for_each_crate(|saved, files| {
            let done = write::write(&saved.folder, files).map_err(|error| error.to_string())?;
            changed.extend(done.written.into_iter().chain(done.removed));
            Ok(())
        })?;
        Ok(changed)
    }

    /// Checks that [`write`](Self::write) would change nothing, like `--check`.
    ///
    /// # Errors
    ///
    /// Fails if any crate has errors, or any file is stale, missing or no longer generated.
    pub fn check(&self) -> Result<(), WorkspaceError> {
        self.for_each_crate(|saved, files| {
            let mut difference =
                write::compare(&saved.folder, files).map_err(|error| error.to_string())?;
            difference.foreign.clear();
            let lines: Vec<String> = difference
                .lines()
                .map(|(kind, path)| format!("{kind} {}", path.display()))
                .collect();
            if lines.is_empty() {
                Ok(())
            } else {
                Err(format!("the crate is out of date\n  {}", lines.join("\n  ")))
            }
        })
    }

    /// Returns the contents of each generated file, keyed by its path relative to the workspace
    /// root, such as `orders/src/types.rs`.
    ///
    /// # Errors
    ///
    /// Fails if any crate has errors.
    pub fn files(&self) -> Result<BTreeMap<String, String>, WorkspaceError> {
        let mut all = BTreeMap::new();
        self.for_each_crate(|saved, files| {
            let folder =
                if saved.place.is_empty() { String::new() } else { format!("{}/", saved.place) };
            all.extend(
                files.iter().map(|file| (format!("{folder}{}", file.path), file.text.clone())),
            );
            Ok(())
        })?;
        Ok(all)
    }

    /// Returns the formatted warnings, along with any skipped or unsupported parts of the
    /// contracts. A broken contract's diagnostics are included in the other methods' errors
    /// instead.
    pub fn diagnostics(&self) -> String {
        let sound = self.products().filter(|product| !product.is_faulty());
        let notes = self.notes.iter().map(|note| format!("note: {note}\n"));
        let warnings = self.warnings.iter().map(|warning| format!("warning: {warning}\n"));
        sound.map(Product::diagnostics_text).chain(notes).chain(warnings).collect()
    }

    /// Returns the lines that `counterpart generate` prints about each contract's changes since its
    /// crate was last generated.
    ///
    /// Each change that may still compile gets a line that says what to check, and the others are
    /// counted. A note follows if a changed crate's version isn't published, but earlier ones are.
    /// The text is empty if nothing has changed, and [`write`](Self::write) doesn't affect it.
    pub fn changes(&self) -> &str {
        &self.changes
    }

    /// Returns the model and diagnostics for each crate that has valid options.
    pub fn products(&self) -> impl Iterator<Item = &Product> {
        self.crates.iter().filter_map(|one| one.product.as_ref().ok())
    }

    /// Calls `action` for each crate that has files, and collects the errors of all crates.
    fn for_each_crate(
        &self,
        mut action: impl FnMut(&SavedCrate, &[File]) -> Result<(), String>,
    ) -> Result<(), WorkspaceError> {
        let mut messages = Vec::new();
        for GeneratedCrate { saved, product } in &self.crates {
            let mut report =
                |message: String| messages.push(format!("`{}`: {message}", saved.folder.display()));
            match product {
                Err(message) => report(message.clone()),
                Ok(product) => {
                    if product.is_faulty() {
                        report(format!(
                            "the contract has errors\n{}",
                            product.diagnostics_text().trim_end()
                        ));
                    }
                    // A broken reference only skips a part, and the command writes the rest too.
                    if !product.has_errors() {
                        action(saved, &product.files).unwrap_or_else(report);
                    }
                }
            }
        }
        if messages.is_empty() { Ok(()) } else { Err(WorkspaceError(messages.join("\n"))) }
    }
}

/// An error in a workspace or its crates. `Debug` prints the same text as `Display`, so it's
/// readable when returned from `main` or a test.
#[derive(Clone, PartialEq, Eq)]
pub struct WorkspaceError(String);

impl fmt::Display for WorkspaceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hide_credentials(&self.0))
    }
}

impl fmt::Debug for WorkspaceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hide_credentials(&self.0))
    }
}

impl std::error::Error for WorkspaceError {}
