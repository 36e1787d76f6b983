//! The notes that `init` prints about undeclared errors and dropped media types.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::Program;
use tempfile::TempDir;

use crate::workspace::run;

const HEAD: &str = "openapi: 3.1.0
info: { title: Notes, version: 1.0.0 }
x-done: &done { '204': { description: Done. } }
x-id: &id [{ name: id, in: path, required: true, schema: { type: integer } }]
x-note: &note { schema: { type: object, properties: { title: { type: string } } } }
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
    login: { type: http, scheme: basic }
    key: { type: apiKey, in: header, name: X-Key }
    session: { type: apiKey, in: cookie, name: sid }
    cookies: { type: apiKey, in: header, name: Cookie }
paths:
";

const SETTING: &str = r#"overlay = ["../errors.overlay.yaml"]"#;

/// Follows the advice that `init` has `printed`.
fn apply_overlay(root: &Path, printed: &str) {
    let overlay = printed.lines().skip_while(|line| line.trim() != "overlay: 1.1.0");
    let overlay: Vec<&str> = overlay.take_while(|line| line.starts_with("    ")).collect();
    write_if_changed(&root.join("errors.overlay.yaml"), &overlay.join("\n"));
    let settings = root.join("api/counterpart.toml");
    write_if_changed(&settings, &format!("{SETTING}\n{}", fs::read_to_string(&settings).unwrap()));
}

fn project(paths: &str) -> TempDir {
    let root = TempDir::with_prefix("notes").unwrap();
    write_if_changed(&root.path().join("openapi.yaml"), &format!("{HEAD}{paths}"));
    root
}

#[test]
fn the_printed_fix_declares_exactly_the_missing_errors() {
    let project = project(
        "  /a/{id}: { parameters: *id, get: { responses: *done }, put: { security: [{ token: [] }], responses: *done } }
  /b/{id}/parts: { parameters: *id, get: { responses: *done } }
  /c/{id}: { parameters: *id, get: { responses: { '204': { description: Done. }, 4XX: { description: No. } } } }
  /health: { get: { responses: *done } }
  /other: { $ref: paths/other.yaml }",
    );
    let root = project.path();
    let other =
        "get:\n  security: [{ token: [] }]\n  responses:\n    '204': { description: Done. }\n";
    write_if_changed(&root.join("paths/other.yaml"), other);

    let printed = run(root, "init openapi.yaml", 0);
    let line = "'401': { description: Unauthorized. }";
    let counts = "400 (3 operations), 401 (2 operations), 404 (3 operations)";
    for expected in [counts, SETTING, &format!("other.yaml:1\n      {line}\n")] {
        assert!(printed.contains(expected), "{printed}");
    }

    assert!(!printed.contains("CP2021"), "{printed}");
    assert!(run(root, "check", 0).contains("CP2021"));

    assert!(printed.contains("\n    info: { title: "), "{printed}");
    apply_overlay(root, &printed);
    write_if_changed(&root.join("paths/other.yaml"), &format!("{other}    {line}\n"));

    run(root, "generate", 0);
    run(root, "check --fail-on-warnings", 0);
    let code = fs::read_to_string(root.join("api/src/operations.rs")).unwrap();
    assert_eq!(code.matches("404 NotFound").count(), 3, "{code}");

    let document = fs::read_to_string(root.join("openapi.yaml")).unwrap();
    write_if_changed(&root.join("openapi.yaml"), &document.replace("/parts", "/pieces"));
    let printed = run(root, "check --fail-on-warnings", 1);
    assert!(printed.contains("[CP0043]: `target` names the path `/b/{id}/parts`"), "{printed}");
}

#[test]
fn the_printed_fix_satisfies_conform() {
    let project = project(
        "  /notes/{id}:
    parameters: *id
    get: { parameters: [{ name: If-None-Match, in: header, schema: { type: string } }], responses: *done }",
    );
    let root = project.path();
    apply_overlay(root, &run(root, "init openapi.yaml", 0));

    let mut mock = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    mock.args(["mock", "--listen", "0"])
        .current_dir(root)
        .stdout(Stdio::piped())
        .stderr(Stdio::null());
    let mut mock = Program::start(&mut mock);
    let address = mock.read_address().unwrap();
    let printed = run(root, &format!("conform --all http://{address}"), 0);
    assert!(printed.contains("× 400") && !printed.contains("warn"), "{printed}");
}

#[test]
fn an_unusable_response_is_reported_apart_from_a_missing_one() {
    let project = project(
        "  /a/{id}:
    parameters: *id
    post:
      operationId: addA
      responses:
        <<: *done
        '400': { description: No., content: { application/json: { schema: { type: object, required: [due], properties: { due: { type: string, format: date } } } } } }
  /b/{id}: { parameters: *id, post: { operationId: addB, responses: *done } }",
    );
    let unusable = "the server can't send the response that `addA` documents";
    let printed = run(project.path(), "check openapi.yaml", 0);
    assert!(printed.contains(unusable) && printed.contains("`addB` doesn't document"), "{printed}");
    assert!(!printed.contains("the same applies"), "{printed}");

    // The overlay only fixes `addB`.
    let printed = run(project.path(), "init openapi.yaml", 0);
    assert!(printed.contains(unusable) && !printed.contains("addB"), "{printed}");
}

#[test]
fn a_conditional_header_needs_the_status_that_rfc_9110_assigns() {
    for (method, header, declared, missing) in [
        ("get", "If-None-Match", "404", Some(304)),
        ("head", "if-modified-since", "404", Some(304)),
        ("get", "If-None-Match", "default", Some(304)),
        ("get", "If-Match", "304", Some(412)),
        ("put", "If-None-Match", "304", Some(412)),
        ("delete", "If-Unmodified-Since", "404", Some(412)),
        ("get", "If-None-Match", "304", None),
        ("get", "If-None-Match", "3XX", None),
        ("put", "If-Match", "412", None),
        ("put", "If-Match", "default", None),
        ("put", "If-Modified-Since", "404", None),
        ("get", "If-Range", "404", None),
        ("options", "If-Match", "404", None),
    ] {
        let project = project(&format!(
            "  /note:
    {method}:
      parameters: [{{ name: {header}, in: header, schema: {{ type: string }} }}]
      responses: {{ '204': {{ description: Done. }}, '{declared}': {{ description: Other. }} }}"
        ));
        let printed = run(project.path(), "init openapi.yaml", 0);
        let advised = [304, 412].into_iter().find(|one| printed.contains(&format!("'{one}': {{")));
        assert_eq!(advised, missing, "{method} with {header} and {declared}:\n{printed}");
    }
}

#[test]
fn a_form_is_only_accepted_if_rejecting_it_cannot_prevent_csrf() {
    for (security, other_type, is_accepted) in [
        ("[]", "multipart/form-data", true),
        ("[{ token: [] }, { key: [], session: [] }]", "text/xml", true),
        ("[]", "multipart/mixed", false),
        ("[{ token: [] }, {}]", "text/xml", false),
        ("[{ token: [] }, { session: [] }]", "text/xml", false),
        ("[{ login: [] }]", "text/xml", false),
        ("[{ cookies: [] }]", "text/xml", false),
    ] {
        let project = project(&format!(
            "  /notes:
    post:
      security: {security}
      requestBody: {{ content: {{ application/json: *note, application/x-www-form-urlencoded: *note, {other_type}: *note }} }}
      responses: {{ default: {{ description: Any., content: {{ application/json: *note, text/yaml: *note }} }} }}"
        ));
        let printed = run(project.path(), "init openapi.yaml", 0);
        let code = fs::read_to_string(project.path().join("api/src/operations.rs")).unwrap();
        assert_eq!(code.contains("urlencoded"), is_accepted, "{security}");
        assert_eq!(printed.contains("accept `application/x-www-form"), !is_accepted, "{printed}");
        assert_eq!(printed.contains("accept `text/xml`"), other_type == "text/xml", "{printed}");
        assert!(printed.contains("doesn't send `text/yaml`"), "{printed}");
    }
}
