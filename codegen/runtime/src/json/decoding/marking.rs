//! A tolerant server repairs JSON text, and then checks all rules as usual.
//!
//! A first pass in [`Mode::Marking`] finds the nodes that only need another spelling, and its
//! result is discarded. Take an object with the optional string `note` and the boolean `urgent`:
//!
//! ```text
//! {"note":null,"urgent":"True"} ── marks both ──▶ {"urgent":true} ── the decoder ──▶ Task
//! ```
//!
//! The second pass sees only the repaired text. So rules such as `minProperties` and `uniqueItems`
//! apply to what the handler gets, and none of them needs to know about tolerance.
//!
//! A valid value gets no marks, since a union first tries its variants strictly. Attempts leave no
//! marks either, so a union decodes its chosen variants once more.

use crate::json::decoding::meter::AnyMeter;
use crate::json::{Kind, Mode, Value, Writer};
use std::collections::BTreeSet;

/// The nodes to repair: each `null` is dropped with its name, and the others become booleans.
pub(crate) struct Marks(BTreeSet<u32>);

impl Marks {
    /// Takes the marks of a text that is going to be read in `mode`.
    pub(crate) fn take(root: Value<'_>, mode: Mode) -> Self {
        let marks = root.tape.notes.take_marks().into_iter();
        Self(marks.filter(|node| mode == Mode::Lenient || !root.at(*node).is_null()).collect())
    }

    /// Forgets the booleans in a value that was sent as JSON, where `1` is a number.
    pub(crate) fn forget_booleans(&mut self, json: Value<'_>) {
        let nodes = json.node..json.tape.after(json.node);
        self.0.retain(|node| !nodes.contains(node) || json.at(*node).is_null());
    }

    /// The repaired text of a value; `None` if it has no marks.
    pub(crate) fn repaired(&self, value: Value<'_>) -> Option<String> {
        self.has_any_in(value).then(|| {
            let mut w = Writer::default();
            self.write(value, &mut w);
            w.into_text()
        })
    }

    fn has_any_in(&self, value: Value<'_>) -> bool {
        self.0.range(value.node..value.tape.after(value.node)).next().is_some()
    }

    /// The depth of a tape limits the recursion.
    fn write(&self, value: Value<'_>, w: &mut Writer) {
        let tape = value.tape;
        match value.kind() {
            _ if !self.has_any_in(value) => w.raw(tape.raw(value.node)),
            Kind::Object => {
                // Dropping one of two equal names would hide that the object is invalid.
                let is_ambiguous = tape.has_duplicate_keys(value.node);
                w.begin();
                for key in tape.keys(value.node) {
                    let property = value.at(key + 1);
                    if is_ambiguous || !property.is_null() || !self.has_any_in(property) {
                        w.name(&tape.str(key));
                        self.write(property, w);
                    }
                }
                w.end();
            }
            Kind::Array => {
                w.begin_array();
                for item in tape.elements(value.node) {
                    w.next_item();
                    self.write(value.at(item), w);
                }
                w.end_array();
            }
            _ => w.raw(match value.spelled_boolean() {
                Some(true) => "true",
                Some(false) => "false",
                None => tape.raw(value.node),
            }),
        }
    }
}

impl Mode {
    /// An item of a stream without its marked properties; `None` if it has none.
    #[cold]
    pub(super) fn without_nulls<T>(
        self,
        json: &[u8],
        read: impl Fn(Value<'_>) -> Option<T>,
        meter: AnyMeter<'_>,
    ) -> Option<String> {
        if self != Self::Lenient || !json.windows(4).any(|four| four == b"null") {
            return None;
        }

        let tape = self.scan(json).ok()?.into_tape(Self::Marking, meter);
        let root = Value::root(&tape);
        let spent = root.spent_memory();
        drop(read(root));
        root.reset_memory(spent);

        let mut marks = Marks::take(root, self);
        marks.forget_booleans(root);
        marks.repaired(root)
    }
}

impl Value<'_> {
    /// Returns true in the first pass of a tolerant server, outside of attempts.
    #[inline]
    pub(crate) fn is_marking(self) -> bool {
        self.tape.mode.get() == Mode::Marking && !self.tape.notes.is_quiet()
    }

    /// Counts a departure from the schema, and marks it in the first pass of a tolerant server.
    #[cold]
    pub(crate) fn note_departure(self) {
        self.tape.notes.count_undeclared(1);
        if self.is_marking() {
            self.tape.notes.mark(self.node);
        }
    }

    /// Returns true for a `null` in the first pass of a tolerant server.
    #[cold]
    pub(crate) fn marks_null(self) -> bool {
        let is_dropped = self.tape.mode.get() == Mode::Marking && self.is_null();
        if is_dropped {
            self.note_departure();
        }
        is_dropped
    }

    /// In the first pass of a tolerant server, a boolean in another spelling.
    #[cold]
    pub(crate) fn respelled_boolean(self) -> Option<bool> {
        if self.tape.mode.get() != Mode::Marking {
            return None;
        }
        self.spelled_boolean().inspect(|_| self.note_departure())
    }

    fn spelled_boolean(self) -> Option<bool> {
        match self.tape.raw(self.node).trim_matches('"') {
            "1" | "True" | "TRUE" => Some(true),
            "0" | "False" | "FALSE" => Some(false),
            _ => None,
        }
    }
}
