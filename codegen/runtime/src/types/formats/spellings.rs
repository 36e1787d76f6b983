//! Spellings that the formats do not allow, but that servers send. Only tolerant clients read them.

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use counterpart_core::formats::date_time::{parse_date, parse_date_time};
use std::net::{Ipv4Addr, Ipv6Addr};
use std::time::Duration;

const NANOSECONDS: u128 = 1_000_000_000;

/// A date with an optional time and offset, in the notations of ISO 8601, SQL, HTTP, Java and Go.
pub(super) struct Timestamp {
    /// Year, month and day, as written.
    pub(super) date: (u32, u32, u32),
    /// Seconds since 1970 and nanoseconds. Without an offset, the time counts as UTC.
    pub(super) instant: (i64, u32),
    pub(super) has_offset: bool,
}

impl Timestamp {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let (date, rest) = numeric_date(text).or_else(|| http_date(text))?;
        let (clock, zone) = match rest.strip_prefix(['T', 't', ' ']) {
            Some(rest) => rest
                .split_at(rest.bytes().take_while(|byte| b"0123456789:.,".contains(byte)).count()),
            None => ("", rest),
        };
        let (seconds, nanoseconds) = parse_date_time(&format!("{date}T{}Z", full_clock(clock)?))?;
        let has_offset = !zone.is_empty();
        let offset = if has_offset { offset(zone.trim_start())? } else { 0 };
        Some(Self {
            date: parse_date(date.as_bytes())?,
            instant: (seconds - offset, nanoseconds),
            has_offset,
        })
    }
}

/// Splits off `2026-02-28` or `20260228`, and returns it in the first form.
fn numeric_date(text: &str) -> Option<(String, &str)> {
    if text.get(4..5)? == "-" {
        return text.split_at_checked(10).map(|(date, rest)| (date.to_owned(), rest));
    }
    let (date, rest) = text.split_at_checked(8)?;
    let date = number(date)?;
    Some((format!("{:04}-{:02}-{:02}", date / 10_000, date / 100 % 100, date % 100), rest))
}

/// Splits off `Sat, 28 Feb 2026`.
fn http_date(text: &str) -> Option<(String, &str)> {
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let (day, rest) =
        text.split_once(", ").map_or(text, |(_weekday, rest)| rest).split_once(' ')?;
    let (month, rest) = rest.split_once(' ')?;
    let month = MONTHS.iter().position(|name| *name == month)? + 1;
    let (year, rest) = rest.split_at_checked(4)?;
    Some((format!("{year}-{month:02}-{day:0>2}"), rest))
}

/// A time of day with seconds, colons and a decimal point.
fn full_clock(clock: &str) -> Option<String> {
    let (whole, fraction) = clock.split_once(['.', ',']).unwrap_or((clock, "0"));
    // The fraction in `12:30.5` is that of a minute.
    if whole.len() < "hhmmss".len() && whole != clock {
        return None;
    }
    let [hour, minute, second] = if whole.is_empty() { [0; 3] } else { pairs_of_digits(whole)? };
    Some(format!("{hour:02}:{minute:02}:{second:02}.{fraction}"))
}

/// Seconds east of UTC. The name of a zone may follow the offset, but cannot replace it.
fn offset(zone: &str) -> Option<i64> {
    let (offset, name) = zone.split_at(zone.find(['[', ' ']).unwrap_or(zone.len()));
    if !name.ends_with(']') && !name.trim_start().bytes().all(|byte| byte.is_ascii_uppercase()) {
        return None;
    }
    let (sign, digits) = match offset {
        "Z" | "z" | "UTC" | "GMT" => return Some(0),
        _ => offset
            .strip_prefix('+')
            .map(|digits| (1, digits))
            .or(offset.strip_prefix('-').map(|digits| (-1, digits)))?,
    };
    let [hours, minutes, seconds] = pairs_of_digits(digits)?;
    (hours < 24 && minutes < 60 && seconds < 60)
        .then(|| sign * i64::from(hours * 3600 + minutes * 60 + seconds))
}

/// Hours, and optionally minutes and seconds, with or without colons.
fn pairs_of_digits(text: &str) -> Option<[u32; 3]> {
    let mut pairs = [0; 3];
    let mut rest = text;
    for pair in &mut pairs {
        let (digits, after) = rest.split_at_checked(2)?;
        *pair = number(digits)?.try_into().ok()?;
        if after.is_empty() {
            return Some(pairs);
        }
        rest = after.trim_prefix(':');
    }
    None
}

/// Unlike `parse`, this allows no sign.
fn number(digits: &str) -> Option<u64> {
    digits.parse().ok().filter(|_| !digits.starts_with('+'))
}

/// The length of a duration of ISO 8601 or of a `TimeSpan` of .NET, unless it is negative or has
/// years or months.
pub(super) fn duration(text: &str) -> Option<Duration> {
    let nanoseconds = match text.to_ascii_uppercase().strip_prefix('P') {
        Some("" | "T") => return None,
        Some(amounts) => {
            let (date, time) = amounts.split_once('T').unwrap_or((amounts, ""));
            let days =
                sum(date, &[('Y', None), ('M', None), ('W', Some(7 * 86400)), ('D', Some(86400))])?;
            days + sum(time, &[('H', Some(3600)), ('M', Some(60)), ('S', Some(1))])?
        }
        None => time_span(text)?,
    };
    (nanoseconds <= Duration::MAX.as_nanos()).then(|| Duration::from_nanos_u128(nanoseconds))
}

/// Adds amounts in nanoseconds. The units are in descending order, each with its seconds if it has
/// a fixed length.
fn sum(text: &str, units: &[(char, Option<u128>)]) -> Option<u128> {
    let mut sum = 0;
    let mut rest = text;
    for (letter, seconds) in units {
        let Some((amount, after)) = rest.split_once(*letter) else { continue };
        let amount = billionths(amount)?;
        sum += if amount == 0 { 0 } else { amount * (*seconds)? };
        rest = after;
    }
    rest.is_empty().then_some(sum)
}

/// `1.02:03:04.5` in nanoseconds. Days and the fraction are optional.
fn time_span(text: &str) -> Option<u128> {
    let (hours, rest) = text.split_once(':')?;
    let (days, hours) = hours.split_once('.').unwrap_or(("0", hours));
    let (minutes, seconds) = rest.split_once(':')?;
    Some(
        ((billionths(days)? * 24 + billionths(hours)?) * 60 + billionths(minutes)?) * 60
            + billionths(seconds)?,
    )
}

/// A decimal number times 10⁹. It has at most 94 bits, so the sums above cannot overflow.
fn billionths(decimal: &str) -> Option<u128> {
    let (whole, fraction) = decimal.split_once(['.', ',']).unwrap_or((decimal, ""));
    let fraction =
        fraction.bytes().all(|byte| byte.is_ascii_digit()).then(|| format!("{fraction:0<9.9}"))?;
    Some(u128::from(number(whole)?) * NANOSECONDS + u128::from(number(&fraction)?))
}

/// Base64 with either alphabet, with or without padding and line breaks.
pub(super) fn base64(text: &str) -> Option<Vec<u8>> {
    let digits = text.replace(['\r', '\n'], "").replace('-', "+").replace('_', "/");
    STANDARD_NO_PAD.decode(digits.trim_end_matches('=')).ok()
}

/// An address whose numbers are padded to three digits. With fewer, a leading zero could mean an
/// octal number.
pub(super) fn ipv4(text: &str) -> Option<Ipv4Addr> {
    let octet = |digits: &str| number(digits).filter(|_| digits.len() == 3)?.try_into().ok();
    let octets: Vec<u8> = text.split('.').map(octet).collect::<Option<_>>()?;
    <[u8; 4]>::try_from(octets).ok().map(Ipv4Addr::from)
}

/// An address in brackets.
pub(super) fn ipv6(text: &str) -> Option<Ipv6Addr> {
    text.strip_circumfix('[', ']')?.parse().ok()
}
