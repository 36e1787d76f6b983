//! Turns Markdown from a contract into the lines of a comment.
//!
//! The text stays as its author wrote it. The parser that rustdoc uses only says where its parts
//! are: code and absolute links, which are not escaped, and paragraphs, which may be wrapped.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

use super::escape::clean;
use super::inline::Markup;
use super::line::{Line, begins_block, begins_html};
use super::preformatted::{LANGUAGES, OPTIONS, fenced};

/// A block that contains no other blocks.
struct Leaf {
    range: Range<usize>,
    kind: Kind,
}

enum Kind {
    Paragraph,
    /// A heading or a table, whose lines must not be broken.
    Rows,
    Code {
        language: &'static str,
        text: String,
    },
}

pub(super) fn lines(text: &str) -> Vec<Line> {
    let source = clean(text);
    let (leaves, markup) = find_parts(&source);

    // Escaping adds no line, so both texts have the same line numbers.
    let escaped = markup.escape_rest(&source);
    let mut rows = escaped.split('\n').map(str::trim_end);
    let breaks: Vec<usize> = source.match_indices('\n').map(|(at, _)| at).collect();
    let row_of = |at: usize| breaks.partition_point(|line_break| *line_break < at);

    let mut lines = Vec::new();
    let mut next_row = 0;
    for leaf in leaves {
        let first = row_of(leaf.range.start).max(next_row);
        push_between_leaves(rows.by_ref().take(first - next_row), &mut lines);
        next_row = (row_of(leaf.range.end.saturating_sub(1)) + 1).max(first);

        let before = source.get(..leaf.range.start).unwrap_or_default();
        let markers = before.rsplit('\n').next().unwrap_or_default().trim_end_matches('\\');
        let own: Vec<&str> = rows.by_ref().take(next_row - first).collect();
        match leaf.kind {
            Kind::Paragraph => push_paragraph(&own, markers, &mut lines),
            Kind::Rows => lines.extend(own.iter().map(|row| Line::Verbatim((*row).to_owned()))),
            Kind::Code { language, text } => push_code(language, &text, markers, &mut lines),
        }
    }
    push_between_leaves(rows, &mut lines);
    lines.pop_if(|last| is_empty(last));
    lines
}

/// Returns the leaves, and the markup that must not be escaped.
fn find_parts(source: &str) -> (Vec<Leaf>, Markup) {
    // Most descriptions are one plain line. Parsing them takes 7 % of the instructions in a profile
    // of generating from Svix's document.
    if source.starts_with(char::is_alphabetic) && !source.contains(['\n', '`', '[', '<']) {
        return (vec![Leaf { range: 0..source.len(), kind: Kind::Paragraph }], Markup::default());
    }

    // HTML is going to be text, so the parser must not take it for blocks and tags either.
    let hide_tag = |(at, character): (usize, char)| {
        if source.get(at..).is_some_and(begins_html) { '?' } else { character }
    };
    let without_html: String = source.char_indices().map(hide_tag).collect();

    let mut leaves: Vec<Leaf> = Vec::new();
    let mut markup = Markup::default();
    let mut in_leaf = false;
    let mut events = Parser::new_ext(&without_html, OPTIONS).into_offset_iter();
    while let Some((event, mut range)) = events.next() {
        markup.add(&event, range.clone(), source, events.reference_definitions());
        let kind = match &event {
            Event::Start(Tag::CodeBlock(kind)) => {
                if kind.is_indented() {
                    // The fence takes the place of these four spaces.
                    range.start = range.start.saturating_sub(4);
                }
                Kind::Code { language: language(kind), text: String::new() }
            }
            Event::Start(Tag::Heading { .. } | Tag::Table(_)) => Kind::Rows,
            _ if separates_leaves(&event) => {
                in_leaf = false;
                continue;
            }
            _ if in_leaf => {
                if let Some(leaf) = leaves.last_mut() {
                    leaf.extend(&event, range, source);
                }
                continue;
            }
            // The text of a tight list item has no event for its paragraph.
            _ => Kind::Paragraph,
        };
        leaves.push(Leaf { range, kind });
        in_leaf = true;
    }
    (leaves, markup)
}

impl Leaf {
    fn extend(&mut self, event: &Event<'_>, range: Range<usize>, source: &str) {
        self.range.end = self.range.end.max(range.end);
        if let (Kind::Code { text, .. }, Event::Text(_)) = (&mut self.kind, event) {
            text.push_str(source.get(range).unwrap_or_default());
        }
    }
}

fn separates_leaves(event: &Event<'_>) -> bool {
    matches!(
        event,
        Event::Rule
            | Event::Start(Tag::Paragraph | Tag::BlockQuote(_) | Tag::List(_) | Tag::Item)
            | Event::End(
                TagEnd::Paragraph
                    | TagEnd::BlockQuote(_)
                    | TagEnd::List(_)
                    | TagEnd::Item
                    | TagEnd::CodeBlock
                    | TagEnd::Heading(_)
                    | TagEnd::Table
            )
    )
}

fn language(kind: &CodeBlockKind<'_>) -> &'static str {
    let CodeBlockKind::Fenced(written) = kind else { return "text" };
    LANGUAGES.iter().find(|known| ***known == **written).unwrap_or(&"text")
}

/// What further lines of a block begin with: `"> 1. "` gives `">    "`.
fn margin(markers: &str) -> String {
    markers.chars().map(|character| if character == '>' { '>' } else { ' ' }).collect()
}

fn push_paragraph(rows: &[&str], markers: &str, lines: &mut Vec<Line>) {
    let Some((first, further)) = rows.split_first() else { return };
    // One space is too little for a list item, so it means nothing.
    let (first, markers) =
        if markers == " " { (first.trim_start(), "") } else { (*first, markers) };
    let margin = margin(markers);
    lines.push(Line::Prose { text: first.to_owned(), margin: margin.clone() });

    // Markdown allows any indentation here, but clippy wants that of the first line.
    for row in further {
        let mut words = row.trim_start();
        for _ in margin.matches('>') {
            words = words.trim_prefix('>').trim_start();
        }
        let is_indented = row.len() - words.len() > margin.len();
        match lines.last_mut() {
            Some(Line::Prose { text, .. })
                if begins_html(words) || is_indented && begins_block(words) =>
            {
                text.push_str(&format!(" {words}"));
            }
            // A backslash is a hard break, so the text can't be reflowed across it.
            Some(Line::Prose { text, .. }) if !begins_block(words) && !text.ends_with('\\') => {
                text.push_str(&format!("\n{words}"));
            }
            _ => {
                lines
                    .push(Line::Prose { text: format!("{margin}{words}"), margin: margin.clone() });
            }
        }
    }
}

/// Writes code with a fence, since rustdoc would run indented code as a test.
fn push_code(language: &str, text: &str, markers: &str, lines: &mut Vec<Line>) {
    let margin = margin(markers);
    let rows = fenced(language, text.lines().map(str::to_owned).collect());
    for (index, row) in rows.into_iter().enumerate() {
        let start = if index == 0 { markers } else { &margin };
        lines.push(Line::Verbatim(format!("{start}{row}").trim_end().to_owned()));
    }
}

/// Empty lines, rules, and unused link definitions, which are text once they are escaped.
fn push_between_leaves<'a>(rows: impl Iterator<Item = &'a str>, lines: &mut Vec<Line>) {
    for row in rows {
        if !row.is_empty() || lines.last().is_some_and(|last| !is_empty(last)) {
            lines.push(Line::Verbatim(row.to_owned()));
        }
    }
}

fn is_empty(line: &Line) -> bool {
    matches!(line, Line::Verbatim(text) if text.is_empty())
}
