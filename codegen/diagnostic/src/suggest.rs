//! "Did you mean ...?": finds the known name that a misspelt name resembles most.

/// Further candidates are not compared.
const MOST_NAMES: usize = 2_000;
/// Longer names are not compared; the cost grows with the square of the length.
const LONGEST: usize = 64;

/// Returns the candidate closest to `written` by edit distance, if at most a third of its
/// characters differ.
///
/// Case, hyphens and underscores are ignored.
///
/// ```
/// use counterpart_diagnostic::nearest_name;
///
/// assert_eq!(nearest_name("Petz", ["Order", "Pet"]), Some("Pet"));
/// assert_eq!(nearest_name("Customer", ["Order", "Pet"]), None);
/// ```
pub fn nearest_name<'c>(
    written: &str,
    candidates: impl IntoIterator<Item = &'c str>,
) -> Option<&'c str> {
    let wanted = fold(written)?;
    let length = wanted.chars().count();
    let most_edits = length / 3;
    candidates
        .into_iter()
        .take(MOST_NAMES)
        .filter_map(|candidate| {
            let folded = fold(candidate)?;
            let could_be_near = folded.chars().count().abs_diff(length) <= most_edits;
            could_be_near.then(|| (strsim::osa_distance(&wanted, &folded), candidate))
        })
        .filter(|(edits, _)| *edits <= most_edits)
        .min_by_key(|(edits, _)| *edits)
        .map(|(_, candidate)| candidate)
}

/// Returns true if a name is at most one edit away from another, which is stricter than
/// [`nearest_name`]. Case, hyphens and underscores are ignored.
///
/// ```
/// use counterpart_diagnostic::is_spelling_of;
///
/// assert!(is_spelling_of("write_onyl", "writeOnly"));
/// assert!(!is_spelling_of("writeOnce", "writeOnly"));
/// ```
pub fn is_spelling_of(written: &str, name: &str) -> bool {
    fold(written)
        .zip(fold(name))
        .is_some_and(|(one, other)| strsim::osa_distance(&one, &other) <= 1)
}

/// Describes the first character that's invisible or looks like a space. Such characters often come
/// from pasted text.
///
/// ```
/// use counterpart_diagnostic::invisible_character;
///
/// assert_eq!(invisible_character("\u{a0}required").as_deref(), Some("a no-break space (U+00A0)"));
/// assert_eq!(invisible_character("is required"), None);
/// ```
pub fn invisible_character(text: &str) -> Option<String> {
    text.chars().find_map(|character| {
        let name = match character {
            '\u{a0}' | '\u{2007}' | '\u{202f}' => "a no-break space",
            '\u{200b}' | '\u{2060}' | '\u{feff}' => "a zero-width space",
            '\u{ad}' => "a soft hyphen",
            '\u{200c}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
                "an invisible mark"
            }
            space if space.is_whitespace() && !space.is_ascii() => "an unusual space",
            _ => return None,
        };
        Some(format!("{name} (U+{:04X})", u32::from(character)))
    })
}

fn fold(name: &str) -> Option<String> {
    let plain = name
        .chars()
        .filter(|character| !matches!(character, '-' | '_'))
        .flat_map(char::to_lowercase);
    let plain: String = plain.take(LONGEST + 1).collect();
    (1..=LONGEST).contains(&plain.chars().count()).then_some(plain)
}
