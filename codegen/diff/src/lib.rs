//! Compares versions of a contract.
//!
//! [`evolution`] finds the changes between two versions and the implementations that they affect.
//! [`verdict`] judges whom they break, and [`constraints`] whether a keyword became narrower.
//!
//! ```
//! # use counterpart_document::{load::{Version, Workspace}, resolve::Resolver};
//! # let read_contract = |document: &str| {
//! #     let files = |_: &std::path::Path| Ok(document.as_bytes().to_vec());
//! #     let (mut sources, mut diagnostics) = Default::default();
//! #     let workspace = Workspace::load_with_overlays("openapi.yaml".as_ref(), &[], &files, &mut sources, &mut diagnostics).unwrap();
//! #     let resolver = Resolver::new(&workspace, Version::of(workspace.root(), &mut diagnostics).unwrap());
//! #     counterpart_openapi::lower(&resolver, &Default::default()).0.unwrap().contract
//! # };
//! let document = "
//! openapi: 3.1.0
//! info: { title: Pets, version: 1.0.0 }
//! paths: { /pets: { delete: { operationId: removePets, responses: { '204': { description: Done. } } } } }
//! ";
//! // `counterpart-openapi` shows how to read a contract.
//! let contract = read_contract(document);
//! let changed = read_contract(&document.replace("/pets", "/animals"));
//!
//! // A published version must not change.
//! let problem = counterpart_diff::evolution::check_version(&changed, &[contract], changed.origin.span);
//! assert!(problem.is_some());
//! ```
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.

pub mod constraints;
pub mod evolution;
pub mod verdict;
