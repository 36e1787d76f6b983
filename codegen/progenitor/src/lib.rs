//! Clients with [progenitor](https://docs.rs/progenitor)'s interface.
//!
//! A team that calls clients made by progenitor can move to Counterpart without changing a call
//! site:
//!
//! - [`exact_client`] runs progenitor over an OpenAPI document that progenitor accepts, so the
//!   result is what the team has today.
//! - [`adapted_client`] covers the documents that progenitor rejects, such as OpenAPI 3.1 documents
//!   and operations with several error schemas. It derives a document that progenitor accepts from
//!   the contract; [`document`] shows it.
//! - [`Request`] chooses between them, checks the user's settings, and adds progenitor's CLI and
//!   its code for httpmock.
//!
//! progenitor does not check `minimum`, `maxItems`, `multipleOf` and similar limits, and its
//! clients have no paging, no waiting for long-running operations, and no retries.
//!
//! ```
//! use counterpart_progenitor::{GenerationSettings, exact_client};
//!
//! let document = r#"{
//!     "openapi": "3.0.3",
//!     "info": {"title": "Pets", "version": "1.0.0"},
//!     "paths": {"/pets": {"delete": {"operationId": "removePets", "responses": {"204": {"description": "Done."}}}}}
//! }"#;
//! let client = exact_client(document, &GenerationSettings::default()).unwrap();
//! assert!(client.text.contains("fn remove_pets"));
//! ```

mod client;
mod defects;
mod dependencies;
mod document;
mod options;
mod output;
mod panics;
mod reach;

pub use client::{Client, adapted_client, exact_client};
pub use dependencies::Dependency;
pub use document::{Lowered, document};
pub use options::ProgenitorOptions;
pub use output::{Addition, Output, Request};
pub use progenitor::{
    CrateVers, GenerationSettings, HooksMode, InterfaceStyle, TagStyle, TypeImpl, TypePatch,
};
pub use progenitor_impl::UnknownPolicy;
