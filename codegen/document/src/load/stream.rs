//! Files with several YAML documents.

use std::ops::Range;

/// The byte ranges of the documents in a text, without those that have only comments.
///
/// YAML forbids `---` and `...` at the start of a line within a value, so no parser is needed to
/// find them. A syntax error in one document therefore does not hide the others.
pub fn yaml_documents(text: &str) -> Vec<Range<usize>> {
    let mut documents = Vec::new();
    let mut start = 0;
    let mut at = 0;
    let mut has_content = false;
    for whole in text.split_inclusive('\n') {
        // Each document can have its own byte order mark, as after `cat`.
        let line = whole.trim_start_matches('\u{feff}');
        let after = |marker| {
            line.strip_prefix(marker)
                .filter(|rest: &&str| rest.is_empty() || rest.starts_with(char::is_whitespace))
        };
        let rest = after("---").or_else(|| after("..."));
        if rest.is_some() {
            documents.extend(has_content.then_some(start..at));
            start = if line.starts_with('.') { at + whole.len() } else { at };
            has_content = false;
        }
        let content = rest.unwrap_or(line).trim();
        has_content |= !content.is_empty() && !content.starts_with(['#', '%']);
        at += whole.len();
    }
    documents.extend(has_content.then_some(start..at));
    documents
}
