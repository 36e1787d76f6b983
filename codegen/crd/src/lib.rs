//! Generates Rust types for kube-rs from Kubernetes CustomResourceDefinitions.
//!
//! [`definitions_at`] finds the files, [`load`] reads them into a [`Model`], and [`emit`] returns
//! code with a struct for each served version of each kind. The definitions are a part of the
//! output, so that a program can install them. [`judge`] compares two versions of a model.
//!
//! ```
//! use counterpart_crd::{Settings, definitions_at, emit, load};
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_emit::{Enums, Interface, Layout, Options, Sides};
//!
//! let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
//! let files = definitions_at("tests/fixtures/greetings.yaml".as_ref())?;
//! let settings = Settings { name: "greetings".into(), version: None };
//! let model = load(&files, &settings, &mut sources, &mut diagnostics).unwrap();
//! let options = Options {
//!     layout: Layout::Modules,
//!     sides: Sides::Both,
//!     enums: Enums::Closed,
//!     command: "cargo build".into(),
//!     source: "greetings.yaml".into(),
//!     evolution: None,
//! };
//! let files = emit(&model, &options, Interface::V2, &mut diagnostics);
//! assert!(files.iter().any(|file| file.text.contains("pub struct Greeting")));
//! # Ok::<(), std::io::Error>(())
//! ```
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.

mod definition;
mod diff;
mod evolution;
mod findings;
mod input;
mod kubernetes_version;
mod layout;
mod model;
mod pattern;
mod schema;
mod v1;
mod v2;

use std::path::PathBuf;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{Enums, File, Interface, Layout, Options, Package, Sides};

pub use diff::{RULES, judge, object_contract};
pub use input::{definitions_at, definitions_in, holds_definitions};
pub use kubernetes_version::KubernetesVersion;
pub use layout::{emit, emit_for_version};
pub use model::{Model, Settings, load};

/// The definitions of a crate, and its surroundings.
#[derive(Debug, Clone)]
pub struct Request {
    /// Files with definitions. They are in the same folder.
    pub definitions: Vec<PathBuf>,
    /// The name of the contract, and of the library if the package is published.
    pub name: String,
    /// The package to generate.
    pub package: Package,
    /// The folder in the headers of generated files: `contracts/hub/crds`.
    pub shown: String,
    /// The command that generates the files again.
    pub command: String,
}

/// Generates a crate with [`Interface::V1`]. Returns no files if there is an error.
pub fn generate(
    request: &Request,
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) -> Vec<File> {
    let settings = Settings { name: request.name.clone(), version: None };
    let options = Options {
        layout: Layout::Crate(request.package.clone()),
        sides: Sides::Both,
        enums: Enums::Closed,
        command: request.command.clone(),
        source: request.shown.clone(),
        evolution: None,
    };
    let model = load(&request.definitions, &settings, sources, diagnostics);
    model.map(|model| emit(&model, &options, Interface::V1, diagnostics)).unwrap_or_default()
}
