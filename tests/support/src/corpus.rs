//! The public OpenAPI documents in the folder that `COUNTERPART_CORPUS` names.
//!
//! `cargo xtask corpus` takes each of them through the whole generator in every run. Tests of a
//! single stage get a sample, because a build without optimisation needs more than a minute for
//! each pass over all of them.

use std::path::PathBuf;

use crate::components::component;
use crate::random::sample_within;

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
    let rows = index.lines().skip(1).map(Row::parse).filter(is_wanted);
    let sample = sample_within(rows.collect(), SAMPLE_BYTES, |row| row.bytes);
    assert!(!sample.is_empty(), "the corpus has no documents");
    sample.iter().map(|row| folder.join(row.file)).collect()
}

struct Row<'a> {
    file: &'a str,
    operations: u64,
    bytes: u64,
}

impl<'a> Row<'a> {
    fn parse(line: &'a str) -> Self {
        let cells: Vec<&str> = line.split('\t').collect();
        Self {
            file: cells[0],
            operations: cells[3].parse().expect("the fourth column counts operations"),
            bytes: cells[6].parse().expect("the seventh column is the size"),
        }
    }
}
