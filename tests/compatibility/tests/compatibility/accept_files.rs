//! The IDs in the accept files that each release wrote still name the same changes.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use serde_json::json;

use crate::sample::{Sample, output};

/// `diff --format accepted` wrote each file.
#[test]
fn accepted_changes_stay_accepted() {
    for release in ["50d1d47", "29a69570"] {
        let sample = Sample::open(release, "diff");
        for file in ["openapi.yaml", "orders.proto", "crd.yaml"] {
            let diff = format!("counterpart diff old/{file} new/{file} --format json");
            let refused = sample.command(&diff).output().unwrap();
            assert_eq!(refused.status.code(), Some(1), "{release}: {file}");

            let report = sample.run_json(&format!("{diff} --accept {file}.accepted"));
            assert_eq!(report["unused_entries"], json!([]), "{release}: {file}");
        }
    }
}

/// Without a crate, the release read these integers as unsigned, which gave them a maximum.
#[test]
fn changes_to_nonnegative_integers_stay_accepted() {
    let sample = Sample::open("769c0acf", "diff");
    let diff = "counterpart diff old/openapi.yaml new/openapi.yaml --format json";
    assert_eq!(sample.command(diff).output().unwrap().status.code(), Some(1));

    let report = sample.run_json(&format!("{diff} --accept openapi.yaml.accepted"));
    assert_eq!(report["unused_entries"], json!([]));
}

/// The base revision has the `counterpart.toml` that the release's `init` wrote.
#[test]
fn the_pull_request_check_reads_a_crates_accept_file() {
    let path = std::env::var("PATH").unwrap();
    let sample = Sample::open("769c0acf", "generator").with_variable("PATH", &path);
    fs::write(sample.path("Cargo.toml"), "[workspace]\n").unwrap();
    // Only the lines that a pull request adds count.
    let accepted = sample.read("api/accepted-changes.txt");
    fs::write(sample.path("api/accepted-changes.txt"), "").unwrap();
    for arguments in
        ["init", "add .", "-c user.name=ada -c user.email=ada@example.com commit -m base"]
    {
        output(Command::new("git").args(arguments.split(' ')).current_dir(sample.path("")));
    }
    let check = "counterpart diff --workspace HEAD: --fail-on handlers";

    fs::copy(sample.path("changed.yaml"), sample.path("openapi.yaml")).unwrap();
    fs::write(sample.path("api/accepted-changes.txt"), accepted).unwrap();
    sample.run(check);

    sample.replace("openapi.yaml", "maxLength: 20", "maxLength: 10");
    assert_eq!(sample.command(check).output().unwrap().status.code(), Some(1));
}

/// These IDs contain hashes of the keywords' values.
#[test]
fn changes_to_unenforced_keywords_keep_their_ids() {
    let sample = Sample::open("5ef1a01e", "diff");
    let diff = "counterpart diff old/openapi.yaml new/openapi.yaml --format accepted";
    let printed = sample.command(diff).output().unwrap().stdout;

    let entries = |text: &str| -> Vec<String> {
        text.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()
    };
    let stored = entries(&sample.read("openapi.yaml.accepted"));
    assert_eq!(stored.len(), 4);
    assert_eq!(entries(&String::from_utf8(printed).unwrap()), stored);
}

/// `conform --format accepted` wrote the file for a mock of another document.
#[test]
fn accepted_differences_of_a_server_stay_accepted() {
    let sample = Sample::open("29a69570", "conform");
    let mock = sample.serve("counterpart mock served.yaml --listen 127.0.0.1:0", "");
    let conform = format!("counterpart conform {} documented.yaml --format json", mock.url);
    assert_eq!(sample.command(&conform).output().unwrap().status.code(), Some(1));

    let report = sample.run_json(&format!("{conform} --accept accepted.txt"));
    let accepted = report["accepted"].as_array().unwrap();
    let operations: BTreeSet<&str> =
        accepted.iter().map(|difference| difference["operation"].as_str().unwrap()).collect();
    assert_eq!(operations, BTreeSet::from(["GET /health", "GET /owner", "GET /pets"]));
}
