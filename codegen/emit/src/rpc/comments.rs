//! Doc comments for messages.
//!
//! prost copies comments almost unchanged, so rustdoc would run indented lines as tests, and some
//! characters wouldn't compile. We pass prost a numbered placeholder for each comment instead, then
//! replace it with the escaped and wrapped text.

use counterpart_model::Docs;
use prost_types::FileDescriptorProto;

use crate::print::docs::Paragraphs;

const MARK: &str = "comment#";

#[derive(Default)]
pub(super) struct Comments {
    texts: Vec<String>,
}

impl Comments {
    /// Replaces the comments of a file with their numbers.
    pub(super) fn take_from(&mut self, file: &mut FileDescriptorProto) {
        for location in file.source_code_info.iter_mut().flat_map(|info| &mut info.location) {
            location.leading_detached_comments.clear();
            let comments = [location.leading_comments.take(), location.trailing_comments.take()];
            let text = comments.into_iter().flatten().collect::<Vec<_>>().join("\n");
            if !text.trim().is_empty() {
                location.leading_comments = Some(format!(" {MARK}{}", self.texts.len()));
                self.texts.push(text);
            }
        }
    }

    /// Returns the doc comment for a line of prost's code, if that line is a placeholder.
    pub(super) fn restore(&self, line: &str) -> Option<Vec<String>> {
        let code = line.trim_start();
        let number: usize = code.strip_prefix("///")?.trim().strip_prefix(MARK)?.parse().ok()?;
        let lines: Vec<&str> = self
            .texts
            .get(number)?
            .lines()
            .map(|line| line.strip_prefix(' ').unwrap_or(line))
            .collect();
        let docs = Docs { summary: None, description: Some(lines.join("\n")) };
        let column = line.len() - code.len();
        let indent = " ".repeat(column);
        let wrapped = Paragraphs::of(&docs).lines(column).into_iter();
        Some(wrapped.map(|text| format!("{indent}/// {text}").trim_end().to_owned()).collect())
    }
}
