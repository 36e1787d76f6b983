//! Small documents with one OpenAPI feature each: the feature is generated, or a diagnostic names
//! it.

use std::path::Path;

use counterpart_build::{Build, Layout, Membership, Package, Runtime, Severity};
use counterpart_diagnostic::render;
use counterpart_test_support::components::component;

#[test]
fn each_feature_is_generated_or_has_a_diagnostic() {
    let Some(folder) = component("COUNTERPART_FEATURES") else { return };
    let mut documents: Vec<_> =
        std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    documents.sort();
    documents.retain(|path| path.to_string_lossy().contains(".3."));
    assert!(documents.len() > 100, "{} documents are not all features", documents.len());

    for document in &documents {
        check(document);
    }
}

fn check(document: &Path) {
    let shown = document.file_name().unwrap().to_string_lossy().into_owned();
    let name = "feature".to_owned();
    let package = Package { name, runtime: Runtime::Workspace, membership: Membership::Plain };
    let build = Build::new(document).shown(&shown).name("feature");
    let build = build.published(Vec::new()).layout(Layout::Crate(package));
    let product = build.generate(&mut |_| ()).unwrap().into_product();

    let operations = product.contract.as_ref().map_or(0, |contract| contract.operations.len());
    let text = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
    let refused = product.count(Severity::Error) + product.count(Severity::Skipped);
    assert!(
        refused > 0 || operations >= product.declared,
        "{shown}: {operations} of {}\n{text}",
        product.declared
    );
    // Every diagnostic has a position in the document.
    for diagnostic in &product.diagnostics {
        assert!(!diagnostic.labels.is_empty(), "{shown}: {} has no place", diagnostic.code);
    }
    assert_eq!(product.files.is_empty(), product.has_errors(), "{shown}");
}
