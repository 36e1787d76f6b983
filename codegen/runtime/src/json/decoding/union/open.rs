//! Unions to which servers may add variants. In a response, a value of another variant is kept as
//! JSON.
//!
//! That is the last resort, as an unlisted value is for an open enumeration:
//!
//! - An enclosing union first tries its variants without it, also with tolerance.
//! - Of several unions that are tried for the same value, the outermost one keeps it.
//! - A known variant with a fault is an error. It is known if a discriminator names it, or if only
//!   a limit rules it out.
//!
//! A variant never holds a value that has [the tag of another one](super::tags), or a new tag.

use super::cache::Purpose;
use super::probe::Probe;
use super::slots::Union;
use super::{ReadVariant, SchemaId, Selection, Selector, UnionRule, Variants};
use crate::json::{Decode, Json, Tape, Value};
use std::ops::ControlFlow::{self, Break, Continue};

/// Like [`ReadVariant`], but it can also read the text of a survey.
pub type ReadOnAnyTape<T> = for<'t> fn(Value<'t>) -> Option<T>;

/// A union without a discriminator, or with one that is a field of its variants.
pub struct OpenUnion<'u, T> {
    /// The property that selects a variant.
    pub selector: Option<Selector>,
    /// The variants that the contract lists.
    pub variants: &'u [ReadOnAnyTape<T>],
    /// The variant for other values.
    pub unrecognized: fn(Json) -> T,
}

impl<'t, T> Variants<'t, T> for OpenUnion<'_, T> {
    fn count(&self) -> usize {
        self.variants.len()
    }

    fn read(&self, index: usize, value: Value<'t>) -> Option<T> {
        let _reading = VariantReading::new(value.tape, Some(value.node));
        self.variants.get(index)?(value)
    }

    fn unrecognized(&self) -> Option<fn(Json) -> T> {
        Some(self.unrecognized)
    }

    fn survey(&self, index: usize, value: Value<'_>) {
        if let Some(read) = self.variants.get(index) {
            read(value);
        }
    }
}

/// While it exists, the tape tells whether the variant that is being read is only tried, or has
/// been selected.
#[doc(hidden)]
pub struct VariantReading<'t> {
    tape: &'t Tape<'t>,
    outer: Option<u32>,
}

impl<'t> VariantReading<'t> {
    #[inline]
    fn new(tape: &'t Tape<'t>, tried: Option<u32>) -> Self {
        Self { tape, outer: tape.tried.replace(tried) }
    }
}

impl Drop for VariantReading<'_> {
    #[inline]
    fn drop(&mut self) {
        self.tape.tried.set(self.outer);
    }
}

impl<'t> Value<'t> {
    /// Like [`untagged`](Self::untagged), for an open union.
    #[doc(hidden)]
    pub fn open_union<T>(
        self,
        schema: SchemaId,
        rule: UnionRule<T>,
        union: &OpenUnion<'_, T>,
    ) -> Option<T>
    where
        T: Clone + 'static,
    {
        let by_trying = || self.untagged_by(union.selector, schema, rule, union);
        let Some(selector) = union.selector else { return by_trying() };
        let step = match self.selection(selector, union.variants.len()) {
            Selection::Variant(_) => self.known_variant(),
            Selection::Unknown => self.unknown_variant(),
            Selection::Undecided => return by_trying(),
        };
        match step {
            Break(json) => json.map(union.unrecognized),
            Continue(_reading) => {
                let variants: &[ReadVariant<'t, T>] = union.variants;
                self.selected_or(selector, variants, by_trying)
            }
        }
    }

    /// The first step of an open union with a discriminator. It either yields the JSON of an
    /// unrecognized value, or continues as a closed union does.
    #[doc(hidden)]
    pub fn open_tag(
        self,
        tag: Option<&str>,
        known: &[&str],
    ) -> ControlFlow<Option<Json>, VariantReading<'t>> {
        match tag {
            Some(tag) if known.contains(&tag) => self.known_variant(),
            Some(_) => self.unknown_variant(),
            None => Continue(VariantReading::new(self.tape, Some(self.node))),
        }
    }

    fn known_variant(self) -> ControlFlow<Option<Json>, VariantReading<'t>> {
        if self.tape.probes.current.get() == Probe::ByDiscriminators {
            return Break(Some(Json::null()));
        }
        Continue(VariantReading::new(self.tape, None))
    }

    #[cold]
    fn unknown_variant(self) -> ControlFlow<Option<Json>, VariantReading<'t>> {
        if self.may_be_unrecognized() {
            Break(self.unrecognized())
        } else {
            Continue(VariantReading::new(self.tape, None))
        }
    }

    /// Returns true if a value that no variant accepts belongs to none of them.
    pub(super) fn is_of_new_variant(self, union: &dyn Union<'t>) -> bool {
        let has_match = || {
            let variants = 0..union.outline().variants;
            let matches: Vec<usize> =
                variants.filter(|variant| self.is_variant(union, *variant)).collect();
            if matches.is_empty() {
                return false;
            }
            let excluded = self.variants_with_other_tags(union);
            matches.iter().any(|variant| !excluded.contains(variant))
        };
        let is_known = || self.probe(Probe::ByDiscriminators, has_match);
        self.may_be_unrecognized()
            && (self.tape.probes.current.get() == Probe::ByDiscriminators || !is_known())
    }

    fn may_be_unrecognized(self) -> bool {
        let is_tolerance_untried = self.tape.has_tolerance.get() && !self.is_tolerant();
        // A server that sends `null` means that there is no value, and not that there is a new kind
        // of value.
        !self.is_null()
            && !is_tolerance_untried
            && self.tape.tried.get() != Some(self.node)
            && self.accepts_unlisted()
    }

    /// The JSON of an unrecognized value. A trial gets a placeholder, since each enclosing variant
    /// would copy the text again.
    pub(super) fn unrecognized(self) -> Option<Json> {
        let purpose = &self.tape.verdicts.purpose;
        if purpose.get() == Purpose::Result {
            return Json::decode(self);
        }
        purpose.set(Purpose::Verdict);
        self.tape.notes.count_undeclared(self.tape.after(self.node) - self.node);
        Some(Json::null())
    }
}
