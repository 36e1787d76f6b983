//! The root module, which declares the others.

use counterpart_model::rpc::Contract;

use super::folder::{has_only_strict_services, included_sheet, path, print_feature_gate, sheet};
use super::strict::ServiceFolder;
use super::{Input, descriptors, redacted, service};
use crate::options::{File, Layout};
use crate::package::version::runtime_check;
use crate::print::{Sheet, template};

/// A module's name, and the feature that it requires.
type Module<'a> = (&'a str, Option<&'a str>);

/// Returns `lib.rs` or `mod.rs`, plus a `mod.rs` for each strict service with its own directory.
pub(super) fn root_files(input: Input<'_>) -> Vec<File> {
    let contract = input.contract;
    let mut modules = shared_modules(input);
    let mut files = Vec::new();
    for service in &contract.strict_services {
        let folder = ServiceFolder::new(contract, service);
        if folder.is_root() {
            modules.extend(folder.modules(input));
        } else {
            modules.push((&service.snake, None));
            files.push(service_root(input, &folder));
        }
    }
    modules.extend(contract.services.iter().map(|service| (service.name.rust.as_str(), None)));
    modules.sort_unstable();
    let mut sheet = root_sheet(input);
    print_modules(input, &modules, &mut sheet);
    print_exports(input, &mut sheet);
    files.extend(service::documented_error_file(input, &mut sheet));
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
        return included_sheet(input);
    }
    let has_version = has_only_strict_services(contract) || contract.version_span.is_some();
    let version =
        if has_version { format!(", version {}", contract.version.text) } else { String::new() };
    sheet(input, &format!("Generated code for the `{}` contract{version}.", contract.name.wire))
}

fn print_exports(input: Input<'_>, sheet: &mut Sheet) {
    if !has_only_strict_services(input.contract) {
        let docs = "The compiled protos, for server reflection.";
        print_export(input, docs, "self::descriptors::FILE_DESCRIPTOR_SET", sheet);
        if descriptors::serves_rest(input) {
            let docs = "The services' REST routes, for use with `grpc::rest::server`.";
            print_export(input, docs, "self::descriptors::REST_BINDINGS", sheet);
        }
        if descriptors::lists_services(input) {
            let docs = "The contract's services, for testing that a server has all of them.";
            print_export(input, docs, "self::descriptors::SERVICE_CONSTRUCTORS", sheet);
        }
        let docs = "Common imports for handlers and client code.";
        print_export(input, docs, "counterpart_grpc::standard as grpc", sheet);
    }

    let docs = "The runtime crate, re-exported for use in handlers and client code.";
    print_export(input, docs, "counterpart_grpc", sheet);
}

fn print_export(input: Input<'_>, docs: &str, path: &str, sheet: &mut Sheet) {
    sheet.blank();
    template!(
        sheet,
        "
        /// {docs}
        {allow_unused}
        pub use {path};
        ",
        allow_unused => print_allow_unused(input, "unreachable_pub, unused_imports", sheet),
    );
}

/// Prints an `#[allow]` in build script output, which may be included in a private module.
fn print_allow_unused(input: Input<'_>, lints: &str, sheet: &mut Sheet) {
    if !is_crate(input) {
        sheet.line(format!("#[allow({lints}, reason = \"some items may be unused\")]"));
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
        ("descriptors", true),
        ("problem", !contract.errors.is_empty()),
        ("redacted", !redacted::messages_with_secrets(contract).is_empty()),
        ("transport", !contract.strict_services.is_empty()),
        ("types", true),
        ("validation", !contract.rules.messages.is_empty()),
        ("version", input.options.evolution.is_some()),
    ];
    modules.into_iter().filter(|(_, is_there)| *is_there).map(|(name, _)| (name, None)).collect()
}

fn print_modules(input: Input<'_>, modules: &[Module<'_>], sheet: &mut Sheet) {
    for (name, feature) in modules {
        if let Some(feature) = feature {
            print_feature_gate(input, feature, sheet);
        }
        print_allowed_lints(input.contract, name, sheet);
        print_allow_unused(
            input,
            "dead_code, missing_docs, unreachable_pub, unused_imports",
            sheet,
        );
        let visibility = if matches!(*name, "descriptors" | "redacted") { "" } else { "pub " };
        sheet.line(format!("{visibility}mod {name};"));
    }
}

/// Prints an `#[allow]` for lints that the contract's names, prost or tonic can trigger in
/// `module`.
fn print_allowed_lints(contract: &Contract, module: &str, sheet: &mut Sheet) {
    let standard = contract.services.iter().find(|service| service.name.rust == module);
    // A service at the crate's root has no directory, so every module belongs to it.
    let strict = contract
        .strict_services
        .iter()
        .find(|service| service.snake == module || ServiceFolder::new(contract, service).is_root());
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
        _ if module == "client"
            || contract.strict_services.iter().any(|one| one.snake == module) =>
        {
            ("clippy::result_large_err", "errors come from the contract")
        }
        _ => return,
    };

    template!(
        sheet,
        r#"
        #[allow(
            {lints},
            reason = "{reason}"
        )]
        "#
    );
}
