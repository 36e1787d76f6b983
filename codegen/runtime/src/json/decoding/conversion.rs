//! Values of the wrong JSON type, and omitted lists, that can only mean one thing.
//!
//! These are the rules of [`Mode::Converting`]. Each starts where a check has failed, so that mode
//! reads whatever [`Mode::Tolerant`] reads, in the same way and at the same cost. None applies in a
//! union, where a value's type tells the variants apart.

use crate::json::scan::number_len;
use crate::json::{Kind, Mode, Value, error_text};
use counterpart_formats::decimal::Decimal;
use std::borrow::Cow;
use std::fmt::LowerExp;

/// The longest exponent in a string, with its sign. A custom type may expand it to digits.
const MAX_EXPONENT_LENGTH: usize = 4;

impl<'t> Value<'t> {
    /// Returns true if this value may be converted.
    #[cold]
    pub(crate) fn is_convertible(self) -> bool {
        let tape = self.tape;
        let is_in_union = tape.limits.has_levels() || tape.visits.is_open();
        matches!(tape.mode.get(), Mode::Converting | Mode::Trial) && !is_in_union
    }

    /// Reads a string without a format. A number becomes its text, with every digit.
    #[inline]
    pub(crate) fn str_or_digits(self) -> Option<Cow<'t, str>> {
        if self.kind() == Kind::Number && self.is_convertible() {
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
        let digits = self.plain().filter(|_| self.is_convertible()).filter(is_number);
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
    pub(super) fn omitted<T>(self, name: &str, read: fn(Value<'_>) -> Option<T>) -> Option<T> {
        if !self.is_convertible() || failure_property(self, name).is_some() {
            return None;
        }
        // Without tolerance, a limit such as `minItems` refuses the empty value.
        [b"[]", b"{}"].into_iter().find_map(|empty| Mode::Response.read(empty, read).ok())
    }
}

/// The property by which an object reports a failure in one of the usual ways. Some documents
/// declare these next to the items. The property `list` leads to the items, whatever its name is.
pub(crate) fn failure_property(object: Value<'_>, list: &str) -> Option<&'static str> {
    ["error", "errors", "ok", "success", "status"].into_iter().filter(|name| *name != list).find(
        |name| {
            object.get(name).is_some_and(|value| match *name {
                "ok" | "success" => value.is_text("false"),
                "status" => value.is_text(r#""error""#),
                _ => has_content(value),
            })
        },
    )
}

pub(crate) fn has_content(value: Value<'_>) -> bool {
    match value.kind() {
        Kind::Array | Kind::Object => value.nodes() > 1,
        _ => !matches!(value.tape.raw(value.node), "null" | "false" | "0" | r#""""#),
    }
}
