//! Searching the keys of an object, or the strings in an array: a filter for few, and a hash table
//! for many.

use super::{Node, Tape};
use std::hash::{BuildHasher, RandomState};

/// Up to this number of strings, comparing them is cheaper than a table. A comparison of lengths
/// takes about 13 instructions, and an entry of a table about 80.
pub(crate) const FEW: u32 = 24;
/// Tables with more strings always use the keyed hash. This bounds the length of a search for an
/// absent name.
const MANY: u32 = 256;

/// A key or an item, and its index among the others.
#[derive(Clone, Copy)]
pub(crate) struct Child {
    pub(crate) node: u32,
    pub(crate) position: u32,
}

/// A Bloom filter of one word, over the length and the first byte of names.
#[derive(Clone, Copy)]
pub(crate) struct NameFilter(u64);

impl NameFilter {
    pub(crate) const ALL: Self = Self(u64::MAX);
    pub(crate) const NONE: Self = Self(0);

    #[inline]
    fn bit(len: usize, first: u8) -> u64 {
        1 << (len.wrapping_add(8 * usize::from(first)) % 64)
    }

    #[inline]
    pub(crate) fn may_contain(self, name: &str) -> bool {
        // In the text, an empty name starts with its closing quote.
        self.0 & Self::bit(name.len(), name.bytes().next().unwrap_or(b'"')) != 0
    }
}

impl Tape<'_> {
    /// The number of the keys from `key` to the node `end`, and a filter of their names.
    #[inline]
    pub(crate) fn survey(&self, key: u32, end: u32) -> (u32, NameFilter) {
        let keys = self.key_nodes(key, end);
        keys.fold((0, NameFilter::NONE), |(count, filter), (_, key)| {
            (count + 1, NameFilter(filter.0 | self.bits(key)))
        })
    }

    /// The bit of a string in a filter; all bits if it has escapes.
    #[inline]
    fn bits(&self, string: Node) -> u64 {
        match self.text.as_bytes().get(string.at as usize + 1..=string.end as usize) {
            Some(rest @ [first, ..]) => NameFilter::bit(rest.len() - 1, *first),
            _ => u64::MAX,
        }
    }

    pub(crate) fn has_duplicate_keys(&self, object: u32) -> bool {
        self.has_duplicates(|| self.keys(object))
    }

    /// Whether an array consists of strings without escapes that are all different. For two short
    /// ones, this takes 78 instructions, and the general comparison 292.
    pub(crate) fn has_distinct_strings(&self, array: u32) -> bool {
        let Some(descendants) = self.nodes.get(array as usize + 1..self.end(array) as usize) else {
            return false;
        };
        let bytes = self.text.as_bytes();
        let mut seen = 0;
        let mut collisions = 0;
        for Node { at, end } in descendants {
            // Strings with escapes are left to the general comparison.
            let Some(item @ [b'"', first, ..]) = bytes.get(*at as usize..*end as usize + 1) else {
                return false;
            };
            let bit = NameFilter::bit(item.len(), *first);
            (collisions, seen) = (collisions | seen & bit, seen | bit);
        }
        collisions == 0 || !self.has_duplicates(|| self.elements(array))
    }

    #[inline(never)]
    fn has_duplicates<I: Iterator<Item = u32>>(&self, strings: impl Fn() -> I) -> bool {
        let mut seen = 0;
        for (position, string) in strings().enumerate() {
            if position == FEW as usize {
                return Index::new(self, strings).has_duplicates;
            }
            let bits = self.bits(self.node(string));
            if seen & bits != 0 {
                // Only escapes set all bits, and each comparison would resolve them again.
                if seen | bits == u64::MAX {
                    return Index::new(self, strings).has_duplicates;
                }
                if strings().take(position).any(|earlier| self.same_key(earlier, string)) {
                    return true;
                }
            }
            seen |= bits;
        }
        false
    }
}

/// A hash table of strings on a tape.
///
/// It hashes only the length and both ends of a string. Clients can provoke collisions of that
/// hash, so the table changes to a keyed one when there are too many.
pub(crate) struct Index {
    /// The length is a power of two. At least half of the slots are empty, with node 0.
    slots: Vec<Child>,
    keyed: Option<RandomState>,
    pub(crate) has_duplicates: bool,
}

impl Index {
    pub(crate) fn new<I: Iterator<Item = u32>>(tape: &Tape<'_>, strings: impl Fn() -> I) -> Self {
        let count = strings().count();
        let slots = vec![Child { node: 0, position: 0 }; (2 * count).next_power_of_two()];
        let mut index = Self { slots, keyed: None, has_duplicates: false };
        if count > MANY as usize || index.fill(tape, strings(), 3 * count).is_none() {
            index.slots.fill(Child { node: 0, position: 0 });
            index.keyed = Some(RandomState::new());
            index.fill(tape, strings(), usize::MAX);
        }
        index
    }

    /// The first string that equals `name`.
    pub(crate) fn get(&self, tape: &Tape<'_>, name: &str) -> Option<Child> {
        let mut at = self.hash(name.as_bytes());
        loop {
            let child =
                *self.slots.get(at & (self.slots.len() - 1)).filter(|child| child.node != 0)?;
            if tape.key_is(child.node, name) {
                return Some(child);
            }
            at = at.wrapping_add(1);
        }
    }

    /// Returns `None` if the table needs the keyed hash: after too many collisions, or for a string
    /// with escapes, which each collision would resolve again.
    fn fill(
        &mut self,
        tape: &Tape<'_>,
        strings: impl Iterator<Item = u32>,
        mut collisions_left: usize,
    ) -> Option<()> {
        let last = self.slots.len() - 1;
        for (position, node) in (0..).zip(strings) {
            let mut at = match tape.plain_bytes(tape.node(node)) {
                Some(name) => self.hash(name),
                None => keyed_hash(self.keyed.as_ref()?, tape.str(node).as_bytes()),
            };
            while let Some(slot) = self.slots.get_mut(at & last) {
                if slot.node == 0 {
                    *slot = Child { node, position };
                    break;
                }
                if tape.same_key(slot.node, node) {
                    self.has_duplicates = true;
                    break;
                }
                collisions_left = collisions_left.checked_sub(1)?;
                at = at.wrapping_add(1);
            }
        }
        Some(())
    }

    #[inline]
    fn hash(&self, name: &[u8]) -> usize {
        if let Some(keyed) = &self.keyed {
            return keyed_hash(keyed, name);
        }
        let ends = if let (Some(first), Some(last)) =
            (name.first_chunk::<8>(), name.last_chunk::<8>())
        {
            u64::from_le_bytes(*first).rotate_left(29) ^ u64::from_be_bytes(*last)
        } else if let (Some(first), Some(last)) = (name.first_chunk::<4>(), name.last_chunk::<4>())
        {
            u64::from(u32::from_le_bytes(*first)) << 32 | u64::from(u32::from_le_bytes(*last))
        } else {
            name.iter().fold(0, |word, byte| word << 8 | u64::from(*byte))
        };
        // The highest bits of a product are mixed best. Nine of them address the slots for `MANY`
        // strings.
        (ends.wrapping_add(name.len() as u64).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 55) as usize
    }
}

#[inline(never)]
#[expect(clippy::cast_possible_truncation, reason = "any bits of the hash will do")]
fn keyed_hash(keyed: &RandomState, name: &[u8]) -> usize {
    keyed.hash_one(name) as usize
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_cannot_choose_the_slot_of_a_string_with_escapes() {
        for (text, is_keyed) in [(r#"["a","b"]"#, false), (r#"["a","\u0062"]"#, true)] {
            let tape = Tape::new(text.as_bytes()).unwrap();
            let index = Index::new(&tape, || tape.elements(0));
            assert_eq!(index.keyed.is_some(), is_keyed, "{text}");
            assert_eq!(index.get(&tape, "b").map(|child| child.position), Some(1), "{text}");
        }
    }
}
