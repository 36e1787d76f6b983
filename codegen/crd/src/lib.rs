//! Generates Rust types for kube-rs from Kubernetes CustomResourceDefinitions.
//!
//! [`definitions_at`] finds the files, [`load`] reads them into a [`Model`], and
//! [`emit_for_version`] returns code with a struct for each served version of each kind. The
//! definitions are a part of the output, so that a program can install them. [`judge`] compares two
//! versions of a model.
//!
//! ```
//! use counterpart_crd::{Settings, definitions_at, emit_for_version, load};
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_emit::Options;
//!
//! let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
//! let files = definitions_at("tests/fixtures/greetings.yaml".as_ref())?;
//! let settings = Settings { name: "greetings".into(), version: None };
//! let model = load(&files, &settings, &mut sources, &mut diagnostics).unwrap();
//! let options = Options { command: "cargo build".into(), ..Options::default() };
//! let kubernetes = counterpart_crd::KubernetesVersion::default();
//! let files = emit_for_version(&model, &options, kubernetes);
//! assert!(files.iter().any(|file| file.text.contains("pub struct Greeting")));
//! # Ok::<(), std::io::Error>(())
//! ```
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.

// How the files fit together, in the order in which a definition passes through them:
//
// - `input.rs` finds the definitions in files, and `model.rs` collects them.
// - `definition.rs` and `schema.rs` read one definition, and `pattern.rs` translates its regular
//   expressions. `findings.rs` reports what isn't supported.
// - `kinds/` generates a module for each group, version and kind.
// - `layout.rs` adds the root module, the copies of the definitions, and the manifest, whose
//   Kubernetes version depends on `kubernetes_version.rs`.
//
// `diff/` compares two versions for `counterpart diff`, and `evolution.rs` for `publish`.

mod definition;
mod diff;
mod evolution;
mod findings;
mod input;
mod kinds;
mod kubernetes_version;
mod layout;
mod model;
mod pattern;
mod scalars;
mod schema;

pub use diff::{RULES, judge, object_contract};
pub use input::{definitions_at, definitions_in, holds_definitions};
pub use kubernetes_version::KubernetesVersion;
pub use layout::emit_for_version;
pub use model::{Model, Settings, load};
