//! Shortens very long lists in responses, because parsed JSON can need 25 times the memory of its
//! text. The run treats such a list like the first page of a paginated one.

use counterpart_values::fault::{Rule, Unit};
use serde::de::IgnoredAny;

use crate::id::Key;

/// Maximum number of items that are kept of each array.
pub(crate) const MAX_ITEMS: usize = 10_000;

/// Removes the excess items from all arrays. Returns `None` if there are none, or if the text isn't
/// valid JSON.
pub(super) fn shortened(json: &[u8]) -> Option<Vec<u8>> {
    let mut kept = Vec::new();
    // The number of commas in each open array, or `None` for an object.
    let mut open: Vec<Option<usize>> = Vec::new();
    // The depth of the array whose items are being removed.
    let mut skipped = None;
    let mut copied = 0;

    let mut bytes = json.iter().enumerate();
    while let Some((at, byte)) = bytes.next() {
        match byte {
            b'"' => {
                while let Some((_, byte)) = bytes.next().filter(|(_, byte)| **byte != b'"') {
                    if *byte == b'\\' {
                        bytes.next();
                    }
                }
            }
            b'[' => open.push(Some(0)),
            b'{' => open.push(None),
            b',' if skipped.is_none() => {
                let Some(Some(commas)) = open.last_mut() else { continue };
                *commas += 1;
                if *commas == MAX_ITEMS {
                    kept.extend_from_slice(&json[copied..at]);
                    skipped = Some(open.len());
                }
            }
            b']' | b'}' => {
                if skipped.take_if(|depth| *depth == open.len()).is_some() {
                    copied = at;
                }
                open.pop();
            }
            _ => {}
        }
    }

    if kept.is_empty() || serde_json::from_slice::<IgnoredAny>(json).is_err() {
        return None;
    }
    kept.extend_from_slice(&json[copied..]);
    Some(kept)
}

/// Whether the removed items may be what a mismatch says is missing.
pub(super) fn may_explain(mismatch: &Key) -> bool {
    let Key::InvalidBody(_, fault) = mismatch else { return false };
    match *fault.rule {
        Rule::TooFew(Unit::Item, count) => count.found == MAX_ITEMS as u64,
        Rule::TooFew(unit, _) => unit == Unit::MatchingItem,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::{MAX_ITEMS, shortened};

    fn body(length: usize) -> Value {
        let items = vec![json!({ "a": "\\\"],", "b": [1, 2] }); length];
        json!({ "first": items, "nested": [[vec![0; length]], 7], "total": 3 })
    }

    #[test]
    fn only_long_arrays_of_valid_json_are_shortened() {
        assert_eq!(shortened(body(MAX_ITEMS).to_string().as_bytes()), None);

        let long = body(MAX_ITEMS + 2).to_string();
        assert_eq!(shortened(long.as_bytes()), Some(body(MAX_ITEMS).to_string().into_bytes()));
        assert_eq!(shortened(long.replace("0,0]", "0,,]").as_bytes()), None);
    }
}
