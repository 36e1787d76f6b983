//! Reads the values that are no messages: numbers, booleans, strings, bytes and enums.

use std::str::FromStr;

use base64::Engine as _;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use counterpart_core::formats::decimal::Decimal;
use counterpart_core::json_text::scan::{number_len, same_bytes};
use prost_reflect::{EnumDescriptor, Kind};

use crate::json::parser::Token;
use crate::json::table::Field;
use crate::wire::Content;

/// The error says what was expected. Bytes are decoded into `buffer`.
#[inline(always)]
pub(super) fn read_scalar<'j>(
    field: &Field,
    token: &'j Token<'_>,
    buffer: &'j mut Vec<u8>,
) -> Result<Content<'j>, &'static str> {
    let kind = &field.kind;
    match (kind, token) {
        (Kind::String, Token::String(text)) => Ok(Content::Delimited(text.as_bytes())),
        (Kind::String | Kind::Message(_), _) => Err("a string"),
        (Kind::Bytes, _) => decode_base64(token, buffer).map(Content::Delimited).ok_or("Base64"),
        (Kind::Bool, Token::Bool(value)) => Ok(Content::Varint((*value).into())),
        (Kind::Bool, _) => Err("a boolean"),
        (Kind::Enum(enumeration), _) => {
            let number = early_value(field, token).or_else(|| enum_number(enumeration, token));
            number
                .and_then(|number| encode_integer(number.into(), kind))
                .ok_or("a value of the enum")
        }
        (Kind::Double, _) => {
            let bits = float(token, f64::is_finite).map(f64::to_bits);
            bits.map(Content::Fixed64).ok_or("a 64-bit floating-point number")
        }
        (Kind::Float, _) => {
            let bits = float(token, f32::is_finite).map(f32::to_bits);
            bits.map(Content::Fixed32).ok_or("a 32-bit floating-point number")
        }
        _ => match integer(token).and_then(|value| encode_integer(value, kind)) {
            Some(content) => Ok(content),
            None => Err(match kind {
                Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => "a 64-bit integer",
                Kind::Uint32 | Kind::Fixed32 => "an unsigned 32-bit integer",
                Kind::Uint64 | Kind::Fixed64 => "an unsigned 64-bit integer",
                _ => "a 32-bit integer",
            }),
        },
    }
}

/// The number for the name or number of a value. Numbers need not be declared.
pub(crate) fn enum_number(descriptor: &EnumDescriptor, token: &Token<'_>) -> Option<i32> {
    match token {
        Token::String(name) => Some(descriptor.get_value_by_name(name)?.number()),
        Token::Null if descriptor.full_name() == "google.protobuf.NullValue" => Some(0),
        other => integer(other)?.try_into().ok(),
    }
}

/// Finding a name among an enum's first values saves the 300 instructions for hashing it.
fn early_value(field: &Field, token: &Token<'_>) -> Option<i32> {
    let Token::String(name) = token else { return None };
    let mut first = field.values.iter().take(8);
    first
        .find(|(_, other)| same_bytes(other.as_bytes(), name.as_bytes()))
        .map(|(number, _)| *number)
}

#[inline(always)]
pub(super) fn map_key<'j>(kind: &Kind, name: &'j str) -> Option<Content<'j>> {
    match kind {
        Kind::String => Some(Content::Delimited(name.as_bytes())),
        Kind::Bool => Some(Content::Varint(name.parse::<bool>().ok()?.into())),
        Kind::Uint32 | Kind::Fixed32 | Kind::Uint64 | Kind::Fixed64 => {
            encode_integer(name.parse::<u64>().ok()?.into(), kind)
        }
        _ => encode_integer(name.parse::<i64>().ok()?.into(), kind),
    }
}

/// Returns `None` if the value is out of range for the kind.
#[inline(always)]
fn encode_integer(value: i128, kind: &Kind) -> Option<Content<'static>> {
    let zigzag = |value: i64| Content::Varint(((value << 1) ^ (value >> 63)).cast_unsigned());
    let short = || i32::try_from(value).ok();
    let long = || i64::try_from(value).ok();
    Some(match kind {
        Kind::Int64 => Content::Varint(long()?.cast_unsigned()),
        Kind::Uint32 => Content::Varint(u32::try_from(value).ok()?.into()),
        Kind::Uint64 => Content::Varint(value.try_into().ok()?),
        Kind::Sint32 => zigzag(short()?.into()),
        Kind::Sint64 => zigzag(long()?),
        Kind::Fixed32 => Content::Fixed32(value.try_into().ok()?),
        Kind::Fixed64 => Content::Fixed64(value.try_into().ok()?),
        Kind::Sfixed32 => Content::Fixed32(short()?.cast_unsigned()),
        Kind::Sfixed64 => Content::Fixed64(long()?.cast_unsigned()),
        _ => Content::Varint(i64::from(short()?).cast_unsigned()),
    })
}

/// The text of a number, with or without quotes.
#[inline(always)]
fn number<'j>(token: &'j Token<'_>) -> Option<&'j str> {
    match token {
        Token::Number(text) => Some(text),
        Token::String(text) if number_len(text.as_bytes()) == Some(text.len()) => Some(text),
        _ => None,
    }
}

/// `1e3` and `1.0` are integers too. No digit is ever rounded away.
#[inline(always)]
fn integer(token: &Token<'_>) -> Option<i128> {
    let plain = match token {
        Token::Number(text) => plain_integer(text.as_bytes()),
        Token::String(text) => plain_integer(text.as_bytes()),
        _ => None,
    };
    if plain.is_some() { plain } else { Decimal::parse(number(token)?).to_integer() }
}

/// Parses the usual text of an integer, with a third of the instructions of `str::parse`.
#[inline(always)]
fn plain_integer(text: &[u8]) -> Option<i128> {
    let digits = text.strip_prefix(b"-").unwrap_or(text);
    // A `u64` has room for any 19 digits.
    if digits.len() > 19 || matches!(digits, [] | [b'0', _, ..]) {
        return None;
    }
    let append =
        |sum: u64, digit: &u8| Some(sum * 10 + u64::from(char::from(*digit).to_digit(10)?));
    let size = i128::from(digits.iter().try_fold(0, append)?);
    Some(if digits.len() < text.len() { -size } else { size })
}

/// Each type parses the digits itself, because a conversion of `f64` to `f32` would round twice.
fn float<T: FromStr + Copy>(token: &Token<'_>, is_finite: fn(T) -> bool) -> Option<T> {
    match token {
        Token::String(name) if matches!(&**name, "NaN" | "Infinity" | "-Infinity") => {
            name.parse().ok()
        }
        _ => number(token)?.parse().ok().filter(|value| is_finite(*value)),
    }
}

/// Accepts both alphabets, with or without padding.
fn decode_base64<'b>(token: &Token<'_>, buffer: &'b mut Vec<u8>) -> Option<&'b [u8]> {
    const LENIENT: GeneralPurposeConfig = GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent);
    const STANDARD: GeneralPurpose = GeneralPurpose::new(&base64::alphabet::STANDARD, LENIENT);
    const URL_SAFE: GeneralPurpose = GeneralPurpose::new(&base64::alphabet::URL_SAFE, LENIENT);

    let Token::String(text) = token else { return None };
    let is_valid = [&STANDARD, &URL_SAFE].iter().any(|alphabet| {
        buffer.clear();
        alphabet.decode_vec(text.as_bytes(), buffer).is_ok()
    });
    is_valid.then_some(buffer.as_slice())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integers_are_never_rounded() {
        for (number, expected) in [
            ("9007199254740993.0", Some(9_007_199_254_740_993)),
            ("-9.007199254740993e15", Some(-9_007_199_254_740_993)),
            ("1000000000000000001.0", Some(1_000_000_000_000_000_001)),
            ("-9223372036854775809", Some(i128::from(i64::MIN) - 1)),
            ("120e-1", Some(12)),
            ("-0.0", Some(0)),
            ("4503599627370496.5", None),
            ("1.00000000000000000001", None),
            ("100000000000000000001e-20", None),
            ("1e-400", None),
            ("1e300", None),
        ] {
            assert_eq!(integer(&Token::Number(number)), expected, "{number}");
            assert_eq!(integer(&Token::String(number.into())), expected, "{number}");
        }
    }

    #[test]
    fn a_quoted_number_has_the_syntax_of_json() {
        for text in ["", "+1", "01", "1.", ".5", " 1", "1 ", "0x1", "inf", "nan"] {
            let token = Token::String(text.into());
            assert_eq!((integer(&token), float(&token, f64::is_finite)), (None, None), "{text}");
        }
    }
}
