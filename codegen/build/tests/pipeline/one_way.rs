//! The types of schemas with `readOnly` and `writeOnly` properties, on each side.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::{Build, Product, Sides};

const USER: &str =
    "properties: { name: { type: string }, admin: { type: boolean, readOnly: true } }";

/// Writes a document whose only operation takes and returns the schema `User`.
fn document(name: &str, version: &str, schemas: &str) -> PathBuf {
    let medium = "{ schema: { $ref: '#/components/schemas/User' } }";
    let media_type =
        if name.ends_with("parts") { "multipart/form-data" } else { "application/json" };
    let text = format!(
        "openapi: 3.1.0
info: {{ title: Users, version: {version} }}
paths:
  /users:
    post:
      operationId: add
      requestBody: {{ content: {{ {media_type}: {medium} }} }}
      responses: {{ '200': {{ description: Added., content: {{ application/json: {medium} }} }} }}
components: {{ schemas: {{ {schemas} }} }}"
    );
    write(name, version, &text)
}

fn write(name: &str, version: &str, text: &str) -> PathBuf {
    let path =
        Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("one-way-{name}-{version}.yaml"));
    std::fs::write(&path, text).unwrap();
    path
}

fn build(name: &str, schemas: &str) -> Build {
    Build::new(document(name, "1.1.0", schemas)).name("users")
}

/// A contract whose `filter` parameter holds a `User`. Its bodies are named by their schemas.
fn filtering(user: &str, [request, response]: [&str; 2]) -> Build {
    let schema = |name: &str| format!("{{ $ref: '#/components/schemas/{name}' }}");
    let content = |name| format!("content: {{ application/json: {{ schema: {} }} }}", schema(name));
    let text = format!(
        "openapi: 3.1.0
info: {{ title: Users, version: 1.0.0 }}
paths:
  /users:
    post:
      operationId: add
      parameters: [{{ name: filter, in: query, style: deepObject, schema: {} }}]
      requestBody: {{ {} }}
      responses: {{ '200': {{ description: Added., {} }} }}
components:
  schemas:
    Text: {{ type: string }}
    Filter: {{ type: object, properties: {{ user: {} }} }}
    User: {{ type: object, {user} }}",
        schema("Filter"),
        content(request),
        content(response),
        schema("User"),
    );
    Build::new(write("filter", "1.0.0", &text)).name("users")
}

fn generate(build: &Build) -> Product {
    build.generate(&mut |_| ()).unwrap().into_product()
}

/// Lists the head and the fields of each struct in a file.
fn structs(build: &Build, file: &str) -> String {
    let files = generate(build).files;
    let lines = files.iter().find(|one| one.path == file).unwrap().text.lines().map(str::trim);
    let parts = lines.filter_map(|line| match line.strip_prefix("pub struct ") {
        Some(head) => Some(format!("| {}", head.trim_end_matches(" {"))),
        None => Some(line.strip_prefix("pub ")?.split_once(": ")?.0.to_owned()),
    });
    parts.collect::<Vec<_>>().join(" ")
}

#[test]
fn only_a_client_has_read_only_fields_in_requests() {
    let build = build("sides", &format!("User: {{ {USER}, additionalProperties: true }}"));
    let split =
        r#"| User, open name admin additional | UserRequest, open, skips("admin") name additional"#;
    assert_eq!(structs(&build, "types.rs"), split);
    assert_eq!(structs(&build.clone().sides(Sides::Server), "types.rs"), split);
    assert_eq!(structs(&build.clone().only_types(), "types.rs"), split);
    assert_eq!(
        structs(&build.sides(Sides::Client), "types.rs"),
        "| User, open name admin additional"
    );
}

#[test]
fn a_parameter_keeps_read_only_properties() {
    const WHOLE: &str = "| User, open name admin";
    const REQUEST: &str = r#"| UserRequest, open, skips("admin") name"#;
    const PARAMETER: &str = "| UserParameter, open name admin";
    let required = format!("{USER}, required: [admin]");
    let rows: [(&str, _, &str, &[&str]); 7] = [
        (USER, ["Text", "Text"], "User", &[WHOLE]),
        (USER, ["Text", "User"], "User", &[WHOLE]),
        (USER, ["User", "User"], "User", &[WHOLE, REQUEST]),
        (USER, ["User", "Filter"], "User", &[WHOLE, REQUEST]),
        (
            USER,
            ["User", "Text"],
            "UserParameter",
            &[r#"| User, open, skips("admin") name"#, PARAMETER],
        ),
        (&required, ["Text", "User"], "UserRequest", &[WHOLE, "| UserRequest, open name admin"]),
        (&required, ["User", "User"], "UserParameter", &[WHOLE, REQUEST, PARAMETER]),
    ];
    for (user, bodies, filter, expected) in rows {
        let build = filtering(user, bodies);
        let expected = format!("| Filter, open user {}", expected.join(" "));
        assert_eq!(structs(&build, "types.rs"), expected, "{user} {bodies:?}");

        let files = generate(&build).files;
        let types = &files.iter().find(|one| one.path == "types.rs").unwrap().text;
        assert!(types.contains(&format!("pub user: Option<{filter}>")), "{types}");
    }
}

#[test]
fn a_map_never_holds_a_write_only_property() {
    let user =
        "properties: { pin: { anyOf: [{ type: string, writeOnly: true }, { type: 'null' }] } }";
    let build = build("map", &format!("User: {{ {user}, additionalProperties: true }}"));
    let expected = r#"| User, open, skips("pin") additional | UserRequest, open pin additional"#;
    assert_eq!(structs(&build, "types.rs"), expected);
}

#[test]
fn inline_schemas_that_only_differ_in_read_only_are_two_types() {
    let open = USER.replace(", readOnly: true", "");
    let build =
        build("inline", &format!("User: {{ properties: {{ a: {{ {open} }}, b: {{ {USER} }} }} }}"));
    let types = structs(&build, "types.rs");
    assert!(types.contains(r#"UserBRequest, open, skips("admin") name"#), "{types}");
    assert!(!types.contains("UserARequest"), "{types}");
}

#[test]
fn requests_keep_a_read_only_discriminator() {
    let variant = |kind: &str| {
        format!(
            "{{ properties: {{ kind: {{ enum: [{kind}], readOnly: true }}, id: {{ readOnly: true }} }} }}"
        )
    };
    let variants =
        "oneOf: [{ $ref: '#/components/schemas/A' }, { $ref: '#/components/schemas/B' }]";
    for discriminator in ["", ", discriminator: { propertyName: kind }"] {
        let schemas = format!(
            "User: {{ {variants}{discriminator} }}, A: {}, B: {}",
            variant("A"),
            variant("B")
        );
        let types = structs(&build("tags", &schemas), "types.rs");
        assert!(types.contains(r#"ARequest, open, skips("id")"#), "{types}");
    }
}

#[test]
fn a_handler_gets_no_read_only_part() {
    let build = build("parts", &format!("User: {{ {USER} }}"));
    assert!(!structs(&build, "operations.rs").contains("admin"));
    assert!(structs(&build.sides(Sides::Client), "operations.rs").contains("admin"));
}

#[test]
fn a_part_stays_read_only_if_it_is_declared_again() {
    let again = "properties: { admin: { type: boolean } }";
    let build = build("twice-parts", &format!("User: {{ allOf: [{{ {USER} }}, {{ {again} }}] }}"));
    let operations = structs(&build, "operations.rs");
    assert!(operations.contains("name") && !operations.contains("admin"), "{operations}");
}

#[test]
fn a_closed_body_skips_a_read_only_part() {
    let build = build("closed-parts", &format!("User: {{ {USER}, additionalProperties: false }}"));
    let operations = structs(&build, "operations.rs");
    assert!(operations.contains(r#", closed, skips("admin") name"#), "{operations}");
}

#[test]
fn diff_reports_the_request_type_that_a_read_only_property_adds_to_a_server() {
    let writable = format!("User: {{ {} }}", USER.replace(", readOnly: true", ""));
    let old = Build::new(document("renamed", "1.0.0", &writable));
    let new = build("renamed", &format!("User: {{ {USER} }}"));
    for (sides, expected) in [(Sides::Server, true), (Sides::Client, false)] {
        let diff = new.clone().sides(sides).diff(&old.clone().sides(sides)).unwrap();
        let changes = diff.verdict.unwrap().report.changes;
        assert_eq!(changes.iter().any(|change| change.rule.id == "rust-name-changed"), expected);
    }
}

#[test]
fn a_server_has_no_custom_type_with_read_only_properties() {
    let build = build("custom", &format!("User: {{ {USER} }}")).schema_type("User", "crate::User");
    let error = build.generate(&mut |_| ()).err().unwrap().to_string();
    assert!(error.contains("`readOnly`"), "{error}");
    assert!(!generate(&build.sides(Sides::Client)).has_errors());
}

#[test]
fn a_server_has_no_map_that_would_hold_a_one_way_property_of_a_condition() {
    for keyword in ["readOnly", "writeOnly"] {
        let pin = format!("pin: {{ {keyword}: true }}");
        let user = |own: &str| {
            format!(
                "User: {{ properties: {{ name: {{}}, {own} }}, additionalProperties: true, \
                 if: {{ required: [name] }}, then: {{ properties: {{ {pin} }} }} }}"
            )
        };
        let product = generate(&build("condition", &user("")));
        assert!(product.has_errors(), "{keyword}");
        assert!(product.diagnostics.iter().any(|found| found.code.id == "CP1171"), "{keyword}");
        assert!(!generate(&build("condition", &user("")).sides(Sides::Client)).has_errors());
        assert!(!generate(&build("condition", &user(&pin))).has_errors(), "{keyword}");
    }
}

#[test]
fn a_server_has_no_bare_object_with_a_one_way_property_of_a_condition() {
    for keyword in ["readOnly", "writeOnly"] {
        let pin = format!("properties: {{ pin: {{ {keyword}: true }} }}");
        let condition = format!("if: {{ required: [name] }}, then: {{ {pin} }}");
        for user in [
            format!("type: object, {condition}"),
            format!("type: [object, 'null'], {condition}"),
            format!("properties: {{ inline: {{ type: object, {condition} }} }}"),
            condition.clone(),
        ] {
            let build = build("bare", &format!("User: {{ {user} }}"));
            let product = generate(&build);
            assert!(product.has_errors(), "{user}");
            assert!(product.diagnostics.iter().any(|found| found.code.id == "CP1171"), "{user}");
            assert!(!generate(&build.sides(Sides::Client)).has_errors(), "{user}");
        }

        let repaired = format!("User: {{ type: object, {pin}, {condition} }}");
        assert!(!generate(&build("bare", &repaired)).has_errors(), "{keyword}");
    }
}

#[test]
fn a_keyword_without_effect_only_stops_the_current_version_of_a_server() {
    let mixed = "User: { properties: { pin: { anyOf: [{ type: string, writeOnly: true }, { type: integer }] } } }";
    assert!(generate(&build("mixed", mixed)).has_errors());
    assert!(!generate(&build("mixed", mixed).sides(Sides::Client)).has_errors());

    let fixed = mixed.replace("pin: {", "pin: { writeOnly: true,");
    let build = build("mixed", &fixed).published(vec![document("mixed", "1.0.0", mixed)]);
    let product = generate(&build);
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
}

#[test]
fn only_a_map_that_the_schema_declares_may_hold_a_failure() {
    for (keywords, decoder) in
        [("", "= implied_rest,"), (", additionalProperties: true", "= rest,")]
    {
        let build = build("implied", &format!("User: {{ {USER}{keywords} }}"));
        let files = generate(&build.sides(Sides::Client).keep_undeclared_properties()).files;
        let types = &files.iter().find(|one| one.path == "types.rs").unwrap().text;
        assert!(types.contains(decoder), "{types}");
    }
}
