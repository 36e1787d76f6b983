//! The names of `DocumentedError`'s variants, and of the constants for operation IDs and tags.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use counterpart_build::Build;

const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /users:
    get:
      operationId: ExportUsers
      tags: [admin, users]
      responses:
        '204': { description: Done. }
        '404': { description: Missing. }
        4XX: { description: Refused. }
    put:
      operationId: type
      tags: [admin]
      responses:
        '204': { description: Done. }
        '404':
          description: Missing.
          content: { application/json: { schema: { type: object, required: [code], properties: { code: { const: not_found } } } } }
";

/// Generates `document` under a unique `name`, and checks that `path` has each of the `lines`.
fn check(name: &str, document: &str, path: &str, lines: &[&str]) {
    let input = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("root-items-{name}.yaml"));
    std::fs::write(&input, document).unwrap();
    let build = Build::new(input);
    let files = build.generate(&mut |_| ()).unwrap().into_product().files;
    let text = &files.iter().find(|file| file.path == path).unwrap().text;
    for expected in lines {
        assert!(text.lines().any(|line| line.trim() == *expected), "no `{expected}` in {text}");
    }
}

#[test]
fn a_code_keeps_its_name_next_to_a_status() {
    let variants = [
        r#"ClientError = "4XX","#,
        "NotFound(super::problem::NotFound),",
        "NotFoundWithoutCode = 404,",
    ];
    check("variants", DOCUMENT, "documented_error.rs", &variants);
}

#[test]
fn the_documents_names_win_over_the_enums() {
    let operation = DOCUMENT.replace("ExportUsers", "documented");
    let schema = "components: { schemas: { DocumentedError: { type: object } } }";
    for document in [operation, format!("{DOCUMENT}{schema}")] {
        check("taken", &document, "documented_error.rs", &["pub enum DocumentedErrorEnum {"]);
    }
}

#[test]
fn constants_follow_a_respelled_id_or_tag() {
    for (id, tag) in [("ExportUsers", "admin"), ("exportUsers", "Admin")] {
        let document = DOCUMENT.replace("ExportUsers", id).replace("admin", tag);
        let id = format!("pub const EXPORT_USERS: &str = {id:?};");
        let tag = format!("pub const ADMIN: &str = {tag:?};");
        let keyword = r#"pub const TYPE: &str = "type";"#;
        check("respelled", &document, "operation_selectors.rs", &[&id, &tag, keyword]);
    }
}
