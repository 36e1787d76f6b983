//! Runs all scenarios of Spector and compares the score with `tests/toolkit/corpus/spector.tsv`.
//!
//! Each run takes the documents of one OpenAPI version, a few of them with the interface `v1`.
//! `cargo xtask soak` takes both versions, and only the present interface. So does
//! `COUNTERPART_WRITE=1`, which writes the new score to that file.

use std::path::Path;

use counterpart_interop_tests::spector::documents::{SETS, WITH_V1, all};
use counterpart_interop_tests::spector::score::{difference, rows, table};
use counterpart_interop_tests::spector::tools::Spector;
use counterpart_interop_tests::spector::workspace::build;
use counterpart_test_support::components::component;
use counterpart_test_support::random::{sample_or_all, sample_within};
use counterpart_test_support::root;

#[test]
fn the_score_matches_the_table() {
    let documents = component("COUNTERPART_SPECTOR");
    let tools = component("COUNTERPART_SPECTOR_TOOLS");
    let (Some(documents), Some(tools)) = (documents, tools) else { return };
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("spector");
    let own = Path::new(env!("CARGO_MANIFEST_DIR")).join("../spector/documents");
    let folders = [&documents, &own];
    let writes = std::env::var_os("COUNTERPART_WRITE").is_some();
    let sets = if writes { SETS.to_vec() } else { sample_within(SETS.to_vec(), 1, |_| 1) };
    let with_v1 = if writes { &[] } else { sample_or_all(WITH_V1, &[]) };
    let documents: Vec<_> = sets
        .iter()
        .flat_map(|set| folders.map(|folder| all(folder, *set, with_v1)))
        .flatten()
        .collect();
    let relay = build(&folder.join("relay"), "spector-relay", &documents);
    let path = root().join("tests/toolkit/corpus/spector.tsv");
    let expected = std::fs::read_to_string(&path).unwrap_or_default();
    let names: Vec<&str> = documents.iter().map(|document| document.name.as_str()).collect();
    let spector = Spector::start(&tools, &folder);
    let found =
        sets.iter().flat_map(|(set, _)| rows(set, &names, &spector.knock(&relay, set), &expected));
    let found = table(&found.collect::<Vec<_>>());
    if writes {
        std::fs::write(&path, &found).expect("the table can be written");
        return;
    }
    let is_sampled = |row: &&str| sets.iter().any(|(set, _)| row.starts_with(set));
    let expected: Vec<String> = expected.lines().filter(is_sampled).map(str::to_owned).collect();
    let differences = difference(&table(&expected), &found);
    assert!(
        differences.is_empty(),
        "{} says otherwise (logs: {}):\n{}",
        path.display(),
        folder.display(),
        differences.join("\n")
    );
}
