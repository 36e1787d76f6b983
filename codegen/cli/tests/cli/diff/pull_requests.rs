//! What `diff` and `check` report in a pull request.

use super::revisions::repository;
use super::{folder_with, lines, pets, report, run, write};

/// Three operations that use `Pet` at different places.
const USES_OF_PET: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /one:
    get:
      operationId: one
      responses: { '200': { description: A., content: { application/json: { schema: { $ref: 'schemas.yaml#/Pet' } } } } }
  /all:
    get:
      operationId: all
      responses: { '200': { description: B., content: { application/json: { schema: { type: array, items: { $ref: 'schemas.yaml#/Pet' } } } } } }
  /new:
    post:
      operationId: new
      responses: { '201': { description: C., content: { application/json: { schema: { $ref: 'schemas.yaml#/Pet' } } } } }
";

/// The ids for the removal of `Pet.name` at each use, which users may have stored.
const RELEASED_IDS: [&str; 3] = [
    "response-property-removed:df5e9832042c",
    "response-property-removed:56d921c758dc",
    "response-property-removed:f9117f960b6b",
];

#[test]
fn a_change_of_a_schema_in_a_list_is_one_entry_and_its_released_ids_still_match() {
    let folder = folder_with(&[
        ("old/openapi.yaml", USES_OF_PET),
        ("new/openapi.yaml", USES_OF_PET),
        (
            "old/schemas.yaml",
            "Pet: { type: object, required: [name], properties: { name: { type: string }, age: { type: integer } } }",
        ),
        ("new/schemas.yaml", "Pet: { type: object, properties: { age: { type: integer } } }"),
    ]);
    let found = report(&folder, &["old/openapi.yaml", "new/openapi.yaml"]);
    assert_eq!(
        lines(&found),
        "response-property-removed [callers, rust-names] one, all, new: response property \
         `Pet.name` was removed\n"
    );

    let [first, second, third] = RELEASED_IDS;
    let own = found["changes"][0]["id"].as_str().unwrap();
    for (accepted, code) in [
        (own.to_owned(), 0),
        (format!("{first}\n{second}\n{third}"), 0),
        (format!("{first}\n{second}"), 1),
        (format!("{first}\n{second}\nexempt path=/new"), 0),
    ] {
        write(&folder, &[("accepted.txt", &accepted)]);
        let output =
            run(&folder, "diff old/openapi.yaml new/openapi.yaml --accept accepted.txt", code);
        assert!(!output.contains("doesn't match any change"), "{output}");
    }
}

#[test]
fn an_action_of_an_overlay_is_reported_only_if_it_selects_nothing_in_both_versions() {
    let overlay = "overlay: 1.0.0
info: { title: Fixes, version: 1.0.0 }
actions:
  - { target: \"$.paths['/pest']\", remove: true }
  - { target: \"$.paths['/cats']\", update: { summary: Cats. } }
";
    let old = pets("1.0.0", 9);
    let new = old.replace("/pets:", "/cats:");
    let folder = folder_with(&[("old.yaml", &old), ("new.yaml", &new), ("fixes.yaml", overlay)]);

    for line in ["diff old.yaml new.yaml", "diff new.yaml old.yaml"] {
        let output = run(&folder, &format!("{line} --overlay fixes.yaml"), 1);
        assert_eq!(output.matches("CP0041").count(), 1, "{output}");
        assert!(output.contains("fixes.yaml:4:") && !output.contains("fixes.yaml:5:"), "{output}");
    }
}

#[test]
fn annotations_name_the_file_from_the_top_of_the_repository() {
    let old =
        pets("1.0.0", 9) + "  /gone:\n    get: { responses: { '204': { description: A. } } }\n";
    let folder = repository(&[("api/a,b.yaml", &old)]);
    write(&folder, &[("api/a,b.yaml", &pets("1.0.1", 3))]);

    let output = run(&folder.join("api"), "diff main: a,b.yaml --format github", 1);

    let expected = [
        "::error file=api/a%2Cb.yaml,line=13,col=17,title=breaks callers::request body, property \
         `name`: maximum length changed from 9 to 3%0Ain: addPet%0Awas valid: `POST /pets` with \
         the body {\"name\": \"aaaa\"}%0Abut now: `/name` must have at most 3 characters, not \
         4%0Aid: request-max-length-decreased:0e76a3600f95",
        "::error file=api/a%2Cb.yaml,title=breaks callers%2C Rust names::operation `GET /gone` was \
         removed%0Ain: getGone%0Aid: operation-removed:9e091201c2ef%0Awas at: main:api/a,b.yaml:16:5",
        "::notice title=counterpart diff::2 changes: 2 break callers%0Amajor version bump \
         required, but 1.0.0 to 1.0.1 isn't enough; use 2.0.0",
    ];
    assert_eq!(output.lines().collect::<Vec<_>>(), expected);
}

#[test]
fn a_new_optional_property_is_called_safe_for_callers() {
    let new = pets("1.1.0", 9).replace("name:", "age: { type: integer }\n                name:");
    let folder = folder_with(&[("old.yaml", &pets("1.0.0", 9)), ("new.yaml", &new)]);

    let output = run(&folder, "diff old.yaml new.yaml --format github", 0);
    assert!(output.contains(",title=safe for callers%2C breaks implementations"), "{output}");

    for format in ["text", "markdown", "github"] {
        let output = run(&folder, &format!("diff old.yaml new.yaml --format {format}"), 0);
        assert!(output.contains("1 change: 1 is safe for callers"), "{output}");
    }
}

#[test]
fn text_of_a_document_cannot_begin_a_workflow_command() {
    let named = |length| pets("1.0.0", length).replace("name:", "\"100%0A\\n::error::x\":");
    let folder = folder_with(&[("old.yaml", &named(9)), ("new.yaml", &named(3))]);

    let output = run(&folder, "diff old.yaml new.yaml --format github", 1);

    assert_eq!(output.lines().count(), 2, "{output}");
    assert!(output.contains("100%250A\\"), "{output}");
}

/// `Name` is a property of `Pet`, and the whole body of a further response.
fn several_files() -> [(&'static str, String); 2] {
    let name = "  /name:
    get:
      responses: { '200': { description: D., content: { application/json: { schema: { $ref: 'schemas.yaml#/Name' } } } } }
";
    let schemas = "Name: { type: string, maxLength: 5 }
Pet:
  type: object
  properties:
    name: { $ref: '#/Name' }
    age: { type: integer }
";
    [("api/openapi.yaml", format!("{USES_OF_PET}{name}")), ("api/schemas.yaml", schemas.to_owned())]
}

#[test]
fn annotations_are_in_the_file_that_has_changed() {
    let [(document, uses), (schemas, old)] = several_files();
    let folder = repository(&[(document, &uses), (schemas, &old)]);
    let places = |arguments: &str| -> Vec<String> {
        let output = run(&folder.join("api"), &format!("diff {arguments} --format github"), 1);
        let errors = output.lines().filter_map(|line| line.strip_prefix("::error "));
        errors.map(|line| line.split_once(",title=").unwrap().0.to_owned()).collect()
    };

    write(&folder, &[(schemas, &old.replace("    age: { type: integer }\n", ""))]);
    assert_eq!(places("main: openapi.yaml"), ["file=api/schemas.yaml"]);

    write(&folder, &[(schemas, &old.replace("maxLength: 5", "maxLength: 9"))]);
    assert_eq!(places("main: openapi.yaml"), ["file=api/schemas.yaml,line=1,col=1"]);

    // The new version may be a revision too.
    write(&folder, &[(schemas, &old.replace("maxLength: 5", "maxLength: 3"))]);
    assert_eq!(places("openapi.yaml main:"), ["file=api/schemas.yaml,line=1,col=1"]);
}

/// The headings of a Markdown report, and its summary.
fn outline(folder: &std::path::Path, flags: &str, code: i32) -> String {
    let report = run(folder, &format!("diff old.yaml new.yaml --format markdown{flags}"), code);
    let lines = report.lines().filter(|line| line.starts_with("### ") || line.contains(" change"));
    lines.skip(1).filter(|line| !line.contains("bump")).collect::<Vec<_>>().join("\n")
}

#[test]
fn the_headings_say_what_needs_acceptance() {
    let new = pets("1.1.0", 9).replace("name:", "age: { type: integer }\n                name:");
    let folder = folder_with(&[("old.yaml", &pets("1.0.0", 9)), ("new.yaml", &new)]);
    let summary = "1 change: 1 is safe for callers";

    assert_eq!(outline(&folder, "", 0), format!("{summary}\n### No action needed"));
    assert_eq!(
        outline(&folder, " --fail-on handlers", 1),
        format!("{summary}; 1 needs acceptance\n### Needs acceptance")
    );
    let line = run(&folder, "diff old.yaml new.yaml --fail-on handlers --format accepted", 1);
    write(&folder, &[("accepted.txt", &line)]);
    assert_eq!(
        outline(&folder, " --fail-on handlers --accept accepted.txt", 0),
        format!("{summary} (1 accepted)\n### Accepted")
    );
}

#[test]
fn a_newly_public_operation_is_not_called_safe() {
    let old = pets("1.0.0", 9)
        + "security: [{ key: [] }]
components: { securitySchemes: { key: { type: http, scheme: bearer } } }";
    for security in ["[]", "[{ key: [] }, {}]"] {
        let new = old.replace("addPet\n", &format!("addPet\n      security: {security}\n"));
        let folder = folder_with(&[("old.yaml", &old), ("new.yaml", &new)]);
        for format in ["text", "markdown", "github"] {
            let output = run(&folder, &format!("diff old.yaml new.yaml --format {format}"), 0);
            assert!(output.contains("so anyone can now call it"), "{output}");
            assert!(output.contains("1 makes an operation public"), "{output}");
            assert!(!output.contains("safe") && !output.contains("No action"), "{output}");
        }
    }
}

#[test]
fn removing_a_protection_affects_handlers() {
    let document = "openapi: 3.1.0
info: { title: Users, version: 1.0.0 }
paths:
  /me:
    put:
      requestBody: { content: &user { application/json: { schema: { properties: { a: { MARK } } } } } }
      responses: { '200': { description: A., content: *user } }";
    let protos = "syntax = 'proto3'; import 'google/api/field_behavior.proto';
        service Users { rpc Put(User) returns (User); } message User { string a = 1 MARK; }";
    let secret = "x-counterpart: { secret: true }";
    let (text, object) = ("type: string", "properties: { b: { type: string } }");
    for (extension, marked, plain, can_be_added) in [
        ("yaml", format!("{text}, writeOnly: true"), text, false),
        ("yaml", format!("{text}, format: password"), text, true),
        ("yaml", format!("{text}, {secret}"), text, true),
        ("yaml", format!("{object}, {secret}"), object, true),
        ("proto", "[debug_redact = true]".to_owned(), "", true),
        ("proto", "[(google.api.field_behavior) = OUTPUT_ONLY]".to_owned(), "", false),
        ("proto", "[(google.api.field_behavior) = INPUT_ONLY]".to_owned(), "", false),
    ] {
        let contract = if extension == "yaml" { document } else { protos };
        let [old, new] = ["old", "new"].map(|side| format!("{side}/api.{extension}"));
        let [marked, plain] = [&*marked, plain].map(|mark| contract.replace("MARK", mark));
        let folder = folder_with(&[(&old, &marked), (&new, &plain)]);

        run(&folder, &format!("diff {old} {new}"), 0);
        run(&folder, &format!("diff {old} {new} --fail-on handlers"), 1);
        // A mark of direction takes a property out of requests or responses.
        run(&folder, &format!("diff {new} {old} --fail-on handlers"), i32::from(!can_be_added));
    }
}

#[test]
fn ids_from_unsigned_integers_still_match() {
    let document = |length: u32, limit: &str| {
        let path = |name: &str, schema: &str| {
            format!(
                "  /{name}: {{ put: {{ requestBody: {{ content: {{ application/json: {{ schema: {schema} }} }} }}, \
                 responses: {{ '204': {{ description: Done. }} }} }} }}\n"
            )
        };
        let object = |format: &str| {
            format!(
                "{{ properties: {{ n: {{ type: integer, minimum: 0{format} }}, \
                 s: {{ type: string, maxLength: {length} }} }} }}"
            )
        };
        "openapi: 3.1.0\ninfo: { title: Counts, version: 1.0.0 }\npaths:\n".to_owned()
            + &path("a", &object(""))
            + &path("b", &object(", format: int64"))
            + &path("c", &format!("{{ type: integer, minimum: 0{limit} }}"))
    };
    // 0.1.12 printed these. `/a` and `/b` had a type each, and `/c` had a maximum.
    let lengths =
        ["82c6164a6b1c", "b4e7917402af"].map(|hash| format!("max-length-decreased:{hash}"));
    for (limit, hash) in [(", maximum: 5", "3b4422877a51"), (", format: int32", "b4b01eaefc49")] {
        let ids = [&lengths[0], &lengths[1], &format!("maximum-decreased:{hash}")]
            .map(|id| format!("request-{id}@1.0.0"));
        let folder =
            folder_with(&[("old.yaml", &document(9, "")), ("new.yaml", &document(3, limit))]);

        for omitted in 0..=ids.len() {
            let kept = ids.iter().enumerate().filter(|(at, _)| *at != omitted);
            let kept: Vec<&str> = kept.map(|(_, id)| id.as_str()).collect();
            write(&folder, &[("accepted.txt", &kept.join("\n"))]);
            let code = i32::from(omitted < ids.len());
            let output = run(&folder, "diff old.yaml new.yaml --accept accepted.txt", code);
            assert!(!output.contains("doesn't match any change"), "{output}");
        }
    }
}

#[test]
fn a_scalar_variant_does_not_hide_the_tag_of_the_others() {
    let object = |kind: &str, limit: u32| {
        format!(
            "{{ type: object, required: [kind], \
             properties: {{ kind: {{ const: {kind} }}, {kind}: {{ type: string, maxLength: {limit} }} }} }}"
        )
    };
    let document = |variants: &[&str]| {
        let union = format!("oneOf: [{}]", variants.join(", "));
        let components = format!("components: {{ schemas: {{ Dot: {} }} }}", object("dot", 9));
        pets("1.0.0", 9).replace("type: string", &union).replace("maxLength: 9", "") + &components
    };
    let (text, dot) = ("{ type: string }", "{ $ref: '#/components/schemas/Dot' }");
    let [line, ring, short_ring] =
        [("line", 9), ("ring", 9), ("ring", 3)].map(|(kind, limit)| object(kind, limit));

    for (old, new, expected, code) in [
        (
            &[dot, &line, &ring][..],
            &[text, dot, &line, &ring][..],
            &["request-variant-added"][..],
            0,
        ),
        (&[text, dot, &line, &ring], &[dot, &line, &ring], &["request-variant-removed"], 1),
        (
            &[dot, &ring],
            &[text, dot, &short_ring],
            &["request-max-length-decreased", "request-variant-added"],
            1,
        ),
        (
            &[text, dot, &line, &ring],
            &[text, dot, &short_ring],
            &["request-max-length-decreased", "request-variant-removed"],
            1,
        ),
    ] {
        let folder = folder_with(&[("old.yaml", &document(old)), ("new.yaml", &document(new))]);
        let found = lines(&report(&folder, &["old.yaml", "new.yaml"]));
        let mut rules: Vec<&str> =
            found.lines().filter_map(|line| line.split(' ').next()).collect();
        rules.sort_unstable();
        assert_eq!(rules, expected, "{found}");
        run(&folder, "diff old.yaml new.yaml", code);
    }
}

#[test]
fn a_part_or_a_problem_cannot_lose_its_protection_unnoticed() {
    let protected = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    post:
      operationId: addPet
      requestBody:
        content:
          multipart/form-data:
            schema: { properties: { name: { type: string }, approved: { type: boolean, readOnly: true } } }
      responses:
        '204': { description: Done. }
        '409':
          description: Taken.
          content:
            application/problem+json:
              schema:
                required: [code]
                properties: { code: { const: taken }, key: { type: string, writeOnly: true } }
";
    for (keyword, removed, added) in [
        ("readOnly", "became-writable", "became-read-only"),
        ("writeOnly", "became-readable", "became-write-only"),
    ] {
        let open = protected.replace(&format!(", {keyword}: true"), "");
        let folder = folder_with(&[("protected.yaml", protected), ("open.yaml", &open)]);
        let forth =
            run(&folder, "diff protected.yaml open.yaml --fail-on handlers --format json", 1);
        assert!(forth.contains(removed), "{forth}");
        let back = lines(&report(&folder, &["open.yaml", "protected.yaml"]));
        assert!(back.contains(added), "{back}");
    }
}
