//! Schemas keep their meaning through chains of references, however long these are.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use counterpart_build::Build;

fn reference(name: &str) -> String {
    format!("{{ $ref: '#/components/schemas/{name}' }}")
}

/// The schemas `S0`, `S1` and so on. Each is `link` with the next one in the place of `NEXT`, and
/// the last is `end`.
fn chain(length: usize, link: &str, end: &str) -> Vec<String> {
    let step = |index: usize| {
        format!("S{index}: {}", link.replace("NEXT", &reference(&format!("S{}", index + 1))))
    };
    (0..length).map(step).chain([format!("S{length}: {end}")]).collect()
}

/// The Rust code for an operation that has the schema `S0` in the place of `FIRST`.
fn generated(name: &str, operation: &str, schemas: &[String]) -> String {
    let text = format!(
        "
openapi: 3.1.0
info: {{ title: Chains, version: 1.0.0 }}
paths:
  /x:
    post: {{ operationId: Send, {}, responses: {{ '204': {{ description: Done. }} }} }}
components:
  schemas:
    {}
",
        operation.replace("FIRST", &reference("S0")),
        schemas.join("\n    ")
    );
    let document = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("chain-of-{name}.yaml"));
    std::fs::write(&document, text).unwrap();
    let product = Build::new(document).name("chains").generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    product.files.into_iter().map(|file| file.text).collect()
}

const BODY: &str = "requestBody: { content: { application/json: { schema: FIRST } } }";

#[test]
fn a_float_in_many_lists_is_not_hashable() {
    let code = generated(
        "lists",
        BODY,
        &chain(70, "{ type: array, minItems: 1, items: NEXT }", "{ type: number }"),
    );
    assert!(code.contains("hash_by_json!") && !code.contains("derive(Eq, Hash)"), "{code}");
}

#[test]
fn a_discriminator_has_all_values_of_a_large_nested_union() {
    let tagged = |value: &str| {
        format!(
            "{{ type: object, required: [kind], properties: {{ kind: {{ const: {value} }} }} }}"
        )
    };
    let variants: Vec<String> = (0..1_001).map(|index| tagged(&format!("v{index}"))).collect();
    let outer = format!(
        "[{}, {}], discriminator: {{ propertyName: kind }}",
        reference("Inner"),
        tagged("other")
    );
    let schemas = [
        format!("S0: {{ oneOf: {outer} }}"),
        format!("Inner: {{ oneOf: [{}] }}", variants.join(", ")),
    ];
    let code = generated("variants", BODY, &schemas);
    let (_, declaration) = code.split_once("pub enum S0 ").unwrap();
    assert!(declaration.split_once('}').unwrap().0.contains(r#""v1000""#));
}

#[test]
fn a_secret_behind_many_aliases_is_a_secret() {
    let parameter = "parameters: [{ name: key, in: query, schema: FIRST }]";
    let schemas = chain(
        40,
        "{ anyOf: [NEXT, { type: 'null' }] }",
        "{ type: string, x-counterpart: { secret: true } }",
    );
    assert!(generated("aliases", parameter, &schemas).contains(".secret()"));
}

#[test]
fn a_recursion_does_not_hide_what_variants_evaluate() {
    let closed = format!(
        "S0: {{ anyOf: [{}, {{ required: [a] }}], unevaluatedProperties: false }}",
        reference("Row")
    );
    let row = format!("Row: {{ type: object, properties: {{ next: {} }} }}", reference("S0"));
    let code = generated("closed", BODY, &[closed, row]);
    assert!(code.contains("reads::<S0>") && !code.contains("reads::<Row>"), "{code}");
}

#[test]
fn a_removed_discriminator_stays_optional_or_required() {
    let object = |required: &str| {
        format!(
            "{{ type: object, required: [{required}], properties: {{ kind: {{ type: string }} }} }}"
        )
    };
    let union = format!(
        "oneOf: [{}, {}], discriminator: {{ propertyName: kind }}",
        reference("A"),
        reference("B")
    );
    let schemas = [
        format!("S0: {{ {union} }}"),
        format!("A: {}", object("")),
        format!("B: {}", object("kind")),
    ];
    let code = generated("tags", BODY, &schemas);
    assert!(code.contains(r#"A(A) implies "A""#) && code.contains(r#"B(B) adds "B""#), "{code}");
}
