//! Words for characters that are neither letters nor digits.

use super::words::{is_mark, is_word};

/// The name with the sign of every number as a word: `GMT-1` becomes `GMT Minus 1`.
pub(super) fn spell_signs(name: &str) -> String {
    replace(name, |_, symbol, after| {
        let is_sign = matches!(symbol, '+' | '-')
            && after.is_some_and(|after| after.is_ascii_digit() || after == '.');
        is_sign.then(|| word(symbol))
    })
}

/// The name with every symbol as a word: `_id` becomes `Underscore id`. A single underscore between
/// two words stays.
pub(super) fn spell_symbols(name: &str) -> String {
    replace(name, |before, symbol, after| {
        let is_inside = |neighbour: Option<char>| neighbour.is_some_and(is_word);
        match symbol {
            '_' if is_inside(before) && is_inside(after) => None,
            '-' if after.is_none_or(|after| !after.is_ascii_digit()) => Some("Dash".to_owned()),
            symbol => Some(word(symbol)),
        }
    })
}

/// Replaces symbols by words. The function gets each symbol with the characters before and after
/// it.
fn replace(
    name: &str,
    spell: impl Fn(Option<char>, char, Option<char>) -> Option<String>,
) -> String {
    let mut out = String::with_capacity(name.len());
    let mut before = None;
    let mut characters = name.chars().filter(|character| !is_mark(*character)).peekable();
    while let Some(character) = characters.next() {
        let spelled = if is_word(character) {
            None
        } else {
            spell(before, character, characters.peek().copied())
        };
        match spelled {
            Some(word) => out.extend([" ", &word, " "]),
            None => out.push(character),
        }
        before = Some(character);
    }
    out
}

/// The words for a name without letters and digits.
pub(super) fn spell(name: &str) -> Vec<String> {
    if name.is_empty() {
        return vec!["Empty".to_owned()];
    }
    name.chars().map(word).collect()
}

/// The word for the sign, if the name is a signed number.
pub(super) fn sign(name: &str) -> Option<&'static str> {
    let mut characters = name.chars();
    let sign = match characters.next()? {
        '+' => "Plus",
        '-' => "Minus",
        _ => return None,
    };
    let number = characters.next()?;
    (number.is_ascii_digit() || number == '.').then_some(sign)
}

fn word(character: char) -> String {
    let word = match character {
        '+' => "Plus",
        '-' => "Minus",
        '*' => "Star",
        '/' => "Slash",
        '\\' => "Backslash",
        '.' => "Dot",
        ',' => "Comma",
        ':' => "Colon",
        ';' => "Semicolon",
        '<' => "Less",
        '>' => "Greater",
        '=' => "Equal",
        '!' => "Not",
        '?' => "Question",
        '@' => "At",
        '#' => "Hash",
        '$' => "Dollar",
        '%' => "Percent",
        '&' => "And",
        '|' => "Or",
        '~' => "Tilde",
        '^' => "Caret",
        '_' => "Underscore",
        '(' => "Open",
        ')' => "Close",
        '[' => "OpenBracket",
        ']' => "CloseBracket",
        '{' => "OpenBrace",
        '}' => "CloseBrace",
        '\'' => "Apostrophe",
        '"' => "Quote",
        '`' => "Backtick",
        ' ' => "Space",
        '\n' => "LineFeed",
        '\r' => "CarriageReturn",
        '\t' => "Tab",
        other => return format!("U{:04x}", u32::from(other)),
    };
    word.to_owned()
}
