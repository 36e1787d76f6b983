//! Prints a line of a document: expands tabs, escapes control characters and shortens long lines.

use super::is_harmful;

/// Longer lines are shortened to this number of columns.
const MAX_WIDTH: usize = 140;

/// The number of characters before the marked position that remain in a shortened line.
const BEFORE: usize = 40;

const TAB: &str = "    ";

pub(super) struct ShownLine {
    pub(super) text: String,
    /// For each printed character, its byte offset in the line and its column in `text`.
    columns: Vec<(usize, usize)>,
    width: usize,
}

impl ShownLine {
    /// Prepares a line so that the byte at `around` is visible.
    pub(super) fn new(line: &str, around: usize) -> Self {
        let around = line.floor_char_boundary(around);
        let (begin, end) = window(line, around);
        let mut shown = Self { text: String::new(), columns: Vec::new(), width: 0 };
        if begin > 0 {
            shown.push(begin, "…", 1);
        }
        for (at, found) in line.get(begin..end).unwrap_or_default().char_indices() {
            match found {
                '\t' => shown.push(begin + at, TAB, TAB.len()),
                found if is_harmful(found) => {
                    let escaped = found.escape_unicode().to_string();
                    shown.push(begin + at, &escaped, escaped.len());
                }
                found => shown.push(begin + at, found.encode_utf8(&mut [0; 4]), width(found)),
            }
        }
        if end < line.len() {
            shown.push(end, "…", 1);
        }
        shown
    }

    fn push(&mut self, byte: usize, text: &str, width: usize) {
        self.columns.push((byte, self.width));
        self.text.push_str(text);
        self.width += width;
    }

    /// The column of a byte. If the byte was cut off, the closest visible column.
    pub(super) fn column(&self, byte: usize) -> usize {
        let at = self.columns.partition_point(|(start, _)| *start < byte);
        self.columns.get(at).map_or(self.width, |(_, column)| *column)
    }
}

/// The range of bytes to print.
fn window(line: &str, around: usize) -> (usize, usize) {
    if line.len() <= MAX_WIDTH {
        return (0, line.len());
    }
    let before = line.get(..around).unwrap_or_default();
    let begin = before.char_indices().rev().take(BEFORE).last().map_or(around, |(at, _)| at);
    let end_after = |from: usize| {
        let rest = line.get(from..).unwrap_or_default();
        rest.char_indices().nth(MAX_WIDTH).map_or(line.len(), |(at, _)| from + at)
    };
    // A line can be long in bytes but short in characters.
    let whole = end_after(0);
    if whole == line.len() { (0, whole) } else { (begin, end_after(begin)) }
}

/// The number of columns that a terminal uses: none for combining marks, two for wide characters.
fn width(found: char) -> usize {
    match found {
        '\u{300}'..='\u{36f}' | '\u{fe00}'..='\u{fe0f}' => 0,
        '\u{1100}'..='\u{115f}'
        | '\u{2e80}'..='\u{a4cf}'
        | '\u{ac00}'..='\u{d7a3}'
        | '\u{f900}'..='\u{faff}'
        | '\u{fe30}'..='\u{fe6f}'
        | '\u{ff00}'..='\u{ff60}'
        | '\u{ffe0}'..='\u{ffe6}'
        | '\u{1f300}'..='\u{1faff}'
        | '\u{20000}'..='\u{3fffd}' => 2,
        _ => 1,
    }
}
