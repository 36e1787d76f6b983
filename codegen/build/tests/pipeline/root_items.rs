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

#[test]
fn an_operation_without_a_handler_displaces_no_name() {
    let rest = "tags: [admin], security: token, responses: { '204': { description: Done. } }";
    let skipped = ["documented", "withToken", "withTokenFrom"]
        .map(|id| format!("  /{id}: {{ get: {{ operationId: {id}, {rest} }} }}\n"));
    let schemes = "components: { securitySchemes: { token: { type: http, scheme: bearer } } }";
    let document = DOCUMENT.replace("[admin", "[Admin") + &skipped.concat() + schemes;

    check("skipped", &document, "documented_error.rs", &["pub enum DocumentedError {"]);
    check("skipped", &document, "operation_selectors.rs", &[r#"pub const ADMIN: &str = "Admin";"#]);
    let methods = [
        "pub fn with_token_(&self) -> WithTokenCall {",
        "pub fn with_token_from_(&self) -> WithTokenFromCall {",
    ];
    check("skipped", &document, "client/admin_2.rs", &methods);
    let setter = "pub fn with_token(self, token: impl Into<TokenSource>) -> Self {";
    check("skipped", &document, "client.rs", &[setter]);
}

#[test]
fn an_operation_without_a_handler_changes_no_type() {
    let document = "
openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /cat:
    get:
      security: token
      responses: { '200': { description: A cat., content: { application/json: { schema: { $ref: '#/components/schemas/Cat' } } } } }
    put:
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }
      responses: { '204': { description: Done. } }
components:
  schemas:
    Pet: { oneOf: [{ $ref: '#/components/schemas/Cat' }, { $ref: '#/components/schemas/Dog' }], discriminator: { propertyName: kind } }
    Cat: { type: object, required: [kind], properties: { kind: { type: string }, lives: {} } }
    Dog: { type: object, required: [kind], properties: { kind: { type: string }, bark: {} } }
";
    check("skipped-variant", document, "types.rs", &[r#"Cat(Cat) adds "Cat","#]);
}
