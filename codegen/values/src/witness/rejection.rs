//! Decides whether the new version rejects a value because of one particular change.
//!
//! The validator reports the first violation of a value, which may come from another change to the
//! same request. So the part that the change concerns is validated by itself too, and its violation
//! has to be about the changed keyword.

use counterpart_model::{Format, Type};
use serde_json::Value;

use super::alternative::{Alternative, Key, alternatives};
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

    pub(super) fn fits(&self, violation: &Violation, candidate: &Value) -> bool {
        let message = violation.message.as_str();
        let has = |words: &[&str]| words.iter().all(|word| message.contains(word));
        let is_above = has(&["must be at most"]) || has(&["must be less than"]);
        let is_below = has(&["must be at least"]) || has(&["must be greater than"]);
        let is_malformed = Format::ALL.iter().any(|format| has(&[format.message()]));
        match self.keyword {
            // Any change of a variant can make it overlap with another one.
            _ if is_ambiguous(violation) => true,
            // Limits that exclude each other leave no value at all.
            _ if message == "is not allowed" => true,
            "maxLength" => has(&["at most", "character"]),
            "minLength" => has(&["at least", "character"]),
            "maxItems" => has(&["at most", "item"]),
            "minItems" => has(&["at least", "item"]),
            "maxProperties" => has(&["at most", "propert"]),
            "minProperties" => has(&["at least", "propert"]),
            "maximum" | "exclusiveMaximum" => is_above,
            "minimum" | "exclusiveMinimum" => is_below,
            "multipleOf" => has(&["a multiple of"]),
            "pattern" => has(&["the pattern"]),
            "uniqueItems" => has(&["must not contain"]),
            // The format of an integer is its range.
            "format" => is_malformed || is_above || is_below,
            "required" => {
                has(&["lacks"]) && self.missing.is_none_or(|name| has(&[&format!("`{name}`")]))
            }
            "nullable" => candidate.is_null(),
            "type" | "enum" | "const" => {
                message.starts_with("must be") && !(is_above || is_below || is_malformed)
            }
            _ => true,
        }
    }
}

/// The violations of a value that concern its part at the end of these keys. Empty if the value may
/// be valid.
pub(super) fn reasons(
    validator: &Validator<'_>,
    ty: &Type,
    value: &Value,
    keys: &[Key],
) -> Vec<Violation> {
    let Some(first) = validator.check(ty, value).err().filter(|first| !first.is_limit()) else {
        return Vec::new();
    };
    let types = validator.types();
    let mut found = Vec::new();
    let all = alternatives(types, ty);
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
                    .check(&alternative.ty, &seen)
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
                found.push(Violation::new(format!("has the unknown property `{step}`")));
            }
            None => {}
        }
    }
    let place = pointer(keys);
    let is_at_place = first
        .pointer
        .strip_prefix(&place)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    if is_at_place || (has_variant && is_ambiguous(&first)) {
        found.insert(0, first);
    }
    found
}

fn is_ambiguous(violation: &Violation) -> bool {
    violation.message.contains("one alternative of `oneOf`")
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
