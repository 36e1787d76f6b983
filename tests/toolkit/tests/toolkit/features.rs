//! Small documents with one OpenAPI feature each: the feature is generated, or a diagnostic names
//! it.

use counterpart_build::{Layout, Membership, Package, Runtime, Settings, Severity, generate};
use counterpart_diagnostic::render;
use counterpart_test_support::components::component;

#[test]
fn each_feature_is_generated_or_has_a_diagnostic() {
    let Some(folder) = component("COUNTERPART_FEATURES") else { return };
    let mut documents: Vec<_> =
        std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    documents.sort();
    let mut read = 0;
    for document in documents.iter().filter(|path| path.to_string_lossy().contains(".3.")) {
        let shown = document.file_name().unwrap().to_string_lossy().into_owned();
        let package = Package {
            name: "feature".to_owned(),
            runtime: Runtime::Workspace,
            membership: Membership::Plain,
        };
        let settings = Settings {
            shown: shown.clone(),
            name: "feature".to_owned(),
            published: Vec::new(),
            layout: Layout::Crate(package),
            command: "cargo test".to_owned(),
            ..Settings::new(document)
        };
        let product = generate(&settings, &mut |_| ());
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
        read += 1;
    }
    assert!(read > 100, "{read} documents are not all features");
}
