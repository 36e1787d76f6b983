//! progenitor never panics through on real documents.

use crate::documents;

use counterpart_diagnostic::Severity;
use counterpart_progenitor::{Client, GenerationSettings, adapted_client, document};
use counterpart_test_support::corpus;

#[test]
fn every_document_of_the_corpus() {
    for path in corpus::documents() {
        let Some((contract, _, _)) = documents::load("corpus", &path) else { continue };
        let taken = document(&contract).document.operations().count();
        let Client { text, omitted, .. } =
            adapted_client(&contract, &GenerationSettings::default());
        let broken: Vec<_> = omitted
            .iter()
            .filter(|omitted| ["CP4540", "CP4541"].contains(&omitted.code.id))
            .collect();
        println!(
            "{}: {taken} of {}, broken at {}",
            path.display(),
            contract.operations.len(),
            broken.len()
        );
        for omitted in &broken {
            println!("    {} {:?}", omitted.message, omitted.notes);
        }
        assert!(
            !text.is_empty() || omitted.iter().any(|omitted| omitted.severity == Severity::Error)
        );
    }
}
