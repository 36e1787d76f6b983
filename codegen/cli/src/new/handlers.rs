//! Handlers to fill in: an implementation of each trait that a generated crate declares.
//!
//! They are made from the generated Rust instead of the contract, so that they always fit it.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_build::write::File;
use counterpart_model::rpc::StandardService;
use syn::visit::Visit;
use syn::{
    AngleBracketedGenericArguments, Field, FnArg, GenericArgument, Item, ItemImpl, ItemTrait, Meta,
    Pat, Path, PathArguments, ReturnType, TraitItem, TraitItemFn, Type, TypeParamBound, UseTree,
    parse_quote,
};

/// `src/handlers.rs`, and a file for each service if the generated crate has one too.
pub(super) fn handler_files(generated: &[File], api: &str) -> Vec<File> {
    let mut files: Vec<File> =
        generated.iter().filter_map(|file| handler_file(file, api)).collect();
    files.sort_by(|one, other| one.path.cmp(&other.path));
    let services = files
        .iter()
        .filter_map(|file| file.path.strip_prefix("src/handlers/")?.strip_suffix(".rs"));
    let services =
        services.fold(String::new(), |list, service| list + &format!("mod {service};\n"));
    match files.iter_mut().find(|file| file.path == "src/handlers.rs") {
        Some(root) => root.text = root.text.replacen("\n\n", &format!("\n\n{services}\n"), 1),
        None => files.push(File {
            path: "src/handlers.rs".to_owned(),
            text: format!("//! Handlers of the operations.\n\n{services}"),
        }),
    }
    files
}

/// `src/handlers.rs`, and a file for each service of gRPC.
pub(super) fn grpc_handler_files(
    services: &[&StandardService],
    generated: &[File],
    api: &str,
) -> Vec<File> {
    let modules = services
        .iter()
        .fold(String::new(), |list, service| list + &format!("mod {};\n", service.name.rust));
    let root = File {
        path: "src/handlers.rs".to_owned(),
        text: format!("//! Handlers of the methods.\n\n{modules}"),
    };
    services
        .iter()
        .map(|service| grpc_handler_file(service, generated, api))
        .chain([root])
        .collect()
}

fn grpc_handler_file(service: &StandardService, generated: &[File], api: &str) -> File {
    let module = &service.name.rust;
    let stem = module.trim_start_matches("r#");
    let server = generated.iter().find(|file| file.path == format!("src/{stem}/server.rs"));
    let items = syn::parse_file(&server.expect("each service has a server").text)
        .expect("it is valid Rust")
        .items;
    let declared = items.iter().filter_map(|item| match item {
        Item::Trait(item) if item.ident == "Handlers" => Some(&item.items),
        _ => None,
    });
    let methods = declared.flatten().filter_map(|item| match item {
        TraitItem::Fn(method) => {
            Some(handler(method, &parse_quote!(Err(grpc::Failure::Unimplemented))))
        }
        _ => None,
    });
    let handlers = [parse_quote!(impl Handlers for App { #(#methods)* })];
    let used = FirstNames::of(&handlers).0;
    let errors = service.methods.iter().map(|method| method.error_type.clone());
    let shared: BTreeSet<String> = ["grpc", "types"]
        .map(str::to_owned)
        .into_iter()
        .filter(|name| used.contains(name))
        .collect();
    let mut imports =
        import(&format!("{api}::{module}"), &errors.chain(["Handlers".to_owned()]).collect());
    if !shared.is_empty() {
        imports += &import(api, &shared);
    }
    let text = format!(
        "//! Handlers of the service `{}`.\n\n{imports}\nuse crate::App;\n\n{}",
        service.name.wire,
        code(&handlers)
    );
    File { path: format!("src/handlers/{stem}.rs"), text }
}

/// An expression for the router of the generated crate, in which `self` handles everything.
pub(super) fn router(generated: &[File], api: &str) -> Option<String> {
    let server = generated.iter().find(|file| file.path == "src/server.rs")?;
    let items = syn::parse_file(&server.text).expect("generated code is valid Rust").items;
    let router = items.iter().find_map(|item| match item {
        Item::Struct(item) if item.ident.to_string().ends_with("Router") => Some(item),
        _ => None,
    })?;
    let keys = format!("{api}::counterpart::server::CursorKeys");
    let cursor_keys = format!(
        "{{
            // Load these keys from a secret store, so that cursors outlive the process.
            let keys = {keys}::generate(\"first\").and_then(|keys| {keys}::parse(&keys));
            keys.expect(\"the system provides random bytes\")
        }}"
    );
    let is_handler = |field: &&Field| match &field.ty {
        Type::Path(ty) => {
            router.generics.type_params().any(|parameter| ty.path.is_ident(&parameter.ident))
        }
        _ => false,
    };
    let path = format!("{api}::server::{}", router.ident);
    if router.fields.iter().filter(is_handler).count() > 1 {
        let has_cursors = !router.fields.iter().all(|field| is_handler(&field));
        let cursor_keys = if has_cursors { format!(", {cursor_keys}") } else { String::new() };
        return Some(format!("{path}::shared(self{cursor_keys})"));
    }
    let fields = router.fields.iter().filter_map(|field| {
        Some(format!(
            "{}: {}",
            field.ident.as_ref()?,
            if is_handler(&field) { "self" } else { &cursor_keys }
        ))
    });
    Some(format!("{path} {{ {} }}", fields.collect::<Vec<_>>().join(", ")))
}

/// Implements the traits of a generated file; `None` if it has none.
fn handler_file(generated: &File, api: &str) -> Option<File> {
    let module = generated.path.strip_prefix("src/")?.strip_suffix(".rs")?;
    let (root, service) = module.split_once('/').unwrap_or((module, ""));
    let (path, subject) = match (root, service) {
        ("server", "") => ("src/handlers.rs".to_owned(), "Handlers of the operations.".to_owned()),
        ("server", service) => {
            (format!("src/handlers/{service}.rs"), format!("Handlers of the service `{service}`."))
        }
        ("gate", _) => ("src/handlers/gate.rs".to_owned(), "Checks of permissions.".to_owned()),
        _ => return None,
    };
    let items = syn::parse_file(&generated.text).expect("generated code is valid Rust").items;
    let traits = items
        .iter()
        .filter_map(|item| if let Item::Trait(item) = item { Some(item) } else { None });
    let handlers =
        traits.map(|item| implementation(root, item)).filter(|handlers| !handlers.items.is_empty());
    let handlers: Vec<Item> = handlers.map(Item::Impl).collect();
    if handlers.is_empty() {
        return None;
    }
    let used = FirstNames::of(&handlers);
    let mut imports = imports(&items, &used, api);
    let is_declared = |name: &&String| {
        ["struct", "enum"]
            .iter()
            .any(|keyword| generated.text.contains(&format!("pub {keyword} {name} ")))
    };
    let declared: BTreeSet<String> = used.0.iter().filter(is_declared).cloned().collect();
    if !declared.is_empty() {
        imports.entry(format!("{api}::{root}")).or_default().extend(declared);
    }
    imports.entry(api.to_owned()).or_default().insert(root.to_owned());
    imports.entry("crate".to_owned()).or_default().insert("App".to_owned());
    let imports: String = imports.iter().map(|(path, names)| import(path, names)).collect();
    Some(File { path, text: format!("//! {subject}\n\n{imports}\n{}", code(&handlers)) })
}

/// The items as text, with a blank line between functions.
fn code(items: &[Item]) -> String {
    let code = prettyplease::unparse(&parse_quote!(#(#items)*));
    code.replace("\n    }\n    ", "\n    }\n\n    ").replace("\n}\nimpl", "\n}\n\nimpl")
}

fn implementation(module: &str, item: &ItemTrait) -> ItemImpl {
    let path: Path = syn::parse_str(&format!("{module}::{}", item.ident)).expect("both are names");
    let methods = item.items.iter().filter_map(|item| match item {
        TraitItem::Fn(method) if method.default.is_none() && !is_hidden(method) => {
            Some(handler(method, &parse_quote!(todo!())))
        }
        _ => None,
    });
    parse_quote!(impl #path for App { #(#methods)* })
}

/// The imports of a generated file that its handlers need too, by module.
fn imports(generated: &[Item], used: &FirstNames, api: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut found = BTreeMap::new();
    for item in generated {
        if let Item::Use(item) = item {
            collect(&item.tree, String::new(), &mut found);
        }
    }
    let mut imports: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (path, names) in found {
        let path = match path.split_once("::").unwrap_or((&path, "")) {
            ("crate", "") => api.to_owned(),
            ("crate", module) => format!("{api}::{module}"),
            ("self", _) => continue,
            ("counterpart", module) => format!("{api}::counterpart::{module}"),
            _ => path,
        };
        let names = names.into_iter().filter(|name| name == "*" || used.0.contains(name));
        imports.entry(path).or_default().extend(names);
    }
    imports.retain(|_, names| !names.is_empty());
    imports
}

/// Whether generated code implements the method itself.
fn is_hidden(method: &TraitItemFn) -> bool {
    // documentation is `#[doc = "..."]`
    method.attrs.iter().any(|attribute| {
        attribute.path().is_ident("doc") && matches!(attribute.meta, Meta::List(_))
    })
}

/// The method of an implementation. It is an `async fn` where the trait returns a future.
fn handler(method: &TraitItemFn, body: &syn::Expr) -> syn::ImplItem {
    let mut signature = method.sig.clone();
    if let Some(output) = future_output(&signature.output) {
        signature.asyncness = Some(syn::token::Async::default());
        signature.output = parse_quote!(-> #output);
    }
    for input in &mut signature.inputs {
        if let FnArg::Typed(input) = input
            && let Pat::Ident(name) = &mut *input.pat
        {
            name.ident = quote::format_ident!("_{}", name.ident);
        }
    }
    let docs = &method.attrs;
    parse_quote! { #(#docs)* #signature { #body } }
}

/// `T` in `impl Future<Output = T> + Send`.
fn future_output(output: &ReturnType) -> Option<Type> {
    let ReturnType::Type(_, ty) = output else { return None };
    let Type::ImplTrait(ty) = &**ty else { return None };
    let TypeParamBound::Trait(bound) = ty.bounds.first()? else { return None };
    let PathArguments::AngleBracketed(AngleBracketedGenericArguments { args, .. }) =
        &bound.path.segments.last()?.arguments
    else {
        return None;
    };
    args.iter().find_map(|argument| {
        if let GenericArgument::AssocType(ty) = argument { Some(ty.ty.clone()) } else { None }
    })
}

/// The first name of each path.
#[derive(Default)]
struct FirstNames(BTreeSet<String>);

impl FirstNames {
    fn of(items: &[Item]) -> Self {
        let mut names = Self::default();
        items.iter().for_each(|item| names.visit_item(item));
        names
    }
}

impl<'ast> Visit<'ast> for FirstNames {
    fn visit_path(&mut self, path: &'ast Path) {
        self.0.extend(path.segments.first().map(|segment| segment.ident.to_string()));
        syn::visit::visit_path(self, path);
    }
}

/// Adds the names of an import to those of their module.
fn collect(tree: &UseTree, path: String, found: &mut BTreeMap<String, BTreeSet<String>>) {
    match tree {
        UseTree::Path(tree) => {
            let path = if path.is_empty() { path } else { path + "::" };
            collect(&tree.tree, format!("{path}{}", tree.ident), found);
        }
        UseTree::Name(name) => found.entry(path).or_default().extend([name.ident.to_string()]),
        UseTree::Glob(_) => found.entry(path).or_default().extend(["*".to_owned()]),
        UseTree::Group(group) => {
            group.items.iter().for_each(|tree| collect(tree, path.clone(), found));
        }
        UseTree::Rename(_) => {}
    }
}

fn import(path: &str, names: &BTreeSet<String>) -> String {
    let list = names.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
    if names.len() == 1 {
        format!("use {path}::{list};\n")
    } else {
        format!("use {path}::{{{list}}};\n")
    }
}
