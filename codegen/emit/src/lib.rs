//! Generates Rust from the model.
//!
//! [`emit_with_settings`] turns a contract into the files of a crate, [`page`] into a page of
//! documentation. Generated code declares what the contract specifies, in macros of the runtime.
//! The runtime decodes values, routes requests and sends responses.
//!
//! ```
//! # use counterpart_document::{load::{Version, Workspace}, resolve::Resolver};
//! # let read_contract = |document: &str| {
//! #     let files = |_: &std::path::Path| Ok(document.as_bytes().to_vec());
//! #     let (mut sources, mut diagnostics) = Default::default();
//! #     let workspace = Workspace::load_with_overlays("openapi.yaml".as_ref(), &[], &files, &mut sources, &mut diagnostics).unwrap();
//! #     let resolver = Resolver::new(&workspace, Version::of(workspace.root(), &mut diagnostics).unwrap());
//! #     let settings = counterpart_openapi::Settings { name: "pets".to_owned(), version: None };
//! #     counterpart_openapi::lower_with_options(&resolver, &settings, &Default::default()).0.unwrap().contract
//! # };
//! let document = "
//! openapi: 3.1.0
//! info: { title: Pets, version: 1.0.0 }
//! paths: { /pets: { delete: { operationId: removePets, responses: { '204': { description: Done. } } } } }
//! ";
//! // `counterpart-openapi` shows how to read a contract.
//! let contract = read_contract(document);
//! assert!(counterpart_emit::page(&contract).contains("/pets"));
//! ```
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.

mod arrange;
mod client;
#[doc(hidden)]
pub mod crate_root;
mod decoding;
mod deprecation;
mod emit;
mod example;
mod features;
mod former_names;
mod forwarding;
mod front_page;
mod gate;
mod interface;
mod layout;
mod legacy;
mod losses;
mod manifest;
mod module_names;
mod operations;
mod options;
#[doc(hidden)]
pub mod outline;
mod own;
mod page;
mod patterns;
mod prelude;
mod print;
#[doc(hidden)]
pub mod required_runtime;
pub mod rpc;
mod scope;
mod sdk;
mod served;
mod server;
mod signatures;
mod status;
mod surface;
mod taxonomy;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
mod types;
mod version;
mod webhooks;

pub use arrange::skipped_operations_change_types;
pub use client::unknown_idempotent_operations;
pub use emit::emit_with_settings;
pub use example::{example_call, example_request};
pub use interface::Interface;
pub use losses::lost_data;
pub use manifest::Manifest;
pub use operations::missing_conversions;
pub use options::{
    Acceptance, EarlierVersion, Enums, Evolution, File, Layout, Membership, Options, Package,
    Runtime, Settings, Sides, header,
};
pub use own::{
    Lender, SchemaCrate, SharedTypes, borrow_types, refused_choices, secret_aliases, shared_types,
    unknown_choices,
};
pub use page::page;
pub use print::doc_comment;
pub use sdk::HANDWRITTEN_MODULE;

#[doc(hidden)]
pub use {
    emit::{arranged, emit_resource_types, emit_with_outline},
    example::example_credentials,
    former_names::keeps_items,
    legacy::{emit, emit_types},
    print::identifier::identifier,
    server::{RouterOutline, router_outline},
    signatures::signatures,
};
