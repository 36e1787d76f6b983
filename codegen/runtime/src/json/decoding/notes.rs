//! Recorded violations, and attempts whose violations may be discarded.

use crate::json::violation::{MAX_VIOLATIONS, step};
use crate::json::{Invalid, Tape, Violation, ViolationKind, error_text};
use std::cell::{Cell, RefCell};
use std::fmt;

/// The maximum length of a pointer. Longer ones are cut, because their names come from the client.
const MAX_POINTER: usize = 512;

#[derive(PartialEq)]
pub(crate) struct Note {
    pub(crate) node: u32,
    /// The name of a missing property.
    pub(crate) member: Option<String>,
    pub(crate) kind: ViolationKind,
    pub(crate) message: String,
}

#[derive(Default)]
pub(crate) struct List {
    pub(crate) notes: Vec<Note>,
    pub(crate) shape: usize,
    pub(crate) constraint: usize,
    /// The nodes that a tolerant server repairs.
    marks: Vec<u32>,
}

impl List {
    fn count(&mut self, kind: ViolationKind) -> &mut usize {
        match kind {
            ViolationKind::Shape => &mut self.shape,
            ViolationKind::Constraint => &mut self.constraint,
        }
    }

    /// Whether the value itself has the wrong JSON type.
    pub(crate) fn has_shape_at(&self, node: u32) -> bool {
        self.notes.iter().any(|note| note.node == node && note.kind == ViolationKind::Shape)
    }

    pub(crate) fn push(&mut self, note: Note) {
        // Several schemas of a value can have the same keyword.
        if self.notes.contains(&note) {
            return;
        }
        let count = self.count(note.kind);
        *count += 1;
        if *count <= MAX_VIOLATIONS {
            self.notes.push(note);
        }
    }
}

/// The state before an attempt.
#[derive(Clone, Copy)]
pub(crate) struct Attempt {
    faults: u32,
    quiet: bool,
}

#[derive(Default)]
pub(crate) struct Notes {
    list: RefCell<List>,
    /// The number of violations, including those in attempts.
    faults: Cell<u32>,
    /// Set in attempts, which only count violations.
    quiet: Cell<bool>,
    /// Set under conditions (`if`, `dependentSchemas`), where every violation counts as a
    /// constraint, because the value could be valid if the condition did not hold.
    conditional: Cell<bool>,
    /// The number of enclosing attempts that collect their violations.
    reasons: Cell<u32>,
    undeclared: Cell<Undeclared>,
}

/// Measures how much of a value its schema does not declare.
#[derive(Clone, Copy, Default)]
pub(crate) struct Undeclared {
    /// The number of nodes in such properties, and of tolerated violations.
    pub(crate) nodes: u32,
    /// Those of the nodes that no map or free-form value keeps.
    pub(crate) lost: u32,
}

impl Notes {
    pub(crate) fn faults(&self) -> u32 {
        self.faults.get()
    }

    pub(crate) fn is_quiet(&self) -> bool {
        self.quiet.get()
    }

    /// Whether decoding can stop, because an attempt has failed.
    pub(crate) fn has_failed(&self, faults: u32) -> bool {
        self.quiet.get() && self.faults.get() != faults
    }

    #[cold]
    #[inline(never)]
    pub(crate) fn note(
        &self,
        node: u32,
        member: Option<&str>,
        kind: ViolationKind,
        message: &dyn fmt::Display,
    ) {
        self.count_fault();
        if !self.quiet.get() {
            let kind = if self.conditional.get() { ViolationKind::Constraint } else { kind };
            let member = member.map(str::to_owned);
            self.list.borrow_mut().push(Note { node, member, kind, message: message.to_string() });
        }
    }

    pub(crate) fn mark(&self, node: u32) {
        self.list.borrow_mut().marks.push(node);
    }

    pub(crate) fn take_marks(&self) -> Vec<u32> {
        std::mem::take(&mut self.list.borrow_mut().marks)
    }

    /// Counts a violation that needs no description.
    pub(crate) fn count_fault(&self) {
        self.faults.set(self.faults.get().wrapping_add(1));
    }

    /// Counts nodes that the schema does not declare, and that are not lost.
    #[inline]
    pub(crate) fn count_undeclared(&self, nodes: u32) {
        self.add_undeclared(Undeclared { nodes, lost: 0 });
    }

    #[inline]
    pub(crate) fn add_undeclared(&self, more: Undeclared) {
        let Undeclared { nodes, lost } = self.undeclared.get();
        self.undeclared.set(Undeclared {
            nodes: nodes.saturating_add(more.nodes),
            lost: lost.saturating_add(more.lost),
        });
    }

    /// The number of nodes that have been dropped.
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn lost(&self) -> u32 {
        self.undeclared.get().lost
    }

    #[inline]
    pub(crate) fn replace_undeclared(&self, undeclared: Undeclared) -> Undeclared {
        self.undeclared.replace(undeclared)
    }

    /// Evaluates something under a condition.
    pub(crate) fn conditionally<T>(&self, ask: impl FnOnce() -> T) -> T {
        let outer = self.conditional.replace(true);
        let outcome = ask();
        self.conditional.set(outer);
        outcome
    }

    /// Runs an attempt and returns its result unless a violation occurred. Nothing is recorded.
    pub(crate) fn attempt<T>(&self, attempt: impl FnOnce() -> Option<T>) -> Option<T> {
        let begun = self.begin_attempt();
        let outcome = attempt();
        let clean = self.end_attempt(begun);
        outcome.filter(|_| clean)
    }

    #[inline]
    pub(crate) fn begin_attempt(&self) -> Attempt {
        Attempt { faults: self.faults.get(), quiet: self.quiet.replace(true) }
    }

    /// Returns whether the attempt had no violation.
    #[inline]
    pub(crate) fn end_attempt(&self, Attempt { faults, quiet }: Attempt) -> bool {
        self.quiet.set(quiet);
        self.faults.replace(faults) == faults
    }

    pub(crate) fn reasons_depth(&self) -> u32 {
        self.reasons.get()
    }

    /// Repeats an attempt and returns its violations.
    pub(crate) fn reasons(&self, attempt: impl FnOnce()) -> List {
        let depth = self.reasons.get();
        let faults = self.faults.get();
        let outer = self.list.take();
        self.reasons.set(depth + 1);
        attempt();
        self.reasons.set(depth);
        self.faults.set(faults);
        self.list.replace(outer)
    }

    /// Records the violations of an attempt.
    pub(crate) fn adopt(&self, list: List) {
        self.count_fault();
        let mut outer = self.list.borrow_mut();
        for note in list.notes {
            outer.push(note);
        }
        outer.marks.extend(list.marks);
        outer.shape += list.shape.saturating_sub(MAX_VIOLATIONS);
        outer.constraint += list.constraint.saturating_sub(MAX_VIOLATIONS);
    }
}

impl Tape<'_> {
    /// Whether no violation was recorded, and no limit was exceeded.
    #[inline]
    pub(crate) fn is_clean(&self) -> bool {
        self.notes.faults() == 0 && self.limits.exceeded_at().is_none()
    }

    /// The pointer from a value to one inside it.
    pub(crate) fn pointer_within(&self, from: u32, to: u32, member: Option<&str>) -> String {
        let mut pointer = String::new();
        let mut at = from;
        while at < to && pointer.len() < MAX_POINTER {
            let object = u32::from(self.byte(at) == b'{');
            let children = if object == 1 {
                self.keys(at).last_before(to)
            } else {
                self.elements(at).last_before(to)
            };
            let Some((index, child)) = children else { break };
            pointer += &if object == 1 { step(&self.str(child)) } else { step(&index.to_string()) };
            at = child + object;
        }
        pointer + &member.map_or_default(step)
    }

    /// If only constraints are violated, takes the violations and clears the record.
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn set_constraints_aside(&self) -> Option<Invalid> {
        let constraints_alone = {
            let list = self.notes.list.borrow();
            list.shape == 0 && list.constraint > 0
        };
        if !constraints_alone || self.limits.exceeded_at().is_some() {
            return None;
        }
        self.notes.faults.set(0);
        Some(self.invalid())
    }

    /// All violations, in the order of the text.
    pub(crate) fn invalid(&self) -> Invalid {
        let mut list = self.notes.list.take();
        if let Some(node) = self.limits.exceeded_at() {
            // The other violations may only be consequences of the limit.
            let message = error_text::TOO_COMPLEX.to_owned();
            list = List::default();
            list.push(Note { node, member: None, kind: ViolationKind::Constraint, message });
        }
        let List { mut notes, shape, constraint, .. } = list;
        let more = |count: usize| count.saturating_sub(MAX_VIOLATIONS);
        notes.sort_by_key(|note| note.node);
        let mut place =
            Placing { tape: self, left: notes.into_iter().peekable(), violations: Vec::new() };
        place.within(0, &mut String::new());
        let more_shape = more(shape);
        let more_constraint = more(constraint);
        Invalid { violations: place.violations, more_shape, more_constraint, is_tolerable: false }
    }
}

/// Finds the pointers of all violations in a single pass over the tape.
struct Placing<'n, 't> {
    tape: &'n Tape<'t>,
    left: std::iter::Peekable<std::vec::IntoIter<Note>>,
    violations: Vec<Violation>,
}

impl Placing<'_, '_> {
    /// Assigns pointers to the violations in a value. The recursion is bounded by the maximum depth
    /// of 128.
    fn within(&mut self, node: u32, pointer: &mut String) {
        let end = self.tape.after(node);
        // violations of a name precede those of the value, and have the same position
        while let Some(note) = self.left.next_if(|note| note.node <= node) {
            let member = note.member.as_deref().map_or_default(step);
            let violation = Violation {
                pointer: format!("{pointer}{member}"),
                message: note.message,
                kind: note.kind,
            };
            self.violations.push(violation);
        }
        let object = self.tape.byte(node) == b'{';
        let mut child = node + 1;
        let mut index = 0;
        while self.left.peek().is_some_and(|note| note.node < end) && child < end {
            let value = child + u32::from(object);
            let after = self.tape.after(value);
            if self.left.peek().is_some_and(|note| note.node < after) {
                let length = pointer.len();
                if length < MAX_POINTER {
                    *pointer += &if object {
                        step(&self.tape.str(child))
                    } else {
                        step(&index.to_string())
                    };
                }
                self.within(value, pointer);
                pointer.truncate(length);
            }
            (child, index) = (after, index + 1);
        }
    }
}

/// Searches sorted nodes.
trait LastBefore: Iterator<Item = u32> + Sized {
    fn last_before(self, node: u32) -> Option<(usize, u32)> {
        self.enumerate().take_while(|(_, child)| *child <= node).last()
    }
}

impl<I: Iterator<Item = u32>> LastBefore for I {}
