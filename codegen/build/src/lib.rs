//! Generates Rust servers and typed clients from OpenAPI documents, in build scripts and tools.
//!
//! The command `counterpart` writes a crate that you commit. With this library, a build script generates the same code
//! during the build instead. Depend on the runtime, with a feature for each side that you use, and on this crate:
//!
//! ```toml
//! [dependencies]
//! counterpart = { version = "0.1", features = ["client", "reqwest", "server"] }
//!
//! [build-dependencies]
//! counterpart-build = "0.1"
//! ```
//!
//! Name the document in `build.rs`:
//!
//! ```no_run
//! counterpart_build::compile("openapi.yaml");
//! ```
//!
//! Include the modules in your crate:
//!
//! ```text
//! mod api {
//!     include!(concat!(env!("OUT_DIR"), "/openapi/mod.rs"));
//! }
//! ```
//!
//! Some documents need more features of `counterpart`: `pattern` for schemas with a `pattern`, `xml` for XML content, and
//! `cursors` for servers with paged operations.
//!
//! The feature `progenitor` adds `generate_progenitor_client`, which `counterpart generate --client progenitor` calls.
//!
//! # Tools
//!
//! [`generate`] returns files and diagnostics, and writes nothing:
//!
//! ```
//! use counterpart_build::{Settings, generate};
//!
//! let document = std::env::temp_dir().join("counterpart-build-example.yaml");
//! std::fs::write(&document, "{ openapi: 3.1.0, info: { title: Pets, version: 1.0.0 }, paths: {} }")?;
//! let product = generate(&Settings::new(&document), &mut |_stage| ());
//! assert!(!product.has_errors());
//! assert!(product.files.iter().any(|file| file.path == "mod.rs"));
//! # Ok::<(), std::io::Error>(())
//! ```

#![warn(missing_docs)]

mod ownership;
mod pipeline;
#[cfg(feature = "progenitor")]
mod progenitor;
mod project;
mod proto;
mod publish;
mod published;
mod script;
pub mod write;

pub use counterpart_diagnostic::{self as diagnostic, Diagnostics, Severity, Sources};
pub use counterpart_emit::{Enums, Interface, Layout, Membership, Package, Runtime, Sides};
pub use pipeline::{Changes, Product, Settings, Stage, generate, generate_with_interface, triples};
#[cfg(feature = "progenitor")]
pub use progenitor::{InterfaceStyle, generate_progenitor_client};
pub use project::{Project, ProjectKind, projects};
pub use proto::{generate_proto, generate_proto_with_interface};
pub use publish::{Publication, publish};
pub use published::published_versions;
pub use script::{Build, compile};
