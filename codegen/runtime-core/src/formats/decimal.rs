//! Decimal numbers, for exact comparisons and multiples.
//!
//! ```
//! use counterpart_core::formats::decimal::Decimal;
//!
//! let cent = Decimal::parse("0.01");
//! assert!(Decimal::parse("1234567.89").is_multiple(&cent));
//! assert!(!Decimal::parse("0.0100000000001").is_multiple(&cent));
//! assert_eq!(Decimal::from_f64(0.01), Some(cent));
//! assert!(Decimal::from(9_007_199_254_740_993) > Decimal::parse("9007199254740992.0"));
//! ```

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};

/// A number as `±0.d₁d₂d₃... × 10^exponent`, where the first and the last digit are not 0. Zero has
/// no digits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Decimal {
    negative: bool,
    digits: Vec<u8>,
    exponent: i64,
}

impl Decimal {
    /// Parses a valid JSON number. The result for any other text has no meaning; see
    /// [`Self::try_parse`].
    pub fn parse(text: &str) -> Self {
        let (negative, text) = text.strip_prefix('-').map_or((false, text), |rest| (true, rest));
        let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let all = whole.bytes().chain(fraction.bytes());
        let zeros = all.clone().take_while(|digit| *digit == b'0').count();
        let mut digits: Vec<u8> =
            all.skip(zeros).map(|digit| digit.wrapping_sub(b'0').min(9)).collect();
        while digits.last() == Some(&0) {
            digits.pop();
        }
        if digits.is_empty() {
            return Self { negative: false, digits, exponent: 0 };
        }
        let length = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
        let exponent = exponent_of(exponent).saturating_add(length(whole.len()) - length(zeros));
        Self { negative, digits, exponent }
    }

    /// Parses a text if it is a JSON number. Zeros in front are allowed.
    pub fn try_parse(text: &str) -> Option<Self> {
        let is_digits =
            |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
        let unsigned = text.trim_prefix('-');
        let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, "0"));
        let exponent = exponent.trim_prefix(['+', '-']);
        [whole, fraction, exponent].into_iter().all(is_digits).then(|| Self::parse(text))
    }

    /// The shortest decimal number that is read as this `f64`, which is how JSON writes it. `None`
    /// unless it is finite.
    pub fn from_f64(number: f64) -> Option<Self> {
        number.is_finite().then(|| Self::parse(&format!("{number:e}")))
    }

    /// The number without an exponent, and without zeros at the end of a fraction. The caller
    /// limits the exponent.
    pub fn to_plain(&self) -> String {
        let digits: String = self.digits.iter().map(|digit| char::from(b'0' + digit)).collect();
        let zeros = |count: i64| "0".repeat(usize::try_from(count).unwrap_or_default());
        let sign = if self.negative { "-" } else { "" };
        match digits.split_at_checked(usize::try_from(self.exponent).unwrap_or_default()) {
            Some(("", "")) => "0".to_owned(),
            Some(("", _)) => format!("{sign}0.{}{digits}", zeros(-self.exponent)),
            Some((_, "")) | None => format!("{sign}{digits}{}", zeros(self.exponent - self.len())),
            Some((whole, fraction)) => format!("{sign}{whole}.{fraction}"),
        }
    }

    #[inline]
    fn len(&self) -> i64 {
        i64::try_from(self.digits.len()).unwrap_or(i64::MAX)
    }

    /// Whether the number has no fraction.
    #[inline]
    pub fn is_integer(&self) -> bool {
        self.digits.is_empty() || self.exponent >= self.len()
    }

    /// The number as an integer, if it is one and fits.
    pub fn to_integer(&self) -> Option<i128> {
        const MOST: i64 = 38;
        if !self.is_integer() || self.exponent > MOST {
            return None;
        }
        let zeros = u32::try_from(self.exponent - self.len()).ok()?;
        let magnitude = self.digits.iter().try_fold(0_i128, |value, digit| {
            value.checked_mul(10).and_then(|value| value.checked_add(i128::from(*digit)))
        });
        let magnitude = magnitude?.checked_mul(10_i128.checked_pow(zeros)?)?;
        Some(if self.negative { -magnitude } else { magnitude })
    }

    /// Whether the number satisfies `multipleOf: of`. Only zero is a multiple of zero.
    pub fn is_multiple(&self, of: &Self) -> bool {
        /// The product of two numbers with so many digits fits into `u128`.
        const SHORT: usize = 18;
        if self.digits.is_empty() || of.digits.is_empty() {
            return self.digits.is_empty();
        }
        // the digits never end in 0, so a number with a smaller exponent cannot be a multiple
        let shift = self
            .exponent
            .saturating_sub(self.len())
            .saturating_sub(of.exponent.saturating_sub(of.len()));
        let Ok(shift) = u64::try_from(shift) else { return false };
        if of.digits.len() > SHORT {
            return divides_long(&of.digits, &self.digits, shift);
        }
        let modulus = of.digits.iter().fold(0, |value, digit| value * 10 + u128::from(*digit));
        let rest =
            self.digits.iter().fold(0, |rest, digit| (rest * 10 + u128::from(*digit)) % modulus);
        (rest * power_of_ten(shift, modulus)).is_multiple_of(modulus)
    }
}

impl From<i128> for Decimal {
    fn from(integer: i128) -> Self {
        Self::parse(&integer.to_string())
    }
}

/// Whether `divisor` divides the `digits` followed by `zeros` zeros, by long division.
fn divides_long(divisor: &[u8], digits: &[u8], zeros: u64) -> bool {
    // A zero adds the factors 2 and 5, of which the divisor has fewer than four for each digit.
    let zeros = usize::try_from(zeros).unwrap_or(usize::MAX).min(4 * divisor.len());
    // With one more digit in front, both have the same length, and compare like numbers.
    let divisor = [&[0], divisor].concat();
    let mut rest = vec![0; divisor.len()];
    for digit in digits.iter().copied().chain(std::iter::repeat_n(0, zeros)) {
        rest.remove(0);
        rest.push(digit);
        while rest >= divisor {
            let mut borrow = 0;
            for (digit, subtrahend) in rest.iter_mut().zip(&divisor).rev() {
                let difference = 10 + *digit - subtrahend - borrow;
                (*digit, borrow) = (difference % 10, u8::from(difference < 10));
            }
        }
    }
    rest.iter().all(|digit| *digit == 0)
}

/// Parses an exponent. It saturates at the limits of `i32`, far beyond any number that is compared.
fn exponent_of(text: &str) -> i64 {
    let (negative, digits) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text.trim_prefix('+')),
    };
    let size = digits.parse().unwrap_or(i64::MAX).min(i64::from(i32::MAX));
    if negative { -size } else { size }
}

/// Calculates `10^exponent mod modulus`.
fn power_of_ten(mut exponent: u64, modulus: u128) -> u128 {
    let mut power = 1 % modulus;
    let mut base = 10 % modulus;
    while exponent > 0 {
        if exponent & 1 == 1 {
            power = power * base % modulus;
        }
        base = base * base % modulus;
        exponent >>= 1;
    }
    power
}

impl PartialOrd for Decimal {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Decimal {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let sign = |number: &Self| match (number.digits.is_empty(), number.negative) {
            (true, _) => 0,
            (false, true) => -1,
            (false, false) => 1,
        };
        let size =
            || self.exponent.cmp(&other.exponent).then_with(|| self.digits.cmp(&other.digits));
        sign(self).cmp(&sign(other)).then_with(|| match sign(self) {
            0 => Ordering::Equal,
            1 => size(),
            _ => size().reverse(),
        })
    }
}

impl Hash for Decimal {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.negative.hash(state);
        self.digits.hash(state);
        self.exponent.hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::Decimal;

    fn decimal(text: &str) -> Decimal {
        Decimal::parse(text)
    }

    #[test]
    fn equal_by_value() {
        for (left, right) in
            [("1", "1.0"), ("100", "1e2"), ("0", "-0.0e5"), ("0.01", "1E-2"), ("-1.50", "-15e-1")]
        {
            assert_eq!(decimal(left), decimal(right), "{left} {right}");
        }
        assert_ne!(decimal("9007199254740993"), decimal("9007199254740992"));
        assert!(decimal("1e99999999999999999999") > decimal("1e400"));
        assert!(
            decimal("-2") < decimal("-1")
                && decimal("-1") < decimal("0")
                && decimal("0.5") < decimal("0.51")
        );
    }

    #[test]
    fn other_sources() {
        assert_eq!(Decimal::try_parse("-01.50e+1"), Some(Decimal::from(-15)));
        for text in ["", "-", "1.", ".5", "1e", "1e+-1", "0x10", "1.2.3", "NaN", "+1"] {
            assert_eq!(Decimal::try_parse(text), None, "{text}");
        }
        assert_eq!(Decimal::from_f64(0.1 + 0.2), Some(decimal("0.30000000000000004")));
        assert_eq!(Decimal::from_f64(-0.0), Some(decimal("0")));
        assert_eq!(Decimal::from_f64(f64::INFINITY), None);
    }

    #[test]
    fn plain_notation() {
        let cases = [
            ("-0e3", "0"),
            ("1.50E+3", "1500"),
            ("-25e-3", "-0.025"),
            ("125e-1", "12.5"),
            ("7.0", "7"),
        ];
        for (text, plain) in cases {
            assert_eq!(decimal(text).to_plain(), plain);
        }
    }

    #[test]
    fn integers() {
        let cases = [
            ("1.0", Some(1)),
            ("12e1", Some(120)),
            ("-3", Some(-3)),
            ("0.5", None),
            ("1e40", None),
        ];
        for (text, integer) in cases {
            assert_eq!(decimal(text).to_integer(), integer, "{text}");
        }
        assert!(decimal("1e40").is_integer());
    }

    #[test]
    fn multiples_are_exact() {
        for (number, of, holds) in [
            ("0.0075", "0.0001", true),
            ("0.00751", "0.0001", false),
            ("1.1", "0.1", true),
            ("4.35", "0.01", true),
            ("35", "1.5", false),
            ("4.5", "1.5", true),
            ("1e308", "0.5", true),
            ("0", "7", true),
            ("-21", "7", true),
            ("1e-400", "7", false),
            ("1234567.89", "0.01", true),
            ("0.0100000000001", "0.01", false),
            ("100000000.1", "0.1", true),
            ("1", "1.0000000000000000001", false),
            ("7.0000000000000000007", "1.0000000000000000001", true),
            ("1e2000000000", "1.0000000000000000001", false),
            // The divisor is 2 to the power of 70.
            ("1e69", "1180591620717411303424", false),
            ("1e70", "1180591620717411303424", true),
        ] {
            assert_eq!(decimal(number).is_multiple(&decimal(of)), holds, "{number} {of}");
        }
    }
}
