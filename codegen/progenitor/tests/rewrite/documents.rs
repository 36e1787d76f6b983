//! Loads contracts from OpenAPI documents.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Disk, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Contract;
use counterpart_openapi::{Settings, lower};

pub(crate) fn load(name: &str, path: &Path) -> Option<(Contract, Sources, Diagnostics)> {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace = Workspace::load(path, &Disk, &mut sources, &mut diagnostics)?;
    let version = Version::of(workspace.root(), &mut diagnostics)?;
    let resolver = Resolver::new(&workspace, version);
    let (lowered, found) = lower(&resolver, &Settings { name: name.to_owned(), version: None });
    diagnostics.extend(found);
    Some((lowered?.contract, sources, diagnostics))
}
