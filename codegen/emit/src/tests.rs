//! Whole crates: versions, the root, the manifest, the page; and the same output twice.

use counterpart_model::{Contract, Version};

use crate::options::{Acceptance, Evolution, File, Options, Sides};
use crate::testing::alike::alike;
use crate::testing::bundles::bundles;
use crate::testing::options;

fn emit(contract: &Contract, options: &Options) -> Vec<File> {
    crate::emit(contract, options).0
}

fn file(path: &str) -> String {
    let evolution = Evolution {
        versions: vec![Version { text: "1.3.0".to_owned(), rust: "V1_3_0".to_owned() }],
        services: vec![Acceptance {
            accepted: Vec::new(),
            notes: vec!["PatchBundle: problem code `stale` (409) added".to_owned()],
        }],
        clients: Acceptance { accepted: vec!["V1_3_0".to_owned()], notes: Vec::new() },
    };
    let files = emit(&bundles(), &Options { evolution: Some(evolution), ..options() });
    files.into_iter().find(|file| file.path == path).map_or_default(|file| file.text)
}

#[test]
fn versions() {
    insta::assert_snapshot!(file("src/version.rs"));
}

#[test]
fn nothing_asks_for_a_version_before_the_first_one_is_published() {
    let files = emit(&bundles(), &Options { evolution: None, ..options() });
    let asks = |text: &str| {
        ["version::", "type Implements", "mod version"].iter().any(|words| text.contains(words))
    };
    let asking: Vec<&str> =
        files.iter().filter(|file| asks(&file.text)).map(|file| file.path.as_str()).collect();
    assert_eq!(asking, [""; 0]);
}

#[test]
fn root() {
    insta::assert_snapshot!(file("src/lib.rs"));
}

#[test]
fn manifest() {
    insta::assert_snapshot!(file("Cargo.toml"));
}

#[test]
fn taxonomy() {
    insta::assert_snapshot!(file("src/taxonomy.rs"));
}

#[test]
fn page() {
    insta::assert_snapshot!(crate::page(&bundles()));
}

#[test]
fn generating_twice_gives_equal_files() {
    assert_eq!(emit(&bundles(), &options()), emit(&bundles(), &options()));
}

#[test]
fn operations_that_only_clients_have() {
    let shown = ["src/client/links.rs", "src/server.rs", "src/surface.rs", "src/taxonomy.rs"];
    let files = emit(&alike(), &options());
    let files: String = files
        .into_iter()
        .filter(|file| shown.contains(&file.path.as_str()))
        .map(|f| f.text)
        .collect();
    insta::assert_snapshot!(files + &crate::page(&alike()));
}

#[test]
fn a_crate_without_a_client_has_no_operations_that_only_clients_have() {
    let has_operation = |sides| {
        let files = emit(&alike(), &Options { sides, ..options() });
        files.iter().any(|file| file.text.contains("ShareFile"))
    };
    assert_eq!([Sides::Server, Sides::Client, Sides::Both].map(has_operation), [false, true, true]);
}

#[test]
fn the_page_shows_pass_through_operations() {
    let mut contract = bundles();
    let rest = "path".to_owned();
    let methods = counterpart_model::PassedMethods::Any;
    contract.operations[0].policy.pass_through =
        Some(counterpart_model::PassThrough { rest, methods });
    let page = crate::page(&contract);
    let rows: Vec<_> = page
        .lines()
        .filter(|row| row.contains("(pass-through; `path` is the rest of the path)"))
        .collect();
    assert!(matches!(*rows, [row] if row.starts_with("| any |")), "{page}");
}
