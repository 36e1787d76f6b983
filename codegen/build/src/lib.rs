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

// A contract passes through three steps. `Build::generate` in `build.rs` runs the first two, with
// the `Settings` in `settings/`. `Build`'s methods fill those in, and so does `counterpart.toml`:
// `config/input.rs` finds the contract's files, and `config/keys.rs` applies the other keys.
// `counterpart generate` starts in the CLI's `generate.rs`, and gets its `Build` from `target.rs`.
//
// 1. `read/` loads the files and lowers them to a model, with one file per language. Then
//    `versions/history.rs` reads the published versions in the same way, keeps their Rust names,
//    and compares them with it.
// 2. `generate/` runs `lint/` on the model, calls its emitter, and completes `Cargo.toml`.
//    `product.rs` hands the result to the caller.
// 3. `write/` puts the files on disk. `build_script.rs` calls it for modules in `OUT_DIR`, and
//    `workspace.rs` or the CLI for crates. For crates only, `runtime_pin/` checks the runtime
//    before step 1, and `drift/` lists the changes since the previous run before this step.
//
// The other commands share the first step, after the CLI's `source/` has found their files.
// `versions/diff.rs` reads two versions for `diff`, `document/` reads one for `mock` and `conform`,
// and `coverage/` finds the declared errors that no test triggers. `project.rs` reads the
// `contract.toml` of this repository's own contracts.

mod build;
mod build_script;
#[doc(hidden)]
pub mod config;
pub mod coverage;
mod document;
mod drift;
mod generate;
#[doc(hidden)]
pub mod lint;
mod product;
mod project;
mod read;
// Its public items are only for the CLI, which reaches them through `config`.
#[doc(hidden)]
mod runtime_pin;
mod settings;
mod versions;
mod workspace;
pub mod write;

pub use build::Build;
pub use counterpart_crd::KubernetesVersion;
pub use counterpart_diagnostic::{self as diagnostic, Diagnostics, Severity, Sources};
pub use counterpart_diff::verdict;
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
pub use product::{Changes, ContractFile, Generation, Product, Stage, triples};
pub use project::{Project, ProjectKind, projects};
pub use read::Language;
pub use settings::UsageError;
pub use settings::custom_types::RustType;
pub use settings::prost::Prost;
pub use versions::diff::{Compared, Diff, Unedited, Verdict};
pub use versions::directory::published_versions;
pub use versions::publish::{Publication, publish};
pub use versions::version_step::{Fit, VersionStep};
pub use workspace::{GeneratedWorkspace, WorkspaceError, generate_workspace};
pub use write::reserved_names::is_reserved_file_name;

/// Formats a number with its noun: `1 service`, `2 services`.
fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// Joins up to `most` names, and counts the rest: `a, b and 2 more`.
#[doc(hidden)]
pub fn first_few(names: &[String], most: usize) -> String {
    let shown = names.get(..most).unwrap_or(names).join(", ");
    match names.len().saturating_sub(most) {
        0 => shown,
        more => format!("{shown} and {more} more"),
    }
}
