//! The forms in which people have definitions, and invalid ones.

use counterpart_crd::holds_definitions;

use crate::{GREETINGS, edited, of_file, of_folder, with_properties};

const MODULE: &str = "src/example_com/v1/greeting.rs";

const KUSTOMIZATION: &str =
    "kind: Kustomization\npatches:\n- target:\n    kind: CustomResourceDefinition\n";

fn as_item(document: &str) -> String {
    format!("- {}\n", document.trim_end().replace('\n', "\n  "))
}

#[test]
fn each_form_yields_the_same_types() {
    let role = "kind: ClusterRole\nrules: [{ apiGroups: [apiextensions.k8s.io] }]\n";
    let forms = [
        format!("\u{feff}{}", GREETINGS.replace('\n', "\r\n")),
        edited("metadata: { name", "metadata: { resourceVersion: '7', name"),
        format!("# Licence\n---\n{GREETINGS}---\n"),
        format!("{role}---\n{{{{ broken\n---\n{GREETINGS}...\n---\n{GREETINGS}"),
        format!("apiVersion: v1\nkind: List\nitems:\n{}{}", as_item(role), as_item(GREETINGS)),
        format!(
            "kind: CustomResourceDefinitionList\nitems:\n{}",
            as_item(&GREETINGS[GREETINGS.find("metadata").unwrap()..])
        ),
    ];
    let expected = of_file(GREETINGS);
    for form in &forms {
        let output = of_file(form);
        assert_eq!(output.diagnostics, "", "{form}");
        assert_eq!(
            output.file(MODULE).replace("greetings.example.com.yaml", "greetings.yaml"),
            expected.file(MODULE)
        );
        // The copy is a definition of its own, which a program can install.
        let copy = output.files.iter().find(|file| file.path.starts_with("definitions/")).unwrap();
        assert!(!copy.text.contains("ClusterRole") && !copy.text.contains("resourceVersion"));
        assert_eq!(of_file(&copy.text).file(MODULE), expected.file(MODULE));
    }
}

#[test]
fn other_files_in_a_folder_are_passed_over() {
    let files: [(&str, &[u8]); 6] = [
        ("greetings.yaml", GREETINGS.as_bytes()),
        ("kustomization.yaml", KUSTOMIZATION.as_bytes()),
        ("README.md", GREETINGS.as_bytes()),
        ("empty.yml", b""),
        ("latin.yaml", b"name: \xE4"),
        ("package.json", b"{"),
    ];
    let output = of_folder(&files);
    assert_eq!((output.files, output.diagnostics), (of_file(GREETINGS).files, String::new()));
}

#[test]
fn each_version_can_have_a_file_of_its_own() {
    let old = edited("name: v1", "name: v0")
        .replace("storage: true", "storage: false")
        .replace("served: true", "served: false");
    assert!(of_file(&old).file("src/lib.rs").contains("pub use self::example_com::v0::"));
    let both = of_folder(&[("v0.yaml", old.as_bytes()), ("v1.yaml", GREETINGS.as_bytes())]);
    assert!(both.file("src/example_com.rs").ends_with("pub mod v0;\npub mod v1;\n"));
    assert!(both.file("src/lib.rs").contains("pub use self::example_com::v1::"));
}

#[test]
fn a_mention_is_not_a_definition() {
    let folder = tempfile::tempdir().unwrap();
    let holds = |text: &str| {
        std::fs::write(folder.path().join("input.yaml"), text).unwrap();
        holds_definitions(&folder.path().join("input.yaml"))
    };
    assert!(holds(GREETINGS) && holds(&edited("scope: ", "scope: [")));
    assert!(
        !holds(KUSTOMIZATION)
            && !holds("openapi: 3.1.0\ninfo: { title: CustomResourceDefinition }")
    );
}

#[test]
fn invalid_input_is_an_error_with_its_place() {
    let latin1 = [GREETINGS.as_bytes(), b"# caf\xE9"].concat();
    let edits = [
        ("k8s.io/v1", "k8s.io/v1beta1"),
        ("kind: CustomResourceDefinition", "kind: Deployment"),
        ("group: example.com", "group: ''"),
        ("kind: Greeting", "kind: 'Greet ing'"),
        ("scope: Namespaced", "scope: Planet"),
        ("  versions:", "  version:"),
        ("name: v1", "name: ../v1"),
        ("openAPIV3Schema", "schema"),
        ("scope: ", "scope: ]"),
    ];
    let texts =
        edits.iter().map(|(from, to)| format!("kind: Namespace\n---\n{}", edited(from, to)));
    let twice = format!("{GREETINGS}---\n{}", edited("maxLength: 100", "maxLength: 99"));
    let mut found = Vec::new();
    for content in
        texts.chain([twice, KUSTOMIZATION.to_owned()]).map(String::into_bytes).chain([latin1])
    {
        let output = of_folder(&[("crd.yaml", &content)]);
        assert_eq!(output.paths(), [""; 0]);
        found.extend(output.diagnostics.lines().take(2).map(str::to_owned));
    }
    insta::assert_snapshot!(found.join("\n"));
}

#[test]
fn a_scalar_that_kubernetes_reads_differently_is_reported() {
    for (property, expected) in [
        ("a: { type: integer, default: 0644 }", "reads `0644` as `420`"),
        ("a: { type: integer, maximum: 1_000 }", "reads `1_000` as `1000`"),
        ("a: { type: integer, minimum: -0x1F }", "reads `-0x1F` as `-31`"),
        ("a: { type: integer, default: 0b11 }", "reads `0b11` as `3`"),
        ("a: { type: boolean, default: yes }", "reads `yes` as `true`"),
        ("a: { type: string, enum: [auto, Off] }", "reads `Off` as `false`"),
        ("a: { type: string, default: 1234e5678 }", "`1234e5678` is too large"),
        ("y: { type: integer }", "reads the key `y` as `true`"),
        ("1.10: { type: integer }", "reads the key `1.10` as `1.1`"),
    ] {
        let diagnostics = of_file(&with_properties(property)).diagnostics;
        assert!(diagnostics.contains("CP6004") && diagnostics.contains(expected), "{diagnostics}");
    }

    let unambiguous =
        "'y': { type: string, enum: ['on', !!str off, 12:30:45, 2030-01-31, 1.2.3, -inf, nan] }
        404: { type: number, enum: [0, 007, 089, 0x1F, 0o17, -1.50, .5, 1e3, 18446744073709552000] }
        true: { type: boolean, default: False }
        b:";
    let block = "b:\n                  type: string\n                  description: |-\n                    no\n";
    let diagnostics = of_file(&with_properties(unambiguous).replace("b:\n", block)).diagnostics;
    assert!(!diagnostics.contains("CP6004") && !diagnostics.contains("error"), "{diagnostics}");
}
