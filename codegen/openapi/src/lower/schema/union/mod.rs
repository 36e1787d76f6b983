//! Lowers `oneOf` and `anyOf`.

// How the files fit together:
//
// This file chooses a union's form: its only variant's type, a scalar, or a tagged or untagged
// enum. A union that only adds constraints such as `required` to an object becomes an assertion.
//
// - `variants.rs` lowers and names the variants, and removes duplicates.
// - `joined.rs` merges `const` values into one enum, and strings or numbers into one scalar.
// - `tags.rs` reads `discriminator` and `mapping`, or finds a constant property to use as the tag.
//   `selector.rs` handles a discriminator that's only inherited, or whose values aren't strings.
// - `order.rs` decides which untagged variant is tried first, and `overlap.rs` warns if a value
//   matches two variants of a `oneOf`.
// - `subtypes.rs` turns a base schema with a discriminator into an enum, and `children.rs` finds
//   the schemas that extend it with `allOf`.
// - `unmapped.rs` warns about a missing `mapping` if no required property tells the variants apart.
//   `inline_parent.rs` decides whether an inline schema with a `mapping` is a parent.
//   `families.rs` records each discriminator's values, and warns about an unused `mapping`.
// - `events.rs` builds the unions that `body/events.rs` needs for server-sent events.

mod children;
mod events;
mod families;
mod inline_parent;
mod joined;
mod order;
mod overlap;
mod selector;
mod subtypes;
mod tags;
mod unmapped;
mod variants;

pub(super) use children::Subtypes;
pub(super) use unmapped::Unmapped;

use super::reading::facts::{Facts, Union};
use super::reading::type_set::TypeSet;
use super::shapes::shape::{Form, LoweredSchema};
use super::{Hint, SchemaReader, Schemas};
use counterpart_document::load::Node;
use counterpart_model::{Shape, TaggedUnion, Type, UnionRule, UntaggedUnion};
use std::collections::HashSet;
use variants::VariantFacts;

impl<'a> Schemas<'a> {
    pub(super) fn union(&mut self, facts: &Facts<'a>, hint: &Hint) -> LoweredSchema {
        let mut rest = facts.clone();
        rest.nullable = false;
        rest.asserted.clear();
        let unions = std::mem::take(&mut rest.unions);
        // Each variant repeats the keywords next to the union.
        let beside = rest.object.required.len() + rest.object.parts.len() + rest.sources.len();
        // Each variant of one union repeats all variants of the others.
        let combined = unions
            .iter()
            .fold(1_usize, |all, union| all.saturating_mul(union.variants.len().max(1)));
        let too_many = (unions.len() > 1 && combined > 1_024)
            || unions.iter().any(|union| union.variants.len().saturating_mul(beside) > 1_000_000);
        if too_many {
            let lowered = self.constrained(&rest, &unions, hint);
            if let (Form::Inline(Type::Json), Some(place)) = (&lowered.shape, facts.place()) {
                self.reader.report_untyped(
                    place,
                    "this schema's unions have too many combinations to generate an enum",
                );
            }
            return lowered;
        }
        let structural =
            unions.iter().position(|union| !(is_constraint(union) && rest.is_object()));
        let Some(at) = structural else {
            return self.constrained(&rest, &unions, hint);
        };
        let Some(union) = unions.get(at).copied() else { return LoweredSchema::never() };
        rest.unions = unions
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != at)
            .map(|(_, union)| *union)
            .collect();
        rest.decided.push(union.variants);
        // Exactly one schema of `oneOf` applies, so `unevaluated…` keywords can be resolved in each
        // variant. Several schemas of `anyOf` may apply.
        let pending = match union.rule {
            UnionRule::OneOf => Vec::new(),
            UnionRule::AnyOf => std::mem::take(&mut rest.unevaluated),
        };
        let closing = rest.unevaluated.clone();
        let variants = self.reader.variants(&rest, &union);
        let mut lowered = self.union_of(&rest, &union, variants, hint);
        if matches!(lowered.shape, Form::Definition(Shape::Untagged(_))) {
            // A resolved `unevaluated…` keyword can reject the values of other variants, so that
            // several matches look like one.
            for unevaluated in closing {
                lowered.assertions.extend(self.assert_whole(unevaluated.owner));
            }
        }
        for unevaluated in pending {
            lowered.assertions.extend(self.assert_whole(unevaluated.owner));
        }
        lowered
    }

    /// Lowers a union whose schemas only add restrictions. They become assertions.
    fn constrained(
        &mut self,
        rest: &Facts<'a>,
        unions: &[Union<'a>],
        hint: &Hint,
    ) -> LoweredSchema {
        let mut rest = rest.clone();
        let pending = std::mem::take(&mut rest.unevaluated);
        let types = rest.effective();
        let mut lowered = self.by_type(&rest, types, false, hint);
        for union in unions {
            let assertion = self.assert_union(union);
            lowered.assertions.push(assertion);
        }
        for unevaluated in pending {
            lowered.assertions.extend(self.assert_whole(unevaluated.owner));
        }
        lowered
    }

    fn union_of(
        &mut self,
        rest: &Facts<'a>,
        union: &Union<'a>,
        mut variants: Vec<VariantFacts<'a>>,
        hint: &Hint,
    ) -> LoweredSchema {
        variants.retain(|variant| variant.facts.effective() != TypeSet::NULL);
        let first = match variants.as_slice() {
            [] => return LoweredSchema::ty(Type::Null),
            [only] => {
                self.reader.report_single_variant(union, only);
                return self.single(only, hint);
            }
            [first, ..] => first.clone(),
        };
        if let Some(joined) = self.reader.joined_values(union, &variants) {
            return joined;
        }
        if let Some(tagged) = self.tagged(union, &variants, hint) {
            return LoweredSchema::shape(Shape::Tagged(tagged));
        }
        if let Some(joined) = self.joined_scalars(rest, union, &variants, &first) {
            return joined;
        }
        let rule = if union.rule == UnionRule::OneOf && !order::are_disjoint(&variants) {
            UnionRule::OneOf
        } else {
            UnionRule::AnyOf
        };
        if rule == UnionRule::AnyOf {
            order::least_lossy_first(&mut self.reader, &mut variants);
        }
        if let Some(selection) = self.reader.selection(union, &variants) {
            self.reader.add_union(union, selection.discriminator, &variants, &selection.values);
            selector::narrow_bases(&mut variants);
            let mut lowered = self.lower_variants(&variants, hint);
            lowered
                .iter_mut()
                .zip(selection.values)
                .for_each(|(variant, values)| variant.tags = values);
            let union =
                UntaggedUnion { rule, variants: lowered, selector: Some(selection.selector) };
            return LoweredSchema::shape(Shape::Untagged(union));
        }
        let lowered = self.lower_variants(&variants, hint);
        let distinct = self.without_equal_variants(union, lowered);
        if rule == UnionRule::OneOf && distinct.len() == variants.len() {
            self.reader.report_overlap(union, &variants);
        }
        match distinct.as_slice() {
            [only] => LoweredSchema::ty(only.ty.clone()),
            _ => LoweredSchema::shape(Shape::Untagged(UntaggedUnion {
                rule,
                variants: distinct,
                selector: None,
            })),
        }
    }

    fn single(&mut self, variant: &VariantFacts<'a>, hint: &Hint) -> LoweredSchema {
        match self.variant_type(variant, hint) {
            Type::Nullable(inner) => LoweredSchema { nullable: false, ..LoweredSchema::ty(*inner) },
            other => LoweredSchema::ty(other),
        }
    }

    fn tagged(
        &mut self,
        union: &Union<'a>,
        variants: &[VariantFacts<'a>],
        hint: &Hint,
    ) -> Option<TaggedUnion> {
        if self.reader.selects_by_other_than_strings(union, variants) {
            return None;
        }
        if variants.iter().any(|variant| {
            variant.facts.effective().without(TypeSet::NULL) != TypeSet::OBJECT
                && !self.reader.is_union_of_objects(&variant.facts)
        }) {
            if let Some(discriminator) = union.discriminator {
                self.reader
                    .report_no_tag(discriminator, "one of the union's schemas is not an object");
            }
            return None;
        }
        let tags = match union.discriminator {
            Some(discriminator) => self.reader.tags_by_discriminator(discriminator, variants),
            None => self.reader.tags_by_values(variants),
        }?;
        if self.reader.have_one_target(variants) {
            if let Some(discriminator) = union.discriminator {
                self.reader
                    .report_no_tag(discriminator, "two of the union's schemas are identical");
            }
            return None;
        }
        if let Some(discriminator) = union.discriminator {
            let values: Vec<_> = tags.variants.iter().map(|(values, _)| values.clone()).collect();
            self.reader.add_union(union, discriminator, variants, &values);
        }
        let mut lowered = self.lower_variants(variants, hint);
        for (variant, (values, carries)) in lowered.iter_mut().zip(tags.variants) {
            variant.tags = values;
            variant.carries_tag = carries;
        }
        Some(TaggedUnion { tag: tags.name, variants: lowered })
    }
}

/// Returns `true` if the schemas of a union only restrict values, without defining properties or
/// types.
pub(super) fn is_constraint(union: &Union<'_>) -> bool {
    union.discriminator.is_none()
        && union.variants.items().all(|variant| is_constraint_variant(variant, 8))
}

impl<'a> SchemaReader<'a> {
    /// Returns `true` if two variants refer to the same schema, and would have the same type.
    fn have_one_target(&mut self, variants: &[VariantFacts<'a>]) -> bool {
        let mut targets = HashSet::new();
        for pointed in
            variants.iter().filter(|variant| variant.alone).filter_map(|variant| variant.pointed)
        {
            let mut target = pointed.target;
            for _ in 0..16 {
                match self.pointed(target) {
                    Some(next) if !self.is_subtype(target, next.target) => target = next.target,
                    _ => break,
                }
            }
            if !targets.insert(target.identity()) {
                return true;
            }
        }
        false
    }
}

impl Facts<'_> {
    fn is_object(&self) -> bool {
        self.effective().without(TypeSet::NULL) == TypeSet::OBJECT
    }
}

fn is_constraint_variant(variant: Node<'_>, depth: usize) -> bool {
    let Some(depth) = depth.checked_sub(1) else { return false };
    variant.is_object()
        && variant.members().all(|member| match member.name {
            "required" | "minProperties" | "maxProperties" | "dependentRequired" | "title"
            | "description" | "$comment" | "not" => true,
            "type" => member.value.as_str() == Some("object"),
            "allOf" | "anyOf" | "oneOf" => {
                member.value.items().all(|variant| is_constraint_variant(variant, depth))
            }
            name => name.starts_with("x-") && name != "x-counterpart",
        })
}
