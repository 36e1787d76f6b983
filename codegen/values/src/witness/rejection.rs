//! Decides whether the new version rejects a value because of one particular change.
//!
//! The validator reports the first violation of a value, which may come from another change to the
//! same request. So the part that the change concerns is validated by itself too, and its violation
//! has to be about the changed keyword.

use counterpart_model::Type;
use serde_json::Value;

use super::alternative::{Alternative, Key, alternatives};
use crate::fault::{Fault, Rule, Unit};
use crate::{Validator, Violation};

/// The change that an example has to show.
pub(super) struct Aim<'a> {
    pub(super) keyword: &'a str,
    /// The property that became required.
    pub(super) missing: Option<&'a str>,
    /// The value or the tag that is no longer allowed.
    pub(super) value: Option<Value>,
}

impl Aim<'_> {
    pub(super) fn allows(&self, candidate: &Value, targets: &[Alternative]) -> bool {
        let has_tag = |tag| {
            candidate.as_object().is_some_and(|members| members.values().any(|found| found == tag))
        };
        // Without a discriminator, the name of a variant is in none of its values.
        let is_only_a_name =
            self.keyword != "enum" && !targets.iter().any(Alternative::has_discriminator);
        is_only_a_name
            || self.value.as_ref().is_none_or(|value| candidate == value || has_tag(value))
    }

    pub(super) fn fits(&self, rule: &Rule, candidate: &Value) -> bool {
        match self.keyword {
            // Any change of a variant can make it overlap with another one, and limits that exclude
            // each other leave no value at all.
            _ if matches!(rule, Rule::Ambiguous(_) | Rule::Never) => true,
            "maxLength" => matches!(rule, Rule::TooMany(Unit::Character, _)),
            "minLength" => matches!(rule, Rule::TooFew(Unit::Character, _)),
            "maxItems" => matches!(rule, Rule::TooMany(Unit::Item, _)),
            "minItems" => matches!(rule, Rule::TooFew(Unit::Item, _)),
            "maxProperties" => matches!(rule, Rule::TooMany(Unit::Property, _)),
            "minProperties" => matches!(rule, Rule::TooFew(Unit::Property, _)),
            "maximum" | "exclusiveMaximum" => matches!(rule, Rule::Maximum(_)),
            "minimum" | "exclusiveMinimum" => matches!(rule, Rule::Minimum(_)),
            "multipleOf" => matches!(rule, Rule::MultipleOf(_)),
            "pattern" => matches!(rule, Rule::Pattern(_)),
            "uniqueItems" => matches!(rule, Rule::Unique | Rule::UniqueBy(_)),
            // The format of an integer is its range.
            "format" => matches!(rule, Rule::Format(_) | Rule::Minimum(_) | Rule::Maximum(_)),
            "required" => match rule {
                Rule::Required(names) => {
                    self.missing.is_none_or(|missing| names.iter().any(|name| name == missing))
                }
                _ => false,
            },
            "nullable" => candidate.is_null(),
            "type" | "enum" | "const" => matches!(
                rule,
                Rule::Type { .. }
                    | Rule::Boolean { .. }
                    | Rule::Integer { .. }
                    | Rule::Enum(_)
                    | Rule::Tag(_)
            ),
            _ => true,
        }
    }
}

/// The violations of a value that concern its part at the end of these keys. Empty if the value may
/// be valid, or the budget is exhausted.
pub(super) fn reasons(
    validator: &Validator<'_>,
    ty: &Type,
    value: &Value,
    keys: &[Key],
) -> Vec<Fault> {
    if validator.budget.is_exhausted() {
        return Vec::new();
    }
    let Some(first) =
        validator.find_fault(ty, value).err().filter(|first| *first.rule != Rule::TooDeep)
    else {
        return Vec::new();
    };
    let types = validator.types();
    let mut found = Vec::new();
    let all = alternatives(validator, ty);
    let selected =
        || all.iter().filter_map(|alternative| Some((alternative, alternative.untagged(value)?)));
    // If a variant accepts the value, the violations of the other variants are ignored.
    let has_variant =
        selected().any(|(alternative, seen)| validator.check(&alternative.ty, &seen).is_ok());
    for (alternative, seen) in selected().filter(|_| !has_variant) {
        let Some((key, rest)) = keys.split_first() else {
            // The null of a nullable type rejects every other value, so its violation is ignored.
            found.extend(
                validator
                    .find_fault(&alternative.ty, &seen)
                    .err()
                    .filter(|_| alternative.ty != Type::Null),
            );
            continue;
        };
        let (step, inner) = match key {
            Key::Name(name) => (name.clone(), value.get(name)),
            Key::Index(index) => (index.to_string(), value.get(index)),
        };
        match alternative.child(types, key).zip(inner) {
            Some((child, inner)) => {
                found.extend(
                    reasons(validator, &child, inner, rest).into_iter().map(|one| one.below(&step)),
                );
            }
            None if rest.is_empty() && alternative.object(types).is_some() => {
                found.push(Fault::new(Rule::Unknown(vec![step])));
            }
            None => {}
        }
    }
    let place = pointer(keys);
    let is_at_place = first
        .pointer
        .strip_prefix(&place)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    if is_at_place || (has_variant && matches!(*first.rule, Rule::Ambiguous(_))) {
        found.insert(0, first);
    }
    found
}

fn pointer(keys: &[Key]) -> String {
    let below = |inner: Violation, key: &Key| match key {
        Key::Name(name) => inner.below(name),
        Key::Index(index) => inner.below(&index.to_string()),
    };
    keys.iter().rev().fold(Violation::new(""), below).pointer
}

/// The values that a server can read from the text of a value in a parameter or form.
pub(super) fn readings(value: &Value) -> Vec<Value> {
    let mut found = vec![with_scalars(value, &as_string), with_scalars(value, &as_bare)];
    for reading in found.clone() {
        match reading {
            Value::Array(items) => {
                let texts: Vec<String> = items
                    .iter()
                    .filter_map(|item| as_string(item).as_str().map(str::to_owned))
                    .collect();
                found.push(texts.join(",").into());
                found.extend(items.into_iter().take(1));
            }
            Value::Object(_) => {}
            scalar => found.push(Value::Array(vec![scalar])),
        }
    }
    found
}

fn with_scalars(value: &Value, convert: &dyn Fn(&Value) -> Value) -> Value {
    match value {
        Value::Array(items) => items.iter().map(|item| with_scalars(item, convert)).collect(),
        Value::Object(members) => {
            members.iter().map(|(name, one)| (name.clone(), with_scalars(one, convert))).collect()
        }
        scalar => convert(scalar),
    }
}

fn as_string(scalar: &Value) -> Value {
    if scalar.is_string() { scalar.clone() } else { scalar.to_string().into() }
}

fn as_bare(scalar: &Value) -> Value {
    let bare = scalar.as_str().and_then(|text| serde_json::from_str::<Value>(text).ok());
    bare.filter(|bare| bare.is_number() || bare.is_boolean()).unwrap_or_else(|| scalar.clone())
}
