//! Diagnostics whose advice depends on the details of a document.

use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::workspace::run;

const INFO: &str = "info: { title: Jars, version: 1.0.0 }";

fn check(name: &str, document: &str) -> String {
    let root = folder(name);
    write_if_changed(&root.join("openapi.yaml"), &format!("{document}\n{INFO}\n"));
    run(&root, "check openapi.yaml", 0)
}

#[test]
fn the_advice_for_a_schema_leads_to_what_its_author_means() {
    let variant = "{ type: object, required: [kind], properties: { kind: { enum: [a] } } }";
    let other = variant.replace("type: object", "type: object, minProperties: 2");
    let union =
        format!("{{ oneOf: [{variant}, {other}], discriminator: {{ propertyName: kind }} }}");
    for (version, schema, expected) in [
        (
            "3.0.3",
            "{ type: number, exclusiveMinimum: 0 }",
            "use `minimum: 0` with `exclusiveMinimum: true`",
        ),
        ("3.0.3", "{ type: number, exclusiveMaximum: true }", "no effect without `maximum`"),
        (
            "3.1.0",
            "{ type: number, maximum: 1, exclusiveMaximum: true }",
            "the value of `maximum` here",
        ),
        ("3.1.0", &union, "two schemas have the same value"),
    ] {
        let document = format!(
            "openapi: {version}\npaths: {{}}\ncomponents: {{ schemas: {{ Jar: {schema} }} }}"
        );
        let printed = check("advice-schemas", &document);
        assert!(printed.contains(expected), "{printed}");
    }
}

#[test]
fn what_the_target_of_a_reference_has_need_not_be_moved_there() {
    for (siblings, expected) in
        [("name: size, in: query", "remove them"), ("required: true", "move them to")]
    {
        let document = format!(
            "openapi: 3.1.0
paths:
  /jars:
    get:
      parameters: [{{ $ref: '#/components/parameters/Size', {siblings} }}]
      responses: {{ '204': {{ description: Done. }} }}
components: {{ parameters: {{ Size: {{ name: size, in: query, schema: {{ type: string }} }} }} }}"
        );
        let printed = check("advice-siblings", &document);
        assert!(printed.contains(&format!("help: {expected}")), "{printed}");
    }
}

#[test]
fn the_advised_reference_works_in_swagger() {
    let document = |reference: &str| {
        format!(
            "swagger: '2.0'
paths: {{ /jars: {{ get: {{ responses: {{ '200': {{ description: A., schema: {{ $ref: '{reference}' }} }} }} }} }} }}
responses:
  Text: {{ description: A., schema: {{ type: string }} }}
  Jar: {{ description: A., schema: {{ $ref: '#/definitions/Jar' }} }}
parameters: {{ Body: {{ name: body, in: body, schema: {{ type: string }} }} }}
definitions: {{ Jar: {{ type: string }} }}"
        )
    };
    for wrong in ["#/responses/Text", "#/responses/Jar", "#/parameters/Body"] {
        let right = format!("{wrong}/schema");
        let printed = check("advice-swagger", &document(wrong));
        assert!(printed.contains(&format!("refer to `{right}`")), "{printed}");
        let printed = check("advice-swagger", &document(&right));
        assert!(!printed.contains("CP1001") && !printed.contains("CP1115"), "{printed}");
    }
}

#[test]
fn a_parameter_start_is_suggested_if_it_is_described_as_an_offset() {
    for (description, is_suggested) in [("Pagination offset", true), ("The first day", false)] {
        let document = format!(
            "openapi: 3.1.0
paths:
  /jars:
    get:
      parameters: [{{ name: start, in: query, description: {description}, schema: {{ type: integer, default: 0 }} }}]
      responses:
        '200': {{ description: A., content: {{ application/json: {{ schema: {{ type: array, items: {{ type: string }} }} }} }} }}"
        );
        let printed = check("advice-start", &document);
        assert_eq!(printed.contains("parameter = \"start\""), is_suggested, "{printed}");
    }
}

#[test]
fn malformed_security_names_the_right_form() {
    for security in ["[[]]", "[token]", "[{ token: [] }, null]", "{ token: [] }", "token"] {
        let document = format!(
            "openapi: 3.1.0
{INFO}
security: {security}
components: {{ securitySchemes: {{ token: {{ type: http, scheme: bearer }} }} }}
paths: {{ /jars: {{ get: {{ responses: {{ '204': {{ description: Done. }} }} }} }} }}"
        );
        let root = folder("advice-security");
        write_if_changed(&root.join("openapi.yaml"), &document);
        let printed = run(&root, "generate openapi.yaml -o api", 1);
        assert!(printed.contains("write `security: [{ token: [] }]`"), "{printed}");

        let printed = run(&root, "generate openapi.yaml -o client --only client", 0);
        assert_eq!(printed.contains("0 of 1"), security.starts_with('['), "{printed}");
    }
}

#[test]
fn diff_still_compares_operations_whose_security_is_not_an_array() {
    let root = folder("advice-security-diff");
    for (name, parameters) in
        [("old.yaml", "[]"), ("new.yaml", "[{ name: lid, in: query, schema: { type: string } }]")]
    {
        let document = format!(
            "openapi: 3.1.0
{INFO}
security: {{ token: [] }}
paths:
  /jars: {{ get: {{ parameters: {parameters}, responses: {{ '204': {{ description: Done. }} }} }} }}"
        );
        write_if_changed(&root.join(name), &document);
    }
    let printed = run(&root, "diff old.yaml new.yaml --format json", 0);
    assert!(printed.contains("`lid`"), "{printed}");
}
