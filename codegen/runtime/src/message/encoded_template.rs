//! Path templates with text that URLs do not allow, such as `/café` and `/a b`.
//!
//! Clients send such text percent-encoded. Routers know the encoded templates too, so no request
//! has to be decoded.

use super::percent::{Keep, push};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// The template as it is written, followed by its [`encoded_spellings`].
pub(crate) fn spellings(template: &'static str) -> impl Iterator<Item = &'static str> {
    std::iter::once(template).chain(encoded_spellings(template))
}

/// The encoded template with upper-case and with lower-case digits; nothing if it needs no
/// encoding.
pub(crate) fn encoded_spellings(template: &'static str) -> Vec<&'static str> {
    if !template.chars().any(needs_encoding) {
        return Vec::new();
    }
    let mut spellings = vec![
        template.to_owned(),
        encoded(template, Digits::Upper),
        encoded(template, Digits::Lower),
    ];
    spellings.dedup();
    spellings.into_iter().skip(1).map(interned).collect()
}

/// The case of hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Digits {
    Upper,
    Lower,
}

/// Encodes the literal text of a path. The names of parameters and the query stay as they are.
pub(crate) fn encoded(template: &str, digits: Digits) -> String {
    let (path, query) = template.split_at(template.find('?').unwrap_or(template.len()));
    let mut out = String::new();
    let mut is_name = false;
    for character in path.chars() {
        is_name = character == '{' || is_name && character != '}';
        if is_name || !needs_encoding(character) {
            out.push(character);
            continue;
        }
        let start = out.len();
        push(&mut out, character.encode_utf8(&mut [0; 4]), Keep::Unreserved);
        if digits == Digits::Lower {
            out[start..].make_ascii_lowercase();
        }
    }
    out + query
}

pub(crate) fn needs_encoding(character: char) -> bool {
    !character.is_ascii_graphic()
        || matches!(character, '"' | '<' | '>' | '[' | '\\' | ']' | '^' | '`' | '|')
}

/// Keeps a text for the life of the process, once for all services that use it.
fn interned(text: String) -> &'static str {
    static TEXTS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut texts = TEXTS.lock().unwrap_or_else(PoisonError::into_inner);
    let kept = texts.get(text.as_str()).copied().unwrap_or_else(|| text.leak());
    texts.insert(kept);
    kept
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_literal_text_is_encoded() {
        let check =
            |template, expected: &[&str]| assert_eq!(super::encoded_spellings(template), expected);
        check("/pets/{id}:archive/a%20b", &[]);
        check("/{a b}?c=d e", &[]);
        check("/a b/{é}", &["/a%20b/{é}"]);
        check("/{id}/Café?a=é", &["/{id}/Caf%C3%A9?a=é", "/{id}/Caf%c3%a9?a=é"]);
    }
}
