//! Reads the top-level keys of a YAML document, with the line numbers that error messages need.

use counterpart_yaml::{Entry, Node, Value, read_top_level};

use super::LineError;

/// A top-level key with its value.
pub(super) struct Section {
    pub(super) name: String,
    /// Line of the key.
    pub(super) line: usize,
    /// The value, if it is a literal block (`|-`) or empty.
    pub(super) text: Option<String>,
    /// Line where the text of the value begins.
    pub(super) first_line: usize,
}

pub(super) fn read_sections(file: &str) -> Result<Vec<Section>, LineError> {
    let mut problems = Vec::new();
    let root = read_top_level(file, &mut problems);
    if let Some(problem) = problems.into_iter().min() {
        return Err(LineError { line: problem.at.line, message: problem.message });
    }
    let Some(Node { at, value }) = root else { return Ok(Vec::new()) };
    let Value::Map(entries) = value else {
        return Err(LineError { line: at.line, message: "expected keys such as `relationships: |-`".to_owned() });
    };
    // In YAML, a single carriage return ends a line too.
    let lines: Vec<&str> = file.lines().flat_map(|line| line.split('\r')).collect();
    Ok(entries.into_iter().map(|entry| section(entry, &lines)).collect())
}

fn section(Entry { name, at, node }: Entry, lines: &[&str]) -> Section {
    let text = match node.value {
        Value::Text(text) => Some(text),
        Value::Null => Some(String::new()),
        _ => None,
    };
    // The position of a block is its first line that is not blank.
    let blank = text.as_ref().map_or(0, |text| text.bytes().take_while(|byte| *byte == b'\n').count());
    let first_line = node.at.line.saturating_sub(blank);
    let lines = lines.get(first_line.saturating_sub(1)..).unwrap_or_default();
    Section { name, line: at.line, text: text.filter(|text| keeps_lines(text, lines)), first_line }
}

/// Styles other than `|` join lines, so a comment would swallow the relationships after it.
fn keeps_lines(text: &str, lines: &[&str]) -> bool {
    text.trim_end().lines().zip(lines).all(|(parsed, written)| parsed.trim() == written.trim())
}
