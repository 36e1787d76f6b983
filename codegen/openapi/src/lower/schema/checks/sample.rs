//! Makes small values that a schema accepts.

use super::accept::ValueCheck;
use crate::lower::schema::SchemaReader;
use crate::lower::schema::reading::facts::{End, Facts};
use crate::lower::schema::reading::type_set::TypeSet;
use counterpart_model::Literal;

/// Maximum depth of a sample.
const DEEPEST: usize = 4;

/// Maximum number of properties in an object.
const MAX_MEMBERS: usize = 64;

/// Maximum number of schemas to check for one value.
const FUEL: usize = 1_000;

/// Maximum number of schemas to check for all samples of a document.
pub(crate) const MOST_CHECKED: usize = 200_000;

/// A string for each format.
const STRINGS: &[&str] = &[
    "a",
    "2026-01-01T00:00:00Z",
    "2026-01-01",
    "00:00:00Z",
    "P1D",
    "https://example.com/a",
    "a@example.com",
    "127.0.0.1",
    "::1",
    "6ba7b810-9dad-41d1-80b4-00c04fd430c8",
    "YQ==",
];

/// The properties of a sample.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Extent {
    Required,
    All,
}

impl<'a> SchemaReader<'a> {
    /// Up to two values that the schema accepts: with the required properties only, and with all
    /// properties.
    pub(crate) fn samples(&mut self, facts: &Facts<'a>) -> Vec<Literal> {
        let mut samples: Vec<Literal> = [Extent::Required, Extent::All]
            .into_iter()
            .filter_map(|extent| self.sample(facts, extent, 0))
            .collect();
        samples.dedup();
        samples
    }

    /// Returns `true` if a value satisfies a schema. Schemas that are too large to be checked
    /// accept nothing.
    pub(crate) fn surely_accepts(&mut self, facts: &Facts<'a>, value: &Literal) -> bool {
        let fuel = self.checks_left.min(FUEL);
        let mut check = ValueCheck::typed(self, fuel);
        let accepts = check.facts_accept(facts, value);
        let left = check.fuel_left();
        self.checks_left = self.checks_left.saturating_sub(fuel - left + 1);
        accepts && left > 0
    }

    fn sample(&mut self, facts: &Facts<'a>, extent: Extent, depth: usize) -> Option<Literal> {
        if depth > DEEPEST || self.checks_left == 0 {
            return None;
        }
        if let Some(values) = &facts.values {
            return values
                .iter()
                .map(|value| value.literal.clone())
                .find(|value| self.surely_accepts(facts, value));
        }
        let types = facts.effective();
        let mut candidates = if types.meets(TypeSet::OBJECT) && types != TypeSet::ALL {
            self.sample_object(facts, extent, depth).into_iter().collect()
        } else {
            Vec::new()
        };
        candidates
            .extend(scalars(facts).into_iter().filter(|value| types.meets(TypeSet::of(value))));
        candidates.into_iter().find(|value| self.surely_accepts(facts, value))
    }

    fn sample_object(
        &mut self,
        facts: &Facts<'a>,
        extent: Extent,
        depth: usize,
    ) -> Option<Literal> {
        let mut members = Vec::new();
        for found in self.members(facts).into_iter().take(MAX_MEMBERS) {
            if !found.required && extent == Extent::Required {
                continue;
            }
            let facts = self.facts_of_all(&found.all);
            match self.sample(&facts, Extent::Required, depth + 1) {
                Some(value) => members.push((found.name.to_owned(), value)),
                None if found.required => return None,
                None => {}
            }
        }
        Some(Literal::Object(members))
    }
}

/// Values among which there is one for most schemas.
fn scalars(facts: &Facts<'_>) -> Vec<Literal> {
    let mut values: Vec<Literal> =
        STRINGS.iter().map(|text| Literal::String((*text).to_owned())).collect();
    let shortest = usize::try_from(facts.text.min.unwrap_or_default().min(100)).unwrap_or_default();
    values.extend([
        Literal::String("a".repeat(shortest)),
        Literal::Integer(1),
        Literal::Integer(0),
    ]);
    let limit = |end: Option<End<'_>>| end.map(|end| crate::lower::schema::literal(end.node));
    values.extend(limit(facts.number.minimum).into_iter().chain(limit(facts.number.maximum)));
    values.extend([Literal::Boolean(true), Literal::Array(Vec::new())]);
    values
}
