//! Keywords of JSON Schema that a type cannot express.

use std::collections::BTreeSet;

use counterpart_model::{Assertion, JsonType, UnionRule};
use serde_json::Value;

use super::scalar::{exact_order, key, maximum, minimum, multiple, one_of, within};
use super::union::{Members, alternatives};
use super::{Checked, Validator, each, unique, unique_by};
use crate::fault::{Fault, Rule, Unit, type_of};

/// Properties and items that were evaluated, as the `unevaluated…` keywords define it.
#[derive(Debug, Clone, Default)]
pub(super) struct Seen {
    members: BTreeSet<String>,
    items: BTreeSet<usize>,
}

impl Seen {
    fn add(&mut self, other: Self) {
        self.members.extend(other.members);
        self.items.extend(other.items);
    }
}

impl Validator<'_> {
    /// Checks all assertions, and returns what they have evaluated.
    pub(super) fn assertions(&self, assertions: &[Assertion], value: &Value) -> Checked<Seen> {
        self.budget.spend(assertions.len());
        let is_last = |one: &&Assertion| {
            matches!(one, Assertion::UnevaluatedItems(_) | Assertion::UnevaluatedMembers(_))
        };
        let mut seen = Seen::default();
        for assertion in assertions.iter().filter(|one| !is_last(one)) {
            seen.add(self.assertion(assertion, value)?);
        }
        for assertion in assertions.iter().filter(is_last) {
            let more = self.unevaluated(assertion, value, &seen)?;
            seen.add(more);
        }
        Ok(seen)
    }

    /// Checks a single assertion, ignoring the rest of its schema.
    pub(crate) fn check_assertion(&self, assertion: &Assertion, value: &Value) -> Checked {
        self.assertions(std::slice::from_ref(assertion), value).map(drop)
    }

    fn accepts(&self, assertions: &[Assertion], value: &Value) -> bool {
        self.assertions(assertions, value).is_ok()
    }

    fn assertion(&self, assertion: &Assertion, value: &Value) -> Checked<Seen> {
        let nothing = |checked: Checked| checked.map(|()| Seen::default());
        match assertion {
            Assertion::Never => Err(Fault::new(Rule::Never)),
            Assertion::Types(types) => nothing(check_types(types, value)),
            Assertion::Const(literal) => nothing(one_of([literal], &self.visible(value))),
            Assertion::Enum(literals) => nothing(one_of(literals, &self.visible(value))),
            Assertion::Named(id) => nothing(self.definition(*id, value)),
            Assertion::Not(list) if self.accepts(list, value) => Err(Fault::new(Rule::Not)),
            Assertion::AnyOf(lists) => self.choice(lists, value, UnionRule::AnyOf),
            Assertion::OneOf(lists) => self.choice(lists, value, UnionRule::OneOf),
            Assertion::If { condition, then, otherwise } => match self.assertions(condition, value)
            {
                Ok(mut seen) => {
                    seen.add(self.assertions(then, value)?);
                    Ok(seen)
                }
                Err(_) => self.assertions(otherwise, value),
            },
            _ => match value {
                Value::String(text) => nothing(self.text_assertion(assertion, text)),
                Value::Number(_) => nothing(number_assertion(assertion, value)),
                Value::Array(items) => self.items_assertion(assertion, items),
                Value::Object(_) => self.members_assertion(assertion, &self.members(value)?, value),
                Value::Null | Value::Bool(_) => Ok(Seen::default()),
            },
        }
    }

    fn choice(&self, lists: &[Vec<Assertion>], value: &Value, rule: UnionRule) -> Checked<Seen> {
        let checked = lists.iter().map(|list| self.assertions(list, value)).collect();
        let mut seen = Seen::default();
        for accepted in alternatives(checked, rule)? {
            seen.add(accepted);
        }
        Ok(seen)
    }

    fn text_assertion(&self, assertion: &Assertion, text: &str) -> Checked {
        let length = || text.chars().count();
        match assertion {
            Assertion::MinLength(min) => within(length(), Some(*min), None, Unit::Character),
            Assertion::MaxLength(max) => within(length(), None, Some(*max), Unit::Character),
            Assertion::Pattern(pattern) => self.matches(pattern, text),
            Assertion::Format(format) if !format.is_match(text) => {
                Err(Fault::new(Rule::Format(*format)))
            }
            _ => Ok(()),
        }
    }

    fn items_assertion(&self, assertion: &Assertion, items: &[Value]) -> Checked<Seen> {
        let mut seen = Seen::default();
        match assertion {
            Assertion::Items { prefix, rest } => {
                each(items, |at, item| {
                    self.assertions(prefix.get(at).unwrap_or(rest), item).map(drop)
                })?;
                // An empty schema for further items does not evaluate them.
                seen.items.extend(
                    0..if rest.is_empty() { prefix.len().min(items.len()) } else { items.len() },
                );
            }
            Assertion::Contains { items: list, min, max } => {
                let found = items.iter().enumerate().filter(|(_, item)| self.accepts(list, item));
                seen.items.extend(found.map(|(at, _)| at));
                within(seen.items.len(), Some(*min), *max, Unit::MatchingItem)?;
            }
            Assertion::MinItems(min) => within(items.len(), Some(*min), None, Unit::Item)?,
            Assertion::MaxItems(max) => within(items.len(), None, Some(*max), Unit::Item)?,
            Assertion::UniqueItems => {
                unique(items.iter().map(key), || Rule::Unique)?;
            }
            Assertion::UniqueBy(names) => unique_by(names, items)?,
            _ => {}
        }
        Ok(seen)
    }

    fn members_assertion(
        &self,
        assertion: &Assertion,
        members: &Members<'_>,
        value: &Value,
    ) -> Checked<Seen> {
        match assertion {
            Assertion::Members { .. } => return self.named_members(assertion, members),
            Assertion::MemberNames(list) => {
                for name in members.names() {
                    self.name(name, |name| self.assertions(list, name))?;
                }
            }
            Assertion::Required(names) => require(names, members)?,
            Assertion::MinMembers(min) => within(members.len(), Some(*min), None, Unit::Property)?,
            Assertion::MaxMembers(max) => within(members.len(), None, Some(*max), Unit::Property)?,
            Assertion::DependentRequired(name, others) if members.has(name) => {
                require(others, members)?;
            }
            Assertion::Dependent(name, list) if members.has(name) => {
                return self.assertions(list, value);
            }
            _ => {}
        }
        Ok(Seen::default())
    }

    fn named_members(&self, assertion: &Assertion, members: &Members<'_>) -> Checked<Seen> {
        let Assertion::Members { named, patterns, additional } = assertion else {
            return Ok(Seen::default());
        };
        let mut seen = Seen::default();
        for (name, value) in members.entries() {
            let by_name = named.iter().filter(|(known, _)| known == name).map(|(_, list)| list);
            let by_pattern = patterns
                .iter()
                .filter(|(pattern, _)| self.matches(pattern, name).is_ok())
                .map(|(_, list)| list);
            let mut lists: Vec<&Vec<Assertion>> = by_name.chain(by_pattern).collect();
            if lists.is_empty() && !additional.is_empty() {
                lists.push(additional);
            }
            if !lists.is_empty() {
                seen.members.insert(name.clone());
            }
            for list in lists {
                self.assertions(list, value).map_err(|fault| fault.below(name))?;
            }
        }
        Ok(seen)
    }

    fn unevaluated(&self, assertion: &Assertion, value: &Value, before: &Seen) -> Checked<Seen> {
        let mut seen = Seen::default();
        match (assertion, value) {
            (Assertion::UnevaluatedItems(list), Value::Array(items)) => {
                seen.items.extend(0..items.len());
                each(items, |at, item| {
                    if before.items.contains(&at) {
                        Ok(())
                    } else {
                        self.assertions(list, item).map(drop)
                    }
                })?;
            }
            (Assertion::UnevaluatedMembers(list), Value::Object(_)) => {
                let members = self.members(value)?;
                seen.members.extend(members.names().cloned());
                for (name, value) in
                    members.entries().filter(|(name, _)| !before.members.contains(*name))
                {
                    self.assertions(list, value).map_err(|fault| fault.below(name))?;
                }
            }
            _ => {}
        }
        Ok(seen)
    }
}

fn require(names: &[String], members: &Members<'_>) -> Checked {
    let missing: Vec<&String> = names.iter().filter(|name| !members.has(name)).collect();
    if missing.is_empty() {
        return Ok(());
    }
    Err(Fault::missing(&missing))
}

fn number_assertion(assertion: &Assertion, value: &Value) -> Checked {
    match assertion {
        Assertion::Minimum(bound) => minimum(bound, value, exact_order(value, bound)),
        Assertion::Maximum(bound) => maximum(bound, value, exact_order(value, bound)),
        Assertion::MultipleOf(factor) => multiple(factor, value),
        _ => Ok(()),
    }
}

fn check_types(types: &[JsonType], value: &Value) -> Checked {
    let is_whole = value.as_f64().is_some_and(|number| number.fract() == 0.0);
    let is_type = |ty: &JsonType| *ty == type_of(value) || (*ty == JsonType::Integer && is_whole);
    if types.iter().any(is_type) { Ok(()) } else { Err(Fault::wrong_type(types, value)) }
}
