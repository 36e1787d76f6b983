//! Values of the wrong JSON type, and omitted lists, that can only mean one thing.
//!
//! These are the rules of [`Mode::Converting`]. Each starts where a check has failed, so that mode
//! reads whatever [`Mode::Tolerant`] reads, in the same way and at the same cost. None applies in a
//! union, where a value's type tells the variants apart.

use super::failure::{FailureSign, Grade};
use crate::json::scan::number_len;
use crate::json::{Kind, Mode, Value, error_text};
use counterpart_core::formats::decimal::Decimal;
use std::borrow::Cow;
use std::fmt::LowerExp;

/// The longest exponent in a string, with its sign. A custom type may expand it to digits.
const MAX_EXPONENT_LENGTH: usize = 4;

impl<'t> Value<'t> {
    /// Returns true if this value may be converted, and records that the text needs conversions.
    #[cold]
    pub(crate) fn begin_conversion(self) -> bool {
        let tape = self.tape;
        let is_in_union = tape.limits.has_levels() || tape.visits.is_open();
        if is_in_union || !matches!(tape.mode.get(), Mode::Converting | Mode::Trial) {
            return false;
        }
        tape.has_conversions.set(true);
        true
    }

    /// Reads a string without a format. A number becomes its text, with every digit.
    #[inline]
    pub(crate) fn str_or_digits(self) -> Option<Cow<'t, str>> {
        if self.kind() == Kind::Number && self.begin_conversion() {
            return Some(Cow::Borrowed(self.tape.scalar(self.node)));
        }
        self.str()
    }

    /// Returns the JSON number that a string consists of, or records that this is no number.
    #[cold]
    pub(super) fn converted_digits(self) -> Option<&'t str> {
        let is_number = |text: &&str| {
            let exponent = text.split_once(['e', 'E']).map_or("", |(_, exponent)| exponent);
            number_len(text.as_bytes()) == Some(text.len()) && exponent.len() <= MAX_EXPONENT_LENGTH
        };
        let digits = self.plain().filter(|_| self.begin_conversion()).filter(is_number);
        digits.or_else(|| self.shape(&error_text::NUMBER))
    }

    /// Records a violation if a string was converted to a float that isn't the same decimal.
    /// Servers put a number in quotes so that it isn't rounded.
    #[inline]
    pub(super) fn unless_rounded<F: LowerExp + Into<f64> + Copy>(self, float: F) -> Option<F> {
        if self.byte() == b'"' { self.unless_string_is_rounded(float) } else { Some(float) }
    }

    #[cold]
    fn unless_string_is_rounded<F: LowerExp + Into<f64> + Copy>(self, float: F) -> Option<F> {
        let Some(digits) = self.plain().filter(|_| !self.tape.lax.get()) else {
            return Some(float);
        };
        let is_same = || Decimal::parse(&format!("{float:e}")) == Decimal::parse(digits);
        if float.into().is_finite() && is_same() {
            return Some(float);
        }
        self.constraint(&error_text::TOO_PRECISE)
    }

    /// Returns the empty list or map for a required property that this object omits.
    #[cold]
    pub(super) fn omitted<T>(self, read: fn(Value<'_>) -> Option<T>) -> Option<T> {
        let is_likely = |sign: FailureSign| sign.grade >= Grade::Likely;
        let has_failed = || match self.node {
            0 => self.failure_signs().any(is_likely),
            _ => self.nested_failure_signs().any(is_likely),
        };
        if !self.begin_conversion() || has_failed() {
            return None;
        }
        // Without tolerance, a limit such as `minItems` refuses the empty value.
        [b"[]", b"{}"].into_iter().find_map(|empty| Mode::Response.read(empty, read).ok())
    }
}
