//! Warns about gRPC services and REST routes that have handlers but aren't served.
//!
//! The compiler can't catch these, since a server is free to serve only part of a contract. We only
//! see syntax, so the checks err on the side of silence: `implemented` finds what is certainly
//! implemented, and `references` finds whatever might be registered.
//!
//! Nothing is fixed automatically, because a service added that way would have no authenticator.

mod implemented;
mod references;

use std::collections::BTreeMap;
use std::path::Path;

use counterpart_build::Generation;
use counterpart_build::config::FILE;
use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::rpc::{Contract, Method};
use syn::{Expr, Item};

use self::implemented::{Implementor, implementors};
pub(super) use self::references::HandwrittenCode;
use self::references::{References, Usage};
use super::missing::shown;
use super::sources::{Package, Survey, Surveys};
use crate::arguments::Format;
use crate::diagnostics::print_diagnostics;
use crate::project::{library_name, own_and_shared_dependencies};
use crate::service::has_explicit_route;
use crate::target::Target;

/// Prints the warnings. They aren't added to the generation, so they can't affect an exit code.
pub(crate) fn warn_of_unserved(
    target: &Target,
    generation: &Generation,
    surveys: &mut Surveys,
    format: Format,
) {
    let services = Service::all(generation);
    if services.is_empty() {
        return;
    }
    let Some((survey, packages)) = surveys.dependents(&target.folder) else { return };
    let implementors = implementors(survey, &packages, &services);
    if implementors.is_empty() {
        return;
    }

    let mut warnings = Vec::new();
    let mut lists = BTreeMap::new();
    if let Some(references) = References::find(survey, &packages, &services) {
        for service in &services {
            // The file that registers the service, or that should. It may have a `SERVICES` list.
            let mut file = references.registration(service);
            if file.is_none()
                && let Some(implementor) = find_unregistered(service, &implementors, &references)
                && !target.config.accepts(codes::proto::UNSERVED_SERVICE)
            {
                let mut files = services.iter().filter_map(|other| references.registration(other));
                file = files.find(|file| file.starts_with(&implementor.package.folder));
                warnings.push(unserved_service(implementor, file));
            }
            if let Some(file) = file
                && let Some(list) = lists.entry(file).or_insert_with(|| ServiceList::read(file))
            {
                warnings.extend(unlisted_service(service, &services, list));
            }
        }
    }
    let routes = implementors.iter().find_map(unserved_routes);
    warnings.extend(routes.filter(|_| !may_serve_rest(survey, &packages)));

    let mut diagnostics = Diagnostics::default();
    for warning in warnings.into_iter().filter(|warning| !target.config.accepts(warning.code)) {
        let note =
            format!("if this is intended, add {:?} to `accept` in `{FILE}`", warning.code.id);
        diagnostics.push(warning.note(note));
    }
    print_diagnostics(&diagnostics, &generation.product().sources, &str::to_owned, format);
}

/// A gRPC service and the names of its items in the generated crate.
struct Service<'c> {
    /// The fully qualified proto name: `shop.v1.Shop`.
    name: &'c str,
    span: Span,
    /// The path of the module that exports `traits` and `constructor`.
    module: String,
    traits: Vec<&'c str>,
    constructor: &'c str,
    /// `None` for a strict service, which has neither REST routes nor status masking.
    standard_methods: Option<&'c [Method]>,
}

impl<'c> Service<'c> {
    fn all(generation: &'c Generation) -> Vec<Self> {
        let modules = &generation.outline().modules;
        let has_server = modules.values().any(|module| !module.traits.is_empty());
        let Some(Contract { services, strict_services, .. }) =
            generation.grpc_contract().filter(|_| has_server)
        else {
            return Vec::new();
        };

        let standard = services.iter().map(|service| Self {
            name: &service.name.wire,
            span: service.origin.span,
            module: service.name.rust.clone(),
            traits: vec!["Handlers", "PartialHandlers"],
            constructor: "service",
            standard_methods: Some(&service.methods),
        });
        let strict = strict_services.iter().map(|service| Self {
            name: &service.name.wire,
            span: service.origin.span,
            module: if modules.contains_key("server") {
                "server".to_owned()
            } else {
                format!("{}::server", service.snake)
            },
            traits: vec![&service.name.rust],
            constructor: &service.snake,
            standard_methods: None,
        });
        standard.chain(strict).collect()
    }
}

/// Returns a type that implements the service, if nothing registers that service.
fn find_unregistered<'a>(
    service: &Service<'_>,
    implementors: &'a [Implementor<'a>],
    references: &References<'_>,
) -> Option<&'a Implementor<'a>> {
    let serves_another = |own: &Implementor<'_>| {
        let mut siblings = implementors.iter().filter(|other| other.is_same_type(own));
        siblings.any(|other| references.registration(other.service).is_some())
    };
    let mut candidates = implementors.iter().filter(|found| found.service.name == service.name);
    match references.usage(service) {
        Some(Usage::Production) => None,
        // A type that only tests use may be a mock, or be served from another workspace.
        Some(Usage::Test) => candidates.find(|found| serves_another(found)),
        None => candidates.next(),
    }
}

/// Reports an unregistered service. `file` is where the package registers its other services.
fn unserved_service(implementor: &Implementor<'_>, file: Option<&Path>) -> Diagnostic {
    let service = implementor.service;
    let Service { name, module, constructor, .. } = service;
    let api = &implementor.package.api;
    let place = file.map_or_default(|file| format!(" in `{}`", shown(file)));

    let message = format!("`{name}` has handlers, but isn't added to a server");
    let warning = Diagnostic::warning(codes::proto::UNSERVED_SERVICE, message)
        .at(service.span, "calls to this service fail with `UNIMPLEMENTED`")
        .note(format!("the handlers are in `{}`", shown(implementor.file)));
    warning.help(format!(
        "add this line where you register your services{place}:\n    \
         .add_service({api}::{module}::{constructor}(app.clone()))\n\
         services don't share authenticators, so give this one its own unless it's public"
    ))
}

/// A file with a handwritten `SERVICES` list for health checks and reflection.
struct ServiceList<'f> {
    file: &'f Path,
    text: String,
    entries: Vec<String>,
}

impl<'f> ServiceList<'f> {
    fn read(file: &'f Path) -> Option<Self> {
        let text = std::fs::read_to_string(file).ok()?;
        Some(Self { file, entries: listed_services(&text)?, text })
    }
}

/// Reports a service that's missing from `SERVICES`.
fn unlisted_service(
    service: &Service<'_>,
    services: &[Service<'_>],
    list: &ServiceList<'_>,
) -> Option<Diagnostic> {
    let ServiceList { file, text, entries } = list;
    let name = service.name;
    let literal = format!("{name:?}");
    if text.contains(&literal) {
        return None;
    }

    let mut help = format!("add `{literal}` to `SERVICES` in `{}`", shown(file));
    for stale in entries.iter().filter(|name| services.iter().all(|own| own.name != *name)) {
        help += &format!("\nremove `{stale:?}`, unless it comes from another contract");
    }
    let message = format!("`{name}` is missing from health checks and reflection");
    let warning = Diagnostic::warning(codes::proto::UNLISTED_SERVICE, message);
    Some(warning.at(service.span, "not listed in `SERVICES`").help(help))
}

/// Returns the entries of a scaffolded `SERVICES` list, if they're all still string literals.
fn listed_services(text: &str) -> Option<Vec<String>> {
    if !text.contains("with_service_name") {
        return None;
    }
    let value = syn::parse_file(text).ok()?.items.into_iter().find_map(|item| match item {
        Item::Const(item) if item.ident == "SERVICES" => Some(*item.expr),
        _ => None,
    })?;
    let Expr::Reference(reference) = value else { return None };
    let Expr::Array(array) = *reference.expr else { return None };
    let name = |entry: &Expr| match entry {
        Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(name), .. }) => Some(name.value()),
        _ => None,
    };
    array.elems.iter().map(name).collect()
}

/// Returns true if a manifest can enable the `rest` feature, or the code already uses the routes.
fn may_serve_rest(survey: &Survey, packages: &[Package]) -> bool {
    let is_api = |key: &str| packages.iter().any(|package| package.api == library_name(key));
    let enables_rest = |manifest: &toml::Table| {
        own_and_shared_dependencies(manifest)
            .any(|(key, entry)| is_api(key) && strings(entry.get("features")).contains(&"rest"))
    };
    let forwards_rest = |manifest: &toml::Table| {
        let features = manifest.get("features").and_then(toml::Value::as_table);
        let enabled = features.into_iter().flatten().flat_map(|(_, list)| strings(Some(list)));
        let mut keys = enabled.filter_map(|feature| feature.strip_suffix("/rest"));
        keys.any(|key| is_api(key.trim_end_matches('?')))
    };

    let mut files = packages.iter().flat_map(|package| &package.files);
    files.any(|(_, text)| text.contains("REST_BINDINGS"))
        || survey.manifests.values().any(|own| enables_rest(own) || forwards_rest(own))
}

/// Reports a service's first explicit route, given that REST is off.
fn unserved_routes(implementor: &Implementor<'_>) -> Option<Diagnostic> {
    let Implementor { service, package, .. } = implementor;
    let mut methods = service.standard_methods?.iter();
    let method = methods.find(|method| has_explicit_route(service.name, method))?;

    let (key, entry) = &package.dependency;
    let mut features = strings(entry.get("features"));
    features.push("rest");
    let mut entry = entry.clone();
    entry.as_table_mut()?.insert("features".to_owned(), features.into());

    let api = &package.api;
    let message = format!("REST routes aren't served, because `{key}`'s `rest` feature is off");
    let warning = Diagnostic::warning(codes::proto::UNSERVED_ROUTES, message)
        .at(method.origin.span, "this method has a `google.api.http` route");
    Some(warning.help(format!(
        "change the dependency in `{}` to:\n    {key} = {entry}\n\
         then replace `grpc::server()` with:\n    grpc::rest::server({api}::REST_BINDINGS)",
        shown(&package.folder.join("Cargo.toml"))
    )))
}

fn strings(array: Option<&toml::Value>) -> Vec<&str> {
    let entries = array.and_then(toml::Value::as_array).into_iter().flatten();
    entries.filter_map(toml::Value::as_str).collect()
}
