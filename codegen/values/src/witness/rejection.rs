//! Decides whether the new version rejects a value because of one particular change.
//!
//! The validator reports the first violation of a value, which may come from another change to the
//! same request. So the part that the change concerns is validated by itself too, and its violation
//! has to be about the changed keyword.

use counterpart_model::{Assertion, Type};
use serde_json::Value;

use super::alternative::{Alternative, Key, alternatives};
use super::values::Values;
use crate::fault::{Fault, Rule, Unit};
use crate::{Validator, Violation};

/// The change that an example has to show.
pub(super) struct Aim<'a> {
    pub(super) keyword: &'a str,
    /// The property that became required.
    pub(super) missing: Option<&'a str>,
    /// The removed `enum` value, or the removed variant's tag, schema name or type.
    pub(super) value: Option<Value>,
}

impl Aim<'_> {
    /// Returns whether a candidate is one of the values that the change is about.
    pub(super) fn allows(
        &self,
        candidate: &Value,
        targets: &[Alternative],
        old: &Values<'_>,
    ) -> bool {
        let Some(value) = &self.value else {
            // Rejecting `null` is reported as a separate change.
            return !candidate.is_null() || !matches!(self.keyword, "type" | "enum" | "const");
        };
        if self.keyword == "enum" || targets.iter().any(Alternative::has_discriminator) {
            let mut members = candidate.as_object().into_iter().flatten();
            return candidate == value || members.any(|(_, tag)| tag == value);
        }
        belongs_to_variant(candidate, value.as_str().unwrap_or_default(), targets, old)
    }

    /// Returns whether the changed keyword causes this fault in the candidate at the end of `keys`.
    /// Conditions such as `not` can cause any fault, so [`Self::condition_fault`] handles those.
    pub(super) fn fits(&self, fault: &Fault, candidate: &Value, keys: &[Key]) -> bool {
        let rule = &*fault.rule;
        match self.keyword {
            // These changes add, remove or replace a whole schema, so they explain all its faults.
            "properties" | "prefixItems" if !keys.is_empty() => true,
            "oneOf" if self.value.is_some() => true,
            "default" => false,
            // A fault in a nested value comes from a change to that value's schema.
            _ if self.keyword != "type" && fault.depth() > keys.len() => false,
            // Any change of a variant can make it overlap with another one, and limits that exclude
            // each other leave no value at all.
            _ if matches!(rule, Rule::Ambiguous(_) | Rule::Never) => true,
            "additionalProperties" => matches!(rule, Rule::Unknown(_)),
            "propertyNames" => fault.property_name.is_some(),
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
            "format" => match rule {
                // A numeric format implies a range at least as large as `int32`.
                Rule::Minimum(excess) | Rule::Maximum(excess) => excess
                    .limit
                    .parse::<f64>()
                    .is_ok_and(|limit| limit.abs() >= f64::from(i32::MAX)),
                _ => matches!(rule, Rule::Format(_)),
            },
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
            _ => false,
        }
    }

    /// Checks the candidate against only the changed condition in the new schemas.
    pub(super) fn condition_fault(
        &self,
        new: &Validator<'_>,
        successors: &[Alternative],
        candidate: &Value,
    ) -> Option<Fault> {
        (successors.iter().flat_map(|successor| successor.assertions(new.types())))
            .filter(|assertion| condition_keyword(assertion) == Some(self.keyword))
            .find_map(|assertion| new.check_assertion(assertion, candidate).err())
    }
}

fn condition_keyword(assertion: &Assertion) -> Option<&'static str> {
    Some(match assertion {
        Assertion::Not(_) => "not",
        Assertion::If { .. } => "if",
        Assertion::Named(_) => "allOf",
        Assertion::AnyOf(_) => "anyOf",
        Assertion::OneOf(_) => "oneOf",
        Assertion::Items { .. } => "items",
        Assertion::Contains { .. } => "contains",
        Assertion::Members { .. } => "properties",
        Assertion::Dependent(..) => "dependentSchemas",
        Assertion::DependentRequired(..) => "dependentRequired",
        Assertion::UnevaluatedItems(_) => "unevaluatedItems",
        Assertion::UnevaluatedMembers(_) => "unevaluatedProperties",
        _ => return None,
    })
}

/// Returns whether a candidate can belong to the untagged variant with this type or schema name.
fn belongs_to_variant(
    candidate: &Value,
    name: &str,
    targets: &[Alternative],
    old: &Values<'_>,
) -> bool {
    let named = targets.iter().filter(|target| {
        target.definitions.iter().any(|id| old.types().get(*id).name.wire == name)
    });
    let mut named = named.peekable();
    match name {
        "boolean" => candidate.is_boolean(),
        "integer" | "number" => candidate.is_number(),
        "string" => candidate.is_string(),
        "array" => candidate.is_array(),
        "object" => candidate.is_object(),
        _ => named.peek().is_none() || named.any(|target| old.is_valid(&target.ty, candidate)),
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
