//! The output begins with what the user loses, by its name, and ends with the result.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use counterpart_test_support::{corpus, root};

use crate::command::{counterpart, text};
use crate::init::{package, read};
use crate::workspace::run;

const INIT: &str = "init openapi.yaml --only client";
const DONE: &str = "responses: { '204': { description: Done. } }";

/// One missing operation, two kinds of types without a value, and one remark.
const LOSSY: &str = "paths:
  /files:
    post:
      operationId: addFile
      requestBody: { content: { multipart/form-data: { schema: { type: array } } } }
      responses: { '204': { description: Done. } }
components:
  schemas:
    Move: { properties: { shelf: {} }, required: [shelve], additionalProperties: false }
    Tags: { type: array, minLength: 1 }
    Kiln:
      properties:
        a: { type: string, enum: [4, 6] }
        b: { type: string, enum: [4] }
        c: { type: string, enum: [4] }
        d: { type: string, enum: [4] }
";

fn project(name: &str, document: &str) -> PathBuf {
    let root = package(name);
    let head = "openapi: 3.0.3\ninfo: { title: Kilns, version: 1.0.0 }";
    fs::write(root.join("openapi.yaml"), format!("{head}\n{document}")).unwrap();
    root
}

/// The `responses` of an operation that returns this JSON.
fn returning(medium: &str) -> String {
    format!(
        "responses: {{ '200': {{ description: A., content: {{ application/json: {medium} }} }} }}"
    )
}

#[test]
fn a_client_gets_its_losses_and_a_count_of_the_rest() {
    let root = project("losses-short", LOSSY);
    let expected = "missing operations: `addFile`
  CP1542: the `multipart/form-data` schema has no parts
  at openapi.yaml:7:33
  help: describe the parts as `properties` of an object
types without a valid value: `Move`
  CP1131: `Move` requires `shelve`, but neither declares nor allows it
  help: declare the property, or remove it from `required`; in an overlay:
  - { target: \"$.components.schemas.Move.required[?@ == 'shelve']\", remove: true }
types without a valid value: `Kiln.a`, `Kiln.b`, `Kiln.c`, and 1 more
";
    let end = "note: 1 minor diagnostic is not shown; see `counterpart check`
0 of 1 operations are supported
";
    for command in [INIT, "generate"] {
        let printed = run(&root, command, 0);
        assert!(printed.contains(expected) && printed.contains(end), "{printed}");
        assert!(
            printed.contains("counterpart.toml` to a path relative to that config file"),
            "{printed}"
        );
        assert!(!printed.contains("-->"), "{printed}");
    }
    for command in ["check", "generate --format json", "generate --format github"] {
        assert!(run(&root, command, 0).contains("`minLength` has no effect"), "{command}");
    }
    assert!(run(&root, "check --format json", 0).contains(r#""missing_operations":["addFile"]}"#));

    let options = read(&root, "api/counterpart.toml") + "accept = ['CP1108', 'CP1131', 'CP1542']";
    fs::write(root.join("api/counterpart.toml"), options).unwrap();
    let printed = run(&root, "generate", 0);
    assert!(!printed.contains("Move") && !printed.contains("minor diagnostic"), "{printed}");
    assert!(printed.contains("CP1542: the `multipart/form-data` schema"), "{printed}");
}

#[test]
fn other_crates_keep_every_text_and_name_their_missing_operations() {
    for options in ["--tolerant", "--only client", "--only client --tolerant --sdk"] {
        let root = project("losses-whole", LOSSY);
        let printed = run(&root, &format!("generate openapi.yaml -o api {options}"), 0);
        assert!(printed.contains("warning[CP1108]"), "{printed}");
        assert!(printed.contains("missing operations: `addFile` (CP1542)\n0 of 1"), "{printed}");
    }
}

#[test]
fn an_operation_is_named_whatever_skips_it() {
    let document = format!(
        "paths:
  https://other.example/a: {{ get: {{ operationId: a, {DONE} }} }}
  /gone: {{ $ref: '#/Gone' }}
  /elsewhere: {{ get: {{ $ref: '#/x-operation' }}, put: {{ $ref: '#/Gone' }} }}
  /kiln:
    additionalOperations: {{ PURGE: {{ {DONE} }} }}
    get: {{ operationId: b, security: [{{ odd: [] }}], {DONE} }}
    put: {{ operationId: c, parameters: [{{ $ref: '#/components/parameters/A' }}], {DONE} }}
    post: {{ operationId: d, parameters: [{{ $ref: '#/components/parameters/A' }}], {DONE} }}
x-operation: {{ {DONE} }}
components: {{ securitySchemes: {{ odd: {{ type: odd }} }}, parameters: {{ A: {{ $ref: '#/B' }} }} }}"
    );
    let printed = run(&project("losses-operations", &document), "check openapi.yaml", 1);
    let expected = "missing operations: `a` (CP1510), `/gone` (CP1001), `PUT /elsewhere` (CP1001), \
                    `PURGE /kiln` (CP1504), `b` (CP1561), `c` (CP1001), `d` (CP1001)\n";
    assert!(printed.contains(expected), "{printed}");
}

#[test]
fn only_what_costs_something_is_a_loss() {
    let body = |content: &str| format!("requestBody: {{ content: {{ {content} }} }}, {DONE}");
    let post = |content: &str| format!("post: {{ {} }}", body(content));
    let get = |medium: &str| format!("get: {{ {} }}", returning(medium));
    let json = body("application/json: {}");
    let user = "schema: { properties: { id: {}, pin: { writeOnly: true } } }";
    let property =
        |schema: &str| get(&format!("{{ schema: {{ properties: {{ a: {schema} }} }} }}"));
    let extended = |name: &str| {
        property(&format!(
            "{{ $ref: '#/components/schemas/User', properties: {{ {name}: {{}} }} }}"
        ))
    };
    let parts = |more: &str| {
        post(&format!("multipart/form-data: {{ schema: {{ properties: {{ a: {{}} }}, {more} }} }}"))
    };

    let authorized = |security: &str| {
        let parameter = "{ name: authorization, in: header, schema: { type: string } }";
        format!("get: {{ parameters: [{parameter}], security: [{{ {security} }}], {DONE} }}")
    };
    let unauthorized = "operations without their `Authorization` header: `GET /a`";
    let empty = "responses: { '200': { description: A. } }";

    for (operations, expected) in [
        (authorized(""), unauthorized),
        (authorized("key: []"), unauthorized),
        (authorized("token: []"), ""),
        (format!("get: {{ {empty} }}"), "missing bodies: `GET /a`"),
        (format!("get: {{ {DONE} }}, post: {{ {empty} }}"), ""),
        (post("text/xml: { schema: {} }"), "missing operations: `POST /a`"),
        (post("text/xml: { schema: {} }, application/json: {}"), ""),
        (post("multipart/form-data: {}, application/json: {}"), "missing bodies: `POST /a`"),
        (format!("get: {{ {json} }}"), "missing bodies: `GET /a`"),
        (format!("get: {{ {json} }}, post: {{ {json} }}"), ""),
        (format!("get: {{ {} }}", body("application/json: { schema: { properties: {} } }")), ""),
        (get("{ schema: { type: string, enum: [a, 4] } }"), ""),
        (post("application/json: { schema: { required: ['@odata.type'] } }"), ""),
        (get(&format!("{{ {user}, example: {{ id: 1 }} }}")), ""),
        (
            get(&format!("{{ {user}, examples: {{ a: {{ value: {{ pin: 1 }} }} }} }}")),
            "missing fields: `GET /a.pin`",
        ),
        (property("{ type: string, writeOnly: true }"), "missing fields: `GET /a.a`"),
        (property("{ type: string, writeOnly: true, format: password }"), ""),
        (extended("age"), "missing fields: `GET /a.a.age`"),
        (extended("id"), ""),
        (extended("id").replace("User", "Admin"), ""),
        (parts("additionalProperties: { format: binary }"), "missing fields: `POST /a`"),
        (parts("patternProperties: { ^file: {} }"), "missing fields: `POST /a`"),
        (parts("propertyNames: { maxLength: 9 }"), ""),
        (format!("post: {{ requestbody: {{}}, {DONE} }}"), "missing bodies: `POST /a`"),
        (format!("post: {{ sumary: A., {DONE} }}"), ""),
    ] {
        let document = format!(
            "paths: {{ /a: {{ {operations} }} }}
components:
  securitySchemes:
    key: {{ type: apiKey, in: header, name: X-Key }}
    token: {{ type: http, scheme: bearer }}
  schemas:
    User: {{ properties: {{ id: {{}}, pin: {{ writeOnly: true }} }}, example: {{ pin: 1 }} }}
    Admin: {{ allOf: [{{ $ref: '#/components/schemas/User' }}] }}"
        );
        let printed = run(&project("losses-kinds", &document), INIT, 0);
        let heading = printed.split_once("\n  CP").and_then(|(before, _)| before.lines().last());
        assert_eq!(heading.unwrap_or_default(), expected, "{operations}: {printed}");
    }
}

#[test]
fn no_action_replaces_an_object_with_a_file() {
    let part = "{ oneOf: [{ type: string, format: binary }, { properties: { id: {} } }] }";
    let content = format!("multipart/form-data: {{ schema: {{ properties: {{ a: {part} }} }} }}");
    let document = format!(
        "paths: {{ /a: {{ post: {{ requestBody: {{ content: {{ {content} }} }}, {DONE} }} }} }}"
    );
    let printed = run(&project("losses-alternative", &document), INIT, 0);
    assert!(printed.contains("CP1549") && !printed.contains("target:"), "{printed}");
}

#[test]
fn no_action_changes_a_schema_that_others_may_share() {
    let shared = "{ $ref: '#/components/schemas/Shared' }";
    for (schema, component, expected) in [
        (
            format!("properties: {{ pin: {shared} }}"),
            "{ type: string, writeOnly: true }",
            "missing fields: `GET /a.pin`\n  CP1174",
        ),
        (
            format!("allOf: [{shared}, {{ additionalProperties: false }}]"),
            "{ properties: { a: {} }, required: [z] }",
            "valid value: `GET /a`\n  CP1131: `z` is forbidden by another schema",
        ),
    ] {
        let responses = returning(&format!("{{ schema: {{ {schema} }} }}"));
        let document = format!(
            "paths: {{ /a: {{ get: {{ {responses} }} }} }}
components: {{ schemas: {{ Shared: {component} }} }}"
        );
        let printed = run(&project("losses-shared", &document), INIT, 0);
        assert!(printed.contains(expected) && !printed.contains("target:"), "{printed}");
    }
}

#[test]
fn a_parameter_that_the_conversion_of_swagger_drops_is_shown() {
    let parameters = "{ name: a, in: body, schema: {} }, { name: b, in: formData, type: string }";
    let document = format!(
        "swagger: '2.0'
info: {{ title: Kilns, version: 1.0.0 }}
paths: {{ /a: {{ post: {{ parameters: [{parameters}], {DONE} }} }} }}"
    );
    let root = package("losses-swagger");
    fs::write(root.join("openapi.yaml"), document).unwrap();
    let printed = run(&root, INIT, 0);
    assert!(printed.contains("warning[CP0051]: parameter `b` is ignored"), "{printed}");
}

#[test]
fn failures_wrong_data_and_overlays_stay_whole_and_failures_come_last() {
    let properties = "a: { $ref: '#/Gone' }, b: { type: number, format: money }";
    let responses = returning(&format!("{{ schema: {{ properties: {{ {properties} }} }} }}"));
    let root = project("losses-failure", &format!("paths: {{ /a: {{ get: {{ {responses} }} }} }}"));
    let overlay = "overlay: 1.0.0\nactions: [{ target: $.nothing, remove: true }]";
    fs::write(root.join("overlay.yaml"), overlay).unwrap();
    run(&root, &format!("{INIT} --overlay overlay.yaml"), 0);

    let failure = ["[CP0041]", "[CP1105]", "[CP1001]", "1 of 1", "error: failed to resolve 1"];
    let loss = ["CP1001:", "[CP0041]", "[CP1105]", "fell back to `Json`", "1 of 1"];
    for (command, code, parts) in [("check", 1, failure), ("generate", 0, loss)] {
        let printed = run(&root, command, code);
        assert!(parts.map(|part| printed.find(part).unwrap()).is_sorted(), "{printed}");
    }
}

#[test]
fn the_printed_actions_are_the_overlay_of_the_repaired_client() {
    let repairs = root().join("tests/toolkit/repairs");
    let root = package("losses-vendor");
    fs::copy(repairs.join("vendor.yaml"), root.join("openapi.yaml")).unwrap();
    let actions = |text: &str| -> Vec<String> {
        text.lines().filter(|line| line.starts_with("  - ")).map(str::to_owned).collect()
    };
    assert_eq!(actions(&run(&root, INIT, 0)), actions(&read(&repairs, "vendor-overlay.yaml")));
    assert!(run(&root, "check", 0).contains("warning[CP1173]"));
}

#[test]
fn one_round_of_copying_repairs_the_mistakes_of_frameworks() {
    let document = read(&root(), "tests/toolkit/repairs/frameworks.yaml");
    let root = package("losses-frameworks");
    fs::write(root.join("openapi.yaml"), document).unwrap();
    let printed = run(&root, &format!("{INIT} --dry-run"), 0);
    assert!(printed.contains("use a defined scheme (`token`)"), "{printed}");

    let actions: Vec<&str> = printed.lines().filter(|line| line.starts_with("  - ")).collect();
    let overlay = format!("overlay: 1.1.0\nactions:\n{}", actions.join("\n"));
    fs::write(root.join("overlay.yaml"), overlay).unwrap();
    let printed = run(&root, &format!("{INIT} --overlay overlay.yaml"), 0);
    assert!(printed.contains("6 of 6 operations are supported\n"), "{printed}");
    assert!(!printed.contains("CP") && !printed.contains("minor diagnostic"), "{printed}");
}

#[test]
fn operations_without_a_success_share_one_action_and_are_counted() {
    let paths: Vec<String> = (0..12).map(|at| format!("'/a{at}'")).collect();
    let items: Vec<String> = paths.iter().map(|path| format!("{path}: {{ post: {{}} }}")).collect();
    let root = project("losses-no-success", &format!("paths: {{ {} }}", items.join(", ")));
    for command in [INIT, "check"] {
        let printed = run(&root, command, 0);
        assert_eq!(printed.matches("target:").count(), 1, "{printed}");
        assert!(printed.contains(&format!("$.paths[{}].post", paths.join(","))), "{printed}");
        assert!(printed.contains("; 12 operations always fail\n"), "{printed}");
    }
}

#[test]
fn only_a_client_gets_advice_about_a_valid_document() {
    let id = "9f86d081884c7d659a2feaa0c55ad015";
    let get = format!("operationId: {id}, responses: {{ '200': {{ description: A. }} }}");
    let root = project("losses-valid", &format!("paths: {{ /a: {{ get: {{ {get} }} }} }}"));
    for (command, expected) in [
        ("check openapi.yaml --fail-on-warnings", [false, false]),
        ("init openapi.yaml --dry-run", [false, false]),
        (INIT, [true, true]),
        ("generate", [true, true]),
        ("check", [false, true]),
    ] {
        let printed = run(&root, command, 0);
        assert_eq!(["CP2930", "CP2931"].map(|code| printed.contains(code)), expected, "{printed}");
    }
}

#[test]
fn missing_operations_are_listed_once_in_short_lines() {
    let paths: Vec<_> = (0..40).map(|at| format!("/a{at}: {{ get: {{ {DONE} }} }}")).collect();
    let security =
        "security: [{ token: [] }]\ncomponents: { securitySchemes: { token: { type: jwt } } }";
    let document = format!("{security}\npaths: {{ {} }}", paths.join(", "));
    let printed = run(&project("losses-wrapped", &document), INIT, 0);
    let lines: Vec<&str> = printed.lines().filter(|line| line.contains("`GET /a")).collect();
    assert_eq!(lines.concat().matches("`GET /a").count(), 40, "{printed}");
    assert!(lines.iter().all(|line| line.len() <= 100), "{printed}");
}

#[test]
fn an_empty_array_for_an_object_has_a_location_and_a_fix() {
    let document =
        format!("paths: {{ /a: {{ post: {{ security: [[]], operationId: '', {DONE} }} }} }}");
    let printed = run(&project("losses-empty-array", &document), INIT, 0);
    let expected = "missing operations: `POST /a`
  CP1501: expected an object in `security`, found an array
  at openapi.yaml:3:35
  help: write `security: [{ SCHEME: [] }]` to require credentials";
    assert!(printed.contains(expected), "{printed}");
}

#[test]
fn accepting_unused_path_parameters_also_accepts_colons() {
    let id = "{ name: id, in: path, required: true, schema: { type: string } }";
    let document = format!("paths: {{ '/a/:id': {{ post: {{ parameters: [{id}], {DONE} }} }} }}");
    let root = project("losses-accepted-colon", &document);
    run(&root, INIT, 0);
    run(&root, "check --fail-on-warnings", 1);

    let options = read(&root, "api/counterpart.toml") + "accept = ['CP1513']";
    fs::write(root.join("api/counterpart.toml"), options).unwrap();
    run(&root, "check --fail-on-warnings", 0);
}

#[test]
fn an_error_hides_its_side_effects() {
    let responses = returning("{ schema: { $ref: '#/components/schemas/Kiln' } }");
    let document = format!(
        "paths: {{ /a: {{ get: {{ {responses} }} }} }}
components: {{}}
components: {{ schemas: {{ Kiln: {{}} }} }}"
    );
    let printed = run(&project("losses-error", &document), INIT, 1);
    assert!(printed.contains("error[CP0016]") && !printed.contains("CP1001"), "{printed}");
    assert!(printed.contains("1 other diagnostic is not shown"), "{printed}");
}

#[test]
fn no_action_turns_a_shared_swagger_error_into_a_file() {
    let document = "swagger: '2.0'
info: { title: Kilns, version: 1.0.0 }
paths:
  /a:
    get:
      produces: [application/*]
      responses: { '200': { $ref: '#/responses/File' }, '400': { $ref: '#/responses/Error' } }
responses:
  Error: { description: A., schema: { type: string } }
  File: { description: A., schema: { type: string } }";
    let root = package("losses-swagger-shared");
    fs::write(root.join("openapi.yaml"), document).unwrap();
    let printed = run(&root, INIT, 0);
    assert!(printed.contains("target: \"$.responses.File.schema\""), "{printed}");
    assert_eq!(printed.matches("target:").count(), 1, "{printed}");
}

#[test]
fn a_place_in_a_minified_file_has_a_name() {
    let document = serde_json::json!({
        "openapi": "3.1.0",
        "paths": { "/a": { "get": { "operationId": "getKiln", "responses": {} } } },
        "components": { "schemas": { "Tags": { "type": "array", "minLength": 1 } } },
    });
    let root = package("losses-minified");
    for (text, is_named) in [(format!("{document}\n"), true), (format!("{document:#}"), false)] {
        fs::write(root.join("openapi.json"), text).unwrap();
        let printed = run(&root, "check openapi.json", 0);
        for label in ["every call fails (in `getKiln`)", "ignored (in `Tags`)"] {
            assert_eq!(printed.contains(label), is_named, "{printed}");
        }
    }
}

#[test]
fn init_notes_codes_that_have_no_variants() {
    let by_type = "x-counterpart: { notation: 1, problems: { discriminator: type } }";
    for (extension, status, property, required, expected) in [
        ("", "409", "errorCode", "errorCode", Some("discriminator: errorCode")),
        (by_type, "409", "type", "title", Some("codes in `type` that have no variants")),
        ("", "4XX", "code", "code", Some("codes in `code` that have no variants")),
        (by_type, "409", "type", "type", None),
    ] {
        let document = format!(
            "{extension}
paths:
  /a:
    post:
      responses:
        '204': {{ description: Done. }}
        '{status}':
          description: Failed.
          content:
            application/json:
              schema: {{ required: [{required}], properties: {{ {property}: {{ enum: [a, b] }} }} }}"
        );
        let printed = run(&project("losses-codes", &document), INIT, 0);
        match expected {
            Some(note) => assert!(printed.contains(note), "{printed}"),
            None => assert!(!printed.contains("note: errors from"), "{printed}"),
        }
    }
}

#[test]
fn init_suggests_a_selection_for_a_very_large_document() {
    for (count, flags, is_suggested) in [(400, "", true), (400, " --tag a", false), (9, "", false)]
    {
        let paths = (0..count).map(|at| format!("/a{at}: {{ get: {{ tags: [a], {DONE} }} }}"));
        let document = format!("paths: {{ {} }}", paths.collect::<Vec<_>>().join(", "));
        let printed = run(&project("losses-large", &document), &format!("{INIT}{flags}"), 0);
        assert_eq!(printed.contains("the `tag` or `operation` key"), is_suggested, "{printed}");
    }
}

#[test]
fn a_public_document_gets_one_screen_that_names_each_missing_operation() {
    for path in corpus::documents() {
        let arguments = ["init", path.to_str().unwrap(), "--only", "client"];
        let printed = text(&counterpart(&package("losses-public"), &arguments));
        let short = printed.split_inclusive("\n\n").filter(|entry| !entry.contains("--> "));
        assert!(short.flat_map(str::lines).count() <= 40, "{printed}");

        let Some(summary) = printed.lines().find(|line| line.contains("are supported")) else {
            // The corpus lacks a file that this document refers to.
            assert!(path.ends_with("iceberg-s3-signer.yaml"), "{printed}");
            continue;
        };
        let summary = summary.split(';').next().unwrap();
        let counts: Vec<usize> = summary.split(' ').filter_map(|word| word.parse().ok()).collect();
        let entries = printed.split("missing operations:").skip(1);
        let lists = entries.filter_map(|entry| entry.split("\n  CP").next());
        let names: BTreeSet<_> =
            lists.flat_map(|list| list.split('`').skip(1).step_by(2)).collect();
        let skipped: usize = counts.chunks(2).map(|pair| pair[1] - pair[0]).sum();
        assert_eq!(names.len(), skipped, "{printed}");
    }
}
