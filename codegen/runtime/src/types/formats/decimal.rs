//! `type: number` with `format: decimal`.

use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::str::FromStr;

use counterpart_core::formats::decimal::Decimal as Exact;

use crate::json::scan::number_len;
use crate::json::{Decode, Encode, Invalid, Number, Value, ViolationKind, Writer};
use crate::types::own::{AsNumber, View};

/// An arbitrary-precision number, such as an amount of money.
///
/// Values are compared numerically, but written exactly as they were received. For arithmetic,
/// parse the string with a library such as `rust_decimal`, or configure that library's type in
/// `counterpart.toml`.
///
/// ```
/// use counterpart::Decimal;
///
/// let price: Decimal = "12345678901234567.890".parse()?;
/// assert_eq!(counterpart::encode_to_string(&price), "12345678901234567.890");
/// assert_eq!(price, "12345678901234567.89".parse()?);
/// assert!(price > Decimal::from(100));
/// # Ok::<(), counterpart::Invalid>(())
/// ```
#[derive(Clone)]
pub struct Decimal(Box<str>);

impl Decimal {
    /// Returns the number in JSON notation, which may include an exponent.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the nearest `f64`, which is infinite if the number is out of range.
    pub fn to_f64(&self) -> f64 {
        self.0.parse().unwrap_or(f64::NAN)
    }

    fn value(&self) -> Exact {
        Exact::parse(&self.0)
    }
}

impl Default for Decimal {
    fn default() -> Self {
        Self::from(0)
    }
}

impl FromStr for Decimal {
    type Err = Invalid;

    /// Parses a number in JSON notation.
    fn from_str(text: &str) -> Result<Self, Invalid> {
        if number_len(text.as_bytes()) == Some(text.len()) {
            Ok(Self(text.into()))
        } else {
            Err(Invalid::one("", ViolationKind::Constraint, "must be a number such as 19.99"))
        }
    }
}

macro_rules! from_integers {
    ($($integer:ty),*) => {$(
        impl From<$integer> for Decimal {
            fn from(integer: $integer) -> Self {
                Self(integer.to_string().into())
            }
        }
    )*};
}

from_integers!(i32, i64, u32, u64);

impl TryFrom<f64> for Decimal {
    type Error = Invalid;

    /// Returns the shortest decimal that round-trips to this `f64`. Fails for NaN and infinities.
    fn try_from(number: f64) -> Result<Self, Invalid> {
        number.to_string().parse()
    }
}

impl Decode for Decimal {
    fn decode(value: Value<'_>) -> Option<Self> {
        value.parsed_number(|value| value.exact(&Number::ANY))
    }
}

impl Encode for Decimal {
    fn encode(&self, w: &mut Writer) {
        AsNumber::view(self).encode(w);
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // `pad` would take a precision for the number of characters, and cut off digits.
        let digits = self.0.trim_start_matches('-');
        f.pad_integral(digits.len() == self.0.len(), "", digits)
    }
}

impl fmt::Debug for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Decimal {}", self.0)
    }
}

impl PartialEq for Decimal {
    fn eq(&self, other: &Self) -> bool {
        self.value() == other.value()
    }
}

impl Eq for Decimal {}

impl PartialOrd for Decimal {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Decimal {
    fn cmp(&self, other: &Self) -> Ordering {
        self.value().cmp(&other.value())
    }
}

impl Hash for Decimal {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.value().hash(state);
    }
}
