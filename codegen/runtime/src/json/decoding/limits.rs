//! The limits for the stack, the time and the memory that decoding one text may take.
//!
//! A limit never decides between values. Once one is exceeded, the whole text is invalid, even if
//! that happens in an attempt or under `not`.

use crate::json::decoding::stack;
use crate::json::{Tape, Value};
use std::cell::Cell;

/// The maximum number of open [`Level`]s. It ends a cycle long before the stack is used up.
const MAX_LEVELS: u32 = 1024;

/// An amount that is spent, of which a larger text has more.
#[derive(Default)]
struct Allowance(Cell<u64>);

impl Allowance {
    fn spend(&self, amount: usize, limit: u64) -> bool {
        self.0.set(self.0.get().saturating_add(amount as u64));
        self.0.get() <= limit
    }
}

pub(crate) struct Limits {
    /// The lowest address of the stack that is known to be safe. After a limit was exceeded, no
    /// address is high enough, which ends all further descents.
    stack_floor: Cell<usize>,
    /// Whether `stack_floor` can no longer be lowered.
    is_floor_final: Cell<bool>,
    levels: Cell<u32>,
    /// Nodes that are read again without a remembered verdict.
    repeated_nodes: Allowance,
    /// Nodes that are read again to describe a violation.
    explained_nodes: Allowance,
    /// Bytes of the text that are held by more than one variant.
    copied_bytes: Allowance,
    /// The value at which the first limit was exceeded.
    exceeded_at: Cell<Option<u32>>,
}

impl Limits {
    #[inline]
    pub(crate) fn new() -> Self {
        Self {
            stack_floor: Cell::new(stack::position().saturating_sub(stack::UNCHECKED)),
            is_floor_final: Cell::new(false),
            levels: Cell::new(0),
            repeated_nodes: Allowance::default(),
            explained_nodes: Allowance::default(),
            copied_bytes: Allowance::default(),
            exceeded_at: Cell::new(None),
        }
    }

    #[inline]
    pub(crate) fn exceeded_at(&self) -> Option<u32> {
        self.exceeded_at.get()
    }

    /// Returns true while a [`Level`] is open.
    pub(crate) fn has_levels(&self) -> bool {
        self.levels.get() > 0
    }

    #[inline]
    pub(crate) fn has_stack(&self) -> bool {
        stack::position() > self.stack_floor.get() || self.has_further_stack()
    }

    #[cold]
    #[inline(never)]
    fn has_further_stack(&self) -> bool {
        if self.exceeded_at().is_none() && !self.is_floor_final.replace(true) {
            self.stack_floor.set(stack::floor(self.stack_floor.get() + stack::UNCHECKED));
        }
        stack::position() > self.stack_floor.get()
    }
}

/// A step from one schema to another, which lasts until it is dropped.
#[doc(hidden)]
pub struct Level<'t>(&'t Tape<'t>);

impl Drop for Level<'_> {
    #[inline]
    fn drop(&mut self) {
        let levels = &self.0.limits.levels;
        levels.set(levels.get().wrapping_sub(1));
    }
}

impl<'t> Value<'t> {
    /// Steps to another schema for the same value, which could lead back to this one.
    #[doc(hidden)]
    #[inline]
    pub fn descend(self) -> Option<Level<'t>> {
        let limits = &self.tape.limits;
        if limits.levels.get() >= MAX_LEVELS || !limits.has_stack() {
            return self.give_up();
        }
        limits.levels.set(limits.levels.get() + 1);
        Some(Level(self.tape))
    }

    /// Makes the whole text invalid.
    #[cold]
    pub(crate) fn give_up<T>(self) -> Option<T> {
        let limits = &self.tape.limits;
        limits.exceeded_at.set(limits.exceeded_at().or(Some(self.node)));
        limits.stack_floor.set(usize::MAX);
        self.tape.notes.count_fault();
        None
    }

    /// The number of nodes of the value, including its own.
    pub(crate) fn nodes(self) -> usize {
        (self.tape.after(self.node) - self.node) as usize
    }

    /// Pays for reading nodes that may have been read any number of times before.
    pub(crate) fn spend_on_repeating(self, nodes: usize) -> Option<()> {
        let limit = 2_000_000 + 128 * u64::from(self.tape.after(0));
        if self.tape.limits.repeated_nodes.spend(nodes, limit) { Some(()) } else { self.give_up() }
    }

    /// Pays for a further copy of a part of the text.
    pub(crate) fn spend_on_copying(self, bytes: usize) -> Option<()> {
        let limit = (16 << 20) + 8 * self.tape.raw_len(0) as u64;
        if !self.tape.limits.copied_bytes.spend(bytes, limit) {
            return self.give_up();
        }
        self.spend_memory(bytes)
    }

    /// Whether the value may be read this many times to describe why it is invalid. It is invalid
    /// in any case.
    pub(crate) fn can_explain(self, times: usize) -> bool {
        let limit = 200_000 + 128 * u64::from(self.tape.after(0));
        self.tape.limits.explained_nodes.spend(self.nodes().saturating_mul(times), limit)
    }
}
