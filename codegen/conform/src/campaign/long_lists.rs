//! Shortens very long lists in responses, because parsed JSON can need 25 times the memory of its
//! text. The run treats such a list like the first page of a paginated one.

use counterpart_values::fault::Rule;
use serde::de::IgnoredAny;
use serde_json::Value;

use crate::id::Key;

/// Maximum number of items that are kept of each array, and of entries of each map.
const MAX_ITEMS: usize = 10_000;

/// An array also ends with the item that brings it to this many nested arrays and objects, which
/// take most of the memory.
const MAX_CONTAINERS: usize = 40_000;

/// However large its items are, an array keeps enough of them to show which properties are keys.
const MIN_ITEMS: usize = 10;

/// An array or object whose end hasn't been read yet.
struct Open {
    is_array: bool,
    /// The number of its own commas.
    commas: usize,
    /// The number of arrays and objects that were kept up to its start.
    earlier_containers: usize,
}

/// Removes the excess items from all arrays and maps. Returns `None` if there are none, or if the
/// text isn't valid JSON.
pub(super) fn shortened(json: &[u8]) -> Option<Vec<u8>> {
    let mut kept = Vec::new();
    let mut open: Vec<Open> = Vec::new();
    let mut containers = 0;
    // The depth of the array or map whose items are being removed.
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
            b'[' | b'{' => {
                containers += usize::from(skipped.is_none());
                open.push(Open {
                    is_array: *byte == b'[',
                    commas: 0,
                    earlier_containers: containers,
                });
            }
            b',' if skipped.is_none() => {
                let Some(list) = open.last_mut() else { continue };
                list.commas += 1;
                let nested = if list.is_array { containers - list.earlier_containers } else { 0 };
                if is_full(list.commas, nested) {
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

/// Whether a list is long enough to be the result of [`shortened`].
pub(super) fn may_be_shortened(items: &[Value]) -> bool {
    is_full(items.len(), items.iter().map(containers).sum())
}

/// Whether the items that were removed from `body` may be what a mismatch says is missing.
pub(super) fn may_explain(mismatch: &Key, body: &Value) -> bool {
    let Key::InvalidBody(_, fault) = mismatch else { return false };
    let is_shortened = match body.pointer(&fault.pointer) {
        Some(Value::Array(items)) => may_be_shortened(items),
        Some(Value::Object(entries)) => is_full(entries.len(), 0),
        _ => false,
    };
    is_shortened && matches!(*fault.rule, Rule::TooFew(..) | Rule::Required(_))
}

fn is_full(items: usize, containers: usize) -> bool {
    items >= MAX_ITEMS || items >= MIN_ITEMS && containers >= MAX_CONTAINERS
}

/// Counts the arrays and objects in a value, including itself.
fn containers(value: &Value) -> usize {
    match value {
        Value::Array(items) => 1 + items.iter().map(containers).sum::<usize>(),
        Value::Object(members) => 1 + members.values().map(containers).sum::<usize>(),
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::{MAX_ITEMS, may_be_shortened, shortened};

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

    fn kept(body: &Value) -> Value {
        serde_json::from_slice(&shortened(body.to_string().as_bytes()).unwrap()).unwrap()
    }

    #[test]
    fn a_list_of_large_items_ends_sooner() {
        let order = |lines| json!({ "lines": vec![json!({}); lines], "id": 1 });
        for (lines, count) in [(998, 40), (9_000, 10)] {
            let orders = vec![order(lines); count + 1];
            assert_eq!(kept(&json!(orders)), json!(orders[..count]));
            assert!(may_be_shortened(&orders[..count]) && !may_be_shortened(&orders[..count - 1]));
        }

        let vectors = json!(vec![vec![0; 1_536]; 100]);
        assert_eq!(shortened(vectors.to_string().as_bytes()), None);
    }

    #[test]
    fn only_an_object_with_very_many_properties_is_shortened() {
        let map = |length| (0..length).map(|at| (format!("{at:05}"), vec![0; 20])).collect();
        assert_eq!(kept(&map(MAX_ITEMS + 1)), map(MAX_ITEMS));
    }
}
