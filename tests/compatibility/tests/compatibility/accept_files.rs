//! The IDs in the accept files that each release wrote still name the same changes.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use serde_json::{Value, json};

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
    let sample = generator_workspace("769c0acf");
    // Only the lines that a pull request adds count.
    let accepted = sample.read("api/accepted-changes.txt");
    fs::write(sample.path("api/accepted-changes.txt"), "").unwrap();
    commit_base(&sample);
    let check = "counterpart diff --workspace HEAD: --fail-on handlers";

    fs::copy(sample.path("changed.yaml"), sample.path("openapi.yaml")).unwrap();
    fs::write(sample.path("api/accepted-changes.txt"), accepted).unwrap();
    sample.run(check);

    sample.replace("openapi.yaml", "maxLength: 20", "maxLength: 10");
    assert_eq!(sample.command(check).output().unwrap().status.code(), Some(1));
}

/// One crate has a split document, and the other a proto and a requirement on the 0.2 runtime.
#[test]
fn the_pull_request_check_reads_the_accept_files_of_two_services() {
    let sample = generator_workspace("29296e9e");
    let files = ["shipping/parcels/accepted-changes.txt", "metering/meter/accepted-changes.txt"]
        .map(|file| (file, sample.read(file)));
    // Only the lines that a pull request adds count.
    for (file, _) in &files {
        fs::write(sample.path(file), "").unwrap();
    }
    commit_base(&sample);
    let check = "counterpart diff --workspace HEAD: --fail-on handlers";

    sample.replace("shipping/contract/models.yaml", "maxLength: 40", "maxLength: 20");
    sample.replace("shipping/contract/openapi.yaml", "1.0.0", "2.0.0");
    sample.replace("metering/contract/meter.proto", "int32 value", "string value");
    sample.replace("metering/contract/meter.counterpart.toml", "1.0.0", "2.0.0");
    for (file, accepted) in &files {
        fs::write(sample.path(file), accepted).unwrap();
    }
    sample.run(check);

    for (file, accepted) in &files {
        fs::write(sample.path(file), "").unwrap();
        assert_eq!(sample.command(check).output().unwrap().status.code(), Some(1), "{file}");
        fs::write(sample.path(file), accepted).unwrap();
    }
}

/// Merging gives one schema another's file name, and finds a parent's children in another file.
#[test]
fn each_id_of_a_merged_contract_accepts_only_its_own_change() {
    let sample = Sample::open("29296e9e", "diff");
    let diff = "counterpart diff old/openapi.yaml new/openapi.yaml --format json";
    let whole = sample.run_json(&format!("{diff} --accept openapi.yaml.accepted"));
    assert_eq!(whole["unused_entries"], json!([]));

    let stored = sample.read("openapi.yaml.accepted");
    let ids: Vec<&str> = stored.lines().filter(|line| !line.starts_with('#')).collect();
    let subjects =
        ["Payment", "Label.text", "OldLabel.text", "Carton.note", "Carton.weight", "Tube.note"];
    assert_eq!(ids.len(), subjects.len());

    for (id, subject) in ids.into_iter().zip(subjects) {
        fs::write(sample.path("one.accepted"), id).unwrap();
        let refused = sample.command(&format!("{diff} --accept one.accepted")).output().unwrap();
        let report: Value = serde_json::from_slice(&refused.stdout).unwrap();

        let changes = report["changes"].as_array().unwrap();
        let accepted: Vec<_> = changes.iter().filter(|change| change["accepted"] == true).collect();
        assert_eq!(accepted.len(), 1, "{id}: {report}");
        let message = accepted[0]["message"].as_str().unwrap();
        assert!(message.contains(&format!("`{subject}`")), "{id}: {message}");
    }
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

/// A release's `generator` sample as a Cargo workspace, in which the CLI can run git.
fn generator_workspace(release: &str) -> Sample {
    let path = std::env::var("PATH").unwrap();
    let sample = Sample::open(release, "generator").with_variable("PATH", &path);
    fs::write(sample.path("Cargo.toml"), "[workspace]\n").unwrap();
    sample
}

fn commit_base(sample: &Sample) {
    for arguments in
        ["init", "add .", "-c user.name=test -c user.email=test@example.com commit -m base"]
    {
        output(Command::new("git").args(arguments.split(' ')).current_dir(sample.path("")));
    }
}
