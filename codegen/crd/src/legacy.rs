//! Functions that have a successor. They only translate their arguments.

use std::path::PathBuf;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{Enums, File, Interface, Layout, Options, Package, Sides};

use crate::layout::emit_with_interface;
use crate::{KubernetesVersion, Model, Settings, load};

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

/// Like [`emit_for_version`](crate::emit_for_version), for the default version of Kubernetes.
pub fn emit(
    model: &Model,
    options: &Options,
    interface: Interface,
    diagnostics: &mut Diagnostics,
) -> Vec<File> {
    emit_with_interface(model, options, interface, KubernetesVersion::default(), diagnostics)
}
