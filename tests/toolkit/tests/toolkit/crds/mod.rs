//! Code from CustomResourceDefinitions compiles without warnings, and reading an object and writing
//! it back loses nothing.
//!
//! Each test makes a workspace with generated crates and the program `crds/fixtures/round_trip.rs`,
//! which tries random objects of every kind in them.

mod known;
mod names;
mod project;
mod versions;

use std::path::PathBuf;

use counterpart_build::Layout;
use counterpart_test_support::components::component;
use counterpart_test_support::random::{Random, folder_size, sample_or_all, sample_within, seed};
use counterpart_test_support::root;

use project::Project;

/// The size of the public definitions that are compiled in each run. All are generated.
const COMPILED_BYTES: u64 = 120_000;

/// One project for all definitions of our own, since linking takes longer than compiling them.
#[test]
fn own_definitions_compile_and_lose_nothing() {
    let mut project = Project::new("own");
    let fixtures = root().join("tests/toolkit/crds/fixtures");
    project.add_modules(&fixtures.join("things.yaml"));
    project.add_checks(&std::fs::read_to_string(fixtures.join("behavior.rs")).unwrap());
    project.add_checks(&std::fs::read_to_string(fixtures.join("own_resource.rs")).unwrap());

    let known = project.input("known", &known::definition());
    project.add_crate("known", &known);
    project.add_checks(&known::checks());

    for round in 0..sample_or_all(1, 8) {
        let input = project.input(
            &format!("names{round}"),
            &names::definitions(&mut Random::new(seed() * 8 + round)),
        );
        project.add_crate(&format!("names{round}"), &input);
    }
    project.run();
}

#[test]
fn public_definitions_compile_and_lose_nothing() {
    let Some(material) = component("COUNTERPART_CRDS") else { return };
    let mut sets: Vec<PathBuf> =
        std::fs::read_dir(material).unwrap().map(|entry| entry.unwrap().path()).collect();
    sets.retain(|set| set.is_dir());
    sets.sort();
    assert!(sets.len() >= 12, "{sets:?}");
    let compiled = sample_within(sets.clone(), COMPILED_BYTES, |set| folder_size(set));

    let mut project = Project::new("public");
    for set in &sets {
        let name = set.file_name().unwrap().to_str().unwrap().replace(['-', '.'], "_");
        if compiled.contains(set) {
            project.add_crate(&format!("{name}_kinds"), set);
        } else {
            assert_ne!(project::generate(set, Layout::Modules), []);
        }
    }
    project.run();
}
