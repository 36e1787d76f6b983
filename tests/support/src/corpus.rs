//! The public OpenAPI documents in the folder that `COUNTERPART_CORPUS` names.
//!
//! `cargo xtask corpus` takes each of them through the whole generator in every run. Tests of a
//! single stage get a sample, because a build without optimisation needs more than a minute for
//! each pass over all of them.

use std::path::PathBuf;

use crate::components::component;
use crate::random::sample_within;

/// The documents with broken references, or with restrictions that a server wouldn't enforce.
pub const NO_SERVERS: [&str; 3] = ["chroma-sync31.json", "iceberg-s3-signer.yaml", "openai31.json"];

/// The size of a sample, in bytes. All documents have about 35 MB.
const SAMPLE_BYTES: u64 = 1_000_000;

/// A seeded sample of the root documents; all of them under `cargo xtask soak`. Without the folder,
/// the test is skipped.
pub fn documents() -> Vec<PathBuf> {
    documents_up_to(u64::MAX)
}

/// Like [`documents`], without those that have more bytes than this, with all their files.
///
/// # Panics
///
/// If the folder's `INDEX.tsv` is not as `docs/test-material.md` describes it.
pub fn documents_up_to(largest: u64) -> Vec<PathBuf> {
    sample(|row| row.bytes <= largest)
}

/// Like [`documents`], without those that have more operations than this.
pub fn documents_with_operations_up_to(most: u64) -> Vec<PathBuf> {
    sample(|row| row.operations <= most)
}

fn sample(is_wanted: impl Fn(&Row<'_>) -> bool) -> Vec<PathBuf> {
    let Some(folder) = component("COUNTERPART_CORPUS") else { return Vec::new() };
    let index = std::fs::read_to_string(folder.join("INDEX.tsv")).expect("the corpus has an index");
    let rows = parse_index(&index).filter(is_wanted);
    let sample = sample_within(rows.collect(), SAMPLE_BYTES, |row| row.bytes);
    assert!(!sample.is_empty(), "the corpus has no documents");
    sample.iter().map(|row| folder.join(row.file)).collect()
}

struct Row<'a> {
    file: &'a str,
    operations: u64,
    bytes: u64,
}

/// Columns are found by their names, so an index may have further ones.
fn parse_index(index: &str) -> impl Iterator<Item = Row<'_>> {
    let mut lines = index.lines().map(|line| line.split('\t').collect::<Vec<_>>());
    let names = lines.next().expect("the index has a header");
    let [file, operations, bytes] = ["file", "operations", "bytes"].map(|wanted| {
        let column = names.iter().position(|name| *name == wanted);
        column.expect("the index has the columns `file`, `operations` and `bytes`")
    });

    lines.map(move |cells| Row {
        file: cells[file],
        operations: cells[operations].parse().expect("`operations` is a number"),
        bytes: cells[bytes].parse().expect("`bytes` is a number"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_of_sources_serves_as_an_index() {
        let sources = crate::root().join("tests/toolkit/corpus/sources.tsv");
        let index = std::fs::read_to_string(sources).unwrap();
        let first = parse_index(&index).next().unwrap();
        assert_eq!(
            (first.file, first.operations, first.bytes),
            ("oai31-non-oauth-scopes.json", 1, 535)
        );
        assert!(parse_index(&index).all(|row| row.bytes > 0));
    }
}
