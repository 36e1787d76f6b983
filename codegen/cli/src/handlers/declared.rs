//! The traits of a generated crate that its user implements.

use counterpart_build::write::File;
use counterpart_build::{Generation, Language, module_names};
use counterpart_emit::identifier;
use syn::{Item, ItemTrait, Meta, TraitItem, TraitItemFn};

use super::scope::{Import, declared_names, joined};

/// The types of Rust's prelude that signatures have, with their modules.
const STANDARD: [(&str, &str); 5] = [
    ("Box", "std::boxed"),
    ("Option", "std::option"),
    ("Result", "std::result"),
    ("String", "std::string"),
    ("Vec", "std::vec"),
];

/// A generated crate, as a package that depends on it sees it.
pub(super) struct Api {
    /// Its name in Rust code.
    pub(super) name: String,
    pub(super) traits: Vec<Trait>,
    /// The names in its module `prelude`.
    pub(super) prelude: Vec<Import>,
    /// The type of the present version: `V1_0_0`.
    pub(super) version: String,
}

pub(super) struct Trait {
    pub(super) name: String,
    /// The module from which it is imported: `api::server`.
    pub(super) module: String,
    pub(super) place: Place,
    /// The methods without a default.
    pub(super) methods: Vec<TraitItemFn>,
    /// It asks for the version that the handlers were written for.
    pub(super) has_version: bool,
    /// The names that its file has, with the modules from which the user can import them.
    origins: Vec<Import>,
}

/// The file of the generated crate that declares a trait.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Place {
    /// The only service, the authenticator and the audit.
    Server,
    /// One of several services, with the name of its file.
    Service(String),
    Gate,
    /// A service of gRPC, with the name of its folder.
    Grpc(String),
}

impl Api {
    pub(super) fn new(generation: &Generation, name: &str) -> Self {
        let files = &generation.product().files;
        let prelude = files.iter().find(|file| file.path == "src/prelude.rs");
        Self {
            name: name.to_owned(),
            traits: files
                .iter()
                .flat_map(|file| traits(file, name, generation.language()))
                .collect(),
            prelude: prelude.map(|file| imports(&items(file), file, name)).unwrap_or_default(),
            version: generation.version().map(|version| version.rust.clone()).unwrap_or_default(),
        }
    }
}

impl Trait {
    /// The item that a name in a signature refers to; `None` for keywords and primitive types.
    pub(super) fn origin(&self, name: &str) -> Option<Import> {
        let named = self.origins.iter().find(|import| import.alias == name).cloned();
        let standard = || {
            let (_, module) = STANDARD.iter().find(|(own, _)| *own == name)?;
            Some(Import::new(module, name))
        };
        let from_glob = || {
            let is_type = name.starts_with(char::is_uppercase) && name != "Self";
            let glob = self.origins.iter().find(|import| import.is_glob()).filter(|_| is_type)?;
            Some(Import::new(&glob.module, name))
        };
        named.or_else(standard).or_else(from_glob)
    }

    pub(super) fn path(&self) -> String {
        joined(&self.module, &self.name)
    }
}

fn traits(file: &File, api: &str, language: Language) -> Vec<Trait> {
    let modules = modules_of(file);
    let place = match modules.as_slice() {
        ["server"] => Place::Server,
        ["gate"] => Place::Gate,
        [service, "server"] if language == Language::Proto => Place::Grpc((*service).to_owned()),
        ["server", service] => Place::Service((*service).to_owned()),
        _ => return Vec::new(),
    };
    let module = joined(api, &identifier(modules.first().unwrap_or(&"")));

    let items = items(file);
    let mut origins = imports(&items, file, api);
    // The file's own submodules are private.
    origins.retain(|import| !(import.is_glob() && import.module == module));
    let own = declared_names(&items).into_iter().chain(types_in_macros(file));
    origins.extend(own.map(|name| Import::new(&module, &name)));

    let declared = items.iter().filter_map(|item| match item {
        Item::Trait(item) if matches!(item.vis, syn::Visibility::Public(_)) => Some(item),
        _ => None,
    });
    let traits = declared.map(|item| Trait {
        name: item.ident.to_string(),
        module: module.clone(),
        place: place.clone(),
        methods: required_methods(item),
        has_version: item.items.iter().any(|item| matches!(item, TraitItem::Type(_))),
        origins: origins.clone(),
    });
    // A service of gRPC needs an implementation even if it has no methods.
    let is_grpc_service =
        |found: &Trait| matches!(found.place, Place::Grpc(_)) && found.name == "Handlers";
    traits.filter(|found| !found.methods.is_empty() || is_grpc_service(found)).collect()
}

/// The structs and enums of a file, including those that it passes to a macro of the runtime.
fn types_in_macros(file: &File) -> impl Iterator<Item = String> {
    file.text.lines().filter_map(|line| {
        let line = line.trim_start();
        let rest = line.strip_prefix("pub struct ").or_else(|| line.strip_prefix("pub enum "))?;
        rest.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
            .next()
            .map(str::to_owned)
    })
}

fn required_methods(item: &ItemTrait) -> Vec<TraitItemFn> {
    // Generated code implements the hidden methods itself. Documentation is `#[doc = "..."]`.
    let is_hidden = |attribute: &syn::Attribute| {
        attribute.path().is_ident("doc") && matches!(attribute.meta, Meta::List(_))
    };
    let methods = item.items.iter().filter_map(|item| match item {
        TraitItem::Fn(method) if method.default.is_none() => Some(method),
        _ => None,
    });
    methods.filter(|method| !method.attrs.iter().any(is_hidden)).cloned().collect()
}

/// The imports of a generated file, with the paths that they have for the user.
fn imports(items: &[Item], file: &File, api: &str) -> Vec<Import> {
    let public = |import: Import| {
        let mut inside = modules_of(file);
        let mut names = import.module.split("::").peekable();
        match names.peek().copied().unwrap_or_default() {
            "crate" => inside.clear(),
            "self" | "super" => {}
            "counterpart" | "counterpart_grpc" => {
                return Some(Import { module: joined(api, &import.module), ..import });
            }
            _ => return None,
        }
        for name in names {
            match name {
                "crate" | "self" => {}
                "super" => drop(inside.pop()),
                name => inside.push(name),
            }
        }
        // Each module at the top exports all that is below it.
        let module = joined(api, &identifier(inside.first().unwrap_or(&"")));
        Some(Import { module, ..import })
    };
    Import::all_in(items).into_iter().filter_map(public).collect()
}

/// `["server", "pets"]` for `src/server/pets.rs`.
fn modules_of(file: &File) -> Vec<&str> {
    let path = file.path.strip_prefix("src/").and_then(|path| path.strip_suffix(".rs"));
    path.map(module_names).unwrap_or_default()
}

fn items(file: &File) -> Vec<Item> {
    syn::parse_file(&file.text).expect("generated code is valid Rust").items
}
