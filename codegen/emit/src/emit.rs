//! The files of a contract.

use counterpart_model::interface::Difference;
use counterpart_model::runtime::TargetRuntime;
use counterpart_model::{Contract, Node, Type};

use crate::arrange::{arrange_for, loose_objects, undeclared};
use crate::features::Features;
use crate::interface::Interface;
use crate::layout::{self, Modules};
use crate::options::{Enums, Evolution, File, Layout, Options, Settings, Sides};
use crate::outline::Outline;
use crate::own::{borrowed, shared};
use crate::print::docs::Paragraphs;
use crate::print::{Sheet, literal};
use crate::served::served;
use crate::types::Serde;
use crate::version::Versioned;
use crate::{
    client, deprecation, front_page, gate, manifest, operations, prelude, sdk, server, surface,
    taxonomy, types, version, webhooks,
};

/// In a program or a private module, the compiler reports public items that nothing uses.
const UNUSED_ALLOWANCE: &str =
    "#[allow(dead_code, unreachable_pub, unused_imports, reason = \"some items may be unused\")]";

/// Allows the clippy lints that judge the contract: an operation `from_file`, a schema `New`, a
/// maximum of `3.14159`. Users can't fix those in generated code. Lints that find bugs stay on.
const CLIPPY_ALLOWANCE: &str = "allow(clippy::approx_constant, clippy::complexity, clippy::perf, \
                                clippy::style, reason = \"depends on the contract\")";

/// Replaces [`CLIPPY_ALLOWANCE`] inside the user's crate, where allowing a group is an error (E0453)
/// if they `forbid` any lint in it.
const INCLUDED_CLIPPY_ALLOWANCE: &str =
    "#[cfg_attr(clippy, allow(warnings, reason = \"depends on the contract\"))]";

/// Private modules and what the root re-exports from them. A glob lets users keep their own item
/// with the same name next to an `include!`.
const REEXPORTS: [(&str, &str); 3] =
    [("documented_error", "*"), ("operation_selectors", "*"), ("taxonomy", "TAXONOMY")];

/// All generated files of a contract, sorted by path.
pub fn emit_with_settings(
    contract: &Contract,
    options: &Options,
    settings: &Settings,
) -> Vec<File> {
    emit_with_outline(contract, options, settings).0
}

/// Like [`emit_with_settings`], and also returns the traits in those files.
#[doc(hidden)]
pub fn emit_with_outline(
    contract: &Contract,
    options: &Options,
    settings: &Settings,
) -> (Vec<File>, Outline) {
    let interface = settings.interface;
    let options = &options.for_interface(interface);
    let contract = &arranged(contract, settings, options.sides);
    let served = &*served(contract);
    // Operations that only clients have are not there without a client.
    let known = if options.sides.client() { contract } else { served };
    let header = options.header();
    let features = has_tag_features(options, settings).then(|| Features::new(contract));
    let features = features.as_ref();
    let mut modules = Modules::new(known, options, &header)
        .with_interface(interface)
        .with_runtime(settings.runtime)
        .with_features(features);
    modules.is_sdk = settings.is_sdk;
    modules.is_tolerant = settings.is_tolerant;
    modules.idempotent = &settings.idempotent;
    let serde =
        if matches!(options.layout, Layout::Crate(_)) { Serde::Feature } else { Serde::Never };
    let around = types::Around {
        header: &header,
        serde,
        enums: options.enums,
        interface,
        sides: options.sides,
        runtime: settings.runtime,
        is_sdk: settings.is_sdk,
        merges_files: settings.merges_files,
        features,
    };
    let mut outline = Outline::default();
    let mut files = types::type_files(contract, around);
    files.extend(settings.is_schema_crate.then(|| shared::fingerprints_file(contract, around)));
    files.extend(operations::problem::problem_files(
        contract,
        &layout::root_path(options, 1),
        around,
    ));
    if !known.operations.is_empty() {
        files.extend(operation_files(served, &modules, options, &mut outline));
    }
    files.extend(server::selectors_file(served, &modules));
    files.extend(webhooks::webhook_files(&modules, options, &files));
    files.extend(
        options.evolution.as_ref().map(|evolution| versions(contract, evolution, &modules)),
    );
    if settings.is_sdk && options.layout != Layout::Modules {
        files.push(sdk::handwritten_file(features));
    }
    files.extend(prelude::prelude_file(served, &modules, &mut outline));
    files.push(root_file(contract, (options, settings), &modules, &files));
    if let Layout::Crate(package) = &options.layout {
        for file in &mut files {
            file.path.insert_str(0, "src/");
        }
        let text = manifest::manifest_text(contract, package, options, features);
        files.push(File { path: "Cargo.toml".to_owned(), text });
        files.extend(settings.is_sdk.then(|| sdk::readme_file(&modules, package, options)));
    }
    files.sort_by(|one, other| one.path.cmp(&other.path));
    (files, outline)
}

/// Returns the contract with the types that its generated code has.
#[doc(hidden)]
pub fn arranged(contract: &Contract, settings: &Settings, sides: Sides) -> Contract {
    let interface = settings.interface;
    let shared = shared::with_shared(contract, settings);
    let mut chosen = crate::own::with_choices(&shared, settings);
    if settings.keeps_undeclared {
        // This comes first, because the arrangement opens closed types that lose a property.
        undeclared::keep(chosen.to_mut());
    }

    let mut contract = arrange_for(&chosen, interface, sides);
    if interface.has(Difference::LooseObjects) && settings.is_tolerant && !sides.server() {
        loose_objects::loosen(&mut contract);
    }
    crate::former_names::add(&mut contract.types, &chosen.types, settings);
    shared::with_imports(contract, &settings.shared)
}

/// A server has to serve all operations, so only a crate with nothing but a client can leave some
/// out.
fn has_tag_features(options: &Options, settings: &Settings) -> bool {
    settings.is_sdk
        && settings.interface.has(Difference::TagFeatures)
        && options.sides == Sides::Client
        && options.layout != Layout::Modules
}

/// Only the types of a contract, for crates from CRDs with the interface `v1`: `types.rs`, and
/// files in `types/` if there are very many. `header` is the sentence about their origin.
#[doc(hidden)]
pub fn emit_resource_types(contract: &Contract, header: &str) -> Vec<File> {
    // kube needs the traits of serde, so they cannot depend on a feature.
    only_types(contract, header, Serde::Always)
}

pub(crate) fn only_types(contract: &Contract, header: &str, serde: Serde) -> Vec<File> {
    let around = types::Around {
        header,
        serde,
        enums: Enums::Closed,
        interface: Interface::V1,
        sides: Sides::Both,
        runtime: TargetRuntime::Current,
        is_sdk: false,
        merges_files: false,
        features: None,
    };
    types::type_files(&arrange_for(contract, Interface::V1, around.sides), around)
}

/// The files that are only there if there are operations.
fn operation_files(
    served: &Contract,
    modules: &Modules<'_>,
    options: &Options,
    outline: &mut Outline,
) -> Vec<File> {
    let mut files = operations::operation_files(modules.contract, modules);
    files.push(taxonomy::taxonomy_file(modules.contract, modules.header));
    if options.sides.server() && !served.operations.is_empty() {
        let modules = Modules::new(served, options, modules.header)
            .with_interface(modules.interface)
            .with_runtime(modules.runtime);
        files.extend(gate::gate_file(served, &modules, outline));
        files.extend(server::server_files(served, &modules, outline));
        files.extend(surface::surface_files(served, &modules));
    }
    if options.sides.client() {
        files.extend(client::client_files(modules.contract, modules));
        files.extend(operations::documented_error_file(modules));
    }
    files
}

fn versions(contract: &Contract, evolution: &Evolution, modules: &Modules<'_>) -> File {
    let lead = format!("Versions of the `{}` contract.", contract.name.wire);
    let mut sheet = Sheet::default();
    sheet.file_docs(&Paragraphs::sentence(lead).and_line(modules.header));
    let traits: Vec<String> =
        contract.services.iter().map(|service| modules.version_trait(&service.rust)).collect();
    let services = traits.iter().map(String::as_str).collect();
    version::print_versions(
        &Versioned { name: &contract.name.wire, version: &contract.version, services },
        evolution,
        &mut sheet,
    );
    File { path: "version.rs".to_owned(), text: sheet.finish() }
}

/// `lib.rs` of a crate, or `mod.rs` for a crate that includes it.
fn root_file(
    contract: &Contract,
    (options, settings): (&Options, &Settings),
    modules: &Modules<'_>,
    files: &[File],
) -> File {
    let header = options.header();
    let mut sheet = Sheet::default();
    let is_crate = matches!(options.layout, Layout::Crate(_));
    let lead = format!("{}, version {}.", contract.title.trim(), contract.version.text);
    if is_crate && modules.is_sdk {
        sdk::print_crate_docs(modules, &mut sheet);
    } else if is_crate {
        let docs = Paragraphs::titled(&lead, &contract.docs).and_line(header);
        let example = front_page::getting_started(contract, options, modules.interface);
        sheet.file_docs_with_markdown(&docs, &example);
        sheet.line(format!("#![{CLIPPY_ALLOWANCE}]"));
        sheet.blank();
    } else {
        // An included file can have neither documentation nor attributes of its own.
        sheet.line(format!("// {header}"));
        sheet.blank();
    }
    let mut files: Vec<&File> = files.iter().collect();
    files.sort_by(|one, other| one.path.cmp(&other.path));
    let allows_deprecated = deprecation::needs_allowance(contract, modules.interface);
    let allows_unused = !is_crate && modules.interface.has(Difference::UnusedCode);
    let allows_constants = !is_crate && may_approximate_constant(contract);
    for file in files.iter().copied() {
        let Some(module) = file.path.strip_suffix(".rs").filter(|module| !module.contains('/'))
        else {
            continue;
        };
        let is_private = module == "surface" || REEXPORTS.iter().any(|(name, _)| *name == module);
        if let Some(condition) = condition(module, modules).filter(|_| is_crate) {
            sheet.line(format!("#[cfg({condition})]"));
        } else if !is_crate && !is_private {
            sheet.line("#[allow(missing_docs, reason = \"the contract may omit descriptions\")]");
        }
        // These crates also contain handwritten code, which clippy should still check.
        if !is_crate {
            sheet.line(INCLUDED_CLIPPY_ALLOWANCE);
        } else if modules.is_sdk && module != "extra" {
            sheet.line(format!("#[{CLIPPY_ALLOWANCE}]"));
        }
        if allows_constants {
            sheet.line("#[allow(clippy::approx_constant, reason = \"depends on the contract\")]");
        }
        if allows_deprecated && module != "extra" {
            sheet.line(deprecation::ALLOWANCE);
        }
        if allows_unused {
            sheet.line(UNUSED_ALLOWANCE);
        }
        sheet.line(format!("{}mod {module};", if is_private { "" } else { "pub " }));
    }
    sheet.blank();
    for (module, items) in REEXPORTS {
        if !files.iter().any(|file| file.path.strip_suffix(".rs") == Some(module)) {
            continue;
        }
        if let Some(condition) = condition(module, modules).filter(|_| is_crate) {
            sheet.line(format!("#[cfg({condition})]"));
        }
        if allows_unused {
            sheet.line(UNUSED_ALLOWANCE);
        }
        sheet.line(format!("pub use self::{module}::{items};"));
    }
    if is_crate {
        sheet.docs(&Paragraphs::sentence(
            "The runtime crate, re-exported for use in handlers and client code.",
        ));
        sheet.line("pub use counterpart;");
    }
    sheet.blank();
    sheet.line(version::runtime_check("counterpart", options));
    borrowed::print_undeclared_guard(settings, options.sides, &mut sheet);
    servers(contract, allows_unused.then_some(UNUSED_ALLOWANCE), &mut sheet);
    let path = if is_crate { "lib.rs" } else { "mod.rs" };
    File { path: path.to_owned(), text: sheet.finish() }
}

/// Returns true if a minimum or maximum could trigger `approx_constant`, which is an error rather
/// than a warning.
fn may_approximate_constant(contract: &Contract) -> bool {
    // Clippy's constants range from log10(2) to tau, and it ignores a single decimal place.
    let is_suspect = |bound: f64| (0.3..6.3).contains(&bound) && literal::float(bound).len() > 3;
    let mut found = false;
    contract.visit(&mut |node| {
        if let Node::Type(Type::Number(number)) = node {
            let mut bounds = number.minimum.iter().chain(&number.maximum);
            found |= bounds.any(|bound| is_suspect(bound.value.abs()));
        }
    });
    found
}

/// The features that a module needs.
pub(crate) fn condition(module: &str, modules: &Modules<'_>) -> Option<&'static str> {
    let client = "feature = \"client\"";
    let server = "feature = \"server\"";
    match (module, modules.sides) {
        ("webhooks", _) if modules.features.is_some() => Some("feature = \"webhooks\""),
        ("client" | "documented_error" | "extra", _)
        | ("operations" | "problem" | "webhooks", Sides::Client) => Some(client),
        ("gate" | "server" | "surface", _)
        | ("operations" | "problem" | "webhooks", Sides::Server) => Some(server),
        ("operations" | "problem" | "webhooks", Sides::Both) => {
            Some("any(feature = \"client\", feature = \"server\")")
        }
        _ => None,
    }
}

/// Lists the servers of the contract, with the default values of their variables.
fn servers(contract: &Contract, attribute: Option<&str>, sheet: &mut Sheet) {
    if contract.servers.is_empty() {
        return;
    }
    let urls = contract.servers.iter().map(|server| literal::string(&server.default_url()));
    sheet.blank();
    sheet.docs(&Paragraphs::sentence("The server URLs listed in the contract."));
    if let Some(attribute) = attribute {
        sheet.line(attribute);
    }
    sheet.code(format!("pub const SERVERS: &[&str] = {};", literal::list(urls)));
}
