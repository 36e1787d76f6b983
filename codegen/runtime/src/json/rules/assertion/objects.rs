//! Keywords for objects.

use super::{Assertion, Rules, Seen, Tracking, all, violates};
use crate::json::{Kind, Value, ViolationKind, error_text};

/// The properties of an object: each name as a string value, and its value.
pub(super) fn members(value: Value<'_>) -> impl Iterator<Item = (Value<'_>, Value<'_>)> {
    let object = (value.kind() == Kind::Object).then(|| value.tape.keys(value.node));
    object.into_iter().flatten().map(move |key| (value.at(key), value.at(key + 1)))
}

/// Evaluates a schema for the properties that no other keyword covers. `message` is the violation
/// if nothing is allowed.
pub(super) fn additional(value: Value<'_>, rules: Rules, message: &str) -> bool {
    match rules {
        [Assertion::Never] => value.shape::<()>(&message).is_some(),
        _ => all(value, rules, None),
    }
}

pub(super) fn holds(value: Value<'_>, rule: &Assertion, mut seen: Tracking<'_>) -> bool {
    if value.kind() != Kind::Object {
        return true;
    }
    match rule {
        Assertion::MinProperties(min) => counts(value, *min, usize::MAX),
        Assertion::MaxProperties(max) => counts(value, 0, *max),
        Assertion::Required(names) => requires(value, names),
        Assertion::Properties(schemas) => properties(value, schemas, seen),
        Assertion::PatternProperties(schemas) => each(value, seen, |name| {
            let name = name.tape.str(name.node);
            schemas
                .iter()
                .filter(move |(pattern, _)| pattern.is_match(&name))
                .map(|(_, rules)| *rules)
        }),
        Assertion::AdditionalProperties { named, patterns, rules } => {
            let covered = |name: Value<'_>| {
                let name = name.tape.str(name.node);
                named.contains(&&*name) || patterns.iter().any(|pattern| pattern.is_match(&name))
            };
            let others = members(value).filter(|(name, _)| !covered(*name));
            others.fold(true, |holds, (_, member)| {
                Seen::add(seen.as_deref_mut(), member);
                additional(member, rules, error_text::UNDECLARED) && holds
            })
        }
        Assertion::PropertyNames(rules) => {
            members(value).fold(true, |holds, (name, _)| all(name, rules, None) && holds)
        }
        Assertion::DependentRequired(names) => {
            let present = names.iter().filter(|(name, _)| value.get(name).is_some());
            present.fold(true, |holds, (_, names)| requires(value, names) && holds)
        }
        Assertion::DependentSchemas(schemas) => {
            let present = schemas.iter().filter(|(name, _)| value.get(name).is_some());
            let ask =
                |rules| value.tape.notes.conditionally(|| all(value, rules, seen.as_deref_mut()));
            // All schemas are evaluated, so that each records its violations.
            present.map(|(_, rules)| *rules).map(ask).filter(|holds| !holds).count() == 0
        }
        _ => true,
    }
}

/// Evaluates the schemas of named properties. Duplicate names are rejected elsewhere.
fn properties(value: Value<'_>, schemas: &[(&str, Rules)], mut seen: Tracking<'_>) -> bool {
    let mut holds = true;
    for (name, rules) in schemas {
        let Some(member) = value.get(name) else { continue };
        Seen::add(seen.as_deref_mut(), member);
        holds &= all(member, rules, None);
        if !holds && value.tape.notes.is_quiet() {
            return false;
        }
    }
    holds
}

/// Evaluates for each property the schemas that `rules` selects by its name.
fn each<'t, I: Iterator<Item = Rules>>(
    value: Value<'t>,
    mut seen: Tracking<'_>,
    schemas: impl Fn(Value<'t>) -> I,
) -> bool {
    let mut holds = true;
    for (name, member) in members(value) {
        for rules in schemas(name) {
            Seen::add(seen.as_deref_mut(), member);
            holds &= all(member, rules, None);
            if !holds && value.tape.notes.is_quiet() {
                return false;
            }
        }
    }
    holds
}

fn counts(value: Value<'_>, min: usize, max: usize) -> bool {
    let holds = (min..=max).contains(&members(value).count());
    holds || violates(value, &error_text::properties(min, max))
}

fn requires(value: Value<'_>, names: &[&str]) -> bool {
    let mut holds = true;
    for name in names.iter().filter(|name| value.get(name).is_none()) {
        value.note(ViolationKind::Constraint, Some(name), &error_text::REQUIRED);
        holds = false;
    }
    holds
}
