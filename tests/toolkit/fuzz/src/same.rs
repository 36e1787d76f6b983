//! Compares a decoded and encoded body with the original.

use serde_json::Value;

use crate::{Conjunction, Document, Judge, read};

/// Whether the encoded value means the same as the original.
///
/// Decoding drops unknown properties of open objects and trims strings if `x-counterpart` says so.
/// Encoding writes UUIDs in lower case and may spell numbers differently. No other difference is
/// allowed: a property stays if any matching variant of a union declares it.
pub fn is_same(
    document: &Document,
    schemas: &[&Value],
    read: &Value,
    written: &Value,
    judge: &mut Judge,
) -> bool {
    let all = Conjunction::matched(document, schemas, read, judge);
    match (read, written) {
        (Value::Object(read), Value::Object(written)) => {
            let known = all.members();
            let kept = |name: &str| known.is_empty() || known.contains(&name);
            let invented = written.keys().any(|name| !read.contains_key(name));
            let same = read.iter().filter(|(name, _)| kept(name)).all(|(name, value)| {
                written
                    .get(name)
                    .is_some_and(|other| is_same(document, &all.member(name), value, other, judge))
            });
            same && !invented
        }
        (Value::Array(read), Value::Array(written)) => {
            let items = all.items();
            let mut pairs = read.iter().zip(written);
            read.len() == written.len()
                && pairs.all(|(read, written)| is_same(document, &items, read, written, judge))
        }
        (Value::String(read), Value::String(written)) => {
            let trimmed = all.noted("trim") == Some(&Value::Bool(true));
            let read = if trimmed { read.trim() } else { read };
            read == written
                || all.text("format") == Some("uuid") && read.to_ascii_lowercase() == *written
        }
        (Value::Number(read), Value::Number(written)) => {
            read == written
                || read
                    .as_f64()
                    .zip(written.as_f64())
                    .is_some_and(|(read, written)| (read - written).abs() == 0.0)
        }
        (read, written) => read == written,
    }
}

/// Compares two encodings, ignoring the order of properties. After the first round trip drops a
/// property, the value can match another variant of a union, which writes the remaining properties
/// in a different order.
pub(crate) fn differs_at_most_in_order(again: &[u8], written: &[u8]) -> bool {
    again == written
        || again.len() == written.len() && read::<Value>(again) == read::<Value>(written)
}

#[cfg(test)]
mod tests {
    use super::differs_at_most_in_order;

    #[test]
    fn a_second_round_trip_may_only_reorder_properties() {
        let is_allowed =
            |again: &str| differs_at_most_in_order(again.as_bytes(), br#"{"a":[1,2],"b":0.5}"#);
        assert!(is_allowed(r#"{"b":0.5,"a":[1,2]}"#));
        for again in [r#"{"a":[2,1],"b":0.5}"#, r#"{"a":[1,2],"b":0.50}"#, r#"{"a":[1,2]}"#] {
            assert!(!is_allowed(again), "{again}");
        }
    }
}
