//! The variants of a union, combined with the keywords next to it.

use super::super::naming::content;
use super::super::reading::facts::{Cover, Facts, Union};
use super::super::reading::pointed::Pointed;
use super::super::reading::type_set::TypeSet;
use super::super::shapes::format;
use super::super::{Hint, SchemaReader, Schemas, docs};
use crate::lower::names::{Claim, Scope, pascal};
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::{Literal, Type, UnionRule, UnionVariant};
use std::collections::HashMap;
use std::rc::Rc;

/// In larger unions, variants with the same name get numbers: to compare all of them would take
/// long.
const MAX_COMPARED: usize = 100;

#[derive(Debug, Clone)]
pub(in crate::lower::schema) struct VariantFacts<'a> {
    pub(super) node: Node<'a>,
    /// The content of the schema, combined with the keywords next to the union.
    pub(super) facts: Rc<Facts<'a>>,
    /// The other schema, if this one is only a reference.
    pub(super) pointed: Option<Pointed<'a>>,
    /// Whether the keywords next to the union add nothing.
    pub(super) alone: bool,
}

impl<'a> Schemas<'a> {
    pub(super) fn variant_type(&mut self, variant: &VariantFacts<'a>, hint: &Hint) -> Type {
        if variant.alone {
            return self.lower_all(&vec![variant.node], hint);
        }
        self.place_within(&variant.facts, hint)
    }

    /// Lowers all variants. `null` is removed, since the union as a whole allows it.
    pub(super) fn lower_variants(
        &mut self,
        variants: &[VariantFacts<'a>],
        hint: &Hint,
    ) -> Vec<UnionVariant> {
        let mut lowered = Vec::with_capacity(variants.len());
        for (variant, rust) in variants.iter().zip(self.variant_names(variants)) {
            let ty = match self.variant_type(variant, &hint.then(&rust)) {
                Type::Nullable(inner) => *inner,
                other => other,
            };
            lowered.push(UnionVariant {
                rust,
                docs: docs(variant.node),
                ty,
                tags: Vec::new(),
                carries_tag: true,
                requires_tag: false,
            });
        }
        lowered
    }

    /// The names of all variants. Variants that would have one name are told apart by a property or
    /// by their items.
    fn variant_names(&mut self, variants: &[VariantFacts<'a>]) -> Vec<String> {
        let names: Vec<String> =
            variants.iter().map(|variant| self.variant_name(variant)).collect();
        let mut count: HashMap<&str, usize> = HashMap::new();
        names.iter().for_each(|name| *count.entry(name).or_default() += 1);
        let mut claims = Vec::with_capacity(variants.len());
        for (variant, name) in variants.iter().zip(&names) {
            let claim = Claim::identifier(name);
            let is_contested = count.get(name.as_str()).is_some_and(|count| *count > 1);
            let is_small = variants.len() <= MAX_COMPARED;
            let detail = (is_contested && is_small)
                .then(|| self.reader.distinction(variant, variants))
                .flatten();
            let claim =
                detail.into_iter().fold(claim, |claim, detail| claim.or(format!("{name}{detail}")));
            claims.push(if is_contested {
                claim.ordered_by(&content(variant.node))
            } else {
                claim
            });
        }
        Scope::new().assign(&claims)
    }

    /// The name of a variant: the name of its schema, a short title, a constant value, the format
    /// or the type.
    fn variant_name(&mut self, variant: &VariantFacts<'a>) -> String {
        if let Some(pointed) = variant.pointed {
            let id = self.slot(pointed.target);
            return self.types.get(id).name.rust.clone();
        }
        if let Some(title) = variant.node.get_str("title").filter(|title| is_short(title)) {
            return pascal(title);
        }
        if let Some(value) = self.reader.only_tag(variant) {
            return pascal(&value);
        }
        let facts = &variant.facts;
        if let Some(Literal::String(value)) = facts.pinned().map(|value| &value.literal) {
            return pascal(value);
        }
        let known = facts.formats.iter().find_map(|node| format::of_strings(node.as_str()?));
        let kind = facts.effective().without(TypeSet::NULL);
        match known {
            Some(format::Known::Checked(format)) if kind == TypeSet::STRING => {
                format.rust_name().to_owned()
            }
            _ if facts.values.is_some() => "Known".to_owned(),
            _ => kind.variant().to_owned(),
        }
    }

    /// Removes variants with the same type as another one.
    pub(super) fn without_equal_variants(
        &mut self,
        union: &Union<'a>,
        variants: Vec<UnionVariant>,
    ) -> Vec<UnionVariant> {
        let mut distinct: Vec<(Type, UnionVariant)> = Vec::with_capacity(variants.len());
        let mut repeated = false;
        for variant in variants {
            let ty = self.comparable(&variant.ty);
            // Two variants of `oneOf` that accept any value would reject every value, which is
            // never intended.
            let known = distinct.iter_mut().find(|(known, _)| ty != Type::Json && *known == ty);
            let Some((_, known)) = known else {
                distinct.push((ty, variant));
                continue;
            };
            repeated = true;
            if variant.rust < known.rust {
                *known = variant;
            }
        }
        if repeated && union.rule == UnionRule::OneOf {
            self.reader.report_equal_variants(union);
        }
        distinct.into_iter().map(|(_, variant)| variant).collect()
    }
}

impl<'a> SchemaReader<'a> {
    pub(super) fn variants(
        &mut self,
        rest: &Facts<'a>,
        union: &Union<'a>,
    ) -> Vec<VariantFacts<'a>> {
        union.variants.items().map(|node| self.variant(rest, node)).collect()
    }

    fn variant(&mut self, rest: &Facts<'a>, node: Node<'a>) -> VariantFacts<'a> {
        let facts = self.facts(node);
        let pointed = self.pointed(node);
        let implied = rest.is_plain()
            && rest.base.is_none()
            && facts.effective().without(TypeSet::NULL).within(rest.types);
        let by_union = rest.is_plain() && !facts.typed && !facts.unions.is_empty();
        // A schema that extends the one with the union has its keywords already.
        let extends = rest.unions.is_empty()
            && facts.unions.iter().all(|union| !rest.decided.contains(&union.variants))
            && !rest.sources.is_empty()
            && rest.sources.iter().all(|source| facts.sources.contains(source));
        if implied || extends || by_union && rest.types == TypeSet::ALL {
            return VariantFacts { node, facts, pointed, alone: true };
        }
        let mut both = Facts::clone(&facts);
        let mut beside = rest.clone();
        // The documentation of the union is not repeated for each variant.
        beside.notes = super::super::reading::facts::Notes::default();
        both.base = None;
        let place = both.sources.first().copied();
        both = merge(beside, &both);
        if let Some(place) = place {
            both.sources.retain(|source| *source != place);
            both.sources.insert(0, place);
        }
        both.settle_unevaluated();
        VariantFacts { node, facts: Rc::new(both), pointed, alone: false }
    }

    /// What only this variant has: `WithEmail` for a property, `OfString` for items.
    fn distinction(
        &mut self,
        variant: &VariantFacts<'a>,
        all: &[VariantFacts<'a>],
    ) -> Option<String> {
        let items = variant.facts.array.parts.iter().find_map(|part| part.rest);
        if let Some(items) = items.filter(|items| items.is_object()) {
            let kind = self.facts(items).effective().without(TypeSet::NULL);
            return (kind.kinds().count() == 1).then(|| format!("Of{}", kind.variant()));
        }
        let others = |name: &str| {
            let has = |other: &&VariantFacts<'a>| {
                other.facts.object.own().any(|cover| cover.get(name).is_some())
            };
            all.iter().filter(has).count() > 1
        };
        let properties =
            variant.facts.object.own().flat_map(Cover::named).map(|member| member.name);
        properties.filter(|name| !others(name)).min().map(|name| format!("With{}", pascal(name)))
    }

    fn report_equal_variants(&mut self, union: &Union<'a>) {
        self.report.push_once(
            union.variants,
            Diagnostic::warning(
                codes::IDENTICAL_VARIANTS,
                "two `oneOf` schemas accept the same values",
            )
            .at(union.variants.place(), "treated as one schema")
            .help("remove one of them, or use `anyOf`"),
        );
    }
}

fn merge<'a>(mut beside: Facts<'a>, variant: &Facts<'a>) -> Facts<'a> {
    let notes = variant.notes.clone();
    beside.absorb(variant);
    beside.notes = notes;
    beside.base = None;
    beside
}

/// Returns `true` if a title is short enough for a name.
fn is_short(title: &str) -> bool {
    let words = title.split_whitespace().count();
    (1..=4).contains(&words) && title.len() <= 40 && title.chars().any(char::is_alphabetic)
}
