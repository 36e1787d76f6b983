//! `counterpart conform` with a server of another framework, and the document that this framework
//! writes.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod former_ids;
#[cfg(unix)]
mod interruption;
mod overlay;
mod pages;
mod planted;
mod real;
mod real_pages;
mod report;
mod saved_response;
mod seeds;

use std::io::{BufRead, BufReader};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Output, Stdio};

use counterpart_test_support::components::component;
use serde_json::Value;

fn conform(url: &str, document: &Path) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command
        .args(["conform", "--all", "--format=json", "--timeout=120", "--time=600", url])
        .arg(document);
    command.output().unwrap()
}

/// The URL of a port without a server. The connection keeps other tests from getting that port.
fn closed_port() -> (String, [TcpStream; 2]) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    (
        format!("http://{address}"),
        [TcpStream::connect(address).unwrap(), listener.accept().unwrap().0],
    )
}

/// The exit code, and the checks that have not passed.
fn findings(python: &Path, variant: &str) -> (Option<i32>, Vec<String>) {
    let document = Path::new(env!("CARGO_TARGET_TMPDIR")).join("fastapi.json");
    let mut server = Command::new(python);
    server.arg("tests/fixtures/pets.py").arg(&document).arg(variant);
    let mut server = server.stdout(Stdio::piped()).spawn().unwrap();
    let mut url = String::new();
    BufReader::new(server.stdout.as_mut().unwrap()).read_line(&mut url).unwrap();
    let output = conform(url.trim(), &document);
    server.kill().unwrap();
    server.wait().unwrap();
    assert!(!output.stdout.is_empty(), "{output:?}");
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let checks =
        report["checks"].as_array().unwrap().iter().filter(|check| check["result"] != "pass");
    let line =
        |check: &Value| ["id", "message"].map(|name| check[name].as_str().unwrap()).join(": ");
    (output.status.code(), checks.map(line).collect())
}

#[test]
fn planted_faults_are_found_in_a_fastapi_server() {
    let Some(python) = component("COUNTERPART_FASTAPI") else { return };
    assert_eq!(findings(&python, "--correct"), (Some(0), Vec::new()));
    let expected = [
        "POST /pets: invalid requests were accepted:\n- `/age` must be at least 0, not -1\n- the \
         body has unknown property `unknownProperty`",
        "GET /pets: invalid requests were accepted:\n- parameter `limit` must be at most 50, not \
         51",
        "GET /pets/{id}: in the 200 response, the body has unknown property `owner`",
        "DELETE /pets/{id}: status 202 is not declared; the document declares 204 and 422",
    ];
    assert_eq!(findings(&python, "--broken"), (Some(1), expected.map(str::to_owned).to_vec()));
}

#[test]
fn a_missing_server_has_exit_code_2() {
    let (url, _connection) = closed_port();
    let output = conform(&url, Path::new("templates/service/openapi.yaml"));
    assert_eq!(output.status.code(), Some(2));
    assert!(
        String::from_utf8_lossy(&output.stderr).contains(&format!("failed to connect to {url}")),
        "{output:?}"
    );
}

#[test]
fn a_misplaced_or_incomplete_url_is_explained() {
    let (url, _connection) = closed_port();
    let document = "templates/service/openapi.yaml";
    for (first, second, expected) in [
        (document, url.as_str(), "the server URL must come first"),
        (url.trim_start_matches("http://"), document, "must start with http://"),
    ] {
        let output = conform(first, Path::new(second));
        assert_eq!(output.status.code(), Some(2));
        assert!(String::from_utf8_lossy(&output.stderr).contains(expected), "{output:?}");
    }
}

#[test]
fn an_unknown_operation_cannot_be_overwritten() {
    let (url, _connection) = closed_port();
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command.args([
        "conform",
        "--all",
        "--overwrite=PUT /nothing",
        &url,
        "templates/service/openapi.yaml",
    ]);
    let output = command.output().unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("operation `PUT /nothing` not found"),
        "{output:?}"
    );
}

#[test]
fn a_dry_run_needs_no_server_and_only_a_read_is_overwritten_without_all() {
    let (url, _connection) = closed_port();
    let document = "../../tests/toolkit/planted/openapi.yaml";
    for (flag, code, expected) in [
        ("--all", 0, "called             POST /projects\n"),
        ("--all", 0, "own or unused IDs  DELETE /projects/"),
        ("--format=json", 0, r#""reason": "it may modify data""#),
        ("--overwrite=GET /projects", 0, "withheld           POST /projects (it may modify data)"),
        ("--overwrite=POST /projects", 2, "`--overwrite` also requires `--all`"),
        ("--format=junit", 2, "`--dry-run` only supports"),
    ] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        let output = command.args(["conform", "--dry-run", flag, &url, document]).output().unwrap();
        let printed = if code == 0 { &output.stdout } else { &output.stderr };
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        assert!(String::from_utf8_lossy(printed).contains(expected), "{output:?}");
    }
}

#[test]
fn a_wrong_argument_is_explained_without_its_secret() {
    let (url, _connection) = closed_port();
    let cases = [
        ("", "--header=Bearer hunter2", "invalid `--header`"),
        ("", "--value=hunter2", "invalid `--value`"),
        ("", "--value=pasword=hunter2", "no parameter or property is named `pasword`"),
        ("?key=hunter2", "--all", "can't have a query"),
    ];
    for (query, argument, expected) in cases {
        let url = format!("{url}{query}");
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        let output = command
            .args(["conform", argument, &url, "templates/service/openapi.yaml"])
            .output()
            .unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(errors.contains(expected) && !errors.contains("hunter2"), "{errors}");
    }
}
