//! The share of narrowing changes that get an example, on random edits of public documents.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use counterpart_build::{Diagnostics, Sources};
use counterpart_core::formats::json_pointer;
use counterpart_document::load::{Disk, Kind, Node, Workspace};
use counterpart_test_support::corpus::documents_up_to;
use counterpart_test_support::random::{Random, sample_or_all, sample_within, seed};
use counterpart_values::witness::Search;
use serde_json::Value;

use super::{breaking, compare, contracts, schemas};
use crate::diff::folder_with;

#[test]
fn most_narrowing_edits_of_public_documents_get_an_example() {
    let folder = folder_with(&[]);
    let mut random = Random::new(seed());
    let size = |path: &std::path::PathBuf| path.metadata().unwrap().len();
    // Found and all, by rule.
    let mut counts: BTreeMap<&str, [usize; 2]> = BTreeMap::new();
    for path in sample_within(documents_up_to(sample_or_all(150_000, 1_000_000)), 500_000, size) {
        let Some(old) = read(&path) else { continue };
        let places = request_places(&old);
        for _ in 0..sample_or_all(2, 6) {
            let mut new = old.clone();
            for _ in 0..8 {
                let schema = random.pick(&places).and_then(|place| new.pointer_mut(place));
                schema
                    .into_iter()
                    .filter(|schema| schema.is_object())
                    .for_each(|schema| schemas::edit(schema, &mut random));
            }
            let Some(diff) = compare(&folder, &old, &new) else { continue };
            let [before, after] = contracts(&diff);
            let mut search = Search::new(before, after);
            for change in breaking(&diff) {
                let Some(narrowing) = &change.narrowing else { continue };
                let is_found = search.example(narrowing).is_some();
                let [found, all] = counts.entry(change.rule.id).or_default();
                (*found, *all) = (*found + usize::from(is_found), *all + 1);
                if !is_found {
                    println!(
                        "no example in {}: {}",
                        path.file_name().unwrap().display(),
                        change.sentence
                    );
                }
            }
        }
    }
    let [found, all] = [0, 1].map(|at| counts.values().map(|count| count[at]).sum::<usize>());
    println!("{found} of {all} narrowing changes have an example: {counts:?}");
    // Some changes lose no value, such as a removed property of an open object, and a sample can
    // have many of them.
    assert!(all < 60 || found * 100 >= all * sample_or_all(40, 70));
}

fn read(path: &Path) -> Option<Value> {
    let workspace = Workspace::load_with_overlays(
        path,
        &[],
        &Disk,
        &mut Sources::default(),
        &mut Diagnostics::default(),
    )?;
    Some(to_value(workspace.root()))
}

fn to_value(node: Node<'_>) -> Value {
    match node.kind() {
        Kind::Null => Value::Null,
        Kind::Bool(value) => value.into(),
        Kind::Number(text) => text.parse().unwrap_or_default(),
        Kind::String(text) => text.into(),
        Kind::Array => node.items().map(to_value).collect(),
        Kind::Object => {
            node.members().map(|member| (member.name.to_owned(), to_value(member.value))).collect()
        }
    }
}

/// The places of all schemas that parameters and request bodies use.
fn request_places(document: &Value) -> Vec<String> {
    let mut places = BTreeSet::new();
    let mut seen = BTreeSet::new();
    let mut open = vec!["/paths".to_owned()];
    while let Some(at) = open.pop() {
        let Some(value) = document.pointer(&at).filter(|_| seen.insert(at.clone())) else {
            continue;
        };
        if at.ends_with("/schema")
            || at.strip_prefix("/components/schemas/").is_some_and(|name| !name.contains('/'))
        {
            places.extend(schemas::places(value, &at));
        }
        open.extend(
            value["$ref"].as_str().and_then(|target| target.strip_prefix('#')).map(str::to_owned),
        );
        let names =
            value.as_object().into_iter().flatten().map(|(name, _)| json_pointer::escape(name));
        let indices = (0..value.as_array().map_or(0, Vec::len)).map(|index| index.to_string());
        let steps = names.chain(indices).filter(|step| {
            !["responses", "callbacks", "example", "examples"].contains(&step.as_str())
        });
        open.extend(steps.map(|step| format!("{at}/{step}")));
    }
    places.into_iter().collect()
}
