//! The entry files and all that they import, each read once.
//!
//! A file can be reached under several names: `-I . -I shop` makes `shop/types.proto` and
//! `types.proto` the same file. It is compiled under one of them, and each other name becomes a
//! file that only forwards to it with `import public`.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};

use super::descriptor_set::DescriptorSet;
use super::naming::{self, identity, name_below};
use super::{Include, Input, InputFile, Role};
use crate::documents::{Document, Documents, Files, read};
use crate::library;

#[derive(Default)]
pub(super) struct Graph<'a> {
    includes: &'a [Include],
    /// The roots of the entry files that are in no include folder.
    implied_roots: Vec<PathBuf>,
    nodes: Vec<Node>,
    by_name: BTreeMap<String, usize>,
    by_identity: BTreeMap<PathBuf, usize>,
    sets: Vec<DescriptorSet>,
}

/// A `.proto` file.
struct Node {
    path: PathBuf,
    name: String,
    content: io::Result<Vec<u8>>,
    document: Document,
    origin: Origin,
    /// Whether imports are also looked up in the folders above it.
    has_implied_root: bool,
    /// The names under which other files import it.
    imported_as: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Entry,
    /// A copy of another project's file in an input folder. It only counts if it is imported.
    Vendored,
    Import,
}

impl<'a> Graph<'a> {
    pub(super) fn new(includes: &'a [Include]) -> Self {
        Self { includes, ..Self::default() }
    }

    pub(super) fn add_file(&mut self, path: &Path) {
        let index = self.add_entry(path, naming::folder_of(path));
        self.nodes[index].origin = Origin::Entry;
    }

    pub(super) fn add_set(&mut self, set: DescriptorSet) {
        self.sets.push(set);
    }

    /// Adds the files of a folder, without libraries: well-known ones, and those in an include
    /// folder inside it.
    pub(super) fn add_folder(&mut self, folder: &Path, protos: &[PathBuf]) {
        let root = identity(folder);
        let is_inside = |include: &&Include| {
            identity(include.folder()).starts_with(&root) && identity(include.folder()) != root
        };
        let inner: Vec<&Include> = self.includes.iter().filter(is_inside).collect();
        let is_included =
            |path: &&PathBuf| inner.iter().any(|include| include.name_of(path).is_some());
        let (included, own): (Vec<&PathBuf>, Vec<&PathBuf>) = protos.iter().partition(is_included);
        let first = self.nodes.len();
        for path in if own.is_empty() { included } else { own } {
            self.add_entry(path, naming::root_of_library(folder, path).unwrap_or(folder));
        }
        let added = &mut self.nodes[first..];
        if added.iter().any(|node| !library::is_shared(&node.name)) {
            let shared = added.iter_mut().filter(|node| library::is_shared(&node.name));
            shared.for_each(|node| node.origin = Origin::Vendored);
        }
    }

    /// `fallback` is its root if nothing implies another.
    fn add_entry(&mut self, path: &Path, fallback: &Path) -> usize {
        if let Some(index) = self.by_identity.get(&identity(path)) {
            return *index;
        }
        let included = self.includes.iter().find_map(|include| include.name_of(path));
        let has_implied_root = included.is_none();
        let name = included.or_else(|| name_below(fallback, path)).unwrap_or_default();
        let mut node = Node::read(path, &name, Origin::Entry, has_implied_root);
        let mut name = name;
        if has_implied_root {
            let root =
                naming::implied_root(path, &node.document).unwrap_or_else(|| identity(fallback));
            name = name_below(&root, path).unwrap_or(name);
            if !self.implied_roots.contains(&root) {
                self.implied_roots.push(root);
            }
        }
        node.rename(self.free_name(name, path));
        self.insert(node)
    }

    /// `b/api.proto`, if `a/api.proto` has taken the name `api.proto`.
    fn free_name(&self, name: String, path: &Path) -> String {
        let location = naming::location(path);
        let roots = location.ancestors().skip(1 + name.split('/').count());
        let mut names = std::iter::once(name.clone())
            .chain(roots.filter_map(|root| name_below(root, &location)));
        names.find(|name| !self.by_name.contains_key(name)).unwrap_or(name)
    }

    fn insert(&mut self, node: Node) -> usize {
        let index = self.nodes.len();
        self.by_name.insert(node.name.clone(), index);
        self.by_identity.insert(identity(&node.path), index);
        self.nodes.push(node);
        index
    }

    /// Follows all imports.
    fn link(&mut self, diagnostics: &mut Diagnostics) {
        let of_sets = self
            .sets
            .iter()
            .flat_map(|set| set.files.values())
            .flat_map(|document| document.imports());
        let mut open: Vec<(Option<usize>, String)> =
            of_sets.map(|name| (None, name.clone())).collect();
        for (index, node) in
            self.nodes.iter().enumerate().filter(|(_, node)| node.origin == Origin::Entry)
        {
            open.extend(node.document.imports().iter().map(|name| (Some(index), name.clone())));
        }
        while let Some((importer, name)) = open.pop() {
            let Some(index) = self.resolve(&name, importer) else {
                let imports = library::fallback_imports(&name);
                open.extend(imports.into_iter().map(|import| (importer, import)));
                continue;
            };
            if let Some(diagnostic) = self.ambiguity(&name, importer, index) {
                diagnostics.push(diagnostic);
            }
            let node = &mut self.nodes[index];
            if !node.is_used() {
                open.extend(node.document.imports().iter().map(|name| (Some(index), name.clone())));
            }
            if !node.imported_as.contains(&name) {
                node.imported_as.push(name);
            }
        }
    }

    /// The file that an import means. `None` if it is missing, built in, or in a descriptor set.
    fn resolve(&mut self, name: &str, importer: Option<usize>) -> Option<usize> {
        let is_in_set = self.sets.iter().any(|set| set.files.contains_key(name));
        if is_in_set || !naming::is_relative_name(name) || library::well_known_file(name).is_some()
        {
            return None;
        }
        if let Some(index) = self.by_name.get(name) {
            return Some(*index);
        }
        let included = self.included(name);
        let has_implied_root = included.is_none();
        let path = included.or_else(|| {
            let importer =
                importer.map(|index| &self.nodes[index]).filter(|node| node.has_implied_root);
            let above = importer.and_then(|node| naming::root_above(&node.path, name));
            let root =
                above.iter().chain(&self.implied_roots).find(|root| root.join(name).is_file())?;
            Some(naming::shortened(&root.join(name)))
        })?;
        let known = self.by_identity.get(&identity(&path)).copied();
        let index = known.unwrap_or_else(|| {
            self.insert(Node::read(&path, name, Origin::Import, has_implied_root))
        });
        self.by_name.insert(name.to_owned(), index);
        Some(index)
    }

    /// The file of this name in the first include folder that has one.
    fn included(&self, name: &str) -> Option<PathBuf> {
        self.includes
            .iter()
            .filter_map(|include| include.locate(Path::new(name)))
            .find(|path| path.is_file())
    }

    /// Reports an import whose name another file has taken, since its importer would silently get
    /// the wrong types.
    fn ambiguity(&self, name: &str, importer: Option<usize>, chosen: usize) -> Option<Diagnostic> {
        let importer = &self.nodes[importer?];
        let chosen = &self.nodes[chosen];
        let meant = self.included(name).or_else(|| {
            // Any folder above the importer can be the root, so a file in one of them is no
            // mistake.
            let location = naming::location(&importer.path);
            let is_above = location
                .ancestors()
                .any(|root| identity(&root.join(name)) == identity(&chosen.path));
            let root = naming::root_above(&importer.path, name)
                .filter(|_| importer.has_implied_root && !is_above)?;
            Some(naming::shortened(&root.join(name)))
        })?;
        if identity(&meant) == identity(&chosen.path)
            || library::is_shared(name)
            || read(&meant).ok().as_ref() == chosen.content.as_ref().ok()
        {
            return None;
        }
        let importer = importer.path.display();
        let meant = meant.display();
        let chosen = chosen.path.display();
        let message = format!(
            "`{importer}` imports `{name}`, which could refer to either `{meant}` or `{chosen}`"
        );
        let help = "use import paths relative to a single include directory, or generate a crate \
                    for each directory";
        Some(Diagnostic::error(codes::proto::IMPORT, message).help(help))
    }

    pub(super) fn into_input(
        mut self,
        folders: Vec<PathBuf>,
        diagnostics: &mut Diagnostics,
    ) -> Input {
        self.link(diagnostics);
        let mut roots = Vec::new();
        let mut documents = Files::new();
        let mut files = Vec::new();
        for set in self.sets {
            roots.extend(set.roots);
            documents.extend(set.files);
            files.push(set.file);
        }
        for mut node in self.nodes.into_iter().filter(Node::is_used) {
            if let Some(name) =
                node.imported_as.iter().min().filter(|_| !node.imported_as.contains(&node.name))
            {
                node.rename(name.clone());
            }
            for alias in node.imported_as.iter().filter(|name| **name != node.name) {
                let bytes = node.forwarding_text().into_bytes();
                documents
                    .insert(alias.clone(), Arc::new(Document::parse(alias, alias.clone(), &bytes)));
                files.push(InputFile {
                    name: alias.clone(),
                    path: None,
                    bytes,
                    role: Role::Import,
                });
            }
            let Node { path, name, content, document, origin, .. } = node;
            let role = if origin == Origin::Entry { Role::Entry } else { Role::Import };
            roots.extend((role == Role::Entry).then(|| name.clone()));
            documents.insert(name.clone(), Arc::new(document));
            files.push(InputFile {
                name,
                path: Some(path),
                bytes: content.unwrap_or_default(),
                role,
            });
        }
        // The order of the arguments has no effect on generated code.
        roots.sort();
        roots.dedup();
        files.sort_by(|left, right| (left.role, &left.name).cmp(&(right.role, &right.name)));
        Input { roots, documents: Documents::parsed(documents), files, folders }
    }
}

impl Node {
    fn read(path: &Path, name: &str, origin: Origin, has_implied_root: bool) -> Self {
        let content = read(path);
        let document = Document::of_content(name, path, path.display().to_string(), &content);
        let path = path.to_owned();
        let name = name.to_owned();
        Self { path, name, content, document, origin, has_implied_root, imported_as: Vec::new() }
    }

    /// Parses the file again, since the name is a part of its descriptor.
    fn rename(&mut self, name: String) {
        if name != self.name {
            let shown = self.document.shown.clone();
            self.document = Document::of_content(&name, &self.path, shown, &self.content);
            self.name = name;
        }
    }

    fn is_used(&self) -> bool {
        self.origin == Origin::Entry || !self.imported_as.is_empty()
    }

    fn forwarding_text(&self) -> String {
        let package = match self.document.package() {
            "" => String::new(),
            package => format!("package {package};\n"),
        };
        let name = self.name.replace('"', "\\\"");
        format!("syntax = \"proto3\";\n{package}import public \"{name}\";\n")
    }
}
