//! The properties that a variant drops. A value needs a further variant if that keeps some of them.

use super::slots::Rule;
use crate::json::decoding::notes::Undeclared;
use crate::json::{Mode, Value};
use std::cell::{Cell, RefCell};
use std::ops::Range;
use std::rc::Rc;

/// Records the properties that are dropped inside of a union with a variant for several others, or
/// of a `oneOf` whose matches a tolerant server compares.
#[derive(Default)]
pub(crate) struct Tracker {
    is_on: Cell<bool>,
    regions: RefCell<Vec<Rc<Region>>>,
    /// While several variants of one value are decoded: what all of them drop.
    dropped_by_all: RefCell<Option<Dropped>>,
}

impl Tracker {
    pub(super) fn is_on(&self) -> bool {
        self.is_on.get()
    }

    /// Returns true if the current variant drops this key, but another variant of the same value
    /// holds it. A second copy would undo a program's changes to that variant.
    pub(crate) fn is_kept_by_other_variant(&self, key: u32) -> bool {
        self.dropped_by_all.borrow().as_ref().is_some_and(|dropped| !dropped.contains(key))
    }
}

/// A property that is dropped as a whole, or a value with such properties inside.
struct Region {
    range: Range<u32>,
    /// The amounts that are dropped.
    nodes: u32,
    bytes: usize,
    /// In the order of the text; empty for a whole property.
    parts: Vec<Rc<Region>>,
}

impl Region {
    fn contains(&self, other: &Self) -> bool {
        self.range.start <= other.range.start && other.range.end <= self.range.end
    }
}

/// What a variant drops of a value.
#[derive(Clone, Default)]
pub(super) struct Dropped(Option<Rc<Region>>);

impl Dropped {
    fn of(value: Value<'_>, mut parts: Vec<Rc<Region>>) -> Self {
        parts.sort_unstable_by_key(|part| part.range.start);
        let nodes = parts.iter().map(|part| part.nodes).fold(0, u32::saturating_add);
        let bytes = parts.iter().map(|part| part.bytes).fold(0, usize::saturating_add);
        let range = value.node..value.tape.after(value.node);
        Self((!parts.is_empty()).then(|| Rc::new(Region { range, nodes, bytes, parts })))
    }

    pub(super) fn nodes(&self) -> u32 {
        self.0.as_ref().map_or(0, |region| region.nodes)
    }

    pub(super) fn bytes(&self) -> usize {
        self.0.as_ref().map_or(0, |region| region.bytes)
    }

    pub(super) fn contains(&self, node: u32) -> bool {
        let mut regions = self.0.as_slice();
        loop {
            let at = regions.partition_point(|region| region.range.end <= node);
            match regions.get(at).filter(|region| region.range.contains(&node)) {
                Some(region) if region.parts.is_empty() => return true,
                Some(region) => regions = &region.parts,
                None => return false,
            }
        }
    }

    /// What both drop. Variants share the regions of remembered unions, so the time does not grow
    /// with those.
    pub(super) fn common(&self, other: &Self, value: Value<'_>) -> Self {
        // Two stacks, each with the region on top that is last in the text.
        let mut left = Vec::from_iter(&self.0);
        let mut right = Vec::from_iter(&other.0);
        let mut common = Vec::new();
        while let (Some(&one), Some(&another)) = (left.last(), right.last()) {
            if one.range.start >= another.range.end {
                left.pop();
            } else if another.range.start >= one.range.end {
                right.pop();
            } else if Rc::ptr_eq(one, another) {
                common.extend(left.pop().cloned());
                right.pop();
            } else {
                // Regions of a tree that overlap contain each other.
                let (outer, outer_stack, inner_stack) = if one.contains(another) {
                    (one, &mut left, &mut right)
                } else {
                    (another, &mut right, &mut left)
                };
                if outer.parts.is_empty() {
                    common.extend(inner_stack.pop().cloned());
                } else {
                    outer_stack.pop();
                    outer_stack.extend(&outer.parts);
                }
            }
        }
        Self::of(value, common)
    }
}

/// The state before the undeclared parts of a value are counted on their own.
#[derive(Clone, Copy)]
pub(super) struct Tally {
    undeclared: Undeclared,
    /// The number of regions, if they are recorded.
    regions: Option<usize>,
}

impl Value<'_> {
    /// Counts the property with this key, which its object does not declare.
    #[inline]
    pub(crate) fn drop_property(self, key: u32) {
        let end = self.tape.after(key + 1);
        self.tape.notes.add_undeclared(Undeclared { nodes: end - key, lost: end - key });
        if self.tape.tracker.is_on() {
            self.record_property(key..end);
        }
    }

    #[inline(never)]
    fn record_property(self, range: Range<u32>) {
        // Another variant may only match by dropping this `null` too. The pass after the repair
        // decides whether it is a loss.
        if self.tape.mode.get() == Mode::Marking && self.at(range.start + 1).is_null() {
            return;
        }
        let bytes = self.tape.raw_len(range.start) + self.tape.raw_len(range.start + 1);
        let region = Region { nodes: range.end - range.start, range, bytes, parts: Vec::new() };
        self.tape.tracker.regions.borrow_mut().push(Rc::new(region));
    }

    #[inline]
    pub(super) fn note_dropped(self, dropped: &Dropped) {
        if let Some(region) = dropped.0.as_ref().filter(|_| self.tape.tracker.is_on()) {
            self.tape.tracker.regions.borrow_mut().push(Rc::clone(region));
        }
    }

    /// Records dropped properties while `read` runs, if the rule or an enclosing union needs them.
    #[inline]
    pub(super) fn tracking_for<R>(self, rule: Rule, read: impl FnOnce() -> R) -> R {
        let is_on = &self.tape.tracker.is_on;
        let outer = is_on.replace(is_on.get() || rule == Rule::Several);
        let outcome = read();
        is_on.set(outer);
        outcome
    }

    /// Runs `read`, which decodes several variants of this value that all drop `dropped`.
    pub(super) fn among_variants<R>(self, dropped: &Dropped, read: impl FnOnce() -> R) -> R {
        let current = &self.tape.tracker.dropped_by_all;
        let outer = current.take();
        let both =
            outer.as_ref().map_or_else(|| dropped.clone(), |outer| outer.common(dropped, self));
        current.replace(Some(both));
        let outcome = read();
        current.replace(outer);
        outcome
    }

    #[inline]
    pub(super) fn begin_tally(self) -> Tally {
        let tracker = &self.tape.tracker;
        let regions = tracker.is_on().then(|| tracker.regions.borrow().len());
        Tally { undeclared: self.tape.notes.replace_undeclared(Undeclared::default()), regions }
    }

    /// Takes the number of undeclared nodes and the dropped properties since the tally began.
    #[inline]
    pub(super) fn end_tally(self, tally: Tally) -> (Undeclared, Dropped) {
        let dropped = tally.regions.map_or_default(|start| self.take_regions(start));
        (self.tape.notes.replace_undeclared(tally.undeclared), dropped)
    }

    #[inline(never)]
    fn take_regions(self, start: usize) -> Dropped {
        Dropped::of(self, self.tape.tracker.regions.borrow_mut().drain(start..).collect())
    }
}
