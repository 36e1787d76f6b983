//! Strings at and beyond their limits, and with characters that servers get wrong.

use counterpart_model::{Format, Text};

use super::{Change, Intent};
use crate::{Random, Regular};

/// The length of a long string for a schema without `maxLength`.
const LONG: usize = 300;

/// The changes of a valid string. None is longer than `longest`.
pub(super) fn texts(limits: &Text, text: &str, longest: u64, random: &mut Random) -> Vec<Change> {
    let size = |limit: u64| usize::try_from(limit).ok().filter(|_| limit <= longest);
    let lengths = Lengths {
        min: limits.min_length.and_then(size).unwrap_or(0),
        max: limits.max_length.and_then(size),
    };
    let regular = limits.patterns.first().and_then(|pattern| Regular::new(&pattern.rust));
    let mut texts = match (limits.format, &regular) {
        (Some(format), _) => formatted(format, text),
        (None, Some(regular)) => matching(regular, text, lengths, random),
        // The name of the property suggests an address, so the server may have a rule that the
        // schema lacks.
        (None, None) if text.contains(['@', ':']) => free(limits, lengths, random)
            .into_iter()
            .map(|(text, _)| (text, Intent::Unusual))
            .collect(),
        (None, None) => free(limits, lengths, random),
    };
    let resized = |length: usize, random: &mut Random| {
        regular
            .as_ref()
            .and_then(|regular| regular.of_length(length, random))
            .unwrap_or_else(|| resized(text, length))
    };
    let beyond = [lengths.min.checked_sub(1), lengths.max.map(|max| max + 1)];
    texts.extend(
        beyond.into_iter().flatten().map(|length| (resized(length, random), Intent::Fault)),
    );
    texts.push((String::new(), Intent::Fault));
    if !limits.patterns.is_empty() {
        let start = text.chars().skip(1);
        let end = text.chars().take(text.chars().count().saturating_sub(1));
        let replaced = [['!'].into_iter().chain(start).collect(), end.chain(['!']).collect()];
        let others = [format!("{text}!"), format!("!{text}"), other_case(text)];
        texts.extend(replaced.into_iter().chain(others).map(|text| (text, Intent::Fault)));
    }
    texts.into_iter().map(|(text, intent)| Change::new(intent, text)).collect()
}

/// Removes the words from the changes of a string that holds a number. Only a pattern or a format
/// could say whether they are valid.
pub(super) fn retain_numbers(limits: &Text, changes: &mut Vec<Change>) {
    let is_number = |text: &str| match text {
        "" => limits.min_length.is_some(),
        _ => text.trim_start_matches('-').chars().all(|c| c.is_ascii_digit()),
    };
    if limits.format.is_none() && limits.patterns.is_empty() {
        changes.retain(|change| change.value.as_str().is_some_and(is_number));
    }
}

#[derive(Clone, Copy)]
struct Lengths {
    min: usize,
    max: Option<usize>,
}

/// Strings for a schema with neither a format nor a pattern.
fn free(
    limits: &Text,
    Lengths { min, max }: Lengths,
    random: &mut Random,
) -> Vec<(String, Intent)> {
    // Random letters keep the strings apart, because the server may require unique ones.
    let mut letters = |count: usize| -> String {
        (0..count)
            .filter_map(|_| random.pick(b"abcdefghijklmnopqrstuvwxyz").copied().map(char::from))
            .collect()
    };
    let is_limited = limits.min_length.is_some() || limits.max_length.is_some();
    let promised = if is_limited { Intent::Promised } else { Intent::Implied };
    let mut texts = vec![(letters(min), promised), (letters(min + 1), promised)];
    match max {
        Some(max) => {
            texts.extend([
                (letters(max), Intent::Promised),
                (letters(max.saturating_sub(1)), Intent::Promised),
            ]);
            // A length is counted in characters, not in bytes or in units of UTF-16.
            let start = letters(max / 2);
            texts.push((start.clone() + &"é".repeat(max - max / 2), Intent::Promised));
            texts.push((start + &"😀".repeat(max - max / 2), Intent::Implied));
        }
        None => texts.push((letters(LONG.max(min)), Intent::Unusual)),
    }
    let special = [
        ("äß日本語", Intent::Promised),
        ("😀", Intent::Implied),
        ("a b+c&d=e", Intent::Promised),
        ("%25?#;,:@%", Intent::Promised),
        ("A'b\"<c>", Intent::Promised),
        ("a/b\\c", Intent::Implied),
        ("([{*$^|.", Intent::Implied),
        ("a\r\nb\tc", Intent::Unusual),
        ("a\0b", Intent::Unusual),
        (" \u{a0}İ\u{202e}²\u{301}", Intent::Unusual),
    ];
    for (start, intent) in special {
        let length = (start.chars().count() + 4).max(min).min(max.unwrap_or(usize::MAX));
        texts.push((start.chars().chain(letters(length).chars()).take(length).collect(), intent));
    }
    texts.extend(
        [" ", "0", "-1", "null"].map(|text| (resized(text, text.len().max(min)), Intent::Unusual)),
    );
    texts
}

/// Strings that match a pattern, and one that is just too long for it.
fn matching(
    regular: &Regular,
    text: &str,
    lengths: Lengths,
    random: &mut Random,
) -> Vec<(String, Intent)> {
    let mut texts: Vec<String> = (0..5).map(|_| regular.text(random)).collect();
    texts.extend(
        [Some(lengths.min), lengths.max]
            .into_iter()
            .flatten()
            .filter_map(|length| regular.of_length(length, random)),
    );
    // A pattern such as `^[a-z]{3,20}$` has limits, too.
    let own = text.chars().count();
    let mut faults = Vec::new();
    let fails = |length: &usize| !regular.is_match(&resized(text, *length));
    if let Some(length) = (own..LONG).find(fails) {
        texts.push(resized(text, length.saturating_sub(1)));
        faults.push(resized(text, length));
    }
    if let Some(length) = (0..own).rev().find(fails) {
        texts.push(resized(text, length + 1));
        faults.push(resized(text, length));
    }
    // Dialects of regular expressions differ in their classes of other characters.
    let intent = |text: &str| {
        if !text.is_empty() && text.chars().all(|c| c.is_ascii_graphic()) {
            Intent::Promised
        } else {
            Intent::Unusual
        }
    };
    let valid =
        texts.into_iter().map(|text| (intent(&text), text)).map(|(intent, text)| (text, intent));
    valid.chain(faults.into_iter().map(|text| (text, Intent::Fault))).collect()
}

/// Other notations of a format, rare values, and values that nearly have the format.
fn formatted(format: Format, text: &str) -> Vec<(String, Intent)> {
    let zoned = |end: &str| text.strip_suffix('Z').map(|start| format!("{start}{end}"));
    let notations: Vec<String> = match format {
        Format::DateTime | Format::Time => {
            ["+02:00", "-05:30", ".123Z"].into_iter().filter_map(zoned).collect()
        }
        Format::Email | Format::IdnEmail => vec![format!("first.last+{text}")],
        Format::Uri | Format::Iri => vec![format!("{text}?a=b%20c&d#e")],
        _ => Vec::new(),
    };
    let (rare, faults): (&[&str], &[&str]) = match format {
        Format::DateTime => (
            &[
                "2036-02-29T23:59:59Z",
                "1969-12-31T23:59:59Z",
                "0001-01-01T00:00:00+14:00",
                "9999-12-31T23:59:59.999999999-12:00",
            ],
            &["2036-02-30T12:30:00Z", "2036-01-31T25:30:00Z"],
        ),
        Format::Date => (
            &["2036-02-29", "1969-12-31", "0001-01-01", "9999-12-31"],
            &["2036-02-30", "2036-13-01"],
        ),
        Format::Time => (&["00:00:00Z", "23:59:59Z"], &["25:30:00Z"]),
        Format::Duration => (&["P1Y2M3DT4H5M6S", "P2W", "PT0S"], &[]),
        Format::Uuid => (
            &["00000000-0000-0000-0000-000000000000", "FFFFFFFF-FFFF-4FFF-AFFF-FFFFFFFFFFFF"],
            &["g0000000-0000-4000-a000-000000000000"],
        ),
        Format::Email | Format::IdnEmail => {
            (&["O'Neil@Mail.Example.com"], &["user@", "@example.com"])
        }
        Format::Uri | Format::Iri => (&["urn:example:a", "https://example.com:8443"], &[]),
        Format::Ipv4 => (&["192.0.2.0", "192.0.2.255"], &["192.0.2.256"]),
        Format::Ipv6 => (&["2001:db8:0:0:0:0:0:1"], &["2001:db8::g"]),
        Format::Base64 => (&["+/+/", "AA=="], &[]),
        _ => (&[], &[]),
    };
    let notations = notations.into_iter().map(|text| (text, Intent::Promised));
    let rare = rare.iter().map(|text| ((*text).to_owned(), Intent::Unusual));
    let faults =
        ["not (the format"].iter().chain(faults).map(|text| ((*text).to_owned(), Intent::Fault));
    notations.chain(rare).chain(faults).collect()
}

/// Cuts a string, or repeats its last character.
fn resized(text: &str, length: usize) -> String {
    text.chars().chain(std::iter::repeat(text.chars().last().unwrap_or('a'))).take(length).collect()
}

pub(super) fn other_case(text: &str) -> String {
    if text.chars().any(char::is_lowercase) { text.to_uppercase() } else { text.to_lowercase() }
}
