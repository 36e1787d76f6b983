//! Lowers a folder of real documents. Set `COUNTERPART_CORPUS` to the folder.

use super::lowered_file;
use counterpart_diagnostic::Severity;
use counterpart_test_support::corpus::documents;
use std::collections::BTreeMap;

#[test]
fn every_document_is_lowered() {
    let mut written = 0;
    let mut lowered_operations = 0;
    let mut skipped: BTreeMap<&str, usize> = BTreeMap::new();
    for path in documents() {
        let started = std::time::Instant::now();
        let lowered = lowered_file(&path);
        let Some(contract) = &lowered.contract else {
            println!("{}: no contract: {}", path.display(), lowered.errors());
            continue;
        };
        let text = lowered.expanded.as_deref().unwrap_or_default();
        let operations = operations(text);
        println!(
            "{}: {} of {operations} operations, {} types, {} problems, {} ms",
            path.file_name().unwrap_or_default().to_string_lossy(),
            contract.operations.len(),
            contract.types.len(),
            contract.problems.len(),
            started.elapsed().as_millis()
        );
        written += operations;
        lowered_operations += contract.operations.len();
        for diagnostic in lowered.diagnostics.iter().filter(|one| one.severity <= Severity::Skipped)
        {
            *skipped.entry(diagnostic.code.id).or_default() += 1;
        }
        // Larger documents take long in a build without optimisation.
        if text.len() > 2_000_000 {
            continue;
        }
        let again = super::lowered(text);
        let count = again.contract.as_ref().map(|contract| contract.operations.len());
        assert_eq!(
            count,
            Some(contract.operations.len()),
            "{} after expansion: {}",
            path.display(),
            again.errors()
        );
    }
    println!("{lowered_operations} of {written} operations; skipped {skipped:?}");
    assert!(
        lowered_operations * 100 >= written * 90,
        "{lowered_operations} of {written} operations are lowered"
    );
}

/// The number of operations under `paths`.
fn operations(text: &str) -> usize {
    let document: serde_json::Value = serde_json::from_str(text).expect("JSON");
    let paths = document.get("paths").and_then(serde_json::Value::as_object);
    let items = paths
        .into_iter()
        .flat_map(serde_json::Map::values)
        .filter_map(serde_json::Value::as_object);
    items
        .flat_map(serde_json::Map::keys)
        .filter(|key| {
            matches!(
                key.as_str(),
                "get" | "put" | "post" | "delete" | "options" | "head" | "patch" | "trace"
            )
        })
        .count()
}
