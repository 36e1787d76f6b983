//! Patterns with which users select names and paths.

/// Compares a whole text with a pattern in which `*` stands for any text.
pub fn is_match(pattern: &str, text: &str) -> bool {
    let Some((start, rest)) = pattern.split_once('*') else { return pattern == text };
    let (middle, end) = rest.rsplit_once('*').unwrap_or(("", rest));
    let Some(between) = text.strip_prefix(start).and_then(|text| text.strip_suffix(end)) else {
        return false;
    };
    middle
        .split('*')
        .try_fold(between, |text, part| text.split_once(part).map(|(_, after)| after))
        .is_some()
}
