//! References to whole sections and to Markdown files, and overlays for split contracts.

use super::*;

const HEAD: &str = "openapi: 3.1.0\ninfo: { title: Pets, version: 1.0.0 }\n";

const PATHS: &str = "
/pets:
  put:
    operationId: putPet
    parameters: { $ref: parameters.yaml }
    requestBody: { content: { application/json: { schema: { $ref: 'openapi.yaml#/components/schemas/Pet' } } } }
    responses: { '204': { description: Done., headers: { $ref: headers.yaml } }, '400': { description: Bad. } }
/toys: { get: { operationId: listToys, responses: { '204': { description: Done. } } } }
";

const FILES: [(&str, &str); 5] = [
    ("paths.yaml", PATHS),
    ("parameters.yaml", "- { name: limit, in: query, schema: { type: integer } }"),
    ("headers.yaml", "X-Left: { schema: { type: integer } }"),
    ("schemas.yaml", "Pet: { type: object, properties: { name: { type: string } } }"),
    ("schemes.yaml", "key: { type: apiKey, in: header, name: X-Key }"),
];

const COMPONENTS: &str = "security: [{ key: [] }]
components: { schemas: { $ref: schemas.yaml }, securitySchemes: { $ref: schemes.yaml } }\n";

fn by_sections(name: &str, rest: &str) -> PathBuf {
    project(name, &format!("{HEAD}paths: {{ $ref: paths.yaml }}\n{rest}"), &FILES)
}

#[test]
fn sections_are_followed_if_paths_is_a_reference() {
    let root = by_sections("sections-followed", COMPONENTS);
    assert_has(&run(&root, "check openapi.yaml", 0), &["2 of 2 operations"]);
    generate(&root);
    assert_has(&read(&root, "api/src/types.rs"), &["pub struct Pet"]);
    assert!(run(&root, "diff api/openapi.json openapi.yaml", 0).starts_with("no changes\n"));

    edit(&root, "paths.yaml", "/toys:", "x-toys:");
    assert_has(&run(&root, "diff api/openapi.json openapi.yaml", 1), &["`GET /toys` was removed"]);
}

#[test]
fn sections_are_followed_next_to_webhooks_and_overloaded_paths() {
    let done = "responses: { '204': { description: Done. } }";
    for rest in [
        format!("webhooks: {{ added: {{ post: {{ {done} }} }} }}"),
        format!("x-ms-paths: {{ '/a?b': {{ get: {{ {done} }} }} }}"),
    ] {
        let root = by_sections("sections-others", &format!("{COMPONENTS}{rest}"));
        generate(&root);
        assert_has(&read(&root, "api/src/client.rs"), &["fn list_toys"]);
    }
}

#[test]
fn operations_in_a_followed_section_use_the_roots_types() {
    let pet = "{ type: object, properties: { id: { type: integer, readOnly: true } } }";
    let root =
        by_sections("sections-shapes", &format!("components: {{ schemas: {{ Pet: {pet} }} }}"));
    generate(&root);
    let types = read(&root, "api/src/types.rs");
    assert!(types.contains("pub struct Pet") && !types.contains("PetSchema"), "{types}");
}

#[test]
fn an_error_in_a_followed_section_only_fails_the_current_version() {
    let root = by_sections("sections-faults", COMPONENTS);
    let faulty = PATHS.replace("operationId: listToys", "operationId: listToys, x-counterpart: 1");
    // 0.1.12 published this with a warning.
    let published = root.join("published/0.9.0");
    let document = read(&root, "openapi.yaml").replace("1.0.0", "0.9.0");
    for (name, text) in
        FILES.into_iter().chain([("openapi.yaml", &*document), ("paths.yaml", &faulty)])
    {
        write_if_changed(&published.join(name), text);
    }
    generate(&root);
    run(&root, "diff published/0.9.0/openapi.yaml openapi.yaml", 0);

    write_if_changed(&root.join("paths.yaml"), &faulty);
    assert_has(&run(&root, "check openapi.yaml", 1), &["x-counterpart"]);
}

#[test]
fn editing_a_followed_section_of_a_published_version_is_an_error() {
    let root = by_sections("sections-published", COMPONENTS);
    run(&root, "publish openapi.yaml", 0);
    edit(&root, "paths.yaml", "/toys:", "x-toys:");
    assert_has(&run(&root, "check openapi.yaml", 1), &["error[CP3001]", "listToys"]);
}

#[test]
fn a_new_webhook_does_not_remove_the_operations_of_a_published_version() {
    let root = by_sections("sections-later-webhook", COMPONENTS);
    run(&root, "publish openapi.yaml", 0);
    let webhook = "webhooks: { added: { post: { responses: { '204': { description: Done. } } } } }";
    edit(&root, "openapi.yaml", "1.0.0 }", &format!("1.1.0 }}\n{webhook}"));

    generate(&root);
    let notes = read(&root, "api/src/version.rs");
    assert!(notes.contains("was added") && !notes.contains("was removed"), "{notes}");
}

#[test]
fn an_id_from_before_sections_were_followed_still_matches() {
    let body = "{ application/json: { schema: { $ref: '#/components/schemas/Pet' } } }";
    let rest = format!(
        "webhooks: {{ w: {{ post: {{ requestBody: {{ content: {body} }}, responses: {{}} }} }} }}
components: {{ schemas: {{ Pet: {{ properties: {{ name: {{ type: string }} }} }} }} }}"
    );
    let root = by_sections("sections-ids", &rest);
    write_if_changed(&root.join("paths.yaml"), "/toys: { get: { responses: {} } }");
    let new = read(&root, "openapi.yaml").replace("string", "integer");
    write_if_changed(&root.join("new.yaml"), &new);

    // Version 0.1.10 printed this ID.
    write_if_changed(&root.join("accepted.txt"), "request-type-changed:c80771264dfd@1.0.0");
    run(&root, "diff openapi.yaml new.yaml", 1);
    run(&root, "diff openapi.yaml new.yaml --accept accepted.txt", 0);
}

#[test]
fn an_unreadable_section_names_the_cause() {
    let root = by_sections("sections-unreadable", "");
    fs::remove_file(root.join("paths.yaml")).unwrap();
    assert_has(&run(&root, "check openapi.yaml", 0), &["correct `paths.yaml`", "does not exist"]);
}

#[test]
fn an_ignored_section_gets_advice_that_works() {
    let paths = "paths: { /toys: { $ref: 'paths.yaml#/~1toys' } }\n";
    let root = project("sections-ignored", &format!("{HEAD}{paths}{COMPONENTS}"), &FILES);
    let output = run(&root, "check openapi.yaml", 1);
    let entry = r#""key": { $ref: "schemes.yaml#/key" }"#;
    assert_has(&output, &["undefined security scheme `key`", entry]);
    assert!(!output.contains("bearer"), "{output}");

    edit(&root, "openapi.yaml", "$ref: schemes.yaml", entry);
    assert_has(&run(&root, "check openapi.yaml", 0), &["1 of 1 operations"]);
}

#[test]
fn an_overlay_names_the_file_that_it_misses() {
    let internal = "{ get: { x-internal: true, responses: { '204': { description: Done. } } } }";
    let overlay =
        |target| format!("overlay: 1.0.0\nactions: [{{ target: \"{target}\", remove: true }}]");
    let document = format!("{HEAD}paths: {{ /a: {internal}, /b: {{ $ref: admin.yaml }} }}");
    let root = project("sections-overlay", &document, &[("admin.yaml", internal)]);
    let check = |target| {
        write_if_changed(&root.join("overlay.yaml"), &overlay(target));
        run(&root, "generate openapi.yaml -o client --only client --overlay overlay.yaml", 0)
    };

    let partial = "`target` would also match in `admin.yaml`";
    assert_has(&check("$.paths.*[?@['x-internal'] == true]"), &[partial, "1 of 1 operations"]);
    assert_has(&check("$.paths['/b']..responses"), &["CP0041", "edit `admin.yaml`"]);
    assert!(!check("$.paths['/a'].get").contains("admin.yaml"));
}

#[test]
fn a_description_becomes_the_text_of_its_markdown_file() {
    let document = document(ENTRY, "Pet: { type: object, description: { $ref: pet.md } }")
        .replace("title: Pets", "title: Pets, description: { $ref: gone.md }");
    let root =
        project("sections-markdown", &document, &[("pet.md", "\u{feff}A pet: [any\r\nkind.")]);
    assert_has(&generate(&root), &["CP0045", "gone.md"]);
    assert_has(&read(&root, "api/src/types.rs"), &["/// A pet:"]);
    assert_eq!(bundled_schemas(&root)["Pet"]["description"], "A pet: [any\nkind.");
    assert!(!read(&root, "api/openapi.json").contains(".md"));

    run(&root, "publish openapi.yaml", 0);
    assert!(root.join("published/1.0.0/pet.md").is_file());
}

#[test]
fn init_lists_five_manual_edits_and_a_dry_run_lists_all() {
    let paths: Vec<_> =
        (0..7).map(|at| format!("'/p{at}/{{id}}': {{ $ref: p{at}.yaml }}")).collect();
    let root = folder("sections-edits");
    write_if_changed(
        &root.join("openapi.yaml"),
        &format!("{HEAD}paths: {{ {} }}", paths.join(", ")),
    );
    let item = "get:
  parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
  responses: { '204': { description: Done. } }";
    (0..7).for_each(|at| write_if_changed(&root.join(format!("p{at}.yaml")), item));

    let output = run(&root, "init openapi.yaml", 0);
    assert_has(&output, &["and 2 more operations; run `counterpart generate --dry-run`"]);
    assert_eq!(output.matches("'404':").count(), 5, "{output}");
    assert_eq!(run(&root, "generate --dry-run", 0).matches("'404':").count(), 7);
}

#[test]
fn an_open_object_in_xml_is_told_how_to_close() {
    let xml = |pet| document(ENTRY, pet).replace("application/json", "application/xml");
    let root = project("sections-xml", &xml("Pet: { type: object }"), &[]);
    assert_has(&run(&root, "check openapi.yaml", 0), &["add `additionalProperties: false`"]);

    write_if_changed(
        &root.join("openapi.yaml"),
        &xml("Pet: { type: object, additionalProperties: false }"),
    );
    assert_has(&run(&root, "check openapi.yaml", 0), &["1 of 1 operations"]);
}
