//! Documents whose schemas have very many paths or pairs. A comparison that follows each of them
//! would not end.

use counterpart_diff::verdict::Report;

use super::cases::with_root;
use super::compare;

/// A document whose request body is the schema `{prefix}0`. `properties` gives those of each
/// schema.
fn document(prefix: &str, count: usize, properties: impl Fn(usize) -> String) -> String {
    let schema = |at: usize| {
        format!("{prefix}{at}: {{ type: object, properties: {{ {} }} }}", properties(at))
    };
    let schemas: Vec<String> = (0..count).map(schema).collect();
    let paths = format!(
        "paths: {{ /a: {{ put: {{ requestBody: {{ json(ref({prefix}0)) }}, responses: {{ DONE }} \
         }} }} }}"
    );
    with_root(&format!("{paths}, components: {{ schemas: {{ ALL }} }}"))
        .replace("ALL", &schemas.join(",\n"))
}

fn reference(prefix: &str, at: usize) -> String {
    format!("{{ $ref: '#/components/schemas/{prefix}{at}' }}")
}

fn rules(report: &Report) -> Vec<&'static str> {
    report.changes.iter().map(|change| change.rule.id).collect()
}

#[test]
fn a_change_at_the_end_of_a_long_chain_with_many_paths_is_one_change() {
    const LAST: usize = 1_500;
    let version = |limit: u32| {
        document("S", LAST + 1, |at| match at {
            LAST => format!("end: {{ type: string, maxLength: {limit} }}"),
            _ => format!("left: {0}, right: {0}", reference("S", at + 1)),
        })
    };
    assert_eq!(rules(&compare(&version(9), &version(3))), ["request-max-length-decreased"]);
}

#[test]
fn cycles_with_too_many_pairs_count_as_breaking() {
    let cycle = |prefix: &'static str, length: usize| {
        document(prefix, length, |at| {
            let mark = if at == 0 { ", mark: { type: string }" } else { "" };
            format!("next: {}{mark}", reference(prefix, (at + 1) % length))
        })
    };
    let report = compare(&cycle("A", 107), &cycle("B", 113));
    assert!(rules(&report).contains(&"unsupported-part-changed"));
    assert!(!report.not_compared.is_empty());
}

#[test]
fn patterns_with_too_many_states_count_as_changed() {
    let version = |length: u32| {
        super::cases::with_schema(&format!("{{ type: string, pattern: 'a[ab]{{{length}}}$' }}"))
    };
    assert_eq!(
        rules(&compare(&version(30), &version(31))),
        ["request-pattern-changed", "response-pattern-changed"]
    );
}

#[test]
fn changes_in_a_cycle_are_in_depth_first_order_and_reach_every_operation() {
    const COUNT: usize = 70;
    let version = |limit: u32| {
        let properties = |at: usize| {
            let next = reference("S", (at + COUNT - 1) % COUNT);
            format!("id: {{ type: string, maxLength: {limit} }}, next: {next}")
        };
        let second = format!(
            "/b: {{ put: {{ requestBody: {{ content: {{ application/json: {{ schema: {} }} }} }}, \
             responses: {{ '204': {{ description: '' }} }} }} }}",
            reference("S", 7)
        );
        let end = "}, components:";
        document("S", COUNT, properties).replace(end, &format!(", {second} {end}"))
    };

    let report = compare(&version(9), &version(3));
    let found = report.changes.iter().map(|change| (change.place.clone(), change.operations.len()));
    let expected = (0..COUNT).map(|at| (format!("property S{}.id", (COUNT - at) % COUNT), 2));
    assert_eq!(found.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
}
