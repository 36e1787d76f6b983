//! Contracts, exemptions, output and exit codes of `coverage`. A shell script takes the place of
//! tests with a server.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::command::{self, counterpart, text};

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /orders:
    post:
      operationId: Buy
      responses: { '204': { description: Done. }, '409': { description: Sold out. }, 5XX: { description: Failed. } }
";

/// Records that `Buy` of the contract `shop` has failed with 409.
const TESTS: &str = r#"echo running; printf 'shop\tBuy\t409\tRouter<app::App>\t\n' > "$COUNTERPART_COVERAGE/1.errors""#;

const SHOP: &str = "missing: shop Buy 5XX\nshop: 1 of 2 declared errors triggered\n";

fn project(name: &str) -> PathBuf {
    let folder = command::folder(&format!("coverage-{name}"));
    std::fs::write(folder.join("shop.yaml"), DOCUMENT).unwrap();
    std::fs::write(folder.join("Cargo.toml"), "[workspace]\n").unwrap();
    folder
}

fn coverage(folder: &Path, options: &str, script: Option<&str>, code: i32) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command
        .arg("coverage")
        .args(options.split_whitespace())
        .current_dir(folder)
        .env_remove("COUNTERPART_COVERAGE");
    command.args(script.into_iter().flat_map(|script| ["--", "sh", "-c", script]));
    let output = command.output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{options}: {}", text(&output));
    output
}

fn report(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn a_missing_error_is_named_until_it_is_exempt() {
    let folder = project("missing");
    assert_eq!(report(&coverage(&folder, "shop.yaml", Some(TESTS), 1)), SHOP);

    std::fs::write(
        folder.join("exempt.txt"),
        "# Only defects cause these.\nshop * 5XX\n\nshop Sell 404\n",
    )
    .unwrap();
    let output = coverage(&folder, "shop.yaml --exempt exempt.txt", Some(TESTS), 0);
    assert_eq!(report(&output), "shop: 1 of 2 declared errors triggered, 1 exempt\n");
    assert!(text(&output).ends_with("running\nnote: unused exemption `shop Sell 404`\n"));
}

#[test]
fn json_has_the_records_of_all_processes() {
    let folder = project("json");
    std::fs::create_dir(folder.join("records")).unwrap();
    for (process, status) in [(1, 503), (2, 400)] {
        let record = format!("store\tBuy\t{status}\tRouter<app::App>\t\n");
        std::fs::write(folder.join(format!("records/{process}.errors")), record).unwrap();
    }
    let output = coverage(&folder, "store=shop.yaml --records records --format json", None, 1);
    let errors = [("409", "missing"), ("5XX", "provoked"), ("400", "undeclared")];
    let errors =
        errors.map(|(error, state)| json!({ "operation": "Buy", "error": error, "state": state }));
    let store =
        json!({ "name": "store", "errors": errors, "counted": ["app::App"], "ignored": [] });
    let expected = json!({ "complete": false, "contracts": [store] });
    assert_eq!(report(&output).parse::<Value>().unwrap(), expected);
}

#[test]
fn a_complete_report_names_ignored_and_doubtful_handlers() {
    let folder = project("doubles");
    let records =
        "shop\tBuy\t409\tRouter<test_results::App>\t\nshop\tBuy\t500\tRouter<app::FakeApp>\t\n";
    std::fs::write(folder.join("1.errors"), records).unwrap();
    std::fs::write(folder.join("exempt.txt"), "shop Buy 5XX").unwrap();
    let output = coverage(&folder, "shop.yaml --records . --exempt exempt.txt", None, 0);
    let expected = "ignored as a test double: shop app::FakeApp\n\
                    shop: 1 of 2 declared errors triggered, 1 exempt\n";
    assert_eq!(report(&output), expected);
    assert!(text(&output).contains("note: errors from `test_results::App` count toward coverage;"));
}

#[test]
fn each_server_of_the_workspace_has_its_own_errors() {
    let folder = project("workspace");
    for options in ["--output shop", "--output store", "--output caller --only client"] {
        let words: Vec<&str> =
            ["generate", "shop.yaml"].into_iter().chain(options.split(' ')).collect();
        assert!(counterpart(&folder, &words).status.success());
    }
    let store =
        "missing: store Buy 409\nmissing: store Buy 5XX\nstore: 0 of 2 declared errors triggered\n";
    assert_eq!(report(&coverage(&folder, "", Some(TESTS), 1)), format!("{SHOP}{store}"));
}

#[test]
fn without_a_verdict_the_message_says_what_to_do() {
    let folder = project("usage");
    for (options, script, message) in [
        ("shop.yaml", None, "specify the command that runs your tests"),
        ("shop.yaml cargo test", None, "put `--` before"),
        ("shop.yaml", Some("true"), "no coverage records found"),
        ("shop.yaml --records nowhere", None, "without `--release`"),
        ("shop.yaml", Some("exit 101"), "the tests failed"),
        ("shop.yaml shop=openapi.yaml", Some(TESTS), "two contracts are named `shop`"),
        ("shop.yaml --exempt absent.txt", Some(TESTS), "`absent.txt`"),
        ("", Some(TESTS), "`counterpart.toml`"),
    ] {
        let output = text(&coverage(&folder, options, script, 2));
        assert!(output.contains(message), "{options}: {output}");
    }
}

#[test]
fn exemptions_can_have_comments_and_come_from_windows() {
    let folder = project("encodings");
    let lines = "\u{feff}shop Buy 5XX # Only defects cause it.\r\n# Unused:\r\nshop orders#create 404\t# Gone.\r\n";
    let utf16: Vec<u8> = lines.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [lines.as_bytes(), utf16.as_slice()] {
        std::fs::write(folder.join("exempt.txt"), bytes).unwrap();
        let printed = text(&coverage(&folder, "shop.yaml --exempt exempt.txt", Some(TESTS), 0));
        assert!(
            printed.ends_with("running\nnote: unused exemption `shop orders#create 404`\n"),
            "{printed}"
        );
    }
}

#[test]
fn a_misspelled_path_of_handlers_is_named() {
    let printed =
        text(&coverage(&project("misspelled"), "shop.yaml --handlers app::Ap", Some(TESTS), 1));
    assert!(printed.contains("note: `--handlers app::Ap` doesn't match any handler"), "{printed}");
    assert!(
        printed.contains("outside `--handlers`: shop app::App") && !printed.contains("double"),
        "{printed}"
    );
}
