//! Modules, types, names and diagnostics.

use crate::{GREETINGS, code, edited, of_file, of_folder, with_properties};

/// The lines that declare a type or a field.
fn declarations(properties: &str) -> String {
    let output = of_file(&with_properties(properties));
    assert_eq!(output.diagnostics, "");
    let lines = output
        .file("src/example_com/v1/greeting.rs")
        .lines()
        .filter(|line| line.trim().starts_with("pub "));
    lines.map(|line| line.split(" = optional").next().unwrap()).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_definition_becomes_a_crate() {
    let output = of_file(GREETINGS);
    assert_eq!(output.diagnostics, "");
    assert_eq!(output.file("definitions/greetings.yaml"), GREETINGS);
    insta::assert_snapshot!(code(&output.files));
}

#[test]
fn patterns_have_the_meaning_of_go() {
    let word = "word: { type: string, pattern: '^(?i)[[:alpha:]]\\d$' }";
    let output = of_file(&with_properties(word));
    assert_eq!(output.diagnostics, "");
    let code = output.file("src/example_com/v1/greeting.rs");
    assert!(code.contains("^(?i)[[:alpha:]][0-9]$"), "{code}");
}

#[test]
fn unknown_fields_and_durations_cause_no_warning() {
    let text = with_properties(
        "keep: { type: object, properties: { a: { type: string } }, x-kubernetes-preserve-unknown-fields: true }
         whole: { type: object, x-kubernetes-preserve-unknown-fields: true }
         timeout: { type: string, format: duration }",
    ) + "            extra: { type: string }\n";
    assert_eq!(of_file(&text).diagnostics, "");
}

#[test]
fn each_group_and_each_served_version_has_a_module() {
    let versions = "  versions:
    - { name: v1beta1, served: true, storage: false, schema: { openAPIV3Schema: { type: object } } }
    - { name: v1alpha1, served: false, storage: false, schema: { openAPIV3Schema: { type: object } } }\n";
    let one = edited("  versions:\n", versions);
    let other = edited("group: example.com", "group: other.com");
    let output = of_folder(&[("a.yaml", one.as_bytes()), ("b.yaml", other.as_bytes())]);
    let kinds: Vec<&str> =
        output.paths().into_iter().filter(|path| path.ends_with("greeting.rs")).collect();
    let expected = ["example_com/v1", "example_com/v1beta1", "other_com/v1"]
        .map(|at| format!("src/{at}/greeting.rs"));
    assert_eq!(kinds, expected);
    assert!(!output.file("src/lib.rs").contains("Greeting"));
}

#[test]
fn names_are_short_and_equal_shapes_are_one_type() {
    insta::assert_snapshot!(declarations(
        "scrapeClasses: { type: array, items: { type: object, properties: { tls: { type: object, properties: { ca: { type: string } } } } } }
         shardStatuses: { type: object, additionalProperties: { type: object, properties: { type: { type: string, enum: [a] } } } }
         remote: { type: object, properties: { tls: { type: object, properties: { key: { type: string } } } } }
         tls: { type: object, properties: { enabled: { type: boolean } } }
         fallback: { type: object, properties: { enabled: { type: boolean } } }"
    ));
}

#[test]
fn types_of_k8s_openapi_are_used_only_where_they_hold_everything() {
    let selector = "type: object, properties: { matchLabels: { type: object, additionalProperties: { type: string } }, \
        matchExpressions: { type: array, items: { type: object, properties: { key: { type: string } } } }";
    let reference = "{ type: object, properties: { name: { type: string } } }";
    insta::assert_snapshot!(declarations(&format!(
        r"selector: {{ {selector} }} }}
         larger: {{ {selector}, matchNames: {{ type: boolean }} }} }}
         open: {{ {selector} }}, x-kubernetes-preserve-unknown-fields: true }}
         secretRef: {reference}
         author: {reference}
         port: {{ x-kubernetes-int-or-string: true }}
         surge: {{ x-kubernetes-int-or-string: true, anyOf: [{{ type: integer }}, {{ type: string }}] }}
         size: {{ x-kubernetes-int-or-string: true, pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$' }}
         since: {{ type: string, format: date-time }}"
    )));
}

#[test]
fn the_checks_know_an_embedded_resource() {
    let template = "template: { type: object, x-kubernetes-embedded-resource: true }";
    let output = of_file(&with_properties(template));
    let code = output.file("src/example_com/v1/greeting.rs");
    assert!(code.contains(r#""x-kubernetes-embedded-resource":true"#), "{code}");
}

#[test]
fn there_is_one_diagnostic_for_each_kind_of_finding() {
    let text = with_properties(
        "a: { type: string, x-kubernetes-validations: [{ rule: self != 'a' }], pattern: '(?!a)' }
         b: { type: string, x-kubernetes-validations: [{ rule: self != 'b' }], format: isbn }
         c: { type: strin, x-kubernetes-validations: [{ rule: self != 'c' }], maxLenght: 3 }
         d: { type: string, pattern: '^(?i)(abort|warn)?$', format: go-version }",
    );
    insta::assert_snapshot!(of_file(&text).diagnostics);
}

#[test]
fn each_type_names_its_place_in_the_schema() {
    let properties = "a/b: { type: object, additionalProperties: { type: array, items: { type: string, enum: [x] } } }";
    let output = of_file(&with_properties(properties));
    let module = output.file("src/example_com/v1/greeting.rs");
    for place in
        ["", "/properties/spec", "/properties/spec/properties/a~1b/additionalProperties/items"]
    {
        assert!(module.contains(&format!(" = {place:?},\n")), "{place}: {module}");
    }
    assert!(output.file("Cargo.toml").contains("schemars = [\"counterpart-kube/schemars\"]"));
}

#[test]
fn an_item_is_named_after_the_singular_of_its_list() {
    let plurals = "hostAliases scrapeClasses shardStatuses policies matches caches prefixes \
                   databases podIDs ingress tls env s";
    let singulars = "HostAlias ScrapeClass ShardStatus Policy Match Cache Prefix Database PodId \
                     Ingress Tls Env S";
    for (plural, singular) in plurals.split(' ').zip(singulars.split(' ')) {
        let item = "{ type: object, properties: { size: { type: integer } } }";
        let found = declarations(&format!("{plural}: {{ type: array, items: {item} }}"));
        assert!(found.contains(&format!("{singular}>")), "{plural}: {found}");
    }
}
