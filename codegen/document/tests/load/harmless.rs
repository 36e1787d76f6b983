//! YAML that has no effect on the contract stops nothing.

use crate::{Read, to_json};

#[test]
fn empty_documents_do_not_count() {
    for text in ["a: 1\n---", "a: 1\n---\n# end\n...\n---\n", "---\n# licence\n---\na: 1\n"] {
        assert_eq!(to_json(Read::new("a.yaml", text).whole().root()), r#"{"a":1}"#, "{text}");
    }
    assert_eq!(Read::new("a.yaml", "a: 1\n---\n---\nb: 2\n").codes(), ["CP0035"]);
}

#[test]
fn only_an_extension_for_other_tools_may_have_what_json_lacks() {
    for (text, code) in [
        ("x-aws: { uri: [!Sub a] }", "CP0038"),
        ("get:\n  x-aws: !If [a, b]", "CP0038"),
        ("x-aws: { timeout: .inf }", "CP0038"),
        ("x-aws:\n  {a}: b", "CP0038"),
        ("x-ms-paths: { /a: { x-aws: !Ref a } }", "CP0038"),
        ("get: &get { x-aws: !Ref a }", "CP0038"),
        ("x-shared: { Kind: &kind { enum: [!Ref a] } }", "CP0033"),
        ("x-amazon-integration: &common { uri: !Sub a }", "CP0038"),
        ("x-amazon-all: { a: !Sub a }\nx-amazon-one: { $ref: '#/x-amazon-all/a' }", "CP0038"),
        ("x-shared: &kind !Ref a", "CP0033"),
        ("x-shared: { Kind: !Ref a }\nb: { $ref: '#/x-shared/Kind' }", "CP0033"),
        ("x-enum-varnames: [!Ref a]", "CP0033"),
        ("x-ms-paths: !include a.yaml", "CP0033"),
        ("x-counterpart: { gate: !Ref a }", "CP0033"),
        ("headers: { x-trace: !include a.yaml }", "CP0033"),
        ("x-aws: a\ninfo: !include a.yaml", "CP0033"),
    ] {
        assert_eq!(Read::new("a.yaml", text).codes(), [code], "{text}");
    }
}

#[test]
fn a_merge_conflict_is_named() {
    for (name, text) in [
        ("a.yaml", "a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> main\n"),
        ("a.json", "{\n<<<<<<< HEAD\n\"b\": 1\n=======\n\"b\": 2\n>>>>>>> main\n}"),
    ] {
        let shown = Read::new(name, text).shown();
        assert!(shown.contains(&format!("merge conflict\n --> {name}:2:1")), "{shown}");
    }
}
