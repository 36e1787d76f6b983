//! Constraints of numbers, and parsers for their usual notations.

use crate::json::{Value, error_text};
use counterpart_core::formats::decimal::Decimal;

/// The constraints of a number.
#[derive(Debug, Clone, Copy)]
pub struct Number {
    /// `minimum`
    pub minimum: f64,
    /// `maximum`
    pub maximum: f64,
    /// `exclusiveMinimum`
    pub exclusive_minimum: f64,
    /// `exclusiveMaximum`
    pub exclusive_maximum: f64,
    /// `multipleOf`, as written in the contract, so that the check is exact.
    pub multiple_of: Option<&'static str>,
}

impl Number {
    /// Any finite number.
    pub const ANY: Self = Self {
        minimum: f64::NEG_INFINITY,
        maximum: f64::INFINITY,
        exclusive_minimum: f64::NEG_INFINITY,
        exclusive_maximum: f64::INFINITY,
        multiple_of: None,
    };

    /// Whether a finite number is within the limits, and there is no other constraint.
    pub(crate) fn is_plainly_met(&self, number: f64) -> bool {
        (self.minimum..=self.maximum).contains(&number)
            && self.exclusive_minimum < number
            && number < self.exclusive_maximum
            && self.multiple_of.is_none()
    }

    /// Records every constraint that the number violates.
    pub(crate) fn holds(&self, value: Value<'_>, digits: &str, number: f64) -> bool {
        let violates = |message: &dyn std::fmt::Display| {
            value.tolerates_or_notes(message);
        };
        let before = value.tape.notes.faults();
        let number = if number.is_infinite() && value.ignores_limit() {
            f64::MAX.copysign(number)
        } else {
            number
        };
        if number.is_infinite() {
            let _: Option<()> = value.constraint(&error_text::OUT_OF_RANGE);
        }
        if number < self.minimum {
            violates(&error_text::minimum(self.minimum));
        }
        if number > self.maximum {
            violates(&error_text::maximum(self.maximum));
        }
        if number <= self.exclusive_minimum {
            violates(&error_text::exclusive_minimum(self.exclusive_minimum));
        }
        if number >= self.exclusive_maximum && number.is_finite() {
            violates(&error_text::exclusive_maximum(self.exclusive_maximum));
        }
        if let Some(of) = self.multiple_of
            && !Decimal::parse(digits).is_multiple(&Decimal::parse(of))
        {
            violates(&error_text::multiple_of(of));
        }
        value.tape.notes.faults() == before
    }
}

/// Parses the text of a JSON value if it is an integer of at most 18 digits, which cannot overflow.
///
/// For one digit, this halves the instructions of the general path.
#[inline]
pub(crate) fn short_integer(text: &[u8]) -> Option<i64> {
    if let [b'-', digits @ ..] = text { Some(-short_digits(digits)?) } else { short_digits(text) }
}

#[inline]
fn short_digits(digits: &[u8]) -> Option<i64> {
    if digits.len() > 18 {
        return None;
    }
    let append = |number: i64, digit: &u8| {
        digit.is_ascii_digit().then(|| number * 10 + i64::from(digit - b'0'))
    };
    digits.iter().try_fold(0, append)
}

/// Parses the text of a JSON value if it is a number of at most 15 characters without an exponent.
///
/// Its digits and the power of ten are both exact as `f64`, so their quotient is rounded correctly.
/// For `19.99`, this saves about 200 instructions.
#[inline]
pub(crate) fn short_float(text: &[u8]) -> Option<f64> {
    if let [b'-', digits @ ..] = text { Some(-short_decimal(digits)?) } else { short_decimal(text) }
}

#[inline]
fn short_decimal(mut rest: &[u8]) -> Option<f64> {
    const POWERS: [f64; 15] =
        [1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14];
    if rest.len() > POWERS.len() {
        return None;
    }
    let mut digits = 0_i64;
    let mut places = 0;
    while let [byte, after @ ..] = rest {
        match byte {
            b'0'..=b'9' => digits = digits * 10 + i64::from(byte - b'0'),
            b'.' => places = after.len(),
            _ => return None,
        }
        rest = after;
    }
    #[expect(clippy::cast_precision_loss, reason = "15 digits fit into the mantissa")]
    Some(digits as f64 / POWERS.get(places)?)
}

#[cfg(test)]
mod tests {
    use super::{short_float, short_integer};
    use counterpart_test_support::random::{Random, sample_or_all, seed};

    #[test]
    fn short_numbers_are_parsed_as_by_the_standard_library() {
        let mut random = Random::new(seed());
        for _ in 0..sample_or_all(20_000, 5_000_000) {
            let mut text = (random.number() >> random.below(64)).to_string();
            if random.percent(70) {
                text = format!(
                    "{text}.{}{}",
                    "0".repeat(random.below(4)),
                    random.number() >> random.below(64)
                );
            }
            let length = text.len();
            if random.percent(30) {
                text.insert(0, '-');
            }
            let float = text.parse().ok().filter(|_| length <= 15).map(f64::to_bits);
            assert_eq!(short_float(text.as_bytes()).map(f64::to_bits), float, "{text}");
            assert_eq!(
                short_integer(text.as_bytes()),
                text.parse().ok().filter(|_| length <= 18),
                "{text}"
            );
        }
    }

    #[test]
    fn other_values_are_left_to_the_general_parser() {
        for text in ["1e2", "1.5E-1", "null", "true", "\"", "\"12"] {
            assert_eq!(
                (short_float(text.as_bytes()), short_integer(text.as_bytes())),
                (None, None),
                "{text}"
            );
        }
    }
}
