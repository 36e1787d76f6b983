//! Commands with Swagger 2.0 documents.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::programs::Program;

use crate::command::{counterpart, folder, text};
use crate::init::{read, repository_in};

const PETS: &str = "swagger: '2.0'
info: { title: Pets, version: 1.0.0 }
basePath: /v1
produces: [application/json]
paths:
  /pets:
    get:
      operationId: listPets
      parameters: [{ name: ids, in: query, type: array, items: { type: integer } }]
      responses:
        200: { description: Names., schema: { type: array, items: { type: string } } }
        400: { description: Invalid. }
";

fn with_document(name: &str, document: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("swagger.yaml"), document).unwrap();
    folder
}

/// The output of a command, which must succeed.
fn run(folder: &Path, command: &str) -> String {
    let output = counterpart(folder, &command.split(' ').collect::<Vec<_>>());
    assert!(output.status.success(), "{command}: {}", text(&output));
    text(&output)
}

#[test]
fn a_document_equals_its_conversion_and_is_published_unchanged() {
    let original = counterpart_test_support::root().join("tests/toolkit/constructs/swagger.yaml");
    let document = fs::read_to_string(original).unwrap();
    let folder = with_document("swagger-commands", &document);
    let generated = run(&folder, "generate swagger.yaml --output api --only client");
    assert!(!generated.contains("[CP"), "{generated}");
    let differences = run(&folder, "diff swagger.yaml api/openapi.json");
    assert!(differences.contains("no changes"), "{differences}");
    run(&folder, "publish swagger.yaml");
    assert_eq!(fs::read_to_string(folder.join("published/swagger/1.0.0.yaml")).unwrap(), document);
    run(&folder, "check swagger.yaml");
}

#[test]
fn a_document_is_mocked_and_its_mock_conforms() {
    let folder = with_document("swagger-mock", PETS);
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command.args(["mock", "--listen=0"]).arg(folder.join("swagger.yaml"));
    let mut mock = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
    let report =
        run(&folder, &format!("conform http://{}/v1 swagger.yaml", mock.read_address().unwrap()));
    assert!(report.contains("reached 1 of 1 operations, 2 of 2 statuses"), "{report}");
}

#[test]
fn a_new_service_keeps_the_original_document() {
    let service = repository_in(&with_document("swagger-new", PETS), "pets");
    run(&service, "init ../swagger.yaml");
    assert_eq!(read(&service, "contract/swagger.yaml"), PETS);
    assert!(read(&service, "src/handlers.rs").contains("async fn list_pets("));
}

#[test]
fn a_schema_for_several_media_types_is_reported_once() {
    let document = "swagger: '2.0'
info: { title: Notes, version: 1.0.0 }
consumes: [application/json, text/json]
paths:
  /notes:
    post:
      parameters: [{ name: note, in: body, schema: { type: text } }]
      responses: { 204: { description: Done. } }
";
    let command = "generate swagger.yaml --output api --only client";
    let printed = run(&with_document("swagger-copies", document), command);
    assert_eq!(printed.matches("unknown type `text`").count(), 1, "{printed}");
}

#[test]
fn subtypes_and_diagnostics_in_another_file() {
    let root = "swagger: '2.0'
info: { title: Pets, version: 1.0.0 }
paths:
  /pet:
    get:
      operationId: getPet
      responses: { 200: { description: The pet., schema: { $ref: 'pets.yaml#/definitions/Pet' } } }
";
    let pets = "definitions:
  Pet: { type: object, discriminator: kind, required: [kind], properties: { kind: { type: string } } }
  Dog: { allOf: [{ $ref: '#/definitions/Pet' }] }
  Cat: { allOf: [{ $ref: '#/definitions/Pet' }], properties: { lives: { type: int } } }
";
    let folder = with_document("swagger-files", root);
    fs::write(folder.join("pets.yaml"), pets).unwrap();
    let generated = run(&folder, "generate swagger.yaml --output api --only client");
    assert!(
        generated.contains("unknown type `int`") && generated.contains("pets.yaml:4:"),
        "{generated}"
    );
    let types = fs::read_to_string(folder.join("api/src/types.rs")).unwrap();
    assert!(types.contains("Dog(Dog) adds \"Dog\"") && types.contains("pub struct Dog"), "{types}");
}

#[test]
fn parts_that_the_method_of_progenitor_takes_are_not_reported_as_ignored() {
    let document = "swagger: '2.0'
info: { title: Search, version: 1.0.0 }
paths:
  /search:
    get:
      operationId: search
      parameters:
        - { name: Authorization, in: header, type: string }
        - { name: words, in: body, schema: { type: string } }
      responses: { 204: { description: Done. } }
";
    let folder = with_document("swagger-progenitor", document);
    let own = run(&folder, "generate swagger.yaml --output own --only client");
    assert!(own.contains("CP1532") && own.contains("CP1547"), "{own}");
    let generated = run(&folder, "generate swagger.yaml --output api --client progenitor");
    assert!(!generated.contains("[CP"), "{generated}");
    let code = fs::read_to_string(folder.join("api/src/lib.rs")).unwrap();
    assert!(
        code.contains("authorization: Option<&'a str>") && code.contains("body: &'a str"),
        "{code}"
    );
}

#[test]
fn the_last_line_names_a_broken_reference_that_no_operation_uses() {
    let unused = "definitions: { Unused: { properties: { a: { $ref: '#/definitions/Gone' } } } }";
    let folder = with_document("swagger-unused", &format!("{PETS}{unused}"));
    let commands = [&["check", "swagger.yaml"][..], &["generate", "swagger.yaml", "--output=api"]];
    for command in commands {
        let output = counterpart(&folder, command);
        let printed = text(&output);
        assert_eq!(output.status.code(), Some(1), "{printed}");
        let last = printed.lines().last().unwrap();
        assert!(last.starts_with("error: failed to resolve 1 reference (CP1001)"), "{printed}");
    }
}

#[test]
fn advice_has_the_syntax_of_swagger() {
    let document = PETS
        .replace("/pets:", "/pets/{id}:")
        .replace("parameters: [", "parameters: [{ name: q, in: query }, ");
    let printed = run(&with_document("swagger-advice", &document), "check swagger.yaml");
    assert!(
        printed.contains(r#"`{ name: "id", in: path, required: true, type: string }`"#),
        "{printed}"
    );
    assert!(printed.contains("parameter `q` has no `type`"), "{printed}");
}
