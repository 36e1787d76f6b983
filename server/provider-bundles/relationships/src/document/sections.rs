//! Reads the top-level keys of a YAML document, with the line numbers that error messages need.

use std::collections::HashSet;

use counterpart_yaml::{Entry, Node, Value, read_top_level};

use super::{LineError, parse_relationship};

/// A top-level key with its value.
pub(super) struct Section {
    pub(super) name: String,
    /// Line of the key.
    pub(super) line: usize,
    /// The value, if it is empty or a text that has lost no relationship.
    pub(super) text: Option<String>,
    /// For each line of the text, its line in the file.
    pub(super) numbers: Vec<usize>,
}

pub(super) fn read_sections(file: &str) -> Result<Vec<Section>, LineError> {
    if let Some(section) = bare_lines(file) {
        return Ok(vec![section]);
    }
    let mut problems = Vec::new();
    let root = read_top_level(file, &mut problems);
    if let Some(problem) = problems.into_iter().min() {
        return Err(LineError { line: problem.at.line, message: problem.message });
    }
    let Some(Node { at, value }) = root else { return Ok(Vec::new()) };
    let Value::Map(entries) = value else {
        return Err(LineError {
            line: at.line,
            message: "expected keys such as `relationships: |-`".to_owned(),
        });
    };
    // In YAML, a single carriage return ends a line too.
    let lines: Vec<&str> = file.lines().flat_map(|line| line.split('\r')).collect();
    Ok(entries.into_iter().map(|entry| section(entry, &lines)).collect())
}

/// A file that begins with `type:id` is no YAML mapping, where a space follows the colon.
fn bare_lines(file: &str) -> Option<Section> {
    let text = file.replace("\r\n", "\n").replace('\r', "\n");
    let first =
        text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with("//"))?;
    let (object_type, id) = first.split_once(':')?;
    let is_object = crate::name::is_type(object_type)
        && id.starts_with(|first: char| first.is_ascii_alphanumeric());
    is_object.then(|| Section {
        name: "relationships".to_owned(),
        line: 1,
        text: Some(text.clone()),
        numbers: (1..=text.lines().count()).collect(),
    })
}

fn section(Entry { name, at, node }: Entry, lines: &[&str]) -> Section {
    let text = match node.value {
        Value::Text(text) => text,
        Value::Null => String::new(),
        _ => return Section { name, line: at.line, text: None, numbers: Vec::new() },
    };
    // The position of a block is its first line that is not blank.
    let first_line =
        node.at.line.saturating_sub(text.bytes().take_while(|byte| *byte == b'\n').count());
    let written = lines.get(first_line.saturating_sub(1)..).unwrap_or_default();
    let numbers = offsets(&text, written).map(|offset| first_line + offset).collect();
    Section {
        name,
        line: at.line,
        text: (!hides_relationship(&text, written)).then_some(text),
        numbers,
    }
}

/// Finds each line of a text among the lines of the file. Styles other than `|` join lines and drop
/// blank ones. A line that is not found, as in a quoted text, gets the place of the one before it.
fn offsets(text: &str, written: &[&str]) -> impl Iterator<Item = usize> {
    /// Keeps the search linear. Writers of folded text put one blank line between two lines.
    const NEARBY: usize = 16;
    let mut next = 0_usize;
    text.lines().map(move |line| {
        let is_start = |candidate: &&str| match candidate.trim() {
            "" => line.trim().is_empty(),
            candidate => line.trim().starts_with(candidate),
        };
        if let Some(distance) = written.iter().skip(next).take(NEARBY).position(is_start) {
            next += distance + 1;
        }
        next.saturating_sub(1)
    })
}

/// Whether a comment has swallowed a relationship, because the style joins it with the line after
/// it.
fn hides_relationship(text: &str, written: &[&str]) -> bool {
    let written: HashSet<&str> = written.iter().map(|line| line.trim()).collect();
    let mut joined = text
        .lines()
        .map(str::trim)
        .filter(|line| line.starts_with("//") && !written.contains(line));
    joined.any(|comment| {
        written.iter().any(|line| comment.contains(line) && parse_relationship(line).is_ok())
    })
}
