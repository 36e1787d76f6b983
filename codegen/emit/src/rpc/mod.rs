//! Generates Rust from gRPC contracts.
//!
//! prost generates the messages. This module generates a trait and a client for each service, and
//! an error type for each method, mostly as calls to `counterpart-grpc` macros.
//!
//! - `standard` generates ordinary services.
//! - `client`, `server`, `code`, `error`, `event`, `method` and `problem` each generate one module
//!   of a strict service, which uses Counterpart's proto options. `transport` has tonic's client.
//! - `messages` runs prost, with help from `aliases`, `comments` and `stand_ins`. `json`,
//!   `redacted` and `validation` implement additional traits for its types.
//! - `root`, `manifest`, `descriptors` and `field_guards` generate the rest of the crate.

mod aliases;
mod client;
mod code;
mod comments;
mod descriptor_set;
mod descriptors;
mod error;
mod event;
mod field_guards;
mod folder;
mod json;
mod manifest;
mod messages;
mod method;
mod page;
mod problem;
mod redacted;
mod root;
mod rust_type;
mod server;
mod settings;
mod stand_ins;
mod standard;
mod transport;
mod validation;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::rpc::Contract;
use prost::Message;
use prost_types::FileDescriptorSet;

use self::folder::ServiceFolder;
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
    files.extend((!input.contract.services.is_empty()).then(|| transport::transport_file(input)));
    files.extend(standard::problem_file(input));
    for service in &input.contract.standard_services {
        files.extend(standard::service_files(input, service, &mut outline));
    }
    files.extend(input.options.evolution.as_ref().map(|evolution| version_file(input, evolution)));
    for service in &input.contract.services {
        files.extend(service_files(
            input,
            &ServiceFolder::new(input.contract, service),
            &mut outline,
        ));
    }
    files.extend(root::root_files(input));
    files.extend(manifest::manifest_file(input));
    files.sort_by(|left, right| left.path.cmp(&right.path));
    (files, outline)
}

fn version_file(input: Input<'_>, evolution: &Evolution) -> File {
    let contract = input.contract;
    let mut sheet = folder::sheet(input, "Versions of the contract.");
    let standard = contract.standard_services.iter().map(|service| service.version_trait.as_str());
    let services = contract
        .services
        .iter()
        .map(|service| service.name.rust.as_str())
        .chain(standard)
        .collect();
    let versioned = Versioned { name: &contract.name.wire, version: &contract.version, services };
    version::print_versions(&versioned, evolution, &mut sheet);
    folder::file(input, "version.rs", sheet)
}

fn service_files(input: Input<'_>, folder: &ServiceFolder<'_>, outline: &mut Outline) -> Vec<File> {
    let sides = input.options.sides;
    let mut files = vec![
        code::code_file(input, folder),
        method::method_file(input, folder),
        problem::problem_file(input, folder),
        error::error_file(input, folder),
    ];
    files.extend(event::event_file(input, folder));
    files.extend(sides.server().then(|| server::server_file(input, folder, outline)));
    files.extend(sides.client().then(|| client::client_file(input, folder)));
    files
}
