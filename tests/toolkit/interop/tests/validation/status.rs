//! Violations as text and as a status.

use counterpart_interop_tests::validation::rules::types::rules::{Branch, Collections, Tag};
use counterpart_interop_tests::validation::rules::validation::Validate;
use prost::Message;
use tonic::{Code, Status};
use tonic_types::StatusExt;

fn with_keys(keys: impl IntoIterator<Item = String>) -> Collections {
    Collections {
        tags: keys.into_iter().map(|key| (key, Tag { name: "x".into() })).collect(),
        ..Collections::default()
    }
}

/// The size that HTTP/2 compares with a peer's limit.
fn header_size(status: Status) -> usize {
    status
        .into_http::<()>()
        .headers()
        .iter()
        .map(|(name, value)| name.as_str().len() + value.len() + 32)
        .sum()
}

#[test]
fn one_status_has_all_violations_and_its_text_has_no_keys() {
    let violations = Collections { list: vec![Tag::default()], ..with_keys(["long".to_owned()]) }
        .validate()
        .unwrap_err();
    let text = "tags[...] (key): must be at most 3 characters; list[0].name: value is required";
    assert_eq!(violations.to_string(), text);
    assert!(!format!("{violations:?}").contains("long"));

    let status = violations.into_status();
    assert_eq!(
        (status.code(), status.message()),
        (Code::InvalidArgument, &*format!("invalid request: {text}"))
    );
    let fields = status.get_details_bad_request().unwrap().field_violations;
    let fields: Vec<_> = fields.iter().map(|one| [&one.field, &one.description]).collect();
    assert_eq!(
        fields,
        [["tags[\"long\"]", "must be at most 3 characters"], ["list[0].name", "value is required"]]
    );
}

#[test]
fn the_second_detail_is_that_of_protovalidate() {
    let status = Tag::default().validate().unwrap_err().into_status();
    let details = tonic_types::Status::decode(status.details()).unwrap().details;
    assert_eq!(details[1].type_url, "type.googleapis.com/buf.validate.Violations");
    let expected: [&[u8]; 5] = [
        b"\x0a\x3d",
        b"\x12\x08required",
        b"\x1a\x11value is required",
        // field: number 1, of the type string
        b"\x2a\x0c\x0a\x0a\x08\x01\x12\x04name\x18\x09",
        // rule: number 25, of the type bool
        b"\x32\x10\x0a\x0e\x08\x19\x12\x08required\x18\x08",
    ];
    assert_eq!(details[1].value, expected.concat());
}

#[test]
fn further_violations_are_counted() {
    let violations = Collections { list: vec![Tag::default(); 1000], ..Collections::default() }
        .validate()
        .unwrap_err();
    assert_eq!((violations.iter().len(), violations.omitted()), (100, 900));
    assert!(violations.to_string().ends_with("list[99].name: value is required; and 900 more"));

    let status = violations.into_status();
    let in_text = status.message().matches("value is required").count();
    let in_details = status.get_details_bad_request().unwrap().field_violations.len();
    assert!(in_text >= 10 && in_details >= 9, "{in_text}, {in_details}");
    let counts =
        format!("; and {} more ({} omitted from the details)", 1000 - in_text, 1000 - in_details);
    assert!(status.message().ends_with(&counts), "{}", status.message());
}

#[test]
fn a_status_fits_into_the_headers_that_nginx_accepts() {
    let long_keys =
        with_keys((0..200).map(|number| format!("{number}{}", "\u{1}ä".repeat(10_000))));
    let leaf = Branch { tag: Some(Tag::default()), ..Branch::default() };
    let deep =
        (0..400).fold(leaf, |inner, _| Branch { side: Some(inner.into()), ..Branch::default() });
    let many = Collections { list: vec![Tag::default(); 1000], ..Collections::default() };
    for result in [long_keys.validate(), deep.validate(), many.validate()] {
        let size = header_size(result.unwrap_err().into_status());
        assert!(size < 3700, "{size}");
    }
}
