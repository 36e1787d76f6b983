//! Escapes what rustdoc would take for a link to an item, or for HTML.

/// Removes characters that must not be in a comment: control characters, and those that change the
/// direction of text.
pub(super) fn clean(text: &str) -> String {
    // Printable ASCII is the usual case. Without this copy, the filter below takes a twentieth of
    // the instructions in a profile of generating.
    if text.bytes().all(|byte| matches!(byte, b' '..=b'~' | b'\n')) {
        return text.to_owned();
    }

    text.replace("\r\n", "\n")
        .chars()
        .filter_map(|character| match character {
            '\n' | '\r' | '\u{2028}' | '\u{2029}' => Some('\n'),
            '\t' | '\u{a0}' => Some(' '),
            '\u{200e}'
            | '\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2066}'..='\u{2069}'
            | '\u{feff}' => None,
            other if other.is_control() => None,
            other => Some(other),
        })
        .collect()
}

/// Whether a link to this target leads anywhere from the documentation of a crate.
pub(super) fn has_scheme(target: &str) -> bool {
    ["http://", "https://", "mailto:"].iter().any(|scheme| target.starts_with(scheme))
}

/// What to do with a URL in plain text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BareUrls {
    /// Turn it into a link, since rustdoc warns about it otherwise.
    Link,
    /// Leave it as text, because it's already inside a link.
    Keep,
}

/// Appends text that's neither code nor link syntax. Emphasis and block markers are preserved.
pub(super) fn push_escaped(text: &str, urls: BareUrls, out: &mut String) {
    let mut characters = text.chars();
    loop {
        if urls == BareUrls::Link
            && let Some((url, rest)) = split_url(characters.as_str())
            && !out.ends_with(char::is_alphanumeric)
        {
            out.push_str(&format!("<{url}>"));
            characters = rest.chars();
        }

        match characters.next() {
            None => return,
            Some('\\') if characters.as_str().starts_with(|c: char| c.is_ascii_punctuation()) => {
                out.push('\\');
                out.extend(characters.next());
            }
            Some(special @ ('\\' | '`' | '<' | '[' | ']')) => out.extend(['\\', special]),
            Some(other) => out.push(other),
        }
    }
}

/// The URL at the start of a text, without the punctuation of its sentence, and the rest.
fn split_url(text: &str) -> Option<(&str, &str)> {
    if !text.starts_with("http://") && !text.starts_with("https://") {
        return None;
    }
    let ends_url = |c: char| c.is_whitespace() || matches!(c, '<' | '>' | '`' | '"' | '\'');
    let mut url = text.split(ends_url).next()?;
    for [open, close] in [['(', ')'], ['[', ']']] {
        if let Some((before, _)) =
            url.split_once(close).filter(|(before, _)| !before.contains(open))
        {
            url = before;
        }
    }
    text.split_at_checked(url.trim_end_matches(['.', ',', ';', ':', '!', '?', '*', '_']).len())
}
