//! The brackets and separators of a line of Rust, without those inside string literals and closure
//! parameters.

/// A pair of brackets, by the positions of its two characters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Brackets {
    pub(super) open: usize,
    pub(super) close: usize,
}

impl Brackets {
    /// The text between the brackets.
    pub(super) fn inside(self, code: &str) -> &str {
        code.get(self.open + 1..self.close).unwrap_or_default()
    }

    /// Returns true if lines become shorter by breaking the list: not for a single word, or for a
    /// few characters.
    pub(super) fn is_worth_breaking(self, code: &str) -> bool {
        let inside = self.inside(code);
        inside.len() >= 12 && inside.contains(' ')
    }

    fn is_angle(self, code: &str) -> bool {
        code.as_bytes().get(self.open) == Some(&b'<')
    }
}

/// The outermost pair of brackets with the longest content. Generic arguments count only if there
/// is no other pair.
pub(super) fn longest(code: &str) -> Option<Brackets> {
    let pairs = outermost(code).into_iter().filter(|pair| pair.is_worth_breaking(code));
    pairs.max_by_key(|pair| (!pair.is_angle(code), pair.close - pair.open))
}

/// The brackets around everything but a name: those of `&[1, 2]` and `Some(3)`, but not those of
/// `|a| b(a)` or `a(1).b(2)`.
pub(super) fn around(code: &str) -> Option<Brackets> {
    match outermost(code).as_slice() {
        [only] if only.close + 1 == code.len() && !only.is_angle(code) => {
            let name = code.get(..only.open)?;
            (!name.starts_with('|') && !name.contains(": ")).then_some(*only)
        }
        _ => None,
    }
}

/// All pairs of brackets that are in no other pair.
fn outermost(code: &str) -> Vec<Brackets> {
    let mut pairs = Vec::new();
    let mut open = None;
    for mark in marks(code).into_iter().filter(|mark| mark.depth == 0) {
        match mark.character {
            b'(' | b'[' | b'{' | b'<' => open = Some(mark.at),
            b')' | b']' | b'}' | b'>' => {
                pairs.extend(open.take().map(|open| Brackets { open, close: mark.at }));
            }
            _ => {}
        }
    }
    pairs
}

/// The items of a list, each with the separator behind it: `a, b` or `a; b`.
pub(super) fn items(list: &str) -> Vec<&str> {
    let marks: Vec<Mark> = marks(list).into_iter().filter(|mark| mark.depth == 0).collect();
    let separator = if marks.iter().any(|mark| mark.character == b';') { b';' } else { b',' };
    let mut items = Vec::new();
    let mut start = 0;
    for mark in marks.iter().filter(|mark| mark.character == separator) {
        items.extend(list.get(start..=mark.at));
        start = mark.at + 1;
    }
    items.extend(list.get(start..));
    items.into_iter().map(str::trim).filter(|item| !item.is_empty()).collect()
}

/// Splits `left = right` at its first ` = `.
pub(super) fn assignment(code: &str) -> Option<(&str, &str)> {
    let is_spaced =
        |at: usize| code.get(at.checked_sub(1)?..at + 2).filter(|around| *around == " = ");
    let equals = marks(code)
        .into_iter()
        .find(|mark| mark.depth == 0 && mark.character == b'=' && is_spaced(mark.at).is_some())?;
    Some((code.get(..=equals.at)?, code.get(equals.at + 2..)?))
}

/// A bracket, `,`, `;` or `=`, and the number of brackets around it.
struct Mark {
    at: usize,
    character: u8,
    depth: usize,
}

fn marks(code: &str) -> Vec<Mark> {
    let bytes = code.as_bytes();
    let mut marks = Vec::new();
    let mut at = 0;
    let mut depth = 0_usize;
    // The last character that is not a space: a `|` behind a bracket or a comma begins the
    // parameters of a closure.
    let mut before = b'(';
    while let Some(character) = bytes.get(at).copied() {
        let arrow = matches!(before, b'-' | b'=') && at > 0 && bytes.get(at - 1) == Some(&before);
        match character {
            b'"' => at = end_of_string(code, at),
            b'|' if matches!(before, b'(' | b'[' | b'{' | b',' | b'=')
                || code.get(..at).is_some_and(|code| code.ends_with("move ")) =>
            {
                at += code
                    .get(at + 1..)
                    .and_then(|rest| rest.find('|'))
                    .map_or(0, |length| length + 1);
            }
            b'(' | b'[' | b'{' | b'<' => {
                marks.push(Mark { at, character, depth });
                depth += 1;
            }
            b')' | b']' | b'}' | b'>' if depth > 0 && !(character == b'>' && arrow) => {
                depth -= 1;
                marks.push(Mark { at, character, depth });
            }
            b',' | b';' | b'=' => marks.push(Mark { at, character, depth }),
            _ => {}
        }
        if character != b' ' {
            before = character;
        }
        at += 1;
    }
    marks
}

/// The position of the quote that ends the string literal beginning at `start`.
fn end_of_string(code: &str, start: usize) -> usize {
    let before = code.get(..start).unwrap_or_default();
    let rest = code.get(start + 1..).unwrap_or_default();
    let hashes = before.len() - before.trim_end_matches('#').len();
    let end = if before.trim_end_matches('#').ends_with('r') {
        let fence = format!("\"{}", "#".repeat(hashes));
        rest.find(&fence)
    } else {
        let mut escaped = false;
        rest.bytes().position(|byte| {
            let ends = byte == b'"' && !escaped;
            escaped = byte == b'\\' && !escaped;
            ends
        })
    };
    end.map_or(code.len(), |length| start + 1 + length)
}
