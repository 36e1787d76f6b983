//! Inline schemas with a `mapping`, whose changes are reported for the mapped schemas.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use counterpart_build::{Build, Unedited};

fn pets(max_length: u32) -> Build {
    let text = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    post:
      operationId: add
      requestBody:
        content:
          application/json:
            schema:
              properties: { SHARED }
              discriminator: { propertyName: kind, mapping: { cat: Cat, dog: Dog } }
      responses: { '204': { description: Added } }
components:
  schemas:
    Cat: { properties: { SHARED, lives: {} } }
    Dog: { properties: { SHARED, bark: { type: string, maxLength: LIMIT } } }
";
    let text = text
        .replace("SHARED", "kind: { type: string }, name: { type: string, maxLength: LIMIT }")
        .replace("LIMIT", &max_length.to_string());
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("inline-{max_length}.yaml"));
    std::fs::write(&path, text).unwrap();
    Build::new(path)
}

#[test]
fn a_stored_id_of_an_inline_parent_matches_that_edit_in_each_child() {
    // 0.1.12 printed this for the request body's `name`.
    let id = "request-max-length-decreased:c4d980d6d876";
    let report =
        pets(5).diff_with_ids(&pets(10), &[id], Unedited::Compare).unwrap().verdict.unwrap().report;

    let matches = |property| {
        let change = report.changes.iter().find(|change| change.sentence.contains(property));
        change.unwrap().has_id(id)
    };
    assert_eq!(["Cat.name", "Dog.name", "Dog.bark"].map(matches), [true, true, false]);
}
