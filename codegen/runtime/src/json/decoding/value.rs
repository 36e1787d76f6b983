//! A value of a JSON text, and the decoding of scalars.

use crate::json::rules::number::{short_float, short_integer};
use crate::json::scan::number_len;
use crate::json::{Decode, Number, Tape, Text, ViolationKind, error_text};
use counterpart_core::formats::decimal::Decimal;
use std::borrow::Cow;
use std::fmt;

/// The type of a JSON value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Kind {
    /// The value `null`.
    Null,
    /// The values `true` and `false`.
    Boolean,
    /// A number.
    Number,
    /// A string.
    String,
    /// An array.
    Array,
    /// An object.
    Object,
}

/// A type as defined by JSON Schema, which distinguishes integers from other numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum JsonType {
    /// `null`
    Null,
    /// `boolean`
    Boolean,
    /// `integer`: a number without a fraction, whatever its notation.
    Integer,
    /// `number`
    Number,
    /// `string`
    String,
    /// `array`
    Array,
    /// `object`
    Object,
}

/// A value of a JSON text.
#[derive(Clone, Copy)]
pub struct Value<'t> {
    pub(crate) tape: &'t Tape<'t>,
    pub(crate) node: u32,
}

impl fmt::Debug for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.tape.raw(self.node))
    }
}

/// Copies a text. `to_owned` allocates through a general function, which costs 40 instructions
/// more.
#[inline]
pub(crate) fn owned(text: &str) -> String {
    Box::<str>::from(text).into_string()
}

/// A limit as its document has it: 0.1, and not the 0.10000000149 that the `f32` holds.
fn as_written(limit: f32) -> f64 {
    let exact = f64::from(limit);
    if exact.fract() == 0.0 { exact } else { limit.to_string().parse().unwrap_or(exact) }
}

/// Generates methods for an integer type: with limits, its general case with any notation, and as a
/// multiple.
macro_rules! integers {
    ($($type:ident $any:ident $multiple:ident;)*) => { $(
        /// An integer with inclusive limits.
        pub fn $type(self, minimum: $type, maximum: $type) -> Option<$type> {
            let short = self.tape.scalar_bytes(self.node).and_then(short_integer).and_then(|short| short.try_into().ok());
            short.filter(|integer| (minimum..=maximum).contains(integer)).or_else(|| self.$any(minimum, maximum))
        }
        #[inline(never)]
        fn $any(self, minimum: $type, maximum: $type) -> Option<$type> {
            let integer = self.digits()?.parse().ok().or_else(|| self.written_otherwise()?.try_into().ok());
            if let Some(integer) = integer.filter(|integer| minimum <= *integer && *integer <= maximum) {
                return Some(integer);
            }
            if integer.is_some() && self.tolerates() {
                return integer;
            }
            let (minimum, maximum) = (i128::from(minimum), i128::from(maximum));
            if integer.is_none() && self.is_unbounded_integer(minimum, maximum) && self.ignores_limit() {
                return Some(0);
            }
            self.refuse_integer(minimum, maximum)
        }
        /// An integer with inclusive limits that is a multiple of `of`.
        pub fn $multiple(self, minimum: $type, maximum: $type, of: $type) -> Option<$type> {
            let integer = self.$type(minimum, maximum)?;
            if integer.checked_rem(of) == Some(0) {
                return Some(integer);
            }
            self.tolerates_or_notes(&error_text::multiple_of(of)).then_some(integer)
        }
    )* };
}

impl<'t> Value<'t> {
    /// The value of the whole text.
    pub fn root(tape: &'t Tape<'t>) -> Self {
        Self { tape, node: 0 }
    }

    #[inline]
    pub(crate) fn at(self, node: u32) -> Self {
        Self { tape: self.tape, node }
    }

    #[inline]
    pub(crate) fn byte(self) -> u8 {
        self.tape.byte(self.node)
    }

    /// The JSON type of the value.
    pub fn kind(self) -> Kind {
        match self.byte() {
            b'{' => Kind::Object,
            b'[' => Kind::Array,
            b'"' => Kind::String,
            b't' | b'f' => Kind::Boolean,
            b'n' => Kind::Null,
            _ => Kind::Number,
        }
    }

    /// Whether the value is null.
    pub fn is_null(self) -> bool {
        self.byte() == b'n'
    }

    /// Records a violation of the value, or of a missing property `member`.
    #[cold]
    #[inline(never)]
    pub fn note(self, kind: ViolationKind, member: Option<&str>, message: &dyn fmt::Display) {
        self.tape.notes.note(self.node, member, kind, message);
    }

    /// Records a violated constraint.
    #[cold]
    pub fn constraint<T>(self, message: &dyn fmt::Display) -> Option<T> {
        self.note(ViolationKind::Constraint, None, message);
        None
    }

    /// Records a wrong JSON type.
    #[cold]
    pub fn shape<T>(self, message: &dyn fmt::Display) -> Option<T> {
        self.note(ViolationKind::Shape, None, message);
        None
    }

    /// A value of a named type.
    pub fn value<T: Decode>(self) -> Option<T> {
        T::decode(self)
    }

    /// A value that `read` decodes.
    pub fn with<T>(self, read: fn(Self) -> Option<T>) -> Option<T> {
        read(self)
    }

    /// A number that `read` decodes, which may also be in a string.
    pub fn quoted<T>(self, read: fn(Self) -> Option<T>) -> Option<T> {
        let outer = self.tape.lax.replace(true);
        let number = read(self);
        self.tape.lax.set(outer);
        number
    }

    /// Null, or a value that `read` decodes.
    pub fn nullable<T>(self, read: fn(Self) -> Option<T>) -> Option<Option<T>> {
        if self.is_null() { Some(None) } else { read(self).map(Some) }
    }

    /// A property, if the value is an object that has it.
    #[inline]
    pub(crate) fn get(self, name: &str) -> Option<Self> {
        self.tape.member(self.node, name).map(|node| self.at(node))
    }

    /// A string, borrowed if it contains no escapes.
    #[inline]
    pub fn str(self) -> Option<Cow<'t, str>> {
        if let Some(text) = self.plain() {
            Some(Cow::Borrowed(text))
        } else {
            self.unescaped().map(Cow::Owned)
        }
    }

    /// A string without escapes.
    #[inline]
    pub(crate) fn plain(self) -> Option<&'t str> {
        self.tape.as_plain_str(self.node)
    }

    #[inline(never)]
    fn unescaped(self) -> Option<String> {
        if self.byte() == b'"' {
            Some(self.tape.str(self.node).into_owned())
        } else {
            self.shape(&error_text::STRING)
        }
    }

    /// A string.
    pub fn string(self) -> Option<String> {
        if let Some(text) = self.plain() { Some(owned(text)) } else { self.any_plain_string() }
    }

    #[inline(never)]
    fn any_plain_string(self) -> Option<String> {
        self.str_or_digits().map(Cow::into_owned)
    }

    /// A string with a minimum and maximum number of characters.
    #[inline]
    pub fn text(self, min: usize, max: usize) -> Option<String> {
        self.boxed_text(min, max).map(str::into_string)
    }

    /// Like [`text`](Self::text), as a `Box<str>`. Its two words are returned in registers instead
    /// of through memory.
    #[doc(hidden)]
    pub fn boxed_text(self, min: usize, max: usize) -> Option<Box<str>> {
        if let Some(text) =
            self.plain().filter(|text| crate::json::rules::pattern::fits(text, min, max))
        {
            return Some(text.into());
        }
        self.any_boxed_text(min, max)
    }

    #[inline(never)]
    fn any_boxed_text(self, min: usize, max: usize) -> Option<Box<str>> {
        let text = self.str_or_digits()?;
        let fits = crate::json::rules::pattern::fits(&text, min, max)
            || self.tolerates_or_notes(&error_text::characters(min, max));
        fits.then(|| text.into())
    }

    /// A string with constraints.
    pub fn text_where(self, text: &Text) -> Option<String> {
        text.read(self)
    }

    /// A boolean.
    pub fn boolean(self) -> Option<bool> {
        match self.byte() {
            b't' => Some(true),
            b'f' => Some(false),
            _ => self.respelled_boolean().or_else(|| self.shape(&error_text::BOOLEAN)),
        }
    }

    /// The text of a number.
    pub(crate) fn digits(self) -> Option<&'t str> {
        match self.byte() {
            b'-' | b'0'..=b'9' => return Some(self.tape.scalar(self.node)),
            b'"' if self.tape.lax.get() => {
                let text = self
                    .tape
                    .plain_str(self.node)
                    .filter(|text| number_len(text.as_bytes()) == Some(text.len()));
                if text.is_some() {
                    return text;
                }
            }
            _ => {}
        }
        self.converted_digits()
    }

    integers! {
        i32 any_i32 i32_multiple;
        i64 any_i64 i64_multiple;
        u32 any_u32 u32_multiple;
        u64 any_u64 u64_multiple;
    }

    /// Parses notations such as `1.0` and `1e2`, which are integers in JSON Schema.
    #[cold]
    fn written_otherwise(self) -> Option<i128> {
        Decimal::parse(self.digits()?).to_integer()
    }

    /// Returns true for an integer on whose side the only bound is that of 64 bits.
    #[cold]
    fn is_unbounded_integer(self, minimum: i128, maximum: i128) -> bool {
        let Some(digits) = self.digits().filter(|digits| Decimal::parse(digits).is_integer())
        else {
            return false;
        };
        if digits.starts_with('-') {
            minimum <= i128::from(i64::MIN)
        } else {
            maximum >= i128::from(i64::MAX)
        }
    }

    #[cold]
    fn refuse_integer<T>(self, minimum: i128, maximum: i128) -> Option<T> {
        if self.digits().is_some_and(|digits| Decimal::parse(digits).is_integer()) {
            return self.constraint(&error_text::integer_range(minimum, maximum));
        }
        self.shape(&error_text::INTEGER)
    }

    /// A number that fits into an `f64`, with inclusive limits.
    pub fn f64(self, minimum: f64, maximum: f64) -> Option<f64> {
        self.f64_where(&Number { minimum, maximum, ..Number::ANY })
    }

    /// A number with constraints.
    pub fn f64_where(self, number: &Number) -> Option<f64> {
        let short = self.tape.scalar_bytes(self.node).and_then(short_float);
        short.filter(|value| number.is_plainly_met(*value)).or_else(|| self.any_f64(number))
    }

    #[inline(never)]
    fn any_f64(self, number: &Number) -> Option<f64> {
        let digits = self.digits()?;
        let value = self.unless_rounded(digits.parse().unwrap_or(f64::INFINITY))?;
        if number.holds(self, digits, value) { Some(value) } else { None }
    }

    /// A number that fits into an `f32`, with inclusive limits.
    pub fn f32(self, minimum: f32, maximum: f32) -> Option<f32> {
        let value = self.unless_rounded(self.digits()?.parse().unwrap_or(f32::INFINITY))?;
        if minimum < value && value < maximum {
            return Some(value);
        }
        let (minimum, maximum) = (as_written(minimum), as_written(maximum));
        self.f32_where(&Number { minimum, maximum, ..Number::ANY })
    }

    /// A number that fits into an `f32`, with constraints.
    pub fn f32_where(self, number: &Number) -> Option<f32> {
        let value = self.unless_rounded(self.digits()?.parse().unwrap_or(f32::INFINITY))?;
        if value.is_infinite() {
            return self.constraint(&error_text::OUT_OF_RANGE);
        }
        // the limits apply to the number as written, not to the nearest `f32`
        self.f64_where(number).map(|_| value)
    }
}
