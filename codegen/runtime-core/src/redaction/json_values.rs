//! Extracts the values from a secret that contains JSON.
//!
//! The structure doesn't matter here, so only tokens are read.

/// Returns the strings and numbers in a JSON object or array, without the property names. Returns
/// `None` if the text isn't made of JSON tokens.
pub(super) fn json_values(text: &str) -> Option<Vec<String>> {
    if !text.trim_start().starts_with(['{', '[']) {
        return None;
    }

    let mut values = Vec::new();
    let mut rest = text.trim_start_matches(is_separator);
    while !rest.is_empty() {
        if let Some(content) = rest.strip_prefix('"') {
            let (string, after) = read_string(content)?;
            if !after.trim_start().starts_with(':') {
                values.push(string);
            }
            rest = after;
        } else {
            let (token, after) = rest.split_at(rest.find(is_separator).unwrap_or(rest.len()));
            if !matches!(token, "true" | "false" | "null") {
                values.extend(number_spellings(token)?);
            }
            rest = after;
        }
        rest = rest.trim_start_matches(is_separator);
    }
    Some(values)
}

fn is_separator(character: char) -> bool {
    character.is_whitespace() || "{}[],:".contains(character)
}

/// Returns a number as written, and as a program prints it after parsing: `1.50` becomes `1.5`.
fn number_spellings(token: &str) -> Option<Vec<String>> {
    if token.parse::<i128>().is_ok() {
        return Some(vec![token.to_owned()]);
    }

    let number = token.parse::<f64>().ok()?;
    Some(vec![token.to_owned(), number.to_string(), format!("{number:?}")])
}

/// Unescapes a string up to its closing quote, and returns it with the remaining text.
fn read_string(content: &str) -> Option<(String, &str)> {
    // `\u` escapes are UTF-16 code units, so one character can take two of them.
    let mut units = Vec::new();
    let mut characters = content.chars();
    loop {
        let character = match characters.next()? {
            '"' => return Some((String::from_utf16_lossy(&units), characters.as_str())),
            '\\' => match characters.next()? {
                'b' => '\u{8}',
                'f' => '\u{c}',
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                'u' => {
                    let digits: String = characters.by_ref().take(4).collect();
                    units.push(u16::from_str_radix(&digits, 16).ok()?);
                    continue;
                }
                other => other,
            },
            other => other,
        };
        units.extend_from_slice(character.encode_utf16(&mut [0; 2]));
    }
}

#[cfg(test)]
mod tests {
    use super::json_values;

    #[test]
    fn values_are_unescaped() {
        let text = r#" {"a" : ["\"ä\/\\", "\u00e4\ud83e\udda6\n", null], "b": {"c": 10}}"#;
        assert_eq!(json_values(text).unwrap(), ["\"ä/\\", "ä🦦\n", "10"]);
        assert_eq!(json_values("[-1.50e1]").unwrap(), ["-1.50e1", "-15", "-15.0"]);
    }

    #[test]
    fn other_text_has_no_values() {
        for text in ["", "12 34", "[default]\nkey = 1", r#"["open"#, r#"["\"#, r#"["\uäöü"]"#] {
            assert_eq!(json_values(text), None, "{text}");
        }
    }
}
