//! Finds code anywhere in the workspace that might refer to a service's constructor.
//!
//! Paths aren't resolved, since they can lead through re-exports in other packages. Instead, any of
//! these counts as a reference to `api::stock::service`:
//!
//! - A path or import that ends in `stock::service`
//! - `stock` as a macro argument
//! - Any other `service` that isn't accounted for, if `stock` is renamed or glob-imported somewhere

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Workspace};
use quote::ToTokens;
use syn::buffer::{Cursor, TokenBuffer};
use syn::visit::{self, Visit};

use super::Service;
use crate::handlers::scope::{Import, path_text};
use crate::handlers::sources::{Package, Survey, rust_files};
use crate::project::library_name;

/// Common macros whose arguments are values, so `stock` is a variable and not a module.
const VALUE_MACROS: [&str; 10] = [
    "assert",
    "assert_eq",
    "debug",
    "error",
    "format",
    "info",
    "matches",
    "println",
    "vec",
    "warn",
];

/// The kind of code that contains a reference.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Usage {
    Test,
    Production,
}

/// A workspace's Rust files, except those of generated crates.
pub(in crate::handlers) struct HandwrittenCode {
    /// Each file's path and text. It's parsed for the first contract that it may refer to.
    files: Vec<(PathBuf, String, OnceCell<Option<FileNames>>)>,
    generated_crates: BTreeSet<String>,
}

impl HandwrittenCode {
    fn read(survey: &Survey) -> Self {
        let mut generated_code = BTreeSet::new();
        let mut generated_crates = BTreeSet::new();
        for (folder, manifest) in &survey.manifests {
            if folder.join(config::FILE).exists() {
                generated_code.insert(folder.join("src"));
                let name = manifest.get("package").and_then(|table| table.get("name")?.as_str());
                generated_crates.extend(name.map(library_name));
            }
        }

        let is_handwritten =
            |folder: &&PathBuf| !folder.ancestors().any(|above| generated_code.contains(above));
        let folders = survey.workspace.folders.iter().filter(is_handwritten);
        let files = folders.flat_map(|folder| rust_files(folder));
        let files = files.map(|(path, text)| (path, text, OnceCell::new())).collect();
        Self { files, generated_crates }
    }
}

pub(super) struct References<'s> {
    files: Vec<&'s FileNames>,
    /// The modules of all the contract's services.
    modules: BTreeSet<&'s str>,
    /// Another contract can have a service with the same name.
    other_crates: BTreeSet<&'s str>,
    /// The first production file that spells out each module and constructor.
    registrations: BTreeMap<(&'s str, &'s str), &'s Path>,
}

impl<'s> References<'s> {
    /// Returns `None` if a reference could be in code that can't be read.
    pub(super) fn find(
        survey: &'s Survey,
        packages: &[Package],
        services: &'s [Service<'_>],
    ) -> Option<Self> {
        let mut own_files = packages.iter().flat_map(|package| &package.files);
        if own_files.any(|(_, text)| text.contains("include!")) {
            return None;
        }

        let code = survey.handwritten.get_or_init(|| HandwrittenCode::read(survey));
        let is_other = |name: &&str| packages.iter().all(|package| package.api != *name);
        let other_crates =
            code.generated_crates.iter().map(String::as_str).filter(is_other).collect();
        let modules: BTreeSet<&str> = services.iter().map(|own| own.module.as_str()).collect();
        let constructors: BTreeSet<&str> = services.iter().map(|own| own.constructor).collect();
        let words: Vec<&str> =
            constructors.iter().chain(&modules).copied().map(last_name).collect();

        let mut files = Vec::new();
        for (path, text, names) in &code.files {
            if words.iter().any(|word| text.contains(word)) {
                let names = names.get_or_init(|| FileNames::parse(&survey.workspace, path, text));
                files.push(names.as_ref()?);
            }
        }
        let references = Self { files, modules, other_crates, registrations: BTreeMap::new() };

        let mut registrations = BTreeMap::new();
        for (file, mention) in constructors.iter().flat_map(|name| references.mentions(name)) {
            if mention.usage == Usage::Production {
                registrations.entry(mention.last_names()).or_insert(file.path.as_path());
            }
        }
        Some(Self { registrations, ..references })
    }

    /// Returns where the service might be constructed. Production code takes precedence.
    pub(super) fn usage(&self, service: &Service<'_>) -> Option<Usage> {
        let module = last_name(&service.module);
        let imports = || self.files.iter().flat_map(|file| &file.imports);
        let renames = imports().filter(|import| import.name == module);
        let aliases: Vec<&str> = renames.map(|import| import.alias.as_str()).collect();
        let has_other_paths = !aliases.is_empty()
            || imports().any(|import| import.is_glob() && last_name(&import.module) == module);

        let may_match = |file: &FileNames, mention: &Mention| match mention.last_names() {
            (_, name)
                if mention.is_macro_argument && (name == module || aliases.contains(&name)) =>
            {
                true
            }
            (_, name) if name != service.constructor => false,
            (parent, _) if parent == module || aliases.contains(&parent) => true,
            ("", _) => has_other_paths && file.imports.iter().any(Import::is_glob),
            (parent, _) => has_other_paths && !self.modules.contains(parent),
        };
        let names = aliases.iter().copied().chain([module, service.constructor]);
        let mentions = names.flat_map(|name| self.mentions(name));
        let matches = mentions.filter(|(file, mention)| may_match(file, mention));
        matches.map(|(_, mention)| mention.usage).max()
    }

    /// Returns a production file that spells out the service's constructor.
    pub(super) fn registration(&self, service: &Service<'_>) -> Option<&Path> {
        self.registrations.get(&(last_name(&service.module), service.constructor)).copied()
    }

    /// Returns the paths that end in `name`, unless they're in another generated crate.
    fn mentions(&self, name: &str) -> impl Iterator<Item = (&'s FileNames, &'s Mention)> {
        let lists =
            self.files.iter().filter_map(move |&file| Some((file, file.mentions.get(name)?)));
        let all = lists.flat_map(|(file, list)| list.iter().map(move |mention| (file, mention)));
        all.filter(|(_, mention)| {
            let root = mention.path.rsplitn(3, "::").nth(2);
            root.is_none_or(|root| !self.other_crates.contains(root))
        })
    }
}

pub(super) fn is_test_path(workspace: &Workspace, path: &Path) -> bool {
    let mut names = path.strip_prefix(&workspace.root).into_iter().flatten();
    names.any(|name| name == "tests" || name == "tests.rs" || name == "benches")
}

/// A path as it's written in an expression, an import or a macro.
struct Mention {
    path: String,
    usage: Usage,
    /// A macro receives the path, and could append to it.
    is_macro_argument: bool,
}

impl Mention {
    /// Returns the last two segments. The first is empty if the path has only one.
    fn last_names(&self) -> (&str, &str) {
        let (parent, name) = self.path.rsplit_once("::").unwrap_or(("", &self.path));
        (last_name(parent), name)
    }
}

/// The paths and imports in one file, at any depth.
struct FileNames {
    path: PathBuf,
    /// The kind of code being visited.
    usage: Usage,
    /// Keyed by their last segment.
    mentions: BTreeMap<String, Vec<Mention>>,
    /// Only globs and renaming imports.
    imports: Vec<Import>,
}

impl FileNames {
    fn parse(workspace: &Workspace, path: &Path, text: &str) -> Option<Self> {
        let usage = if is_test_path(workspace, path) { Usage::Test } else { Usage::Production };
        let mut file =
            Self { path: path.to_owned(), usage, mentions: BTreeMap::new(), imports: Vec::new() };
        file.visit_file(&syn::parse_file(text).ok()?);
        Some(file)
    }

    fn add(&mut self, path: String) {
        self.insert(Mention { path, usage: self.usage, is_macro_argument: false });
    }

    fn insert(&mut self, mention: Mention) {
        self.mentions.entry(last_name(&mention.path).to_owned()).or_default().push(mention);
    }

    fn add_macro_arguments(&mut self, name: &syn::Path, tokens: &TokenBuffer) {
        let is_macro_argument = !VALUE_MACROS.contains(&last_name(&path_text(name)));
        for path in paths_in_tokens(tokens.begin()) {
            self.insert(Mention { path, usage: self.usage, is_macro_argument });
        }
    }
}

impl Visit<'_> for FileNames {
    fn visit_expr_path(&mut self, expression: &syn::ExprPath) {
        self.add(path_text(&expression.path));
    }

    fn visit_item_use(&mut self, item: &syn::ItemUse) {
        for import in Import::all_of(item) {
            self.add(import.path());
            if import.is_glob() || import.alias != import.name {
                self.imports.push(import);
            }
        }
    }

    fn visit_macro(&mut self, call: &syn::Macro) {
        self.add_macro_arguments(&call.path, &TokenBuffer::new2(call.tokens.clone()));
    }

    fn visit_meta_list(&mut self, attribute: &syn::MetaList) {
        self.add_macro_arguments(&attribute.path, &TokenBuffer::new2(attribute.tokens.clone()));
    }

    fn visit_item_mod(&mut self, module: &syn::ItemMod) {
        let outer = self.usage;
        if module.attrs.iter().any(|own| own.meta.to_token_stream().to_string() == "cfg (test)") {
            self.usage = Usage::Test;
        }
        visit::visit_item_mod(self, module);
        self.usage = outer;
    }
}

/// Returns each run of identifiers joined by `::`. A macro's input doesn't have to be valid Rust.
fn paths_in_tokens(mut cursor: Cursor<'_>) -> Vec<String> {
    let mut paths = Vec::new();
    while let Some((_, mut next)) = cursor.token_tree() {
        if let Some((inner, ..)) = cursor.any_group() {
            paths.extend(paths_in_tokens(inner));
        } else if let Some((first, _)) = cursor.ident() {
            let mut path = first.to_string();
            while let Some((name, rest)) =
                skip_colon(next).and_then(skip_colon).and_then(Cursor::ident)
            {
                path += &format!("::{name}");
                next = rest;
            }
            paths.push(path);
        }
        cursor = next;
    }
    paths
}

fn skip_colon(cursor: Cursor<'_>) -> Option<Cursor<'_>> {
    let (sign, rest) = cursor.punct()?;
    (sign.as_char() == ':').then_some(rest)
}

fn last_name(path: &str) -> &str {
    path.rsplit("::").next().unwrap_or(path)
}
