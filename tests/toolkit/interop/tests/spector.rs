//! Runs the scenarios of Spector and compares the score with `tests/toolkit/corpus/spector.tsv`.
//!
//! Each run takes a seeded sample of the specs in one OpenAPI version. `cargo xtask soak` takes all
//! specs in both versions. So does `COUNTERPART_WRITE=1`, which writes the new score to that file.

use std::path::{Path, PathBuf};

use counterpart_interop_tests::spector::documents::{Document, SETS, entries, of_spec};
use counterpart_interop_tests::spector::score::{difference, rows, table};
use counterpart_interop_tests::spector::tools::Spector;
use counterpart_interop_tests::spector::workspace::build;
use counterpart_test_support::components::component;
use counterpart_test_support::random::{is_soak_run, sample_within};
use counterpart_test_support::root;

const SAMPLED_SPECS: u64 = 16;

#[test]
fn the_score_matches_the_table() {
    let public = component("COUNTERPART_SPECTOR");
    let tools = component("COUNTERPART_SPECTOR_TOOLS");
    let (Some(public), Some(tools)) = (public, tools) else { return };
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("spector");
    let own = Path::new(env!("CARGO_MANIFEST_DIR")).join("../spector/documents");
    let mut specs = [entries(&public), entries(&own)].concat();
    specs.retain(|spec| spec.is_dir());
    let writes = std::env::var_os("COUNTERPART_WRITE").is_some();
    let is_complete = writes || is_soak_run();
    let documents = if is_complete { all_documents(&specs) } else { sampled_documents(specs) };

    let path = root().join("tests/toolkit/corpus/spector.tsv");
    let expected = std::fs::read_to_string(&path).unwrap_or_default();
    let relay = build(&folder.join("relay"), "spector-relay", &documents);
    let found = score(&documents, &relay, &Spector::start(&tools, &folder), &expected);
    if writes {
        std::fs::write(&path, &found).expect("the table can be written");
        return;
    }

    let compared = |table: &str| {
        let is_compared = |row: &&str| is_complete || documents.iter().any(|one| is_of(one, row));
        table.lines().filter(is_compared).collect::<Vec<_>>().join("\n")
    };
    assert_ne!(compared(&expected), "");
    let differences = difference(&compared(&expected), &compared(&found));
    assert!(
        differences.is_empty(),
        "{} says otherwise (logs: {}):\n{}",
        path.display(),
        folder.display(),
        differences.join("\n")
    );
}

fn all_documents(specs: &[PathBuf]) -> Vec<Document> {
    let of_set = |set| specs.iter().flat_map(move |spec| of_spec(spec, set));
    SETS.iter().copied().flat_map(of_set).collect()
}

fn sampled_documents(specs: Vec<PathBuf>) -> Vec<Document> {
    let set = sample_within(SETS.to_vec(), 1, |_| 1)[0];
    let sample = sample_within(specs, SAMPLED_SPECS, |_| 1);
    sample.iter().flat_map(|spec| of_spec(spec, set)).collect()
}

/// The table for these documents, with the reasons of the `expected` one.
fn score(documents: &[Document], relay: &Path, spector: &Spector, expected: &str) -> String {
    // A scenario of a document outside the sample must not count for one with a similar name.
    let listed = expected.lines().filter_map(|row| row.split('\t').nth(1));
    let names: Vec<&str> = documents.iter().map(|one| one.name.as_str()).chain(listed).collect();

    let sets = SETS.iter().filter(|(set, _)| documents.iter().any(|one| one.set == *set));
    let found = sets.flat_map(|(set, _)| rows(set, &names, &spector.knock(relay, set), expected));
    table(&found.collect::<Vec<_>>())
}

fn is_of(document: &Document, row: &str) -> bool {
    row.starts_with(&format!("{}\t{}\t", document.set, document.name))
}
