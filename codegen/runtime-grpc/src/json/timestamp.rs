//! Converts ordinary timestamps without a dynamic message.
//!
//! `parse` and `decode` return `None` for anything else, which is left to prost-reflect.

use std::ops::{Range, RangeInclusive};

use counterpart_formats::date_time::date_from_days;
use prost::Message as _;
use prost_types::Timestamp;

/// The valid values of `nanos`.
pub(super) const NANOS: Range<i32> = 0..1_000_000_000;
/// The valid values of `seconds`, which cover the years 1 to 9999.
const SECONDS: RangeInclusive<i64> = -62_135_596_800..=253_402_300_799;

/// Parses a time in UTC, such as `2024-05-06T07:08:09.5Z`.
pub(super) fn parse(text: &str) -> Option<Timestamp> {
    // prost-types also accepts a date alone, signs, spaces and lowercase letters.
    let is_strict = text.get(10..11) == Some("T")
        && text.ends_with('Z')
        && !text.bytes().any(|byte| matches!(byte, b' ' | b'+'));
    if is_strict { text.parse().ok().filter(is_valid) } else { None }
}

pub(super) fn decode(encoded: &[u8]) -> Option<Timestamp> {
    Timestamp::decode(encoded).ok().filter(is_valid)
}

/// Prints a valid timestamp as `Display` does, but without its slow padding of each number.
pub(super) fn format(time: Timestamp) -> String {
    let (year, month, day) = date_from_days(time.seconds.div_euclid(86_400));
    let second = time.seconds.rem_euclid(86_400);

    let mut text = *b"0000-00-00T00:00:00.000000000Z";
    fill_digits(&mut text[..4], year);
    fill_digits(&mut text[5..7], month);
    fill_digits(&mut text[8..10], day);
    fill_digits(&mut text[11..13], second / 3600);
    fill_digits(&mut text[14..16], second / 60 % 60);
    fill_digits(&mut text[17..19], second % 60);
    fill_digits(&mut text[20..29], time.nanos.into());

    // The fraction has 0, 3, 6 or 9 digits.
    let end = match time.nanos {
        0 => 19,
        nanos if nanos % 1_000_000 == 0 => 23,
        nanos if nanos % 1000 == 0 => 26,
        _ => 29,
    };
    text[end] = b'Z';
    str::from_utf8(&text[..=end]).expect("the text is ASCII").to_owned()
}

fn fill_digits(digits: &mut [u8], value: i64) {
    let mut value = value.unsigned_abs();
    for digit in digits.iter_mut().rev() {
        *digit = b'0' + (value % 10) as u8;
        value /= 10;
    }
}

fn is_valid(time: &Timestamp) -> bool {
    SECONDS.contains(&time.seconds) && NANOS.contains(&time.nanos)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_printed_as_by_prost() {
        // The calendar repeats after 400 years, so this reaches each of its days.
        let days = (0..150_000).map(|day| SECONDS.start() + day * 86_399);
        let fractions = [0, 500_000_000, 120_000, 999_999_999].into_iter().cycle();
        for (seconds, nanos) in days.chain([-1, 0, *SECONDS.end()]).zip(fractions) {
            let time = Timestamp { seconds, nanos };
            assert_eq!(format(time), time.to_string());
        }
    }
}
