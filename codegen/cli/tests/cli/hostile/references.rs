//! References in cycles and in chains that double give an `openapi.json` in which each reference
//! resolves, within limits of memory and time.

use std::path::Path;
use std::process::Output;

use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

use super::start;
use crate::command::text;
use crate::init::{empty, read};

const GENERATE: [&str; 4] = ["generate", "openapi.json", "--output", "api"];

/// Runs the CLI with more time than other hostile documents get. A debug build can take 13 seconds
/// to use up the loader's budget for references, and longer on a busy machine.
fn capped(folder: &Path, arguments: &[&str]) -> Output {
    super::capped(folder, arguments, 120)
}

fn reference(text: &str) -> Value {
    json!({ "$ref": text })
}

/// Returns a path item whose callback is a reference.
fn calling(callback: &str) -> Value {
    json!({ "post": {
        "responses": { "204": { "description": "Done." } },
        "callbacks": { "next": { "{$request.query.url}": reference(callback) } },
    } })
}

fn document(paths: &Value) -> Value {
    json!({ "openapi": "3.1.0", "info": { "title": "A", "version": "1.0.0" }, "paths": paths })
}

/// Adds the extensions `x-0` and so on, each of which refers to the next under these names.
fn add_chain(document: &mut Value, length: usize, names: &[&str], end: Value) {
    for link in 0..length {
        let next = reference(&format!("#/x-{}", link + 1));
        document[format!("x-{link}")] = names.iter().map(|name| (*name, next.clone())).collect();
    }
    document[format!("x-{length}")] = end;
}

/// Generates a crate from some files, and returns its `openapi.json`, in which all references must
/// resolve.
fn bundled(name: &str, files: &[(&str, &Value)], flags: &[&str]) -> Value {
    let root = empty(&format!("references-{name}"));
    for (file, content) in files {
        write_if_changed(&root.join(file), &content.to_string());
    }
    let output = capped(&root, &[&GENERATE, flags].concat());
    assert!(output.status.success(), "{:?}\n{}", output.status, start(&text(&output)));

    let bundled = serde_json::from_str(&read(&root, "api/openapi.json")).unwrap();
    assert_eq!(dangling(&bundled, &bundled), None);
    bundled
}

/// Returns the first reference in `value` that has no target in `root`.
fn dangling<'v>(value: &'v Value, root: &Value) -> Option<&'v str> {
    let is_dangling = |text: &&str| {
        let pointer = percent_encoding::percent_decode_str(text).decode_utf8_lossy();
        pointer.strip_prefix('#').and_then(|pointer| root.pointer(pointer)).is_none()
    };
    let items = value.as_array().into_iter().flatten();
    let mut children = items.chain(value.as_object().into_iter().flat_map(|all| all.values()));
    let own = value.get("$ref").and_then(Value::as_str).filter(is_dangling);
    own.or_else(|| children.find_map(|child| dangling(child, root)))
}

#[test]
fn a_callback_can_refer_to_its_own_path() {
    let document = document(&json!({ "/events": calling("#/paths/~1events") }));
    assert_eq!(bundled("own-path", &[("openapi.json", &document)], &[]), document);
}

#[test]
fn a_cycle_in_another_file_ends_in_the_bundle() {
    let document = document(&json!({ "/events": reference("events.json") }));
    let files = [("openapi.json", &document), ("events.json", &calling("events.json"))];
    let bundled = bundled("other-file", &files, &[]);
    assert_eq!(bundled["paths"]["/events"], calling("#/x-referenced/0"));
    assert_eq!(bundled["x-referenced"], json!([calling("#/x-referenced/0")]));
}

#[test]
fn a_cycle_survives_the_removal_of_its_path() {
    let mut paths = json!({ "/a": calling("#/paths/~1b"), "/b": calling("#/paths/~1b") });
    paths["/a"]["post"]["tags"] = json!(["kept"]);
    let bundled = bundled("selection", &[("openapi.json", &document(&paths))], &["--tag", "kept"]);
    assert_eq!(bundled["paths"].get("/b"), None);
}

#[test]
fn references_to_an_ancestor_stay_when_sections_are_followed() {
    let mut document = document(&reference("paths.json"));
    document["info"]["contact"] = reference("#/info");
    document["info"]["license"] = reference("#/info");
    let paths = json!({ "/a": { "get": { "responses": { "204": { "description": "Done." } } } } });

    let bundled = bundled("ancestor", &[("openapi.json", &document), ("paths.json", &paths)], &[]);
    assert_eq!((&bundled["info"], &bundled["paths"]), (&document["info"], &paths));
}

#[test]
fn chains_that_double_or_never_end_are_bounded() {
    let long = json!({ "name": "a".repeat(1 << 20) });
    for (name, length, names, end) in
        [("doubling", 30, &["a", "b"][..], json!({})), ("long-text", 12, &["a", "b"], long)]
    {
        let mut document = document(&json!({}));
        document["info"]["contact"] = reference("#/x-0");
        add_chain(&mut document, length, names, end);
        let bundled = bundled(name, &[("openapi.json", &document)], &[]);
        assert!(bundled["x-referenced"].is_array(), "{name}");
    }

    // The result is too deep for `serde_json`.
    let root = empty("references-deep");
    let mut document = document(&json!({}));
    document["info"]["contact"] = reference("#/x-0");
    add_chain(&mut document, 20_000, &["a"], json!({}));
    write_if_changed(&root.join("openapi.json"), &document.to_string());
    let output = capped(&root, &GENERATE);
    assert!(output.status.success(), "{:?}\n{}", output.status, start(&text(&output)));
}

#[test]
fn sections_and_descriptions_that_multiply_are_reported() {
    let root = empty("references-multiplying");
    let mut wide = document(&reference("paths.json"));
    let many = |value: &Value| (0..5000).map(|at| (format!("a{at}"), value.clone())).collect();
    wide["info"]["contact"] = many(&reference("#/x-wide"));
    wide["x-wide"] = many(&json!({ "name": "a" }));
    write_if_changed(&root.join("paths.json"), &json!({ "/a": {} }).to_string());

    let mut wordy = document(&json!({}));
    wordy["x-wordy"] = json!(vec![json!({ "description": reference("long.md") }); 100]);
    write_if_changed(&root.join("long.md"), &"a".repeat(1 << 20));

    for (document, expected) in [(wide, "paths.json"), (wordy, "exceed 64 MiB")] {
        write_if_changed(&root.join("openapi.json"), &document.to_string());
        let output = capped(&root, &["check", "openapi.json"]);
        assert!(output.status.success(), "{:?}\n{}", output.status, start(&text(&output)));
        assert!(text(&output).contains(expected), "{}", start(&text(&output)));
    }
}

/// Returns the pointers of all objects below a value.
fn objects(value: &Value, pointer: &str) -> Vec<String> {
    let members = value.as_object().into_iter().flatten().filter(|(_, inner)| inner.is_object());
    let with_descendants = |(name, inner): (&String, &Value)| {
        let pointer = format!("{pointer}/{}", name.replace('/', "~1"));
        objects(inner, &pointer).into_iter().chain([pointer])
    };
    members.flat_map(with_descendants).collect()
}

/// Adds a reference to an ancestor, to a section or to a chain that doubles.
fn mutate(document: &mut Value, random: &mut Random) {
    let places = objects(document, "");
    let places: Vec<_> = places.into_iter().filter(|place| !place.starts_with("/x-")).collect();
    let place = random.one(&places);
    let target = match random.below(7) {
        0..3 => {
            let ends: Vec<usize> = place.match_indices('/').map(|(at, _)| at).collect();
            place.get(..*random.one(&ends)).unwrap()
        }
        3..6 => random.one_of(&["/info", "/paths", "/components", "/components/schemas"]),
        _ => {
            add_chain(document, 30, &["get", "post"], json!({}));
            "/x-0"
        }
    };

    let object = document.pointer_mut(place).unwrap();
    let name = random.one_of(&["", "contact", "externalDocs", "post", "schema"]);
    let holder = if name.is_empty() { object } else { &mut object[name] };
    *holder = reference(&format!("#{target}"));
}

/// Runs a command, which must neither crash nor fail without a message. Returns true if it has
/// nothing to report.
fn runs_cleanly(root: &Path, arguments: &[&str], document: &Value) -> bool {
    let output = capped(root, arguments);
    let printed = text(&output);
    let is_reported = match output.status.code() {
        Some(1) => !printed.is_empty(),
        // `diff` keeps 1 for breaking changes. Only the new version can be at fault.
        Some(2) => printed.contains("the new version has"),
        _ => false,
    };
    assert!(
        output.status.success() || is_reported,
        "{arguments:?}: {}\n{document}\n{}",
        output.status,
        start(&printed)
    );
    !printed.contains("[CP")
}

#[test]
fn seeded_references_crash_no_command() {
    let mut original =
        document(&json!({ "/a": calling("#/paths/~1b"), "/b": calling("#/paths/~1a") }));
    let pet = json!({ "schema": reference("#/components/schemas/Pet") });
    original["paths"]["/a"]["post"]["responses"]["200"] =
        json!({ "description": "A pet.", "content": { "application/json": pet } });
    original["info"]["contact"] = json!({ "name": "Ada" });
    original["components"] =
        json!({ "schemas": { "Pet": { "properties": { "name": { "type": "string" } } } } });

    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(16, 400) {
        let mut document = original.clone();
        for _ in 0..=random.below(3) {
            mutate(&mut document, &mut random);
        }
        // Only then are references to sections followed.
        if random.percent(30) {
            document["x-paths"] = std::mem::replace(&mut document["paths"], reference("#/x-paths"));
            document = document.to_string().replace("#/paths", "#/x-paths").parse().unwrap();
        }

        let root = empty("references-seeded");
        write_if_changed(&root.join("old.json"), &original.to_string());
        write_if_changed(&root.join("openapi.json"), &document.to_string());
        runs_cleanly(&root, &["diff", "old.json", "openapi.json"], &document);
        if runs_cleanly(&root, &GENERATE, &document) && dangling(&document, &document).is_none() {
            let bundled: Value = read(&root, "api/openapi.json").parse().unwrap();
            assert_eq!(dangling(&bundled, &bundled), None, "{document}");
        }
    }
}
