//! Removes known secrets from a text.
//!
//! Replacing one secret after the other leaves a part of those that overlap: without `abcdef`, the
//! text `abcdefghi` no longer contains `defghi`. So all of them are found in the original text, and
//! replaced together.
//!
//! ```
//! use counterpart_core::redaction::redact;
//!
//! assert_eq!(redact("got abcdefghi!", ["abcdef", "defghi"], "***"), "got ***!");
//! ```

mod forms;
mod json_values;

use std::ops::Range;

pub use self::forms::secret_forms;

/// Replaces each occurrence of a secret. Occurrences that overlap share one placeholder.
///
/// Empty secrets are skipped. The caller decides which others are too short. Use [`secret_forms`]
/// to also hide a secret that's escaped or only partly printed.
pub fn redact(
    text: &str,
    secrets: impl IntoIterator<Item = impl AsRef<str>>,
    placeholder: &str,
) -> String {
    replace_ranges(text, find_secrets(text, secrets), placeholder)
}

/// The first half of [`redact`], for a caller that also finds secrets in another way. Returns the
/// byte ranges of all occurrences, also of a secret that overlaps itself.
pub fn find_secrets(
    text: &str,
    secrets: impl IntoIterator<Item = impl AsRef<str>>,
) -> Vec<Range<usize>> {
    let mut ranges = Vec::new();
    for secret in secrets {
        let secret = secret.as_ref();
        let Some(first) = secret.chars().next() else { continue };

        // `match_indices` would go on after each match, and miss the second `abab` in `ababab`.
        let mut from = 0;
        while let Some(offset) = text[from..].find(secret) {
            let start = from + offset;
            ranges.push(start..start + secret.len());
            from = start + first.len_utf8();
        }
    }
    ranges
}

/// The second half of [`redact`]. The byte ranges can overlap, and be in any order.
///
/// # Panics
///
/// If a range does not begin and end at boundaries of characters in the text.
pub fn replace_ranges(text: &str, mut ranges: Vec<Range<usize>>, placeholder: &str) -> String {
    ranges.sort_unstable_by_key(|range| range.start);

    let mut redacted = String::with_capacity(text.len());
    let mut hidden_until = 0;
    for range in ranges.into_iter().filter(|range| !range.is_empty()) {
        if range.start >= hidden_until {
            redacted.push_str(&text[hidden_until..range.start]);
            redacted.push_str(placeholder);
        }
        hidden_until = hidden_until.max(range.end);
    }
    redacted + &text[hidden_until..]
}

#[cfg(test)]
mod tests {
    use super::redact;

    #[test]
    fn no_part_of_a_secret_is_left() {
        let cases: &[(&str, &[&str], &str)] = &[
            ("nothing", &[], "nothing"),
            ("nothing", &["", "other"], "nothing"),
            ("", &["a"], ""),
            ("a key, a key", &["key", "key"], "a <x>, a <x>"),
            // One contains the other.
            ("Bearer acme_9f3k2", &["acme", "acme_9f3k2"], "Bearer <x>"),
            ("(abcdef)", &["cd", "abcdef"], "(<x>)"),
            // One ends with the beginning of the other.
            ("abcdefghi", &["abcdef", "defghi"], "<x>"),
            ("abcdefg.", &["abc", "efg", "cde"], "<x>."),
            // One overlaps itself.
            ("ababab.", &["abab"], "<x>."),
            ("äääö", &["ää"], "<x>ö"),
            // Neighbours do not overlap.
            ("keykey", &["key"], "<x><x>"),
            // The placeholder is not searched, and forms no secret with its surroundings.
            ("key", &["key", "x"], "<x>"),
            ("key!", &["key", ">!"], "<x>!"),
            ("a\nb c", &["a\nb"], "<x> c"),
        ];
        for (text, secrets, expected) in cases {
            assert_eq!(redact(text, *secrets, "<x>"), *expected, "{secrets:?}");
            assert_eq!(redact(text, secrets.iter().rev(), "<x>"), *expected, "{secrets:?}");
        }
    }
}
