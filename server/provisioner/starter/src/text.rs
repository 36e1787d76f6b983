//! Text for people, within the limits of the contract.

/// Maximum length of descriptions, in characters.
pub(crate) const DESCRIPTION: usize = 4096;
/// Maximum length of the reason why a state is unknown.
pub(crate) const REASON: usize = 512;
/// Maximum length of the list of damage in an inspection.
pub(crate) const DAMAGE: usize = 1000;

/// A text that is shown on its own, so it is never empty.
pub(crate) fn explain(text: &str, limit: usize) -> String {
    clean(if text.trim().is_empty() { "no description" } else { text }, limit)
}

/// Replaces control characters with spaces, and shortens the text to a number of characters.
pub(crate) fn clean(text: &str, limit: usize) -> String {
    let plain = |c: char| if is_control(c) { ' ' } else { c };
    if text.chars().nth(limit).is_none() {
        return text.chars().map(plain).collect();
    }
    text.chars().take(limit.saturating_sub(1)).map(plain).chain(['…']).collect()
}

/// A name from a request, for use within a sentence.
pub(crate) fn shorten_name(name: &str) -> String {
    clean(name, 60)
}

/// Also finds characters that change the direction of the text around them.
fn is_control(c: char) -> bool {
    let is_direction =
        matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    c.is_control() || is_direction || matches!(c, '\u{2028}' | '\u{2029}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_limited_in_characters() {
        assert_eq!(clean("🦀🦀🦀", 3), "🦀🦀🦀");
        assert_eq!(clean("🦀🦀🦀🦀", 3), "🦀🦀…");
        assert_eq!(clean("a\n\u{1b}[31mb\u{202e}c", 20), "a  [31mb c");
        assert_eq!(explain("\n", 20), "no description");
    }
}
