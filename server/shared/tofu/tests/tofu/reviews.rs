//! What a reviewer sees of a plan, and states that users bring.

use counterpart_tofu::State;
use serde_json::json;

use crate::{Fixture, variables};

const COMMON: &str = r#"
variable "size" { type = number }
variable "secrets" { sensitive = true }
resource "terraform_data" "size" { input = var.size }
resource "terraform_data" "secret" {
  count = 4
  input = var.secrets[count.index]
}
"#;

const FIRST: &str = r#"
resource "terraform_data" "old" {}
resource "terraform_data" "abandoned" {}
"#;

const SECOND: &str = r#"
resource "terraform_data" "new" {}
moved {
  from = terraform_data.old
  to   = terraform_data.new
}
removed { from = terraform_data.abandoned }
resource "terraform_data" "found" {}
import {
  to = terraform_data.found
  id = "found"
}
check "size" {
  assert {
    condition     = var.size < 20
    error_message = "It is large."
  }
}
"#;

#[tokio::test]
async fn a_plan_has_values_words_and_warnings_but_no_secrets() {
    let Some(fixture) = Fixture::new(COMMON) else { return };
    fixture.write("module/more.tf", FIRST);
    let secrets = json!(["hunter\"22", "first-line\nsecond-line\n", r#"{"key":"in-json"}"#, 4]);
    let mut workspace = fixture.open().await;
    let plan = workspace.plan(&variables(json!({ "size": 10, "secrets": secrets }))).await.unwrap();
    workspace.apply(&plan).await.unwrap();
    assert!(workspace.describe(&plan, []).await.is_err());
    drop(workspace);

    fixture.write("module/more.tf", SECOND);
    let mut workspace = fixture.open().await;
    let settings = json!({ "size": 24, "secrets": ["new-0-", "new-1-", "new-2-", "new-3-"] });
    let plan = workspace.plan(&variables(settings)).await.unwrap();
    let text = workspace.describe(&plan, []).await.unwrap();

    assert!(text.contains("~ input  = 10 -> 24"), "{text}");
    assert!(text.contains("output = (sensitive) -> (known after apply)"), "{text}");
    assert!(text.contains("Plan: 1 to import, 0 to add, 5 to change"), "{text}");
    for secret in ["hunter", "-line", "in-json", "new-0-", "= 4"] {
        assert!(!text.contains(secret), "{secret} in {text}");
    }
    let summary = plan.summary();
    let expected = "forget terraform_data.abandoned, import terraform_data.found, move \
                    terraform_data.new, update terraform_data.secret[0] (input)";
    assert!(summary.starts_with(expected), "{summary}");
    assert_eq!(plan.forgotten(), ["terraform_data.abandoned"]);
    let count = |part: &str| plan.warnings().iter().filter(|it| it.contains(part)).count();
    assert_eq!([count("It is large."), count("Missing lifecycle")], [1, 1]);
}

#[test]
fn a_foreign_state_is_read_as_windows_saves_it() {
    let text = r#"{"version":4,"serial":3,"lineage":"ä","resources":[]}"#;
    let marked = format!("\u{feff}{text}");
    let little: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let big: Vec<u8> = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();

    for bytes in [text.as_bytes(), marked.as_bytes(), &little, &big] {
        assert_eq!(State::from_foreign(bytes).unwrap().as_bytes(), text.as_bytes());
    }
}

#[test]
fn a_file_that_is_no_state_is_explained() {
    let cases: &[(&[u8], &str)] = &[
        (b"\n", "is empty"),
        (b"PK\x03\x04\xff", "is no text"),
        (b"{", "is not JSON"),
        (b"[]", "is no state"),
        (br#"{"serial":1,"lineage":"a","encrypted_data":"b"}"#, "encrypted"),
        (br#"{"format_version":"1.0","values":{}}"#, "`tofu show -json`"),
        (br#"{"version":3,"backend":{}}"#, "only names a backend"),
        (br#"{"version":3,"modules":[]}"#, "of version 3"),
        (br#"{"version":4}"#, "lacks `serial`"),
    ];
    for (bytes, expected) in cases {
        let error = State::from_foreign(bytes).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
}
