//! The schemas that are being applied to a value, which shows the cycles among them.

use crate::json::{Value, error_text};
use std::cell::{Cell, RefCell};

/// The number of schemas that can be nested in one schema for the same value, before each is paid
/// for.
const FREE_VISITS: u32 = 1_000;

/// Identifies a schema by the address of something that belongs to it alone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct SchemaId(usize);

impl SchemaId {
    /// The anchor has a size, and stays in its place while a text is decoded.
    #[inline]
    pub fn of<A>(anchor: &A) -> Self {
        Self(std::ptr::from_ref(anchor).addr())
    }
}

#[derive(Clone, Copy)]
struct Frame {
    node: u32,
    /// The number of visits of the node since the outermost one began.
    visits: u32,
    schema: SchemaId,
}

impl Frame {
    const NONE: Self = Self { node: u32::MAX, visits: 0, schema: SchemaId(0) };
}

pub(crate) struct Visits {
    innermost: Cell<Frame>,
    /// The frames that enclose another one for the same value. Most texts never need the list.
    enclosing: RefCell<Vec<Frame>>,
}

impl Default for Visits {
    #[inline]
    fn default() -> Self {
        Self { innermost: Cell::new(Frame::NONE), enclosing: RefCell::default() }
    }
}

impl Visits {
    /// Returns true while a [`Visit`] lasts.
    pub(crate) fn is_open(&self) -> bool {
        self.innermost.get().node != Frame::NONE.node
    }
}

/// The application of a union or an asserted type to a value. It lasts until it is dropped.
pub(super) struct Visit<'t> {
    value: Value<'t>,
    outer: Frame,
}

impl Visit<'_> {
    /// Whether the verdict is worth remembering: the value has children, and an enclosing schema
    /// could come back to it.
    ///
    /// Only the outermost visit of a value qualifies, since a cycle makes inner ones depend on what
    /// encloses them.
    #[inline]
    pub(super) fn can_recur(&self) -> bool {
        self.outer.node < self.value.node && self.value.nodes() > 1
    }
}

impl Drop for Visit<'_> {
    #[inline]
    fn drop(&mut self) {
        let visits = &self.value.tape.visits;
        if self.outer.node == self.value.node {
            self.outer.visits = visits.innermost.get().visits;
            visits.enclosing.borrow_mut().pop();
        }
        visits.innermost.set(self.outer);
    }
}

impl<'t> Value<'t> {
    /// Begins to apply a schema. One that is being applied to this value already does not match:
    /// all that it could accept is accepted without the detour.
    #[inline]
    pub(super) fn visit(self, schema: SchemaId) -> Option<Visit<'t>> {
        if !self.tape.limits.has_stack() {
            return self.give_up();
        }
        let outer = self.tape.visits.innermost.get();
        let visits = if outer.node == self.node { self.visit_within(outer, schema)? } else { 0 };
        self.tape.visits.innermost.set(Frame { node: self.node, visits, schema });
        Some(Visit { value: self, outer })
    }

    /// Returns the number of visits of the value.
    #[inline(never)]
    fn visit_within(self, outer: Frame, schema: SchemaId) -> Option<u32> {
        let mut enclosing = self.tape.visits.enclosing.borrow_mut();
        let mut open = std::iter::once(&outer)
            .chain(enclosing.iter().rev())
            .take_while(|frame| frame.node == self.node);
        if open.any(|frame| frame.schema == schema) {
            return self.shape(&error_text::NOT_ALLOWED);
        }
        // Unions of unions can have exponentially many paths.
        if outer.visits >= FREE_VISITS {
            self.spend_on_repeating(self.nodes())?;
        }
        enclosing.push(outer);
        Some(outer.visits.saturating_add(1))
    }
}
