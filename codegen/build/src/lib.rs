//! Code generation for build scripts and tools. Generates Rust servers and typed clients from
//! OpenAPI documents and protos, and types from Kubernetes CustomResourceDefinitions.
//!
//! The `counterpart` CLI writes a crate for you to commit. This library generates the same code
//! from a build script instead. Add this crate and the runtime as dependencies, enabling the
//! runtime's client and server features as needed. Neither is on crates.io, so replace `REPOSITORY`
//! with the URL of Counterpart's git repository:
//!
//! ```toml
//! [dependencies]
//! counterpart = { git = "REPOSITORY", features = ["client", "reqwest", "server"] }
//!
//! [build-dependencies]
//! counterpart-build = { git = "REPOSITORY" }
//! ```
//!
//! Specify the document in `build.rs`:
//!
//! ```no_run
//! use counterpart_build::Build;
//!
//! Build::new("openapi.yaml").compile();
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
//! Some documents need additional `counterpart` features: `pattern` for schemas that use `pattern`,
//! `xml` for XML bodies, and `cursors` for servers with paginated operations.
//!
//! See [`Build`] for more options, such as additional protos and include directories. The
//! `progenitor` feature adds `Build::progenitor`, the equivalent of
//! `counterpart generate --client progenitor`, along with progenitor's `GenerationSettings`.
//!
//! # Tools
//!
//! From an `xtask` or a test, call [`generate_workspace`] to generate every crate in the workspace
//! that has a `counterpart.toml`. [`Build::generate`] returns the files and diagnostics without
//! writing anything:
//!
//! ```
//! use counterpart_build::Build;
//!
//! let document = std::env::temp_dir().join("counterpart-build-example.yaml");
//! std::fs::write(&document, "{ openapi: 3.1.0, info: { title: Pets, version: 1.0.0 }, paths: {} }")?;
//! let product = Build::new(&document).generate(&mut |_stage| ())?.into_product();
//! assert!(!product.has_errors());
//! assert!(product.files.iter().any(|file| file.path == "mod.rs"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

#![warn(missing_docs)]

// How the files fit together, in the order in which a contract passes through them:
//
// - A run starts in `build_script.rs` (`Build::compile`), in `workspace.rs` (every crate in a
//   workspace) or in the CLI. `config/` reads `counterpart.toml`, and `project.rs` `contract.toml`.
//   `config/keys.rs` decides which commands follow each key.
// - `runtime_pin/` finds out which runtime release the generated crate will use.
// - `build.rs` holds the resulting options, and the simplest builder methods. `options/` has a file
//   for each feature, with its methods and the checks that refuse it. `options/checks.rs` only
//   lists those checks. `options/applicability.rs` refuses options that don't suit the language.
// - `run.rs` is the driver. It runs those checks and `pipeline.rs`, whose steps `language/`
//   implements for OpenAPI, protos and CRDs.
// - `document/` decides how an OpenAPI document is read, also for `mock` and `conform`.
// - `versions/` compares the contract with its published versions, and publishes new ones.
// - `extern_schemas/` finds the types that come from other crates, before `counterpart-emit`
//   generates the rest. `progenitor/` generates a progenitor-style client instead.
// - `product.rs` holds the result. `drift/` lists what has changed since the previous run.
// - `output/` completes `Cargo.toml` and writes the files.
//
// `coverage/` is separate: it finds the declared errors that no test triggers.

mod build;
mod build_script;
#[doc(hidden)]
pub mod config;
pub mod coverage;
mod document;
mod drift;
mod extern_schemas;
mod language;
mod options;
mod output;
mod pipeline;
mod product;
#[cfg(feature = "progenitor")]
mod progenitor;
mod project;
mod run;
// Its public items are only for the CLI, which reaches them through `config`.
#[doc(hidden)]
mod runtime_pin;
mod versions;
mod workspace;

pub use build::{Build, Interface};
pub use counterpart_check::verdict;
pub use counterpart_crd::KubernetesVersion;
pub use counterpart_diagnostic::{self as diagnostic, Diagnostics, Severity, Sources};
pub use counterpart_emit::{Enums, Layout, Membership, Package, Runtime, Sides};
pub use counterpart_openapi::{PageRule, PageSuggestion};
#[cfg(feature = "progenitor")]
pub use counterpart_progenitor::{
    CrateVers, GenerationSettings, HooksMode, InterfaceStyle, ProgenitorOptions, TagStyle,
    TypeImpl, TypePatch, UnknownPolicy,
};
pub use counterpart_proto::{Include, Role};
#[doc(hidden)]
pub use document::operations::{DeclaredOperation, UnreadOperation};
pub use document::{DocumentInput, LoadedDocument};
pub use language::Language;
pub use options::UsageError;
pub use options::custom_types::RustType;
pub use options::prost::Prost;
pub use output::reserved_names::is_reserved_file_name;
pub use output::write;
pub use product::{Changes, ContractFile, Generation, Product, Stage, triples};
pub use project::{Project, ProjectKind, projects};
pub use versions::diff::{Compared, Diff, Verdict};
pub use versions::directory::published_versions;
pub use versions::publish::{Publication, publish};
pub use versions::version_step::{Fit, VersionStep};
pub use workspace::{GeneratedWorkspace, WorkspaceError, generate_workspace};
