//! Decoding the properties of an object by name.

mod key_set;
mod properties;
#[cfg(test)]
mod tests;

use crate::json::tape::{Child, FEW, Index, NameFilter};
use crate::json::{Json, Pin, UndeclaredProperties, Value, ViolationKind, error_text};
use key_set::KeySet;
use std::borrow::Cow;
use std::collections::{BTreeMap, HashSet};
use std::num::NonZeroU32;

/// The number of linear searches in a large object before an index is built. Together, they cost
/// about half as much.
const SEARCHES_BEFORE_INDEX: u32 = 6;

/// The properties of an object.
///
/// Reading them in the order of the text needs no search. The first name that is not next builds a
/// filter, which rules out most absent names. Other names are searched: linearly, or with an index
/// in large objects that need many searches.
pub struct Members<'t> {
    pub(crate) object: Value<'t>,
    /// The key after the one that was read last.
    next: Child,
    /// The node after the object; 0 if the value is not an object.
    end: u32,
    faults: u32,
    /// The names that can still be found.
    filter: NameFilter,
    /// The number of keys; 0 before the first search.
    count: u32,
    searches: u32,
    /// Whether a key was passed over. Until then, the keys that were read are those before `next`.
    has_jumped: bool,
    /// The first key that a search considers; node 0 while that is `next`.
    search_start: Child,
    /// The keys from this position to `next` were read in order.
    run_start: u32,
    /// The keys that were read before that run.
    earlier: KeySet,
    index: Option<Box<Index>>,
    /// A missing list that was read as empty. Any undeclared property may be its new name.
    omitted: Option<&'static str>,
}

impl<'t> Value<'t> {
    /// Starts decoding an object.
    pub fn object(self) -> Members<'t> {
        if self.byte() != b'{' || self.tag_set_aside().is_some() || !self.tape.limits.has_stack() {
            return self.unusual_object();
        }
        Members::new(self, self.tape.end(self.node))
    }

    /// Returns true if decoding has kept nothing of a whole body or event, because it's a nonempty
    /// object with none of the properties that its type declares.
    #[cfg(any(feature = "client", feature = "server"))]
    #[inline]
    pub(crate) fn is_foreign(self) -> bool {
        // In a union, the flag may come from a variant that wasn't chosen.
        self.tape.has_unmatched_object.get() && self.tape.notes.lost() as usize == self.nodes() - 1
    }

    /// A value of another type, one that is too deep for the stack, or a variant whose
    /// discriminator was read already. As a separate function, it lets `object` write its result in
    /// place.
    #[inline(never)]
    fn unusual_object(self) -> Members<'t> {
        if !self.tape.limits.has_stack() {
            let nothing = Members::new(self, 0);
            let _: Option<()> = self.give_up();
            return nothing;
        }
        let mut members =
            Members::new(self, if self.byte() == b'{' { self.tape.end(self.node) } else { 0 });
        if members.end == 0 {
            let _: Option<()> = self.shape(&error_text::OBJECT);
        }
        if let Some(name) = self.tag_set_aside() {
            // The variant may read the discriminator again.
            members.search_start = members.next;
            members.find(name);
        }
        members
    }
}

impl<'t> Members<'t> {
    #[inline]
    fn new(object: Value<'t>, end: u32) -> Self {
        Self {
            object,
            next: Child { node: object.node + 1, position: 0 },
            end,
            faults: object.tape.notes.faults(),
            filter: NameFilter::ALL,
            count: 0,
            searches: 0,
            has_jumped: false,
            search_start: Child { node: 0, position: 0 },
            run_start: 0,
            earlier: KeySet::default(),
            index: None,
            omitted: None,
        }
    }

    /// A property, if it is present.
    #[inline]
    pub fn find(&mut self, name: &'static str) -> Option<Value<'t>> {
        if self.filter.may_contain(name) { self.take(name) } else { None }
    }

    #[inline]
    fn take(&mut self, name: &'static str) -> Option<Value<'t>> {
        self.take_node(name).map(|node| self.object.at(node.get()))
    }

    /// The node of a value. A result in one register lets the call of `search` be a jump.
    #[inline(never)]
    fn take_node(&mut self, name: &'static str) -> Option<NonZeroU32> {
        // Two words cover a short name. Without the loop for longer ones, each call takes about 8
        // instructions less.
        if name.len() <= 16 { self.take_next(name) } else { self.take_long_name(name) }
    }

    #[inline(never)]
    fn take_long_name(&mut self, name: &'static str) -> Option<NonZeroU32> {
        self.take_next(name)
    }

    #[expect(
        clippy::inline_always,
        reason = "it is compiled once for short names, and once for long ones"
    )]
    #[inline(always)]
    fn take_next(&mut self, name: &'static str) -> Option<NonZeroU32> {
        let tape = self.object.tape;
        let key = self.next.node;
        if tape.notes.has_failed(self.faults) {
            return None;
        }
        if key < self.end {
            if let Some(after) = tape.after_property(key, name) {
                self.next = Child { node: after, position: self.next.position + 1 };
                return NonZeroU32::new(key + 1);
            }
        } else if !self.has_jumped {
            self.filter = NameFilter::NONE;
            return None;
        }
        self.search(name)
    }

    /// Takes a property that is not next, or whose key has escapes.
    #[inline(never)]
    fn search(&mut self, name: &str) -> Option<NonZeroU32> {
        let tape = self.object.tape;
        let from = if self.search_start.node == 0 { self.next } else { self.search_start };
        if self.count == 0 {
            let (count, filter) = tape.survey(from.node, self.end);
            (self.count, self.filter) = (from.position + count, filter);
            if !filter.may_contain(name) {
                return None;
            }
        }
        let key = if self.next.node < self.end && tape.is_escaped_key(self.next.node, name) {
            self.next
        } else if self.count > FEW {
            self.search_among_many(from, name)?
        } else {
            tape.search(from, self.end, name)?
        };
        if key.node != self.next.node {
            (self.has_jumped, self.search_start) = (true, from);
            self.earlier.insert(self.run_start..self.next.position);
            self.run_start = key.position;
        }
        self.next = Child { node: tape.after(key.node + 1), position: key.position + 1 };
        NonZeroU32::new(key.node + 1)
    }

    #[inline(never)]
    fn search_among_many(&mut self, from: Child, name: &str) -> Option<Child> {
        let Value { tape, node } = self.object;
        self.searches += 1;
        if self.searches <= SEARCHES_BEFORE_INDEX {
            return tape.search(from, self.end, name);
        }
        self.index
            .get_or_insert_with(|| Box::new(Index::new(tape, || tape.keys(node))))
            .get(tape, name)
    }

    fn keys(&self) -> impl Iterator<Item = u32> + use<'t> {
        let tape = self.object.tape;
        let node = self.object.node;
        tape.keys(node).take_while({
            let end = self.end;
            move |_| end != 0
        })
    }

    /// A property. Records a violation if it is missing.
    #[inline]
    pub fn require(&mut self, name: &'static str) -> Option<Value<'t>> {
        let found = self.take(name);
        if found.is_none() {
            self.note_missing(name);
        }
        found
    }

    #[cold]
    fn note_missing(&self, name: &str) {
        if self.end != 0 {
            self.object.note(ViolationKind::Constraint, Some(name), &error_text::REQUIRED);
        }
    }

    /// A required property that may be null, unless it is. A tolerant client reads a missing one as
    /// null.
    pub(crate) fn require_unless_null(&mut self, name: &'static str) -> Option<Value<'t>> {
        let found = self.find(name);
        if found.is_none() && self.end != 0 && !self.object.tolerates() {
            self.note_missing(name);
        }
        found.filter(|value| !value.is_null())
    }

    /// A required list or map, decoded by `read`. A tolerant client reads a missing one as empty,
    /// unless the object has undeclared properties or reports a failure.
    #[inline]
    pub fn with_or_empty<T>(
        &mut self,
        name: &'static str,
        read: fn(Value<'_>) -> Option<T>,
    ) -> Option<T> {
        match self.take(name) {
            Some(value) => read(value),
            None => self.empty_or_missing(name, read),
        }
    }

    #[cold]
    #[inline(never)]
    fn empty_or_missing<T>(
        &mut self,
        name: &'static str,
        read: fn(Value<'_>) -> Option<T>,
    ) -> Option<T> {
        let empty = if self.end == 0 { None } else { self.object.omitted(read) };
        match empty {
            Some(_) => self.omitted = Some(name),
            None => self.note_missing(name),
        }
        empty
    }

    /// Records that a list is missing after all, since the object has undeclared properties.
    fn refuse_omitted(&self) {
        if let Some(name) = self.omitted {
            self.note_missing(name);
        }
    }

    /// Checks a constant property. Returns `false` if decoding can stop.
    pub fn pinned(&mut self, name: &'static str, pin: impl Into<Pin>) -> bool {
        let pinned = self.require(name).is_some_and(|value| pin.into().holds_as_tag(value));
        pinned || !self.object.tape.notes.is_quiet()
    }

    /// Accepts a property without reading its value.
    pub fn skip(&mut self, name: &'static str) {
        self.find(name);
    }

    /// Ends an object that allows undeclared properties.
    pub fn open(&self) -> bool {
        self.ends(true)
    }

    /// Ends an object that allows no undeclared properties.
    pub fn closed(&self) -> bool {
        self.ends(false)
    }

    fn ends(&self, open: bool) -> bool {
        if !self.is_all_read() {
            self.look_over(open || self.object.is_tolerant());
        }
        self.object.tape.notes.faults() == self.faults
    }

    fn is_all_read(&self) -> bool {
        if !self.has_jumped {
            return self.next.node >= self.end;
        }
        self.earlier.is_complete_with(self.run_start..self.next.position, self.count)
    }

    fn is_read(&self, position: u32) -> bool {
        (self.run_start..self.next.position).contains(&position) || self.earlier.contains(position)
    }

    /// Checks the number of properties.
    pub fn count(&self, min: usize, max: usize) {
        if self.end != 0 && !(min..=max).contains(&self.keys().count()) {
            self.object.tolerates_or_notes(&error_text::properties(min, max));
        }
    }

    /// Records undeclared properties of closed objects, and duplicate names.
    #[inline(never)]
    fn look_over(&self, open: bool) {
        let tape = self.object.tape;
        self.refuse_omitted();
        if self.is_unmatched() {
            tape.has_unmatched_object.set(true);
        }

        let mut seen = self.names_if_repeated();
        for key in self.those(false) {
            self.object.drop_property(key);
            if seen.as_mut().is_some_and(|seen| !seen.insert(tape.str(key))) {
                self.object.at(key + 1).note_repeated();
            } else if !open {
                let _: Option<()> = self.object.at(key + 1).shape(&error_text::UNDECLARED);
            }
        }
    }

    /// Returns true for a whole body or event that has none of its type's properties.
    fn is_unmatched(&self) -> bool {
        // Node 1 is the item in a list of one. Only a declared property starts a search.
        self.object.node <= 1 && self.count > 0 && self.those(true).next().is_none()
    }

    /// The names that were read, if any name occurs twice in the object.
    fn names_if_repeated(&self) -> Option<HashSet<Cow<'t, str>>> {
        let tape = self.object.tape;
        let is_repeated = self.index.as_ref().map_or_else(
            || tape.has_duplicate_keys(self.object.node),
            |index| index.has_duplicates,
        );
        is_repeated.then(|| self.those(true).map(|key| tape.str(key)).collect())
    }

    /// The keys that were read, or those that were not.
    fn those(&self, read: bool) -> impl Iterator<Item = u32> {
        (0..)
            .zip(self.keys())
            .filter(move |(position, _)| self.is_read(*position) == read)
            .map(|(_, key)| key)
    }

    /// All undeclared properties, decoded by `read`.
    pub fn rest_with<T>(&mut self, read: fn(Value<'t>) -> Option<T>) -> BTreeMap<String, T> {
        let tape = self.object.tape;
        let mut rest = BTreeMap::new();
        if self.is_all_read() {
            return rest;
        }
        self.refuse_omitted();
        let mut seen = self.names_if_repeated();
        for key in self.those(false) {
            tape.notes.count_undeclared(1);
            let name = tape.str(key);
            let value = self.object.at(key + 1);
            if seen.as_mut().is_some_and(|seen| !seen.insert(name.clone())) {
                value.note_repeated();
                continue;
            }
            let _excuse = value.excuse_null_entry();
            if let Some(value) = read(value)
                && self.object.spend_on_entry(&rest).is_some()
            {
                rest.insert(name.into_owned(), value);
            }
        }
        self.finish();
        rest
    }

    /// Like [`rest`](Self::rest), for a map that the schema doesn't declare. If a body has nothing
    /// else, its properties count as dropped, so that an error isn't mistaken for a result.
    pub fn implied_rest(&mut self) -> BTreeMap<String, Json> {
        if self.is_unmatched() { std::mem::take(&mut *self.undeclared()) } else { self.rest() }
    }

    /// Copies the undeclared properties without reading them. Ending the object then counts them as
    /// dropped, so the copy affects neither a union's choice nor the detection of failures.
    #[inline]
    pub fn undeclared(&self) -> UndeclaredProperties {
        if self.is_all_read() { UndeclaredProperties::default() } else { self.copy_unread() }
    }

    #[inline(never)]
    fn copy_unread(&self) -> UndeclaredProperties {
        let tape = self.object.tape;
        let mut copy = UndeclaredProperties::default();
        if tape.notes.faults() != self.faults {
            return copy;
        }

        for key in self.those(false).filter(|key| !tape.tracker.is_kept_by_other_variant(*key)) {
            if self.object.spend_on_entry(&*copy).is_none() {
                break;
            }
            copy.insert(tape.str(key).into_owned(), Json::copy(self.object.at(key + 1)));
        }
        copy
    }

    /// Marks every property as read.
    fn finish(&mut self) {
        (self.has_jumped, self.next.node) = (false, self.end);
    }
}
