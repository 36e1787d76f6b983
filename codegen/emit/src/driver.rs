//! The driver, which arranges a contract and collects each generated module's files.
//!
//! To avoid import cycles, only `lib.rs` and `legacy/entry_points.rs` may import it.

use counterpart_model::Contract;
use counterpart_model::interface::Difference;
use counterpart_model::runtime::TargetRuntime;

use crate::arrange::served::served;
use crate::arrange::{arrange_for, arranged};
use crate::context::features::Features;
use crate::context::layout::{self, Modules};
use crate::context::outline::Outline;
use crate::extern_types::shared;
use crate::interface::Interface;
use crate::operations::errors;
use crate::options::{Enums, Evolution, File, Layout, Options, Settings, Sides};
use crate::package::root_file::root_file;
use crate::package::version::{self, Versioned};
use crate::package::{manifest, prelude, sdk};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::server::{gate, surface};
use crate::types::Serde;
use crate::{client, operations, server, types, webhooks};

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
    files.extend(errors::problem_files(contract, &layout::root_path(options, 1), around));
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
    files.push(errors::taxonomy_file(modules.contract, modules.header));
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
        files.extend(errors::documented_error_file(modules));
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
