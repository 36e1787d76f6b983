//! The crate for a small definition, and definitions that are not supported.

use std::path::{Path, PathBuf};

use counterpart_crd::{Request, generate};
use counterpart_diagnostic::render::{Style, text};
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{File, Membership, Package, Runtime};

fn run(name: &str) -> (Vec<File>, String) {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures").join(name);
    run_file(&path)
}

fn run_file(path: &Path) -> (Vec<File>, String) {
    let package =
        Package { name: "greetings".to_owned(), runtime: Runtime::Workspace, membership: Membership::Inheriting };
    let request = Request {
        definitions: vec![path.to_owned()],
        name: "greetings".to_owned(),
        package,
        shown: "crds".to_owned(),
        command: "cargo test".to_owned(),
    };
    let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
    let files = generate(&request, &mut sources, &mut diagnostics);
    let folder = path.parent().map(|folder| format!("{}/", folder.display())).unwrap_or_default();
    (files, text(&diagnostics, &sources, Style::Plain).replace(&folder, ""))
}

#[test]
fn a_definition_becomes_a_crate() {
    let (files, diagnostics) = run("greetings.yaml");
    assert_eq!(diagnostics, "");
    let (definitions, code): (Vec<File>, Vec<File>) =
        files.into_iter().partition(|file| file.path.starts_with("definitions/"));
    assert_eq!(definitions[0].text, include_str!("fixtures/greetings.yaml"));
    let code: Vec<String> = code.iter().map(|file| format!("# {}\n\n{}", file.path, file.text)).collect();
    insta::assert_snapshot!(code.join("\n"));
}

#[test]
fn the_spelling_of_the_path_makes_no_difference() {
    assert_eq!(run("../fixtures/./greetings.yaml"), run("greetings.yaml"));
}

#[test]
fn unsupported_parts_are_reported_and_the_rest_is_generated() {
    let (files, diagnostics) = run("CP6002.yaml");
    assert!(!files.is_empty());
    insta::assert_snapshot!(diagnostics);
}

#[test]
fn incomplete_definitions_are_errors() {
    let complete = include_str!("fixtures/greetings.yaml");
    let folder = std::env::temp_dir().join(format!("counterpart-crd-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    let path = folder.join("crd.yaml");
    let mut found = String::new();
    for (from, to) in [
        ("kind: CustomResourceDefinition", "kind: Deployment"),
        ("group: example.com", "group: ''"),
        ("kind: Greeting", "kind: 'Greet ing'"),
        ("scope: Namespaced", "scope: Planet"),
        ("storage: true", "storage: false"),
        ("required: [spec]", "required: []"),
        ("            status:\n", "            state:\n"),
        ("openAPIV3Schema", "schema"),
        ("type: object", "type: objct"),
        ("apiVersion", "{"),
    ] {
        assert!(complete.contains(from), "{from}");
        std::fs::write(&path, complete.replace(from, to)).unwrap();
        let (files, diagnostics) = run_file(&path);
        assert!(files.is_empty() || !diagnostics.is_empty(), "{from}");
        let first = diagnostics.lines().next().unwrap_or_default();
        found.push_str(&format!("{to:40} {first}\n"));
    }
    std::fs::remove_dir_all(folder).unwrap();
    insta::assert_snapshot!(found);
}
