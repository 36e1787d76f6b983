//! Properties of the comparison that hold for every document: edits without a meaning make no
//! difference, and a real change is reported for exactly the operations that it reaches.
//!
//! The documents are the contracts of this repository and those in the folder that
//! `COUNTERPART_CORPUS` names.

#![expect(clippy::panic, reason = "a test fails by a panic")]

mod changes;
mod document;
mod schemas;
mod shrink;
mod steps;

use std::collections::BTreeSet;

use counterpart_diff::evolution::{Change, Versioned};
use counterpart_model::{Contract, Literal};
use counterpart_test_support::random::Random;

use document::{Tree, documents, lowered};
use schemas::Pointer;
use steps::{ADDED, Step};

/// Differences between a document and what steps make of it, operations that were added not
/// counted.
fn differences(old: &Contract, document: &Literal, steps: &[Step]) -> Result<Vec<String>, String> {
    let mut edited = document.clone();
    steps.iter().for_each(|step| step.apply(&mut edited));
    let new = lowered(&edited)?;
    let changes = new.changes_since(old);
    let is_added =
        |change: &Change| change.affected.iter().all(|one| one.operation.starts_with(ADDED));
    Ok(changes.iter().filter(|change| !is_added(change)).map(ToString::to_string).collect())
}

#[test]
fn edits_without_a_meaning_make_no_difference() {
    for (name, document, seeds) in documents() {
        let Ok(old) = lowered(&document) else { continue };
        for seed in 0..seeds {
            let mut random = Random::new(seed);
            let steps: Vec<Step> = (0..6).map(|_| Step::random(&mut random)).collect();
            if differences(&old, &document, &steps) == Ok(Vec::new()) {
                continue;
            }
            let steps = shrink::list(&steps, &|steps| {
                differences(&old, &document, steps) != Ok(Vec::new())
            });
            let found = |document: &Literal| differences(&lowered(document)?, document, &steps);
            let small = shrink::document(&document, &|document| {
                found(document).is_ok_and(|found| !found.is_empty())
            });
            let found = found(&small);
            let small = small.to_json();
            panic!(
                "{name}, seed {seed}: {steps:?} should make no difference, but {found:#?}\nin {small}"
            );
        }
    }
}

/// The operations that use the schema at a place, and those for which a change of that schema is
/// reported.
fn users_and_reported(document: &Literal, place: &Pointer) -> Option<[BTreeSet<String>; 2]> {
    let mut edited = document.clone();
    let schema = edited.at_mut(place)?;
    *schema = changes::change(schema)?;
    let old = lowered(document).ok()?;
    let new = lowered(&edited).ok()?;
    let generated: BTreeSet<&str> =
        new.operations.iter().map(|operation| operation.names.wire.as_str()).collect();
    let users = changes::users(document, place)?
        .into_iter()
        .filter(|user| generated.contains(user.as_str()));
    let reported = new
        .changes_since(&old)
        .into_iter()
        .flat_map(|change| change.affected)
        .map(|affected| affected.operation);
    Some([users.collect(), reported.collect()])
}

/// A document in which schemas are used where lowering does not support them: in headers with
/// `content`.
const UNSUPPORTED: &str = "ogen-http-responses.json";

#[test]
fn a_change_is_reported_for_the_operations_that_it_reaches() {
    for (name, document, seeds) in
        documents().into_iter().filter(|(name, ..)| !name.ends_with(UNSUPPORTED))
    {
        for seed in 0..2 * seeds {
            let Some(place) = changes::pick(&document, &mut Random::new(seed)) else { continue };
            let is_exact = |document: &Literal| {
                users_and_reported(document, &place)
                    .is_none_or(|[users, reported]| users == reported)
            };
            if !is_exact(&document) {
                let small = shrink::document(&document, &|document| !is_exact(document));
                let found = users_and_reported(&small, &place);
                let small = small.to_json();
                panic!(
                    "{name}, seed {seed}: [users, reported] of {place:?} are {found:#?}\nin {small}"
                );
            }
        }
    }
}
