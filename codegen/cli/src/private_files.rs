//! The warning about referenced files that may be private.
//!
//! A third party's contract can refer to any file, such as `prod.env`, and its content then ends up
//! in generated code, snapshots and copies of the contract. The loader only refuses hidden files,
//! since its result mustn't depend on git. So each command that writes calls [`warn`].

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::{Path, PathBuf};

use counterpart_build::{Build, Generation, Include, Language};
use counterpart_diagnostic::is_hidden_path;
use counterpart_diagnostic::render::escape;
use counterpart_document::load::has_document_extension;

use crate::project::{exists, normalized, repository_around};
use crate::report::counted;
use crate::repository::ignored_paths;

/// The most documents of a contract outside the repository that each get their own line.
const MAX_LISTED: usize = 20;

/// Stands for any file in a directory. Asking git about the directory would miss `vendor/*`.
const ANY_FILE: &str = "any-file";

/// Why a file may be private.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reason {
    Hidden,
    Ignored,
    OutsideRepository,
    /// There's no repository, or git failed, so the contract's directory takes its place.
    OutsideDirectory,
    /// Git can't be asked about a file in that directory. This doesn't count for documents, or
    /// every new project with a split contract would get the warning.
    Unchecked,
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Hidden => "is hidden",
            Self::Ignored => "is ignored by git",
            Self::OutsideRepository => "is outside the repository",
            Self::OutsideDirectory => "is outside the contract's directory",
            Self::Unchecked => "isn't a document, and git can't tell whether it's ignored",
        })
    }
}

/// Names the private files that a contract refers to. `output` is where files were written.
pub(crate) fn warn(build: &Build, generation: &Generation, output: &Path) {
    let lines = describe(build, generation, output);
    if !lines.is_empty() {
        let lines: Vec<_> = lines.iter().map(|line| escape(line)).collect();
        eprintln!(
            "warning: the written files can include content from these files, which the contract \
             refers to:\n    {}\n  \
             help: if that content is private, remove the reference, and don't commit or deploy \
             the written files",
            lines.join("\n    ")
        );
    }
}

/// Returns the lines of the warning.
fn describe(build: &Build, generation: &Generation, output: &Path) -> Vec<String> {
    let inputs = build.inputs();
    let includes = build.includes().iter().map(|include| real(Include::new(include).folder()));
    // A snapshot can come with a third party's contract, and be a link to any other contract.
    let snapshots = generation.published_versions().iter().filter(|path| !is_linked(path));
    let given = inputs.iter().chain(snapshots).map(|path| real(path));
    let given: BTreeSet<PathBuf> = given.chain(includes).collect();

    // Snapshots count too, since generated code lists the changes since each one.
    let product = generation.product();
    let files = product.documents.iter().chain(&product.published);
    let mut files: BTreeMap<PathBuf, &PathBuf> =
        files.rev().map(|path| (real(path), path)).collect();
    files.retain(|file, _| !given.contains(file) && !is_declarations(file, generation.language()));
    let Some(input) = inputs.first().filter(|_| !files.is_empty()) else { return Vec::new() };

    let shown_directory = if input.is_dir() { input.clone() } else { input.with_file_name(".") };
    let directory = real(&shown_directory);
    let chosen: Vec<&PathBuf> = given.iter().filter(|path| path.is_dir()).collect();
    let probes = chosen.iter().copied().chain([&directory]).map(|path| path.join(ANY_FILE));
    let root = input.file_name().filter(|_| !input.is_dir()).map(|name| directory.join(name));
    let paths: Vec<PathBuf> = files.keys().cloned().chain(probes).chain(root.clone()).collect();
    let reasons = find_reasons(&paths, &directory, output);

    // Whether a document is only private because its whole directory is.
    let is_covered_by = |directory: &Path, file: &Path| {
        file.starts_with(directory)
            && is_document(file)
            && reasons.get(file) == reasons.get(&directory.join(ANY_FILE))
    };
    files.retain(|file, _| match reasons.get(file) {
        None => false,
        Some(Reason::Unchecked) => !is_document(file),
        // The user has named these directories in order to have their protos or CRDs read.
        Some(_) => !chosen.iter().any(|directory| is_covered_by(directory, file)),
    });

    let mut lines = Vec::new();
    let covered = files.keys().filter(|file| is_covered_by(&directory, file)).count();
    // A `.gitignore` that lists what to keep ignores `ANY_FILE` too, but not the root document.
    if let Some(&reason) = reasons.get(&directory.join(ANY_FILE))
        && root.is_none_or(|root| reasons.get(&root) == Some(&reason))
        && (covered > MAX_LISTED || (covered > 0 && reason == Reason::Ignored))
    {
        files.retain(|file, _| !is_covered_by(&directory, file));
        let shown = shown_directory.components().as_path().display();
        let documents = counted(covered, "document", "documents");
        lines.push(format!("{documents} in `{shown}`, which {reason}"));
    }
    lines.extend(files.iter().filter_map(|(file, path)| {
        let link = is_linked(path).then(|| format!(" (really `{}`)", file.display()));
        Some(format!("`{}`{} {}", path.display(), link.unwrap_or_default(), reasons.get(file)?))
    }));
    lines
}

/// Returns a reason for each real path that may be private. `directory` contains the contract.
fn find_reasons(paths: &[PathBuf], directory: &Path, output: &Path) -> BTreeMap<PathBuf, Reason> {
    let repository = repository_around(output).or_else(|| repository_around(directory));
    let (top, outside) = match &repository {
        Some(top) => (top.as_path(), Reason::OutsideRepository),
        None => (directory, Reason::OutsideDirectory),
    };

    let mut reasons = BTreeMap::new();
    let mut inside = Vec::new();
    for path in paths {
        // The contract itself may well be in a hidden directory.
        let shared = path.iter().zip(directory).take_while(|(one, other)| one == other).count();
        if path.iter().skip(shared).any(|name| is_hidden_path(&name.to_string_lossy())) {
            reasons.insert(path.clone(), Reason::Hidden);
        } else if path.starts_with(top) {
            inside.push(path.as_path());
        } else {
            reasons.insert(path.clone(), outside);
        }
    }
    add_ignored(top, &inside, &mut reasons);

    for (path, reason) in &mut reasons {
        if *reason == Reason::Unchecked && !path.starts_with(directory) {
            *reason = Reason::OutsideDirectory;
        }
    }
    reasons
}

/// Asks git about paths below `top`. Submodules and nested clones answer for their own files.
fn add_ignored(top: &Path, paths: &[&Path], reasons: &mut BTreeMap<PathBuf, Reason>) {
    let mut own = Vec::new();
    let mut nested: BTreeMap<&Path, Vec<&Path>> = BTreeMap::new();
    for &path in paths {
        let between = path.ancestors().skip(1).take_while(|above| *above != top);
        match between.filter(|above| exists(&above.join(".git"))).last() {
            Some(repository) => nested.entry(repository).or_default().push(path),
            None => own.push(path),
        }
    }

    let asked: Vec<&Path> = own.iter().chain(nested.keys()).copied().collect();
    let ignored = ignored_paths(top, &asked).unwrap_or_else(|_| {
        reasons.extend(own.iter().map(|path| (path.to_path_buf(), Reason::Unchecked)));
        BTreeSet::new()
    });
    for (repository, paths) in nested {
        if ignored.contains(repository) {
            reasons.extend(paths.iter().map(|path| (path.to_path_buf(), Reason::Ignored)));
        } else {
            add_ignored(repository, &paths, reasons);
        }
    }
    reasons.extend(ignored.into_iter().map(|path| (path, Reason::Ignored)));
}

/// Returns the absolute path with links resolved.
fn real(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| normalized(path))
}

/// Returns true if a path leads through a symbolic link.
fn is_linked(path: &Path) -> bool {
    real(path) != normalized(path)
}

fn is_document(file: &Path) -> bool {
    has_document_extension(file) || file.extension().is_some_and(|extension| extension == "proto")
}

/// Returns true for a proto's declarations, which are found by its name, not by a reference.
fn is_declarations(file: &Path, language: Language) -> bool {
    language != Language::OpenApi && file.to_string_lossy().ends_with(".counterpart.toml")
}
