//! Compiles Protocol Buffers files, and converts gRPC contracts to their model.
//!
//! [`Search`] finds the files that a user means. [`load`] compiles them without `protoc`, and
//! returns a [`counterpart_model::rpc::Contract`]. Problems are reported as diagnostics with
//! positions in the files. [`judge`] compares two versions of a [`Model`].
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.
//!
//! ```
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_proto::{Documents, Request};
//!
//! let documents = Documents::texts([("empty.proto", "syntax = \"proto3\";")]);
//! let request = Request { name: "empty", version: "1.0.0", roots: &["empty.proto".to_owned()], documents };
//! let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
//! assert!(counterpart_proto::load(&request, &mut sources, &mut diagnostics).is_none());
//! assert_eq!(diagnostics.iter().next().map(|first| first.code.id), Some("CP5004"));
//! ```

// How the files fit together, in the order in which a contract passes through them:
//
// - `input/` finds the files and their imports, and `documents.rs` holds their text. `library/` has
//   the built-in imports.
// - `compile.rs` parses and links them, after `editions/` has rewritten those with an edition.
// - `options.rs` reads Counterpart's options, `declarations/` the TOML file next to the protos,
//   and `http.rs` the REST routes.
// - `lower/` builds the contract, which `counterpart-emit` generates code from.
//
// `model.rs` keeps a contract with its descriptors. From that, `diff/` compares two versions,
// `openapi/` describes the REST routes, and `stored.rs` writes the copy in a generated crate.

mod compile;
mod declarations;
mod diff;
mod documents;
mod editions;
mod failure;
pub mod http;
mod input;
mod library;
mod lower;
mod model;
mod name;
pub mod openapi;
mod options;
mod place;
mod readable;
pub mod stored;
mod text;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_model::rpc::Contract;

pub use diff::{RULES, judge};
pub use documents::{CelRules, Documents, VendorDirectory};
pub use input::{Include, Input, InputFile, Role, Search, has_protos, is_proto_file};
pub use model::{Model, Purpose};

/// The contract to load.
#[derive(Debug)]
pub struct Request<'a> {
    /// For example `plugin`.
    pub name: &'a str,
    /// For example `1.0.0`.
    pub version: &'a str,
    /// The files of the contract, by their names in `documents`. Imported files are added
    /// automatically.
    pub roots: &'a [String],
    pub documents: Documents,
}

/// The result of [`load`].
#[derive(Debug)]
pub struct Loaded {
    pub contract: Contract,
    /// An encoded `google.protobuf.FileDescriptorSet` of all files, with imports, comments and
    /// options.
    pub descriptors: Vec<u8>,
}

/// Compiles a contract. Returns `None` if there are errors in `diagnostics`.
pub fn load(
    request: &Request<'_>,
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) -> Option<Loaded> {
    Model::load(request, Purpose::Generation, sources, diagnostics).map(Model::into_loaded)
}
