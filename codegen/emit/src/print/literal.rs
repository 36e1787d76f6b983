//! Literals of Rust and TOML.

use itertools::Itertools;

/// Writes a string literal: a raw one if that saves backslashes.
pub(crate) fn string(text: &str) -> String {
    let escaped = format!("{text:?}");
    let printable = escaped.replace("\\\\", "").replace("\\\"", "");
    if printable.contains('\\') || !escaped.contains('\\') {
        return escaped;
    }
    let mut hashes = String::new();
    while text.contains(&format!("\"{hashes}")) {
        hashes.push('#');
    }
    format!("r{hashes}\"{text}\"{hashes}")
}

/// Writes an integer. From five digits on, there are underscores between groups of three.
pub(crate) fn integer(value: i128) -> String {
    let digits = value.unsigned_abs().to_string();
    let mut out = String::new();
    if value < 0 {
        out.push('-');
    }
    let grouped = digits.len() > 4;
    for (index, digit) in digits.chars().enumerate() {
        if grouped && index > 0 && (digits.len() - index).is_multiple_of(3) {
            out.push('_');
        }
        out.push(digit);
    }
    out
}

pub(crate) fn float(value: f64) -> String {
    format!("{value:?}")
}

/// `&[a, b]`
pub(crate) fn list(items: impl IntoIterator<Item = String>) -> String {
    format!("&[{}]", joined(items))
}

/// `&["a", "b"]`
pub(crate) fn string_list(texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    list(texts.into_iter().map(|text| string(text.as_ref())))
}

/// `Some("a")` or `None`
pub(crate) fn optional_string(text: Option<&str>) -> String {
    text.map_or_else(|| "None".to_owned(), |text| format!("Some({})", string(text)))
}

/// Joins items with commas.
pub(crate) fn joined(items: impl IntoIterator<Item = String>) -> String {
    items.into_iter().join(", ")
}

/// Writes a string of TOML.
pub(crate) fn toml(text: &str) -> String {
    let escape = |character: char| match character {
        '"' | '\\' => format!("\\{character}"),
        control if control.is_control() => format!("\\u{:04X}", u32::from(control)),
        other => other.to_string(),
    };
    format!("\"{}\"", text.chars().map(escape).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings() {
        assert_eq!(string("plain"), r#""plain""#);
        assert_eq!(string(r"^\d+$"), r#"r"^\d+$""#);
        assert_eq!(string(r#"a"b"#), r##"r#"a"b"#"##);
        assert_eq!(string("a\n\"b"), r#""a\n\"b""#);
        assert_eq!(string("\u{202e}"), r#""\u{202e}""#);
    }

    #[test]
    fn numbers() {
        assert_eq!(integer(1000), "1000");
        assert_eq!(integer(-1_234_567), "-1_234_567");
        assert_eq!(float(1.0), "1.0");
        assert_eq!(float(1e300), "1e300");
    }
}
