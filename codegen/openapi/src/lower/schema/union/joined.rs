//! Unions whose schemas have the same Rust type.

use super::super::Schemas;
use super::super::enumeration::enum_of;
use super::super::facts::{Facts, Union, Value};
use super::super::format;
use super::super::limits::range;
use super::super::literal::key;
use super::super::shape::LoweredSchema;
use super::super::type_set::TypeSet;
use super::variants::VariantFacts;
use counterpart_model::{Format, Integer, IntegerRepr, Literal, Number, Shape, Text, Type, UnionRule};
use std::collections::HashMap;

impl<'a> Schemas<'a> {
    /// Lowers a union of strings or numbers to one scalar type. The differences become an assertion.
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
            TypeSet::INTEGER if rest.number.is_restricted() || !rest.formats.is_empty() => self.reader.integer(&base),
            TypeSet::INTEGER => LoweredSchema::ty(Type::Integer(widest())),
            TypeSet::NUMBER => {
                LoweredSchema::ty(Type::Number(Number { own: self.reader.own_type(rest), ..Number::default() }))
            }
            _ => return None,
        };
        if lowered.shape == Ok(Type::Text(Text::default()))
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
    let (minimum, maximum) = range(IntegerRepr::I64);
    Integer { repr: IntegerRepr::I64, minimum, maximum, multiple_of: None, quoted: false, own: None }
}

/// Lowers `oneOf: [{ const: a, description: … }, { const: b, … }]` to an enum with documented variants.
pub(super) fn joined_values<'a>(union: &Union<'a>, variants: &[VariantFacts<'a>]) -> Option<LoweredSchema> {
    if variants.iter().any(|variant| variant.pointed.is_some() && variant.alone) {
        return None;
    }
    let mut counts: HashMap<String, usize> = HashMap::new();
    let mut values: Vec<Value<'a>> = Vec::new();
    for variant in variants {
        let title = variant.node.get("title").and_then(counterpart_document::load::Node::as_str);
        let description = variant.node.get("description").and_then(counterpart_document::load::Node::as_str);
        let own = variant.facts.values.as_ref()?;
        let alone = own.len() == 1;
        for value in own.iter().filter(|value| variant.facts.types.meets(TypeSet::of(&value.literal))) {
            if matches!(value.literal, Literal::Array(_) | Literal::Object(_)) {
                return None;
            }
            let count = counts.entry(key(&value.literal)).or_default();
            *count += 1;
            if *count == 1 && value.literal != Literal::Null {
                let named = Value {
                    name: value.name.or(title.filter(|_| alone)),
                    description: description.filter(|_| alone).or(value.description),
                    ..value.clone()
                };
                values.push(named);
            }
        }
    }
    if union.rule == UnionRule::OneOf {
        values.retain(|value| counts.get(&key(&value.literal)) == Some(&1));
    }
    Some(match values.as_slice() {
        [] => LoweredSchema::never(),
        _ => LoweredSchema::shape(Shape::Enum(enum_of(&values))),
    })
}
