//! From the paths that a user names to the files of a contract.
//!
//! A path is a `.proto` file, a folder of them, or a descriptor set. They give the *entry files*,
//! whose services are generated. `naming` decides under which name the compiler knows each of them,
//! and `graph` follows their imports.

mod declarations;
pub(crate) mod descriptor_set;
mod folder;
mod graph;
mod include;
mod naming;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostics, Sources};

use self::folder::Folder;
use self::graph::Graph;
pub use self::include::Include;
use crate::documents::{Documents, read};
use crate::library;
use crate::readable::unreadable;

/// The inputs of a contract, as on the command line of `protoc`.
#[derive(Debug, Clone, Default)]
pub struct Search {
    paths: Vec<PathBuf>,
    includes: Vec<PathBuf>,
    declarations: Option<Vec<PathBuf>>,
}

/// The result of [`Search::run`]. `roots` and `documents` are those of a
/// [`Request`](crate::Request).
#[derive(Debug)]
#[non_exhaustive]
pub struct Input {
    pub roots: Vec<String>,
    pub documents: Documents,
    /// All files except the built-in ones, entry files first. Copied into one folder, they need
    /// nothing outside it.
    pub files: Vec<InputFile>,
    /// The folders in which a new file can change the result.
    pub folders: Vec<PathBuf>,
}

impl Input {
    /// The packages of all files that the entry files need, except `google.protobuf`.
    pub fn packages(&self) -> BTreeSet<String> {
        let files = self.documents.with_imports(&self.roots);
        let imports = files.values().flat_map(|document| document.imports());
        let fallbacks = imports.filter_map(|name| library::fallback_file(name));
        let built_in = fallbacks.map(|file| file.file_descriptor_proto().package().to_owned());
        files.values().map(|document| document.package().to_owned()).chain(built_in).collect()
    }
}

/// A file that was read.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct InputFile {
    /// Its path in a copy of the contract. For a proto, this is the name under which it is
    /// imported.
    pub name: String,
    /// `None` for a file that only forwards a second name of another one.
    pub path: Option<PathBuf>,
    pub bytes: Vec<u8>,
    pub role: Role,
}

/// Why a file was read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Role {
    /// An entry file or a descriptor set.
    Entry,
    Import,
    Declarations,
}

/// Whether the name of a file is that of a proto or a descriptor set.
pub fn is_proto_file(path: &Path) -> bool {
    has_extension(path, &["proto"]) || has_extension(path, descriptor_set::EXTENSIONS)
}

/// Whether a folder has entry files.
pub fn has_protos(folder: &Path) -> bool {
    Folder::read(folder).is_ok_and(|folder| !folder.protos.is_empty())
}

fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension().is_some_and(|found| {
        extensions.iter().any(|extension| found.eq_ignore_ascii_case(extension))
    })
}

impl Search {
    /// `paths` are `.proto` files, folders and descriptor sets. Imports are looked up in
    /// `includes`, in order. For an entry file that is in none of them, they are also looked up in
    /// its folder and in those above it.
    pub fn new(paths: Vec<PathBuf>, includes: Vec<PathBuf>) -> Self {
        Self { paths, includes, declarations: None }
    }

    /// Reads exactly these files of declarations, instead of those next to the entry files.
    #[must_use]
    pub fn with_declarations(mut self, files: Vec<PathBuf>) -> Self {
        self.declarations = Some(files);
        self
    }

    /// Reads all files. Problems of their content are reported later, by [`load`](crate::load).
    pub fn run(&self, sources: &mut Sources, diagnostics: &mut Diagnostics) -> Input {
        let includes: Vec<Include> =
            self.includes.iter().map(|argument| Include::new(argument)).collect();
        let mut graph = Graph::new(&includes);
        let mut folders = Vec::new();
        let mut declared = Vec::new();
        for path in &self.paths {
            let shown = path.display().to_string();
            if path.is_dir() {
                match Folder::read(path) {
                    Ok(folder) => {
                        graph.add_folder(path, &folder.protos);
                        folders.extend(folder.folders);
                        declared.extend(folder.declarations);
                    }
                    Err(error) => diagnostics.push(unreadable(&shown, &error)),
                }
                continue;
            }
            if has_extension(path, descriptor_set::EXTENSIONS) {
                match read(path).map(|bytes| descriptor_set::decode(path, bytes, sources)) {
                    Ok(Ok(set)) => graph.add_set(set),
                    Ok(Err(diagnostic)) => diagnostics.push(*diagnostic),
                    Err(error) => diagnostics.push(unreadable(&shown, &error)),
                }
            } else {
                graph.add_file(path);
            }
            folders.push(naming::folder_of(path).to_owned());
            declared.extend(Some(declarations::path_for(path)).filter(|path| path.exists()));
        }
        folders.sort();
        folders.dedup();
        let mut input = graph.into_input(folders, diagnostics);
        input.documents.buf_file = self.paths.iter().find_map(|path| naming::buf_file(path));
        declared.extend(declarations::of_imports(&input));
        declarations::add(
            self.declarations.as_ref().unwrap_or(&declared),
            &mut input,
            sources,
            diagnostics,
        );
        if self.declarations.is_none() {
            declarations::report_strays(&input, sources, diagnostics);
        }
        input
    }
}
