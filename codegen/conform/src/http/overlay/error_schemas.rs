//! Names the schemas of error bodies, so that bodies of one shape get one type.

use std::collections::BTreeSet;

use counterpart_document::load::Node;
use counterpart_model::Literal;
use counterpart_openapi::literal;
use counterpart_values::json::property;

use super::action::{Actions, object, text};
use super::shape::Shape;
use super::source::{Dialect, Source};

/// The names of new schemas begin with this.
const SCHEMA_NAME: &str = "ObservedError";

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

    /// A reference to a schema that describes a shape. It is added unless there is one.
    pub(super) fn reference(&mut self, shape: &Shape) -> Literal {
        let schema = shape.schema(self.dialect);
        if schema == object([]) {
            return schema;
        }
        let found = self
            .known
            .iter()
            .find(|(_, known)| describes(known, &schema))
            .map(|(name, _)| name.clone());
        let name = found.unwrap_or_else(|| {
            let mut name = SCHEMA_NAME.to_owned();
            let mut number = 1;
            while self.known.iter().any(|(known, _)| *known == name) {
                number += 1;
                name = format!("{SCHEMA_NAME}{number}");
            }
            self.known.push((name.clone(), schema));
            name
        });
        object([("$ref", text(&format!("#{}/{name}", section(self.dialect))))])
    }

    pub(super) fn describe(&self, source: &Source<'_>, actions: &mut Actions) {
        let new: Vec<_> =
            self.known.iter().filter(|(name, _)| !self.taken.contains(name)).cloned().collect();
        if !new.is_empty() {
            let keys = section(self.dialect).rsplit('/').filter(|key| !key.is_empty());
            let update = keys.fold(Literal::Object(new), |inner, key| object([(key, inner)]));
            actions.update(source.root(), "The bodies of errors have these shapes", update);
        }
    }
}

fn section(dialect: Dialect) -> &'static str {
    if dialect == Dialect::Swagger { "/definitions" } else { "/components/schemas" }
}

/// Returns true if a schema is an inferred one, apart from further properties.
fn describes(known: &Literal, inferred: &Literal) -> bool {
    let (Literal::Object(keywords), Literal::Object(known_keywords)) = (inferred, known) else {
        return false;
    };
    let has = |(keyword, value): &(String, Literal)| match (value, property(known, keyword)) {
        (Literal::Object(properties), Some(all)) if keyword == "properties" => {
            properties.iter().all(|(name, schema)| property(all, name) == Some(schema))
        }
        (_, found) => found == Some(value),
    };
    keywords.len() == known_keywords.len() && keywords.iter().all(has)
}
