//! JSON and YAML documents with source positions, and the references between them.
//!
//! [`load`] reads an OpenAPI document together with every file that it refers to. Each value keeps
//! its position, so that a diagnostic can point at it. [`resolve`] follows `$ref` from one value to
//! another, across files.
//!
//! This crate knows the syntax of documents and references, and converts Swagger 2.0 to OpenAPI
//! 3.0. It does not know what a schema or an operation means: that is the subject of
//! `counterpart-openapi`.
//!
//! ```
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_document::load::Workspace;
//!
//! let files = |_: &std::path::Path| Ok(b"info: { title: Pets }".to_vec());
//! let mut sources = Sources::default();
//! let mut diagnostics = Diagnostics::default();
//! let path = "openapi.yaml".as_ref();
//! let workspace = Workspace::load_with_overlays(path, &[], &files, &mut sources, &mut diagnostics);
//! let workspace = workspace.unwrap();
//! assert_eq!(workspace.root().at("/info/title").unwrap().as_str(), Some("Pets"));
//! ```
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.

pub mod load;
pub mod resolve;
