//! Recorded violations, and attempts whose violations may be discarded.

use crate::tape::Tape;
use crate::violation::{Invalid, MAX_VIOLATIONS, Violation, ViolationKind, step};
use std::cell::{Cell, RefCell};
use std::fmt;

/// The maximum length of a pointer. Longer ones are cut, because their names come from the client.
const MAX_POINTER: usize = 512;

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

pub(crate) struct Notes {
    list: RefCell<List>,
    /// The number of violations, including those in attempts.
    faults: Cell<u32>,
    /// Set in attempts, which only count violations.
    quiet: Cell<bool>,
    /// Set under conditions (`if`, `dependentSchemas`), where every violation counts as a constraint, because the value
    /// could be valid if the condition did not hold.
    conditional: Cell<bool>,
    /// The number of enclosing attempts that collect their violations.
    reasons: Cell<u32>,
    /// The number of nodes that attempts may still read. It bounds the total work.
    fuel: Cell<u64>,
    /// The part of `fuel` that only the search for a match may use, not the comparison of several matches.
    reserve: u64,
    /// The number of nodes in properties that the schema does not declare, and of tolerated violations.
    undeclared: Cell<u32>,
    /// The current depth of references between schemas.
    references: Cell<u32>,
}

impl Notes {
    pub(crate) fn new(nodes: usize) -> Self {
        let fuel = 2_000_000 + 128 * nodes as u64;
        Self {
            list: RefCell::default(),
            faults: Cell::new(0),
            quiet: Cell::new(false),
            conditional: Cell::new(false),
            reasons: Cell::new(0),
            fuel: Cell::new(fuel),
            reserve: fuel / 2,
            undeclared: Cell::new(0),
            references: Cell::new(0),
        }
    }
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
    pub(crate) fn note(&self, node: u32, member: Option<&str>, kind: ViolationKind, message: &dyn fmt::Display) {
        self.faults.set(self.faults.get().wrapping_add(1));
        if !self.quiet.get() {
            let kind = if self.conditional.get() { ViolationKind::Constraint } else { kind };
            let member = member.map(str::to_owned);
            self.list.borrow_mut().push(Note { node, member, kind, message: message.to_string() });
        }
    }
    /// Uses up some of the nodes that attempts may read; `false` if there are not enough left.
    pub(crate) fn spend(&self, nodes: u32) -> bool {
        let left = self.fuel.get().checked_sub(u64::from(nodes) + 1);
        self.fuel.set(left.unwrap_or(0));
        left.is_some()
    }
    /// Whether another variant may be tried although one has matched.
    pub(crate) fn can_compare(&self) -> bool {
        self.fuel.get() > self.reserve
    }
    /// Counts nodes in properties that the schema does not declare.
    pub(crate) fn count_undeclared(&self, nodes: u32) {
        self.undeclared.set(self.undeclared.get().saturating_add(nodes));
    }
    /// Runs an attempt and returns its result with the number of undeclared nodes.
    pub(crate) fn counting_undeclared<T>(&self, attempt: impl FnOnce() -> Option<T>) -> Option<(u32, T)> {
        let outer = self.undeclared.replace(0);
        let outcome = attempt();
        let undeclared = self.undeclared.replace(outer);
        outcome.map(|value| (undeclared, value))
    }
    /// Enters a reference; `false` if the maximum depth is reached.
    pub(crate) fn enter(&self, most: u32) -> bool {
        let deep = self.references.get() >= most;
        self.references.set(self.references.get() + u32::from(!deep));
        !deep
    }
    /// Leaves a reference.
    pub(crate) fn leave(&self) {
        self.references.set(self.references.get().saturating_sub(1));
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
    /// Repeats an attempt and returns its violations; `None` if too many such attempts are nested.
    pub(crate) fn reasons(&self, attempt: impl FnOnce()) -> Option<List> {
        const MOST: u32 = 16;
        let depth = self.reasons.get();
        if self.quiet.get() || depth >= MOST {
            return None;
        }
        let (faults, outer) = (self.faults.get(), self.list.take());
        self.reasons.set(depth + 1);
        attempt();
        self.reasons.set(depth);
        self.faults.set(faults);
        Some(self.list.replace(outer))
    }
    /// Records the violations of an attempt.
    pub(crate) fn adopt(&self, list: List) {
        self.faults.set(self.faults.get().wrapping_add(1));
        let mut outer = self.list.borrow_mut();
        let (shape, constraint) = (list.shape, list.constraint);
        let (before_shape, before_constraint) = (outer.shape, outer.constraint);
        for note in list.notes {
            outer.push(note);
        }
        outer.shape = before_shape + shape;
        outer.constraint = before_constraint + constraint;
    }
}

impl Tape<'_> {
    /// The pointer from a value to one inside it.
    pub(crate) fn pointer_within(&self, from: u32, to: u32, member: Option<&str>) -> String {
        let (mut pointer, mut at) = (String::new(), from);
        while at < to && pointer.len() < MAX_POINTER {
            let object = u32::from(self.byte(at) == b'{');
            let children = if object == 1 { self.keys(at).last_before(to) } else { self.elements(at).last_before(to) };
            let Some((index, child)) = children else { break };
            pointer += &if object == 1 { step(&self.str(child)) } else { step(&index.to_string()) };
            at = child + object;
        }
        pointer + &member.map(step).unwrap_or_default()
    }
    /// If only constraints are violated, takes the violations and clears the record.
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn set_constraints_aside(&self) -> Option<Invalid> {
        let constraints_alone = {
            let list = self.notes.list.borrow();
            list.shape == 0 && list.constraint > 0
        };
        if !constraints_alone {
            return None;
        }
        self.notes.faults.set(0);
        Some(self.invalid())
    }
    /// All violations, in the order of the text.
    pub(crate) fn invalid(&self) -> Invalid {
        let List { mut notes, shape, constraint } = self.notes.list.take();
        let more = |count: usize| count.saturating_sub(MAX_VIOLATIONS);
        notes.sort_by_key(|note| note.node);
        let mut place = Placing { tape: self, left: notes.into_iter().peekable(), violations: Vec::new() };
        place.within(0, &mut String::new());
        let (more_shape, more_constraint) = (more(shape), more(constraint));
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
    /// Assigns pointers to the violations in a value. The recursion is bounded by the maximum depth of 128.
    fn within(&mut self, node: u32, pointer: &mut String) {
        let end = self.tape.after(node);
        // violations of a name precede those of the value, and have the same position
        while let Some(note) = self.left.next_if(|note| note.node <= node) {
            let member = note.member.as_deref().map(step).unwrap_or_default();
            let violation = Violation { pointer: format!("{pointer}{member}"), message: note.message, kind: note.kind };
            self.violations.push(violation);
        }
        let object = self.tape.byte(node) == b'{';
        let (mut child, mut index) = (node + 1, 0);
        while self.left.peek().is_some_and(|note| note.node < end) && child < end {
            let value = child + u32::from(object);
            let after = self.tape.after(value);
            if self.left.peek().is_some_and(|note| note.node < after) {
                let length = pointer.len();
                if length < MAX_POINTER {
                    *pointer += &if object { step(&self.tape.str(child)) } else { step(&index.to_string()) };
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
