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
//! `relationships` contains one relationship per line. Blank lines, and lines that begin with `//`, are ignored.
//! `schema` is optional and must be equivalent to the schema of the graph. `assertions` and `validation`, which
//! SpiceDB's tools use to test a schema, are ignored. Other keys are rejected.

use std::collections::HashSet;
use std::fmt;

use crate::graph::Graph;
use crate::relationship::Relationship;
use crate::schema::Schema;

mod sections;

use sections::Section;

/// Parses a document and returns its relationships in order. If anything is wrong, returns all errors instead.
pub fn parse(text: &str, schema: &Schema) -> Result<Vec<Relationship>, DocumentError> {
    let sections = sections::read_sections(text).map_err(|fault| DocumentError { errors: vec![fault] })?;
    let mut parser = DocumentParser { schema, relationships: Vec::new(), seen: HashSet::new(), errors: Vec::new() };
    for section in &sections {
        parser.section(section);
    }
    if sections.iter().all(|section| section.name != "relationships") {
        parser.error(1, "`relationships` is missing".to_owned());
    }
    let DocumentParser { relationships, errors, .. } = parser;
    if errors.is_empty() { Ok(relationships) } else { Err(DocumentError { errors }) }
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
    relationships: Vec<Relationship>,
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
                text.lines().zip(section.first_line..).for_each(|(line, number)| self.line(line.trim(), number));
            }
            ("schema", Some(text)) => self.check_schema(text, section.first_line),
            ("relationships" | "schema", None) => {
                let message = format!("write the lines of `{}` as a block: `{}: |-`", section.name, section.name);
                self.error(section.line, message);
            }
            ("assertions" | "validation", _) => {}
            (other, _) => self.error(section.line, format!("unknown key `{}`", other.escape_debug())),
        }
    }

    fn check_schema(&mut self, text: &str, first_line: usize) {
        match Schema::parse(text) {
            Ok(schema) if schema == *self.schema => {}
            Ok(_) => self.error(first_line, "this schema differs from the one of the server".to_owned()),
            Err(error) => self.error(first_line + error.line - 1, error.message),
        }
    }

    fn line(&mut self, line: &str, number: usize) {
        if line.is_empty() || line.starts_with("//") {
            return;
        }
        let parsed = line.parse::<Relationship>().map_err(|error| error.to_string());
        let admitted = parsed.and_then(|relationship| match self.schema.validate(&relationship) {
            Ok(()) => Ok(relationship),
            Err(refused) => Err(refused.to_string()),
        });
        match admitted {
            Ok(relationship) if self.seen.insert(relationship.clone()) => self.relationships.push(relationship),
            Ok(relationship) => self.error(number, format!("`{relationship}` is a duplicate")),
            Err(message) => self.error(number, message),
        }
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
