//! Refiles public documents, and compares each layout with the original.

use std::collections::BTreeSet;
use std::panic::catch_unwind;
use std::path::{Path, PathBuf};

use counterpart_build::verdict::Change;
use counterpart_build::{Build, Layout as Output, Membership, Package, Product, Runtime};
use counterpart_test_support::components::component;

use super::refile::{Layout, refile};
use crate::command::folder;

/// Each line has a variable that names a directory, and a document in it.
const DOCUMENTS: &str = include_str!("documents.tsv");

fn documents(variable: &str) -> Vec<PathBuf> {
    let Some(folder) = component(variable) else { return Vec::new() };
    let rows = DOCUMENTS.lines().filter_map(|line| line.split_once('\t'));
    let rows: Vec<_> = rows.filter(|row| row.0 == variable).map(|row| folder.join(row.1)).collect();
    assert!(!rows.is_empty());
    rows
}

fn build(document: &Path) -> Build {
    let runtime = Runtime::Version(env!("CARGO_PKG_VERSION").to_owned());
    let package = Package { name: "api".to_owned(), runtime, membership: Membership::Plain };
    let build = Build::new(document).name("api").shown("openapi.json");
    build.layout(Output::Crate(package))
}

fn generate(build: &Build) -> Product {
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{build:?}: {:?}", product.diagnostics);
    product
}

fn types(product: &Product) -> impl Iterator<Item = &str> {
    let files = product.files.iter().filter(|file| file.path.starts_with("src/types"));
    files.map(|file| file.text.as_str())
}

/// Returns the items in the `types` module, apart from hidden ones.
fn visible_items(product: &Product) -> BTreeSet<&str> {
    let items = types(product).flat_map(|text| text.trim_end().split("\n\n"));
    items.filter(|item| !item.starts_with("#[doc(hidden)]")).collect()
}

fn changes(old: &Path, new: &Path) -> Vec<Change> {
    let diff = build(new).diff(&build(old)).unwrap();
    diff.verdict.unwrap().report.changes
}

/// Returns the changes between a document and the `openapi.json` of its crate.
fn changes_in_bundle(document: &Path, product: &Product) -> Vec<Change> {
    let bundle = product.files.iter().find(|file| file.path == "openapi.json").unwrap();
    let path = document.with_file_name("bundle.json");
    std::fs::write(&path, &bundle.text).unwrap();
    changes(document, &path)
}

/// Returns the sentences of the changes that count in a layout. An unlisted schema only gets a type
/// if one is needed, so Rust names can differ there.
fn sentences(changes: &[Change], layout: Layout) -> BTreeSet<&str> {
    let is_about_rust = |rule: &str| rule.starts_with("rust-") || rule.starts_with("schema-");
    let counted =
        changes.iter().filter(|one| !(layout.is_unlisted() && is_about_rust(one.rule.id)));
    counted.map(|change| change.sentence.as_str()).collect()
}

/// Returns true if a sentence names a schema whose file nothing refers to. Such a file isn't part of
/// the contract.
fn names_unread_file(sentence: &str, root: &Path, product: &Product) -> bool {
    let mut files = sentence.split('`').map(|name| root.with_file_name(format!("{name}.json")));
    files.any(|file| file.exists() && !product.documents.contains(&file))
}

fn check(document: &Path) {
    let folder = folder(&format!("layouts-{}", document.file_name().unwrap().display()));
    let original = refile(document, Layout::Original, &folder);
    let expected = generate(&build(&original));
    let expected_in_bundle = changes_in_bundle(&original, &expected);

    for (layout, root) in Layout::SPLIT.map(|layout| (layout, refile(document, layout, &folder))) {
        let name = root.display();
        let product = generate(&build(&root));
        let is_warned = product.diagnostics.iter().any(|found| found.code.id == "CP1168");
        if !layout.is_unlisted() {
            let [items, expected] = [&product, &expected].map(visible_items);
            let differing: Vec<_> = items.symmetric_difference(&expected).collect();
            assert!(differing.is_empty() && !is_warned, "{name}: {differing:#?}");
        }
        if !is_warned {
            let mut changes = changes(&original, &root);
            changes.retain(|change| !names_unread_file(&change.sentence, &root, &product));
            assert_eq!(sentences(&changes, layout), BTreeSet::new(), "{name}");
            let in_bundle = changes_in_bundle(&root, &product);
            let expected = sentences(&expected_in_bundle, layout);
            assert_eq!(sentences(&in_bundle, layout), expected, "{name}");
        }
    }
}

/// Checks every document, even after one has failed.
fn check_all(variable: &str) {
    let mut failed = documents(variable);
    failed.retain(|document| catch_unwind(|| check(document)).is_err());
    assert!(failed.is_empty(), "{failed:#?}");
}

#[test]
fn corpus_documents_mean_the_same_in_every_layout() {
    check_all("COUNTERPART_CORPUS");
}

#[test]
fn camara_documents_mean_the_same_in_every_layout() {
    check_all("COUNTERPART_CAMARA");
}
