//! The features of this repository's contracts that progenitor does not support.

use crate::documents;

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_progenitor::{Client, GenerationSettings, adapted_client};

/// The diagnostics with the source line that each points at. Line numbers are omitted, so that
/// unrelated changes of a contract do not change the snapshot.
fn report(diagnostics: &Diagnostics, sources: &Sources) -> String {
    let line = |diagnostic: &counterpart_diagnostic::Diagnostic| {
        let place = diagnostic.labels.first().map_or_else(String::new, |label| {
            let source = sources.get(label.span.source);
            let line = source.line(source.position(label.span.start).line).trim();
            format!("{line} ({})", label.text)
        });
        format!(
            "{} {:?} {}\n    {place}\n",
            diagnostic.code, diagnostic.severity, diagnostic.message
        )
    };
    diagnostics.iter().map(line).collect()
}

/// Records the diagnostics, and checks that every operation has a method except those in `skipped`.
fn check(name: &str, skipped: &[&str]) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../contracts")
        .join(name)
        .join("openapi.yaml");
    let (contract, sources, found) = documents::load(name, &path).expect("it is a contract");
    assert!(
        found.iter().all(|diagnostic| diagnostic.severity > Severity::Skipped),
        "{}",
        report(&found, &sources)
    );
    let Client { text, omitted, .. } = adapted_client(&contract, &GenerationSettings::default());
    insta::with_settings!({ omit_expression => true }, {
        insta::assert_snapshot!(format!("contract_{name}"), report(&omitted, &sources));
    });
    for operation in &contract.operations {
        let there = text.contains(&format!("pub async fn {}<", operation.names.method));
        assert_eq!(
            there,
            !skipped.contains(&operation.names.wire.as_str()),
            "{}",
            operation.names.wire
        );
    }
}

#[test]
fn provider_bundles() {
    check("provider-bundles", &[]);
}

#[test]
fn provisioner() {
    check("provisioner", &["Plan", "Apply"]);
}
