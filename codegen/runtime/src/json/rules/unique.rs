//! Detecting duplicate items of arrays.

use crate::json::{Value, error_text};
use std::fmt;
use std::hash::{BuildHasher, Hasher, RandomState};

/// Arrays up to this length are compared item by item, which is cheaper than hashing.
const FEW: usize = 4;

impl Value<'_> {
    /// Whether all items are different. Duplicates are recorded.
    #[inline]
    pub(crate) fn is_unique(self) -> bool {
        self.tape.has_distinct_strings(self.node) || self.has_distinct_items()
    }

    fn has_distinct_items(self) -> bool {
        self.repeats(&Parts { count: 1, part: |item, _| Some(item) }, &error_text::DUPLICATE_ITEM)
    }

    /// Whether no two items have equal values for all these properties. Items without any of them
    /// are not compared.
    pub(crate) fn is_unique_by(self, members: &[&str]) -> bool {
        let part = |item: Self, index: usize| members.get(index).and_then(|name| item.get(name));
        self.repeats(&Parts { count: members.len(), part }, &error_text::duplicate_values(members))
    }

    /// Records the items whose compared parts equal those of an earlier item.
    fn repeats(
        self,
        parts: &Parts<impl Fn(Self, usize) -> Option<Self>>,
        message: &dyn fmt::Display,
    ) -> bool {
        let items = || self.tape.elements(self.node);
        let faults = self.tape.notes.faults();
        let report = |node: u32| self.at(node).tolerates_or_notes(message);
        if items().nth(FEW).is_none() {
            for (count, node) in items().enumerate() {
                let alike = |earlier| parts.are_alike(self.at(earlier), self.at(node));
                if items().take(count).any(alike) && parts.are_any(self.at(node)) {
                    report(node);
                }
            }
            return self.tape.notes.faults() == faults;
        }
        let keys = RandomState::new();
        let count = items().count();
        if parts.count > 1 && self.firsts_differ(parts, count, &keys) {
            return true;
        }
        let mut earlier = Earlier::new(count);
        for node in items() {
            let Some(hash) = parts.hash(self.at(node), parts.count, &keys) else { continue };
            if earlier.meets(hash, node, |earlier| parts.are_alike(self.at(earlier), self.at(node)))
            {
                report(node);
            }
        }
        self.tape.notes.faults() == faults
    }

    /// Whether the first part is different for all items, which is the usual case; `false` if that
    /// is uncertain.
    fn firsts_differ(
        self,
        parts: &Parts<impl Fn(Self, usize) -> Option<Self>>,
        count: usize,
        keys: &RandomState,
    ) -> bool {
        let mut earlier = Earlier::new(count);
        self.tape.elements(self.node).all(|node| {
            let hash = parts.hash(self.at(node), 1, keys);
            hash.is_some_and(|hash| !earlier.meets(hash, node, |_| true))
        })
    }
}

/// The parts of an item that are compared: their number, and a function that finds them.
struct Parts<F> {
    count: usize,
    part: F,
}

impl<'t, F: Fn(Value<'t>, usize) -> Option<Value<'t>>> Parts<F> {
    fn are_any(&self, item: Value<'t>) -> bool {
        (0..self.count).any(|index| (self.part)(item, index).is_some())
    }

    fn are_alike(&self, left: Value<'t>, right: Value<'t>) -> bool {
        (0..self.count).all(|index| match ((self.part)(left, index), (self.part)(right, index)) {
            (Some(left), Some(right)) => left.is_same(right),
            (left, right) => left.is_none() && right.is_none(),
        })
    }

    /// Hashes the first parts of an item; `None` if it has none of them.
    fn hash(&self, item: Value<'t>, count: usize, keys: &RandomState) -> Option<u64> {
        let mut hasher = keys.build_hasher();
        let mut compared = false;
        for part in (0..count).map(|index| (self.part)(item, index)) {
            compared |= part.is_some();
            match part {
                Some(part) => part.hash_into(keys, &mut hasher),
                None => hasher.write_u8(0),
            }
        }
        compared.then(|| hasher.finish())
    }
}

/// A hash table of the distinct items so far.
///
/// The hashes are keyed, so that clients cannot provoke collisions.
struct Earlier {
    /// The upper half of each hash, and the node. At least half of the entries are empty, with
    /// node 0.
    places: Vec<(u32, u32)>,
}

impl Earlier {
    fn new(items: usize) -> Self {
        Self { places: vec![(0, 0); (2 * items).next_power_of_two()] }
    }

    /// Whether an equal item was added before. If not, the item is added.
    #[expect(
        clippy::cast_possible_truncation,
        reason = "the lower half of a hash is one place, the upper half a mark"
    )]
    fn meets(&mut self, hash: u64, item: u32, is_alike: impl Fn(u32) -> bool) -> bool {
        let mark = (hash >> 32) as u32;
        let last = self.places.len() - 1;
        let mut at = hash as usize & last;
        while let Some(place) = self.places.get_mut(at) {
            match *place {
                (_, 0) => {
                    *place = (mark, item);
                    return false;
                }
                (other, earlier) if other == mark && is_alike(earlier) => return true,
                _ => at = (at + 1) & last,
            }
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use crate::json::Value;

    /// The pointers of the duplicates.
    fn repeated(text: &str, rules: fn(Value<'_>) -> Option<()>) -> Vec<String> {
        let Err(crate::json::DecodeError::Invalid(invalid)) =
            crate::json::read(text.as_bytes(), rules)
        else {
            return Vec::new();
        };
        invalid.violations().iter().map(|violation| violation.pointer.clone()).collect()
    }

    /// Checks the result for few and for many items.
    fn check(few: &str, rules: fn(Value<'_>) -> Option<()>, expected: &[&str]) {
        let others =
            (0..20).map(|n| format!(r#"{{"id":"other-{n}"}}"#)).collect::<Vec<_>>().join(",");
        assert_eq!(repeated(&format!("[{few}]"), rules), expected, "{few}");
        assert_eq!(repeated(&format!("[{few},{others}]"), rules), expected, "{few} and others");
    }

    #[test]
    fn few_items_and_many_are_compared_alike() {
        for (few, expected) in [
            (r#"{"id":"a"},{"id":"b"}"#, &[][..]),
            (r#"{"id":"a"},{"id":"b"},{"id":"\u0061"},{"id":"a"}"#, &["/2", "/3"]),
            (r#"{"id":1,"in":null},{"in":null,"id":1.0},{"id":1}"#, &["/1"]),
            (r#"{"id":{"x":1,"y":2}},{"id":{"x":2,"y":1}},{"id":{"y":2,"x":1}}"#, &["/2"]),
            (r#"{"id":"ab"},{"id":"a","in":"b"},{"in":"ab"},{"in":"ab"}"#, &["/3"]),
            (r#"{"else":1},{"else":1},7,7"#, &[]),
        ] {
            check(few, |value| value.is_unique_by(&["id", "in"]).then_some(()), expected);
        }
        for count in [0, 3, 30, 300] {
            let strings: Vec<_> =
                (0..count).map(|n| format!(r#""same-start-{n}-same-end","#)).collect();
            let check = |last: &str| {
                repeated(&format!("[{}{last}]", strings.concat()), |value| {
                    value.is_unique().then_some(())
                })
            };
            assert!(check(r#""a","","ab","ac""#).is_empty());
            assert_eq!(check(r#""a","","a""#), [format!("/{}", count + 2)]);
            assert_eq!(check(r#""\u0061","a""#), [format!("/{}", count + 1)]);
        }
        check(
            r#"[1,"1"],["1",1],[1.0,"1"],null"#,
            |value| value.is_unique().then_some(()),
            &["/2"],
        );
    }
}
