//! The text of a report, and the file of accepted differences.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use counterpart_test_support::programs::Program;

use crate::command::{counterpart, folder, text};

const SERVED: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /a: &item
    get:
      responses: { '200': { description: A., content: { application/json: { schema: { type: object } } } } }
  /b: *item
";

/// A mock, and a document that requires a property which the mock does not send. Its names have
/// line breaks.
struct Scene {
    _mock: Program,
    url: String,
    folder: PathBuf,
}

impl Scene {
    fn new(name: &str) -> Self {
        let folder = folder(name);
        let schema = r#"type: object, required: ["p\n::error::y"], properties: { "p\n::error::y": { type: string } }"#;
        let document = SERVED.replace("Pets", r#""t\n::error::x""#).replace("type: object", schema);
        fs::write(folder.join("served.yaml"), SERVED).unwrap();
        fs::write(folder.join("openapi.yaml"), document).unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        command.args(["mock", "--listen=0"]).arg(folder.join("served.yaml"));
        let mut mock = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
        Self { url: format!("http://{}", mock.read_address().unwrap()), _mock: mock, folder }
    }

    fn conform(&self, flags: &[&str]) -> Output {
        counterpart(
            &self.folder,
            &[["conform", self.url.as_str(), "openapi.yaml"].as_slice(), flags].concat(),
        )
    }
}

#[test]
fn a_cause_is_printed_once_and_no_name_begins_a_line() {
    let scene = Scene::new("conform-causes");
    let printed = text(&scene.conform(&[]));
    assert!(
        printed.contains("fail  GET /a and 1 more\n")
            && printed.contains("\n        also GET /b\n"),
        "{printed}"
    );
    assert!(printed.contains("\n2 failed, 1 passed; 1 cause\n"), "{printed}");
    for format in ["text", "json", "junit", "accepted"] {
        let printed = text(&scene.conform(&["--format", format]));
        assert!(printed.contains("::error::x") && printed.contains("::error::y"), "{printed}");
        assert!(!printed.lines().any(|line| line.trim_start().starts_with("::")), "{printed}");
    }
}

#[test]
fn accepted_differences_pass_and_stale_entries_are_named() {
    let scene = Scene::new("conform-accepted");
    let written = scene.conform(&["--format=accepted"]);
    assert_eq!(written.status.code(), Some(1));
    let entries = String::from_utf8(written.stdout).unwrap()
        + "response-status:000000000000 fixed long ago\n";
    fs::write(scene.folder.join("known.txt"), entries).unwrap();
    for (flag, accepted) in [("--seed=2", "; 2 accepted"), ("--only=/b", "; 1 accepted")] {
        let output = scene.conform(&["--accept=known.txt", flag]);
        let printed = text(&output);
        assert!(output.status.success() && printed.contains(accepted), "{printed}");
        let stale: Vec<&str> =
            printed.lines().map(str::trim).filter(|line| line.contains("known.txt:")).collect();
        assert_eq!(stale, ["- known.txt:5: response-status:000000000000"]);
    }
}

#[test]
fn a_pattern_that_matches_nothing_is_an_error() {
    let output = Scene::new("conform-patterns").conform(&["--skip=security", "--skip=POST /*"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(text(&output).contains("no operation matches `POST /*`"), "{output:?}");
}

#[test]
fn the_format_accepted_says_why_a_run_has_failed() {
    let scene = Scene::new("conform-remarks");
    let url = format!("{}/elsewhere", scene.url);
    let output =
        counterpart(&scene.folder, &["conform", url.as_str(), "openapi.yaml", "--format=accepted"]);
    assert!(String::from_utf8_lossy(&output.stderr).contains("check the base path"), "{output:?}");
}

#[test]
fn a_mistake_in_the_arguments_gets_advice() {
    let scene = Scene::new("conform-advice");
    let printed = text(&scene.conform(&["--skip=lifecycle"]));
    assert!(printed.contains("did you mean the `life-cycle` check?"), "{printed}");

    let document = format!("{}/openapi.json", scene.url);
    let server = format!("{}/v1", scene.url);
    for (first, second, is_swapped) in
        [(&document, &server, true), (&server, &format!("{server}/lost.json"), false)]
    {
        let printed =
            text(&counterpart(&scene.folder, &["conform", first.as_str(), second.as_str()]));
        assert_eq!(printed.contains("the server URL must come first"), is_swapped, "{printed}");
    }

    let labels = "  /a/{project}/labels:
    parameters: [{ name: project, in: path, required: true, schema: { type: string } }]
    get: { tags: [labels], responses: { '200': { description: Done. } } }
";
    fs::write(scene.folder.join("openapi.yaml"), format!("{SERVED}{labels}")).unwrap();
    let printed = text(&scene.conform(&["--only=labels"]));
    assert!(printed.contains("pass `--value project=VALUE`"), "{printed}");
    assert!(!text(&scene.conform(&[])).contains("--value project="));
}

#[test]
fn the_text_has_the_response_and_lists_no_passed_operations() {
    let scene = Scene::new("conform-response");
    let printed = text(&scene.conform(&[]));
    assert!(printed.contains("/a'\n        response 200: {"), "{printed}");

    fs::write(scene.folder.join("openapi.yaml"), SERVED).unwrap();
    let printed = text(&scene.conform(&[]));
    assert!(
        printed.contains("pass  GET /a and 1 more\n") && !printed.contains("also"),
        "{printed}"
    );
}

#[test]
fn missing_trials_are_counted_and_fail_the_command_on_request() {
    let scene = Scene::new("conform-untested");
    let parameter = "parameters: [{ name: page, in: query, schema: { type: integer } }]";
    let document = SERVED.replace("    get:", &format!("    {parameter}\n    get:"));
    fs::write(scene.folder.join("openapi.yaml"), document).unwrap();

    for (flag, code) in [("--seed=1", 0), ("--fail-on-untested", 1)] {
        let output = scene.conform(&["--requests=1", flag]);
        let printed = text(&output);
        assert_eq!(output.status.code(), Some(code), "{printed}");
        assert!(
            printed.contains("didn't run because the `--requests` limit was reached"),
            "{printed}"
        );
        assert!(printed.contains("\n        also GET /b: "), "{printed}");
    }
}
