//! `counterpart check` as the guard of a document in CI.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use crate::command::{counterpart, folder, text};

/// Checks a document with one operation. Returns the exit code and the output.
fn check(name: &str, operation: &str, rest: &str, flags: &[&str]) -> (Option<i32>, String) {
    let folder = folder(&format!("check-{name}"));
    let document = format!(
        "openapi: 3.1.0\ninfo: {{ title: Pets, version: 1.0.0 }}\npaths:\n  /pets:\n    post:\n      \
         operationId: addPet\n      {operation}\n      responses:\n        '204': {{ description: \
         Done. }}\n        '400': {{ description: Invalid. }}\n{rest}"
    );
    std::fs::write(folder.join("pets.yaml"), document).unwrap();

    let output = counterpart(&folder, &[&["check", "pets.yaml"], flags].concat());
    (output.status.code(), text(&output))
}

fn parameter(keys: &str) -> String {
    format!("parameters: [{{ name: age, in: query, {keys} }}]")
}

#[test]
fn common_mistakes_fail_only_with_the_flag() {
    let repeated =
        "  /cats:\n    get: { operationId: addPet, responses: { '204': { description: A. } } }";
    for (operation, rest) in [
        (parameter("schema: { type: string, format: isbn }").as_str(), ""),
        (&parameter("schema: { type: integer, minimum: 9, maximum: 1 }"), ""),
        (&parameter("schema: { type: integer }, example: old"), ""),
        ("", repeated),
    ] {
        assert_eq!(check("mistakes", operation, rest, &[]).0, Some(0), "{operation}{rest}");
        let (code, output) = check("mistakes", operation, rest, &["--fail-on-warnings"]);
        assert_eq!(code, Some(1), "{output}");
    }

    let (code, output) = check("mistakes", "", "", &["--fail-on-warnings"]);
    assert_eq!(code, Some(0), "{output}");
}

#[test]
fn an_accepted_warning_does_not_fail() {
    let operation = parameter("schema: { type: integer }, example: old");
    let (code, output) =
        check("accepted", &operation, "", &["--fail-on-warnings", "--accept=CP2920"]);
    assert_eq!(code, Some(0), "{output}");
}

#[test]
fn only_examples_that_violate_their_schema_are_annotated() {
    let body = "requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Pet' }
            examples:
              withoutId: { value: { name: Rex } }
              withoutName: { $ref: '#/components/examples/Empty' }
              elsewhere: { externalValue: pet.json }";
    let components = "components:
  examples:
    Empty: { value: {} }
  schemas:
    Pet:
      type: object
      required: [id, name]
      properties:
        id: { type: integer, readOnly: true, examples: [1, one] }
        name: { type: string, maxLength: 3, example: Rex }
        toy: { type: [string, 'null'], example: null }
      example: { name: Tommy }
";

    let (code, output) =
        check("examples", body, components, &["--format", "github", "--accept", "CP1175"]);

    assert_eq!(code, Some(0));
    let lines = output.lines().filter(|line| line.starts_with("::"));
    let lines: Vec<&str> = lines.map(|line| line.split_once("pets.yaml,").unwrap().1).collect();
    let annotation = |position: &str, violation: &str| {
        format!(
            "{position},title=warning[CP2920]::example doesn't match its \
             schema%0A{violation}%0Ahelp: fix the example or the schema"
        )
    };
    let expected = [
        annotation("line=20,col=14", "it is missing required property `name`"),
        annotation("line=26,col=60", "it must be an integer, not a string"),
        annotation("line=29,col=24", "`/name` must have at most 3 characters, not 5"),
    ];
    assert_eq!(lines, expected);
}

#[test]
fn each_mistake_of_an_example_is_marked_at_its_value() {
    let components = "components:
  schemas:
    Pet:
      type: object
      required: [id]
      properties:
        id: { type: integer }
        name: { type: string }
        toys: { type: array, items: { oneOf: [{ $ref: '#/components/schemas/Pet' }, { type: string }] } }
        state: { enum: [open] }
      example:
        name: null
        toys: [ball, { id: a, name: 2 }]
        state: test
";

    let (code, output) = check("each-mistake", "", components, &["--format", "github"]);

    let lines = output.lines().filter(|line| line.contains("CP2920"));
    let mistakes = lines.map(|line| {
        let position = line.split_once("yaml,").unwrap().1.split_once(",title").unwrap().0;
        format!("{position}: {}", line.split("%0A").nth(1).unwrap())
    });
    let expected = [
        "line=21,col=7: it is missing required property `id`",
        "line=22,col=15: `/name` must be a string, not null",
        "line=23,col=28: `/toys/1/id` must be an integer, not a string",
        "line=23,col=37: `/toys/1/name` must be a string, not a number",
        "line=24,col=16: `/state` must be \"open\"",
    ];
    assert_eq!(mistakes.collect::<Vec<_>>(), expected);
    assert_eq!(code, Some(0));
}

#[test]
fn each_additional_property_of_an_example_is_checked() {
    let components = "components:
  schemas:
    Pet:
      type: object
      properties: { name: { type: string } }
      additionalProperties: { type: integer }
      example: { x: a, z: b }
";

    let (_, output) = check("additional", "", components, &["--format", "github"]);

    assert!(output.contains("`/x` must be") && output.contains("`/z` must be"), "{output}");
}

#[test]
fn the_example_of_a_parameter_may_be_serialized() {
    for (schema, example, code) in [
        ("{ type: array, items: { type: integer } }", "'age=1&age=2'", 0),
        ("{ type: array, items: { type: integer } }", "[one]", 1),
        ("{ type: integer, maximum: 9 }", "'5'", 0),
        ("{ type: integer, maximum: 9 }", "age=5", 0),
        ("{ type: integer, maximum: 9 }", "'10'", 1),
        ("{ type: string, format: date-time }", "2026-01-31T12%3A30%3A00Z", 0),
    ] {
        let operation = parameter(&format!("schema: {schema}, example: {example}"));
        let (found, output) = check("serialized", &operation, "", &["--fail-on-warnings"]);
        assert_eq!(found, Some(code), "{example}: {output}");
    }
}

#[test]
fn the_last_note_points_to_no_diagnostics_that_were_accepted() {
    let operation = parameter("schema: { type: string, format: breed }");
    let (_, printed) = check("unenforced", &operation, "", &[]);
    assert!(printed.contains("1 check is not enforced; see the diagnostics"), "{printed}");

    let (_, printed) = check("unenforced-accepted", &operation, "", &["--accept=CP1105"]);
    assert!(printed.contains("note: 1 check is not enforced\n"), "{printed}");
}

#[test]
fn documents_and_definitions_are_checked_without_generating_code() {
    let document = folder("check-without-code").join("openapi.yaml");
    let definitions = concat!(env!("CARGO_MANIFEST_DIR"), "/templates/provider/crds");
    for build in [document, definitions.into()].map(counterpart_build::Build::new) {
        let [whole, checked] =
            [build.clone(), build.without_code()].map(|build| build.generate(&mut |_| ()).unwrap());
        assert!(!whole.product().files.is_empty() && checked.product().files.is_empty());
        assert_eq!((checked.summary(), checked.notes()), (whole.summary(), whole.notes()));
        assert_eq!(checked.product().diagnostics.len(), whole.product().diagnostics.len());
    }
}
