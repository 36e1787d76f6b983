//! Generates Rust types for kube-rs from Kubernetes CustomResourceDefinitions.
//!
//! [`generate`] returns the files of a crate with a struct for each kind. It implements `kube::Resource` and the traits of
//! serde, and decoding checks everything that the schema demands. The definitions themselves are part of the crate,
//! unchanged, so that a program can install them.
//!
//! A schema is lowered by the same code as those of OpenAPI documents: this crate writes a small OpenAPI document whose
//! components refer into the definitions. Positions in diagnostics are therefore those of the definitions.
//!
//! Each kind has a module of its own, whose names do not depend on other kinds. Only the stored version of a kind is
//! generated. What is not supported is reported, and never ignored silently.
//!
//! ```
//! use counterpart_crd::{Request, generate};
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_emit::{Membership, Package, Runtime};
//!
//! let runtime = Runtime::Path("../runtime".into());
//! let request = Request {
//!     definitions: vec!["tests/fixtures/greetings.yaml".into()],
//!     name: "greetings".into(),
//!     package: Package { name: "greetings".into(), runtime, membership: Membership::Plain },
//!     shown: "tests/fixtures".into(),
//!     command: "cargo xtask regenerate".into(),
//! };
//! let files = generate(&request, &mut Sources::default(), &mut Diagnostics::default());
//! assert!(files.iter().any(|file| file.text.contains("pub struct Greeting")));
//! ```
//!
//! This crate is a part of Counterpart's code generator.

mod definition;
mod emit;
mod naming;
mod schema;

use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{File, Package};

/// The definitions of a crate, and its surroundings.
#[derive(Debug, Clone)]
pub struct Request {
    /// Files with one definition each. They are in the same folder.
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

/// The YAML and JSON files in a folder, sorted by name.
pub fn definitions_in(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut paths = std::fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<std::io::Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|end| end == "yaml" || end == "yml" || end == "json"));
    paths.sort();
    Ok(paths)
}

/// Generates a crate. Returns no files if there is an error.
pub fn generate(request: &Request, sources: &mut Sources, diagnostics: &mut Diagnostics) -> Vec<File> {
    let definitions: Vec<_> =
        request.definitions.iter().filter_map(|path| definition::read(path, sources, diagnostics)).collect();
    if diagnostics.has_errors() {
        return Vec::new();
    }
    let kinds: Vec<_> = definitions
        .iter()
        .filter_map(|definition| Some((definition, schema::lower(definition, sources, diagnostics)?)))
        .collect();
    if diagnostics.has_errors() { Vec::new() } else { emit::files(request, &kinds) }
}
