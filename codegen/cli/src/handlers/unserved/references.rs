//! Finds code anywhere in the workspace that might refer to a service's constructor.
//!
//! Paths aren't resolved, since they can lead through re-exports in other packages. Instead, any of
//! these counts as a reference to `api::stock::service`:
//!
//! - A path or import that ends in `stock::service`
//! - `stock` as a macro argument
//! - Any other `service` that isn't accounted for, if `stock` is renamed or glob-imported somewhere

use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Workspace};
use quote::ToTokens;
use syn::buffer::{Cursor, TokenBuffer};
use syn::visit::{self, Visit};

use super::Service;
use crate::handlers::scope::{Import, path_text};
use crate::handlers::sources::{Package, rust_files};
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

pub(super) struct References {
    files: Vec<FileNames>,
    /// The modules of all the contract's services.
    modules: Vec<String>,
}

impl References {
    /// Returns `None` if a reference could be in code that can't be read.
    pub(super) fn find(
        workspace: &Workspace,
        packages: &[Package],
        services: &[Service<'_>],
    ) -> Option<Self> {
        let mut own_files = packages.iter().flat_map(|package| &package.files);
        if own_files.any(|(_, text)| text.contains("include!")) {
            return None;
        }

        let mut generated_code = Vec::new();
        let mut other_crates = Vec::new();
        for (folder, manifest) in workspace.manifests() {
            if folder.join(config::FILE).exists() {
                generated_code.push(folder.join("src"));
                let name = manifest.get("package").and_then(|table| table.get("name")?.as_str());
                other_crates.extend(name.map(library_name));
            }
        }
        other_crates.retain(|name| packages.iter().all(|package| package.api != *name));

        let is_handwritten =
            |folder: &&PathBuf| !generated_code.iter().any(|code| folder.starts_with(code));
        let is_relevant = |text: &str| {
            let mut names =
                services.iter().flat_map(|own| [last_name(&own.module), own.constructor]);
            names.any(|name| text.contains(name))
        };
        let sources =
            workspace.folders.iter().filter(is_handwritten).flat_map(|folder| rust_files(folder));
        let mut files = Vec::new();
        for (path, text) in sources.filter(|(_, text)| is_relevant(text)) {
            let usage =
                if is_test_path(workspace, &path) { Usage::Test } else { Usage::Production };
            let mut file = FileNames { path, usage, mentions: Vec::new(), imports: Vec::new() };
            file.visit_file(&syn::parse_file(&text).ok()?);
            // Another contract can have a service with the same name.
            file.mentions.retain(|mention| {
                let root = mention.path.rsplitn(3, "::").nth(2);
                other_crates.iter().all(|name| root != Some(name))
            });
            files.push(file);
        }
        Some(Self { files, modules: services.iter().map(|own| own.module.clone()).collect() })
    }

    /// Returns where the service might be constructed. Production code takes precedence.
    pub(super) fn usage(&self, service: &Service<'_>) -> Option<Usage> {
        let module = last_name(&service.module);
        let imports = || self.files.iter().flat_map(|file| &file.imports);
        let renames = imports().filter(|import| import.name == module && import.alias != module);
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
            (parent, _) => has_other_paths && self.modules.iter().all(|other| other != parent),
        };
        let matches = self.mentions().filter(|(file, mention)| may_match(file, mention));
        matches.map(|(_, mention)| mention.usage).max()
    }

    /// Returns a production file that spells out the service's constructor.
    pub(super) fn registration(&self, service: &Service<'_>) -> Option<&Path> {
        let names = (last_name(&service.module), service.constructor);
        let (file, _) = self.mentions().find(|(_, mention)| {
            mention.usage == Usage::Production && mention.last_names() == names
        })?;
        Some(&file.path)
    }

    fn mentions(&self) -> impl Iterator<Item = (&FileNames, &Mention)> {
        self.files.iter().flat_map(|file| file.mentions.iter().map(move |mention| (file, mention)))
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
    mentions: Vec<Mention>,
    imports: Vec<Import>,
}

impl FileNames {
    fn add(&mut self, path: String) {
        self.mentions.push(Mention { path, usage: self.usage, is_macro_argument: false });
    }

    fn add_macro_arguments(&mut self, name: &syn::Path, tokens: &TokenBuffer) {
        let is_macro_argument = !VALUE_MACROS.contains(&last_name(&path_text(name)));
        for path in paths_in_tokens(tokens.begin()) {
            self.mentions.push(Mention { path, usage: self.usage, is_macro_argument });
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
            self.imports.push(import);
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
