//! Documentation comments: Markdown from the contract, made safe for rustdoc and wrapped.

mod blocks;
mod doctests;
mod inline;

use counterpart_model::Docs;

use self::blocks::Block;
use super::WIDTH;

/// A documentation comment.
#[derive(Debug, Default, Clone)]
pub(crate) struct Paragraphs {
    blocks: Vec<Block>,
}

impl Paragraphs {
    /// Creates a comment from a sentence of the generator. Its Markdown is not escaped.
    pub(crate) fn sentence(text: impl Into<String>) -> Self {
        Self::default().and(text)
    }

    /// Creates a comment from the summary and the description in the contract.
    pub(crate) fn of(docs: &Docs) -> Self {
        let mut paragraphs = Self::default();
        let summary = docs.summary.as_deref().map(str::trim).unwrap_or_default();
        let description = docs.description.as_deref().map(str::trim).unwrap_or_default();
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
        let mut paragraphs = Self::of(docs);
        match paragraphs.blocks.first_mut() {
            Some(first) if first.is_prose() => {
                first.prepend(&format!("{}: ", one_line(lead)));
                paragraphs
            }
            _ => Self::sentence(lead).and_docs(docs),
        }
    }

    /// Appends documentation from the contract.
    #[must_use]
    pub(crate) fn and_docs(mut self, docs: &Docs) -> Self {
        self.blocks.append(&mut Self::of(docs).blocks);
        self
    }

    /// Appends a line that is not wrapped.
    #[must_use]
    pub(crate) fn and_line(mut self, line: impl Into<String>) -> Self {
        self.blocks.push(Block::verbatim(one_line(&line.into())));
        self
    }

    /// Appends a paragraph.
    #[must_use]
    pub(crate) fn and(mut self, text: impl Into<String>) -> Self {
        // Sentences of the generator quote names from the contract.
        self.blocks.push(Block::prose(inline::clean(&text.into())));
        self
    }

    fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    fn markdown(&mut self, text: &str) {
        self.blocks.extend(blocks::parse(text));
    }

    /// Wraps the comment for code at this indentation. The lines are without slashes.
    pub(crate) fn lines(&self, column: usize) -> Vec<String> {
        let width = WIDTH.saturating_sub(column + 4).max(40);
        let mut lines: Vec<String> = Vec::new();
        for block in &self.blocks {
            if !lines.is_empty() && !block.is_tight() {
                lines.push(String::new());
            }
            block.lines(width, &mut lines);
        }
        doctests::without_tests(lines)
    }
}

/// Text that can be in a comment of one line.
pub(crate) fn one_line(text: &str) -> String {
    inline::clean(text).replace('\n', " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str) -> String {
        let docs = Docs { summary: None, description: Some(text.to_owned()) };
        Paragraphs::of(&docs).lines(60).join("\n")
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
        assert_eq!(check("> ~~~\n> run()"), "```text\n> ~~~\n> run()\n```");
        assert_eq!(check("> ```\n> run()\n> ```"), "````text\n> ```\n> run()\n> ```\n````");
        assert_eq!(check("- a\n\n        run()"), "```text\n- a\n\n        run()\n```");
        assert_eq!(check("- a\n  - b\n    - c"), "- a\n  - b\n    - c");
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
