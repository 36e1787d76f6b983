//! Each action that a help offers removes its diagnostic, and costs nothing.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use counterpart_build::{Build, Product, Sides};
use counterpart_diagnostic::{Code, Diagnostic, codes};
use counterpart_test_support::{corpus, root};

use crate::command::folder;

/// The codes whose actions rename an operation or add a parameter, so only counts are comparable.
const RENAMING: [&Code; 2] = [codes::operation::PATH_COLON, codes::lint::HASHED_OPERATION_ID];

/// The tolerant client for a document with these actions. `None` if the file is no OpenAPI document.
fn generate(document: &Path, actions: &[String], scratch: &Path) -> Option<Product> {
    let overlay = scratch.join("overlay.yaml");
    fs::write(&overlay, format!("overlay: 1.0.0\nactions: [{}]", actions.join(", "))).unwrap();
    let build = Build::new(document).name("api").overlay(overlay);
    let generation = build.sides(Sides::Client).tolerant().generate(&mut |_| ());
    Some(generation.ok()?.into_product())
}

fn losses(product: &Product) -> BTreeSet<(&str, Option<&str>)> {
    let lost = product.diagnostics.lost_parts();
    lost.map(|loss| (loss.name.as_str(), loss.cause.as_ref().map(|cause| cause.code.id))).collect()
}

/// Each operation with its number of parameters.
fn operations(product: &Product) -> BTreeSet<(&str, usize)> {
    let all = product.contract.iter().flat_map(|contract| &contract.operations);
    all.map(|operation| (operation.names.wire.as_str(), operation.parameters.len())).collect()
}

/// Applies the actions of each diagnostic alone, and returns the codes of these diagnostics.
fn apply_each(document: &Path, scratch: &Path) -> BTreeSet<&'static str> {
    let Some(before) = generate(document, &[], scratch) else { return BTreeSet::new() };
    let place = |found: &Diagnostic| (found.code.id, found.labels.first().map(|label| label.span));
    let mut applied = BTreeSet::new();
    for found in before.diagnostics.iter().filter(|found| !found.actions.is_empty()) {
        // A public document can have dozens of these, which differ only in their path.
        if found.code == codes::lint::UNDESCRIBED_BODY && applied.contains(found.code.id) {
            continue;
        }
        let actions: Vec<_> = found.actions.iter().map(ToString::to_string).collect();
        let after = generate(document, &actions, scratch).unwrap();
        let case = format!("{}: {actions:?}", document.display());

        for left in &after.diagnostics {
            assert!(place(left) != place(found), "{case} leaves {left:?}");
            let misses = [codes::load::OVERLAY_TARGET, codes::load::OVERLAY_PATH];
            assert!(!misses.contains(&left.code), "{case} misses its target");
        }
        assert_eq!(after.has_errors(), before.has_errors(), "{case}: {:?}", after.diagnostics);
        if RENAMING.contains(&found.code) {
            assert!(losses(&after).len() < losses(&before).len(), "{case}");
            assert_eq!(operations(&after).len(), operations(&before).len(), "{case}");
        } else {
            let new = &losses(&after) - &losses(&before);
            assert!(new.is_empty(), "{case} loses {new:?}");
            assert!(operations(&after).is_superset(&operations(&before)), "{case}");
        }
        applied.insert(found.code.id);
    }
    applied
}

/// The documents in which every loss has an action.
fn repairable(scratch: &Path) -> [PathBuf; 5] {
    let [openapi, swagger, vendor, frameworks] = ["openapi", "swagger", "vendor", "frameworks"]
        .map(|name| root().join(format!("tests/toolkit/repairs/{name}.yaml")));
    let earlier = scratch.join("3.0.yaml");
    fs::write(&earlier, fs::read_to_string(&openapi).unwrap().replace("3.1.0", "3.0.3")).unwrap();
    [openapi, earlier, swagger, vendor, frameworks]
}

#[test]
fn each_action_for_the_test_documents_removes_its_diagnostic_and_loses_nothing() {
    let scratch = folder("repairs-each");
    let folders = ["diagnostics", "constructs"].map(|name| root().join("tests/toolkit").join(name));
    let files = folders.iter().flat_map(|folder| fs::read_dir(folder).unwrap());
    let files = files.map(|entry| entry.unwrap().path());
    let documents = files.filter(|path| path.extension().is_some_and(|end| end == "yaml"));

    let documents = documents.chain(repairable(&scratch));
    let applied: BTreeSet<_> = documents.flat_map(|path| apply_each(&path, &scratch)).collect();
    assert_eq!(
        Vec::from_iter(applied).join(" "),
        "CP1001 CP1102 CP1104 CP1131 CP1169 CP1170 CP1171 CP1173 CP1174 CP1517 CP1521 CP1531 \
         CP1534 CP1540 CP1541 CP1542 CP1549 CP1560 CP1561 CP1580 CP1582 CP1583 CP1584 \
         CP2930 CP2931 CP2932 CP2933 CP2935"
    );
}

#[test]
fn each_action_for_public_documents_removes_its_diagnostic_and_loses_nothing() {
    let scratch = folder("repairs-public");
    for document in corpus::documents() {
        apply_each(&document, &scratch);
    }
}

#[test]
fn all_actions_together_leave_no_loss() {
    let scratch = folder("repairs-together");
    for document in repairable(&scratch) {
        let before = generate(&document, &[], &scratch).unwrap();
        let lost = losses(&before);
        assert!(!lost.is_empty() && lost.iter().all(|(_, code)| code.is_some()), "{lost:?}");

        let actions: Vec<_> = before
            .diagnostics
            .iter()
            .flat_map(|one| &one.actions)
            .map(ToString::to_string)
            .collect();
        let after = generate(&document, &actions, &scratch).unwrap();
        assert_eq!(losses(&after), BTreeSet::new(), "{}", document.display());
        assert_eq!(operations(&after).len(), after.declared);
        assert!(!after.is_faulty(), "{:?}", after.diagnostics);
    }
}
