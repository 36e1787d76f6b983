//! Remembers decisions within one search, which would otherwise visit shared groups again and
//! again.

use std::collections::HashMap;
use std::hash::{BuildHasherDefault, Hasher};

use super::Decision;
use crate::graph::Key;

/// Decisions by object and by relation or permission.
#[derive(Debug, Default)]
pub(super) struct Cache(HashMap<u64, Found, BuildHasherDefault<Mixed>>);

/// A decision depends on the number of steps that were left. `Held` and `NotHeld` stay valid with
/// more steps, and `TooDeep` stays valid with fewer.
#[derive(Debug, Clone, Copy, Default)]
struct Found {
    /// The decision, and the smallest number of remaining steps that it was reached with.
    answer: Option<(Decision, u8)>,
    /// The largest number of remaining steps that was not enough.
    too_deep: u8,
}

impl Cache {
    pub(super) fn get(&self, object: Key, member: u32, depth: u8) -> Option<Decision> {
        let found = self.0.get(&key(object, member))?;
        match found.answer {
            Some((answer, least)) if depth >= least => Some(answer),
            _ if depth <= found.too_deep => Some(Decision::TooDeep),
            _ => None,
        }
    }

    pub(super) fn put(&mut self, object: Key, member: u32, depth: u8, decision: Decision) {
        let found = self.0.entry(key(object, member)).or_default();
        match decision {
            Decision::TooDeep => found.too_deep = found.too_deep.max(depth),
            answer => found.answer = Some((answer, depth)),
        }
    }
}

fn key(object: Key, member: u32) -> u64 {
    u64::from(member) << 32 | u64::from(object)
}

/// A fast hash without protection against chosen keys. Keys are numbers that the graph assigns, so
/// callers cannot choose them.
#[derive(Debug, Default)]
struct Mixed(u64);

impl Hasher for Mixed {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u64(u64::from(*byte)));
    }

    fn write_u64(&mut self, number: u64) {
        let mixed = (self.0 ^ number).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        self.0 = mixed ^ (mixed >> 32);
    }
}
