//! The driver, which arranges a contract and collects each generated module's files.
//!
//! To avoid import cycles, only `lib.rs` may import it.

use counterpart_model::Contract;

use crate::arrange::arranged;
use crate::arrange::served::served;
use crate::context::features::Features;
use crate::context::layout::Modules;
use crate::context::outline::Outline;
use crate::extern_types::shared;
use crate::operations::errors;
use crate::options::{Evolution, File, Layout, Options, Sides};
use crate::package::root_file::root_file;
use crate::package::version::{self, Versioned};
use crate::package::{manifest, prelude, sdk};
use crate::server::{gate, surface};
use crate::{client, operations, server, types, webhooks};

/// Returns all generated files of a contract, sorted by path, and their outline.
pub fn emit(contract: &Contract, options: &Options) -> (Vec<File>, Outline) {
    let contract = &arranged(contract, options);
    let served = &*served(contract);
    // Operations that only clients have are not there without a client.
    let known = if options.sides.client() { contract } else { served };
    let header = options.header();
    let features = has_tag_features(options).then(|| Features::new(contract));
    let features = features.as_ref();
    let modules = Modules::new(known, options, &header).with_features(features);

    let mut outline = Outline::default();
    let mut files = types::type_files(contract, &modules, &mut outline);
    files.extend(options.is_schema_crate.then(|| shared::fingerprints_file(contract, &modules)));
    files.extend(errors::problem_files(contract, &modules));
    if !known.operations.is_empty() {
        files.extend(operation_files(served, &modules, &mut outline));
    }
    files.extend(server::selectors_file(served, &modules));
    files.extend(webhooks::webhook_files(&modules, &files));
    files.extend(
        options.evolution.as_ref().map(|evolution| versions(contract, evolution, &modules)),
    );
    if options.is_sdk && options.layout != Layout::Modules {
        files.push(sdk::handwritten_file(features));
    }
    files.extend(prelude::prelude_file(served, &modules, &mut outline));
    files.push(root_file(contract, &modules, &files));
    if let Layout::Crate(package) = &options.layout {
        for file in &mut files {
            file.path.insert_str(0, "src/");
        }
        let text = manifest::manifest_text(contract, package, options, features);
        files.push(File { path: "Cargo.toml".to_owned(), text });
        files.extend(options.is_sdk.then(|| sdk::readme_file(&modules, package)));
    }
    files.sort_by(|one, other| one.path.cmp(&other.path));
    (files, outline)
}

/// A server has to serve all operations, so only a crate with nothing but a client can leave some
/// out.
fn has_tag_features(options: &Options) -> bool {
    options.is_sdk && options.sides == Sides::Client && options.layout != Layout::Modules
}

/// The files that are only there if there are operations.
fn operation_files(served: &Contract, modules: &Modules<'_>, outline: &mut Outline) -> Vec<File> {
    let options = modules.options;
    let mut files = operations::operation_files(modules.contract, modules, outline);
    files.push(errors::taxonomy_file(modules));
    if options.sides.server() && !served.operations.is_empty() {
        let modules = Modules::new(served, options, modules.header);
        files.extend(gate::gate_file(served, &modules, outline));
        files.extend(server::server_files(served, &modules, outline));
        files.extend(surface::surface_files(served, &modules));
    }
    if options.sides.client() {
        files.extend(client::client_files(modules));
        files.push(errors::documented_error_file(modules));
    }
    files
}

fn versions(contract: &Contract, evolution: &Evolution, modules: &Modules<'_>) -> File {
    let mut sheet = modules.new_sheet("Versions of the `{}` contract.");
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
