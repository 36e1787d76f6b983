//! Reads the values that are no messages: numbers, booleans, strings, bytes and enums.

use std::str::FromStr;

use base64::Engine as _;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use counterpart_core::formats::decimal::Decimal;
use prost_reflect::{EnumDescriptor, Kind, MapKey};
use serde_json::Number;

use super::{ReadError, Unknown};
use crate::json::document::{IMPRECISE, Json, checked_text};
use crate::json::wire::Content;

/// Returns `None` for the name of an enum value that is ignored. Bytes are decoded into `buffer`.
#[inline]
pub(super) fn read_scalar<'d>(
    kind: &Kind,
    json: &Json<'d>,
    unknown: Unknown,
    buffer: &'d mut Vec<u8>,
) -> Result<Option<Content<'d>>, ReadError> {
    let (value, expected) = match kind {
        Kind::Message(_) => (None, "a message"),
        Kind::Enum(enumeration) => match enum_number(enumeration, json) {
            None if json.as_str().is_some() && unknown == Unknown::Ignore => return Ok(None),
            number => (number.map(|number| Content::signed(number, kind)), "a value of the enum"),
        },
        Kind::Double => {
            let bits = double(json).map(f64::to_bits);
            (bits.map(Content::Fixed64), "a 64-bit floating-point number")
        }
        Kind::Float => {
            let bits = narrowed(json).or_else(|| float(json, f32::is_finite)).map(f32::to_bits);
            (bits.map(Content::Fixed32), "a 32-bit floating-point number")
        }
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => {
            (integer::<i32>(json).map(|value| Content::signed(value, kind)), "a 32-bit integer")
        }
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => {
            (integer::<i64>(json).map(|value| Content::signed(value, kind)), "a 64-bit integer")
        }
        Kind::Uint32 | Kind::Fixed32 => (
            integer::<u32>(json).map(|value| Content::unsigned(value, kind)),
            "an unsigned 32-bit integer",
        ),
        Kind::Uint64 | Kind::Fixed64 => (
            integer::<u64>(json).map(|value| Content::unsigned(value, kind)),
            "an unsigned 64-bit integer",
        ),
        Kind::Bool => (boolean(json).map(|value| Content::unsigned(value, kind)), "a boolean"),
        Kind::String => (string(json).map(Content::Delimited), "a string"),
        Kind::Bytes => {
            let bytes = string(json).and_then(|text| decode_base64(text, buffer));
            (bytes.map(Content::Delimited), "Base64")
        }
    };
    value.map(Some).ok_or_else(|| ReadError::new(format_args!("expected {expected}")))
}

/// The number for the name or number of a value. Numbers need not be declared.
pub(crate) fn enum_number(descriptor: &EnumDescriptor, json: &Json<'_>) -> Option<i32> {
    match json {
        Json::String(name) => {
            // Finding the name among the first few saves the 300 instructions for hashing it.
            let mut first = descriptor.enum_descriptor_proto().value.iter().take(8);
            match first.find(|value| value.name().as_bytes() == *name) {
                Some(value) => Some(value.number()),
                None => Some(descriptor.get_value_by_name(checked_text(name))?.number()),
            }
        }
        Json::Null if descriptor.full_name() == "google.protobuf.NullValue" => Some(0),
        other => integer(other),
    }
}

pub(super) fn map_key<'d>(kind: &Kind, name: &'d [u8]) -> Option<Content<'d>> {
    Some(match MapKey::default_value(kind) {
        MapKey::Bool(_) => Content::unsigned(checked_text(name).parse::<bool>().ok()?, kind),
        MapKey::I32(_) => Content::signed(checked_text(name).parse::<i32>().ok()?, kind),
        MapKey::I64(_) => Content::signed(checked_text(name).parse::<i64>().ok()?, kind),
        MapKey::U32(_) => Content::unsigned(checked_text(name).parse::<u32>().ok()?, kind),
        MapKey::U64(_) => Content::unsigned(checked_text(name).parse::<u64>().ok()?, kind),
        MapKey::String(_) => Content::Delimited(name),
    })
}

fn boolean(json: &Json<'_>) -> Option<bool> {
    if let Json::Bool(value) = json { Some(*value) } else { None }
}

fn string<'d>(json: &Json<'d>) -> Option<&'d [u8]> {
    if let Json::String(bytes) = json { Some(bytes) } else { None }
}

/// A number, with or without quotes.
fn number(json: &Json<'_>) -> Option<Number> {
    match json {
        Json::Number(number) => Some(number.clone()),
        Json::Rounded(double) => Number::from_f64(*double),
        Json::String(digits) => {
            positive_integer(digits).or_else(|| checked_text(digits).parse().ok())
        }
        _ => None,
    }
}

/// Parses the usual text of a 64-bit integer, without starting a JSON parser.
fn positive_integer(digits: &[u8]) -> Option<Number> {
    // A `u64` has room for any 19 digits.
    if digits.len() > 19 || !matches!(digits, [b'1'..=b'9', ..]) {
        return None;
    }
    let append =
        |sum: u64, digit: &u8| Some(sum * 10 + u64::from(char::from(*digit).to_digit(10)?));
    digits.iter().try_fold(0, append).map(Number::from)
}

/// `1e3` and `1.0` are integers too.
fn integer<T: TryFrom<i128>>(json: &Json<'_>) -> Option<T> {
    let number = number(json)?;
    let plain = number.as_i64().map(i128::from).or_else(|| number.as_u64().map(i128::from));
    let exact = plain.or_else(|| match json {
        Json::String(digits) => Decimal::parse(checked_text(digits)).to_integer(),
        Json::Number(_) => {
            // Without the text, a large number is only trusted if it has at most 15 digits.
            let written = Decimal::parse(&number.to_string());
            let double = number.as_f64()?;
            let is_short = || Decimal::parse(&format!("{double:.14e}")) == written;
            written.to_integer().filter(|_| double.abs() < IMPRECISE || is_short())
        }
        _ => None,
    });
    T::try_from(exact?).ok()
}

fn double(json: &Json<'_>) -> Option<f64> {
    if let Json::Number(number) = json { number.as_f64() } else { float(json, f64::is_finite) }
}

/// Converts a number to `f32`, unless it's halfway between two, where its digits have to decide.
#[expect(clippy::cast_possible_truncation, reason = "rounding is the purpose")]
fn narrowed(json: &Json<'_>) -> Option<f32> {
    const DROPPED_BITS: u64 = (1 << 29) - 1;
    let Json::Number(number) = json else { return None };
    let double = number.as_f64().filter(|double| double.to_bits() & DROPPED_BITS != 1 << 28)?;
    // Subnormal numbers drop more bits.
    let is_normal = |single: &f32| single.is_finite() && single.abs() > f32::MIN_POSITIVE;
    Some(double as f32).filter(|single| double == 0.0 || is_normal(single))
}

/// Parses the digits, because a conversion of `f64` to `f32` would round twice.
fn float<T: FromStr + Copy>(json: &Json<'_>, is_finite: fn(T) -> bool) -> Option<T> {
    match json.as_str() {
        Some(name @ ("NaN" | "Infinity" | "-Infinity")) => name.parse().ok(),
        _ => number(json)?.to_string().parse().ok().filter(|value| is_finite(*value)),
    }
}

/// Accepts both alphabets, with or without padding.
fn decode_base64<'b>(text: &[u8], buffer: &'b mut Vec<u8>) -> Option<&'b [u8]> {
    const LENIENT: GeneralPurposeConfig = GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent);
    const STANDARD: GeneralPurpose = GeneralPurpose::new(&base64::alphabet::STANDARD, LENIENT);
    const URL_SAFE: GeneralPurpose = GeneralPurpose::new(&base64::alphabet::URL_SAFE, LENIENT);
    let is_valid = [&STANDARD, &URL_SAFE].iter().any(|alphabet| {
        buffer.clear();
        alphabet.decode_vec(text, buffer).is_ok()
    });
    is_valid.then_some(buffer.as_slice())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::document::Document;

    #[test]
    fn integers_in_a_text_are_never_rounded() {
        for (number, expected) in [
            ("9007199254740993.0", Some(9_007_199_254_740_993)),
            ("-9.007199254740993e15", Some(-9_007_199_254_740_993)),
            ("1000000000000000001.0", Some(1_000_000_000_000_000_001)),
            ("-9223372036854775808.0", Some(i64::MIN)),
            ("-9223372036854775809", None),
            ("2.0", Some(2)),
            ("-0.0", Some(0)),
            ("9007199254740992.5", None),
            ("1.00000000000000000001", None),
            ("1e-400", None),
            ("1e300", None),
        ] {
            let json = format!(r#"[7, "8\" 9.0", {{"1": -0.5, "2": 3.0}}, true, {number}]"#);
            let document = Document::parse(json.as_bytes()).unwrap();
            let Json::Array(array) = document.root() else { unreachable!() };
            let last = array.items().last().unwrap();

            assert_eq!(integer::<i64>(&last), expected, "{number}");
            assert_eq!(double(&last), number.parse().ok(), "{number}");
        }
    }

    #[test]
    fn each_item_of_a_list_is_judged_by_its_own_digits() {
        let json = "[1.0,2.0, -3.0,4.000000000000000001,5.0,-0,6.0,7,8.0,9.0e-400,\
                    9007199254740993.0,1.0]";
        let document = Document::parse(json.as_bytes()).unwrap();
        let Json::Array(array) = document.root() else { unreachable!() };

        let integers: Vec<_> = array.items().map(|item| integer(&item).unwrap_or(-1)).collect();
        assert_eq!(integers, [1, 2, -3, -1, 5, 0, 6, 7, 8, -1, 9_007_199_254_740_993_i64, 1]);
    }

    #[test]
    fn floats_are_rounded_once() {
        // The first two are halfway between two floats as an `f64`, but not as they're written.
        for number in ["1.0000000596046448", "9007199791611905", "0.1", "1e-45", "3.4028235e38"] {
            let document = Document::parse(number.as_bytes()).unwrap();
            let expected = Content::Fixed32(number.parse::<f32>().unwrap().to_bits());
            let mut buffer = Vec::new();
            let read = read_scalar(&Kind::Float, &document.root(), Unknown::Reject, &mut buffer);
            assert!(read == Ok(Some(expected)), "{number}");
        }
    }
}
