//! Keeps `cargo test` from compiling and running text from a contract.
//!
//! [`blocks`](super::blocks) marks the usual kinds of code as text. Markdown has more of them, for
//! example in quotations and deep in lists, so the parser that rustdoc uses checks the result.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

use super::blocks::LANGUAGES;

/// Returns the lines of a comment. If rustdoc would find a test in them, they become one block of
/// preformatted text.
pub(super) fn without_tests(lines: Vec<String>) -> Vec<String> {
    let may_be_code =
        |line: &String| line.contains("    ") || line.contains("```") || line.contains("~~~");
    if !lines.iter().any(may_be_code) {
        return lines;
    }
    let markdown = lines.join("\n");
    if !Parser::new_ext(&markdown, Options::ENABLE_TABLES | Options::ENABLE_FOOTNOTES)
        .any(|event| is_test(&event))
    {
        return lines;
    }
    let mut fence = "```".to_owned();
    while markdown.contains(&fence) {
        fence.push('`');
    }
    [vec![format!("{fence}text")], lines, vec![fence]].concat()
}

fn is_test(event: &Event<'_>) -> bool {
    match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => true,
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
            let language: &str = language;
            language != "text" && !LANGUAGES.contains(&language)
        }
        _ => false,
    }
}
