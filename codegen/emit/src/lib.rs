//! Generates Rust from the model.
//!
//! [`emit`] turns a contract into the files of a crate, [`page`] into a page of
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
//! #     let options = counterpart_openapi::Options::default();
//! #     counterpart_openapi::lower(&resolver, &options).0.unwrap().contract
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

// How the files fit together, in the order in which a contract passes through them:
//
// - `options.rs` holds the caller's choices.
// - `driver.rs` runs the following steps for an OpenAPI contract, and lists its files.
// - `extern_types/` finds the types that come from other generated crates (`[extern-schemas]`).
// - `custom_types/` applies the user's own types and derives (`[formats]` and `[schemas]`).
// - `arrange/` adapts the types to Rust, for example by splitting request and response types.
// - `context/` decides which file and feature an item belongs to, and tracks each file's imports.
// - `types/`, `operations/`, `server/`, `client/` and `webhooks.rs` each print the generated module
//   of the same name. `operations/errors/` prints the error enums and the `problem` module.
// - `package/` prints `Cargo.toml`, `lib.rs`, the `prelude` and `version` modules, and the extra
//   files of an SDK.
//
// All of them write through `print/`, which knows Rust syntax, doc comments and line breaks.
//
// `rpc/` generates everything for protos, with a driver of its own. `inspect/` reports on a
// contract instead of generating code. `testing/` has the contracts that the snapshot tests use.

mod arrange;
mod client;
mod context;
mod custom_types;
mod driver;
mod extern_types;
mod inspect;
mod operations;
mod options;
mod package;
mod print;
pub mod rpc;
mod server;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
mod types;
mod webhooks;

pub use client::example::example_call;
pub use client::unknown_idempotent_operations;
pub use custom_types::{refused_choices, secret_aliases, unknown_choices};
pub use driver::emit;
pub use extern_types::{BorrowError, Lender, SchemaCrate, SharedTypes, borrow_types, shared_types};
pub use inspect::page::page;
pub use operations::errors::missing_conversions;
pub use options::{
    Acceptance, Enums, Evolution, File, Layout, Membership, Options, Package, Runtime, Sides,
    Undeclared, header,
};
pub use package::manifest::Manifest;
pub use package::sdk::HANDWRITTEN_MODULE;
pub use print::doc_comment;

#[doc(hidden)]
pub use {
    arrange::arranged,
    client::example::example_credentials,
    context::outline,
    inspect::signatures::signatures,
    package::crate_root,
    print::identifier::identifier,
    server::{RouterOutline, router_outline},
};
