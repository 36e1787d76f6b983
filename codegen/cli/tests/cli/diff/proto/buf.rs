//! The test pairs of `buf breaking`, judged by buf and by `counterpart diff`.
//!
//! Each finding of buf needs a change at the same place that breaks at least as much, and each
//! change that breaks a format needs a finding. `disagreements.tsv` explains all others.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::components::{component, soak_tests};
use serde_json::{Value, json};

use super::super::{folder_with, report};

const MODULE: &str = "github.com/bufbuild/buf@v1.66.0";
const PAIRS: &str = "private/bufpkg/bufcheck/testdata/breaking";

/// buf's categories, each with the parties of which a change has to break one.
const CATEGORIES: [(&str, &[&str]); 4] = [
    ("WIRE", &["binary"]),
    ("WIRE_JSON", &["binary", "json"]),
    ("PACKAGE", &["binary", "json", "source"]),
    ("FILE", &["binary", "json", "source"]),
];

#[test]
fn each_disagreement_with_buf_is_explained() {
    if !soak_tests() {
        return;
    }
    let Some(buf) = component("COUNTERPART_BUF") else { return };
    let data = download().join(PAIRS);
    let folder = folder_with(&[]);
    let mut names: Vec<String> =
        entries(&data.join("current")).iter().map(|path| file_name(path)).collect();
    names.sort();
    let mut tally = Tally::default();
    for name in &names {
        let pair = folder.join(name);
        if copy_without_editions(&data, name, &pair) {
            tally.add(
                name.trim_start_matches("breaking_"),
                &findings_of_buf(&buf, &pair),
                &changes(&pair),
            );
        }
    }
    println!(
        "{} of {} pairs, {} of {} findings agree",
        tally.pairs,
        names.len(),
        tally.agreed,
        tally.findings
    );
    assert!(tally.pairs >= 50 && tally.agreed >= 500);

    let rows =
        include_str!("disagreements.tsv").lines().skip(1).map(|row| row.rsplit_once('\t').unwrap());
    let explained: Vec<&str> =
        rows.inspect(|(_, reason)| assert!(!reason.is_empty())).map(|(row, _)| row).collect();
    assert!(
        tally.rows() == explained,
        "{}\n\n{}",
        tally.rows().join("\n"),
        tally.details.join("\n")
    );
}

struct Finding {
    /// The narrowest category that reports it.
    category: usize,
    rule: String,
    file: String,
    line: u64,
    message: String,
}

impl Finding {
    /// The names and numbers in its message.
    fn quoted(&self) -> Vec<&str> {
        self.message.split('"').skip(1).step_by(2).collect()
    }

    /// Whether a change is about the same definition. The tools place a removal differently, so
    /// names decide there.
    fn concerns(&self, change: &Value) -> bool {
        let text = |key: &str| change[key].as_str().unwrap();
        let position = &change["position"];
        let rule = text("rule");
        let message = text("message");
        if rule == "definitions-moved" {
            let file = self.file.trim_start_matches("new/");
            return CATEGORIES[self.category].0 == "FILE"
                && message.contains(&format!("from `{file}`"));
        }
        if position["version"] == "new"
            && position["file"] == self.file.as_str()
            && position["line"] == self.line
        {
            return true;
        }
        // The name comes first, and then that of its owner.
        let path: Vec<&str> = text("place").rsplit(['.', '/']).collect();
        let quoted = self.quoted();
        let mentions = |name: &str| quoted.iter().any(|one| one.rsplit('.').next() == Some(name));
        let names_owner = path.get(1).is_some_and(|owner| mentions(owner));
        let first = quoted.first().copied().unwrap_or_default();
        match self.rule.as_str() {
            "RESERVED_ENUM_NO_DELETE" | "RESERVED_MESSAGE_NO_DELETE" => {
                rule.starts_with("reserved-") && (mentions(path[0]) || names_owner)
            }
            "EXTENSION_MESSAGE_NO_DELETE" => rule == "extension-range-removed" && mentions(path[0]),
            "ONEOF_NO_DELETE" => names_owner && message.contains(&format!("oneof `{first}`")),
            "FILE_NO_DELETE" => position["file"] == format!("old/{first}"),
            "PACKAGE_NO_DELETE" => {
                position["version"] == "old" && text("place") == format!("{first}.{}", path[0])
            }
            deletion if deletion.starts_with("PACKAGE_") => {
                let is_gone = rule.ends_with("-removed")
                    || ["type-renamed", "payload-renamed"].contains(&rule);
                let entry =
                    format!("{}.{}entry", path.get(1).unwrap_or(&""), path[0]).to_lowercase();
                (is_gone && first.split('.').any(|part| part == path[0]))
                    || message.ends_with(&format!("renamed from `{}.{first}`", quoted[1]))
                    || (["cardinality-changed", "field-removed"].contains(&rule)
                        && first.to_lowercase().ends_with(&entry))
            }
            _ => {
                let number =
                    message.split_once(" = ").or(message.split_once("number changed from `"));
                let number = number.and_then(|(_, rest)| rest.split([' ', '`']).next());
                names_owner && (mentions(path[0]) || number.is_some_and(mentions))
            }
        }
    }
}

#[derive(Default)]
struct Tally {
    pairs: usize,
    findings: usize,
    agreed: usize,
    /// The pairs and their counts, by buf's verdict and ours.
    disagreements: BTreeMap<[String; 2], BTreeMap<String, usize>>,
    details: Vec<String>,
}

impl Tally {
    fn add(&mut self, pair: &str, findings: &[Finding], changes: &[Value]) {
        self.pairs += 1;
        self.findings += findings.len();
        for finding in findings {
            let (category, parties) = CATEGORIES[finding.category];
            let related: Vec<&Value> =
                changes.iter().filter(|change| finding.concerns(change)).collect();
            if related.iter().any(|change| breaks(change, parties)) {
                self.agreed += 1;
                continue;
            }
            let rules: BTreeSet<&str> =
                related.iter().map(|change| change["rule"].as_str().unwrap()).collect();
            let ours =
                if rules.is_empty() { "-".to_owned() } else { Vec::from_iter(rules).join(" ") };
            self.disagree(pair, [format!("{category} {}", finding.rule), ours], &finding.message);
        }
        for change in changes.iter().filter(|change| breaks(change, &["binary", "json"])) {
            if !findings.iter().any(|finding| finding.category < 2 && finding.concerns(change)) {
                self.disagree(
                    pair,
                    ["-".to_owned(), change["rule"].as_str().unwrap().to_owned()],
                    &change["message"].to_string(),
                );
            }
        }
    }

    fn disagree(&mut self, pair: &str, verdicts: [String; 2], detail: &str) {
        self.details.push(format!("{verdicts:?} {pair}: {detail}"));
        *self.disagreements.entry(verdicts).or_default().entry(pair.to_owned()).or_default() += 1;
    }

    fn rows(&self) -> Vec<String> {
        let row = |([theirs, ours], pairs): (&[String; 2], &BTreeMap<String, usize>)| {
            let names: Vec<&str> = pairs.keys().map(String::as_str).collect();
            format!("{theirs}\t{ours}\t{}\t{}", pairs.values().sum::<usize>(), names.join(" "))
        };
        self.disagreements.iter().map(row).collect()
    }
}

fn breaks(change: &Value, parties: &[&str]) -> bool {
    change["breaks"]
        .as_array()
        .unwrap()
        .iter()
        .any(|party| parties.contains(&party.as_str().unwrap()))
}

fn changes(pair: &Path) -> Vec<Value> {
    report(pair, &["old", "new"])["changes"].as_array().unwrap().clone()
}

fn findings_of_buf(buf: &Path, pair: &Path) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut seen = BTreeSet::new();
    for (category, (name, _)) in CATEGORIES.iter().enumerate() {
        let config =
            json!({ "version": "v2", "modules": [{ "path": "." }], "breaking": { "use": [name] } })
                .to_string();
        let mut command = Command::new(buf);
        command.current_dir(pair.join("new")).args([
            "breaking",
            "--against",
            "../old",
            "--error-format",
            "json",
        ]);
        let output = command.args(["--config", &config]).output().unwrap();
        assert!(matches!(output.status.code(), Some(0 | 100)), "{}: {output:?}", pair.display());
        for line in str::from_utf8(&output.stdout)
            .unwrap()
            .lines()
            .filter(|line| seen.insert((*line).to_owned()))
        {
            let found: Value = serde_json::from_str(line).unwrap();
            let text = |key: &str| found[key].as_str().unwrap_or_default().to_owned();
            assert_ne!(text("type"), "COMPILE", "{}: {line}", pair.display());
            let file = format!("new/{}", text("path"));
            let line = found["start_line"].as_u64().unwrap_or_default();
            findings.push(Finding {
                category,
                rule: text("type"),
                file,
                line,
                message: text("message"),
            });
        }
    }
    // FILE repeats each deletion from a package in other words.
    let deleted = |finding: &Finding, scope: &str| {
        finding
            .message
            .split_once(" was deleted from ")
            .filter(|(_, rest)| rest.starts_with(scope))
            .map(|(what, _)| what.to_owned())
    };
    let from_packages: Vec<String> =
        findings.iter().filter_map(|finding| deleted(finding, "package")).collect();
    findings.retain(|finding| {
        !deleted(finding, "file").is_some_and(|what| from_packages.contains(&what))
    });
    findings
}

/// Copies the protos of a pair, except those that use editions in either version. Returns false if
/// a version has none left.
fn copy_without_editions(data: &Path, name: &str, to: &Path) -> bool {
    let versions = [("previous", "old"), ("current", "new")]
        .map(|(from, to)| (protos(&data.join(from).join(name)), to));
    let all = || versions.iter().flat_map(|(files, _)| files);
    let uses_editions =
        |text: &str| text.lines().any(|line| line.trim_start().starts_with("edition"));
    let skipped: BTreeSet<&PathBuf> =
        all().filter(|(_, text)| uses_editions(text)).map(|(path, _)| path).collect();
    versions.iter().all(|(files, version)| {
        let kept: Vec<_> = files.iter().filter(|(path, _)| !skipped.contains(path)).collect();
        for (path, text) in &kept {
            let target = to.join(version).join(path);
            std::fs::create_dir_all(target.parent().unwrap()).unwrap();
            std::fs::write(target, text).unwrap();
        }
        !kept.is_empty()
    })
}

/// The texts of the protos below a folder, by their relative paths.
fn protos(folder: &Path) -> BTreeMap<PathBuf, String> {
    let mut found = BTreeMap::new();
    let mut waiting = entries(folder);
    while let Some(path) = waiting.pop() {
        if path.is_dir() {
            waiting.extend(entries(&path));
        } else if path.extension().is_some_and(|extension| extension == "proto") {
            found.insert(
                path.strip_prefix(folder).unwrap().to_owned(),
                std::fs::read_to_string(&path).unwrap(),
            );
        }
    }
    found
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect()
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap().to_str().unwrap().to_owned()
}

/// Returns the folder of buf's Go module.
fn download() -> PathBuf {
    let output = Command::new("go")
        .args(["mod", "download", "-json", MODULE])
        .output()
        .expect("Go is installed");
    let answer: Value = serde_json::from_slice(&output.stdout).unwrap();
    answer["Dir"].as_str().ok_or(&answer).unwrap().into()
}
