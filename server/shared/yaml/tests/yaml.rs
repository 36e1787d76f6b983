//! Values, positions and problems of small documents.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_yaml::{Node, ReadOptions};
use serde_json::{Value, json};

fn problems(text: &str) -> Vec<String> {
    let mut problems = Vec::new();
    drop(ReadOptions::default().read(text, &mut problems));
    problems.iter().map(ToString::to_string).collect()
}

fn node(text: &str) -> Node {
    let mut problems = Vec::new();
    let node = ReadOptions::default().read(text, &mut problems);
    assert_eq!(problems, []);
    node.unwrap()
}

#[test]
fn values_have_the_types_of_json() {
    for (text, value) in [
        ("[1, -2.5, 1e3, 012, 0x1F, 1_000]", json!([1, -2.5, 1e3, "012", "0x1F", "1_000"])),
        (
            "[true, False, yes, 'true', ~, null, '']",
            json!([true, false, "yes", "true", null, null, ""]),
        ),
        ("a:\n  b: |\n    two\n    lines\n", json!({"a": {"b": "two\nlines\n"}})),
        ("version: 16.10\n", json!({"version": 16.10})),
    ] {
        let found: Value = node(text).to_json();
        assert_eq!(found, value, "{text}");
    }
}

#[test]
fn values_are_located_by_pointer() {
    let node = node("id: shop\nresources:\n  - id: db\n    settings: {a/b: 1}\n");
    for (pointer, line, column) in [
        ("", 1, 1),
        ("/id", 1, 5),
        ("/resources", 2, 1),
        ("/resources/0/id", 3, 9),
        ("/resources/0/settings/a~1b", 4, 21),
        ("/resources/0/kind", 3, 5),
        ("/resources/7", 2, 1),
    ] {
        let at = node.locate(pointer);
        assert_eq!((at.line, at.column), (line, column), "{pointer}");
    }
}

#[test]
fn all_problems_are_reported_with_their_positions() {
    let text = "a: &x 1\nb: *x\na: !!str 2\n? [1]\n: 2\n---\nc: 3\n";
    let expected = [
        "2:4: error: aliases are not supported; repeat the value",
        "3:10: error: tags such as `!!str` are not supported; use quotes for text",
        "4:3: error: expected a name, found a list, a mapping or an alias",
        "3:1: error: `a` is already set on line 1",
        "6:1: error: a second YAML document starts here, but only one is allowed",
    ];
    assert_eq!(problems(text), expected);
}

#[test]
fn hostile_documents_end_with_a_problem() {
    for text in
        ["[".repeat(100_000), "a: ".repeat(1000), "\u{0}".to_owned(), "\t- a\n b: [".to_owned()]
    {
        assert_eq!(problems(&text).len(), 1, "{}", text.get(..10).unwrap_or(&text));
    }
}

fn with_aliases(text: &str) -> Result<Value, Vec<String>> {
    let mut problems = Vec::new();
    match ReadOptions::default().with_aliases().read(text, &mut problems) {
        Some(node) if problems.is_empty() => Ok(node.to_json()),
        _ => Err(problems.iter().map(ToString::to_string).collect()),
    }
}

#[test]
fn aliases_and_merge_keys_are_resolved_on_request() {
    for (text, value) in [
        ("[&a 1, *a, &a [2], *a]", json!([1, 1, [2], [2]])),
        ("[&a {x: 1, y: 1}, {y: 2, <<: *a}]", json!([{"x": 1, "y": 1}, {"x": 1, "y": 2}])),
        (
            "[&a {x: 1}, &b {x: 2, y: 2}, {<<: [*a, *b]}]",
            json!([{"x": 1}, {"x": 2, "y": 2}, {"x": 1, "y": 2}]),
        ),
        ("{'<<': 1}", json!({"<<": 1})),
    ] {
        assert_eq!(with_aliases(text), Ok(value), "{text}");
    }
    assert_eq!(node("{<<: {x: 1}}").to_json(), json!({"<<": {"x": 1}}));
}

#[test]
fn aliases_cannot_expand_without_a_limit() {
    let levels = |count: usize, copies: usize| {
        let level = |number: usize| {
            format!("- &a{} [{}]\n", number + 1, format!("*a{number}, ").repeat(copies))
        };
        "- &a0 text\n".to_owned() + &(0..count).map(level).collect::<String>()
    };
    for (text, message) in [
        (levels(20, 9), "the aliases expand to more than 8 MiB"),
        (
            format!("- &a {}\n- [{}]", "x".repeat(100_000), "*a, ".repeat(100)),
            "the aliases expand to more than 8 MiB",
        ),
        (levels(64, 1), "the alias nests values more than 64 levels deep"),
        ("&a [*a]".to_owned(), "an alias cannot be inside its own anchor"),
        ("[*a]".to_owned(), "this alias refers to an anchor that isn't defined yet"),
        ("{<<: 1}".to_owned(), "`<<` needs a mapping or a list of mappings"),
    ] {
        let problems = with_aliases(&text).unwrap_err();
        assert!(problems.len() == 1 && problems[0].ends_with(message), "{message}: {problems:?}");
    }
}

#[test]
fn local_tags_are_returned_on_request() {
    let mut tagged = Vec::new();
    let mut problems = Vec::new();
    let options = ReadOptions::default().with_tags(&mut tagged);
    let node = options.read("a: !file 1.10\nb: !!str c\n", &mut problems).unwrap();
    let found: Vec<_> =
        tagged.iter().map(|found| (found.at, found.tag.as_str(), found.text.as_str())).collect();
    assert_eq!(found, [(node.locate("/a"), "!file", "1.10")]);
    assert_eq!(problems.iter().map(|problem| problem.at.line).collect::<Vec<_>>(), [2]);
}
