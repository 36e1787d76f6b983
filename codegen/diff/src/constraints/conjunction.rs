//! All constraints of a schema, and what follows from them together.

use counterpart_model::Literal;

use super::{Constraint, JsonTypes, Keyword, Limit, ValueFormat, patterns};

/// Ranges of up to this many integers are tested value by value.
const MOST_INTEGERS: i128 = 256;

/// Longer lengths are not compared with patterns, since an automaton needs states for each
/// character.
const LONGEST_COUNTED: u64 = 300;

/// Constraints that all hold for the values of a schema. Without any, every value is valid.
#[derive(Debug, Clone, Default)]
pub struct Constraints(Vec<Constraint>);

impl FromIterator<Constraint> for Constraints {
    fn from_iter<I: IntoIterator<Item = Constraint>>(all: I) -> Self {
        Self(all.into_iter().collect())
    }
}

impl Constraints {
    pub fn push(&mut self, constraint: Constraint) {
        self.0.push(constraint);
    }

    pub fn iter(&self) -> impl Iterator<Item = &Constraint> {
        self.0.iter()
    }

    /// The constraints of one keyword. `allOf` can bring several together.
    pub fn of(&self, keyword: Keyword) -> impl Iterator<Item = &Constraint> {
        self.iter().filter(move |constraint| constraint.keyword() == keyword)
    }

    /// The constraints of the values that satisfy both.
    #[must_use]
    pub fn and(&self, other: &Self) -> Self {
        self.iter().chain(other.iter()).cloned().collect()
    }

    /// The types that `type` allows.
    pub fn types(&self) -> JsonTypes {
        self.iter().fold(JsonTypes::ANY, |all, constraint| match constraint {
            Constraint::Type(types) => all.and(*types),
            _ => all,
        })
    }

    /// Returns true if these constraints certainly accept each value that `narrow` accepts.
    pub fn includes(&self, narrow: &Self) -> bool {
        self.iter().all(|constraint| narrow.implies(constraint))
    }

    /// Returns true if certainly no value is valid.
    pub fn is_contradictory(&self) -> bool {
        let types = self.types();
        let all = self.with_consequences();
        let excludes_all = |one: &Constraint| {
            one.subject().includes(types) && all.iter().any(|it| one.contradicts(it))
        };
        types == JsonTypes::NONE
            || all.iter().any(excludes_all)
            || self.values().is_some_and(|all| all.is_empty())
    }

    /// The least and the greatest integer that the limits allow, within those of `i128`.
    pub fn integer_range(&self) -> std::ops::RangeInclusive<i128> {
        let mut least = i128::MIN;
        let mut greatest = i128::MAX;
        for constraint in self.with_consequences() {
            match constraint {
                Constraint::Minimum(limit) => {
                    least = least.max(limit.least_integer().unwrap_or(least));
                }
                Constraint::Maximum(limit) => {
                    greatest = greatest.min(limit.greatest_integer().unwrap_or(greatest));
                }
                _ => {}
            }
        }
        least..=greatest
    }

    /// Returns true if each valid value certainly satisfies another constraint.
    pub(crate) fn implies(&self, other: &Constraint) -> bool {
        !self.types().intersects(other.subject())
            || self.with_consequences().iter().any(|own| own.entails(other))
            || self.values().is_some_and(|values| values.iter().all(|value| other.accepts(value)))
            || self.imply_together(other)
    }

    /// A list that has all valid values, if they are few.
    pub(crate) fn values(&self) -> Option<Vec<Literal>> {
        let listed = self
            .iter()
            .find_map(|one| if let Constraint::Enum(listed) = one { Some(listed) } else { None });
        let mut values = match (listed, self.types()) {
            (Some(listed), _) => listed.values.clone(),
            (None, JsonTypes::NULL) => vec![Literal::Null],
            (None, JsonTypes::BOOLEAN) => vec![Literal::Boolean(false), Literal::Boolean(true)],
            (None, JsonTypes::INTEGER) => {
                let range = self.integer_range();
                (range.end().saturating_sub(*range.start()) < MOST_INTEGERS)
                    .then(|| range.map(Literal::Integer))?
                    .collect()
            }
            (None, _) => return None,
        };
        values.retain(|value| !self.iter().any(|constraint| constraint.rejects(value)));
        Some(values)
    }

    /// The cases of [`implies`](Self::implies) that no single constraint decides.
    fn imply_together(&self, other: &Constraint) -> bool {
        match other {
            Constraint::MinLength(0) | Constraint::MinItems(0) | Constraint::MinProperties(0) => {
                true
            }
            Constraint::Type(types) => types.includes(self.types()),
            Constraint::Format(format @ ValueFormat::Int32) => {
                self.has_no_fractions()
                    && format.limits().iter().flatten().all(|limit| self.implies(limit))
            }
            Constraint::MinLength(_) | Constraint::MaxLength(_) => {
                let own = self.patterns();
                !own.is_empty()
                    && length_pattern(other).is_some_and(|length| patterns::includes(&length, &own))
            }
            Constraint::Pattern(pattern) => {
                let own = self.patterns();
                let lengths: Vec<String> =
                    self.with_consequences().iter().filter_map(length_pattern).collect();
                let with_lengths: Vec<&str> =
                    own.iter().copied().chain(lengths.iter().map(String::as_str)).collect();
                // Lengths multiply the states, so they can make a search too large that succeeds
                // without them.
                patterns::includes(pattern.as_str(), &own)
                    || !lengths.is_empty() && patterns::includes(pattern.as_str(), &with_lengths)
            }
            _ => false,
        }
    }

    /// The constraints, the limits of their formats, and for integers the limits in their strictest
    /// form.
    fn with_consequences(&self) -> Vec<Constraint> {
        let mut all = self.0.clone();
        let has_no_fractions = self.has_no_fractions();
        all.extend(has_no_fractions.then(|| Constraint::MultipleOf(1.into())));
        for constraint in self.iter() {
            match constraint {
                Constraint::Format(format) => all.extend(format.limits().into_iter().flatten()),
                Constraint::Minimum(limit) if has_no_fractions => {
                    all.extend(
                        limit.least_integer().map(Limit::inclusive).map(Constraint::Minimum),
                    );
                }
                Constraint::Maximum(limit) if has_no_fractions => {
                    all.extend(
                        limit.greatest_integer().map(Limit::inclusive).map(Constraint::Maximum),
                    );
                }
                _ => {}
            }
        }
        all
    }

    fn has_no_fractions(&self) -> bool {
        !self.types().includes(JsonTypes::NUMBER)
    }

    fn patterns(&self) -> Vec<&str> {
        let patterns = self
            .iter()
            .filter_map(|one| if let Constraint::Pattern(it) = one { Some(it) } else { None });
        patterns.map(|pattern| pattern.as_str()).collect()
    }
}

/// A limit of the length as a regular expression.
fn length_pattern(limit: &Constraint) -> Option<String> {
    match limit {
        Constraint::MinLength(least @ 1..=LONGEST_COUNTED) => Some(format!("(?s)^.{{{least}}}")),
        Constraint::MaxLength(most @ ..=LONGEST_COUNTED) => Some(format!("(?s)^.{{0,{most}}}$")),
        _ => None,
    }
}
