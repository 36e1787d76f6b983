//! Splits look-ahead at the beginning of a pattern into separate patterns.
//!
//! `^(?!admin)(?=.*[0-9])[a-z0-9]+$` becomes three patterns, of which the first one must not match.

pub(super) struct Split {
    /// The pattern without look-ahead.
    pub(super) rest: Piece,
    pub(super) guards: Vec<(Guard, Piece)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Guard {
    /// `(?=…)`: the pattern must match.
    Match,
    /// `(?!…)`: the pattern must not match.
    NoMatch,
}

pub(super) struct Piece {
    pub(super) ecma: String,
    /// The difference between an index in the whole pattern and in this part.
    pub(super) shift: isize,
}

/// Returns `None` if the pattern does not begin with look-ahead, or if it has alternatives of which
/// only the first one does.
pub(super) fn split(ecma: &str) -> Option<Split> {
    let characters: Vec<char> = ecma.chars().collect();
    if characters.first() != Some(&'^') {
        return None;
    }
    let mut guards = Vec::new();
    let mut at = 1;
    while let Some(guard) = guard(characters.get(at..at + 3)) {
        let end = group_end(&characters, at)?;
        let inner: String = characters.get(at + 3..end)?.iter().collect();
        let begin = isize::try_from(at).ok()?;
        guards.push((guard, Piece { ecma: format!("^(?:{inner})"), shift: begin - 1 }));
        at = end + 1;
    }
    let rest = characters.get(at..)?;
    if guards.is_empty() || has_alternatives(rest) {
        return None;
    }
    let shift = isize::try_from(at).ok()? - 1;
    let rest: String = rest.iter().collect();
    Some(Split { rest: Piece { ecma: format!("^{rest}"), shift }, guards })
}

fn guard(characters: Option<&[char]>) -> Option<Guard> {
    match characters? {
        ['(', '?', '='] => Some(Guard::Match),
        ['(', '?', '!'] => Some(Guard::NoMatch),
        _ => None,
    }
}

/// Calls `visit` for each character that is neither escaped nor in a class, with the number of open
/// groups, until it returns true.
fn walk(characters: &[char], mut visit: impl FnMut(usize, char, usize) -> bool) {
    let mut depth = 0_usize;
    let mut in_class = false;
    let mut escaped = false;
    for (at, character) in characters.iter().enumerate() {
        if std::mem::take(&mut escaped) {
            continue;
        }
        match character {
            '\\' => escaped = true,
            ']' if in_class => in_class = false,
            _ if in_class => {}
            '[' => in_class = true,
            other => {
                match other {
                    '(' => depth += 1,
                    ')' => depth = depth.saturating_sub(1),
                    _ => {}
                }
                if visit(at, *other, depth) {
                    return;
                }
            }
        }
    }
}

fn group_end(characters: &[char], begin: usize) -> Option<usize> {
    let mut end = None;
    walk(characters.get(begin..)?, |at, character, depth| {
        if character == ')' && depth == 0 {
            end = Some(begin + at);
        }
        end.is_some()
    });
    end
}

/// Returns `true` if there is a `|` outside of groups.
fn has_alternatives(characters: &[char]) -> bool {
    let mut found = false;
    walk(characters, |_, character, depth| {
        found |= character == '|' && depth == 0;
        found
    });
    found
}
