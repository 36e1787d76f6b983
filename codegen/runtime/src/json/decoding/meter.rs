//! Counting the memory of decoded values before it is allocated.
//!
//! A value can be far larger than its text: `{},` has three bytes, and as an item with 30 optional
//! strings it takes 720. So arrays, maps and boxes report their size to a [`Meter`], which asks a
//! [`Room`] for the memory. If that refuses, decoding stops as it does at any other limit.
//!
//! Strings are not counted, since they are no longer than their text, which the caller counts.

use crate::json::{Decode, Value};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::Arc;

/// The bytes for which a meter does not ask. Most messages need no more.
const FREE: usize = 4 << 10;
/// The most that a meter asks for in advance.
const LARGEST_ADVANCE: usize = 256 << 10;

/// A source of memory, such as the budget of a server.
pub(crate) trait Room: Debug + Send + Sync {
    /// Returns false, and grants nothing, if the bytes are not available.
    fn grant(&self, bytes: usize) -> bool;

    fn give_back(&self, bytes: usize);

    /// The most that one message may take, however much is available.
    fn limit(&self) -> Option<usize> {
        None
    }
}

impl<R: Room + ?Sized> Room for &R {
    fn grant(&self, bytes: usize) -> bool {
        R::grant(self, bytes)
    }

    fn give_back(&self, bytes: usize) {
        R::give_back(self, bytes);
    }

    fn limit(&self) -> Option<usize> {
        R::limit(self)
    }
}

impl<R: Room + ?Sized> Room for Arc<R> {
    fn grant(&self, bytes: usize) -> bool {
        R::grant(self, bytes)
    }

    fn give_back(&self, bytes: usize) {
        R::give_back(self, bytes);
    }

    fn limit(&self) -> Option<usize> {
        R::limit(self)
    }
}

/// The meter of a message; `None` if its memory is not counted.
pub(crate) type AnyMeter<'m> = Option<&'m Meter<dyn Room + 'm>>;

/// The memory of one message. Dropping the meter gives it back.
pub(crate) struct Meter<R: Room + ?Sized> {
    /// The bytes of the values that exist.
    used: Cell<usize>,
    /// The bytes of the decoder's own tables, which outlast the values of an attempt.
    scratch: Cell<usize>,
    /// The bytes that the room has granted.
    taken: Cell<usize>,
    /// The value up to which `used` can rise without asking the room.
    ceiling: Cell<usize>,
    is_refused: Cell<bool>,
    is_over_limit: Cell<bool>,
    room: R,
}

#[cfg(any(feature = "client", feature = "server"))]
impl<R: Room> Meter<R> {
    #[inline]
    pub(crate) fn new(room: R) -> Self {
        Self {
            used: Cell::new(0),
            scratch: Cell::new(0),
            taken: Cell::new(0),
            ceiling: Cell::new(FREE),
            is_refused: Cell::new(false),
            is_over_limit: Cell::new(false),
            room,
        }
    }

    /// Whether the room has refused memory. What was decoded is then incomplete.
    #[inline]
    pub(crate) fn is_refused(&self) -> bool {
        self.is_refused.get()
    }

    /// The limit of the room, if that is the reason for the refusal.
    pub(crate) fn exceeded_limit(&self) -> Option<usize> {
        self.room.limit().filter(|_| self.is_over_limit.get())
    }

    /// Gives back all memory, for a new message.
    #[inline]
    pub(crate) fn clear(&self) {
        self.used.set(0);
        self.scratch.set(0);
        self.ceiling.set(FREE);
        self.give_back();
    }

    /// Leaves the memory of the values taken, until the owner of the room releases it.
    #[cfg(feature = "server")]
    #[inline]
    pub(crate) fn keep(&self) {
        self.taken.set(self.taken.get().saturating_sub(self.used.get()));
    }
}

impl<R: Room + ?Sized> Meter<R> {
    /// Returns false if the bytes must not be allocated.
    #[inline]
    pub(crate) fn add(&self, bytes: usize) -> bool {
        let used = self.used.get().saturating_add(bytes);
        self.used.set(used);
        used <= self.ceiling.get() || self.ask()
    }

    fn add_scratch(&self, bytes: usize) -> bool {
        self.scratch.set(self.scratch.get().saturating_add(bytes));
        self.ceiling.set(self.ceiling.get().saturating_sub(bytes));
        self.used.get() < self.ceiling.get() || self.ask()
    }

    #[cold]
    #[inline(never)]
    fn ask(&self) -> bool {
        let needed = self.used.get().saturating_add(self.scratch.get());
        let left = self.room.limit().unwrap_or(usize::MAX).checked_sub(needed);
        if left.is_none() && !self.is_refused.replace(true) {
            self.is_over_limit.set(true);
        }

        // The room is shared between threads, so it is not asked for each small array.
        let advance = (needed / 8).clamp(FREE, LARGEST_ADVANCE).min(left.unwrap_or(0));
        let more = needed.saturating_add(advance).saturating_sub(FREE + self.taken.get());
        if self.is_refused.get() || !self.room.grant(more) {
            self.is_refused.set(true);
            self.ceiling.set(0);
            return false;
        }

        self.taken.set(self.taken.get() + more);
        self.ceiling.set(FREE + self.taken.get() - self.scratch.get());
        true
    }

    #[inline]
    fn give_back(&self) {
        if self.taken.get() > 0 {
            self.room.give_back(self.taken.take());
        }
    }
}

impl<R: Room + ?Sized> Drop for Meter<R> {
    #[inline]
    fn drop(&mut self) {
        self.give_back();
    }
}

impl Value<'_> {
    /// Pays for memory that is about to be allocated.
    #[inline]
    pub(crate) fn spend_memory(self, bytes: usize) -> Option<()> {
        if self.tape.meter.is_none_or(|meter| meter.add(bytes)) { Some(()) } else { self.give_up() }
    }

    /// Pays for memory that the decoder keeps until the end of the text.
    pub(crate) fn spend_scratch(self, bytes: usize) -> Option<()> {
        let has_room = self.tape.meter.is_none_or(|meter| meter.add_scratch(bytes));
        if has_room { Some(()) } else { self.give_up() }
    }

    /// The memory of all values that have been decoded and not dropped.
    #[inline]
    pub(crate) fn spent_memory(self) -> usize {
        self.tape.meter.map_or(0, |meter| meter.used.get())
    }

    /// Returns to an earlier result of [`spent_memory`](Self::spent_memory), because the values
    /// since then are dropped.
    #[inline]
    pub(crate) fn reset_memory(self, spent: usize) {
        if let Some(meter) = self.tape.meter {
            meter.used.set(spent);
        }
    }

    /// Pays for one more entry of a map.
    #[inline]
    pub(crate) fn spend_on_entry<T>(self, map: &BTreeMap<String, T>) -> Option<()> {
        /// The standard library allocates nodes for this many entries.
        const ENTRIES: usize = 11;

        let node = ENTRIES * (size_of::<String>() + size_of::<T>());
        match map.len() {
            0 => self.spend_memory(node),
            1..ENTRIES => Some(()),
            // The first node is split, and both halves get a parent.
            ENTRIES => self.spend_memory(2 * node),
            // Sorted names leave each node half full.
            _ => self.spend_memory(node / ENTRIES.div_ceil(2)),
        }
    }

    /// Decodes a value, and pays for its box.
    pub(super) fn boxed<T: Decode>(self) -> Option<Box<T>> {
        let value = T::decode(self)?;
        self.spend_memory(size_of::<T>())?;
        Some(Box::new(value))
    }

    /// Pays for more items in a vector, and reserves them.
    #[cold]
    #[inline(never)]
    pub(crate) fn reserve<T>(self, items: &mut Vec<T>, more: usize) -> Option<()> {
        self.spend_memory(more.saturating_mul(size_of::<T>()))?;
        items.reserve_exact(more);
        Some(())
    }
}
