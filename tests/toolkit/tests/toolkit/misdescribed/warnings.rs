//! Mistakes that the document alone shows, next to the correct documents that resemble them.

use counterpart_build::Sides;

use super::check_warnings;

const FILE: &str = "{ type: string, format: binary }";

fn post(content: &str) -> String {
    let responses = "{ '204': { description: Done. } }";
    format!(
        "paths: {{ /a: {{ post: {{ requestBody: {{ content: {{ {content} }} }}, responses: {responses} }} }} }}"
    )
}

fn get(status: &str, content: &str) -> String {
    let response = format!("{{ description: A., content: {{ {content} }} }}");
    format!("paths: {{ /a: {{ get: {{ responses: {{ '{status}': {response} }} }} }} }}")
}

fn with_properties(media_type: &str, properties: &str) -> String {
    format!("{media_type}: {{ schema: {{ type: object, properties: {{ {properties} }} }} }}")
}

/// A union of `Card` and `Cash`, with these keywords for the tag, the discriminator and `Card`.
fn payments(tag: &str, discriminator: &str, card: &str) -> String {
    let reference = |name| format!("{{ $ref: '#/components/schemas/{name}' }}");
    let [parent, first, second] = ["Payment", "Card", "Cash"].map(reference);
    get("200", &format!("application/json: {{ schema: {{ oneOf: [{first}, {second}] }} }}"))
        + &format!(
            "
components:
  schemas:
    Payment:
      required: [type]
      properties: {{ type: {{ type: string, {tag} }} }}
      discriminator: {{ propertyName: type, {discriminator} }}
    Card: {{ allOf: [{parent}, {{ properties: {{ digits: {{ type: string }} }}, {card} }}] }}
    Cash: {{ allOf: [{parent}, {{ properties: {{ till: {{ type: string }} }} }}] }}"
        )
}

/// One operation with only a `default` response, and one that has it for these statuses too.
fn shared_response(other: &str) -> String {
    format!(
        "components: {{ responses: {{ Shared: {{ description: A., content: {{ {} }} }} }} }}
paths:
  /a:
    get: {{ responses: {{ default: &shared {{ $ref: '#/components/responses/Shared' }} }} }}
    post: {{ responses: {{ {other} }} }}",
        with_properties("application/json", "message: { type: string }")
    )
}

/// Checks that only the wrong documents get the warning.
fn check(code: &str, wrong: &[String], right: &[String]) {
    for document in wrong {
        check_warnings(Sides::Client, &[(document, &[code])]);
    }
    for document in right {
        check_warnings(Sides::Client, &[(document, &[])]);
    }
}

#[test]
fn an_upload_needs_a_file_part() {
    let file = format!("file: {FILE}");
    let multipart = |properties: &str| with_properties("multipart/form-data", properties);
    let json = with_properties("application/json", &file);
    let wrong = [
        post(&json),
        post(&with_properties("application/x-www-form-urlencoded", &file)),
        post(&with_properties(
            "application/json",
            &format!("files: {{ type: array, items: {FILE} }}"),
        )),
        post(&multipart("file: { type: object }")),
        post(&multipart("file: { type: string }")),
    ];
    let right = [
        post(&format!("{json}, {}", multipart(&file))),
        post(&multipart(&format!("{file}, meta: {{ type: object }}"))),
        post(&multipart("name: { type: string }")),
        post(&multipart("file: { type: string, format: uri }")),
    ];
    check("CP1582", &wrong, &right);
}

#[test]
fn a_discriminator_needs_values_unless_properties_tell_its_variants_apart() {
    let right = [
        payments("", "mapping: { card: Card, cash: Cash }", ""),
        payments("enum: [Card, Cash]", "", ""),
        payments("", "", "required: [digits]"),
    ];
    check("CP1169", &[payments("", "", "")], &right);
}

#[test]
fn a_streams_schema_is_not_the_wrapper() {
    let events = |properties| get("200", &with_properties("text/event-stream", properties));
    let wrong = [events("data: { type: integer }, name: { type: string }")];
    let right = [events("data: { type: integer }, unit: { type: string }"), events("id: {}")];
    check("CP1583", &wrong, &right);
}

#[test]
fn the_shared_error_is_not_a_result() {
    let done = "'204': { description: Done. }";
    let wrong = [format!("{done}, default: *shared"), format!("{done}, '404': *shared")];
    let right = ["default: *shared", "'200': *shared, '404': *shared"];
    check("CP1584", &wrong.map(|other| shared_response(&other)), &right.map(shared_response));

    let retired = shared_response(&format!("{done}, '404': *shared"))
        .replace("{ default:", "{ '410': { description: Gone. }, default:");
    let error_page = shared_response(&format!("{done}, '404': *shared")).replace("/a:", "/error:");
    check_warnings(Sides::Client, &[(&retired, &[]), (&error_page, &[])]);
}

#[test]
fn a_server_does_what_its_document_says() {
    let events = get("200", &with_properties("text/event-stream", "data: { type: integer }"));
    for document in [events, payments("", "", "")] {
        check_warnings(Sides::Server, &[(&document, &[])]);
    }
}
