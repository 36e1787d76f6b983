//! The names that a module has imported or declared, and how an item is written there.

use std::collections::BTreeSet;

use syn::{Item, UseTree};

/// One name of a `use`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Import {
    /// `api::server`; empty for a crate.
    pub(super) module: String,
    /// `*` for all names of the module.
    pub(super) name: String,
    /// The name in the importing module.
    pub(super) alias: String,
}

impl Import {
    pub(super) fn new(module: &str, name: &str) -> Self {
        Self { module: module.to_owned(), name: name.to_owned(), alias: name.to_owned() }
    }

    fn all_in(items: &[Item]) -> Vec<Self> {
        let mut found = Vec::new();
        for item in items {
            if let Item::Use(item) = item {
                found.extend(Self::all_of(item));
            }
        }
        found
    }

    pub(super) fn all_of(item: &syn::ItemUse) -> Vec<Self> {
        let mut found = Vec::new();
        collect(&item.tree, "", &mut found);
        found
    }

    pub(super) fn is_glob(&self) -> bool {
        self.name == "*"
    }

    pub(super) fn path(&self) -> String {
        joined(&self.module, &self.name)
    }
}

/// The names in one module of the user.
#[derive(Debug, Clone, Default)]
pub(super) struct Scope {
    imports: Vec<Import>,
    /// Its own types, traits and modules, which hide names from a glob, and crates.
    declared: BTreeSet<String>,
}

impl Scope {
    pub(super) fn new(imports: Vec<Import>, declared: BTreeSet<String>) -> Self {
        Self { imports, declared }
    }

    pub(super) fn of_module(items: &[Item]) -> Self {
        Self::new(Import::all_in(items), declared_names(items))
    }

    /// Adds what the prelude of a generated crate has, if the module imports all of it.
    pub(super) fn with_prelude(&self, api: &str, exports: &[Import]) -> Self {
        let mut scope = self.clone();
        let prelude = format!("{api}::prelude");
        for import in scope.imports.iter_mut().filter(|import| import.module == prelude) {
            let named = |export: &&Import| !export.is_glob() && export.alias == import.name;
            if let Some(export) = exports.iter().find(named) {
                *import = Import { alias: import.alias.clone(), ..export.clone() };
            }
        }
        if self.imports.contains(&Import::new(&prelude, "*")) {
            let visible =
                exports.iter().filter(|export| export.is_glob() || !self.has(&export.alias));
            scope.imports.extend(visible.cloned());
        }
        scope
    }

    /// The shortest way to name an item here.
    pub(super) fn spell(&self, module: &str, name: &str) -> String {
        let is_it = |import: &&Import| {
            import.module == module && import.name == name && import.alias != "_"
        };
        if let Some(import) = self.imports.iter().find(is_it) {
            return import.alias.clone();
        }
        let is_in_glob = module.starts_with("std::") || self.globs().any(|glob| glob == module);
        if is_in_glob && !self.has(name) {
            return name.to_owned();
        }

        match module.rsplit_once("::") {
            Some((outer, inner)) if outer != "std" => joined(&self.spell(outer, inner), name),
            _ => joined(&self.crate_path(module), name),
        }
    }

    /// A path that begins with a crate, even if the module has something else of that name.
    pub(super) fn crate_path(&self, path: &str) -> String {
        let root = path.split("::").next().unwrap_or(path);
        if self.has(root) { format!("::{path}") } else { path.to_owned() }
    }

    /// The full paths that a path in this module can stand for. Those from globs come first.
    pub(super) fn meanings(&self, path: &str) -> Vec<String> {
        let (first, rest) = path.split_once("::").unwrap_or((path, ""));
        let named = |import: &&Import| !import.is_glob() && import.alias == first;
        if let Some(import) = self.imports.iter().find(named) {
            return vec![joined(&import.path(), rest)];
        }
        if self.declared.contains(first) {
            return Vec::new();
        }
        self.globs().map(|glob| joined(glob, path)).chain([path.to_owned()]).collect()
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.declared.contains(name) || self.imports.iter().any(|import| import.alias == name)
    }

    fn globs(&self) -> impl Iterator<Item = &str> {
        self.imports.iter().filter(|import| import.is_glob()).map(|import| import.module.as_str())
    }
}

/// The types, traits and modules among these items.
fn declared_names(items: &[Item]) -> BTreeSet<String> {
    let names = items.iter().filter_map(|item| match item {
        Item::Enum(item) => Some(&item.ident),
        Item::Mod(item) => Some(&item.ident),
        Item::Struct(item) => Some(&item.ident),
        Item::Trait(item) => Some(&item.ident),
        Item::Type(item) => Some(&item.ident),
        _ => None,
    });
    names.map(ToString::to_string).collect()
}

/// Returns a path without its generic arguments or a leading `::`.
pub(super) fn path_text(path: &syn::Path) -> String {
    let names: Vec<String> = path.segments.iter().map(|name| name.ident.to_string()).collect();
    names.join("::")
}

/// Two parts of a path, either of which can be empty.
pub(super) fn joined(first: &str, second: &str) -> String {
    let separator = if first.is_empty() || second.is_empty() { "" } else { "::" };
    format!("{first}{separator}{second}")
}

fn collect(tree: &UseTree, module: &str, found: &mut Vec<Import>) {
    let named = |name: &syn::Ident| match module.rsplit_once("::").unwrap_or(("", module)) {
        (outer, inner) if name == "self" => Import::new(outer, inner),
        _ => Import::new(module, &name.to_string()),
    };
    match tree {
        UseTree::Path(tree) => collect(&tree.tree, &joined(module, &tree.ident.to_string()), found),
        UseTree::Name(tree) => found.push(named(&tree.ident)),
        UseTree::Rename(tree) => {
            found.push(Import { alias: tree.rename.to_string(), ..named(&tree.ident) });
        }
        UseTree::Glob(_) => found.push(Import::new(module, "*")),
        UseTree::Group(group) => group.items.iter().for_each(|tree| collect(tree, module, found)),
    }
}
