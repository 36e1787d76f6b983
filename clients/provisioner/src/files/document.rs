//! A YAML file that is checked against JSON schemas. All problems are collected with their
//! positions.

use std::fs::File;
use std::path::Path;

use counterpart_clients::console::printable;
use counterpart_files::{decode_text, read_at_most};
use counterpart_yaml::{Node, Position, Problem, ReadOptions, Severity};
use jsonschema::error::ValidationErrorKind;
use jsonschema::{ValidationError, Validator};
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::external::{Externals, read_externals};
use crate::reference::{has_reference, join};

const MAX_FILE_MIB: u64 = 64;

/// All problems of the application file and the catalogue, one a line.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid configuration:\n{}", .0.join("\n"))]
pub struct InvalidFiles(pub(super) Vec<String>);

pub(super) struct Document {
    name: String,
    root: Option<Node>,
    /// With the values of `!env` and `!file`. Those that are not available are empty.
    json: Value,
    externals: Externals,
    problems: Vec<Problem>,
}

impl Document {
    /// Reads a file. Its schema is one of this program, and `is_secret_place` tells where `!env`
    /// and `!file` are allowed.
    pub(super) fn open(path: &Path, schema: &str, is_secret_place: fn(&[&str]) -> bool) -> Self {
        let mut document = Self {
            name: path.display().to_string(),
            root: None,
            json: Value::Null,
            externals: Externals::new(),
            problems: Vec::new(),
        };
        let mut tagged = Vec::new();
        match File::open(path).and_then(|file| decode_text(&read_at_most(file, MAX_FILE_MIB)?)) {
            Ok(text) => {
                let options = ReadOptions::default().with_aliases().with_tags(&mut tagged);
                document.root = options.read(&text, &mut document.problems);
            }
            Err(error) => document.report("", format!("failed to read the file: {error}")),
        }
        document.json = document.written();
        if let Some(root) = &document.root {
            let (externals, problems) =
                read_externals(root, tagged, &path.with_file_name(""), is_secret_place);
            document.externals = externals;
            document.problems.extend(problems);
        }
        for (pointer, value) in &document.externals {
            if let Some(place) = document.json.pointer_mut(pointer) {
                *place = value.as_deref().unwrap_or_default().into();
            }
        }
        if document.problems.is_empty() {
            let json = document.json.clone();
            match serde_json::from_str(schema)
                .map_err(|error| error.to_string())
                .and_then(|schema| validator(&schema))
            {
                Ok(validator) => document.check("", &validator, &json),
                Err(error) => document.report("", error),
            }
        }
        document
    }

    /// The content, unless the file has problems.
    pub(super) fn decode<T: DeserializeOwned>(&mut self) -> Option<T> {
        if !self.problems.is_empty() {
            return None;
        }
        serde_json::from_value(self.json.clone())
            .map_err(|error| self.report("", error.to_string()))
            .ok()
    }

    pub(super) fn report(&mut self, pointer: &str, message: impl Into<String>) {
        self.problems.push(Problem::error(self.locate(pointer), message));
    }

    pub(super) fn warn(&mut self, pointer: &str, message: &str) {
        self.problems.push(Problem {
            at: self.locate(pointer),
            severity: Severity::Warning,
            message: message.to_owned(),
        });
    }

    pub(super) fn has_errors(&self) -> bool {
        self.problems.iter().any(|problem| problem.severity == Severity::Error)
    }

    /// The content, with the names of variables and files in place of their values.
    pub(super) fn written(&self) -> Value {
        self.root.as_ref().map_or_default(Node::to_json)
    }

    /// Whether the value at a pointer is from a variable or file, or contains such a value.
    pub(super) fn has_external(&self, pointer: &str) -> bool {
        self.externals_at(pointer).next().is_some()
    }

    /// The errors for the variables and files at or below a pointer that are not available.
    pub(super) fn unavailable(&self, pointer: &str) -> Vec<String> {
        let reasons =
            self.externals_at(pointer).filter_map(|(at, value)| Some((at, value.as_ref().err()?)));
        reasons
            .map(|(at, reason)| {
                format!("{}:{}", self.name, Problem::error(self.locate(at), reason))
            })
            .collect()
    }

    fn externals_at(
        &self,
        pointer: &str,
    ) -> impl Iterator<Item = (&String, &Result<String, String>)> {
        // `0` is the character after `/`.
        let inside = self.externals.range(format!("{pointer}/")..format!("{pointer}0"));
        self.externals.get_key_value(pointer).into_iter().chain(inside)
    }

    fn locate(&self, pointer: &str) -> Position {
        self.root.as_ref().map_or(Position { line: 1, column: 1 }, |root| root.locate(pointer))
    }

    /// Validates the value at a pointer. References and secrets whose values are not known are not
    /// checked.
    pub(super) fn check(&mut self, pointer: &str, validator: &Validator, value: &Value) {
        for error in validator.iter_errors(value) {
            let at = format!("{pointer}{}", error.instance_path());
            match error.kind() {
                ValidationErrorKind::AdditionalProperties { unexpected }
                | ValidationErrorKind::UnevaluatedProperties { unexpected } => {
                    unexpected.iter().for_each(|name| {
                        self.report(&join(&at, name), format!("unknown key `{name}`"));
                    });
                }
                ValidationErrorKind::Required { property } => {
                    self.report(
                        &at,
                        format!("`{}` is missing", property.as_str().unwrap_or_default()),
                    );
                }
                _ if depends_on_text(&error)
                    && (has_reference(error.instance()) || !self.unavailable(&at).is_empty()) => {}
                ValidationErrorKind::Enum { options } => {
                    self.report(&at, printable(&format!("expected one of {options}"), 300));
                }
                // Settings and URLs can contain passwords.
                _ => self.report(&at, printable(&error.masked_with("the value").to_string(), 300)),
            }
        }
    }

    /// The problems in the order of the file, with its name.
    pub(super) fn into_problems(mut self) -> impl Iterator<Item = String> {
        self.problems.sort();
        self.problems.dedup();
        self.problems.into_iter().map(move |problem| format!("{}:{problem}", self.name))
    }
}

fn depends_on_text(error: &ValidationError<'_>) -> bool {
    let is_about_members =
        matches!(error.kind().keyword(), "anyOf" | "oneOf" | "not" | "contains" | "const" | "enum");
    error.instance().is_string() || is_about_members
}

/// Compiles a schema. It cannot refer to other files.
pub(super) fn validator(schema: &Value) -> Result<Validator, String> {
    let options = jsonschema::options().should_validate_formats(true).offline();
    options
        .build(schema)
        .map_err(|error| format!("invalid JSON schema: {}", printable(&error.to_string(), 300)))
}
