//! Reads and writes relationships as a YAML file, in the format of SpiceDB's tools.
//!
//! ```yaml
//! schema: |-
//!   definition user {}
//! relationships: |-
//!   // who looks after the plans
//!   folder:plans#owner@user:ada
//!
//!   folder:plans#viewer@group:board#member
//! ```
//!
//! `relationships` contains one relationship per line. Blank lines, and lines that begin with `//`,
//! are ignored. `schema`, or the file that `schemaFile` names, is optional and must be equivalent
//! to the schema of the graph. `assertions`, `validation` and `checkWatches`, which SpiceDB's tools
//! use to test a schema, are ignored. Other keys are rejected.
//!
//! A file can also consist of the lines alone. Each line can have the form that
//! `zed relationship read` prints: `folder:plans owner user:ada`.

use std::collections::HashSet;
use std::fmt;

use crate::graph::Graph;
use crate::relationship::{Relationship, SyntaxError};
use crate::schema::Schema;

mod sections;

use sections::Section;

/// Parses a document and returns its relationships in order. If anything is wrong, returns all
/// errors instead.
///
/// Use [`parse_lines`] for documents with a `schemaFile`.
pub fn parse(text: &str, schema: &Schema) -> Result<Vec<Relationship>, DocumentError> {
    let lines = parse_lines(text, schema, &|_| Err("other files cannot be read here".to_owned()))?;
    Ok(lines.into_iter().map(|line| line.relationship).collect())
}

/// Like [`parse`], with line numbers. `read_file` returns the text of the file that `schemaFile`
/// names, or the reason why it cannot be read.
pub fn parse_lines(
    text: &str,
    schema: &Schema,
    read_file: &dyn Fn(&str) -> Result<String, String>,
) -> Result<Vec<Line>, DocumentError> {
    let sections =
        sections::read_sections(text).map_err(|fault| DocumentError { errors: vec![fault] })?;
    let mut parser = DocumentParser {
        schema,
        read_file,
        lines: Vec::new(),
        seen: HashSet::new(),
        errors: Vec::new(),
    };
    for section in &sections {
        parser.section(section);
    }
    if sections.iter().all(|section| section.name != "relationships") {
        parser.error(1, "`relationships` is missing".to_owned());
    }
    let DocumentParser { lines, errors, .. } = parser;
    if errors.is_empty() { Ok(lines) } else { Err(DocumentError { errors }) }
}

/// A relationship in a document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// Line number, from 1.
    pub number: usize,
    pub relationship: Relationship,
}

/// Writes all relationships of a graph as a document that [`parse`] accepts.
#[must_use]
pub fn export(graph: &Graph) -> String {
    let mut out = "relationships: |-\n".to_owned();
    for relationship in graph.relationships() {
        out.push_str(&format!("  {relationship}\n"));
    }
    out
}

struct DocumentParser<'a> {
    schema: &'a Schema,
    read_file: &'a dyn Fn(&str) -> Result<String, String>,
    lines: Vec<Line>,
    seen: HashSet<Relationship>,
    errors: Vec<LineError>,
}

impl DocumentParser<'_> {
    fn error(&mut self, line: usize, message: String) {
        self.errors.push(LineError { line, message });
    }

    fn section(&mut self, section: &Section) {
        match (&*section.name, &section.text) {
            ("relationships", Some(text)) => {
                text.lines()
                    .zip(&section.numbers)
                    .for_each(|(line, number)| self.line(line.trim(), *number));
            }
            ("schema", Some(text)) => {
                if let Err(LineError { line, message }) = self.compare_schema(text) {
                    self.error(
                        section.numbers.get(line - 1).copied().unwrap_or(section.line),
                        message,
                    );
                }
            }
            ("relationships" | "schema", None) => {
                let message = format!(
                    "write the lines of `{}` as a block: `{}: |-`",
                    section.name, section.name
                );
                self.error(section.line, message);
            }
            ("schemaFile", Some(path)) => self.check_schema_file(path.trim(), section.line),
            ("schemaFile", None) => {
                self.error(section.line, "`schemaFile` must be the path of a file".to_owned());
            }
            ("assertions" | "validation" | "checkWatches", _) => {}
            (other, _) => {
                self.error(section.line, format!("unknown key `{}`", other.escape_debug()));
            }
        }
    }

    fn check_schema_file(&mut self, path: &str, line: usize) {
        let compared = (self.read_file)(path)
            .and_then(|text| self.compare_schema(&text).map_err(|error| error.to_string()));
        if let Err(reason) = compared {
            self.error(line, format!("`{}`: {reason}", path.escape_debug()));
        }
    }

    /// The line of the error counts from the beginning of the schema.
    fn compare_schema(&self, text: &str) -> Result<(), LineError> {
        match Schema::parse(text) {
            Ok(schema) if schema == *self.schema => Ok(()),
            Ok(_) => Err(LineError {
                line: 1,
                message: "this schema differs from the one of the server".to_owned(),
            }),
            Err(error) => Err(LineError { line: error.line, message: error.message }),
        }
    }

    fn line(&mut self, line: &str, number: usize) {
        if line.is_empty() || line.starts_with("//") {
            return;
        }
        let parsed = parse_relationship(line).map_err(|error| error.to_string());
        let admitted = parsed.and_then(|relationship| match self.schema.validate(&relationship) {
            Ok(()) => Ok(relationship),
            Err(refused) => Err(refused.to_string()),
        });
        match admitted {
            Ok(relationship) if self.seen.insert(relationship.clone()) => {
                self.lines.push(Line { number, relationship });
            }
            Ok(relationship) => self.error(number, format!("`{relationship}` is a duplicate")),
            Err(message) => self.error(number, message),
        }
    }
}

/// Parses `object#relation@subject` or `object relation subject`.
fn parse_relationship(line: &str) -> Result<Relationship, SyntaxError> {
    match line.split_whitespace().collect::<Vec<_>>()[..] {
        [object, relation, subject] if !object.contains('#') => {
            format!("{object}#{relation}@{subject}").parse()
        }
        _ => line.parse(),
    }
}

/// An error in one line of a document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineError {
    /// Line number, from 1.
    pub line: usize,
    pub message: String,
}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

/// All errors in a document, in the order of their lines.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DocumentError {
    /// Never empty.
    pub errors: Vec<LineError>,
}

impl fmt::Display for DocumentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, fault) in self.errors.iter().enumerate() {
            write!(f, "{}{fault}", if index == 0 { "" } else { "\n" })?;
        }
        Ok(())
    }
}

impl std::error::Error for DocumentError {}

#[cfg(test)]
mod tests;
