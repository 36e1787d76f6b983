//! Keywords that combine schemas.

use super::{Assertion, Rules, Seen, Tracking, all, violates};
use crate::json::{Kind, Mode, Value, error_text};

pub(super) fn holds(value: Value<'_>, rule: &Assertion, mut seen: Tracking<'_>) -> bool {
    match rule {
        Assertion::Not(rules) => !holds_strictly(value, rules) || excluded(value, rules),
        Assertion::All(schemas) => {
            let mut holds = true;
            for rules in *schemas {
                // all schemas are evaluated, so that each records its violations
                holds &= all(value, rules, seen.as_deref_mut());
            }
            holds
        }
        Assertion::One(schemas) if value.tape.mode.get().is_for_requests() => {
            exactly_one(value, schemas, seen)
        }
        Assertion::Any(schemas) | Assertion::One(schemas) => any(value, schemas, seen),
        Assertion::If { condition, then, otherwise } => {
            let met = if let Some(met) = is_member(value, condition).filter(|_| seen.is_none()) {
                met
            } else {
                let met = strictly(value, || attempt(value, condition, seen.is_some()));
                met.map(|met| keep(seen.as_deref_mut(), met)).is_some()
            };
            let rules = if met { then } else { otherwise };
            value.tape.notes.conditionally(|| all(value, rules, seen))
        }
        _ => true,
    }
}

/// Evaluates a schema without any tolerance, and records no violations.
pub(super) fn holds_strictly(value: Value<'_>, rules: Rules) -> bool {
    strictly(value, || attempt(value, rules, false)).is_some()
}

/// Evaluates the most common condition, a constant property, without starting an attempt.
fn is_member(value: Value<'_>, condition: Rules) -> Option<bool> {
    match condition {
        [
            Assertion::Properties([(name, [Assertion::Const(text)])]),
            Assertion::Required([required]),
        ] if name == required => Some(
            value.kind() != Kind::Object
                || value.get(name).is_some_and(|member| member.is_text(text)),
        ),
        _ => None,
    }
}

/// Evaluates a schema without recording violations. If it matches, returns what it evaluated.
fn attempt(value: Value<'_>, rules: Rules, tracked: bool) -> Option<Seen> {
    if !tracked {
        return value
            .quietly(|value| all(value, rules, None).then_some(()))
            .map(|()| Seen::default());
    }
    value.quietly(|value| {
        let mut own = Seen::default();
        all(value, rules, Some(&mut own)).then_some(own)
    })
}

/// Evaluates something that must not accept more than the schema does, because the result is
/// negated or a condition.
fn strictly<T>(value: Value<'_>, evaluate: impl FnOnce() -> T) -> T {
    let outer = value.tape.mode.replace(Mode::Strict);
    let outcome = evaluate();
    value.tape.mode.set(outer);
    outcome
}

fn keep(seen: Tracking<'_>, looked_at: Seen) {
    if let Some(seen) = seen {
        seen.0.extend(looked_at.0);
    }
}

/// Evaluates `anyOf`. If evaluated properties matter, all alternatives are tried, because every
/// match contributes to them.
fn any(value: Value<'_>, schemas: &[Rules], mut seen: Tracking<'_>) -> bool {
    if let [only] = schemas {
        return all(value, only, seen);
    }
    let mut holds = false;
    for rules in schemas {
        if let Some(looked_at) = attempt(value, rules, seen.is_some()) {
            holds = true;
            keep(seen.as_deref_mut(), looked_at);
        }
        if holds && seen.is_none() {
            return true;
        }
    }
    holds || violates(value, &error_text::NO_ALTERNATIVE)
}

fn exactly_one(value: Value<'_>, schemas: &[Rules], seen: Tracking<'_>) -> bool {
    if let [only] = schemas {
        return all(value, only, seen);
    }
    let mut found = None;
    for (index, rules) in schemas.iter().enumerate() {
        if let Some(looked_at) = attempt(value, rules, seen.is_some()) {
            if let Some((first, _)) = found {
                return violates(value, &error_text::several_alternatives(first + 1, index + 1));
            }
            found = Some((index, looked_at));
        }
    }
    let Some((_, looked_at)) = found else {
        return violates(value, &error_text::NO_ALTERNATIVE);
    };
    keep(seen, looked_at);
    true
}

#[cold]
fn excluded(value: Value<'_>, rules: Rules) -> bool {
    match rules {
        [Assertion::Const(text)] => violates(value, &error_text::excluded(text)),
        [Assertion::Required([name])] => violates(value, &error_text::excluded_property(name)),
        _ => violates(value, &error_text::NOT_ALLOWED),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::{JsonType, ViolationKind, read};

    const ODD: Assertion = Assertion::If {
        condition: &[Assertion::Required(&["a"])],
        then: &[Assertion::Properties(&[("b", &[Assertion::Never])])],
        otherwise: &[Assertion::Properties(&[("b", &[Assertion::Types(&[JsonType::Null])])])],
    };

    fn check(rules: fn(Value<'_>) -> Option<()>, text: &str, kind: ViolationKind) {
        let Err(crate::json::DecodeError::Invalid(invalid)) = read(text.as_bytes(), rules) else {
            panic!("{text} is valid")
        };
        assert!(
            invalid.violations().iter().all(|violation| violation.kind == kind),
            "{text}: {invalid:?}"
        );
    }

    #[test]
    fn conditions_are_constraints() {
        let rules = |value: Value<'_>| value.assert(&[ODD]).then_some(());
        check(rules, r#"{"a":1,"b":2}"#, ViolationKind::Constraint);
        check(rules, r#"{"b":2}"#, ViolationKind::Constraint);
        let always = |value: Value<'_>| {
            value.assert(&[Assertion::Types(&[JsonType::Null]), ODD]).then_some(())
        };
        check(always, "{}", ViolationKind::Shape);
    }
}
