//! Relaxes the conditions that require a property which a direction never has.
//!
//! `then: { required: [password] }` could never hold in a response if `password` is `writeOnly`.
//! Likewise, a request needn't contain a `readOnly` property that the server ignores.

use crate::{Assertion, Definition, Direction, Member, OneWay, Types};

impl Types {
    /// Returns the assertions of a definition whose values are sent in these directions.
    pub fn directed_assertions(&self, of: &Definition, direction: Direction) -> Vec<Assertion> {
        let request = direction.request && !of.choices.is_for_parameters;
        let object = Object {
            types: self,
            members: of.members(),
            direction: Direction { request, ..direction },
        };
        object.relaxed(&of.assertions)
    }
}

/// The object that assertions apply to.
#[derive(Clone, Copy)]
struct Object<'t> {
    types: &'t Types,
    members: &'t [Member],
    direction: Direction,
}

impl<'t> Object<'t> {
    fn relaxed(self, assertions: &[Assertion]) -> Vec<Assertion> {
        assertions.iter().filter_map(|assertion| self.relax(assertion)).collect()
    }

    fn relax(self, assertion: &Assertion) -> Option<Assertion> {
        let sent = |names: &[String]| -> Option<Vec<String>> {
            let kept: Vec<_> = names.iter().filter(|name| !self.lacks(name)).cloned().collect();
            (!kept.is_empty() || names.is_empty()).then_some(kept)
        };
        Some(match assertion {
            // Without the property, nothing tells which branch applies.
            Assertion::If { condition, .. } if self.tests_unsent(condition) => return None,
            Assertion::AnyOf(lists) | Assertion::OneOf(lists)
                if lists.iter().any(|list| self.tests_unsent(list)) =>
            {
                return None;
            }
            Assertion::Required(names) => Assertion::Required(sent(names)?),
            Assertion::DependentRequired(name, names) => {
                Assertion::DependentRequired(name.clone(), sent(names)?)
            }
            Assertion::Dependent(name, list) => {
                Assertion::Dependent(name.clone(), self.relaxed(list))
            }
            Assertion::If { condition, then, otherwise } => Assertion::If {
                condition: condition.clone(),
                then: self.relaxed(then),
                otherwise: self.relaxed(otherwise),
            },
            Assertion::Members { named, patterns, additional } => {
                let relaxed = |(name, list): &(String, Vec<Assertion>)| {
                    (name.clone(), self.property(name).relaxed(list))
                };
                Assertion::Members {
                    named: named.iter().map(relaxed).collect(),
                    patterns: patterns.clone(),
                    additional: additional.clone(),
                }
            }
            other => other.clone(),
        })
    }

    /// Returns true if a response's result would depend on the presence of a `writeOnly` property.
    /// Requests keep such tests, since callers can still send a `readOnly` one.
    fn tests_unsent(self, assertions: &[Assertion]) -> bool {
        let response = Self { direction: Direction { request: false, ..self.direction }, ..self };
        assertions.iter().any(|assertion| match assertion {
            Assertion::Not(list) => response.tests_unsent(list),
            other => response.relax(other).as_ref() != Some(other),
        })
    }

    fn lacks(self, name: &str) -> bool {
        self.member(name).is_some_and(|member| {
            self.direction.request && member.read_only
                || self.direction.response
                    && matches!(member.one_way, Some(OneWay::WriteOnly { .. }))
        })
    }

    fn member(self, name: &str) -> Option<&'t Member> {
        self.members.iter().find(|member| member.name.wire == name)
    }

    fn property(self, name: &str) -> Self {
        let ty = self.member(name).map(|member| self.types.behind(&member.ty));
        let definition = ty.and_then(|ty| self.types.definition_of(ty));
        Self { members: definition.map_or_default(Definition::members), ..self }
    }
}
