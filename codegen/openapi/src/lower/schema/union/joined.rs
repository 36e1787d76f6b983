//! Unions whose schemas have the same Rust type.

use super::super::reading::facts::{Facts, Union, Value};
use super::super::reading::literal::key;
use super::super::reading::type_set::TypeSet;
use super::super::shapes::enumeration::enum_of;
use super::super::shapes::format;
use super::super::shapes::shape::{Form, LoweredSchema};
use super::super::{SchemaReader, Schemas};
use super::variants::VariantFacts;
use counterpart_model::{
    Assertion, Format, Integer, IntegerRepr, Literal, Number, Shape, Text, Type, UnionRule,
};
use std::collections::{HashMap, HashSet};

impl<'a> Schemas<'a> {
    /// Lowers a union of strings or numbers to one scalar type. The differences become an
    /// assertion.
    pub(super) fn joined_scalars(
        &mut self,
        rest: &Facts<'a>,
        union: &Union<'a>,
        variants: &[VariantFacts<'a>],
        first: &VariantFacts<'a>,
    ) -> Option<LoweredSchema> {
        let kind = first.facts.effective().without(TypeSet::NULL);
        let same = |variant: &VariantFacts<'a>| {
            variant.facts.effective().without(TypeSet::NULL) == kind
                && variant.facts.values.is_none()
                && variant.facts.unions.is_empty()
                && !is_typed(&variant.facts)
                && self.reader.own_type(&variant.facts).is_none()
                && variant.pointed.is_none()
        };
        if !variants.iter().all(same) {
            return None;
        }
        let mut base = rest.clone();
        base.types = base.types.both(kind);
        base.typed = true;
        let secret = variants.iter().any(|variant| variant.facts.notes.secret);
        let lowered = match kind {
            TypeSet::STRING => {
                base.notes.secret |= secret;
                self.reader.text(&base)
            }
            TypeSet::INTEGER if rest.number.is_restricted() || !rest.formats.is_empty() => {
                self.reader.integer(&base)
            }
            TypeSet::INTEGER => LoweredSchema::ty(Type::Integer(widest())),
            TypeSet::NUMBER => self.reader.double(&base),
            _ => return None,
        };
        if lowered.shape == Form::Inline(Type::Text(Text::default()))
            && variants.iter().any(|variant| takes_any_string(&variant.facts))
            && union.rule == UnionRule::AnyOf
        {
            // One schema accepts any string, so the others have no effect.
            return Some(lowered);
        }
        if union.rule == UnionRule::OneOf {
            self.reader.report_overlap(union, variants);
        }
        let assertion = self.assert_union(union);
        let mut lowered = lowered;
        lowered.assertions.push(assertion);
        Some(lowered)
    }
}

/// Returns `true` if a string has a Rust type other than `String`.
fn is_typed(facts: &Facts<'_>) -> bool {
    facts.text.base64 || checked(facts).any(counterpart_model::has_own_type)
}

fn takes_any_string(facts: &Facts<'_>) -> bool {
    !facts.text.is_restricted() && facts.asserted.is_empty() && checked(facts).next().is_none()
}

fn checked(facts: &Facts<'_>) -> impl Iterator<Item = Format> {
    facts.formats.iter().filter_map(|node| match format::of_strings(node.as_str()?) {
        Some(format::Known::Checked(format)) => Some(format),
        _ => None,
    })
}

fn widest() -> Integer {
    let (minimum, maximum) = IntegerRepr::I64.range();
    Integer {
        repr: IntegerRepr::I64,
        minimum,
        maximum,
        multiple_of: None,
        quoted: false,
        own: None,
    }
}

impl<'a> SchemaReader<'a> {
    /// The number for a union of numbers, with the limits next to the union. It is an `f64` with
    /// every format.
    fn double(&mut self, facts: &Facts<'a>) -> LoweredSchema {
        let lowered = self.number(facts);
        let number = match lowered.shape {
            Form::Inline(Type::Number(number)) => {
                Number { is_float: false, single: false, ..number }
            }
            // The limits contradict each other, and an assertion rejects every value.
            _ => Number { own: self.own_type(facts), ..Number::default() },
        };
        LoweredSchema { assertions: lowered.assertions, ..LoweredSchema::ty(Type::Number(number)) }
    }

    /// Lowers `oneOf: [{ const: a, description: … }, { const: b, … }]` to an enum with documented
    /// variants.
    pub(super) fn joined_values(
        &mut self,
        union: &Union<'a>,
        variants: &[VariantFacts<'a>],
    ) -> Option<LoweredSchema> {
        if variants.iter().any(|variant| variant.pointed.is_some() && variant.alone) {
            return None;
        }
        let lists: Vec<Vec<Value<'a>>> =
            variants.iter().map(listed_values).collect::<Option<_>>()?;
        let mut fitting = Vec::new();
        for (variant, values) in variants.iter().zip(&lists) {
            let limits = Facts { values: None, ..Facts::clone(&variant.facts) };
            for value in values {
                if self.source_accepts(&limits, &value.literal) {
                    fitting.push(value.clone());
                } else {
                    self.report_impossible_value(value, "another keyword");
                }
            }
        }
        let valid = matching(union.rule, fitting);
        if !self.is_for_progenitor {
            return Some(enum_or_never(&valid));
        }
        Some(self.listed_enum(&matching(union.rule, lists.concat()), &valid))
    }

    /// Returns the enum for a progenitor-style client, which has the listed values, whether or not
    /// other keywords exclude them.
    fn listed_enum(&mut self, listed: &[Value<'a>], valid: &[Value<'a>]) -> LoweredSchema {
        for lost in missing_from(listed, valid) {
            self.report_lost_value(lost.node, &lost.literal);
        }
        let excluded: Vec<Literal> =
            missing_from(valid, listed).iter().map(|value| value.literal.clone()).collect();
        let mut lowered = enum_or_never(listed);
        if !excluded.is_empty() {
            lowered.assertions.push(Assertion::Not(vec![Assertion::Enum(excluded)]));
        }
        lowered
    }
}

/// The values of a variant besides `null`, with its documentation. `None` unless it is a list of
/// scalars.
fn listed_values<'a>(variant: &VariantFacts<'a>) -> Option<Vec<Value<'a>>> {
    let all = variant.facts.values.as_ref()?;
    let of_only_value = |name: &str| variant.node.get_str(name).filter(|_| all.len() == 1);
    let mut values = Vec::new();
    for value in all.iter().filter(|value| variant.facts.types.meets(TypeSet::of(&value.literal))) {
        match value.literal {
            Literal::Array(_) | Literal::Object(_) => return None,
            Literal::Null => {}
            _ => values.push(Value {
                name: value.name.or(of_only_value("title")),
                description: of_only_value("description").or(value.description),
                ..value.clone()
            }),
        }
    }
    Some(values)
}

/// Keeps each value once if it occurs as often as the rule of the union demands.
fn matching(rule: UnionRule, mut values: Vec<Value<'_>>) -> Vec<Value<'_>> {
    let mut counts: HashMap<String, usize> = HashMap::new();
    values.iter().for_each(|value| *counts.entry(key(&value.literal)).or_default() += 1);
    values.retain(|value| {
        counts
            .remove(&key(&value.literal))
            .is_some_and(|count| count == 1 || rule == UnionRule::AnyOf)
    });
    values
}

/// The values that `known` does not have.
fn missing_from<'v, 'a>(known: &[Value<'a>], values: &'v [Value<'a>]) -> Vec<&'v Value<'a>> {
    let known: HashSet<String> = known.iter().map(|value| key(&value.literal)).collect();
    values.iter().filter(|value| !known.contains(&key(&value.literal))).collect()
}

fn enum_or_never(values: &[Value<'_>]) -> LoweredSchema {
    if values.is_empty() {
        LoweredSchema::never()
    } else {
        LoweredSchema::shape(Shape::Enum(enum_of(values)))
    }
}
