//! Generates Rust from gRPC contracts.
//!
//! prost generates the messages. This module generates a trait and a client for each service, and
//! an error type for each method, mostly as calls to `counterpart-grpc` macros.
//!
//! - `service` generates an ordinary service, and `strict` one that uses Counterpart's options.
//! - `messages` runs prost, with help from `aliases`, `comments` and `stand_ins`. `json`,
//!   `name_impls`, `redacted` and `validation` implement additional traits for its types.
//! - `root`, `manifest`, `descriptors` and `field_guards` generate the rest of the crate.

mod aliases;
mod comments;
mod descriptor_set;
mod descriptors;
mod field_guards;
mod folder;
mod json;
mod manifest;
mod messages;
mod name_impls;
mod page;
mod redacted;
mod root;
mod rust_type;
mod service;
mod settings;
mod stand_ins;
mod strict;
mod validation;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::rpc::Contract;
use prost::Message;
use prost_types::FileDescriptorSet;

use crate::context::outline::Outline;
use crate::options::{Evolution, File, Options};
use crate::package::version::{self, Versioned};

pub use page::page;
pub use settings::{malformed_settings, unfitting_settings};

/// The input of [`emit`].
#[derive(Debug, Clone, Copy)]
pub struct Input<'a> {
    pub contract: &'a Contract,
    /// The documents of the contract, as an encoded `google.protobuf.FileDescriptorSet`.
    pub descriptors: &'a [u8],
    pub options: &'a Options,
}

/// Returns all generated files of a contract, sorted by path, and their outline. Files that
/// cannot be generated are reported.
pub fn emit(input: Input<'_>, diagnostics: &mut Diagnostics) -> (Vec<File>, Outline) {
    let mut outline = Outline::default();
    let Ok(set) = FileDescriptorSet::decode(input.descriptors) else {
        diagnostics.push(Diagnostic::error(
            codes::proto::MESSAGES,
            "failed to decode the compiled proto files",
        ));
        return (Vec::new(), outline);
    };
    let mut files = vec![descriptors::descriptors_file(input, set.clone()), json::json_file(input)];
    files.extend(validation::validation_file(input, &set));
    files.extend(messages::message_files(input, set, diagnostics));
    messages::add_structs(input.contract, &mut outline);
    files.extend(redacted::redacted_file(input));
    files.extend(
        (!input.contract.strict_services.is_empty()).then(|| strict::transport_file(input)),
    );
    files.extend(service::problem_file(input));
    for service in &input.contract.services {
        files.extend(service::service_files(input, service, &mut outline));
    }
    files.extend(input.options.evolution.as_ref().map(|evolution| version_file(input, evolution)));
    for service in &input.contract.strict_services {
        files.extend(strict::service_files(input, service, &mut outline));
    }
    files.extend(root::root_files(input));
    files.extend(manifest::manifest_file(input));
    files.sort_by(|left, right| left.path.cmp(&right.path));
    (files, outline)
}

fn version_file(input: Input<'_>, evolution: &Evolution) -> File {
    let contract = input.contract;
    let mut sheet = folder::sheet(input, "Versions of the contract.");
    let standard = contract.services.iter().map(|service| service.version_trait.as_str());
    let services = contract
        .strict_services
        .iter()
        .map(|service| service.name.rust.as_str())
        .chain(standard)
        .collect();
    let versioned = Versioned { name: &contract.name.wire, version: &contract.version, services };
    version::print_versions(&versioned, evolution, &mut sheet);
    folder::file(input, "version.rs", sheet)
}
