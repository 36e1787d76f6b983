//! The generated checks of the messages in `protos`.

use std::time::SystemTime;

use counterpart_interop_tests::validation::rules::types::rules::{
    self as types, Book, Branch, Choice, Collections, Numbers, Old, Tag, Texts, Tree,
};
use counterpart_interop_tests::validation::rules::validation::Validate;
use insta::assert_snapshot;
use prost_types::{Any, Duration, FieldMask, Timestamp};

/// A line for each violation.
fn check(message: &impl Validate) -> String {
    let violations = message.validate().err();
    let lines = violations
        .iter()
        .flatten()
        .map(|one| format!("{} {}: {}\n", one.field(), one.rule_id(), one.message()));
    lines.collect()
}

fn valid_texts() -> Texts {
    Texts {
        name: "äöü".into(),
        email: "a@example.com".into(),
        digits: "12".into(),
        quoted: Some("\"#, (\n".into()),
        header: Some("a b".into()),
        data: Some(b"ab".into()),
        ..Texts::default()
    }
}

fn tag(name: &str) -> Tag {
    Tag { name: name.into() }
}

#[test]
fn strings_and_bytes() {
    assert_eq!(check(&Texts { letters: Some("ä".repeat(300)), ..valid_texts() }), "");
    assert_snapshot!(check(&Texts::default()), @r"
    name string.min_len: must be at least 2 characters
    email string.email_empty: value is empty, which is not a valid email address
    ");
    let invalid = Texts {
        name: "äöüß".into(),
        email: "a".into(),
        id: Some(String::new()),
        digits: "١٢".into(),
        header: Some("a\n".into()),
        data: Some(b"\xff\"".into()),
        ..valid_texts()
    };
    assert_snapshot!(check(&invalid), @r"
    name string.max_len: must be at most 3 characters
    name string.max_bytes: must be at most 6 bytes
    email string.email: must be a valid email address
    id string.uuid_empty: value is empty, which is not a valid UUID
    digits string.pattern: does not match regex pattern `^\d+\b\B?$`
    header string.well_known_regex.header_name: must be a valid HTTP header name
    data bytes.pattern: must match regex pattern `^a`
    ");
}

#[test]
fn numbers() {
    let accepted = |with: fn(i32) -> Numbers| {
        (0..7).filter(|number| with(*number).validate().is_ok()).collect::<Vec<_>>()
    };
    assert_eq!(
        accepted(|number| Numbers { inside: Some(number), ..Numbers::default() }),
        [1, 2, 3, 4]
    );
    assert_eq!(
        accepted(|number| Numbers { outside: Some(number), ..Numbers::default() }),
        [0, 1, 6]
    );
    assert_eq!(
        accepted(|number| Numbers { color: Some(number - 2), ..Numbers::default() }),
        [1, 3]
    );
    let invalid = Numbers {
        inside: Some(5),
        outside: Some(5),
        least: Some(i64::MIN),
        most: Some(0),
        ratio: Some(f32::NAN),
        color: Some(0),
        wrapped: Some(10),
    };
    assert_snapshot!(check(&invalid), @r"
    inside int32.gte_lt: must be greater than or equal to 1 and less than 5
    outside int32.gt_lte_exclusive: must be greater than 5 or less than or equal to 1
    least int64.gt: must be greater than -9223372036854775808
    most uint64.gte: must be greater than or equal to 18446744073709551615
    ratio float.gte: must be greater than or equal to -inf
    ratio float.finite: must be finite
    color enum.not_in: must not be in list [0]
    wrapped uint32.lte: must be less than or equal to 9
    ");
}

#[test]
fn well_known_types() {
    let mut message = types::WellKnown {
        // Not normalized: 59 s in all.
        timeout: Some(Duration { seconds: 61, nanos: -2_000_000_000 }),
        born: Some(Timestamp { seconds: 86_400, nanos: 0 }),
        seen: Some(SystemTime::now().into()),
        detail: Some(Any { type_url: "example.com/A".into(), value: Vec::new() }),
        mask: Some(FieldMask { paths: vec!["a".into(), "a.b".into()] }),
    };
    assert_eq!(check(&message), "");
    message.born = Some(Timestamp { seconds: i64::MAX, nanos: i32::MAX });
    assert_eq!(check(&message), "born timestamp.lt_now: must be less than now\n");
    let invalid = types::WellKnown {
        timeout: Some(Duration { seconds: 60, nanos: 1 }),
        born: Some(Timestamp { seconds: 86_400, nanos: -1 }),
        seen: Some(Timestamp { seconds: i64::MIN, nanos: i32::MIN }),
        detail: Some(Any::default()),
        mask: Some(FieldMask { paths: vec!["ab".into()] }),
    };
    assert_snapshot!(check(&invalid), @r"
    timeout duration.gt_lte: must be greater than 0.001s and less than or equal to 60s
    born timestamp.gte: must be greater than or equal to 1970-01-02T00:00:00Z
    seen timestamp.within: must be within 86400s of now
    detail any.in: type URL must be in the allow list
    mask field_mask.in: must only contain paths in [a]
    ");
}

#[test]
fn lists_and_maps() {
    let invalid = Collections {
        words: vec!["a".into(), String::new(), "a".into()],
        tags: [("b".into(), tag("")), ("long".into(), tag("x")), ("a".into(), tag(""))].into(),
        colors: [(-1, 7), (2, 1)].into(),
        passwords: [("hunter2".into(), tag(""))].into(),
        list: vec![tag("x"), tag("")],
        unchecked: vec![tag("")],
    };
    assert_snapshot!(check(&invalid), @r#"
    words repeated.max_items: must contain no more than 2 item(s)
    words repeated.unique: repeated value must contain unique items
    words[1] string.min_len: must be at least 1 characters
    tags map.max_pairs: map must be at most 2 entries
    tags["long"] string.max_len: must be at most 3 characters
    tags["a"].name required: value is required
    tags["b"].name required: value is required
    colors[-1] enum.defined_only: value must be one of the defined enum values
    passwords.name required: value is required
    list[1].name required: value is required
    "#);
}

#[test]
fn oneofs() {
    let count = |count| Some(types::choice::Kind::Count(count));
    assert_eq!(check(&Choice { a: String::new(), b: vec![0], kind: count(1) }), "");
    assert_snapshot!(check(&Choice::default()), @r"
     message.oneof: one of a, b must be set
    kind required: exactly one field is required in oneof
    ");
    assert_snapshot!(check(&Choice { a: "a".into(), b: vec![0], kind: count(0) }), @r"
     message.oneof: only one of a, b can be set
    a string.min_len: must be at least 2 characters
    count int32.gt: must be greater than 0
    ");
}

#[test]
fn rules_are_found_through_cycles() {
    let inner = Branch { tag: Some(tag("")), ..Branch::default() };
    let inner =
        Tree { branch: Some(Branch { side: Some(inner.into()), ..Branch::default() }.into()) };
    let branch =
        Branch { next: Some(types::branch::Next::Tree(inner.into())), ..Branch::default() };
    assert_eq!(
        check(&Tree { branch: Some(branch.into()) }),
        "branch.tree.branch.side.tag.name required: value is required\n"
    );
}

#[test]
fn required_fields_of_a_resource() {
    assert_snapshot!(check(&Book::default()), @r"
    source required: exactly one field is required in oneof
    title required: value is required
    year required: value is required
    color required: value is required
    ");
    let source = Some(types::book::Source::Url(String::new()));
    let sequel = Some(Box::default());
    assert_eq!(
        check(&Book {
            title: "a".into(),
            year: Some(0),
            color: 1,
            source,
            sequel,
            ..Book::default()
        }),
        ""
    );
}

#[test]
fn a_partial_update_needs_the_resource_but_not_its_required_fields() {
    let update = |book| types::UpdateBook { book, update_mask: None };
    assert_eq!(check(&update(Some(Book::default()))), "");
    assert_eq!(check(&update(None)), "book required: value is required\n");
    let tagged = Book { tag: Some(tag("")), ..Book::default() };
    assert_eq!(check(&update(Some(tagged))), "book.tag.name required: value is required\n");
}

#[test]
fn proto2() {
    let invalid = Old {
        count: 0,
        name: Some(String::new()),
        inner: types::old::Inner { accepted: Some(false) },
    };
    assert_snapshot!(check(&invalid), @r"
    count int32.gte: must be greater than or equal to 1
    name string.min_len: must be at least 1 characters
    inner.accepted bool.const: must equal true
    ");
}

#[test]
fn names_do_not_clash() {
    assert_snapshot!(check(&types::Validate::default()), @r"
    validate required: value is required
    at required: value is required
    value required: value is required
    ");
}

#[test]
fn valid_messages_cause_no_allocation() {
    let texts = valid_texts();
    let collections = Collections {
        words: vec!["a".into(), "b".into()],
        tags: [("a".into(), tag("x")), ("b".into(), tag("y"))].into(),
        list: vec![tag("x"); 100],
        ..Collections::default()
    };
    let validate = || assert!(texts.validate().is_ok() && collections.validate().is_ok());
    // Compiles the patterns.
    validate();
    assert_eq!(allocation_counter::measure(validate).count_total, 0);
    assert!(allocation_counter::measure(|| drop(tag("").validate())).count_total > 0);
}
