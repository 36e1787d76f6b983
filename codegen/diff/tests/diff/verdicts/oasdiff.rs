//! Compares verdicts with those of oasdiff, on the pairs of documents that it publishes as test
//! data.
//!
//! Both programs judge each pair in both directions. `disagreements.tsv` has the cases in which
//! only one finds that callers break, each with the reason.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_document::load::Disk;
use counterpart_test_support::components::soak_component;
use serde_json::Value;

use super::Loaded;

const MODULE: &str = "github.com/oasdiff/oasdiff@v1.39.0";

/// Functions of its tests that put a folder in front of a file name.
const FOLDERS: &[(&str, &str)] = &[
    ("open(\"../data/", ""),
    ("open(deprecationFile(\"", "deprecation/"),
    ("open(paramDeprecationFile(\"", "param-deprecation/"),
    ("open(requiredPropertyFile(\"", "required-properties/"),
];

fn download() -> PathBuf {
    let output = Command::new("go")
        .args(["mod", "download", "-json", MODULE])
        .output()
        .expect("Go is installed");
    let module: Value = serde_json::from_slice(&output.stdout).expect("Go prints JSON");
    module["Dir"].as_str().expect("the module was downloaded").into()
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path());
    entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// The files that a test opens one after the other, and those whose names differ in `base` and
/// `revision`.
fn pairs(module: &Path) -> BTreeSet<[String; 2]> {
    let mut pairs = BTreeSet::new();
    let tests = files(&module.join("checker"))
        .into_iter()
        .filter(|path| path.to_string_lossy().ends_with("_test.go"));
    for text in tests.map(|path| std::fs::read_to_string(path).expect("a text")) {
        for function in text.split("\nfunc ") {
            let opened = |line: &str| {
                FOLDERS.iter().find_map(|(call, folder)| {
                    Some(format!("{folder}{}", line.split_once(call)?.1.split('"').next()?))
                })
            };
            let opened: Vec<String> = function.lines().filter_map(opened).collect();
            pairs.extend(opened.as_chunks::<2>().0.iter().cloned());
        }
    }
    let data = module.join("data");
    let names = files(&data)
        .into_iter()
        .filter_map(|path| Some(path.strip_prefix(&data).ok()?.to_str()?.to_owned()));
    pairs.extend(names.map(|name| [name.replace("revision", "base"), name]));
    pairs
        .retain(|[old, new]| old != new && [old, new].iter().all(|name| data.join(name).is_file()));
    pairs.into_iter().flat_map(|[old, new]| [[old.clone(), new.clone()], [new, old]]).collect()
}

/// The ids of the errors and warnings of `oasdiff breaking`. `None` if it cannot read the pair.
fn breaking_for_oasdiff(
    program: &Path,
    data: &Path,
    pair: &[String; 2],
) -> Option<BTreeSet<String>> {
    let mut command = Command::new(program);
    command
        .current_dir(data)
        .args(["breaking", "--format", "json", "--allow-external-refs=false"])
        .args(pair);
    let changes: Vec<Value> =
        serde_json::from_slice(&command.output().expect("oasdiff starts").stdout).ok()?;
    Some(changes.iter().filter_map(|change| change["id"].as_str().map(str::to_owned)).collect())
}

/// The rules that break callers. `None` if a document has errors.
fn breaking_for_us(data: &Path, pair: &[String; 2]) -> Option<BTreeSet<String>> {
    let [old, new] = pair.each_ref().map(|name| Loaded::from_files(&data.join(name), &Disk));
    let changes = new?.changes_since(&old?).changes.into_iter();
    Some(
        changes
            .filter(|change| change.breaks.hurts_callers())
            .map(|change| change.rule.id.to_owned())
            .collect(),
    )
}

#[test]
fn each_disagreement_with_oasdiff_has_a_reason() {
    let Some(program) = soak_component("COUNTERPART_OASDIFF") else {
        return;
    };
    let module = download();
    let data = module.join("data");
    let mut found = BTreeMap::new();
    let mut compared = 0;
    for pair in pairs(&module) {
        let Some(theirs) = breaking_for_oasdiff(&program, &data, &pair) else { continue };
        compared += 1;
        let (stricter, rules) = match breaking_for_us(&data, &pair) {
            None => ("unreadable", BTreeSet::new()),
            Some(ours) if ours.is_empty() == theirs.is_empty() => continue,
            Some(ours) if ours.is_empty() => ("oasdiff", theirs),
            Some(ours) => ("counterpart", ours),
        };
        found.insert(format!("{}\t{}\t{stricter}", pair[0], pair[1]), rules);
    }
    println!("{compared} comparisons, {} disagreements", found.len());
    assert!(compared > 500, "the layout of the module has changed");

    let (reasons, rows) =
        include_str!("disagreements.tsv").split_once("\n\n").expect("reasons, and then pairs");
    let reasons: BTreeSet<&str> =
        reasons.lines().filter_map(|line| Some(line.split_once('\t')?.0)).collect();
    let mut wrong = Vec::new();
    for (case, reason) in rows.lines().filter_map(|row| row.rsplit_once('\t')) {
        if found.remove(case).is_none() || !reasons.contains(reason) {
            wrong.push(format!("outdated, or without a reason: {case}"));
        }
    }
    wrong.extend(found.iter().map(|(case, rules)| format!("new: {case}\t{rules:?}")));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
