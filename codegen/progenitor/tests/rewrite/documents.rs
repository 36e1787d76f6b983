//! Loads contracts from OpenAPI documents.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Disk, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Contract;
use counterpart_openapi::Options;

pub(crate) fn load(name: &str, path: &Path) -> Option<(Contract, Sources, Diagnostics)> {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace =
        Workspace::load_with_overlays(path, &[], &Disk, &mut sources, &mut diagnostics)?;
    let version = Version::of(workspace.root(), &mut diagnostics)?;
    let resolver = Resolver::new(&workspace, version);
    let options = Options {
        name: name.to_owned(),
        interpretation: counterpart_openapi::Interpretation::Progenitor,
        ..Options::default()
    };
    let (lowered, found) = counterpart_openapi::lower(&resolver, &options);
    diagnostics.extend(found);
    Some((lowered?.contract, sources, diagnostics))
}
