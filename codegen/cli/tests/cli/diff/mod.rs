//! `counterpart diff`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod command;
mod crd;
mod edits;
mod examples;
mod exemptions;
mod keywords;
mod linked;
mod openapi;
mod properties;
mod proto;
mod pull_requests;
pub(crate) mod revisions;
mod sources;
mod uncompared;
mod workspace;

use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::command::{DOCUMENT, counterpart, text};

/// Compares two versions of the file `name`. Returns a line per change,
/// `RULE [WHOM IT BREAKS] OPERATIONS: SENTENCE`, and then `not compared: SENTENCE` for each such
/// part.
fn check(name: &str, old: &str, new: &str) -> String {
    let [old_path, new_path] = ["old", "new"].map(|side| format!("{side}/{name}"));
    lines(&report(&folder_with(&[(&old_path, old), (&new_path, new)]), &[&old_path, &new_path]))
}

/// Creates a folder for the running test, with only these files in it.
fn folder_with(files: &[(&str, &str)]) -> PathBuf {
    let test = std::thread::current().name().unwrap().replace("::", "-");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("diff").join(test);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    write(&folder, files);
    folder
}

pub(crate) fn write(folder: &Path, files: &[(&str, &str)]) {
    for (path, content) in files {
        std::fs::create_dir_all(folder.join(path).parent().unwrap()).unwrap();
        std::fs::write(folder.join(path), content).unwrap();
    }
}

/// A document whose only operation takes a name with this `maxLength`.
fn pets(version: &str, max_length: u32) -> String {
    format!(
        "openapi: 3.1.0
info: {{ title: Pets, version: {version} }}
paths:
  /pets:
    post:
      operationId: addPet
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                name: {{ type: string, maxLength: {max_length} }}
      responses: {{ '204': {{ description: Done. }} }}
"
    )
}

/// Runs `counterpart LINE`, checks its exit code, and returns all that it printed.
#[track_caller]
fn run(folder: &Path, line: &str, code: i32) -> String {
    let output = counterpart(folder, &line.split(' ').collect::<Vec<_>>());
    assert_eq!(output.status.code(), Some(code), "{line}: {}", text(&output));
    text(&output)
}

/// The JSON report of `counterpart diff ARGUMENTS`.
fn report(folder: &Path, arguments: &[&str]) -> Value {
    let output = counterpart(folder, &[&["diff", "--format", "json"], arguments].concat());
    assert!(matches!(output.status.code(), Some(0 | 1)), "{}", text(&output));
    serde_json::from_slice(&output.stdout).unwrap()
}

/// A report in the form that [`check`] describes.
fn lines(report: &Value) -> String {
    let word = |value: &Value| value.as_str().unwrap().to_owned();
    let words =
        |list: &Value| list.as_array().unwrap().iter().map(word).collect::<Vec<_>>().join(", ");
    let changes = report["changes"].as_array().unwrap().iter().map(|change| {
        let breaks = words(&change["breaks"]);
        let operations = words(&change["operations"]);
        format!("{} [{breaks}] {operations}: {}\n", word(&change["rule"]), word(&change["message"]))
    });
    let gaps = report["not_compared"].as_array().unwrap().iter();
    changes.chain(gaps.map(|gap| format!("not compared: {}\n", word(&gap["message"])))).collect()
}

#[test]
fn a_document_does_not_differ_from_itself() {
    assert_eq!(check("openapi.yaml", DOCUMENT, DOCUMENT), "");
}
