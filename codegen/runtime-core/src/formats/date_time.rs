//! `date-time`, `date` and `time`: RFC 3339.
//!
//! Also the arithmetic of the proleptic Gregorian calendar, for types that convert to and from
//! seconds since 1970.

/// Whether a string is a date and a time with an offset, such as `2026-02-28T12:30:00Z`.
pub fn is_date_time(text: &str) -> bool {
    parse_date_time(text).is_some()
}

/// Whether a string is a date, such as `2026-02-28`.
pub fn is_date(text: &str) -> bool {
    parse_date(text.as_bytes()).is_some()
}

/// Whether a string is a time with an offset, such as `12:30:00Z`.
pub fn is_time(text: &str) -> bool {
    parse_time(text.as_bytes()).is_some()
}

/// Parses a date and time into seconds since 1970 (UTC) and nanoseconds.
#[inline]
pub fn parse_date_time(text: &str) -> Option<(i64, u32)> {
    let (date, rest) = text.as_bytes().split_at_checked(10)?;
    let (year, month, day) = parse_date(date)?;
    let (b'T' | b't', rest) = rest.split_first()? else { return None };
    let Time { seconds, nanoseconds, offset } = parse_time(rest)?;
    Some((days_since_1970(year, month, day) * 86400 + seconds - offset, nanoseconds))
}

/// Parses a date into year, month and day.
#[inline]
pub fn parse_date(bytes: &[u8]) -> Option<(u32, u32, u32)> {
    let [tens, ones, rest @ ..] = *<&[u8; 10]>::try_from(bytes).ok()?;
    let [year_of_century, month, day] = three_numbers(rest, b'-')?;
    let year = number(tens, ones)? * 100 + year_of_century;
    let is_valid =
        (1..=12).contains(&month) && day >= 1 && (day <= 28 || day <= days_in_month(year, month));
    is_valid.then_some((year, month, day))
}

fn days_in_month(year: u32, month: u32) -> u32 {
    match month {
        2 => {
            28 + u32::from(
                year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400)),
            )
        }
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

struct Time {
    /// Seconds since midnight, in the time zone of the string.
    seconds: i64,
    nanoseconds: u32,
    /// Seconds east of UTC.
    offset: i64,
}

#[inline]
fn parse_time(bytes: &[u8]) -> Option<Time> {
    let (clock, mut rest) = bytes.split_first_chunk()?;
    let [hour, minute, second] = three_numbers(*clock, b':')?;
    if hour > 23 || minute > 59 || second > 60 {
        return None;
    }
    let mut nanoseconds = 0;
    if let Some(fraction) = rest.strip_prefix(b".") {
        let digits = fraction.iter().take_while(|digit| digit.is_ascii_digit()).count();
        if digits == 0 {
            return None;
        }
        let places = fraction.iter().take(digits).chain(std::iter::repeat(&b'0')).take(9);
        nanoseconds = places.fold(0, |number, digit| number * 10 + u32::from(digit - b'0'));
        rest = fraction.get(digits..)?;
    }
    let offset = if matches!(rest, b"Z" | b"z") { 0 } else { parse_offset(rest)? };
    let seconds = i64::from(hour * 3600 + minute * 60 + second);
    // Leap seconds are at the end of a day in UTC.
    let is_valid = second < 60 || (seconds - offset).rem_euclid(86400) == 0;
    is_valid.then_some(Time { seconds, nanoseconds, offset })
}

/// Parses `+01:00` into seconds east of UTC.
#[inline]
fn parse_offset(bytes: &[u8]) -> Option<i64> {
    let [sign @ (b'+' | b'-'), h0, h1, b':', m0, m1] = *bytes else { return None };
    let hour = number(h0, h1)?;
    let minute = number(m0, m1)?;
    let seconds = i64::from(hour * 3600 + minute * 60);
    (hour <= 23 && minute <= 59).then_some(if sign == b'+' { seconds } else { -seconds })
}

/// Parses eight bytes of the form `12:30:00`, with this separator.
#[inline]
fn three_numbers(bytes: [u8; 8], separator: u8) -> Option<[u32; 3]> {
    // All bytes are checked at once. Digits become 0 to 9 and separators 0; adding the limits
    // carries anything greater into the highest bit of its byte. This saves a quarter of the
    // instructions for a timestamp.
    const LIMITS: u64 = u64::from_le_bytes([0x76, 0x76, 0x7F, 0x76, 0x76, 0x7F, 0x76, 0x76]);
    let zero = u64::from_le_bytes([b'0', b'0', separator, b'0', b'0', separator, b'0', b'0']);
    let digits = u64::from_le_bytes(bytes) ^ zero;
    if (digits | digits.wrapping_add(LIMITS)) & u64::from_le_bytes([0x80; 8]) != 0 {
        return None;
    }
    let [first, _, _, second, _, _, third, _] = (digits * 10 + (digits >> 8)).to_le_bytes();
    Some([first.into(), second.into(), third.into()])
}

/// Parses a number of two digits.
#[inline]
fn number(tens: u8, ones: u8) -> Option<u32> {
    Some(char::from(tens).to_digit(10)? * 10 + char::from(ones).to_digit(10)?)
}

/// Converts a date into days since 1970. Years start in March here, so that leap days are at their
/// end.
#[inline]
pub fn days_since_1970(year: u32, month: u32, day: u32) -> i64 {
    // One cycle of 400 years is added, so that the year is never negative, and unsigned divisions
    // suffice.
    let year = u64::from(year) + 400 - u64::from(month <= 2);
    let day_of_year = u64::from((153 * ((month + 9) % 12) + 2) / 5 + day - 1);
    (year * 365 + year / 4 - year / 100 + year / 400 + day_of_year).cast_signed()
        - 146_097
        - 719_468
}

/// Converts days since 1970 into year, month and day.
#[inline]
pub fn date_from_days(days: i64) -> (i64, i64, i64) {
    let days = days + 719_468;
    let era = days.div_euclid(146_097);
    let day_of_era = days.rem_euclid(146_097);
    let year = (day_of_era - day_of_era / 1460 + day_of_era / 36_524 - day_of_era / 146_096) / 365;
    let day_of_year = day_of_era - (365 * year + year / 4 - year / 100);
    let month_from_march = (5 * day_of_year + 2) / 153;
    let day = day_of_year - (153 * month_from_march + 2) / 5 + 1;
    let month = (month_from_march + 2) % 12 + 1;
    (year + era * 400 + i64::from(month <= 2), month, day)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formats::check;

    #[test]
    fn date_time() {
        let valid = [
            "2026-02-28T12:30:00Z",
            "2026-02-28t12:30:00.5+01:00",
            "2026-02-28T23:59:60Z",
            "2026-02-28T22:59:60.5-01:00",
        ];
        let invalid = [
            "",
            "2026-02-29T00:00:00Z",
            "2026-02-28 12:30:00Z",
            "2026-02-28T24:00:00Z",
            "2026-02-28T22:59:60Z",
            "2026-02-28T12:30:00",
            "2026-02-28T12:30:00.Z",
            "2026-02-28T12:30:00-24:00",
            "২০২৬-02-28T00:00:00Z",
        ];
        check(is_date_time, &valid, &invalid);
    }

    #[test]
    fn date() {
        let invalid = [
            "",
            "2026-02-29",
            "1900-02-29",
            "2026-13-01",
            "2026-2-8",
            "2026-00-01",
            "２026-02-28",
            "2026/02/28",
        ];
        check(is_date, &["2026-02-28", "2024-02-29", "2000-02-29", "0000-01-01"], &invalid);
    }

    #[test]
    fn time() {
        let valid = ["12:30:00Z", "12:30:00.0z", "23:59:60Z", "00:59:60+01:00"];
        let invalid = [
            "",
            "12:30Z",
            "12:30:00.",
            "12:00:60Z",
            "12:30:00+01:60",
            "12:30:00+0100",
            "12-30-00Z",
        ];
        check(is_time, &valid, &invalid);
    }

    #[test]
    fn only_digits_and_separators_form_three_numbers() {
        for (position, byte) in
            (0..8).flat_map(|position| (0..=u8::MAX).map(move |byte| (position, byte)))
        {
            for mut bytes in [*b"00:00:00", *b"99:99:99", *b"12:34:56"] {
                bytes[position] = byte;
                let numbers = || {
                    Some([
                        number(bytes[0], bytes[1])?,
                        number(bytes[3], bytes[4])?,
                        number(bytes[6], bytes[7])?,
                    ])
                };
                let expected = numbers().filter(|_| bytes[2] == b':' && bytes[5] == b':');
                assert_eq!(three_numbers(bytes, b':'), expected, "{bytes:?}");
            }
        }
    }

    #[test]
    fn days_convert_in_both_directions() {
        for days in -719_528..=2_932_896 {
            let (year, month, day) = date_from_days(days);
            let narrow = |number: i64| u32::try_from(number).expect("years 0 to 9999");
            assert_eq!(days_since_1970(narrow(year), narrow(month), narrow(day)), days);
        }
        assert_eq!(date_from_days(0), (1970, 1, 1));
    }
}
