//! Ids, places, positions and the data for examples.

use counterpart_diff::verdict::{Report, Segment, Side, Start, Step};
use counterpart_model::Place;

use super::cases::{with_operation, with_root, with_schema};
use super::{Loaded, compare};

/// Operations that each have a query parameter `q` with one of these limits.
fn with_limits(limits: &[u32]) -> String {
    let path = |(at, limit): (usize, &u32)| {
        let parameter =
            format!("{{ name: q, in: query, schema: {{ type: string, maxLength: {limit} }} }}");
        format!("/p{at}: {{ get: {{ parameters: [{parameter}], responses: {{ DONE }} }} }}")
    };
    with_root(&format!(
        "paths: {{ {} }}",
        limits.iter().enumerate().map(path).collect::<Vec<_>>().join(",\n")
    ))
}

fn ids(report: &Report) -> Vec<String> {
    report.changes.iter().map(counterpart_diff::verdict::Change::id).collect()
}

#[test]
fn an_id_depends_on_its_own_change_only() {
    let since_nine = |limits: &[u32]| ids(&compare(&with_limits(&[9, 9]), &with_limits(limits)));
    let first = since_nine(&[3, 9]);
    let second = since_nine(&[9, 3]);
    assert_ne!(first, second);
    assert_ne!(first, since_nine(&[2, 9]));
    assert_eq!(since_nine(&[3, 3]), [first, second].concat());
}

#[test]
fn a_shorter_limit_of_a_request_needs_a_major_step_and_a_longer_one_a_minor_step() {
    let step = |limit| compare(&with_limits(&[9]), &with_limits(&[limit])).step();
    assert_eq!([3, 9, 30].map(step), [Some(Step::Major), None, Some(Step::Minor)]);
}

#[test]
fn a_change_has_a_place_and_a_position() {
    let document = |properties: &str| {
        with_schema(&format!("{{ type: object, properties: {{\n{properties} }} }}"))
    };
    let old = Loaded::new(&document("gone: {},\nkept: { type: string }"));
    let new = Loaded::new(&document("\n\nkept: { type: boolean }"));
    let report = new.changes_since(&old);
    let found = report.changes.iter().filter(|change| change.rule.id.starts_with("request-")).map(
        |change| {
            let position = change.position.expect("a position");
            let sources = if position.side == Side::Old { &old.sources } else { &new.sources };
            (
                change.place.as_str(),
                position.side,
                sources.get(position.span.source).position(position.span.start).line,
            )
        },
    );
    let expected =
        [("property Thing.x.gone", Side::Old, 3), ("property Thing.x.kept", Side::New, 5)];
    assert_eq!(found.collect::<Vec<_>>(), expected);
}

#[test]
fn a_narrower_request_has_the_path_to_its_schema() {
    let narrowing = |old: &str, new: &str| {
        let mut changes = compare(old, new).changes.into_iter();
        changes.find_map(|change| change.narrowing).expect("a request became narrower")
    };
    let of_parameter = narrowing(&with_limits(&[9, 9]), &with_limits(&[9, 3]));
    assert_eq!(of_parameter.start, Start::Parameter(Place::Query, "q".to_owned()));
    assert_eq!((of_parameter.operations, of_parameter.keyword), (vec![[1, 1]], "maxLength"));

    let body = |values: &str| {
        let schema = format!(
            "{{ type: object, properties: {{ a: {{ type: array, items: {{ enum: [{values}] }} }} \
             }} }}"
        );
        with_operation(&format!("requestBody: {{ json({schema}) }}, responses: {{ DONE }}"))
    };
    let of_body = narrowing(&body("l, m, n"), &body("m, n"));
    assert_eq!(of_body.start, Start::Body("application/json".to_owned()));
    assert_eq!(of_body.path, [Segment::Property("a".to_owned()), Segment::Items]);
    assert_eq!(of_body.value.as_deref(), Some("\"l\""));

    let of_component =
        narrowing(&with_schema("{ type: number }"), &with_schema("{ type: integer }"));
    assert!(matches!(of_component.start, Start::Definition(_)));
    assert_eq!(of_component.path, [Segment::Property("x".to_owned())]);
}

/// The third of three identical changes is identified by its position in the report. Sorting by
/// label would move the body limit after it.
#[test]
fn labels_do_not_affect_ids_that_depend_on_order() {
    let [old, new] = [(2048, 9), (1024, 3)].map(|(bytes, length)| {
        let variants = ["a", "b", "c"].map(|name| {
            format!(
                "{{ type: object, required: [{name}], \
                 properties: {{ {name}: {{}}, x: {{ type: string, maxLength: {length} }} }} }}"
            )
        });
        with_operation(&format!(
            "parameters: [{{ name: q, in: query, json({{ anyOf: [{}] }}) }}], \
             requestBody: {{ json({{}}) }}, responses: {{ DONE }}, \
             x-counterpart: {{ body-limit: {bytes} }}",
            variants.join(", ")
        ))
    });

    let report = compare(&old, &new);
    assert!(report.changes[0].sentence.starts_with("request body size limit"));
    assert_eq!(ids(&report)[3], "request-max-length-decreased:e6ba9dbbec31");
}
