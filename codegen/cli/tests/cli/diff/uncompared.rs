//! Changes that the models of the two versions don't show.

use super::{check, folder_with, lines, report, run, write};

const DONE: &str = "responses: { '204': { description: Done. } }";

fn document(item: &str, rest: &str) -> String {
    format!(
        "openapi: 3.2.0\ninfo: {{ title: A, version: 1.0.0 }}\npaths: {{ /a: {{ {item} }} }}\n{rest}"
    )
}

#[test]
fn changing_or_removing_an_additional_operation_is_breaking() {
    for key in ["additionalOperations", "x-oai-additionalOperations"] {
        let with = |extra| document(&format!("{key}: {{ PURGE: {{ {extra}{DONE} }} }}"), "");
        let changed = check("api.yaml", &with(""), &with("security: [{ key: [] }], "));
        assert!(changed.starts_with("unsupported-part-changed [callers"), "{changed}");
        let removed = check("api.yaml", &with(""), &document("", ""));
        assert!(removed.starts_with("operation-removed [callers"), "{removed}");
        assert!(removed.contains("`PURGE /a`"), "{removed}");
    }
}

#[test]
fn an_ignored_keyword_is_listed_and_fails_nothing() {
    let with = |event: &str, extra: &str| {
        let schema = format!(
            "{{ properties: {{ event: {{ const: {event} }}, data: {{ type: string }} }} }}"
        );
        let content = format!("{{ text/event-stream: {{ itemSchema: {schema} }} }}");
        document(
            &format!(
                "get: {{ {extra}responses: {{ '200': {{ description: A., content: {content} }} }} }}"
            ),
            "",
        )
    };
    let folder = folder_with(&[("old.yaml", &with("added", "")), ("new.yaml", &with("gone", ""))]);
    let printed = run(&folder, "diff old.yaml new.yaml", 0);
    assert!(printed.contains("not compared: `properties.event.const` changed"), "{printed}");
    assert!(printed.ends_with("have changed; 1 part was not compared\nno version bump required\n"));

    // Another change in the same operation doesn't hide it.
    let both =
        check("api.yaml", &with("added", ""), &with("gone", "deprecated: true, future: 1, "));
    assert!(both.contains("event.const` changed") && both.contains("future` was added"), "{both}");
    let harmless = with("added", "deprecated: false, x-team: a, summary: B., ");
    assert_eq!(check("api.yaml", &with("added", ""), &harmless), "");
}

#[test]
fn only_keywords_with_another_spelling_hide_among_other_edits() {
    let with = |version, keywords: &str| {
        let schema = format!("components: {{ schemas: {{ A: {{ {keywords} }} }} }}");
        document(&format!("get: {{ {DONE} }}"), &schema).replace("3.2.0", version)
    };
    let old = with("3.0.3", "type: string, nullable: true, xml: { past: 1 }");
    let renamed = check("api.yaml", &old, &old.replace("past", "future"));
    assert!(renamed.contains("xml.future` was added"), "{renamed}");

    let upgraded = |xml| with("3.1.0", &format!("type: [string, 'null'], xml: {{ past: {xml} }}"));
    assert_eq!(check("api.yaml", &old, &upgraded(1)), "");
    assert!(check("api.yaml", &old, &upgraded(2)).contains("xml.past` changed"));
}

#[test]
fn a_change_behind_an_ignored_reference_is_breaking() {
    let root = document(&format!("get: {{ parameters: {{ $ref: list.yaml }}, {DONE} }}"), "");
    let list = "- { name: a, in: query, schema: { type: string } }\n";
    let longer = format!("{list}- {{ name: b, in: query, required: true }}");
    let folder = folder_with(&[
        ("old/api.yaml", &root),
        ("new/api.yaml", &root),
        ("old/list.yaml", list),
        ("new/list.yaml", list),
    ]);
    assert!(run(&folder, "diff old/api.yaml new/api.yaml", 0).starts_with("no changes"));

    write(&folder, &[("new/list.yaml", &longer)]);
    let printed = run(&folder, "diff old/api.yaml new/api.yaml", 1);
    assert!(printed.contains("parameters` was added behind an ignored reference"), "{printed}");

    let accepted = run(&folder, "diff old/api.yaml new/api.yaml --format accepted", 1);
    write(&folder, &[("accepted.txt", &accepted)]);
    run(&folder, "diff old/api.yaml new/api.yaml --accept accepted.txt", 0);
}

#[test]
fn a_schema_that_an_ignored_index_lists_is_judged_where_it_is_used() {
    let body = "requestBody: { content: { application/json: { schema: { $ref: pet.yaml } } } }";
    let root = document(
        &format!("put: {{ {body}, {DONE} }}"),
        "components: { schemas: { $ref: index.yaml } }",
    );
    let folder = folder_with(&[
        ("old/api.yaml", &root),
        ("new/api.yaml", &root),
        ("old/index.yaml", "Pet: { $ref: pet.yaml }"),
        ("new/index.yaml", "Pet: { $ref: pet.yaml }\nToy: { type: string }"),
        ("old/pet.yaml", "{ type: string, maxLength: 3 }"),
        ("new/pet.yaml", "{ type: string, maxLength: 9 }"),
    ]);
    let report = report(&folder, &["old/api.yaml", "new/api.yaml"]);
    assert_eq!(report["fails"], false, "{}", lines(&report));
}
