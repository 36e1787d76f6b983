//! Verdicts on CustomResourceDefinitions, and their examples. The tests of `counterpart-crd` have a
//! case for each rule.

use counterpart_test_support::components::component;
use counterpart_test_support::random::{folder_size, sample_within};
use serde_json::{Value, json};

use super::{check, folder_with, lines, report};
use crate::command::counterpart;

pub(super) const GREETINGS: &str = "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Greeting, plural: greetings }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [count, tone]
              properties:
                count: { type: integer, minimum: 1, maximum: 1 }
                tone: { type: string, enum: [formal, warm], default: warm }
                text: { type: string, pattern: '^[[:lower:]]+$', maxLength: 9 }
                wait: { type: string, format: duration, maxLength: 8 }
";

#[test]
fn a_narrower_schema_breaks_callers() {
    let narrower = GREETINGS.replace("maxLength: 9", "maxLength: 3");
    assert_eq!(
        check("greetings.yaml", GREETINGS, &narrower),
        "constraint-narrowed [callers] Greeting.example.com/v1: `spec.text`: `maxLength` changed from `9` to `3`\n"
    );
    let folder = folder_with(&[
        ("old/a.yaml", GREETINGS),
        ("new/b.yaml", &format!("\u{feff}{}", narrower.replace('\n', "\r\n"))),
    ]);
    let position = &report(&folder, &["old", "new"])["changes"][0]["position"];
    assert_eq!((&position["file"], &position["line"]), (&json!("new/b.yaml"), &json!(21)));
    assert_eq!(counterpart(&folder, &["diff", "old", "new"]).status.code(), Some(1));
    assert_eq!(counterpart(&folder, &["diff", "new", "old"]).status.code(), Some(0));
}

/// The example of the only change. Another kind comes first in the old version, so the two have
/// different operations.
fn example(base: &str, from: &str, to: &str) -> Value {
    let other = GREETINGS.replace("Greeting", "Apology").replace("greetings", "apologies");
    let [old, new] =
        [format!("{other}---\n{base}"), format!("{}---\n{other}", base.replace(from, to))];
    let report =
        report(&folder_with(&[("old.yaml", &old), ("new.yaml", &new)]), &["old.yaml", "new.yaml"]);
    assert_eq!(report["changes"].as_array().unwrap().len(), 1, "{report}");
    report["changes"][0]["example"]["value"].clone()
}

#[test]
fn an_example_shows_an_object_that_is_no_longer_valid() {
    let text = example(GREETINGS, "maxLength: 9", "maxLength: 3")["spec"]["text"]
        .as_str()
        .unwrap()
        .to_owned();
    assert!(
        (4..=9).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_lowercase()),
        "{text}"
    );
    assert_eq!(
        example(GREETINGS, "[formal, warm]", "[warm]"),
        json!({ "spec": { "count": 1, "tone": "formal" } })
    );
    assert_eq!(
        example(GREETINGS, "[count, tone]", "[count, tone, text]"),
        json!({ "spec": { "count": 1 } })
    );
}

#[test]
fn there_is_no_example_that_only_a_cluster_could_check() {
    assert_eq!(example(GREETINGS, "maxLength: 8", "maxLength: 2"), Value::Null);
    let rule = "x-kubernetes-validations: [{ rule: has(self.wait) }]\n              required:";
    assert_eq!(
        example(&GREETINGS.replace("required:", rule), "maxLength: 9", "maxLength: 3"),
        Value::Null
    );
}

#[test]
fn public_definitions_equal_themselves() {
    let Some(crds) = component("COUNTERPART_CRDS") else { return };
    let folders = std::fs::read_dir(&crds)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.is_dir());
    let mut folders: Vec<_> = folders.collect();
    folders.sort();
    for folder in sample_within(folders, 300_000, |folder| folder_size(folder)) {
        assert_eq!(lines(&report(&folder, &[".", "."])), "", "{folder:?}");
    }
}
