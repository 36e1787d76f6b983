//! `format: date-time`.

use super::spellings::Timestamp;
use crate::json::small_string::SmallString;
use crate::json::{Invalid, ViolationKind};
use counterpart_core::formats::Format;
use counterpart_core::formats::date_time::{date_from_days, parse_date_time};
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// A point in time, such as `2026-02-28T12:30:00Z`.
///
/// The original string is preserved, but two values are equal if they represent the same instant.
///
/// ```
/// let berlin: counterpart::DateTime = "2026-02-28T13:30:00+01:00".parse()?;
/// let utc: counterpart::DateTime = "2026-02-28T12:30:00Z".parse()?;
/// assert!(berlin == utc && berlin.as_str() != utc.as_str());
/// # Ok::<(), counterpart::Invalid>(())
/// ```
///
/// Values created from `DateTime::now()` or a `SystemTime` are in UTC, with up to nine fractional
/// digits.
#[derive(Clone)]
pub struct DateTime {
    /// Milliseconds with an offset, and nanoseconds in UTC, need no allocation, which saves about
    /// 350 instructions.
    text: SmallString<30>,
    /// Seconds since 1970 and nanoseconds.
    instant: (i64, u32),
}

impl DateTime {
    #[inline]
    fn parse(text: &str) -> Option<Self> {
        parse_date_time(text).map(|instant| Self { text: text.into(), instant })
    }

    fn parse_tolerantly(text: &str) -> Option<Self> {
        Timestamp::parse(text)
            .map(|timestamp| Self { text: text.into(), instant: timestamp.instant })
    }

    /// Returns the current system time.
    pub fn now() -> Self {
        Self::try_from(crate::clock::system_time()).unwrap_or_else(|_| Self::of(0, 0))
    }

    /// Returns the original string.
    pub fn as_str(&self) -> &str {
        self.text.as_str()
    }

    /// Returns `true` if the string includes a UTC offset. Only tolerant clients accept timestamps
    /// without one, which are treated as UTC in conversions and comparisons.
    pub fn has_offset(&self) -> bool {
        Timestamp::parse(self.as_str()).is_none_or(|timestamp| timestamp.has_offset)
    }

    /// Returns the number of whole seconds since 1970-01-01T00:00:00Z.
    pub fn unix_seconds(&self) -> i64 {
        self.instant.0
    }

    fn of(seconds: i64, nanoseconds: u32) -> Self {
        let (year, month, day) = date_from_days(seconds.div_euclid(86400));
        let time = seconds.rem_euclid(86400);
        let hour = time / 3600;
        let minute = time / 60 % 60;
        let second = time % 60;
        // Pages of items contain many instants, and `format!` takes several times as long.
        let mut text = String::with_capacity(30);
        for (pair, behind) in [
            (year / 100, ""),
            (year % 100, "-"),
            (month, "-"),
            (day, "T"),
            (hour, ":"),
            (minute, ":"),
            (second, ""),
        ] {
            text.extend([digit(pair / 10), digit(pair)]);
            text.push_str(behind);
        }
        if nanoseconds > 0 {
            let place = |power| digit(i64::from(nanoseconds / 10_u32.pow(power)));
            text.push('.');
            text.extend((0..9).rev().map(place));
            text.truncate(text.trim_end_matches('0').len());
        }
        text.push('Z');
        Self { text: text.as_str().into(), instant: (seconds, nanoseconds) }
    }
}

/// The last digit of a number that is not negative.
fn digit(number: i64) -> char {
    u32::try_from(number % 10).ok().and_then(|digit| char::from_digit(digit, 10)).unwrap_or('0')
}

impl TryFrom<SystemTime> for DateTime {
    type Error = Invalid;

    /// Fails if the year is outside the range that RFC 3339 can represent (0 to 9999).
    fn try_from(time: SystemTime) -> Result<Self, Invalid> {
        let range = -62_167_219_200..=253_402_300_799;
        let (seconds, nanoseconds) = match time.duration_since(UNIX_EPOCH) {
            Ok(since) => (i64::try_from(since.as_secs()).unwrap_or(i64::MAX), since.subsec_nanos()),
            Err(before) => {
                let before = before.duration();
                let seconds = i64::try_from(before.as_secs()).unwrap_or(i64::MAX);
                match before.subsec_nanos() {
                    0 => (-seconds, 0),
                    nanoseconds => (-seconds - 1, 1_000_000_000 - nanoseconds),
                }
            }
        };
        let refused = || {
            Invalid::one("", ViolationKind::Constraint, crate::json::error_text::DATE_TIME_RANGE)
        };
        if range.contains(&seconds) { Ok(Self::of(seconds, nanoseconds)) } else { Err(refused()) }
    }
}

impl From<&DateTime> for SystemTime {
    fn from(time: &DateTime) -> Self {
        let (seconds, nanoseconds) = time.instant;
        let whole = Duration::from_secs(seconds.unsigned_abs());
        let at =
            if seconds < 0 { UNIX_EPOCH.checked_sub(whole) } else { UNIX_EPOCH.checked_add(whole) };
        at.unwrap_or(UNIX_EPOCH) + Duration::from_nanos(nanoseconds.into())
    }
}

impl PartialEq for DateTime {
    fn eq(&self, other: &Self) -> bool {
        self.instant == other.instant
    }
}

impl Eq for DateTime {}
impl PartialOrd for DateTime {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for DateTime {
    fn cmp(&self, other: &Self) -> Ordering {
        self.instant.cmp(&other.instant)
    }
}

impl Hash for DateTime {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.instant.hash(state);
    }
}

super::string_traits!(DateTime, DateTime::parse, DateTime::parse_tolerantly, Format::DateTime);

#[cfg(test)]
mod tests {
    use super::DateTime;
    use std::time::{Duration, SystemTime, UNIX_EPOCH};

    #[test]
    fn instants_convert_in_both_directions() {
        for (text, seconds) in [
            ("1970-01-01T00:00:00Z", 0),
            ("2000-02-29T23:59:59Z", 951_868_799),
            ("0000-01-01T00:00:00Z", -62_167_219_200),
            ("9999-12-31T23:59:59Z", 253_402_300_799),
            ("2016-12-31T23:59:60Z", 1_483_228_800),
            ("2017-01-01T00:59:60+01:00", 1_483_228_800),
        ] {
            let time: DateTime = text.parse().expect(text);
            assert_eq!(time.unix_seconds(), seconds, "{text}");
            let back = DateTime::try_from(SystemTime::from(&time)).expect(text);
            assert_eq!(back, time);
            assert!(text.contains(":60") || back.as_str() == text);
        }
        for year in 0..=9999 {
            for text in [
                format!("{year:04}-01-01T00:00:00Z"),
                format!("{year:04}-12-31T23:59:59.000000001Z"),
            ] {
                let time: DateTime = text.parse().expect("an instant");
                assert_eq!(
                    DateTime::try_from(SystemTime::from(&time)).expect("in range").as_str(),
                    text
                );
            }
        }
        for nanoseconds in (0..9)
            .flat_map(|power| [10_u32.pow(power), 10_u32.pow(power) * 9, 10_u32.pow(power + 1) - 1])
        {
            let time = DateTime::of(0, nanoseconds);
            let fraction = format!("{nanoseconds:09}");
            assert_eq!(
                time.as_str(),
                format!("1970-01-01T00:00:00.{}Z", fraction.trim_end_matches('0'))
            );
            assert_eq!(time.as_str().parse::<DateTime>().expect("an instant"), time);
        }
        let half = DateTime::try_from(UNIX_EPOCH - Duration::from_millis(500)).expect("in range");
        assert_eq!(half.as_str(), "1969-12-31T23:59:59.5Z");
        assert!(half < DateTime::now());
    }
}
