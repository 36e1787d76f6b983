//! Mistakes that stop a server from being generated, and that never stop an old version from being
//! read.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::diff::revisions::{commit, git};
use crate::init::{files, read};
use crate::workspace::run;

pub(crate) const SERVER: &str = "generate openapi.yaml --output server";
pub(crate) const CLIENT: &str = "generate openapi.yaml --output client --only client";

const DONE: &str = "responses: { '204': { description: Done. } }";

pub(crate) fn project(name: &str, document: &str) -> PathBuf {
    let root = folder(&format!("new-errors-{name}"));
    let info = "info: { title: Jars, version: 1.0.0 }";
    write_if_changed(
        &root.join("openapi.yaml"),
        &format!("{info}\n{}", document.replace("DONE", DONE)),
    );
    root
}

pub(crate) fn write_overlay(root: &Path, action: &str) {
    write_if_changed(&root.join("overlay.yaml"), &format!("overlay: 1.1.0\nactions: [{action}]"));
}

#[test]
fn a_slip_in_security_stops_a_server_but_not_a_client() {
    let openapi =
        "openapi: 3.1.0\ncomponents: { securitySchemes: { token: { type: http, scheme: basic } } }";
    let swagger = "swagger: '2.0'\nsecurityDefinitions: { token: { type: basic } }";
    let header = "parameters: [{ name: ' authorization', in: header, required: true }]";
    for (top, item, code) in [
        ("security: null", "delete: { DONE }", "CP1501"),
        ("", "delete: { security: {}, DONE }", "CP1501"),
        ("", "delete: { security: { token: [] }, DONE }", "CP1501"),
        ("", "delete: { security: [token], DONE }", "CP1501"),
        ("", "delete: { security: [{ token: admin }], DONE }", "CP1581"),
        ("", "delete: { security: [{ token: null }], DONE }", "CP1581"),
        ("", "security: [{ token: [] }], delete: { DONE }", "CP1503"),
        ("", "security: [token], delete: { DONE }", "CP1503"),
        ("", "delete: { securty: [{ token: [] }], DONE }", "CP1503"),
        ("", "delete: { Security: { token: [] }, DONE }", "CP1503"),
        ("auth: [{ token: [] }]", "delete: { DONE }", "CP1503"),
        (
            "",
            "delete: { responses: { '204': { description: A. }, security: [{ token: [] }] } }",
            "CP1503",
        ),
        ("", "$ref: item.yaml", "CP1503"),
        ("", &format!("{header}, delete: {{ DONE }}"), "CP1532"),
    ] {
        for head in [openapi, swagger] {
            let root =
                project("security", &format!("{head}\n{top}\npaths: {{ /jars: {{ {item} }} }}"));
            let other = format!("{{ security: [{{ token: [] }}], delete: {{ {DONE} }} }}");
            write_if_changed(&root.join("item.yaml"), &other);

            for command in [SERVER, &format!("check openapi.yaml --accept {code}")] {
                let printed = run(&root, command, 1);
                assert_eq!(printed.matches(&format!("error[{code}]")).count(), 1, "{printed}");
            }
            assert!(!root.join("server").exists());
            run(&root, CLIENT, 0);
        }
    }
}

#[test]
fn deliberate_choices_about_security_are_no_slips() {
    let head =
        "openapi: 3.1.0
components:
  securitySchemes: { name: { type: http, scheme: basic }, security: { type: http, scheme: bearer } }";
    let header = |required| {
        format!("parameters: [{{ name: Authorization, in: header, required: {required} }}]")
    };
    for (top, operation) in [
        ("", format!("security: [], {}", header(true))),
        ("security: []", header(true)),
        ("", header(false)),
        ("tags: [{ name: jars }]", "x-security: [{ name: [] }]".to_owned()),
        ("", "auth: [{ other: [] }]".to_owned()),
        ("", "security: [{ security: [] }]".to_owned()),
    ] {
        let paths = format!("paths: {{ /jars: {{ delete: {{ {operation}, DONE }} }} }}");
        run(&project("choices", &format!("{head}\n{top}\n{paths}")), SERVER, 0);
    }
}

#[test]
fn an_unenforced_restriction_stops_a_server_unless_it_is_accepted() {
    let deep = format!("{}{{}}{}", "{ type: array, items: ".repeat(110), " }".repeat(110));
    for (schema, code) in [
        ("{ type: string, pattern: '([a-' }", "CP1110"),
        ("{ type: string, pattern: '^[a-z]+(?<!admin)$' }", "CP1111"),
        ("{ type: string, pattern: '((a{1000}){1000}){1000}' }", "CP1112"),
        (&deep, "CP1152"),
    ] {
        let body =
            format!("requestBody: {{ content: {{ application/json: {{ schema: {schema} }} }} }}");
        let paths = format!("paths: {{ /jars: {{ put: {{ {body}, DONE }} }} }}");
        let root = project("unenforced", &format!("openapi: 3.1.0\n{paths}"));

        let printed = run(&root, SERVER, 1);
        assert!(printed.contains(&format!("error[{code}]")), "{printed}");
        assert!(printed.contains(&format!("add {code:?} to `accept`")), "{printed}");
        assert!(!root.join("server").exists());
        assert!(run(&root, CLIENT, 0).contains(&format!("unsupported[{code}]")));
        run(&root, "diff openapi.yaml openapi.yaml", 0);

        write_if_changed(&root.join("server/counterpart.toml"), &format!("accept = '{code}'"));
        run(&root, SERVER, 0);
    }
}

#[test]
fn only_an_unenforced_restriction_of_requests_stops_a_server() {
    let schemas = "components:
  schemas:
    Name: { type: string, pattern: '(?<!a)b' }
    Pet: { properties: { kind: { type: string } }, discriminator: { propertyName: kind } }
    Cat: { allOf: [{ $ref: '#/components/schemas/Pet' }, { properties: { name: NAME } }] }
    Toy: { properties: { kind: { type: string } }, discriminator: { propertyName: kind } }
    Ball: { allOf: [{ $ref: '#/components/schemas/Toy' }, { required: [kind] }] }";
    let content = |schema: &str| format!("content: {{ application/json: {{ schema: {schema} }} }}");
    let body = |schema: &str| format!("requestBody: {{ {} }}, DONE", content(schema));
    for (operation, is_error) in [
        ("DONE".to_owned(), false),
        (format!("responses: {{ '200': {{ description: A., {} }} }}", content("NAME")), false),
        ("parameters: [{ name: a, in: query, schema: NAME }], DONE".to_owned(), true),
        (body("{ properties: { responses: NAME } }"), true),
        (body("{ $ref: '#/components/schemas/Pet' }"), true),
        (body("{ $ref: '#/components/schemas/Toy' }"), false),
        (body("{ $ref: 'common.yaml#/components/schemas/Pet' }"), true),
    ] {
        let document =
            format!("openapi: 3.1.0\npaths: {{ /jars: {{ put: {{ {operation} }} }} }}\n{schemas}");
        let complete = |text: &str| text.replace("NAME", "{ $ref: '#/components/schemas/Name' }");
        let root = project("requests", &complete(&document));
        write_if_changed(&root.join("common.yaml"), &complete(schemas));
        assert!(run(&root, SERVER, i32::from(is_error)).contains("[CP1111]"), "{operation}");

        run(&root, &format!("{SERVER}-accepted --accept CP1111"), 0);
        run(&root, "generate --output server-accepted --check", 0);
        let repeated = run(&root, &format!("{SERVER}-accepted --accept CP1111"), 0);
        assert!(!repeated.contains("this run only"), "{repeated}");
    }
}

fn overlaid(name: &str, action: &str) -> PathBuf {
    let document = "openapi: 3.1.0
security: [{ token: [] }]
paths:
  /jars: { parameters: [], get: { tags: [jobs, admin], DONE } }
  /lids: { put: { DONE } }
  /pots: { $ref: pots.yaml }
components: { securitySchemes: { token: { type: http, scheme: bearer } } }";
    let root = project(name, document);
    write_if_changed(&root.join("pots.yaml"), &format!("delete: {{ x-internal: true, {DONE} }}"));
    write_overlay(&root, action);
    root
}

#[test]
fn an_overlay_that_misses_stops_servers_and_sdks_unless_it_is_accepted() {
    for (target, code) in [
        ("$.paths['/gone'].get", "CP0041"),
        ("$.components.schemas.*", "CP0041"),
        ("$.paths.*[?@['x-internal'] == true]", "CP0041"),
        ("$.paths['/jars','/gone'].get", "CP0043"),
        ("$.paths['/jars','/lids'].get", "CP0043"),
        ("$.paths['/jars']['get','post']", "CP0043"),
        ("$.paths.*['put','delete']", "CP0044"),
    ] {
        let root = overlaid("misses", &format!("{{ target: {target:?}, remove: true }}"));
        for (directory, kind) in [("server", ""), ("sdk", "sdk = true")] {
            let options =
                format!("document = '../openapi.yaml'\noverlay = '../overlay.yaml'\n{kind}");
            let file = root.join(directory).join("counterpart.toml");
            let command = format!("generate --output {directory}");
            write_if_changed(&file, &options);
            assert!(run(&root, &command, 1).contains(&format!("error[{code}]")), "{target}");
            let checked = run(&root.join(directory), "check", 1);
            assert!(checked.contains(&format!("error[{code}]")), "{target}: {checked}");
            write_if_changed(&file, &format!("{options}\naccept = '{code}'"));
            run(&root, &command, 0);
        }
        let printed = run(&root, &format!("{CLIENT} --overlay overlay.yaml"), 0);
        assert!(printed.contains(&format!("warning[{code}]")), "{printed}");
    }

    let root = overlaid("misses", "{ target: '$.paths.*[?@.deprecated]', remove: true }");
    assert!(run(&root, &format!("{SERVER} --overlay overlay.yaml"), 0).contains("warning[CP0041]"));
}

#[test]
fn a_filter_that_misses_only_stops_a_server_if_it_would_protect_something() {
    let renamed = "$.paths.*[?@.tags[?@ == 'staff']]";
    for (target, update, is_error) in [
        (renamed, "{ security: [{ token: [admin] }] }", true),
        ("$.paths.*.post.security", "{ token: [admin] }", true),
        ("$..properties.password", "{ writeOnly: true }", true),
        ("$..properties.password", "{ writeOnly: false }", false),
        ("$.paths[?!@.deprecated]..properties.password", "{ writeOnly: true }", true),
        ("$.paths.*[?@['responses'] && !@.responses]", "{ security: [{ token: [] }] }", false),
        ("$.paths.*[?@.responses && !@.responses]", "{ security: [{ token: [] }] }", false),
        ("$.paths[?@['x-admin']][?!@.security]", "{ security: [{ token: [] }] }", true),
        ("$..properties.security", "{ description: A bond. }", false),
        ("$..properties[?@.title]", "{ readOnly: { type: boolean } }", false),
        (renamed, "{ security: [] }", false),
        (renamed, "{ deprecated: true }", false),
    ] {
        let root = overlaid("protects", &format!("{{ target: {target:?}, update: {update} }}"));
        let printed = run(&root, &format!("{SERVER} --overlay overlay.yaml"), i32::from(is_error));
        assert!(printed.contains("[CP0041]"), "{update}: {printed}");
        run(&root, &format!("{CLIENT} --overlay overlay.yaml"), 0);
        run(&root, "check openapi.yaml --overlay overlay.yaml --accept CP0041", 0);
    }
}

#[test]
fn an_ambiguous_or_erasing_action_stops_everyone() {
    for (action, code) in [
        (r#"{ target: "$.paths.*[?@.tags[*] == 'admin']", remove: true }"#, "CP0042"),
        ("{ target: $, update: { security: null } }", "CP0040"),
        ("{ target: $, update: { components: null } }", "CP0040"),
        (r#"{ target: "$.paths['/jars'].get", update: { tags: admin } }"#, "CP0040"),
        (r#"{ target: "$.paths['/jars'].*", update: { deprecated: true } }"#, "CP0040"),
    ] {
        let root = overlaid("erasing", action);
        for command in [SERVER, CLIENT, &format!("check openapi.yaml --accept {code}")] {
            let printed = run(&root, &format!("{command} --overlay overlay.yaml"), 1);
            assert!(printed.contains(&format!("error[{code}]")), "{printed}");
            assert!(
                printed.contains("overlay.yaml:2") && !printed.contains("--> openapi.yaml"),
                "{printed}"
            );
        }
    }
}

#[test]
fn a_scope_that_an_overlay_adds_in_vain_stops_a_server() {
    let generate = |command: &str, actions: &str, code| {
        run(&overlaid("scopes", actions), &format!("{command} --overlay overlay.yaml"), code)
    };
    let append = "{ target: $, update: { security: [{ token: [admin] }] } }";
    for action in [append, "{ target: $.security, update: { token: [admin] } }"] {
        let printed = generate(SERVER, action, 1);
        assert_eq!(printed.matches("error[CP0040]: the `admin` scope").count(), 1, "{printed}");
        assert!(generate(CLIENT, action, 0).contains("warning[CP0040]"));
    }

    for actions in [
        "{ target: $.security, update: { token: [] } }",
        &format!("{{ target: $.security, remove: true }}, {append}"),
        &format!("{append}, {{ target: '$.security[0]', remove: true }}"),
        "{ target: '$.security[0].token', update: [read] }, { target: $.security, update: { token: [admin] } }",
    ] {
        generate(SERVER, actions, 0);
    }
}

#[test]
fn a_default_requirement_from_an_overlay_cancels_no_scope() {
    let document = "openapi: 3.1.0
paths:
  /jars: { get: { DONE } }
  /lids: { put: { security: [{ token: [admin] }], DONE } }
components: { securitySchemes: { token: { type: http, scheme: bearer } } }";
    let require = |target: &str, scope: &str| {
        format!("{{ target: {target:?}, update: {{ security: [{{ token: [{scope}] }}] }} }}")
    };
    let unprotected = require("$.paths.*[?!@.security]", "");
    let writers = require("$.paths['/jars'].get", "write");
    for (actions, error) in [
        (require("$.paths.*.*", ""), Some("an overlay admits callers without the `admin` scope")),
        (format!("{unprotected}, {writers}"), Some("the `write` scope")),
        (format!("{writers}, {}", require("$.paths.*.get", "")), Some("the `write` scope")),
        (format!("{writers}, {}", require("$.paths['/jars'].get", "read")), None),
        (unprotected.clone(), None),
    ] {
        let root = project("default-requirement", document);
        write_overlay(&root, &actions);
        let command = format!("{SERVER} --overlay overlay.yaml");
        let printed = run(&root, &command, i32::from(error.is_some()));
        let is_named = error.is_none_or(|text| printed.contains(&format!("error[CP0040]: {text}")));
        assert!(is_named, "{actions}: {printed}");
    }
}

#[test]
fn a_slip_in_a_one_way_keyword_stops_a_server_but_not_a_client() {
    for (entry, code) in [
        ("readOnly: null", Some("CP1102")),
        ("writeOnly: 'true'", Some("CP1102")),
        ("readOnly: yes", Some("CP1102")),
        ("readonly: true", Some("CP1103")),
        ("write_only: true", Some("CP1103")),
        ("Read-Only: true", Some("CP1103")),
        ("writeOnyl: true", Some("CP1103")),
        ("readonly: 'true'", Some("CP1103")),
        ("readonly: false", None),
        ("createOnly: true", None),
        ("x-readOnly: true", None),
    ] {
        for schema in ["type: string", "$ref: '#/components/schemas/Id'"] {
            let document = format!(
                "openapi: 3.0.3
paths: {{ /jars: {{ get: {{ DONE }} }} }}
components:
  schemas:
    Id: {{ type: string }}
    Lid: {{ type: string, readonly: false }}
    Jar: {{ type: object, properties: {{ id: {{ {schema}, {entry} }} }} }}"
            );
            let root = project("one-way", &document);
            let printed = run(&root, SERVER, i32::from(code.is_some()));
            let is_named = code.is_none_or(|code| printed.contains(&format!("error[{code}]")));
            assert!(is_named, "{entry}: {printed}");
            run(&root, CLIENT, 0);
        }
    }
}

/// Copies a version that 0.1.12 has published, and makes it the current one too.
fn published_by_0_1_12(language: &str, version: &str) -> PathBuf {
    let fixture = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/published-by-0.1.12");
    let root = folder(&format!("new-errors-published-{language}"));
    for (path, text) in files(&fixture.join(language)) {
        write_if_changed(&root.join(&path), &text);
        write_if_changed(&root.join(path.strip_prefix(version).unwrap()), &text);
    }
    git(&root, "init --quiet");
    root
}

fn edit(root: &Path, file: &str, edits: &[(&str, &str)]) {
    let text = edits.iter().fold(read(root, file), |text, (old, new)| text.replace(old, new));
    write_if_changed(&root.join(file), &text);
}

#[test]
fn the_pull_request_that_upgrades_is_compared_with_the_versions_before_it() {
    let root = published_by_0_1_12("http", "published/1.0.0");
    let actions = r#"{ target: "$.paths.*[?@.tags[*] == 'admin']", remove: true },
      { target: "$.paths['/jar','/gone'].get", update: { tags: jars } },
      { target: $.components.schemas, remove: true }"#;
    write_overlay(&root, actions);
    let options = "document = '../openapi.yaml'\noverlay = '../overlay.yaml'\n";
    write_if_changed(&root.join("api/counterpart.toml"), options);
    write_if_changed(&root.join("api/accepted-changes.txt"), "");
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    commit(&root);
    run(&root, "generate --output api", 1);

    // Each action only fits the current version, and each slip only remains in the published one.
    let actions = r#"{ target: "$.paths['/jar','/lid'].get", update: { x-team: jars } },
      { target: "$.paths['/lid'].get", update: { deprecated: true } },
      { target: "$.paths['/bare'].get", update: { security: [{ token: [] }] } }"#;
    write_overlay(&root, actions);
    fs::rename(root.join("intro.txt"), root.join("intro.md")).unwrap();
    write_if_changed(&root.join("label.yaml"), "type: integer");
    edit(
        &root,
        "openapi.yaml",
        &[
            ("1.0.0", "2.0.0"),
            ("intro.txt", "intro.md"),
            ("security: null", "security: []"),
            ("security: { token: [] }", "security: []"),
            ("token: admin", "token: [admin]"),
            ("securty", "security"),
            ("operationId: header", "operationId: header, security: []"),
            ("  /jar:", "  /lid: { get: { operationId: lid, responses: *done } }\n  /jar:"),
        ],
    );
    let printed = run(&root, "generate --output api", 0);
    assert!(printed.contains("since version 1.0.0"), "{printed}");

    // The old schema is only known if its file is still read.
    for old in [
        "HEAD: --workspace",
        "HEAD:openapi.yaml openapi.yaml",
        "published/1.0.0/openapi.yaml openapi.yaml",
    ] {
        let printed = run(&root, &format!("diff {old}"), 1);
        assert!(printed.contains("from string to integer"), "{old}: {printed}");
    }
    assert!(run(&root, "check openapi.yaml", 0).contains("from string to integer"));
}

#[test]
fn a_version_with_a_data_file_is_still_the_one_that_was_published() {
    let root = project("republished", "openapi: 3.1.0\nx-logo: { $ref: logo.txt }\npaths: {}");
    write_if_changed(&root.join("logo.txt"), "A jar.");
    for file in ["openapi.yaml", "logo.txt"] {
        write_if_changed(&root.join("published/1.0.0").join(file), &read(&root, file));
    }
    run(&root, "publish openapi.yaml", 0);

    edit(&root, "openapi.yaml", &[("Jars", "Pots")]);
    run(&root, "publish openapi.yaml", 1);
}

#[test]
fn an_old_proto_keeps_an_import_with_another_extension() {
    let root = published_by_0_1_12("grpc", "published/shop/1.0.0");
    fs::remove_file(root.join("published.toml")).unwrap();
    commit(&root);
    assert!(run(&root, "check shop.proto", 1).contains("doesn't end in `.proto`"));

    fs::rename(root.join("item.inc"), root.join("item.proto")).unwrap();
    edit(&root, "shop.proto", &[("item.inc", "item.proto")]);
    edit(&root, "shop.counterpart.toml", &[("1.0.0", "2.0.0")]);
    assert!(run(&root, "check shop.proto", 0).contains("1.0.0"));
}
