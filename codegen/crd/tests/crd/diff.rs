//! Verdicts on changes.

use std::collections::BTreeSet;

use counterpart_crd::{RULES, judge};
use counterpart_diff::verdict::{Change, Report};

use crate::{GREETINGS, edited, of_file, with_properties};

/// Edits of the definition of `Greeting`.
const EDITS: &[(&str, &str)] = &[
    ("A greeting", "A salute"),
    ("kind: Greeting,", "kind: Salute,"),
    ("plural: greetings", "plural: hellos"),
    ("plural: greetings", "plural: greetings, singular: greeting, listKind: GreetingList"),
    ("plural: greetings", "plural: greetings, singular: hello, shortNames: [gr]"),
    ("scope: Namespaced", "scope: Cluster\n  conversion: { strategy: Webhook }"),
    ("name: v1", "name: v2"),
    ("served: true", "served: false"),
    (
        "served: true",
        "served: true\n      deprecated: true\n      selectableFields: [{ jsonPath: .spec.tone }]",
    ),
    ("{ status: {} }", "{ scale: { specReplicasPath: .spec.count } }"),
    ("      storage: true", "      storage: true\n      additionalPrinterColumns: []"),
    ("required: [spec]", "required: [spec, metadata]"),
    (
        "            spec:\n",
        "            kind: { type: string }\n            metadata: { type: object, properties: { name: { type: string, maxLength: 9 } } }\n            spec:\n",
    ),
    ("required: [text]", "required: [text, tone, recipients]"),
    ("required: [text]", "required: []"),
    ("text: {", "words: {"),
    ("map-keys: [name]", "map-keys: [name, host]"),
    ("deliveries: {", "count: {"),
    ("minimum: 0", "minimum: 1"),
    ("minimum: 0", "minimum: -1"),
    ("type: integer, format: int64", "type: number"),
    ("format: int64", "format: int32"),
    (
        "deliveries: { type: integer, format: int64, minimum: 0 }",
        "deliveries: { type: integer, format: int64, minimum: 0 }\n              required: [deliveries]",
    ),
];

/// Pairs of schemas of a property. Each is compared in both directions.
const SCHEMAS: &[(&str, &str)] = &[
    ("type: string", "type: boolean"),
    ("type: integer", "type: number"),
    (
        "type: string",
        "x-kubernetes-int-or-string: true, anyOf: [{ type: integer }, { type: string }]",
    ),
    ("type: string, maxLength: 3", "x-kubernetes-preserve-unknown-fields: true"),
    ("type: string", "type: string, nullable: true"),
    ("type: string", "type: string, enum: [a]"),
    ("type: string, enum: [a]", "type: string, enum: [b, a]"),
    ("type: string, maxLength: 9", "type: string, maxLength: 3"),
    ("type: string", "type: string, minLength: 0"),
    ("type: number, minimum: 1", "type: number, minimum: 1.0, exclusiveMinimum: true"),
    ("type: integer, maximum: 9223372036854775807", "type: integer, maximum: 9223372036854775806"),
    ("type: integer, multipleOf: 2", "type: integer, multipleOf: 4"),
    ("type: string", "type: string, pattern: ^a"),
    ("type: string, pattern: ^a", "type: string, pattern: ^b"),
    ("type: string", "type: string, format: duration"),
    ("type: string", "type: string, format: color"),
    ("type: string", "type: string, default: a"),
    ("type: string, default: a", "type: string, default: b"),
    ("type: string", "type: string, x-kubernetes-validations: [{ rule: self == oldSelf }]"),
    (
        "type: string, x-kubernetes-validations: [{ rule: 'true', message: a }]",
        "type: string, x-kubernetes-validations: [{ rule: 'true', optionalOldSelf: true }]",
    ),
    (
        "type: array, items: { type: string }",
        "type: array, items: { type: string, maxLength: 3 }, x-kubernetes-list-type: set",
    ),
    (
        "type: array, items: { type: string }",
        "type: array, items: { type: string }, x-kubernetes-list-type: atomic",
    ),
    ("type: object", "type: object, x-kubernetes-map-type: atomic"),
    ("type: object", "type: object, x-kubernetes-preserve-unknown-fields: true"),
    ("type: object", "type: object, additionalProperties: { type: string }"),
    (
        "type: object, additionalProperties: { type: string }",
        "type: object, x-kubernetes-preserve-unknown-fields: true",
    ),
    ("type: object", "type: object, x-kubernetes-embedded-resource: true"),
    ("type: object", "type: object, properties: { a: { type: string } }, required: [a]"),
    (
        "type: object",
        "type: object, properties: { a: { type: string, default: x } }, required: [a]",
    ),
    (
        "type: object, x-kubernetes-preserve-unknown-fields: true",
        "type: object, x-kubernetes-preserve-unknown-fields: true, properties: { a: { type: string } }",
    ),
    (
        "type: object, properties: { a: { type: string } }, not: { required: [a] }",
        "type: object, properties: { a: { type: string, default: x } }, not: { required: [a] }",
    ),
    (
        "type: string, anyOf: [{ pattern: a }]",
        "type: string, anyOf: [{ pattern: b }, { pattern: a }]",
    ),
    (
        "type: string, allOf: [{ pattern: a }]",
        "type: string, allOf: [{ pattern: b }, { pattern: a }]",
    ),
    (
        "type: string, oneOf: [{ pattern: a }]",
        "type: string, oneOf: [{ pattern: b }, { pattern: a }]",
    ),
    (
        "type: string, oneOf: [{ pattern: a }]",
        "type: string, oneOf: [{ pattern: a }, { pattern: a }]",
    ),
    (
        "type: object, properties: { a: { type: string } }, oneOf: [{ not: { anyOf: [{ required: [a] }] } }, { required: [a] }]",
        "type: object, properties: { a: { type: string }, b: { type: string } }, \
         oneOf: [{ not: { anyOf: [{ required: [a] }, { required: [b] }] } }, { required: [b] }, { required: [a] }]",
    ),
];

fn compare(old: &str, new: &str) -> Report {
    let [old, new] = [old, new].map(|text| of_file(text).model.unwrap());
    assert_eq!(judge(&new, &new).changes, []);
    judge(&old, &new)
}

fn lines(report: &Report) -> String {
    let line = |change: &Change| {
        let breaks: Vec<&str> = change.breaks.names().collect();
        format!(
            "  {} [{}] {}: {}\n",
            change.rule.id,
            breaks.join(", "),
            change.step,
            change.sentence
        )
    };
    report.changes.iter().map(line).collect()
}

fn with_second_version(flags: &str, first: (&str, &str)) -> String {
    let schema = "schema: { openAPIV3Schema: { type: object } }";
    format!("{}    - {{ name: v2, {flags}, {schema} }}\n", edited(first.0, first.1))
}

#[test]
fn each_rule_has_a_case() {
    let mut unused: BTreeSet<&str> = RULES.iter().map(|rule| rule.id).collect();
    assert_eq!(unused.len(), RULES.len());
    let mut ids = String::new();
    let mut case = |title: String, old: &str, new: &str| {
        let report = compare(old, new);
        unused.retain(|id| report.changes.iter().all(|change| change.rule.id != *id));
        ids.extend(report.changes.iter().map(|one| format!("{} {}\n", one.id(), one.place)));
        format!("{title}\n{}\n", lines(&report))
    };

    let mut kinds: String = EDITS
        .iter()
        .map(|(from, to)| case(format!("{from:?} -> {to:?}"), GREETINGS, &edited(from, to)))
        .collect();
    let stored =
        with_second_version("served: true, storage: true", ("storage: true", "storage: false"));
    let webhook = stored.replace("  scope:", "  conversion: { strategy: Webhook }\n  scope:");
    let unserved = with_second_version("served: false, storage: false", ("v1", "v1"));
    kinds += &case("a new version of storage".into(), GREETINGS, &stored);
    kinds += &case("no webhook for two versions".into(), &webhook, &stored);
    kinds += &case("an unserved version is removed".into(), &unserved, GREETINGS);
    kinds += &case("a new subresource".into(), &edited("{ status: {} }", "{}"), GREETINGS);
    insta::assert_snapshot!("kinds", kinds);

    let pairs = SCHEMAS.iter().flat_map(|(one, other)| [[one, other], [other, one]]);
    let schemas = pairs.map(|pair| {
        let [old, new] = pair.map(|schema| with_properties(&format!("p: {{ {schema} }}")));
        case(format!("{} -> {}", pair[0], pair[1]), &old, &new)
    });
    insta::assert_snapshot!("schemas", schemas.collect::<String>());
    assert_eq!(unused, BTreeSet::new());
    assert!(ids == include_str!("diff_ids.txt"), "users store IDs, so only add lines:\n{ids}");
}

#[test]
fn callers_read_the_status() {
    let with = |schema: &str| edited("type: integer, format: int64, minimum: 0", schema);
    let breaks_callers =
        |old: &str, new: &str| compare(&with(old), &with(new)).changes[0].breaks.hurts_callers();
    assert!(breaks_callers("type: string, enum: [a]", "type: string, enum: [a, b]"));
    assert!(!breaks_callers("type: string, enum: [a, b]", "type: string, enum: [a]"));
    assert!(breaks_callers("type: integer, format: int32", "type: integer, format: int64"));
    assert!(!breaks_callers("type: string, maxLength: 3", "type: string, maxLength: 9"));
}

#[test]
fn a_required_status_breaks_callers() {
    let report = compare(GREETINGS, &edited("required: [spec]", "required: [spec, status]"));
    assert!(report.changes[0].breaks.hurts_callers());
}

#[test]
fn a_property_that_is_removed_from_an_open_object_loses_its_default() {
    let with = |properties: &str| {
        let open = "type: object, x-kubernetes-preserve-unknown-fields: true";
        with_properties(&format!("p: {{ {open}, properties: {{ {properties} }} }}"))
    };
    let breaks_callers = |old: &str| {
        compare(&with(old), &with("")).changes.iter().any(|change| change.breaks.hurts_callers())
    };
    assert!(breaks_callers("a: { type: string, default: x }"));
    assert!(!breaks_callers("a: { type: string }"));
}

#[test]
fn constraints_that_accept_all_values_of_the_old_enum_break_no_caller() {
    let with = |keywords: &str| with_properties(&format!("p: {{ type: string, {keywords} }}"));
    let breaks_callers = |keywords: &str| {
        compare(&with("enum: [ab, abc]"), &with(keywords))
            .changes
            .iter()
            .any(|change| change.breaks.hurts_callers())
    };
    assert!(!breaks_callers("minLength: 2, maxLength: 3, pattern: ^ab"));
    assert!(["minLength: 3", "maxLength: 2", "pattern: c$"].into_iter().all(breaks_callers));
}

#[test]
fn schemas_that_are_too_deep_are_listed_as_not_compared() {
    let deep = |ty: &str| {
        let schema = (0..33).fold(format!("{{ type: {ty} }}"), |inner, _| {
            format!("{{ type: array, items: {inner} }}")
        });
        with_properties(&format!("p: {schema}"))
    };
    let report = compare(&deep("string"), &deep("integer"));
    assert_eq!((report.changes.len(), report.not_compared.len()), (0, 1));
}

#[test]
fn the_place_of_a_notation_change_has_no_display_labels() {
    let [old, new] = ["{ minLength: 1 }", "{ minLength: 1 }, { minLength: 1 }"]
        .map(|schemas| with_properties(&format!("p: {{ type: string, anyOf: [{schemas}] }}")));
    let change = compare(&old, &new).changes.remove(0);
    assert!(change.place.ends_with("condition `anyOf`: changed"), "{change:?}");
    assert!(change.sentence.ends_with("condition `anyOf` changed"), "{change:?}");
}
