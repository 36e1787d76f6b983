//! Constraints of numbers.

use crate::decimal::Decimal;
use crate::error_text;
use crate::value::Value;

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

    /// Records every constraint that the number violates.
    pub(crate) fn holds(&self, value: Value<'_>, digits: &str, number: f64) -> bool {
        let violates = |message: &dyn std::fmt::Display| {
            value.tolerates_or_notes(message);
        };
        let before = value.tape.notes.faults();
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
