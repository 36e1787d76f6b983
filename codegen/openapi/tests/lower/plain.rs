//! Media types and names of operations, which are simplified except for progenitor.

use super::{document, for_progenitor, lowered_text};
use counterpart_model::{Contract, Operation};
use counterpart_openapi::Options;

fn operations(fragment: &str, options: &Options) -> Vec<Operation> {
    contract(fragment, options).operations
}

fn contract(fragment: &str, options: &Options) -> Contract {
    lowered_text(&document(fragment), options).contract.expect("a contract")
}

/// The media types that remain of this `content`. They are the same in the request and in the
/// response.
fn kept(content: &str, options: &Options) -> Vec<String> {
    let fragment = format!(
        "
paths:
  /x: {{ post: {{ requestBody: {{ content: {content} }}, responses: {{ '200': {{ description: x, content: {content} }} }} }} }}
components: {{ schemas: {{ Pet: {{ properties: {{ name: {{ type: string }} }} }} }} }}"
    );
    let operation = operations(&fragment, options).remove(0);
    let [request, response] =
        [&operation.body.as_ref().expect("a body").media, &operation.responses[0].media]
            .map(|media| media.iter().map(|media| media.media_type.clone()).collect::<Vec<_>>());
    assert_eq!(request, response);
    response
}

fn with_one_schema(names: &[&str], schema: &str) -> String {
    let entries: Vec<String> =
        names.iter().map(|name| format!("'{name}': {{ schema: {schema} }}")).collect();
    format!("{{ {} }}", entries.join(", "))
}

const JSON: &str = "application/json";
const PET: &str = "{ $ref: '#/components/schemas/Pet' }";

#[test]
fn other_notations_of_the_json_are_removed() {
    for other in [
        "text/html",
        "text/plain; charset=utf-8",
        "application/xml",
        "application/yaml",
        "application/vnd.kubernetes.protobuf",
        "application/x-www-form-urlencoded",
        "application/json; profile=\"CamelCase\"",
        "application/hal+json",
        "*/*",
    ] {
        let content = with_one_schema(&[other, JSON], PET);
        assert_eq!(kept(&content, &Options::default()), [JSON]);
        assert_eq!(kept(&content, &for_progenitor()), [other, JSON]);
    }
    let problems = with_one_schema(&["application/problem+xml", "application/problem+json"], PET);
    assert_eq!(kept(&problems, &Options::default()), ["application/problem+json"]);
}

#[test]
fn other_content_is_kept() {
    for (names, schema) in [
        ([JSON, "text/csv"], PET),
        ([JSON, "text/x-diff"], PET),
        ([JSON, "application/pdf"], PET),
        ([JSON, "application/x-ndjson"], PET),
        ([JSON, "multipart/form-data"], PET),
        ([JSON, "application/merge-patch+json"], PET),
        (["application/json; v=1", "application/json; v=2"], PET),
        (["application/xml", "text/html"], PET),
        ([JSON, "text/plain"], "{ type: string }"),
        ([JSON, "text/html"], "{}"),
        ([JSON, "text/html"], "{ anyOf: [{ type: object }, { type: string }] }"),
        ([JSON, "application/xml"], "{ type: string, format: binary }"),
    ] {
        assert_eq!(kept(&with_one_schema(&names, schema), &Options::default()), names, "{schema}");
    }
    let page =
        format!("{{ {JSON}: {{ schema: {PET} }}, text/html: {{ schema: {{ type: object }} }} }}");
    assert_eq!(kept(&page, &Options::default()), [JSON, "text/html"]);
}

#[test]
fn a_webhook_keeps_the_notations_that_its_sender_may_choose() {
    let names = [JSON, "application/x-www-form-urlencoded"];
    let content =
        with_one_schema(&names, "{ type: object, properties: { name: { type: string } } }");
    let fragment = format!(
        "
paths: {{}}
webhooks:
  born: {{ post: {{ requestBody: {{ content: {content} }}, responses: {{ '204': {{ description: x }} }} }} }}"
    );
    let webhook = contract(&fragment, &Options::default()).webhooks.operations.remove(0);
    assert_eq!(
        webhook
            .body
            .expect("a body")
            .media
            .into_iter()
            .map(|media| media.media_type)
            .collect::<Vec<_>>(),
        names
    );
}

#[test]
fn a_query_in_the_path_does_not_hide_the_suffix_of_fastapi() {
    let fragment = "
paths:
  /v1/files?beta=true: { get: { operationId: list_files_v1_files_get, responses: { '204': { description: x } } } }";
    assert_eq!(operations(fragment, &Options::default())[0].names.method, "list_files");
    assert_eq!(operations(fragment, &for_progenitor())[0].names.method, "list_files_v1_files_get");
}
