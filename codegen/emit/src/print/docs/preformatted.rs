//! The last check of a comment: text from a contract must become neither a test nor HTML.
//!
//! [`markdown`](super::markdown) prevents both in descriptions. But sentences of the generator
//! quote names from the contract, and parts of a comment can combine, so the finished lines are
//! parsed.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

/// The extension of Markdown that changes where code spans end. rustdoc has it too.
pub(super) const OPTIONS: Options = Options::ENABLE_TABLES;

/// Languages of code fences that rustdoc knows not to be Rust. Any other word would make the code a
/// test.
pub(super) const LANGUAGES: &[&str] = &[
    "bash",
    "console",
    "graphql",
    "html",
    "http",
    "javascript",
    "js",
    "json",
    "python",
    "sh",
    "shell",
    "sql",
    "xml",
    "yaml",
];

/// Returns the lines of a comment. If rustdoc would find a test or HTML in them, they become one
/// block of preformatted text.
pub(super) fn if_unsafe(lines: Vec<String>) -> Vec<String> {
    let needs_parsing =
        |line: &String| ["    ", "```", "~~~", "<"].iter().any(|start| line.contains(start));
    if !lines.iter().any(needs_parsing) {
        return lines;
    }
    let markdown = lines.join("\n");
    let mut events = Parser::new_ext(&markdown, OPTIONS | Options::ENABLE_FOOTNOTES);
    if events.any(|event| is_unsafe(&event)) { fenced("text", lines) } else { lines }
}

/// Puts lines into a fence that none of them can close.
pub(super) fn fenced(language: &str, lines: Vec<String>) -> Vec<String> {
    let runs = lines.iter().flat_map(|line| line.split(|character| character != '`'));
    let fence = "`".repeat(runs.map(str::len).fold(2, usize::max) + 1);
    [vec![format!("{fence}{language}")], lines, vec![fence]].concat()
}

fn is_unsafe(event: &Event<'_>) -> bool {
    match event {
        Event::Html(_)
        | Event::InlineHtml(_)
        | Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => true,
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
            let language: &str = language;
            language != "text" && !LANGUAGES.contains(&language)
        }
        _ => false,
    }
}
