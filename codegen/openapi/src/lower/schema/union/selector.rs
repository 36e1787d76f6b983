//! Discriminators that cannot be the tag of a union: those that the variants only inherit, and
//! those whose values are no strings. They stay properties of the variants, and select one of them.

use super::super::SchemaReader;
use super::super::reading::facts::{Facts, Union};
use super::super::reading::type_set::TypeSet;
use super::variants::VariantFacts;
use counterpart_document::load::Node;
use counterpart_model::{Literal, Selector};
use std::collections::HashSet;
use std::rc::Rc;

/// A selector, and its values for each variant.
pub(super) struct Selection<'a> {
    pub(super) discriminator: Node<'a>,
    pub(super) selector: Selector,
    pub(super) values: Vec<Vec<String>>,
}

impl<'a> SchemaReader<'a> {
    /// Finds a discriminator that tells all objects of a union apart.
    pub(super) fn selection(
        &mut self,
        union: &Union<'a>,
        variants: &[VariantFacts<'a>],
    ) -> Option<Selection<'a>> {
        if let Some(discriminator) = union.discriminator {
            let name = property_name(discriminator)
                .filter(|_| self.selects_by_other_than_strings(union, variants))?;
            let selection = self.selection_by(name, &[discriminator], variants);
            if selection.is_none() {
                self.report_no_tag(
                    discriminator,
                    "each schema needs a distinct `const` or `mapping`",
                );
            }
            return selection;
        }
        let inherited: Vec<Vec<Node<'a>>> =
            variants.iter().map(|variant| discriminators(&variant.facts)).collect();
        let mut seen = HashSet::new();
        let all: Vec<Node<'a>> =
            inherited.iter().flatten().copied().filter(|node| seen.insert(*node)).collect();
        let first = inherited.iter().find(|own| !own.is_empty())?;
        first.iter().copied().filter_map(property_name).find_map(|name| {
            let has_name = |discriminator: &Node<'a>| property_name(*discriminator) == Some(name);
            let heirs = inherited.iter().filter(|own| own.iter().any(has_name)).count();
            let named: Vec<Node<'a>> = all.iter().copied().filter(has_name).collect();
            (heirs > 1).then(|| self.selection_by(name, &named, variants)).flatten()
        })
    }

    /// Returns `true` if the discriminator next to a union has values that are no strings.
    pub(super) fn selects_by_other_than_strings(
        &mut self,
        union: &Union<'a>,
        variants: &[VariantFacts<'a>],
    ) -> bool {
        let Some(name) = union.discriminator.and_then(property_name) else { return false };
        variants.iter().any(|variant| self.has_other_than_strings(&variant.facts, name))
    }

    /// Returns `true` if a property cannot be a string, or lists another value than strings and
    /// `null`.
    pub(super) fn has_other_than_strings(&mut self, facts: &Facts<'a>, name: &str) -> bool {
        let Some(property) = self.member_facts(facts, name) else { return false };
        let mut values = property.values.iter().flatten().map(|value| &value.literal);
        let is_other = |value: &Literal| {
            !matches!(value, Literal::String(_) | Literal::Null)
                && property.types.meets(TypeSet::of(value))
        };
        !property.types.is_empty() && !property.types.meets(TypeSet::STRING) || values.any(is_other)
    }

    /// The values that a schema lists for a property: the content of strings, and the JSON text of
    /// others.
    pub(super) fn selector_values(&mut self, facts: &Facts<'a>, name: &str) -> Option<Vec<String>> {
        let property = self.member_facts(facts, name)?;
        let values = property.values.as_ref()?.iter().map(|value| &value.literal);
        let text = |value: &Literal| value.as_str().map_or_else(|| value.to_json(), str::to_owned);
        Some(values.filter(|value| **value != Literal::Null).map(text).collect())
    }

    fn selection_by(
        &mut self,
        name: &str,
        discriminators: &[Node<'a>],
        variants: &[VariantFacts<'a>],
    ) -> Option<Selection<'a>> {
        let mut values = self.mapped_values(discriminators, variants);
        let listed: Vec<_> =
            variants.iter().map(|variant| self.selector_values(&variant.facts, name)).collect();
        let is_shared = |value: &String| {
            listed.iter().flatten().filter(|list| list.contains(value)).count() > 1
        };
        let mut is_closed = true;
        for ((variant, values), own) in variants.iter().zip(&mut values).zip(&listed) {
            if let Some(own) =
                own.as_ref().filter(|own| !own.is_empty() && !own.iter().any(is_shared))
            {
                values.clone_from(own);
            } else if values.is_empty() && variant.facts.effective().meets(TypeSet::OBJECT) {
                is_closed = false;
                let has_strings = !self.has_other_than_strings(&variant.facts, name);
                let is_named = has_strings && self.carries(&variant.facts, name);
                values.extend(
                    variant
                        .pointed
                        .filter(|_| is_named)
                        .and_then(|found| self.name(found.target))
                        .map(Into::into),
                );
            }
        }
        let mut seen = HashSet::new();
        let selector = Selector { property: name.to_owned(), is_closed };
        let discriminator = *discriminators.first()?;
        if let Some(shared) = values.iter().flatten().find(|value| !seen.insert(*value)) {
            self.report_shared_value(discriminator, shared);
            return None;
        }
        (!seen.is_empty()).then_some(Selection { discriminator, selector, values })
    }

    /// The values of `mapping` for each variant. One for a schema outside the union belongs to its
    /// closest ancestor.
    fn mapped_values(
        &mut self,
        discriminators: &[Node<'a>],
        variants: &[VariantFacts<'a>],
    ) -> Vec<Vec<String>> {
        let own: Vec<Rc<Facts<'a>>> = variants
            .iter()
            .map(|variant| self.facts(variant.pointed.map_or(variant.node, |to| to.target)))
            .collect();
        let mut values = vec![Vec::new(); variants.len()];
        for discriminator in discriminators {
            for (value, _, target) in self.mapping(*discriminator) {
                let target = self.facts(target);
                let is_ancestor = |facts: &Facts<'a>| {
                    facts.place().is_some_and(|node| target.sources.contains(&node))
                };
                let ancestors = own.iter().zip(&mut values).filter(|(facts, _)| is_ancestor(facts));
                if let Some((_, values)) = ancestors.max_by_key(|(facts, _)| facts.sources.len())
                    && !values.iter().any(|known| known == value)
                {
                    values.push(value.to_owned());
                }
            }
        }
        values
    }
}

/// Makes a base schema the object that it describes if the union also lists schemas that extend it.
/// Its own type is an enum of these, which has no variant for the base.
pub(super) fn narrow_bases(variants: &mut [VariantFacts<'_>]) {
    let ancestors: HashSet<Node<'_>> = variants
        .iter()
        .flat_map(|variant| {
            variant.facts.sources.iter().filter(|source| Some(**source) != variant.facts.base)
        })
        .copied()
        .collect();
    for variant in variants {
        if variant.facts.base.is_some_and(|base| ancestors.contains(&base)) {
            variant.facts = Rc::new(Facts { base: None, ..Facts::clone(&variant.facts) });
            variant.alone = false;
        }
    }
}

/// The discriminators of a schema and of those that it extends, the closest first. That of a union
/// within the schema only tells the variants of that union apart.
fn discriminators<'a>(facts: &Facts<'a>) -> Vec<Node<'a>> {
    let is_inherited =
        |node: &Node<'a>| facts.unions.iter().all(|union| union.discriminator != Some(*node));
    facts
        .sources
        .iter()
        .filter_map(|source| source.get("discriminator"))
        .filter(is_inherited)
        .collect()
}

fn property_name(discriminator: Node<'_>) -> Option<&str> {
    discriminator.get_str("propertyName")
}
