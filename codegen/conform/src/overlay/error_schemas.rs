//! Names the schemas of error bodies, so that bodies with one status and one shape get one type.
//!
//! The first shape of a status is named after it, as `ObservedNotFound` is. Further ones are named
//! after their operation too: `ObservedCreateBookBadRequest`.

use std::collections::BTreeSet;

use counterpart_diagnostic::Change;
use counterpart_document::load::Node;
use counterpart_model::Literal;
use counterpart_openapi::{identifiers::pascal, literal};

use super::action::{Actions, object, text};
use super::shape::Shape;
use super::source::{Dialect, Source};

/// The names of new schemas begin with this.
const SCHEMA_NAME: &str = "Observed";

/// The response in which a body was seen first.
#[derive(Debug, Clone, Default)]
pub(super) struct Occurrence {
    /// The start of the names of the operation's types, such as `CreateBook`.
    pub(super) operation: String,
    /// A key of `responses`.
    pub(super) status: String,
}

pub(super) struct ErrorSchemas {
    dialect: Dialect,
    /// All names in the document's schemas.
    taken: BTreeSet<String>,
    /// Those of earlier overlays, and then the new ones.
    known: Vec<(String, Literal)>,
}

impl ErrorSchemas {
    pub(super) fn new(source: &Source<'_>) -> Self {
        let section = source.root().at(section(source.dialect));
        let entries = || section.into_iter().flat_map(Node::members);
        let earlier = entries().filter(|entry| entry.name.starts_with(SCHEMA_NAME));
        Self {
            dialect: source.dialect,
            taken: entries().map(|entry| entry.name.to_owned()).collect(),
            known: earlier.map(|entry| (entry.name.to_owned(), literal(entry.value))).collect(),
        }
    }

    /// Gives the most frequent shape of each status the short name. If none is used more often than
    /// all others, each is named after its operation.
    pub(super) fn name_common(&mut self, bodies: &[(&Shape, &Occurrence)]) {
        let mut keys: Vec<(&String, Literal)> =
            bodies.iter().map(|(shape, one)| (&one.status, shape.schema(self.dialect))).collect();
        keys.retain(|(_, schema)| *schema != object([]));
        let count = |key: &(&String, Literal)| keys.iter().filter(|other| *other == key).count();
        let counts: Vec<usize> = keys.iter().map(count).collect();

        for (key @ (status, schema), count) in keys.iter().zip(&counts) {
            let mut rivals =
                keys.iter().zip(&counts).filter(|(other, _)| other.0 == *status && *other != key);
            let name = format!("{SCHEMA_NAME}{}", status_word(status));
            if rivals.all(|(_, other)| other < count)
                && self.is_free(&name)
                && self.find(schema, status).is_none()
            {
                self.known.push((name, schema.clone()));
            }
        }
    }

    /// A reference to a schema that describes a shape. It is added unless there is one.
    pub(super) fn reference(&mut self, shape: &Shape, occurrence: &Occurrence) -> Literal {
        let schema = shape.schema(self.dialect);
        if schema == object([]) {
            return schema;
        }

        let name = self.find(&schema, &occurrence.status).unwrap_or_else(|| {
            let Occurrence { operation, status } = occurrence;
            let operation: String = operation.chars().filter(char::is_ascii_alphanumeric).collect();
            let start = format!("{SCHEMA_NAME}{operation}");
            let end = status_word(status);

            let mut name = format!("{start}{end}");
            let mut number = 1;
            while !self.is_free(&name) {
                number += 1;
                name = format!("{start}{number}{end}");
            }
            self.known.push((name.clone(), schema));
            name
        });
        object([("$ref", text(&format!("#{}/{name}", section(self.dialect))))])
    }

    fn find(&self, schema: &Literal, status: &str) -> Option<String> {
        let end = status_word(status);
        let found = self.known.iter().find(|(name, known)| known == schema && name.ends_with(&end));
        found.map(|(name, _)| name.clone())
    }

    fn is_free(&self, name: &str) -> bool {
        !self.taken.contains(name) && self.known.iter().all(|(known, _)| known != name)
    }

    pub(super) fn describe(&self, actions: &mut Actions) {
        let new: Vec<_> =
            self.known.iter().filter(|(name, _)| !self.taken.contains(name)).cloned().collect();
        if !new.is_empty() {
            let keys = section(self.dialect).rsplit('/').filter(|key| !key.is_empty());
            let update = keys.fold(Literal::Object(new), |inner, key| object([(key, inner)]));
            actions.prepare(
                "$",
                "Add schemas for the observed error bodies",
                Change::Update(update),
            );
        }
    }
}

fn section(dialect: Dialect) -> &'static str {
    if dialect == Dialect::Swagger { "/definitions" } else { "/components/schemas" }
}

/// `NotFound` for 404, and `Error` for a range or an unregistered status.
fn status_word(status: &str) -> String {
    pascal(reason_phrase(status).unwrap_or("Error"))
}

pub(super) fn reason_phrase(status: &str) -> Option<&'static str> {
    reqwest::StatusCode::from_bytes(status.as_bytes()).ok()?.canonical_reason()
}
