//! The shapes of the interface `V1`, and what happens where they do not suffice.

use std::path::Path;

use counterpart_crd::{Request, generate};
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{File, Interface};

use crate::{GREETINGS, code, edited, of_file, of_folder, package, with_properties};

fn of_fixture(name: &str) -> Vec<File> {
    let request = Request {
        definitions: vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures").join(name)],
        name: "greetings".to_owned(),
        package: package(),
        shown: "crds".to_owned(),
        command: "cargo test".to_owned(),
    };
    let mut diagnostics = Diagnostics::default();
    let files = generate(&request, &mut Sources::default(), &mut diagnostics);
    assert_eq!(diagnostics, Diagnostics::default());
    files
}

#[test]
fn a_definition_becomes_a_crate() {
    let files = of_fixture("greetings.yaml");
    assert!(
        files
            .iter()
            .any(|file| file.path == "definitions/greetings.yaml" && file.text == GREETINGS)
    );
    insta::assert_snapshot!(code(&files));
}

#[test]
fn the_spelling_of_the_path_makes_no_difference() {
    assert_eq!(of_fixture("../fixtures/./greetings.yaml"), of_fixture("greetings.yaml"));
}

#[test]
fn a_kind_that_does_not_fit_gets_the_new_shapes_and_changes_no_other() {
    let other = edited("required: [spec]", "required: []").replace("Greeting", "Farewell");
    let both = of_folder(
        &[("greetings.yaml", GREETINGS.as_bytes()), ("z.yaml", other.as_bytes())],
        Interface::V1,
    );
    assert_eq!(both.diagnostics, "");
    assert_eq!(
        both.file("src/greeting.rs"),
        of_file(GREETINGS, Interface::V1).file("src/greeting.rs")
    );
    insta::assert_snapshot!(both.file("src/lib.rs"));
}

#[test]
fn patterns_have_the_meaning_of_go() {
    let output = of_file(
        &with_properties("word: { type: string, pattern: '^(?i)[[:alpha:]]\\d$' }"),
        Interface::V1,
    );
    assert_eq!(output.diagnostics, "");
    assert!(output.file("src/greeting.rs").contains("\"^(?i)[[:alpha:]][0-9]$\""));
}

#[test]
fn each_kind_of_loss_is_a_warning_that_names_the_new_interface() {
    let text = with_properties(
        "keep: { type: object, properties: { a: { type: string } }, x-kubernetes-preserve-unknown-fields: true }
         whole: { type: object, x-kubernetes-preserve-unknown-fields: true }
         timeout: { type: string, format: duration }",
    ) + "            extra: { type: string }\n";
    insta::assert_snapshot!(of_file(&text, Interface::V1).diagnostics);
    assert_eq!(of_file(&text, Interface::V2).diagnostics, "");
}
