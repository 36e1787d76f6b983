//! No edit goes unreported: the documents next to this file have every keyword, and each value is
//! changed, deleted or given an unknown keyword in turn.

use std::path::Path;

use counterpart_build::Build;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Format, Kind, Node, parse};
use counterpart_test_support::random::sample_within;
use serde_json::{Value, json};

use super::{folder_with, write};

/// Keywords that only document, and the versions, which a report shows anyway.
const DOCUMENTATION: &[&str] = &[
    "$comment",
    "contact",
    "description",
    "example",
    "examples",
    "externalDocs",
    "license",
    "openapi",
    "summary",
    "swagger",
    "tags",
    "termsOfService",
    "title",
    "version",
];

#[derive(Debug, Clone, Copy)]
enum Layout {
    Whole,
    /// Each path is a reference to a file.
    Paths,
    /// `paths` and the components are references to files.
    Sections,
}

#[derive(Debug, Clone, Copy)]
enum Edit {
    Change,
    Delete,
    AddUnknown,
}

fn to_json(node: Node<'_>) -> Value {
    match node.kind() {
        Kind::Null => Value::Null,
        Kind::Bool(value) => value.into(),
        Kind::Number(text) => serde_json::from_str(text).unwrap(),
        Kind::String(text) => text.into(),
        Kind::Array => node.items().map(to_json).collect(),
        Kind::Object => node.members().map(|one| (one.name, to_json(one.value))).collect(),
    }
}

/// Returns a document, and the edits that have to be reported.
fn load(name: &str) -> (Value, Vec<(String, Edit)>) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cli/diff/keywords").join(name);
    let mut sources = Sources::default();
    let id = sources.add(name, std::fs::read_to_string(path).unwrap());
    let document = parse(id, sources.get(id), Format::Yaml, &mut Diagnostics::default()).unwrap();

    let mut edits = Vec::new();
    for node in document.nodes() {
        let pointer = node.pointer();
        if pointer.split('/').any(|key| DOCUMENTATION.contains(&key)) {
            continue;
        }
        if node.parent().is_some() && pointer != "/info" {
            edits.push((pointer.clone(), Edit::Delete));
        }
        // The value of a scope is its description.
        if node.is_object() {
            edits.push((pointer, Edit::AddUnknown));
        } else if !node.is_array() && node.parent().and_then(Node::key) != Some("scopes") {
            edits.push((pointer, Edit::Change));
        }
    }
    (to_json(document.root()), edits)
}

fn edited(document: &Value, pointer: &str, edit: Edit) -> Value {
    let mut document = document.clone();
    let value = document.pointer_mut(pointer).unwrap();
    match (edit, &*value) {
        (Edit::AddUnknown, _) => value["future"] = json!(1),
        (Edit::Change, Value::Bool(flag)) => *value = json!(!flag),
        (Edit::Change, Value::String(text)) => *value = json!(format!("{text}2")),
        (Edit::Change, other) => *value = json!(other.as_i64().unwrap_or(0) + 1),
        (Edit::Delete, _) => {
            let (parent, key) = pointer.rsplit_once('/').unwrap();
            match document.pointer_mut(parent).unwrap() {
                Value::Array(items) => drop(items.remove(key.parse().unwrap())),
                object => {
                    let key = key.replace("~1", "/");
                    object.as_object_mut().unwrap().retain(|name, _| *name != key);
                }
            }
        }
    }
    document
}

fn save(mut document: Value, layout: Layout, folder: &Path) -> Build {
    let move_out = |value: &mut Value, file: String| {
        write(folder, &[(&file, &value.to_string().replace("\"#/", "\"openapi.json#/"))]);
        *value = json!({ "$ref": file });
    };
    for (name, section) in document.as_object_mut().unwrap() {
        match (layout, name.as_str()) {
            (Layout::Paths, "paths") => {
                for (index, item) in section.as_object_mut().unwrap().values_mut().enumerate() {
                    move_out(item, format!("path{index}.json"));
                }
            }
            (Layout::Sections, "paths" | "components" | "definitions" | "securityDefinitions") => {
                move_out(section, format!("{name}.json"));
            }
            _ => {}
        }
    }
    write(folder, &[("openapi.json", &document.to_string())]);
    Build::new(folder.join("openapi.json"))
}

/// Returns true if the report says that something changed, or if the new version is refused.
fn is_reported(old: &Build, new: &Build) -> bool {
    let diff = new.diff(old).unwrap();
    diff.new.faults.len() > diff.old.faults.len()
        || diff.verdict.is_none_or(|verdict| {
            !verdict.report.changes.is_empty() || verdict.report.has_uncompared_changes
        })
}

fn check(name: &str) {
    let folder = folder_with(&[]);
    let (document, edits) = load(name);
    let mut missed = Vec::new();
    for layout in [Layout::Whole, Layout::Paths, Layout::Sections] {
        let old = save(document.clone(), layout, &folder.join("old"));
        assert!(!is_reported(&old, &save(document.clone(), layout, &folder.join("new"))));

        for (pointer, edit) in sample_within(edits.clone(), 60, |_| 1) {
            let new = save(edited(&document, &pointer, edit), layout, &folder.join("new"));
            if !is_reported(&old, &new) {
                missed.push(format!("{layout:?}: {edit:?} {pointer}"));
            }
        }
    }
    assert!(missed.is_empty(), "unreported edits of {name}:\n{}", missed.join("\n"));
}

#[test]
fn every_edit_of_swagger_2_0_is_reported() {
    check("2.0.yaml");
}

#[test]
fn every_edit_of_openapi_3_0_is_reported() {
    check("3.0.yaml");
}

#[test]
fn every_edit_of_openapi_3_1_and_3_2_is_reported() {
    check("3.2.yaml");
}
