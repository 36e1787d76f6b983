//! The host has no provider built in, so there is nothing that it could start instead of a verified
//! one.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_test_support::{cargo::cargo, root};
use serde_json::Value;

#[test]
fn the_host_contains_no_provider() {
    let output = cargo()
        .args(["metadata", "--format-version", "1", "--locked"])
        .current_dir(root())
        .output()
        .unwrap();
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let list = |value: &Value| value.as_array().unwrap().clone();
    let folders: BTreeMap<_, _> = list(&metadata["packages"])
        .iter()
        .map(|package| (text(&package["id"]), text(&package["manifest_path"])))
        .collect();
    let dependencies: BTreeMap<_, Vec<_>> = list(&metadata["resolve"]["nodes"])
        .iter()
        .map(|node| {
            (
                text(&node["id"]),
                list(&node["deps"])
                    .into_iter()
                    .filter(is_linked)
                    .map(|dep| text(&dep["pkg"]))
                    .collect(),
            )
        })
        .collect();
    let hosts = folders
        .iter()
        .filter(|(_, folder)| folder.contains("/clients/plugin/"))
        .map(|(id, _)| id.clone());
    let mut waiting: Vec<_> = hosts.collect();
    assert!(!waiting.is_empty());
    let mut linked = BTreeSet::new();
    while let Some(id) = waiting.pop() {
        if linked.insert(id.clone()) {
            waiting.extend(dependencies[&id].iter().cloned());
        }
    }
    // Of the folder for providers and their tools, hosts need the wire protocol only.
    let ours: Vec<_> = linked
        .iter()
        .filter_map(|id| folders[id].split_once("/server/plugin/"))
        .map(|(_, path)| path)
        .collect();
    assert_eq!(ours, ["protocol/Cargo.toml"]);
}

fn is_linked(dependency: &Value) -> bool {
    dependency["dep_kinds"].as_array().unwrap().iter().any(|kind| kind["kind"].is_null())
}
