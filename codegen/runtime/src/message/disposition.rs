//! The header field `Content-Disposition` of a part (RFC 7578, 4.2), and the file names in it.

use super::percent::{Plus, decode};
use std::borrow::Cow;

/// The name of the file as it was sent.
pub(super) fn file_name(disposition: &str) -> Option<String> {
    parameter(disposition, "filename*")
        .and_then(|value| extended(&value))
        .or_else(|| parameter(disposition, "filename"))
}

/// A file name that stays within a folder that it is joined to, on Unix and on Windows, and on one
/// line.
pub(super) fn base_name(sent: &str) -> Option<String> {
    let last = sent.rsplit(['/', '\\']).find(|segment| !segment.is_empty())?;
    // On Windows, `C:a` is a file on another drive, and a name of dots and spaces can be a folder.
    let has_drive = matches!(last.as_bytes(), [letter, b':', ..] if letter.is_ascii_alphabetic());
    let harmless =
        |(at, c): (usize, char)| if c.is_control() || (has_drive && at == 1) { '_' } else { c };
    last.contains(|c| c != '.' && c != ' ').then(|| last.char_indices().map(harmless).collect())
}

/// A parameter without its quotes.
pub(super) fn parameter(disposition: &str, name: &str) -> Option<String> {
    let mut rest = disposition;
    while let Some(semicolon) = rest.find(';') {
        rest = rest.get(semicolon + 1..)?.trim_start();
        let (key, value) = rest.split_once('=')?;
        let (value, after) = if let Some(inner) = value.strip_prefix('"') {
            unquote(inner)?
        } else {
            let end = value.find(';').unwrap_or(value.len());
            (value.get(..end)?.trim().to_owned(), value.get(end..)?)
        };
        if key.trim().eq_ignore_ascii_case(name) {
            return Some(value);
        }
        rest = after;
    }
    None
}

/// A quoted text and the rest after it. Browsers write a quote as `%22`; other clients escape it
/// with a backslash.
fn unquote(inner: &str) -> Option<(String, &str)> {
    let mut value = String::new();
    let mut chars = inner.char_indices();
    while let Some((at, c)) = chars.next() {
        let after = inner.get(at + c.len_utf8()..)?;
        match c {
            '"' => {
                return Some((
                    value.replace("%22", "\"").replace("%0D", "\r").replace("%0A", "\n"),
                    after,
                ));
            }
            '\\' if is_escaped(after) => value.push(chars.next()?.1),
            c => value.push(c),
        }
    }
    None
}

/// Returns true if the text after a backslash begins with a character that it escapes. Browsers do
/// not escape the backslash itself, so it can precede the closing quote.
fn is_escaped(text: &str) -> bool {
    match text.strip_prefix('"') {
        Some(after) => after.contains('"') && !after.starts_with("; filename=\""),
        None => text.starts_with('\\'),
    }
}

/// Decodes an extended value (RFC 8187) such as `UTF-8''na%C3%AFve.txt`.
fn extended(value: &str) -> Option<String> {
    decode(value.splitn(3, '\'').nth(2)?, Plus::Itself).map(Cow::into_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_lose_folders_and_control_characters() {
        for (written, sent, base) in [
            ("../a.txt", "../a.txt", Some("a.txt")),
            (r"C:\b\a.txt", r"C:\b\a.txt", Some("a.txt")),
            (r"c\d\", r"c\d\", Some("d")),
            (r#"a\"b\\"#, r#"a"b\"#, Some("a\"b")),
            ("C:a", "C:a", Some("C_a")),
            ("1:1 notes", "1:1 notes", Some("1:1 notes")),
            ("a%22%0D%0A\0\x1b.txt", "a\"\r\n\0\x1b.txt", Some("a\"____.txt")),
            ("a/..", "a/..", None),
            ("/", "/", None),
        ] {
            let name =
                file_name(&format!("form-data; name=\"f\"; filename=\"{written}\"")).unwrap();
            assert_eq!((&*name, base_name(&name).as_deref()), (sent, base));
        }
    }

    #[test]
    fn the_name_of_a_part_may_end_with_a_backslash() {
        let disposition = r#"form-data; name="a\"; filename="b""#;
        assert_eq!(parameter(disposition, "name").unwrap(), r"a\");
        assert_eq!(file_name(disposition).unwrap(), "b");
    }
}
