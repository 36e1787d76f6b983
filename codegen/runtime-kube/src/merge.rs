//! Applies the changes of a program to a value that it has understood only in part.

use serde_json::{Map, Value};

/// Properties that identify the items of Kubernetes' own lists.
const KEYS: [&str; 5] = ["mountPath", "name", "type", "key", "topologyKey"];

/// Returns `original` with the differences between `understood`, which the program made of it, and
/// `now`.
pub(crate) fn merge(original: &Value, understood: &Value, now: Value) -> Value {
    match (original, understood, now) {
        (_, _, now) if now == *understood => original.clone(),
        (Value::Object(original), Value::Object(understood), Value::Object(now)) => {
            objects(original, understood, now)
        }
        (Value::Array(original), Value::Array(understood), Value::Array(now)) => {
            lists(original, understood, now)
        }
        (_, _, now) => now,
    }
}

fn objects(
    original: &Map<String, Value>,
    understood: &Map<String, Value>,
    now: Map<String, Value>,
) -> Value {
    let mut merged = original.clone();
    merged.retain(|name, _| !understood.contains_key(name));
    for (name, value) in now {
        let value = match (original.get(&name), understood.get(&name)) {
            (Some(original), Some(understood)) => merge(original, understood, value),
            // The type has made it up.
            (None, Some(understood)) if *understood == value => continue,
            _ => value,
        };
        merged.insert(name, value);
    }
    Value::Object(merged)
}

fn lists(original: &[Value], understood: &[Value], now: Vec<Value>) -> Value {
    let sources = sources(understood, &now);
    let merged = now.into_iter().zip(sources).map(|(item, source)| {
        match source.and_then(|index| original.get(index).zip(understood.get(index))) {
            Some((original, understood)) => merge(original, understood, item),
            None => item,
        }
    });
    merged.collect()
}

/// An item of a list, with its index.
type Item<'v> = (usize, &'v Value);

/// For each item, the index of the earlier one that it comes from: an equal one, or else one with
/// the same key, or else the one in its place if no item was added or removed, and it was not
/// replaced.
fn sources(earlier: &[Value], now: &[Value]) -> Vec<Option<usize>> {
    let mut sources = vec![None; now.len()];
    let mut free: Vec<Item<'_>> = earlier.iter().enumerate().collect();
    let mut pair = |belong_together: &dyn Fn(Item<'_>, Item<'_>) -> bool| {
        for (item, source) in
            now.iter().enumerate().zip(&mut sources).filter(|(_, source)| source.is_none())
        {
            *source =
                free.iter().position(|old| belong_together(*old, item)).map(|at| free.remove(at).0);
        }
    };
    pair(&|(_, old), (_, new)| old == new);
    pair(&|(_, old), (_, new)| key(old).is_some() && key(old) == key(new));
    pair(&|(was_at, old), (is_at, new)| {
        was_at == is_at && earlier.len() == now.len() && !is_replaced(old, new)
    });
    sources
}

/// An item with another key is a new one, and not a renamed one, if it has kept none of its other
/// properties.
fn is_replaced(old: &Value, new: &Value) -> bool {
    let properties =
        old.as_object().filter(|properties| key(old).is_some() && properties.len() > 1);
    properties.is_some_and(|properties| {
        properties.iter().all(|(name, value)| new.get(name) != Some(value))
    })
}

fn key(item: &Value) -> Option<&Value> {
    KEYS.iter().find_map(|name| item.get(name))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::merge;

    #[test]
    fn unknown_properties_stay_and_invented_ones_stay_away() {
        let original = json!({ "a": 1, "gone": 2, "inner": { "b": 1, "unknown": true } });
        let understood = json!({ "a": 1, "gone": 2, "name": "", "inner": { "b": 1 } });
        let now = json!({ "a": 1, "name": "", "inner": { "b": 2 }, "new": 3 });
        assert_eq!(
            merge(&original, &understood, now),
            json!({ "a": 1, "inner": { "b": 2, "unknown": true }, "new": 3 })
        );
    }

    #[test]
    fn a_renamed_item_keeps_its_unknown_properties_and_a_replaced_one_does_not() {
        let original = json!([{ "name": "a", "image": "i", "x": 1 }]);
        let understood = json!([{ "name": "a", "image": "i" }]);
        assert_eq!(
            merge(&original, &understood, json!([{ "name": "b", "image": "i" }]))[0]["x"],
            1
        );
        assert_eq!(
            merge(&original, &understood, json!([{ "name": "b" }])),
            json!([{ "name": "b" }])
        );
    }

    #[test]
    fn unknown_properties_move_with_their_items() {
        let original =
            json!([{ "name": "a", "x": 1 }, { "name": "b", "x": 2 }, { "n": 1, "x": 3 }]);
        let understood = json!([{ "name": "a" }, { "name": "b" }, { "n": 1 }]);
        let shorter = json!([{ "n": 1 }, { "name": "b", "n": 5 }]);
        assert_eq!(
            merge(&original, &understood, shorter),
            json!([{ "n": 1, "x": 3 }, { "name": "b", "n": 5, "x": 2 }])
        );
        let edited = json!([{ "name": "a" }, { "name": "b" }, { "n": 2 }]);
        assert_eq!(merge(&original, &understood, edited)[2], json!({ "n": 2, "x": 3 }));
        assert_eq!(
            merge(&original, &understood, json!([{ "name": "c" }])),
            json!([{ "name": "c" }])
        );
    }
}
