//! progenitor never panics through on real documents.

use crate::documents;

use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::Severity;
use counterpart_progenitor::{Client, GenerationSettings, adapted_client, document};
use counterpart_test_support::components::component;
use counterpart_test_support::random::{Random, sample_or_all};

fn files(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).expect("a folder that can be listed") {
        let path = entry.expect("an entry of the folder").path();
        if path.is_dir() {
            files(&path, found);
        } else if ["json", "yaml", "yml"].iter().any(|known| path.extension() == Some(OsStr::new(known))) {
            found.push(path);
        }
    }
}

#[test]
fn every_document_of_the_corpus() {
    let Some(folder) = component("COUNTERPART_CORPUS") else { return };
    let mut all = Vec::new();
    files(Path::new(&folder), &mut all);
    all.sort();
    assert!(!all.is_empty(), "the folder holds no documents");
    let mut random = Random::new(1);
    for path in all {
        let Some((contract, _, _)) = documents::load("corpus", &path) else { continue };
        // The largest documents take minutes together.
        if contract.operations.len() > 100 && !random.percent(sample_or_all(20, 100)) {
            continue;
        }
        let taken = document(&contract).document.operations().count();
        let Client { text, omitted, .. } = adapted_client(&contract, &GenerationSettings::default());
        let broken: Vec<_> = omitted.iter().filter(|omitted| ["CP4540", "CP4541"].contains(&omitted.code.id)).collect();
        println!("{}: {taken} of {}, broken at {}", path.display(), contract.operations.len(), broken.len());
        for omitted in &broken {
            println!("    {} {:?}", omitted.message, omitted.notes);
        }
        assert!(!text.is_empty() || omitted.iter().any(|omitted| omitted.severity == Severity::Error));
    }
}
