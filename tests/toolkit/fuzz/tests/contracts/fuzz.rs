//! Compares generated types with the `jsonschema` crate on bodies with one fault each: 300,000 in a
//! soak test.

use counterpart_fuzz::{Amount, Document, Report, Stricter, compare, faults};
use counterpart_test_support::random::sample_or_all;

use crate::tables::{Contract, PROVIDER_BUNDLES, PROVISIONER};

fn run(contract: Contract, faulty: usize, seed: u64) -> Report {
    let report = compare(
        (contract.types)(),
        &Document::of_contract(contract.name),
        &faults(),
        Amount { faulty, seed },
    );
    println!("{}\n{report}", contract.name);
    assert!(report.differences().next().is_none(), "{}\n{report}", contract.name);
    assert!(report.faulty() >= faulty);
    report
}

#[test]
fn types_of_bundles_agree_with_their_schemas() {
    let report = run(PROVIDER_BUNDLES, sample_or_all(9_000, 150_000), 1);
    assert!(report.reasons().keys().copied().eq(Stricter::ALL), "{report}");
    let unmade: Vec<_> =
        faults().into_iter().filter(|fault| !report.answers().contains_key(fault.name)).collect();
    assert!(unmade.is_empty(), "{unmade:?}");
}

#[test]
fn types_of_the_provisioner_agree_with_their_schemas() {
    run(PROVISIONER, sample_or_all(3_000, 150_000), 2);
}
