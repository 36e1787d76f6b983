//! The lines of a comment, and their wrapping.

#[derive(Debug, Clone)]
pub(super) enum Line {
    /// Text that may be wrapped. Further lines begin with `margin`, which keeps them in their list
    /// item or quotation.
    Prose {
        text: String,
        margin: String,
    },
    Verbatim(String),
}

impl Line {
    pub(super) fn prose(text: String) -> Self {
        Self::Prose { text, margin: String::new() }
    }

    /// Moves the line into a list item. `start` is the item's marker, or as many spaces.
    pub(super) fn indented(self, start: &str) -> Self {
        match self {
            Self::Prose { text, margin } => Self::Prose {
                text: format!("{start}{text}"),
                margin: " ".repeat(start.len()) + &margin,
            },
            Self::Verbatim(text) => Self::Verbatim(format!("{start}{text}").trim_end().to_owned()),
        }
    }

    /// Appends the wrapped text. It's never broken before a word that would begin a new block.
    ///
    /// The author's line breaks are kept if every line fits. Otherwise the whole text is reflowed,
    /// since wrapping each line separately would leave a short remainder after it.
    pub(super) fn wrap(&self, width: usize, out: &mut Vec<String>) {
        let (text, margin) = match self {
            Self::Prose { text, margin } => (text, margin),
            Self::Verbatim(line) => return out.push(line.clone()),
        };

        // The markers of a list item keep their spacing, on which the margin depends.
        let (markers, words) = text.split_at_checked(margin.len()).unwrap_or(("", text));
        let fits = |line: &str| margin.len() + line.chars().count() <= width;
        if words.contains('\n') && words.lines().all(fits) {
            let starts = std::iter::once(markers).chain(std::iter::repeat(margin.as_str()));
            out.extend(starts.zip(words.lines()).map(|(start, line)| format!("{start}{line}")));
            return;
        }

        let mut words = words.split_whitespace();
        let mut row = format!("{markers}{}", words.next().unwrap_or_default());
        for word in words {
            if row.chars().count() + 1 + word.chars().count() > width && !begins_block(word) {
                out.push(std::mem::replace(&mut row, margin.clone()));
            } else {
                row.push(' ');
            }
            row.push_str(word);
        }
        out.push(row);
    }
}

/// Whether a line that begins with this text could end its paragraph.
pub(super) fn begins_block(text: &str) -> bool {
    let after_digits = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_numbered = after_digits.len() < text.len() && after_digits.starts_with(['.', ')']);
    is_numbered
        || begins_html(text)
        || text.starts_with("```")
        || text.starts_with(['#', '>', '|', '=', '~', '+', '*', '-'])
}

pub(super) fn begins_html(text: &str) -> bool {
    text.strip_prefix('<').is_some_and(|rest| !super::escape::has_scheme(rest))
}
