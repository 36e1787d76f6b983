//! Loads contracts from OpenAPI documents.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Disk, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Contract;
use counterpart_openapi::{Options, Settings, lower_with_options};

pub(crate) fn load(name: &str, path: &Path) -> Option<(Contract, Sources, Diagnostics)> {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace =
        Workspace::load_with_overlays(path, &[], &Disk, &mut sources, &mut diagnostics)?;
    let version = Version::of(workspace.root(), &mut diagnostics)?;
    let resolver = Resolver::new(&workspace, version);
    let settings = Settings { name: name.to_owned(), version: None };
    let mut options = Options::default();
    options.is_for_progenitor = true;
    options.omits_webhooks = true;
    let (lowered, found) = lower_with_options(&resolver, &settings, &options);
    diagnostics.extend(found);
    Some((lowered?.contract, sources, diagnostics))
}
