//! Tests of the algorithms that come with the model.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::graph::circles;
use counterpart_model::rpc::path_matches;
use counterpart_model::wildcard::is_match;
use counterpart_model::{Literal, Node};

#[test]
fn only_cycles_are_found() {
    let edges = vec![vec![1], vec![2], vec![0, 3], vec![3], vec![0]];
    let mut found = circles(&[0, 1, 2, 3, 4], &edges);
    found.sort();
    assert_eq!(found, [vec![0, 1, 2], vec![3]]);
    assert_eq!(circles(&[0, 1, 4], &edges), Vec::<Vec<usize>>::new());
}

#[test]
fn a_long_chain_needs_no_stack() {
    let length = 200_000;
    let edges: Vec<Vec<usize>> = (0..length).map(|node| vec![(node + 1) % length]).collect();
    let nodes: Vec<usize> = (0..length).collect();
    assert_eq!(circles(&nodes, &edges).len(), 1);
}

#[test]
fn json_text() {
    let value = Literal::Object(vec![
        (
            "a\"b".to_owned(),
            Literal::Array(vec![Literal::Null, Literal::Boolean(true), Literal::Integer(-3)]),
        ),
        ("n".to_owned(), Literal::Number("1.50".to_owned())),
        ("s".to_owned(), Literal::String("\u{1}\n".to_owned())),
    ]);
    assert_eq!(value.to_json(), r#"{"a\"b":[null,true,-3],"n":1.50,"s":"\u0001\n"}"#);
}

#[test]
fn paths_match_whole_parts_at_either_end() {
    for path in [".", ".shop", ".shop.Order", ".shop.Order.id", "id", "Order.id", "shop.Order.id"] {
        assert!(path_matches(path, "shop.Order.id"), "{path}");
    }
    for path in
        ["", "..", ".sho", ".shop.", ".Order.id", "shop", "Order", "der.id", ".shop.Order.id.x"]
    {
        assert!(!path_matches(path, "shop.Order.id"), "{path}");
    }
}

#[test]
fn a_star_matches_any_text() {
    for (pattern, text, expected) in [
        ("/a", "/a/b", false),
        ("/a/*", "/a/b/c", true),
        ("/a/**", "/a/b", true),
        ("/a/*", "/ab", false),
        ("*.v1*dev*", "x.v1development", true),
        ("*b*a*", "ab", false),
        ("ab*ba", "aba", false),
    ] {
        assert_eq!(is_match(pattern, text), expected, "{pattern} {text}");
    }
}

#[test]
fn patterns_are_found_in_keys_of_nested_maps_and_in_assertions() {
    let document = "
openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths: {}
components:
  schemas:
    Labels:
      type: array
      items: { type: [object, 'null'], propertyNames: { pattern: ^a }, additionalProperties: { type: integer } }
    Name: { type: string, not: { anyOf: [{ pattern: ^b }, { maxLength: 1 }] } }
";
    let files = |_: &Path| Ok(document.as_bytes().to_vec());
    let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
    let root = Path::new("openapi.yaml");
    let workspace =
        Workspace::load_with_overlays(root, &[], &files, &mut sources, &mut diagnostics).unwrap();
    let version = Version::of(workspace.root(), &mut diagnostics).unwrap();
    let options = counterpart_openapi::Options::default();
    let resolver = Resolver::new(&workspace, version);
    let lowered = counterpart_openapi::lower(&resolver, &options).0;

    let mut patterns = Vec::new();
    lowered.unwrap().contract.visit(&mut |node| {
        if let Node::Pattern(pattern) = node {
            patterns.push(pattern.ecma.clone());
        }
    });
    patterns.sort();
    assert_eq!(patterns, ["^a", "^b"]);
}
