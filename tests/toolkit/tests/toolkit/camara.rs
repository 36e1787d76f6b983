//! Compares the problem codes of public documents with a list that an independent program created.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use counterpart_build::LoadedDocument;
use counterpart_document::load::Disk;
use counterpart_model::{Contract, ErrorKind};
use counterpart_test_support::components::{component, skip};

/// The operation, status and code of every problem.
fn pinned(contract: &Contract) -> BTreeSet<(String, u16, String)> {
    let mut found = BTreeSet::new();
    for operation in &contract.operations {
        for case in &operation.errors {
            if let ErrorKind::Coded(id) = case.kind {
                let problem =
                    contract.problems.get(id.0 as usize).expect("a problem of the contract");
                found.insert((operation.names.wire.clone(), problem.status, problem.code.clone()));
            }
        }
    }
    found
}

#[test]
fn all_codes_are_found() {
    let Some(folder) = component("COUNTERPART_CAMARA") else { return };
    let triples = folder.join("TRIPLES.tsv");
    if !triples.exists() {
        return skip("TRIPLES.tsv");
    }
    let list = std::fs::read_to_string(triples).expect("the list of triples");
    let rows: Vec<Vec<&str>> =
        list.lines().skip(1).map(|line| line.split('\t').collect()).collect();
    let documents: BTreeSet<&str> = rows.iter().filter_map(|row| row.first().copied()).collect();
    assert_eq!((documents.len(), rows.len()), (25, 814));
    let mut wrong = Vec::new();
    for document in documents {
        let loaded = LoadedDocument::open(folder.join(document), &Disk).unwrap();
        let expected: BTreeSet<(String, u16, String)> = rows
            .iter()
            .filter(|row| row.first() == Some(&document))
            .map(|row| (row[1].to_owned(), row[2].parse().expect("a status"), row[3].to_owned()))
            .collect();
        let found = pinned(&loaded.contract);
        wrong.extend(
            expected.difference(&found).map(|triple| format!("{document}: {triple:?} is missing")),
        );
        wrong.extend(
            found.difference(&expected).map(|triple| format!("{document}: {triple:?} is too much")),
        );

        let path = PathBuf::from("expanded.json");
        let files = BTreeMap::from([(path.clone(), loaded.expanded().unwrap().into_bytes())]);
        let again = pinned(&LoadedDocument::open(path, &files).unwrap().contract);
        wrong.extend(
            found
                .symmetric_difference(&again)
                .map(|triple| format!("{document}: {triple:?} after expansion")),
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
