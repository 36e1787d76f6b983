//! Versions of a contract: which changes are reported, in which words, and for which operations.

mod changes;
mod versions;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Contract;
use counterpart_openapi::Options;

/// A small shop with one of everything that can change.
const BASE: &str = include_str!("base.yaml");

/// An edit of the document: text that is in it, and what replaces it.
type Edit = (&'static str, &'static str);

fn edit(edits: &[Edit]) -> Contract {
    let mut text = BASE.to_owned();
    for (from, to) in edits {
        assert_eq!(text.matches(from).count(), 1, "the document contains this once: {from:?}");
        text = text.replace(from, to);
    }
    contract(&text)
}

fn contract(text: &str) -> Contract {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let files = BTreeMap::from([(PathBuf::from("shop.yaml"), text.as_bytes().to_vec())]);
    let workspace = Workspace::load_with_overlays(
        Path::new("shop.yaml"),
        &[],
        &files,
        &mut sources,
        &mut diagnostics,
    )
    .expect("a document");
    let version = Version::of(workspace.root(), &mut diagnostics).expect("a version of OpenAPI");
    let resolver = Resolver::new(&workspace, version);
    let (lowered, found) = counterpart_openapi::lower(
        &resolver,
        &Options { name: "shop".to_owned(), version: None, ..Options::default() },
    );
    diagnostics.extend(found);
    let broken = diagnostics.iter().filter(|one| one.severity <= Severity::Skipped);
    assert_eq!(broken.map(|one| one.message.as_str()).collect::<Vec<_>>(), Vec::<&str>::new());
    lowered.expect("a contract").contract
}
