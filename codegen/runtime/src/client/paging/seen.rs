//! Noticing that a server repeats a cursor or a page, after which a list would never end.

use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};

pub(crate) const REPEATED_CURSOR: &str = "the server sent the same cursor for the second time";

/// The cursors of a list so far. Only hashes are kept, because a list can have millions of pages.
#[derive(Default)]
pub(crate) struct Seen(HashSet<u64>);

impl Seen {
    /// Records a value, and returns false if it was recorded before.
    pub(crate) fn is_new(&mut self, value: &(impl Hash + ?Sized)) -> bool {
        self.0.insert(fingerprint(value))
    }
}

pub(crate) fn fingerprint(value: &(impl Hash + ?Sized)) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(value)
}
