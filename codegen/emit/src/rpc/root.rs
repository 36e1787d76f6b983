//! The root module, which declares the others.

use counterpart_model::interface::Difference;
use counterpart_model::rpc::Service;

use super::folder::{ServiceFolder, feature_gate, is_compact, path, sheet};
use super::{Input, descriptors, redacted, standard};
use crate::interface::Interface;
use crate::options::{File, Layout};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::version::runtime_check;

/// The name of a module, and the feature that it needs.
type Module<'a> = (&'a str, Option<&'a str>);

/// `lib.rs` or `mod.rs`, and a `mod.rs` for each strict service that has a folder.
pub(super) fn root_files(input: Input<'_>, interface: Interface) -> Vec<File> {
    let contract = input.contract;
    let mut modules = shared_modules(input);
    let mut files = Vec::new();
    for service in &contract.services {
        let folder = ServiceFolder::new(contract, service);
        if folder.is_root() {
            modules.extend(folder.modules(input));
        } else {
            modules.push((&service.snake, None));
            files.push(service_root(input, &folder));
        }
    }
    modules.extend(
        contract.standard_services.iter().map(|service| (service.name.rust.as_str(), None)),
    );
    modules.sort_unstable();
    let mut sheet = root_sheet(input);
    print_modules(input, &modules, &mut sheet);
    print_exports(input, interface, &mut sheet);
    files.extend(standard::documented_error_file(input, interface, &mut sheet));
    super::json::print_include(input, &mut sheet);
    sheet.blank();
    sheet.line(runtime_check("counterpart-grpc", input.options));
    let name = if is_crate(input) { "lib.rs" } else { "mod.rs" };
    files.push(File { path: path(input, name), text: sheet.finish() });
    files
}

fn is_crate(input: Input<'_>) -> bool {
    matches!(input.options.layout, Layout::Crate(_))
}

fn root_sheet(input: Input<'_>) -> Sheet {
    let contract = input.contract;
    if !is_crate(input) {
        // An included file can have neither documentation nor attributes of its own.
        let mut sheet = Sheet::default();
        sheet.line(format!("// {}", input.options.header()));
        sheet.blank();
        return sheet;
    }
    let has_version = is_compact(contract) || contract.version_span.is_some();
    let version =
        if has_version { format!(", version {}", contract.version.text) } else { String::new() };
    sheet(input, &format!("Generated code for the `{}` contract{version}.", contract.name.wire))
}

fn print_exports(input: Input<'_>, interface: Interface, sheet: &mut Sheet) {
    let mut export = |docs: &str, path: &str| {
        sheet.blank();
        sheet.docs(&Paragraphs::sentence(docs));
        if !is_crate(input) {
            sheet.line(
                "#[allow(unreachable_pub, unused_imports, reason = \"some items may be unused\")]",
            );
        }
        sheet.line(format!("pub use {path};"));
    };
    if !is_compact(input.contract) {
        export(
            "The compiled protos, for server reflection.",
            "self::descriptors::FILE_DESCRIPTOR_SET",
        );
        if descriptors::serves_rest(input) {
            export(
                "The services' REST routes, for use with `grpc::rest::server`.",
                "self::descriptors::REST_BINDINGS",
            );
        }
        if descriptors::lists_services(input) {
            export(
                "The contract's services, for testing that a server has all of them.",
                "self::descriptors::SERVICE_CONSTRUCTORS",
            );
        }
        export(
            "Common imports for handlers and client code.",
            "counterpart_grpc::standard as grpc",
        );
    }
    export(
        "The runtime crate, re-exported for use in handlers and client code.",
        "counterpart_grpc",
    );
    if !interface.has(Difference::GrpcRuntime) {
        sheet.line("#[doc(hidden)]");
        sheet.line("pub mod counterpart { pub use counterpart_grpc::legacy as rpc; }");
    }
}

fn service_root(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, &format!("The `{}` service.", folder.service.name.wire));
    print_modules(input, &folder.modules(input), &mut sheet);
    folder.file(input, "mod.rs", sheet)
}

fn shared_modules(input: Input<'_>) -> Vec<Module<'_>> {
    let contract = input.contract;
    let modules = [
        ("descriptors", !is_compact(contract)),
        ("problem", !contract.errors.is_empty()),
        ("redacted", !redacted::messages_with_secrets(contract).is_empty()),
        ("transport", !contract.services.is_empty()),
        ("types", true),
        ("validation", !contract.rules.messages.is_empty()),
        ("version", input.options.evolution.is_some()),
    ];
    modules.into_iter().filter(|(_, is_there)| *is_there).map(|(name, _)| (name, None)).collect()
}

fn print_modules(input: Input<'_>, modules: &[Module<'_>], sheet: &mut Sheet) {
    for (name, feature) in modules {
        if let Some(feature) = feature {
            feature_gate(input, feature, sheet);
        }
        print_allowed_lints(input, name, sheet);
        let is_private = matches!(*name, "descriptors" | "redacted");
        sheet.line(format!("{}mod {name};", if is_private { "" } else { "pub " }));
    }
}

/// Allows the lints that depend on names in the contract, or that the code of prost and tonic does
/// not pass.
fn print_allowed_lints(input: Input<'_>, module: &str, sheet: &mut Sheet) {
    let contract = input.contract;
    let standard = contract.standard_services.iter().find(|service| service.name.rust == module);
    let owns_module = |service: &&Service| {
        service.snake == module || ServiceFolder::new(contract, service).is_root()
    };
    let strict = contract.services.iter().find(owns_module);
    let has_no_methods = standard.is_some_and(|one| one.methods.is_empty())
        || strict.is_some_and(|one| one.methods.is_empty());
    let (lints, reason) = match module {
        "types" => (
            "clippy::all, clippy::pedantic, deprecated, missing_docs, non_camel_case_types",
            "generated by prost",
        ),
        "transport" => (
            "clippy::all, clippy::pedantic, missing_docs, nonstandard_style, unused, \
             unused_qualifications",
            "generated by tonic",
        ),
        "validation" => {
            ("clippy::all, clippy::pedantic, deprecated", "rules come from the contract")
        }
        "redacted" => ("deprecated", "deprecated fields are printed too"),
        _ if has_no_methods => ("clippy::all, unused", "the service has no methods"),
        _ if standard.is_some() => {
            ("clippy::all, clippy::pedantic", "names come from the contract")
        }
        _ => ("", ""),
    };
    if !lints.is_empty() {
        sheet.open("#[allow(");
        sheet.line(format!("{lints},"));
        sheet.line(format!("reason = \"{reason}\""));
        sheet.close(")]");
    }
    if !is_crate(input) {
        sheet.line(
            "#[allow(dead_code, missing_docs, unreachable_pub, unused_imports, \
             reason = \"some items may be unused\")]",
        );
    }
}
