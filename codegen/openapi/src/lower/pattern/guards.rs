//! Splits look-ahead at the beginning of a pattern into separate patterns.
//!
//! `^(?!admin)(?=.*[0-9])[a-z0-9]+$` becomes three patterns, of which the first one must not match.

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

/// Returns each look-ahead, and then the rest of the pattern, which must match.
///
/// Returns `None` if the pattern does not begin with look-ahead, or if it has alternatives of which
/// only the first one does.
pub(super) fn split(ecma: &str) -> Option<Vec<(Guard, Piece)>> {
    let characters: Vec<char> = ecma.chars().collect();
    if characters.first() != Some(&'^') {
        return None;
    }
    let mut guards = Vec::new();
    let mut at = 1;
    while let Some(guard) = guard(characters.get(at..at + 3)) {
        let end = at + find_outside_groups(characters.get(at..)?, ')')?;
        let inner: String = characters.get(at + 3..end)?.iter().collect();
        let begin = isize::try_from(at).ok()?;
        guards.push((guard, Piece { ecma: format!("^(?:{inner})"), shift: begin - 1 }));
        at = end + 1;
    }
    let rest = characters.get(at..)?;
    if guards.is_empty() || find_outside_groups(rest, '|').is_some() {
        return None;
    }
    let shift = isize::try_from(at).ok()? - 1;
    let rest: String = rest.iter().collect();
    guards.push((Guard::Match, Piece { ecma: format!("^{rest}"), shift }));
    Some(guards)
}

fn guard(characters: Option<&[char]>) -> Option<Guard> {
    match characters? {
        ['(', '?', '='] => Some(Guard::Match),
        ['(', '?', '!'] => Some(Guard::NoMatch),
        _ => None,
    }
}

/// The index of the first `wanted` character that isn't escaped or in a class, and that leaves no
/// group open.
fn find_outside_groups(characters: &[char], wanted: char) -> Option<usize> {
    let mut depth = 0_usize;
    let mut in_class = false;
    let mut escaped = false;
    characters.iter().position(|character| {
        if std::mem::take(&mut escaped) {
            return false;
        }
        match character {
            '\\' => escaped = true,
            ']' if in_class => in_class = false,
            _ if in_class => {}
            '[' => in_class = true,
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        *character == wanted && !in_class && depth == 0
    })
}
