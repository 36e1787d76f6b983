//! A server does all that its contract says, or isn't generated. Each error names its fix, and
//! `init` only prints what makes a call fail or lose a value.

use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;

use crate::init::read;
use crate::new_errors::{CLIENT, SERVER, project, write_overlay};
use crate::workspace::run;

const SCHEMES: &str = "securitySchemes: { key: { type: apiKey, in: header, name: Key }, token: { type: http, scheme: bearer } }";

const WIPE: &str = "{ operationId: wipe, responses: { '204': { description: Done. } } }";

/// Asserts that only `code` stops a server, and that a client is generated. Returns the output.
fn assert_refused(root: &Path, options: &str, code: &str) -> String {
    let printed = run(root, &format!("{SERVER}{options}"), 1);
    let errors = printed.matches("error[").count();
    assert!(
        errors > 0 && errors == printed.matches(&format!("error[{code}]")).count(),
        "{printed}"
    );
    assert!(!root.join("server").exists());
    run(root, &format!("{CLIENT}{options}"), 0);
    printed
}

/// Saves the overlay that a failed run has printed. Returns false if there's none.
fn save_repairs(root: &Path, printed: &str) -> bool {
    let Some((_, rest)) = printed.split_once("save the following as `repairs.overlay.yaml`") else {
        return false;
    };
    let lines: Vec<_> = rest.lines().skip(1).take_while(|line| line.starts_with(' ')).collect();
    write_if_changed(&root.join("repairs.overlay.yaml"), &lines.join("\n"));
    true
}

/// Generates the server with the printed overlay, and returns its document without whitespace.
fn repaired(root: &Path, printed: &str) -> String {
    assert!(save_repairs(root, printed), "{printed}");
    run(root, &format!("{SERVER} --overlay repairs.overlay.yaml"), 0);
    read(root, "server/openapi.json").split_whitespace().collect()
}

#[test]
fn security_without_an_effect_stops_a_server() {
    let require = |target: &str, list: &str| {
        format!("{{ target: {target:?}, update: {{ security: {list} }} }}")
    };
    let token = require("$.paths.*.delete", "[{ token: [] }]");
    let both = require("$", "[{ key: [], token: [] }]");
    let own = format!("/a: {{ delete: {WIPE} }}");
    let shared = "/a: { delete: { DONE } }, /b: { $ref: '#/components/pathItems/B' }";
    for (top, paths, actions, code) in [
        ("", "/a: { $ref: 'team.yaml#/paths/~1a' }", "", "CP1586"),
        ("", "/a: { delete: { $ref: 'team.yaml#/paths/~1a/delete' } }", "", "CP1586"),
        ("security: [{ key: [] }]", "/a: { $ref: 'team.yaml#/paths/~1a' }", "", "CP1586"),
        ("", "/a: { delete: { $ref: wipe.yaml, security: [{ token: [] }] } }", "", "CP1586"),
        ("", "/a: { delete: { $ref: wipe.yaml } }", token.as_str(), "CP1586"),
        ("", "/a: { security: [{ tokn: [] }], delete: { DONE } }", "", "CP1586"),
        ("", "/a: { security: admin, delete: { DONE } }", "", "CP1586"),
        ("security: [{}]", own.as_str(), &require("$", "[{ token: [] }]"), "CP1586"),
        ("security: [{ key: [] }]", own.as_str(), both.as_str(), "CP1586"),
        ("", shared, token.as_str(), "CP0044"),
        ("", shared, "{ target: \"$.paths.*[?@.operationId == 'wipe']\", remove: true }", "CP0041"),
    ] {
        let root = secured(top, paths, actions);
        assert_refused(&root, " --overlay overlay.yaml", code);
        let others = "--overlay overlay.yaml --accept CP1006 --accept CP1503 --accept CP0047";
        run(&root, &format!("{SERVER} {others}"), 1);
        run(&root, &format!("{SERVER} --overlay overlay.yaml --accept {code}"), 0);
    }

    let twice =
        format!("{token}, {}", require("$.components.pathItems.*.delete", "[{ token: [] }]"));
    for (top, paths, actions) in [
        ("security: [{ token: [] }]", "/a: { $ref: 'team.yaml#/paths/~1a' }", ""),
        ("", "/b: { $ref: 'team.yaml#/paths/~1b' }", ""),
        ("", own.as_str(), require("$", "[{}, { token: [] }]").as_str()),
        ("security: [{ key: [] }]", own.as_str(), require("$", "[{ token: [] }]").as_str()),
        ("", shared, twice.as_str()),
        (
            "",
            "/a: { get: { responses: { '204': { description: A., headers: { security: { schema: {} } } } } } }",
            "",
        ),
    ] {
        run(&secured(top, paths, actions), &format!("{SERVER} --overlay overlay.yaml"), 0);
    }
}

fn secured(top: &str, paths: &str, actions: &str) -> PathBuf {
    let components =
        format!("components: {{ {SCHEMES}, pathItems: {{ B: {{ delete: {WIPE} }} }} }}");
    let root =
        project("secured", &format!("openapi: 3.1.0\n{top}\npaths: {{ {paths} }}\n{components}"));
    let public = WIPE.replacen('{', "{ security: [],", 1);
    let paths = format!("paths: {{ /a: {{ delete: {WIPE} }}, /b: {{ delete: {public} }} }}");
    let team = format!("openapi: 3.1.0\nsecurity: [{{ token: [] }}]\n{paths}");
    write_if_changed(&root.join("team.yaml"), &team);
    write_if_changed(&root.join("wipe.yaml"), WIPE);
    write_overlay(&root, actions);
    root
}

#[test]
fn a_swagger_document_with_ineffective_security_is_refused_too() {
    for paths in [
        "/a: { $ref: 'team.yaml#/paths/~1a' }",
        "/a: { security: [{ token: [] }], delete: { DONE } }",
    ] {
        let root = project("swagger-security", &format!("swagger: '2.0'\npaths: {{ {paths} }}"));
        let team = "swagger: '2.0'\nsecurity: [{ token: [] }]";
        write_if_changed(
            &root.join("team.yaml"),
            &format!("{team}\npaths: {{ /a: {{ delete: {WIPE} }} }}"),
        );
        assert_refused(&root, "", "CP1586");
    }
}

#[test]
fn an_update_next_to_a_reference_stops_a_server() {
    for (head, section, target) in [
        ("openapi: 3.0.3", "components: { schemas: { USER } }", "$.components.schemas.User"),
        ("swagger: '2.0'", "definitions: { USER }", "$.definitions.User"),
    ] {
        let schemas = section.replace("USER", "User: { $ref: User.yaml }");
        let paths = "paths: { /a: { get: { DONE } } }";
        let root = project("beside", &format!("{head}\n{paths}\n{schemas}"));
        write_if_changed(&root.join("User.yaml"), "properties: { password: { type: string } }");
        run(&root, "check openapi.yaml", 0);

        let update = "{ properties: { password: { writeOnly: true } } }";
        write_overlay(&root, &format!("{{ target: {target}, update: {update} }}"));
        let printed = assert_refused(&root, " --overlay overlay.yaml", "CP0047");
        assert!(printed.contains("edit `User.yaml`"), "{printed}");
    }
}

#[test]
fn an_update_of_a_nullable_swagger_reference_takes_effect() {
    let schemas = "definitions: { Name: { type: string }, Title: { $ref: '#/definitions/Name', x-nullable: true } }";
    let root = project(
        "nullable",
        &format!("swagger: '2.0'\npaths: {{ /a: {{ get: {{ DONE }} }} }}\n{schemas}"),
    );
    write_overlay(&root, "{ target: $.definitions.Title, update: { maxLength: 80 } }");
    run(&root, &format!("{SERVER} --overlay overlay.yaml"), 0);
    assert!(read(&root, "server/openapi.json").contains("maxLength"));
}

#[test]
fn a_missing_scheme_is_defined_by_the_printed_overlay() {
    let header = "parameters: [{ name: Authorization, in: header, required: true }]";
    for head in ["openapi: 3.0.3", "swagger: '2.0'"] {
        for (keys, code, scheme) in [
            ("security: [{ Bearer: [] }]", "CP1560", "Bearer"),
            (header, "CP1532", "authorizationHeader"),
        ] {
            let item = format!("{{ delete: {{ {keys}, DONE }}, get: {{ DONE }} }}");
            let root = project("scheme", &format!("{head}\npaths: {{ /a: {item}, /b: {item} }}"));
            let printed = assert_refused(&root, "", code);
            run(&root, &format!("{SERVER} --accept {code}"), 1);
            assert!(run(&root, CLIENT, 0).contains("4 of 4 operations"));

            let required = format!(r#""security":[{{"{scheme}":[]}}]"#);
            assert_eq!(repaired(&root, &printed).matches(&required).count(), 2);
        }
    }
}

/// A document whose `PUT` takes `request`, and whose `GET` returns `response`.
fn exchanging(version: &str, request: &str, response: &str) -> PathBuf {
    let content = |schema| format!("content: {{ application/json: {{ schema: {schema} }} }}");
    let put = format!("{{ operationId: put, requestBody: {{ {} }}, DONE }}", content(request));
    let get = format!("{{ responses: {{ '200': {{ description: A., {} }} }} }}", content(response));
    let schemas = "components:
  schemas:
    Id: { type: string, readOnly: true }
    Name: { type: string, readOnly: false }
    Pet: { required: [id], properties: { id: { $ref: @Id }, name: { type: string } } }
    Owner: { properties: { id: { $ref: @Id } } }";
    let document =
        format!("openapi: {version}\npaths: {{ /a: {{ put: {put}, get: {get} }} }}\n{schemas}");
    let names = ["Id", "Name", "Pet", "Owner"];
    let resolved = names.iter().fold(document, |text, name| {
        text.replace(&format!("@{name}"), &format!("'#/components/schemas/{name}'"))
    });
    // Tests run in parallel, each on a thread with its name.
    let test = std::thread::current().name().unwrap_or_default().replace(':', "");
    project(&test, &resolved)
}

#[test]
fn a_slip_in_a_restriction_stops_a_server_if_a_request_reaches_it() {
    for (version, property, code, fixed) in [
        ("3.0.3", "type: string, required: true", "CP1102", r#""required":["a"]"#),
        ("3.0.3", "type: integer, exclusiveMinimum: 0", "CP1102", r#""minimum":0"#),
        ("3.1.0", "minimum: 2, exclusiveMinimum: true", "CP1102", r#""exclusiveMinimum":2"#),
        ("3.1.0", "type: string, maxLength: '3'", "CP1102", r#""maxLength":3"#),
        ("3.1.0", "type: string, enum: red", "CP1102", ""),
        ("3.1.0", "type: string, maxlength: 3", "CP1103", r#""maxLength":3"#),
        ("3.1.0", "type: number, min_items: 2", "CP1103", ""),
        ("3.1.0", "type: integer, max: 3", "CP1103", ""),
        ("3.0.3", "const: red", "CP1103", r#""enum":["red"]"#),
        ("3.1.0", "type: int", "CP1104", r#""type":"integer""#),
        ("3.0.3", "type: [string, 'null']", "CP1104", r#""nullable":true"#),
        ("3.1.0", "type: money", "CP1104", ""),
    ] {
        let schema = format!("{{ properties: {{ a: {{ {property} }} }} }}");
        run(&exchanging(version, "{}", &schema), SERVER, 0);

        let root = exchanging(version, &schema, "{}");
        let printed = assert_refused(&root, "", code);
        run(&root, &format!("{SERVER}-accepted --accept {code}"), 0);
        run(&root, &format!("{SERVER}-selected --operation !put"), 0);
        if fixed.is_empty() {
            assert!(!save_repairs(&root, &printed), "{printed}");
        } else {
            assert!(repaired(&root, &printed).contains(fixed), "{property}");
        }
    }
}

#[test]
fn a_slip_that_restricts_nothing_stays_a_warning() {
    let schema = "{ required: [a], properties: {
      a: { type: string, required: true },
      b: { type: string, required: false, maxLength: null, nullable: 'yes', format: money },
      c: { type: any, note: Free text., exampel: 1, foo: 2 },
      d: { type: string, const: red, enum: [red], uniqueItems: true } } }";
    let printed = run(&exchanging("3.0.3", schema, "{}"), SERVER, 0);
    assert!(["CP1102", "CP1103", "CP1104"].iter().all(|code| printed.contains(code)), "{printed}");
}

fn with_parts(schema: &str) -> PathBuf {
    let body =
        format!("requestBody: {{ content: {{ multipart/form-data: {{ schema: {schema} }} }} }}");
    project("parts", &format!("openapi: 3.1.0\npaths: {{ /a: {{ put: {{ {body}, DONE }} }} }}"))
}

#[test]
fn a_multipart_body_follows_the_same_rule() {
    let either = "{ properties: { a: {}, b: {} }, oneOf: [{ required: [a] }, { required: [b] }] }";
    assert_refused(&with_parts(either), "", "CP1546");
    let input = "{ required: [a], properties: { a: { readOnly: true }, b: {} } }";
    assert_refused(&with_parts(input), "", "CP1175");
}

#[test]
fn a_lower_limit_for_a_file_breaks_callers() {
    let file = "{ properties: { a: { type: string, format: binary, maxLength: 9 } } }";
    let body =
        format!("requestBody: {{ content: {{ multipart/form-data: {{ schema: {file} }} }} }}");
    let root = project(
        "file-limit",
        &format!("openapi: 3.1.0\npaths: {{ /a: {{ put: {{ {body}, DONE }} }} }}"),
    );
    write_if_changed(&root.join("new.yaml"), &read(&root, "openapi.yaml").replace(": 9", ": 4"));
    let printed = run(&root, "diff openapi.yaml new.yaml", 1);
    assert!(printed.contains("1 breaks callers") && !printed.contains("not compared"), "{printed}");
}

#[test]
fn a_read_only_input_stops_a_server() {
    for request in [
        "{ required: [club], properties: { club: { $ref: @Id } } }",
        "{ required: [ids], properties: { ids: { type: array, items: { $ref: @Id } } } }",
        "{ required: [tags], properties: { tags: { type: array, readOnly: true } } }",
        "{ properties: { club: { $ref: @Id, readOnly: false } } }",
        "{ properties: { club: { allOf: [{ readOnly: false }, { $ref: @Id }] } } }",
        "{ properties: { ids: { type: array, items: { $ref: @Id, readOnly: false } } } }",
        "{ allOf: [{ $ref: @Pet }, { properties: { id: { readOnly: false } } }] }",
        "{ allOf: [{ $ref: @Owner }], required: [id] }",
        "{ properties: { id: { $ref: @Id }, mail: {} }, anyOf: [{ required: [id] }, { required: [mail] }] }",
    ] {
        for version in ["3.0.3", "3.1.0"] {
            let root =
                exchanging(version, request, "{ allOf: [{ $ref: @Pet }, { $ref: @Owner }] }");
            let printed = assert_refused(&root, "", "CP1175");
            assert!(!save_repairs(&root, &printed), "no action makes it writable: {printed}");
            run(&root, &format!("{SERVER} --accept CP1175"), 0);
        }
    }
}

#[test]
fn a_read_only_property_of_a_response_is_no_input() {
    for request in [
        "{ $ref: @Pet }",
        "{ allOf: [{ $ref: @Pet }], required: [name] }",
        "{ properties: { id: { $ref: @Id }, name: {} } }",
        "{ properties: { name: { $ref: @Name, readOnly: true }, age: {} } }",
    ] {
        let root = exchanging("3.1.0", request, "{ type: array, items: { $ref: @Pet } }");
        let printed = run(&root, &format!("{SERVER} --operation put"), 0);
        assert!(!printed.contains("CP117"), "{printed}");
    }

    // Another document's responses count too.
    let lender = read(&exchanging("3.1.0", "{}", "{ $ref: @Pet }"), "openapi.yaml");
    let root = exchanging("3.1.0", "{ $ref: 'lender.yaml#/components/schemas/Pet' }", "{}");
    write_if_changed(&root.join("lender.yaml"), &lender);
    run(&root, SERVER, 0);

    let inlined = "{ required: [id], properties: { id: { readOnly: true }, name: {} } }";
    run(&exchanging("3.1.0", inlined, inlined), SERVER, 0);
}

#[test]
fn init_reports_an_object_without_fields() {
    let root = exchanging("3.1.0", "{ properties: { owner: { $ref: @Owner } } }", "{}");
    let printed = run(&root, "init openapi.yaml", 0);
    assert!(printed.contains("CP1176: `owner` has no fields in requests"), "{printed}");

    let printed = run(&exchanging("3.1.0", "{ $ref: @Owner }", "{}"), "init openapi.yaml", 0);
    assert!(printed.contains("CP1176: `put` has no fields in requests"), "{printed}");
}

#[test]
fn no_action_puts_a_password_into_a_response() {
    let login = "{ properties: { password: { type: string, writeOnly: true } } }";
    let printed = run(&exchanging("3.1.0", login, login), "check openapi.yaml", 0);
    assert!(printed.contains("CP1174") && !printed.contains("writeOnly: false"), "{printed}");
}

#[test]
fn write_only_values_in_the_map_of_a_response_stop_a_server() {
    let keys = "{ properties: { a: {} }, additionalProperties: { type: string, writeOnly: true } }";
    assert_refused(&exchanging("3.1.0", "{}", keys), "", "CP1171");
    run(&exchanging("3.1.0", keys, "{}"), SERVER, 0);
}

#[test]
fn an_unenforced_rule_in_a_request_stops_a_grpc_server() {
    let legacy = "(validate.rules) = true";
    let both = format!("{legacy}, (buf.validate.field).required = true");
    for (options, request, is_error) in
        [(legacy, "Order", true), (legacy, "Other", false), (&both, "Order", false)]
    {
        let root = project("rules", "");
        let file = |name: &str, package: &str, text: &str| {
            let head = "syntax = 'proto3'; import 'google/protobuf/descriptor.proto';";
            write_if_changed(&root.join(name), &format!("{head} package {package}; {text}"));
        };
        file("old.proto", "validate", "extend google.protobuf.FieldOptions { bool rules = 1071; }");
        file(
            "new.proto",
            "buf.validate",
            "extend google.protobuf.FieldOptions { FieldRules field = 1159; } \
             message FieldRules { optional bool required = 25; }",
        );
        let shop = format!(
            "import 'old.proto'; import 'new.proto'; message Item {{ string name = 1 [{options}]; }} \
             message Order {{ map<string, Item> items = 1; }} message Other {{}} \
             service Shop {{ rpc Buy({request}) returns (Order); }}"
        );
        file("shop.proto", "shop", &shop);

        let generate = "generate shop.proto --output";
        assert!(run(&root, &format!("{generate} server"), i32::from(is_error)).contains("CP5063"));
        run(&root, &format!("{generate} client --only client"), 0);
        run(&root, &format!("{generate} accepted --accept CP5063"), 0);
    }
}

#[test]
fn a_suggested_overlay_comes_after_the_others() {
    let root = exchanging("3.1.0", "{ type: int }", "{}");
    write_if_changed(&root.join("repairs.overlay.yaml"), "overlay: 1.0.0\nactions: []");
    let init = "init openapi.yaml --output api --overlay repairs.overlay.yaml";
    let printed = run(&root, init, 1);
    let flags = "`--overlay repairs.overlay.yaml --overlay repairs-2.overlay.yaml`";
    assert!(printed.contains(flags), "{printed}");

    run(&root, &format!("{init} --accept CP1104"), 0);
    let mistaken = read(&root, "openapi.yaml").replace("type: int ", "maxlength: 3 ");
    write_if_changed(&root.join("openapi.yaml"), &mistaken);
    let printed = run(&root, "generate", 1);
    let list = r#"["../repairs.overlay.yaml", "../repairs-2.overlay.yaml"]"#;
    assert!(printed.contains(list), "{printed}");
}

#[test]
fn a_misspelled_keyword_of_a_swagger_parameter_stops_a_server() {
    for place in ["query", "formData"] {
        let parameter = format!("{{ name: a, in: {place}, type: string, maxlength: 3 }}");
        let paths = format!("paths: {{ /a: {{ put: {{ parameters: [{parameter}], DONE }} }} }}");
        assert_refused(&project("swagger-typo", &format!("swagger: '2.0'\n{paths}")), "", "CP1103");
    }
}

#[test]
fn a_misspelled_scheme_is_corrected_instead_of_defined() {
    let root = secured("security: [{ Key: [] }]", &format!("/a: {{ delete: {WIPE} }}"), "");
    let document = repaired(&root, &assert_refused(&root, "", "CP1560"));
    assert!(document.contains(r#"[{"key":[]}]"#) && !document.contains(r#""Key":"#), "{document}");
}

#[test]
fn an_old_revision_with_a_new_error_is_still_compared() {
    let root = exchanging("3.1.0", "{ type: int }", "{}");
    write_if_changed(
        &root.join("new.yaml"),
        &read(&root, "openapi.yaml").replace("int ", "integer "),
    );
    assert!(run(&root, "diff openapi.yaml new.yaml", 1).contains("breaks callers"));
}

#[test]
fn init_and_generate_agree_about_a_broken_reference() {
    let gone = "{ $ref: '#/components/schemas/Gone' }";
    let root = exchanging("3.1.0", gone, "{}");
    let printed = run(&root, "init openapi.yaml", 1);
    assert!(!root.join("Cargo.toml").exists());
    assert!(save_repairs(&root, &printed));
    run(&root, "init openapi.yaml --overlay repairs.overlay.yaml", 0);
    run(&root, "generate --check", 0);

    let root = exchanging("3.1.0", gone, "{}");
    let printed = run(&root, "init openapi.yaml --only client", 0);
    assert!(printed.contains("fall back to `Json`: `#/components/schemas/Gone`"), "{printed}");
    run(&root, "generate --check", 0);
    run(&root, "check openapi.yaml", 1);
}

#[test]
fn init_only_prints_what_makes_a_call_to_a_service_fail() {
    let document = "openapi: 3.1.0
security: [{ oauth: [] }]
paths:
  /v1/token:
    post:
      requestBody:
        content:
          application/json:
            schema:
              properties:
                size: { oneOf: [{ type: integer }, { type: integer, format: int64 }] }
                price: { type: string, format: money, nullable: true }
      DONE
components:
  securitySchemes: { oauth: { type: oauth2, flows: { password: { tokenUrl: v1/token, scopes: {} } } } }";
    let root = project("service-output", document);
    let printed = run(&root, "init openapi.yaml", 0);
    for text in ["CP1587", "security: []", "CP1164", "`tolerant()`", "2 minor diagnostics"] {
        assert!(printed.contains(text), "{text}: {printed}");
    }
    assert!(!printed.contains("CP1105") && !printed.contains("CP1109"), "{printed}");
}

#[test]
fn frameworks_cause_no_false_alarms() {
    let document = "swagger: '2.0'
paths:
  /a:
    get:
      parameters: [{ name: price, in: query, type: string, format: decimal, pattern: '^[0-9.]+$' }]
      responses: { '204': { description: A. }, '404': { description: B., schema: { type: string } } }";
    let printed = run(&project("alarms", document), CLIENT, 0);
    assert!(!printed.contains("CP1105") && !printed.contains("CP1549"), "{printed}");
}
