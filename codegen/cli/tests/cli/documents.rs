//! The commands on documents and folders as users save them.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::Path;

use crate::command::{DOCUMENT, counterpart, folder, text};
use crate::init::{empty, files, repository_in};

/// Runs a command that has to succeed, and returns what it prints.
pub(crate) fn run(folder: &Path, line: &str) -> String {
    let output = counterpart(folder, &line.split(' ').collect::<Vec<_>>());
    assert!(output.status.success(), "{line}: {}", text(&output));
    text(&output)
}

pub(crate) fn read(folder: &Path, path: &str) -> String {
    fs::read_to_string(folder.join(path)).unwrap()
}

fn add_schemas(folder: &Path, schemas: &str) {
    fs::write(folder.join("openapi.yaml"), format!("{DOCUMENT}    {schemas}\n")).unwrap();
}

#[test]
fn the_last_note_counts_lost_types_and_checks() {
    let folder = folder("losses");
    assert!(!run(&folder, "check openapi.yaml").contains("note:"));
    for (types, checks) in [(2, 2), (3, 7)] {
        let untyped = (0..types).map(|at| format!("t{at}: {{ type: date }}"));
        let unchecked = (0..checks).map(|at| format!("c{at}: {{ type: string, format: isbn }}"));
        add_schemas(
            &folder,
            &format!(
                "Lossy: {{ properties: {{ {} }} }}",
                untyped.chain(unchecked).collect::<Vec<_>>().join(", ")
            ),
        );
        let expected = format!(
            "note: {types} schemas fell back to `Json`, and {checks} checks are not enforced;"
        );
        for line in ["check openapi.yaml", "generate openapi.yaml -o api"] {
            let printed = run(&folder, line);
            let note = printed.lines().rfind(|line| line.starts_with("note:"));
            assert!(note.unwrap().starts_with(&expected), "{printed}");
        }

        let printed = run(&repository_in(&folder, &format!("s{types}")), "init ../openapi.yaml");
        assert!(printed.contains(&format!("{types} schemas fell back to `Json`")), "{printed}");
    }
}

#[test]
fn messages_name_the_cause() {
    let folder = folder("causes");
    for (schema, cause) in [
        ("{ type: string, enum: [010, many] }", "quote it to make it a string: `\"010\"`"),
        ("{ type: string, enum: [true, many] }", "quote it to make it a string: `\"true\"`"),
        ("{ type: integer, enum: ['1', 2] }", "remove the quotes: `1`"),
        ("{ type: string, maxlength: 3 }", "help: did you mean `maxLength`?"),
        ("{ type: string, minLenght: 3 }", "help: did you mean `minLength`?"),
        ("{ type: string, owner: 3 }", "help: remove it, or rename it to `x-owner` if"),
        ("{ type: [string, null] }", "quote it, as in `type: [string, 'null']`"),
        ("{ \u{a0}required: [a] }", "a no-break space (U+00A0)"),
        ("{ type: string\u{200b} }", "a zero-width space (U+200B)"),
    ] {
        add_schemas(&folder, &format!("Odd: {schema}"));
        let printed = run(&folder, "generate openapi.yaml -o api --dry-run");
        assert!(printed.contains(cause), "{printed}");
    }
}

#[test]
fn the_content_of_a_file_counts_more_than_its_name() {
    let folder = folder("formats");
    fs::write(folder.join("openapi.json"), DOCUMENT).unwrap();
    assert_eq!(run(&folder, "check openapi.json"), "1 of 1 operations are supported\n");
    for name in ["page.json", "page.yaml"] {
        fs::write(folder.join(name), "\n<!doctype html>\n<title>Sign in</title>").unwrap();
        let printed = text(&counterpart(&folder, &["check", name]));
        assert!(printed.contains("the file is an HTML page"), "{printed}");
    }
}

#[test]
fn invisible_characters_do_not_reach_generated_code() {
    let folder = folder("marks");
    let document = DOCUMENT
        .replace("title: Pets", r#"title: "\u202A[Pets]\u202C\e\0""#)
        .replace("/pets", r#""/pets\u202A""#);
    fs::write(folder.join("a\u{202a}.yaml"), document).unwrap();
    run(&folder, "generate a\u{202a}.yaml -o api");
    for code in files(&folder.join("api/src")).into_values() {
        assert!(!code.contains(['\u{202a}', '\u{202c}', '\u{1b}', '\0']), "{code}");
    }
    assert!(read(&folder, "api/src/client.rs").contains(r"/// A client for \[Pets\]."));
}

#[test]
fn any_of_keeps_the_properties_of_all_matching_schemas() {
    let folder = folder("any-of");
    let query = "      parameters: [{ name: q, in: query, schema: { type: [string, 'null'] } }]\n      responses:";
    let contact =
        "    Contact: { anyOf: [{ properties: { mail: {} } }, { properties: { phone: {} } }] }\n";
    fs::write(folder.join("openapi.yaml"), DOCUMENT.replace("      responses:", query) + contact)
        .unwrap();
    run(&folder, "generate openapi.yaml -o api");
    assert!(read(&folder, "api/src/types.rs").contains("pub enum Contact any_of or Several {"));
    assert!(read(&folder, "api/src/operations.rs").contains("pub q: Option<String> ="));
}

#[test]
fn a_published_type_for_requests_keeps_its_name() {
    let operation = |path: &str, schema: &str| {
        let content = format!(
            "content: {{ application/json: {{ schema: {{ $ref: '#/components/schemas/{schema}' }} \
             }} }}"
        );
        format!(
            "  /{path}: {{ put: {{ requestBody: {{ required: true, {content} }}, responses: {{ '200': {{ description: It., {content} }} }} }} }}\n"
        )
    };
    let document = |version: &str, has_other: bool| {
        let other = ["UserRequest"].into_iter().filter(|_| has_other);
        let paths: String = other.clone().map(|schema| operation("other", schema)).collect();
        let schemas: String = other
            .map(|schema| format!("    {schema}: {{ properties: {{ a: {{}} }} }}\n"))
            .collect::<Vec<_>>()
            .concat();
        format!(
            "openapi: 3.1.0\ninfo: {{ title: Users, version: {version} }}\npaths:\n{}{paths}components:\n  schemas:\n    \
             User: {{ properties: {{ password: {{ type: string, writeOnly: true }} }} }}\n{schemas}",
            operation("user", "User")
        )
    };
    for (is_added, name) in [(true, "UserRequest"), (false, "UserRequestBody")] {
        let folder = folder("request-names");
        for (version, has_other) in [("1.0.0", !is_added), ("1.1.0", is_added), ("1.2.0", is_added)]
        {
            fs::write(folder.join("openapi.yaml"), document(version, has_other)).unwrap();
            run(&folder, "publish openapi.yaml");
            run(&folder, "generate openapi.yaml -o api");
            let types = read(&folder, "api/src/types.rs");
            assert!(
                types.contains(&format!("pub struct {name}, open {{\n        pub password")),
                "{version}: {types}"
            );
        }
    }
}

#[test]
fn a_dry_run_recommends_the_same_options() {
    let printed = run(&folder("dry-run"), "generate openapi.yaml -o api --dry-run --only client");
    assert!(
        printed.contains("run `counterpart generate openapi.yaml -o api --only client` to"),
        "{printed}"
    );
}

#[test]
fn a_new_service_joins_a_workspace_that_lists_it() {
    let folder = folder("new-in-workspace");
    fs::write(
        folder.join("Cargo.toml"),
        "[workspace]\nresolver = \"3\"\nmembers = [\"crates/*\"]\n",
    )
    .unwrap();
    for (project, document) in [("crates/pets", "../../openapi.yaml"), ("apart", "../openapi.yaml")]
    {
        fs::create_dir_all(folder.join(project)).unwrap();
        let name = project.trim_start_matches("crates/");
        run(&folder.join(project), &format!("init {document} --name {name}-api"));
    }
    for (project, name) in [(".", "pets-api"), ("apart", "apart-api")] {
        let mut cargo =
            std::process::Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        let output = cargo
            .args(["metadata", "--no-deps", "--offline"])
            .current_dir(folder.join(project))
            .output()
            .unwrap();
        assert!(output.status.success() && text(&output).contains(name), "{}", text(&output));
    }
}

#[test]
fn a_service_is_created_next_to_other_files() {
    let folder = repository_in(&empty("next-to-files"), "new-here");
    fs::create_dir(folder.join("contract")).unwrap();
    for path in ["README.md", "contract/openapi.yaml"] {
        fs::write(folder.join(path), "mine").unwrap();
    }
    let printed = text(&counterpart(&folder, &["init", "../openapi.yaml"]));
    assert!(printed.contains("contract/openapi.yaml` already exists"), "{printed}");
    assert!(!folder.join("Cargo.toml").exists());
    fs::rename(folder.join("contract/openapi.yaml"), folder.join("contract/notes")).unwrap();
    run(&folder, "init ../openapi.yaml");
    assert!(read(&folder, "Cargo.toml").contains("name = \"new-here\""));
    assert_eq!([read(&folder, "README.md"), read(&folder, "contract/notes")], ["mine", "mine"]);
    run(&folder.join("api"), "generate --check");
}

#[test]
fn a_url_is_not_taken_for_a_missing_file() {
    for command in ["init", "publish"] {
        let output = counterpart(&folder("url"), &[command, "http://api.invalid/openapi.json"]);
        assert!(text(&output).contains("is a URL; download the document"), "{}", text(&output));
    }
}

#[test]
fn the_advice_in_a_workspace_of_buf_names_its_modules() {
    let folder = folder("buf-workspace");
    fs::create_dir_all(folder.join("proto")).unwrap();
    let proto = r#"syntax = "proto3"; import "google/api/client.proto";"#;
    fs::write(folder.join("proto/shop.proto"), proto).unwrap();
    fs::write(folder.join("buf.yaml"), "version: v2\nmodules: [{ path: proto }]\n").unwrap();

    for (input, advice) in [
        ("buf.yaml", "pass its directory instead"),
        ("proto", "`buf.yaml` is not read, so each of its other modules needs `-I`"),
    ] {
        let printed = text(&counterpart(&folder, &["init", input]));
        assert!(printed.contains(advice) && printed.contains("`buf build"), "{printed}");
        assert_eq!(printed.contains("git clone"), input == "proto", "{printed}");
    }
}

/// Writes a document of OpenAPI 3.2 with these further lines.
fn write_document(folder: &Path, lines: &str) {
    let head = "openapi: 3.2.0\ninfo: { title: Pets, version: 1.0.0 }";
    fs::write(folder.join("openapi.yaml"), format!("{head}\n{lines}\n")).unwrap();
}

#[test]
fn the_descriptive_properties_of_openapi_3_2_are_known() {
    let folder = folder("descriptive");
    write_document(
        &folder,
        "tags: [{ name: a, summary: A, kind: nav }, { name: b, parent: a }]
paths: { /x: { get: { responses: { '204': { summary: Done. } } } } }
components:
  securitySchemes:
    login:
      type: oauth2
      deprecated: true
      oauth2MetadataUrl: /metadata
      flows: { deviceAuthorization: { deviceAuthorizationUrl: /device, tokenUrl: /token, scopes: {} } }",
    );
    assert_eq!(run(&folder, "check openapi.yaml"), "1 of 1 operations are supported\n");
}

#[test]
fn a_parameter_with_the_cookie_style_is_sent_verbatim() {
    let folder = folder("cookie");
    let parameter = "{ name: q, in: cookie, style: cookie, schema: { type: string } }";
    let responses = "{ '204': { description: Done. } }";
    write_document(
        &folder,
        &format!(
            "paths: {{ /x: {{ get: {{ parameters: [{parameter}], responses: {responses} }} }} }}"
        ),
    );
    assert!(run(&folder, "generate openapi.yaml -o api").contains("1 of 1"));
    assert!(read(&folder, "api/src/operations.rs").contains(r#"cookie("q").verbatim()"#));
}

#[test]
fn messages_about_other_files_name_the_cause() {
    let folder = folder("other-files");
    let local = "/v: { get: { responses: { '204': { description: Done. } } } }, \
                 /w: { $ref: '#/paths/~1v' }";
    let other = "/x: { $ref: x.yaml }, /y: { $ref: '#/paths/~1x' }";
    write_document(&folder, &format!("paths: {{ {local}, {other} }}"));
    fs::write(folder.join("x.yaml"), "get: { responses: { '204': { description: Done. } } }")
        .unwrap();
    assert_eq!(run(&folder, "check openapi.yaml"), "4 of 4 operations are supported\n");

    for (target, help) in [
        ("$.paths['/x'].get", "overlays cannot modify other files; edit `x.yaml`"),
        ("$.paths['/y'].get", "overlays cannot modify other files; edit `x.yaml`"),
        ("$.paths['/w'].get", "overlays do not follow references; target `#/paths/~1v`"),
        ("$.paths['/z'].get", "fix the path"),
    ] {
        let overlay = format!("overlay: 1.0.0\nactions: [{{ target: {target:?}, remove: true }}]");
        fs::write(folder.join("overlay.yaml"), overlay).unwrap();
        let printed =
            run(&folder, "generate openapi.yaml -o api --only client --overlay overlay.yaml");
        assert!(printed.contains(help), "{printed}");
    }
}

#[test]
fn a_reference_in_place_of_all_schemas_has_no_type() {
    let folder = folder("schemas-reference");
    let response =
        "{ description: It., content: { application/json: { schema: { $ref: ref.yaml } } } }";
    let paths = format!("paths: {{ /x: {{ get: {{ responses: {{ '200': {response} }} }} }} }}");
    write_document(&folder, &(paths + "\ncomponents: { schemas: { $ref: index.yaml } }"));
    fs::write(folder.join("ref.yaml"), "{ type: object, properties: { sha: { type: string } } }")
        .unwrap();
    let printed = run(&folder, "generate openapi.yaml -o api");
    assert!(
        printed.contains("`components.schemas` is a reference") && !printed.contains("CP1101"),
        "{printed}"
    );
    let types = read(&folder, "api/src/types.rs");
    assert!(types.contains("pub struct Ref,") && !types.contains("pub type Ref"), "{types}");
}

#[test]
fn syntax_errors_name_the_cause() {
    let folder = folder("syntax");
    let space = "because of a no-break space (U+00A0)\n --> overlay.yaml";
    for (overlay, expected) in [
        ("overlay:\u{a0}1.0.0\nactions: []\n", format!("{space}:1:9")),
        ("overlay:\u{a0}1.0.0\n# Corrections\n\nactions: []\n", format!("{space}:1:9")),
        ("overlay: 1.0.0\ninfo:\u{a0}\n  title: A\n", format!("{space}:2:6")),
        ("overlay: 'a:\u{a0}b'\ninfo: a: b\n", "help: quote values".to_owned()),
        ("overlay: |\n  Note:\u{a0}b\ninfo: a: b\n", "3 | info: a: b".to_owned()),
        ("", "help: add `overlay: 1.0.0` at the top".to_owned()),
    ] {
        fs::write(folder.join("overlay.yaml"), overlay).unwrap();
        let printed =
            text(&counterpart(&folder, &["check", "openapi.yaml", "--overlay", "overlay.yaml"]));
        assert!(printed.contains(&expected), "{printed}");
    }
}
