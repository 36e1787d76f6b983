//! The text of timestamps and durations.

use std::ops::{Range, RangeInclusive};

use counterpart_core::formats::date_time::{date_from_days, parse_date_time};
use prost_types::Duration;

/// The valid values of a timestamp's `nanos`.
const NANOS: Range<i32> = 0..1_000_000_000;
/// The valid values of a timestamp's `seconds`, which cover the years 1 to 9999.
const SECONDS: RangeInclusive<i64> = -62_135_596_800..=253_402_300_799;
/// The limit for a duration's `seconds`, about 10,000 years.
const LONGEST: u64 = 315_576_000_000;

/// Room for the text of a timestamp or a duration.
pub(super) type Buffer = [u8; 30];
/// The index of the decimal point in a [`Buffer`].
const POINT: usize = 19;

/// Parses a time such as `2024-05-06T09:08:09.5+02:00` into `seconds` and `nanos`.
pub(super) fn parse_timestamp(text: &str) -> Option<(i64, i32)> {
    let (seconds, nanos) = parse_date_time(text)?;
    let [separator, _, _, _, _, _, _, tens_of_seconds, .., last] = *text.as_bytes().get(10..)?
    else {
        return None;
    };
    // prost reads a leap second as the one before it, and ProtoJSON has no lowercase letters.
    let seconds = seconds - i64::from(tens_of_seconds == b'6');
    let is_valid = separator == b'T' && last != b'z' && SECONDS.contains(&seconds);
    is_valid.then_some((seconds, nanos.cast_signed()))
}

/// Parses a duration such as `-1.5s` into `seconds` and `nanos`.
pub(super) fn parse_duration(text: &str) -> Option<(i64, i32)> {
    let Duration { seconds, nanos } = text.parse().ok().filter(is_valid_duration)?;
    Some((seconds, nanos))
}

/// Prints a timestamp as `Display` does, but without its slow padding of each number.
pub(super) fn format_timestamp(seconds: i64, nanos: i32, text: &mut Buffer) -> Option<&[u8]> {
    if !SECONDS.contains(&seconds) || !NANOS.contains(&nanos) {
        return None;
    }
    let (year, month, day) = date_from_days(seconds.div_euclid(86_400));
    let second = seconds.rem_euclid(86_400);

    *text = *b"0000-00-00T00:00:00.000000000Z";
    fill_digits(&mut text[..4], year);
    fill_digits(&mut text[5..7], month);
    fill_digits(&mut text[8..10], day);
    fill_digits(&mut text[11..13], second / 3600);
    fill_digits(&mut text[14..16], second / 60 % 60);
    fill_digits(&mut text[17..19], second % 60);
    finish(text, 0, nanos, b'Z')
}

/// Prints a duration as `Display` does.
pub(super) fn format_duration(seconds: i64, nanos: i32, text: &mut Buffer) -> Option<&[u8]> {
    if !is_valid_duration(&Duration { seconds, nanos }) {
        return None;
    }
    let first_digit = POINT - 1 - seconds.unsigned_abs().checked_ilog10().unwrap_or(0) as usize;

    *text = *b"-------------------.000000000s";
    fill_digits(&mut text[first_digit..POINT], seconds);
    let start = first_digit - usize::from(seconds < 0 || nanos < 0);
    finish(text, start, nanos, b's')
}

/// Adds a fraction of 0, 3, 6 or 9 digits and a letter, and returns the text from `start` on.
fn finish(text: &mut Buffer, start: usize, nanos: i32, letter: u8) -> Option<&[u8]> {
    let end = match nanos {
        0 => POINT,
        _ if nanos % 1_000_000 == 0 => POINT + 4,
        _ if nanos % 1000 == 0 => POINT + 7,
        _ => POINT + 10,
    };
    if nanos != 0 {
        fill_digits(&mut text[POINT + 1..POINT + 10], nanos.into());
    }
    text[end] = letter;
    text.get(start..=end)
}

fn fill_digits(digits: &mut [u8], value: i64) {
    let mut value = value.unsigned_abs();
    for digit in digits.iter_mut().rev() {
        *digit = b'0' + (value % 10) as u8;
        value /= 10;
    }
}

fn is_valid_duration(duration: &Duration) -> bool {
    duration.seconds.unsigned_abs() <= LONGEST
        && duration.nanos.unsigned_abs() < 1_000_000_000
        && duration.seconds.signum() * i64::from(duration.nanos) >= 0
}

#[cfg(test)]
mod tests {
    use prost_types::Timestamp;

    use super::*;

    const FRACTIONS: [i32; 4] = [0, 500_000_000, 120_000, 999_999_999];

    #[test]
    fn timestamps_are_printed_as_by_prost_and_parsed_again() {
        // The calendar repeats after 400 years, so this reaches each of its days.
        let days = (0..150_000).map(|day| SECONDS.start() + day * 86_399);
        let all = days.chain([-1, 0, *SECONDS.end()]);
        for (seconds, nanos) in all.zip(FRACTIONS.into_iter().cycle()) {
            let time = Timestamp { seconds, nanos };
            let text = time.to_string();
            assert_eq!(format_timestamp(seconds, nanos, &mut [0; 30]), Some(text.as_bytes()));
            assert_eq!(parse_timestamp(&text), Some((seconds, nanos)));
        }
    }

    #[test]
    fn durations_are_printed_as_by_prost_and_parsed_again() {
        for seconds in [0, 1, 9, 10, 604_800, LONGEST.cast_signed()] {
            for (nanos, sign) in FRACTIONS.into_iter().flat_map(|nanos| [(nanos, 1), (nanos, -1)]) {
                let duration = Duration { seconds: seconds * i64::from(sign), nanos: nanos * sign };
                let text = duration.to_string();
                let Duration { seconds, nanos } = duration;
                assert_eq!(format_duration(seconds, nanos, &mut [0; 30]), Some(text.as_bytes()));
                assert_eq!(parse_duration(&text), Some((seconds, nanos)));
            }
        }
    }
}
