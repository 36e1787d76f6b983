//! Decoding into the user's types. Each method first calls `check`, which enforces the schema.

use std::any::Any;
use std::cmp::Ordering;
use std::fmt::Display;
use std::ops::Bound;
use std::str::FromStr;
use std::time::SystemTime;

use counterpart_core::formats::Format;

use super::{Textual, is_number};
use crate::json::{Number, Value, error_text};
use crate::types::{Date, DateTime};
use counterpart_core::formats::decimal::Decimal;

/// A few bytes such as `1e-999999999` must not make a type expand them to a billion digits.
const MAX_EXPONENT: u32 = 1_000;

impl Value<'_> {
    /// A string, converted with `FromStr`. That gets the text of the result of `check`, which may
    /// be trimmed.
    ///
    /// If the type refuses a notation of a date or an instant that only tolerant clients accept, it
    /// gets that of RFC 3339.
    pub fn parsed<T: Textual, C: Display + 'static>(
        self,
        check: fn(Self) -> Option<C>,
    ) -> Option<T> {
        let checked = check(self)?;
        let text = checked.to_string();
        if is_number(&text) && standard_notation(&checked).is_none() {
            return self.parse_exactly(&text);
        }
        self.converted(text.parse().ok().or_else(|| standard_notation(&checked)?.parse().ok()))
    }

    /// Like [`parsed`](Self::parsed), for `format: date-time`.
    pub fn parsed_date_time<T: Textual>(self, check: fn(Self) -> Option<DateTime>) -> Option<T> {
        let checked = check(self)?;
        self.converted(
            checked.as_str().parse().ok().or_else(|| standard_notation(&checked)?.parse().ok()),
        )
    }

    /// A number, converted with `FromStr`. It is a violation if the type rounds it.
    pub fn parsed_number<T: Textual, C>(self, check: fn(Self) -> Option<C>) -> Option<T> {
        check(self)?;
        self.parse_exactly(self.digits()?)
    }

    /// A number of `format: float` or `double`, converted with `FromStr`, which may round it.
    pub fn parsed_float<T: Textual, C>(self, check: fn(Self) -> Option<C>) -> Option<T> {
        check(self)?;
        self.parse_number(self.digits()?)
    }

    /// Any value, converted with `Deserialize`.
    #[cfg(feature = "via-serde")]
    pub fn deserialized<T: serde::de::DeserializeOwned, C>(
        self,
        check: fn(Self) -> Option<C>,
    ) -> Option<T> {
        // The type gets the JSON as it was sent, so the check must not convert any of it.
        let _level = self.descend()?;
        check(self)?;
        self.converted(serde_json::from_str(self.tape.raw(self.node)).ok())
    }

    /// Like [`parsed`](Self::parsed), with `Deserialize`.
    #[cfg(feature = "via-serde")]
    pub fn deserialized_string<T: serde::de::DeserializeOwned, C: Display + 'static>(
        self,
        check: fn(Self) -> Option<C>,
    ) -> Option<T> {
        let checked = check(self)?;
        let deserialize = |text: &str| serde_json::from_slice::<T>(&crate::json::encode(text)).ok();
        self.converted(
            deserialize(&checked.to_string())
                .or_else(|| deserialize(&standard_notation(&checked)?)),
        )
    }

    /// Checks a number whose digits are kept: `100.00000000000000001` exceeds 100, although the
    /// nearest `f64` does not.
    pub fn exact(self, number: &Number) -> Option<()> {
        let digits = self.digits()?;
        let nearest: f64 = digits.parse().unwrap_or(f64::INFINITY);
        let limits =
            [number.minimum, number.maximum, number.exclusive_minimum, number.exclusive_maximum];
        let side = (nearest.is_finite() && limits.contains(&nearest))
            .then(|| compare_with_limit(digits, nearest));
        let compared = match side {
            Some(Ordering::Less) => nearest.next_down(),
            Some(Ordering::Greater) => nearest.next_up(),
            Some(Ordering::Equal) | None => nearest,
        };
        number.holds(self, digits, compared).then_some(())
    }

    /// Like [`exact`](Self::exact), for limits with more digits than an `f64` keeps. `others` holds
    /// the remaining constraints.
    pub fn exact_between(
        self,
        minimum: Bound<&str>,
        maximum: Bound<&str>,
        others: &Number,
    ) -> Option<()> {
        let number = Decimal::parse(self.digits()?);
        let is_high_enough = match minimum {
            Bound::Included(limit) if number < Decimal::parse(limit) => {
                self.tolerates_or_notes(&error_text::minimum(limit))
            }
            Bound::Excluded(limit) if number <= Decimal::parse(limit) => {
                self.tolerates_or_notes(&error_text::exclusive_minimum(limit))
            }
            _ => true,
        };
        let is_low_enough = match maximum {
            Bound::Included(limit) if number > Decimal::parse(limit) => {
                self.tolerates_or_notes(&error_text::maximum(limit))
            }
            Bound::Excluded(limit) if number >= Decimal::parse(limit) => {
                self.tolerates_or_notes(&error_text::exclusive_maximum(limit))
            }
            _ => true,
        };
        self.exact(others).filter(|()| is_high_enough && is_low_enough)
    }

    fn parse_exactly<T: Textual>(self, digits: &str) -> Option<T> {
        let parsed: T = self.parse_number(digits)?;
        let kept = parsed.to_string();
        if kept != digits && is_number(&kept) && Decimal::parse(&kept) != Decimal::parse(digits) {
            return self.constraint(&error_text::TOO_PRECISE);
        }
        Some(parsed)
    }

    /// Most types do not parse all notations of JSON, such as `1e2`, or `1.0` for an integer.
    fn parse_number<T: FromStr>(self, digits: &str) -> Option<T> {
        let exponent =
            digits.split_once(['e', 'E']).map_or(Ok(0), |(_, exponent)| exponent.parse::<i32>());
        let is_moderate = exponent.is_ok_and(|exponent| exponent.unsigned_abs() <= MAX_EXPONENT);
        if !is_moderate && self.byte() != b'"' {
            return self.constraint(&error_text::OUT_OF_RANGE);
        }
        let plain =
            || is_moderate.then(|| Decimal::parse(digits).to_plain().parse().ok()).flatten();
        self.converted(digits.parse().ok().or_else(plain))
    }

    /// The type's own error is dropped: it is not written for callers, and may repeat a secret.
    fn converted<T>(self, result: Option<T>) -> Option<T> {
        result.or_else(|| self.constraint(&error_text::UNSUPPORTED_VALUE))
    }

    /// Returns true if the value has a number that neither a 64-bit integer nor an `f64` can hold.
    #[cfg(feature = "serde")]
    pub(crate) fn has_long_number(self) -> bool {
        use crate::json::Kind;

        match self.kind() {
            Kind::Number => {
                let digits = self.tape.scalar(self.node);
                let is_kept = |nearest: f64| {
                    nearest.is_finite()
                        && Decimal::parse(&format!("{nearest:e}")) == Decimal::parse(digits)
                };
                digits.parse::<i64>().is_err()
                    && digits.parse::<u64>().is_err()
                    && !digits.parse().is_ok_and(is_kept)
            }
            Kind::Array => {
                self.tape.elements(self.node).any(|item| self.at(item).has_long_number())
            }
            Kind::Object => self.tape.keys(self.node).any(|key| self.at(key + 1).has_long_number()),
            Kind::Null | Kind::Boolean | Kind::String => false,
        }
    }
}

/// The notation of RFC 3339 for a [`Date`] or a [`DateTime`] that was sent in another one.
fn standard_notation(checked: &dyn Any) -> Option<String> {
    if let Some(date) = checked.downcast_ref::<Date>() {
        let (year, month, day) = date.parts();
        return (!Format::Date.is_match(date.as_str()))
            .then(|| format!("{year:04}-{month:02}-{day:02}"));
    }
    let instant = checked
        .downcast_ref::<DateTime>()
        .filter(|instant| !Format::DateTime.is_match(instant.as_str()))?;
    Some(DateTime::try_from(SystemTime::from(instant)).ok()?.to_string())
}

/// An `f64` only tells how the contract wrote a limit if that has at most 15 digits. Other limits
/// count as equal.
fn compare_with_limit(digits: &str, limit: f64) -> Ordering {
    let written = format!("{limit:.14e}");
    if written.parse() == Ok(limit) {
        Decimal::parse(digits).cmp(&Decimal::parse(&written))
    } else {
        Ordering::Equal
    }
}
