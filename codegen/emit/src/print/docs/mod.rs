//! Documentation comments: Markdown from the contract, made safe for rustdoc and wrapped.

mod escape;
mod inline;
mod line;
mod markdown;
mod preformatted;

use counterpart_model::Docs;
use itertools::Itertools;

use self::line::Line;
use super::WIDTH;

/// A documentation comment.
#[derive(Debug, Default, Clone)]
pub(crate) struct Paragraphs {
    /// Each part follows an empty line.
    parts: Vec<Vec<Line>>,
}

impl Paragraphs {
    /// Creates a comment from a sentence of the generator. Its Markdown is not escaped.
    pub(crate) fn sentence(text: impl Into<String>) -> Self {
        Self::default().and(text)
    }

    /// Creates a comment from the summary and the description in the contract.
    pub(crate) fn of(docs: &Docs) -> Self {
        let mut paragraphs = Self::default();
        let summary = docs.summary.as_deref().map_or_default(str::trim);
        let description = docs.description.as_deref().map_or_default(str::trim);
        paragraphs.markdown(summary);
        if description != summary {
            paragraphs.markdown(description);
        }
        paragraphs
    }

    /// Uses the documentation in the contract, or else a sentence of the generator.
    pub(crate) fn of_or(docs: &Docs, text: impl Into<String>) -> Self {
        let paragraphs = Self::of(docs);
        if paragraphs.is_empty() { Self::sentence(text) } else { paragraphs }
    }

    /// Uses other text from the contract if this comment is empty.
    #[must_use]
    pub(crate) fn or(self, docs: &Docs) -> Self {
        if self.is_empty() { Self::of(docs) } else { self }
    }

    /// A title from the contract, followed by its documentation.
    pub(crate) fn titled(title: &str, docs: &Docs) -> Self {
        let mut paragraphs = Self::default();
        paragraphs.markdown(title);
        paragraphs.and_docs(docs)
    }

    /// Puts a status or a name before the documentation in the contract:
    /// `` `404 Not Found`: No such pet. ``
    pub(crate) fn labelled(lead: &str, docs: &Docs) -> Self {
        Self::of(docs).with_label(lead)
    }

    /// Puts `lead` at the start of the first sentence, or above a list, a table or code.
    #[must_use]
    pub(crate) fn with_label(mut self, lead: &str) -> Self {
        match self.parts.first_mut().and_then(|part| leading_sentence(part)) {
            Some(text) => text.insert_str(0, &format!("{}: ", one_line(lead))),
            None => self.parts.insert(0, vec![Line::prose(one_line(lead))]),
        }
        self
    }

    /// Appends a list. Each item has to begin with a [label](Self::with_label).
    #[must_use]
    pub(crate) fn and_list(mut self, items: Vec<Self>) -> Self {
        let mut list = Vec::new();
        for item in items {
            let mut lines = item.parts.join(&Line::Verbatim(String::new())).into_iter();
            list.extend(lines.next().map(|line| line.indented("- ")));
            list.extend(lines.map(|line| line.indented("  ")));
        }
        self.parts.push(list);
        self
    }

    /// Appends documentation from the contract.
    #[must_use]
    pub(crate) fn and_docs(mut self, docs: &Docs) -> Self {
        self.parts.append(&mut Self::of(docs).parts);
        self
    }

    /// Appends a line that is not wrapped.
    #[must_use]
    pub(crate) fn and_line(mut self, line: impl Into<String>) -> Self {
        self.parts.push(vec![Line::Verbatim(one_line(&line.into()))]);
        self
    }

    /// Appends a paragraph.
    #[must_use]
    pub(crate) fn and(mut self, text: impl Into<String>) -> Self {
        // Sentences of the generator quote names from the contract.
        self.parts.push(vec![Line::prose(one_line(&text.into()))]);
        self
    }

    fn is_empty(&self) -> bool {
        self.parts.is_empty()
    }

    fn markdown(&mut self, text: &str) {
        self.parts.extend(Some(markdown::lines(text)).filter(|lines| !lines.is_empty()));
    }

    /// Wraps the comment for code at this indentation. The lines are without slashes.
    pub(crate) fn lines(&self, column: usize) -> Vec<String> {
        let width = WIDTH.saturating_sub(column + 4).max(40);
        let mut lines: Vec<String> = Vec::new();
        for part in &self.parts {
            if !lines.is_empty() {
                lines.push(String::new());
            }
            part.iter().for_each(|line| line.wrap(width, &mut lines));
        }
        preformatted::if_unsafe(lines)
    }
}

/// The first line of a part, if that part begins with ordinary text.
fn leading_sentence(part: &mut [Line]) -> Option<&mut String> {
    match part {
        [Line::Prose { text, margin }, ..] => margin.is_empty().then_some(text),
        [Line::Verbatim(text)] => text.starts_with(char::is_alphabetic).then_some(text),
        _ => None,
    }
}

/// The summary, and the first paragraph of the description.
pub(crate) fn abridged(docs: &Docs) -> Docs {
    let first_paragraph = |text: &str| {
        let mut lines = text.trim().lines().take_while(|line| !line.trim().is_empty());
        lines.join("\n")
    };
    Docs {
        summary: docs.summary.clone(),
        description: docs.description.as_deref().map(first_paragraph),
    }
}

/// Text that can be in a comment of one line.
pub(crate) fn one_line(text: &str) -> String {
    escape::clean(text).replace('\n', " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str) -> String {
        let docs = Docs { summary: None, description: Some(text.to_owned()) };
        Paragraphs::of(&docs).lines(60).join("\n")
    }

    /// The text as the first of two items of a list.
    fn check_item(text: &str) -> String {
        let docs = Docs { summary: None, description: Some(text.to_owned()) };
        let items = vec![Paragraphs::labelled("`a`", &docs), Paragraphs::sentence("`b`")];
        Paragraphs::default().and_list(items).lines(60).join("\n")
    }

    #[test]
    fn all_blocks_of_an_item_stay_in_it() {
        assert_eq!(
            check_item("One\ntwo.\n\n[Three]"),
            "- `a`: One\n  two.\n\n  \\[Three\\]\n- `b`"
        );
        assert_eq!(check_item("* c\nd"), "- `a`\n\n  * c\n    d\n- `b`");
        assert_eq!(check_item("```\nrun()"), "- `a`\n\n  ```text\n  run()\n  ```\n- `b`");
        assert_eq!(check_item("c | d\n-|-"), "- `a`\n\n  c | d\n  -|-\n- `b`");
    }

    #[test]
    fn links_and_tags() {
        insta::assert_snapshot!(check(
            "See [the page](https://a.example/x), [other](/local), [Name] and https://b.example/c?d=[e].\n\
             <b>Bold</b> is <https://c.example>; `Vec<T>` and `a[0]` stay, a lone ` does not."
        ));
    }

    #[test]
    fn fences_and_indented_text() {
        insta::assert_snapshot!(check(
            "Text:\n\n```\nlet a = [1];\n```\n\n    indented [x]\n\n~~~json\n{}\n"
        ));
    }

    #[test]
    fn lists_and_tables() {
        insta::assert_snapshot!(check(
            "Modes:\n* `a` - the first mode, which is told at such a length that it has to be broken - twice\n  - nested\n1. one\n\n| a | b |\n|---|---|\n| c | [d] |"
        ));
    }

    #[test]
    fn code_in_quotations_and_lists_is_no_test() {
        assert_eq!(check("> ~~~\n> run()"), "> ```text\n> run()\n> ```");
        assert_eq!(check("> ```\n> run()\n> ```"), "> ```text\n> run()\n> ```");
        assert_eq!(check("- a\n\n      run()"), "- a\n\n  ```text\n  run()\n  ```");
        assert_eq!(check("- a\n  - b\n    - c"), "- a\n  - b\n    - c");
    }

    #[test]
    fn further_lines_stay_in_their_item_or_quotation() {
        assert_eq!(check("> a\nb"), "> a\n> b");
        assert_eq!(check("1. a\nb"), "1. a\n   b");
        assert_eq!(check("> a\n>     >= 5"), "> a >= 5");
    }

    #[test]
    fn a_link_keeps_the_spelling_of_its_target() {
        assert_eq!(check("[a](https://x?a=1&amp;b=2)"), "[a](https://x?a=1&amp;b=2)");
    }

    #[test]
    fn absolute_links_are_unchanged() {
        for link in [
            "[https://a.b](https://a.b)",
            "[the http docs](https://a.b)",
            "[a](https://a.b \"Title\")",
            "[a](<https://a.b>)",
            "[`a[0]`](https://a.b)",
            "[![a](https://a.b/c.svg)](https://a.b)",
        ] {
            assert_eq!(check(link), link);
        }
        assert_eq!(check("[a [b]](https://a.b)"), r"[a \[b\]](https://a.b)");
        assert_eq!(check("[https://a.b]"), r"\[<https://a.b>\]");
    }

    #[test]
    fn reference_links_become_inline_links() {
        for link in ["[a][A]", "[a][]", "[a]"] {
            let text = format!("{link} {link}\n\n[a]: https://a.b\n\nEnd.");
            assert_eq!(check(&text), "[a](https://a.b) [a](https://a.b)\n\nEnd.");
        }
        assert!(!check("[a]\n\n[a]: https://a.b/&#x202e;").contains('\u{202e}'));
    }

    #[test]
    fn a_paragraph_with_a_long_line_is_reflowed() {
        assert_eq!(
            check("This line is just a little too long for `the`\ncomment.\n\nThese\nfit."),
            "This line is just a little too long for\n`the` comment.\n\nThese\nfit."
        );
    }

    #[test]
    fn hard_breaks_are_kept() {
        assert_eq!(check("a  \nb\\\nc"), "a\\\nb\\\nc");
        assert_eq!(check("> a  \n> b"), "> a\\\n> b");
    }

    #[test]
    fn backticks_that_are_no_code_span_hide_no_tag() {
        assert_eq!(check("Paste `a\n<script>b` here."), "Paste `a <script>b` here.");
        assert_eq!(
            check("| a | b |\n|-|-|\n| `c | <b>` |"),
            "| a | b |\n|-|-|\n| \\`c | \\<b>\\` |"
        );
        assert_eq!(
            Paragraphs::sentence("Tag `a` <b> `c`.").lines(0),
            ["```text", "Tag `a` <b> `c`.", "```"]
        );
    }

    #[test]
    fn random_markdown_keeps_its_words_and_gets_no_tag_test_or_link_to_an_item() {
        use pulldown_cmark::{BrokenLink, CodeBlockKind, Event, Parser, Tag};

        const PIECES: [&str; 28] = [
            "[r]",
            "[]",
            "!",
            "\n\n[r]: https://r.s\n\n",
            "Q",
            "Q",
            " Q ",
            "é",
            " ",
            "    ",
            "\n",
            "\n",
            "\n\n",
            "- ",
            "1. ",
            "> ",
            "# ",
            "`é",
            "\n```\n",
            "\\",
            "*",
            "<b>",
            "[",
            "]",
            "](https://a.b)",
            "https://a.b",
            "|",
            "\n|-|\n",
        ];
        let mut state = 1_usize;
        let mut piece = || {
            state = state.wrapping_mul(1_103_515_245).wrapping_add(12_345);
            PIECES[(state >> 16) % PIECES.len()]
        };
        for check in [check, check_item].repeat(1_000) {
            let text: String = (0..16).map(|_| piece()).collect();
            let comment = check(&text);
            assert_eq!(comment.matches('Q').count(), text.matches('Q').count(), "{text:?}");

            let refuse =
                |_: BrokenLink<'_>| panic!("a link to an item in {comment:?}, from {text:?}");
            for event in
                Parser::new_with_broken_link_callback(&comment, preformatted::OPTIONS, Some(refuse))
            {
                let is_safe = match event {
                    Event::Start(Tag::CodeBlock(kind)) => {
                        kind == CodeBlockKind::Fenced("text".into())
                    }
                    Event::Html(_) | Event::InlineHtml(_) => false,
                    _ => true,
                };
                assert!(is_safe, "{comment:?}, from {text:?}");
            }
        }
    }

    #[test]
    fn control_characters_are_removed() {
        assert_eq!(check("a\r\nb\u{202e}c\u{0}\td"), "a\nbc d");
        assert_eq!(Paragraphs::sentence("`a\u{202e}`").lines(0), ["`a`"]);
        assert_eq!(Paragraphs::default().and_line("a\u{202a}\nb\u{1b}").lines(0), ["a b"]);
    }

    #[test]
    fn a_status_comes_first() {
        let docs = Docs { summary: Some("Gone.".to_owned()), description: None };
        assert_eq!(Paragraphs::labelled("`410 Gone`", &docs).lines(0), ["`410 Gone`: Gone."]);
        assert_eq!(Paragraphs::labelled("`410 Gone`", &Docs::default()).lines(0), ["`410 Gone`"]);
    }
}
