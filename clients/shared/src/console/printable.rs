//! Text from others, made safe for a terminal.

/// Returns at most `limit` characters of a text on one line. Control characters are removed, which
/// turns escape sequences into harmless text, and so are characters that reverse the direction of
/// writing.
pub fn printable(text: &str, limit: usize) -> String {
    let mut characters = text.chars().filter_map(|character| match character {
        '\n' | '\t' | '\u{2028}' | '\u{2029}' => Some(' '),
        '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => None,
        character => Some(character).filter(|character| !character.is_control()),
    });
    let mut printed: String = characters.by_ref().take(limit).collect();
    if characters.next().is_some() && printed.pop().is_some() {
        printed.push('…');
    }
    printed
}

#[cfg(test)]
mod tests {
    use super::printable;

    #[test]
    fn text_of_others_cannot_change_the_terminal() {
        for (text, limit, expected) in [
            ("ready", 5, "ready"),
            ("ready!", 5, "read…"),
            ("\u{1b}[2J\u{1b}]0;title\u{7}clear", 80, "[2J]0;titleclear"),
            ("\u{9b}31mred", 80, "31mred"),
            ("two\r\nlines", 80, "two lines"),
            ("user\u{202e}txt.exe", 80, "usertxt.exe"),
            ("Größe 𝄞", 7, "Größe 𝄞"),
            ("x", 0, ""),
        ] {
            assert_eq!(printable(text, limit), expected, "{text:?}");
        }
    }
}
