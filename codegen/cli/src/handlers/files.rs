//! The files of a new service that implement the traits of its generated crate.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_build::Generation;
use counterpart_build::write::File;
use counterpart_emit::identifier;
use counterpart_model::rpc;
use itertools::Itertools;

use super::declared::{Api, Place, Trait};
use super::scope::{Import, Scope};
use super::{patterns, stub};
use crate::service::Service;

/// The type of a new service that implements all traits.
pub(super) const APP: &str = "App";

/// `src/handlers.rs`, and a file for each service if the generated crate has one too.
pub(crate) fn new_files(generation: &Generation, service: &Service) -> Vec<File> {
    let api_folder = service.folder.join(&service.api_folder);
    let api = Api::new(generation, &service.library()).in_folders(&api_folder, &service.folder);
    layout(&api, "Request handlers.")
}

/// `src/handlers.rs`, and a file for each of these services of gRPC.
pub(crate) fn new_grpc_files(
    services: &[&rpc::Service],
    generation: &Generation,
    api: &str,
) -> Vec<File> {
    let mut api = Api::new(generation, api);
    let modules: Vec<String> =
        services.iter().map(|service| format!("{}::{}", api.name, service.name.rust)).collect();
    api.traits.retain(|declared| modules.contains(&declared.module));
    layout(&api, "RPC handlers.")
}

fn layout(api: &Api<'_>, subject: &str) -> Vec<File> {
    let mut files = Vec::new();
    let mut modules = BTreeSet::new();
    for declared in &api.traits {
        if let Some(stem) = file_stem(declared, &|stem| modules.contains(&identifier(stem))) {
            let text = own_file(api, declared);
            files.push(File { path: format!("src/handlers/{stem}.rs"), text });
            modules.insert(identifier(&stem));
        }
    }

    let list = modules.iter().fold(String::new(), |list, name| list + &format!("mod {name};\n"));
    let others = api.traits.iter().filter(|declared| declared.place == Place::Server);
    let code = module_code(api, &others.collect::<Vec<_>>(), modules);
    let parts = [format!("//! {subject}\n"), list, code];
    let parts: Vec<String> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    files.push(File { path: "src/handlers.rs".to_owned(), text: parts.join("\n") });
    files
}

/// The name of a file in `src/handlers` for this trait; `None` if it belongs in `src/handlers.rs`.
pub(super) fn file_stem(declared: &Trait, is_taken: &dyn Fn(&str) -> bool) -> Option<String> {
    let mut stem = match &declared.place {
        Place::Server => return None,
        Place::Gate => "gate".to_owned(),
        Place::Service { stem, .. } | Place::Grpc(stem) => stem.clone(),
    };
    // Clippy warns about `handlers::handlers`.
    while stem == "handlers" || is_taken(&stem) || counterpart_build::is_reserved_file_name(&stem) {
        stem = format!("{}_handlers", stem.trim_end_matches('_'));
    }
    Some(stem)
}

/// The text of the file that [`file_stem`] names.
pub(super) fn own_file(api: &Api<'_>, declared: &Trait) -> String {
    let subject = match &declared.place {
        Place::Service { field: name, .. } | Place::Grpc(name) => {
            format!("Handlers for the `{}` service.", name.trim_start_matches("r#"))
        }
        Place::Gate | Place::Server => "Permission checks.".to_owned(),
    };
    format!("//! {subject}\n\n{}", module_code(api, &[declared], BTreeSet::new()))
}

/// Imports and implementations for a module that declares these `modules`. It is empty if there is
/// no trait.
pub(super) fn module_code(api: &Api<'_>, traits: &[&Trait], modules: BTreeSet<String>) -> String {
    if traits.is_empty() {
        return String::new();
    }

    // A first pass finds the items that the code names.
    let mut used = BTreeSet::new();
    for declared in traits {
        stub::implementation(api, declared, APP, &mut |module, name| {
            used.insert(Import::new(module, name));
            name.to_owned()
        });
    }

    let mut declared = modules;
    declared.insert(APP.to_owned());
    let imports = choose_imports(api, &used, &declared);

    let scope = Scope::new(imports.clone(), declared).with_prelude(&api.name, &api.prelude);
    let spell = &mut |module: &str, name: &str| scope.spell(module, name);
    let mut code = traits.iter().map(|declared| stub::implementation(api, declared, APP, spell));
    let code = patterns::explained(&code.join("\n"), "");
    format!("{}\nuse crate::{APP};\n\n{code}", import_lines(&imports, &scope))
}

/// The prelude if it has one of the used items, and an import for each other whose name is free.
fn choose_imports(
    api: &Api<'_>,
    used: &BTreeSet<Import>,
    declared: &BTreeSet<String>,
) -> Vec<Import> {
    let scope = |imports: &[Import]| {
        Scope::new(imports.to_vec(), declared.clone()).with_prelude(&api.name, &api.prelude)
    };
    let is_short =
        |scope: &Scope, item: &Import| !scope.spell(&item.module, &item.name).contains("::");
    let used: Vec<&Import> = used.iter().filter(|item| !item.module.starts_with("std::")).collect();

    let mut imports = vec![Import::new(&format!("{}::prelude", api.name), "*")];
    if !used.iter().any(|item| is_short(&scope(&imports), item)) {
        imports.clear();
    }
    for item in used {
        let present = scope(&imports);
        if is_short(&present, item) || present.has(&item.name) || item.name == api.name {
            continue;
        }
        let is_operation = item.module == format!("{}::operations", api.name);
        imports.push(if is_operation { Import::new(&item.module, "*") } else { item.clone() });
    }
    imports
}

fn import_lines(imports: &[Import], scope: &Scope) -> String {
    let mut modules: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for import in imports {
        modules.entry(scope.crate_path(&import.module)).or_default().push(&import.name);
    }
    let line = |(module, names): (String, Vec<&str>)| match names.as_slice() {
        [name] => format!("use {module}::{name};\n"),
        names => format!("use {module}::{{{}}};\n", names.join(", ")),
    };
    modules.into_iter().map(line).collect()
}
