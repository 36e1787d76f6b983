//! Reading values that depart from their schema, as far as their Rust types can hold them.
//!
//! Tolerance only begins where a check has failed, so a valid value is read in the same way as
//! without it. In a union, the variants are first tried without tolerance. If none matches,
//! departures count like undeclared properties, so that the closest variant is selected.

use crate::json::decoding::notes::Attempt;
use crate::json::{Mode, Value};
use counterpart_core::formats::Format;
use std::fmt;

/// While it exists, values are read without tolerance and their violations are discarded.
pub(crate) struct Excuse<'t> {
    value: Value<'t>,
    mode: Mode,
    attempt: Attempt,
}

impl Drop for Excuse<'_> {
    fn drop(&mut self) {
        let tape = self.value.tape;
        tape.mode.set(self.mode);
        if !tape.notes.end_attempt(self.attempt) {
            self.value.note_departure();
        }
    }
}

impl<'t> Value<'t> {
    #[inline]
    pub(crate) fn is_tolerant(self) -> bool {
        self.tape.mode.get().is_tolerant()
    }

    /// Returns true if reading goes on although a check has failed.
    #[cold]
    pub(crate) fn tolerates(self) -> bool {
        if self.is_tolerant() {
            self.tape.notes.count_undeclared(1);
        }
        self.is_tolerant()
    }

    /// Records the violation of a constraint that the Rust type does not depend on, unless it is
    /// tolerated.
    #[cold]
    pub(crate) fn tolerates_or_notes(self, message: &dyn fmt::Display) -> bool {
        self.tolerates() || self.constraint::<()>(message).is_some()
    }

    /// Returns true for a `null` that is read as an empty collection. Go writes its empty slices
    /// and maps that way.
    #[cold]
    pub(crate) fn is_tolerated_null(self) -> bool {
        self.is_null() && self.tolerates()
    }

    /// A string that does not have its format. `read` knows other spellings.
    #[cold]
    pub(crate) fn respelled<T>(
        self,
        format: Format,
        read: impl FnOnce() -> Option<T>,
    ) -> Option<T> {
        let found = if self.is_tolerant() { read() } else { None };
        // A timestamp is no departure, so that a union prefers it to a date or a URI, which can
        // hold the same text.
        found
            .filter(|_| format == Format::DateTime || self.tolerates())
            .or_else(|| self.constraint(&format.message()))
    }

    #[cold]
    pub(crate) fn excuse(self) -> Excuse<'t> {
        let tape = self.tape;
        Excuse {
            value: self,
            mode: tape.mode.replace(tape.mode.get().exact()),
            attempt: tape.notes.begin_attempt(),
        }
    }

    /// For an optional property: returns true for a `null` that is read as absent, unless its type
    /// allows it.
    #[inline]
    pub(crate) fn is_excusable_null(self) -> bool {
        let mode = self.tape.mode.get();
        matches!(mode, Mode::Marking | Mode::Tolerant | Mode::Converting | Mode::Trial)
            && self.is_null()
    }

    #[inline]
    pub(crate) fn excuse_null(self) -> Option<Excuse<'t>> {
        if self.is_excusable_null() { Some(self.excuse()) } else { None }
    }

    /// The same for an entry of a map. Its name is data, which a server must not lose.
    #[inline]
    pub(crate) fn excuse_null_entry(self) -> Option<Excuse<'t>> {
        if self.is_tolerant() && self.is_null() { Some(self.excuse()) } else { None }
    }

    /// Selects the variant of a union without tolerance, and with it only if there is no such
    /// variant.
    pub(crate) fn exact_first<T>(self, select: impl Fn() -> Option<T>) -> Option<T> {
        let mode = self.tape.mode.get();
        if !mode.is_exact() {
            self.tape.mode.set(mode.exact());
            let exact = select();
            self.tape.mode.set(mode);
            if exact.is_some() {
                return exact;
            }
        }
        select()
    }
}
