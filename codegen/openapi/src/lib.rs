//! Converts OpenAPI 3.0 to 3.2 documents to the model of a contract.
//!
//! [`lower()`] reads schemas, parameters, responses and the rest into types that can be
//! generated. A keyword that is not supported is reported, and never ignored silently.
//!
//! ```
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_document::load::{Version, Workspace};
//! use counterpart_document::resolve::Resolver;
//! use counterpart_openapi::{Options, lower};
//!
//! let document = "
//! openapi: 3.1.0
//! info: { title: Pets, version: 1.0.0 }
//! paths: { /pets: { delete: { operationId: removePets, responses: { '204': { description: Done. } } } } }
//! ";
//! let files = |_: &std::path::Path| Ok(document.as_bytes().to_vec());
//! let mut sources = Sources::default();
//! let mut diagnostics = Diagnostics::default();
//! let path = "openapi.yaml".as_ref();
//! let workspace = Workspace::load_with_overlays(path, &[], &files, &mut sources, &mut diagnostics);
//! let workspace = workspace.unwrap();
//! let version = Version::of(workspace.root(), &mut diagnostics).unwrap();
//! let options = Options { name: "pets".to_owned(), ..Options::default() };
//! let resolver = Resolver::new(&workspace, version);
//! let (lowered, _) = lower(&resolver, &options);
//! assert_eq!(lowered.unwrap().contract.operations[0].names.method, "remove_pets");
//! ```
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.

// How the files fit together:
//
// - `lower/` turns a document into a contract, as `Options` says. Its `mod.rs` lists the steps.
// - `expand/` writes the `openapi.json` of a generated crate: one file, without our extension's
//   short forms.
// - `remainder/` records what the contract leaves out, so that `diff` notices changes there too.
// - `files/` has the rules for split contracts, such as merging an entry with the schema it names.
// - `identifiers.rs` exposes the naming rules to the readers of other languages.

mod expand;
mod files;
pub mod identifiers;
pub mod lower;
mod remainder;

pub use expand::expand;
pub use lower::names::Naming;
pub use lower::names::keep::keep_names;
pub use lower::paging::{PageOptions, PageReport, PageRule, PageSuggestion, Suggestions};
pub use lower::schema::literal;
pub use lower::{FormerRules, Interpretation, Lowered, Options, Purpose, Selection, lower};
pub use remainder::{add_written_values, remainder};

#[doc(hidden)]
pub use {
    expand::expand_for_progenitor,
    lower::overlay::{json_path, member_step, node_at, quoted as path_string},
    lower::paging::{
        CURSOR_PARAMETERS, LAST_ITEM_PARAMETERS, OFFSET_PARAMETERS, PAGE_PARAMETERS, is_remark,
        may_be_paged,
    },
    lower::path_item::declared_operations,
    lower::server_gaps::ServerGaps,
};
