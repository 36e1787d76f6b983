//! Verdicts on OpenAPI documents. The tests of `counterpart-diff` have a case for each rule.

use super::{check, folder_with, lines, report, run};
use crate::command::DOCUMENT;

const OLD: &str = "openapi: 3.1.0
info: { title: Api, version: 1.0.0 }
servers: [{ url: /v1 }]
paths:
  /a/{id}:
    put:
      operationId: Put
      parameters:
        - { name: id, in: path, required: true, schema: { type: string, maxLength: 9 } }
        - { name: X-Trace, in: header, schema: { type: string } }
      responses: { '204': { description: Done. } }
webhooks:
  paid:
    post:
      requestBody: { content: { application/json: { schema: { type: string, maxLength: 8 } } } }
      responses: { '204': { description: Done. } }
";

fn after(edits: &[(&str, &str)]) -> String {
    let new = edits.iter().fold(OLD.to_owned(), |text, (from, to)| text.replace(from, to));
    check("openapi.yaml", OLD, &new)
}

#[test]
fn new_names_hide_no_change() {
    let edits = [
        ("Put", "Set"),
        ("{id}", "{key}"),
        ("name: id", "name: key"),
        ("X-Trace", "x-trace"),
        (": 9", ": 3"),
    ];
    assert_eq!(
        after(&edits),
        "request-max-length-decreased [callers] Set: path parameter `key`: maximum length changed from 9 to 3
operation-renamed [rust-names] Set: operation ID changed from `Put` to `Set`
request-parameter-renamed [rust-names] Set: path parameter `key`: name changed from `id` to `key`
"
    );
}

#[test]
fn servers_and_webhooks_are_compared() {
    assert_eq!(
        after(&[("/v1", "/v2"), (": 8", ": 2")]),
        "server-changed [callers] : server changed from `/v1` to `/v2`
request-max-length-decreased [implementations] paid: webhook request body: maximum length changed from 8 to 2
"
    );
}

#[test]
fn a_repeated_variant_of_one_of_breaks_callers() {
    for variant in ["{ type: string }", "{ enum: [a, b] }"] {
        let [once, twice] = [variant.to_owned(), format!("{variant}, {variant}")].map(|variants| {
            let schema = format!("{{ oneOf: [{{ type: integer }}, {variants}] }}");
            let body = format!(
                "requestBody: {{ content: {{ application/json: {{ schema: {schema} }} }} }}"
            );
            OLD.replace("operationId: Put", &format!("operationId: Put\n      {body}"))
        });
        let added = check("openapi.yaml", &once, &twice);
        let removed = check("openapi.yaml", &twice, &once);
        assert!(added.contains("request-constraint-added [callers"), "{added}");
        assert!(removed.contains("request-constraint-removed [implementations"), "{removed}");
    }
}

#[test]
fn a_schema_that_moves_to_another_file_is_not_removed() {
    let (paths, schemas) = DOCUMENT.split_once("components:\n  schemas:\n").unwrap();
    let schema = schemas.split_once("Pet:").unwrap().1;
    let unused = format!("{DOCUMENT}    Toy: {{ type: object }}\n");
    for (reference, file, content) in
        [("all.yaml#/Pet", "all.yaml", schemas), ("Pet.yaml", "Pet.yaml", schema)]
    {
        let new = paths.replace("#/components/schemas/Pet", reference);
        let folder = folder_with(&[("old.yaml", &unused), ("new.yaml", &new), (file, content)]);
        assert_eq!(
            lines(&report(&folder, &["old.yaml", "new.yaml"])),
            "schema-removed [rust-names] : schema `Toy` was removed\n",
            "{reference}"
        );
    }
}

#[test]
fn the_lines_of_0_1_accept_the_edits_among_regrouped_parameters() {
    const MOVED: &str = "request-parameter-removed:aeadf9fada51@1.0.0";
    const SHORTER: &str = "request-max-length-decreased:18efc20e68e8@1.0.0";
    let document = |parameters: &str| {
        format!(
            "openapi: 3.1.0\ninfo: {{ title: Api, version: 1.0.0 }}\npaths:\n  /a: {{ get: {{ \
             parameters: [{parameters}], responses: {{ '204': {{ description: Done. }} }} }} }}"
        )
    };
    let old = document(
        "{ in: query, name: filter, schema: { properties: { a: { type: string } } } }, \
         { in: query, name: b, schema: { type: string } }",
    );
    let new = document(
        "{ in: query, name: filter, schema: { properties: \
         { a: { type: string, maxLength: 3 }, b: { type: string } } } }",
    );

    for (entries, code) in [(format!("{MOVED}\n{SHORTER}"), 0), (MOVED.to_owned(), 1)] {
        let folder = folder_with(&[("old.yaml", &old), ("new.yaml", &new), ("ok.txt", &entries)]);
        let printed = run(&folder, "diff old.yaml new.yaml --accept ok.txt", code);
        assert!(!printed.contains("ok.txt:"), "{printed}");
    }
}

#[test]
fn regrouped_query_parameters_are_compared_by_their_names_on_the_wire() {
    let document = |parameters: &str| {
        let parameters =
            parameters.replace("TEXT", "{ type: string }").replace("name:", "in: query, name:");
        format!(
            "openapi: 3.1.0\ninfo: {{ title: Api, version: 1.0.0 }}\npaths:\n  /a: {{ get: {{ \
             parameters: [{parameters}], responses: {{ '204': {{ description: Done. }} }} }} }}"
        )
    };
    let apart = "{ name: filter, schema: { properties: { a: TEXT } } }, { name: b, schema: TEXT }";
    let both = "schema: { properties: { a: TEXT, b: TEXT } }";
    let map = "schema: { type: object, additionalProperties: TEXT }";
    let worst = |old: &str, new: &str| {
        let found = check("openapi.yaml", &document(old), &document(new));
        assert!(!found.contains("not compared"), "{found}");
        ["[callers", "[implementations", "[rust-names"]
            .into_iter()
            .find(|party| found.contains(party))
    };

    for (old, new) in [
        (apart, format!("{{ name: filter, {both} }}")),
        (apart, apart.replace("filter", "options")),
        (apart, "{ name: a, schema: TEXT }, { name: b, schema: TEXT }".to_owned()),
        (&format!("{{ name: filter, {map} }}"), format!("{{ name: options, {map} }}")),
    ] {
        assert_eq!([worst(old, &new), worst(&new, old)], [Some("[rust-names"); 2], "{new}");
    }
    for new in [
        format!("{{ name: filter, style: deepObject, explode: true, {both} }}"),
        format!("{{ name: filter, explode: false, {both} }}"),
        "{ name: options, schema: { properties: { b: TEXT } } }".to_owned(),
        "{ name: filter, schema: { properties: { a: TEXT, b: { type: integer } } } }".to_owned(),
    ] {
        assert_eq!(worst(apart, &new), Some("[callers"), "{new}");
    }

    // `?b=1` alone was valid.
    let [old, new] = [apart, &format!("{{ name: filter, {both} }}")]
        .map(|text| text.replace("{ properties", "{ required: [a], properties"));
    assert_eq!(worst(&old, &new), Some("[callers"));
}
