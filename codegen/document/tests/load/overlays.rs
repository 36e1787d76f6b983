//! Overlays: what targets select, and what actions do.

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::Workspace;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::to_json;

/// The document as JSON, or the message of the error.
fn overlaid(document: &str, actions: &str) -> String {
    let overlay = format!("overlay: 1.1.0\nactions: [{actions}]");
    let files = BTreeMap::from([
        ("a.yaml".into(), document.into()),
        (PathBuf::from("b.yaml"), overlay.into_bytes()),
    ]);
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace = Workspace::load_with_overlays(
        Path::new("a.yaml"),
        &["b.yaml".into()],
        &files,
        &mut sources,
        &mut diagnostics,
    );
    workspace.map_or_else(
        || diagnostics.iter().map(|found| found.message.as_str()).collect(),
        |all| to_json(all.root()),
    )
}

#[test]
fn targets() {
    let document = "{ a/b: [{ n: 1, x-y: q }, { n: 2 }, { m: { n: 3 } }], 200: ok }";
    for (target, left) in [
        ("$['a/b'][0,-1]", r#"{"a/b":[{"n":2}],"200":"ok"}"#),
        ("$.*[*]", r#"{"a/b":[],"200":"ok"}"#),
        ("$..n", r#"{"a/b":[{"x-y":"q"},{},{"m":{}}],"200":"ok"}"#),
        ("$.*[?@.x-y == 'q' || @.m.n >= 3]", r#"{"a/b":[{"n":2}],"200":"ok"}"#),
        ("$.*[?(@.n && !(@.n < 2.0))]", r#"{"a/b":[{"n":1,"x-y":"q"},{"m":{"n":3}}],"200":"ok"}"#),
        ("$.*[?@.n != 1]", r#"{"a/b":[{"n":1,"x-y":"q"}],"200":"ok"}"#),
        ("$[200, 'a/b']", "{}"),
        ("$", "cannot remove the entire document"),
        ("paths", "invalid JSONPath: expected `$` before `paths`"),
        ("$.a[", "invalid JSONPath: expected a quoted name, an index, `*` or `?` at the end"),
        ("$.a[0:2]", "invalid JSONPath: slices are not supported; list the indices"),
        ("$[?length(@) > 1]", "invalid JSONPath: functions such as `length` are not supported"),
    ] {
        assert_eq!(
            overlaid(document, &format!("{{ target: {target:?}, remove: true }}")),
            left,
            "{target}"
        );
    }
}

#[test]
fn actions() {
    let document = "{ a: { b: 1, c: [1] }, d: x }";
    for (actions, result) in [
        (
            "{ target: $.a, update: { b: { e: null }, c: [2], f: true } }",
            r#"{"a":{"b":{"e":null},"c":[1,2],"f":true},"d":"x"}"#,
        ),
        (
            "{ target: $.a.c, update: { n: 1 } }, { target: $..n, update: é }",
            r#"{"a":{"b":1,"c":[1,{"n":"é"}]},"d":"x"}"#,
        ),
        (
            "{ target: $, update: { g: {} } }, { target: $.g, copy: $.a }, { target: $.a, remove: true }",
            r#"{"d":"x","g":{"b":1,"c":[1]}}"#,
        ),
        ("{ target: $.a, update: 1 }", "an object can only be updated with an object"),
        ("{ target: $.a, copy: $.* }", "`copy` must select exactly one value, found 2"),
        ("{ target: $.a }", "an action requires one of `update`, `copy` or `remove: true`"),
    ] {
        assert_eq!(overlaid(document, actions), result);
    }
}

#[test]
fn arrays_and_objects_are_compared_by_content() {
    let document =
        "{ x: [1, { a: b, c: d }], all: [[1.0, { c: d, a: b }], [1, { a: b }], [1], {}] }";
    let left = overlaid(document, "{ target: '$.all[?@ != $.x]', remove: true }");
    assert!(left.ends_with(r#""all":[[1.0,{"c":"d","a":"b"}]]}"#), "{left}");
}

#[test]
fn a_reusable_action_applies_to_each_target() {
    let reference = "$ref: '#/components/actions/a~1b'";
    // The helper closes the last list.
    let actions = format!(
        "{{ {reference}, target: $.a }}, {{ {reference}, target: $.b }}]
components: {{ actions: {{ a/b: {{ fields: {{ update: {{ c: 1 }} }} }} }} }}
x-end: ["
    );
    assert_eq!(overlaid("{ a: {}, b: {} }", &actions), r#"{"a":{"c":1},"b":{"c":1}}"#);
}

#[test]
fn names_in_large_objects_are_found_after_a_change() {
    let document = (0..40).map(|at| format!("k{at}: 0\n")).collect::<Vec<_>>().concat();
    let actions = "{ target: $.k0, remove: true }, { target: $, update: { a: 1, k0: 1 } }, { target: $.a, update: 2 }";
    let result = overlaid(&document, actions);
    assert!(
        result.starts_with(r#"{"k1":0,"#) && result.ends_with(r#""k39":0,"a":2,"k0":1}"#),
        "{result}"
    );
}
