//! Schemas that would take exponential time without limits.

use super::lower;
use std::fmt::Write;

/// Creates components `A0`, `A1` and so on, each with a reference to the next.
fn chain(count: usize, schema: impl Fn(usize, &str) -> String) -> String {
    let mut text = String::new();
    for at in 0..count {
        let next = format!("{{ $ref: '#/components/schemas/A{}' }}", at + 1);
        let _ = writeln!(text, "A{at}: {}", schema(at, &next));
    }
    let _ = writeln!(
        text,
        "A{count}: {{ type: object, required: [x], properties: {{ x: {{ type: string }} }} }}"
    );
    text
}

#[test]
fn depth() {
    let deep = |count: usize| {
        let open = "{ type: array, items: ".repeat(count);
        let close = " }".repeat(count);
        lower(&format!("Deep: {open}{{ type: string }}{close}"))
    };
    assert!(!deep(40).contains("CP1152"));
    assert!(deep(200).contains("unsupported CP1152"));
}

#[test]
fn unions_within_unions() {
    // Each level doubles the number of schemas, up to about a billion.
    let mut level = "{ type: object, properties: { x: { type: string } } }".to_owned();
    for at in 0..30 {
        let variants = format!(
            "{{ title: A, properties: {{ a{at}: {{}} }} }}, {{ title: B, properties: {{ b{at}: \
             {{}} }} }}"
        );
        level = format!("{{ required: [r], properties: {{ r: {level} }}, oneOf: [{variants}] }}");
    }
    let user = "User: { properties: { name: { type: string } } }";
    let lowered = lower(&format!("Wide: {level}\nWider: {level}\n{user}"));
    assert!(lowered.contains("unsupported CP1152"));
    assert!(lowered.contains("name?: string"), "other schemas keep their types");
}

#[test]
fn doubling_references() {
    for keyword in ["oneOf", "anyOf", "allOf"] {
        let lowered = lower(&chain(60, |_, next| {
            format!("{{ {keyword}: [{next}, {next}], minProperties: 1 }}")
        }));
        assert!(lowered.contains("A59"), "{keyword}");
    }
    let closed = chain(40, |_, next| {
        format!("{{ anyOf: [{next}, {next}, {{ type: 'null' }}], unevaluatedProperties: false }}")
    });
    assert!(lower(&closed).contains("A39"));
    let defaults = chain(40, |at, next| {
        format!("{{ properties: {{ p{at}: {{ anyOf: [{next}, {next}], default: {{ x: 1 }} }} }} }}")
    });
    assert!(lower(&defaults).contains("A39"));
    let tags = chain(40, |_, next| {
        format!("{{ oneOf: [{next}, {next}, {next}], discriminator: {{ propertyName: kind }} }}")
    });
    assert!(lower(&tags).contains("A39"));
}

#[test]
fn long_chains() {
    assert!(lower(&chain(2_000, |_, next| next.to_owned())).contains("A1999"));
    assert!(
        lower(&chain(300, |at, next| format!(
            "{{ allOf: [{next}, {{ properties: {{ p{at}: {{}} }} }}] }}"
        )))
        .contains("CP1152")
    );
    assert!(
        lower(&chain(2_000, |_, next| format!("{{ required: [n], properties: {{ n: {next} }} }}")))
            .contains("A1999")
    );
}

#[test]
fn a_definition_ends_a_chain_of_references_to_inline_schemas() {
    let step = |at: usize| format!("{{ $ref: '#/components/schemas/Store/x-steps/a{at}' }}");
    let steps: Vec<String> =
        (0..300).map(|at| format!("a{at}: {{ allOf: [{}] }}", step(at + 1))).collect();
    let store =
        format!("Store: {{ x-steps: {{ {}, a300: {{ type: boolean }} }} }}", steps.join(", "));
    let lowered = lower(&format!("First: {}\n{store}", step(0)));
    assert!(
        lowered.contains(r#" "a128": alias "#) && lowered.contains(r#" "a257": alias boolean"#),
        "{lowered}"
    );
}

#[test]
fn many_properties_and_variants() {
    let members: String =
        (0..2_000).map(|at| format!("m{at}: {{}}, ")).collect::<Vec<_>>().concat();
    let required: String = (0..2_000).map(|at| format!("m{at}, ")).collect::<Vec<_>>().concat();
    let variants: String = (0..1_000)
        .map(|at| format!("{{ properties: {{ a{at}: {{}} }} }}, "))
        .collect::<Vec<_>>()
        .concat();
    let wide = format!(
        "Wide: {{ required: [{required}], properties: {{ {members} }}, oneOf: [{variants}] }}"
    );
    assert!(lower(&wide).contains("Wide"));
    let open = format!("Wide: {{ properties: {{ {members} }}, oneOf: [{variants}] }}");
    assert!(lower(&open).contains("CP1152"));
}

#[test]
fn long_cycles() {
    let mut text = String::new();
    for at in 0..1_200 {
        let members: String = (1..6)
            .map(|step| {
                format!(
                    "m{step}: {{ $ref: '#/components/schemas/A{}' }}, ",
                    (at * step + 1) % 1_200
                )
            })
            .collect::<Vec<_>>()
            .concat();
        let _ = writeln!(text, "A{at}: {{ properties: {{ {members} }} }}");
    }
    assert!(lower(&text).contains("box A"));
}
