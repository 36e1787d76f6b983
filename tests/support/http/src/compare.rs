//! Compares messages with those of an example.

use counterpart_test_support::examples::Example;
use serde_json::Value;

use crate::HttpMessage;

/// Parts of a response that may differ from the example.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tolerance {
    /// Only cursors, which are encrypted. For responses that were built from the example itself.
    Cursors,
    /// Also `detail`, `violations` and `correlation_id`. For problems that the generated server
    /// reports.
    Texts,
}

/// Header fields that a response may have even if its example does not.
const UNLISTED_FIELDS: [&str; 4] = ["connection", "content-length", "date", "x-request-id"];

/// Compares a response with that of an example.
///
/// # Panics
///
/// If they differ.
pub fn check_response(example: &Example, response: &HttpMessage, tolerance: Tolerance) {
    let name = format!("{}/{}", example.operation, example.case);
    assert_eq!(response.status(), example.status, "{name}: {response:?}");
    for (field, value) in &example.response.headers {
        assert_eq!(response.header(field), Some(&**value), "{name}: {field}");
    }
    let is_expected = |field: &str| {
        UNLISTED_FIELDS.contains(&field)
            || example.response.headers.iter().any(|(own, _)| own.eq_ignore_ascii_case(field))
    };
    for (field, value) in &response.headers {
        assert!(is_expected(field), "{name}: {field}: {value} is not in the example");
    }
    assert!(
        response.header("x-request-id").is_some_and(|id| !id.is_empty()),
        "{name}: no request ID"
    );
    let Some(expected) = &example.response.json else {
        return assert_eq!(response.body, example.response.body, "{name}: the body");
    };
    let mut differences = Vec::new();
    compare(expected, &response.json(), "", tolerance, &mut differences);
    assert!(differences.is_empty(), "{name}: {}", differences.join("; "));
}

/// Compares a request that a client sent with that of an example.
///
/// The caller passes target and body, because the client may spell equal values in another way than
/// the example.
///
/// # Panics
///
/// If they differ.
pub fn check_request(example: &Example, sent: &HttpMessage, target: &str, body: Option<&Value>) {
    let name = format!("{}/{}", example.operation, example.case);
    assert_eq!((sent.method(), sent.target()), (&*example.method, target), "{name}");
    for (field, value) in &example.request.headers {
        assert_eq!(sent.header(field), Some(&**value), "{name}: {field}");
    }
    match body {
        Some(body) => assert_eq!(&sent.json(), body, "{name}: the body"),
        None => assert!(sent.body.is_empty(), "{name}: the example has no body"),
    }
}

fn compare(
    expected: &Value,
    actual: &Value,
    pointer: &str,
    tolerance: Tolerance,
    differences: &mut Vec<String>,
) {
    match (expected, actual) {
        _ if is_tolerated(expected, actual, pointer, tolerance) => {}
        (Value::Object(left), Value::Object(right)) => {
            for name in left.keys().chain(right.keys().filter(|name| !left.contains_key(*name))) {
                let left = left.get(name);
                let right = right.get(name);
                let pointer = format!("{pointer}/{name}");
                match (left, right) {
                    (Some(left), Some(right)) => {
                        compare(left, right, &pointer, tolerance, differences);
                    }
                    _ => differences
                        .push(format!("{pointer} is {right:?}, and {left:?} in the example")),
                }
            }
        }
        (Value::Array(left), Value::Array(right)) if left.len() == right.len() => {
            for (index, (left, right)) in left.iter().zip(right).enumerate() {
                compare(left, right, &format!("{pointer}/{index}"), tolerance, differences);
            }
        }
        _ if expected == actual => {}
        _ => differences.push(format!("{pointer} is {actual}, and {expected} in the example")),
    }
}

/// Whether the value at this pointer may differ, and has the right form.
fn is_tolerated(expected: &Value, actual: &Value, pointer: &str, tolerance: Tolerance) -> bool {
    let is_text = |value: &Value| value.as_str().is_some_and(|text| !text.is_empty());
    match (pointer, tolerance) {
        ("/next_cursor", _) => {
            is_text(expected) && actual.as_str().is_some_and(|text| (1..=512).contains(&text.len()))
        }
        ("/detail" | "/correlation_id", Tolerance::Texts) => is_text(expected) && is_text(actual),
        ("/violations", Tolerance::Texts) => match (expected.as_array(), actual.as_array()) {
            (Some(left), Some(right)) => left.len() == right.len() && right.iter().all(is_text),
            _ => false,
        },
        _ => false,
    }
}
