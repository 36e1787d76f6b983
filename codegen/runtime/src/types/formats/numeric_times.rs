//! Dates and times that are sent as numbers, as Jackson does by default. Only a client that
//! [converts](crate::json::decoding::conversion) reads them.

use super::DateTime;
use crate::json::{Kind, Value};
use counterpart_core::formats::Format;
use counterpart_core::formats::date_time::{is_date, is_time};
use std::borrow::Cow;
use std::time::{Duration, UNIX_EPOCH};

/// The most fields in an array: from the year to the nanoseconds.
const MOST_FIELDS: usize = 7;

impl<'t> Value<'t> {
    /// Reads a string of this format. A numeric date or time becomes its text in ISO 8601.
    #[inline(never)]
    pub(super) fn str_or_numeric_time(self, format: Format) -> Option<Cow<'t, str>> {
        let text = match (format, self.kind()) {
            (_, Kind::String) => None,
            _ if !self.begin_conversion() => None,
            (Format::Date | Format::DateTime, Kind::Number) => instant(self.tape.scalar(self.node)),
            (Format::Date | Format::DateTime, Kind::Array) => fields(self).and_then(|it| date(&it)),
            (Format::Time, Kind::Array) => fields(self).and_then(|it| clock(&it)),
            _ => None,
        };
        text.map(Cow::Owned).or_else(|| self.str())
    }
}

fn fields(array: Value<'_>) -> Option<Vec<u32>> {
    let items = array.tape.elements(array.node).take(MOST_FIELDS + 1);
    items.map(|item| array.tape.raw(item).parse().ok()).collect()
}

/// `[2026, 3, 4]`, which the fields of a time may follow.
fn date(fields: &[u32]) -> Option<String> {
    // A year has four digits, since `[6, 6, 7]` is a time.
    let [year @ 1000..=9999, month, day, time @ ..] = fields else { return None };
    let date = Some(format!("{year}-{month:02}-{day:02}")).filter(|date| is_date(date))?;
    if time.is_empty() { Some(date) } else { Some(format!("{date}T{}", clock(time)?)) }
}

/// `[6, 6]`, which seconds and then nanoseconds may follow.
fn clock(fields: &[u32]) -> Option<String> {
    let clock = match fields {
        [hour, minute] => format!("{hour:02}:{minute:02}:00"),
        [hour, minute, second] => format!("{hour:02}:{minute:02}:{second:02}"),
        [hour, minute, second, nanoseconds @ 0..1_000_000_000] => {
            format!("{hour:02}:{minute:02}:{second:02}.{nanoseconds:09}")
        }
        _ => return None,
    };
    is_time(&format!("{clock}Z")).then_some(clock)
}

/// Seconds since 1970. Only the nine decimals show the unit. Libraries disagree on the fraction of
/// a negative number, so those are left out.
fn instant(number: &str) -> Option<String> {
    let (seconds, fraction) = number.split_once('.').filter(|(_, fraction)| fraction.len() == 9)?;
    let since = Duration::new(seconds.parse().ok()?, fraction.parse().ok()?);
    Some(DateTime::try_from(UNIX_EPOCH.checked_add(since)?).ok()?.to_string())
}
