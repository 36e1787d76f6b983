//! Writes words for a POSIX shell. They consist of printable characters, so that each form of a
//! report can show them.

use counterpart_diagnostic::render::escape;

/// Returns true if a report shows the text unchanged.
pub(crate) fn is_printable(text: &str) -> bool {
    // XML has no way to write these two.
    escape(text) == text && !text.contains(['\u{fffe}', '\u{ffff}'])
}

/// A word with this text. The shell drops line breaks at its end.
pub(crate) fn quoted(text: &str) -> String {
    if is_printable(text) {
        format!("'{}'", text.replace('\'', r"'\''"))
    } else {
        format!("\"$({})\"", printf(text.as_bytes()))
    }
}

/// Returns true if the text means nothing to the shell, with or without quotes.
pub(crate) fn is_plain(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'))
}

/// The name of a variable for a header field: `X_API_KEY`.
pub(crate) fn variable(field: &str) -> String {
    let name = field.to_uppercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_");
    if name.starts_with(|c: char| c.is_ascii_digit()) { format!("_{name}") } else { name }
}

/// A command that prints these bytes.
pub(crate) fn printf(bytes: &[u8]) -> String {
    let written = |byte: &u8| match *byte {
        b'\r' => r"\r".to_owned(),
        b'\n' => r"\n".to_owned(),
        b'\\' => r"\\".to_owned(),
        b'%' => "%%".to_owned(),
        b' '..=b'~' => char::from(*byte).to_string(),
        other => format!("\\{other:03o}"),
    };
    format!("printf -- {}", quoted(&bytes.iter().map(written).collect::<String>()))
}
