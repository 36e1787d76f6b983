//! Finds the property that distinguishes the variants of a union.

use super::super::SchemaReader;
use super::super::reading::facts::{Cover, Facts};
use super::super::reading::type_set::TypeSet;
use super::variants::VariantFacts;
use crate::files::{mapping_advice, reference_to};
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::Literal;
use std::collections::{HashMap, HashSet};

const SAME_VALUE: &str = "two schemas have the same value for the property";

/// A discriminator. `variants` contains the values of each variant, and whether its schema has the
/// property.
pub(super) struct Tags {
    pub(super) name: String,
    pub(super) variants: Vec<(Vec<String>, bool)>,
}

impl<'a> SchemaReader<'a> {
    /// Reads the `discriminator` of a union.
    pub(super) fn tags_by_discriminator(
        &mut self,
        discriminator: Node<'a>,
        variants: &[VariantFacts<'a>],
    ) -> Option<Tags> {
        let name = discriminator.get_str("propertyName").or_else(|| discriminator.as_str());
        let Some(name) = name else {
            self.report_no_tag(discriminator, "`propertyName` is missing");
            return None;
        };
        let mapping = self.mapping(discriminator);
        let pins = self.pins_of_variants(variants, name);
        let mut tags = Vec::with_capacity(variants.len());
        for (variant, pinned) in variants.iter().zip(pins) {
            let Some(values) = self.tags_of_variant(variant, pinned, &mapping, discriminator)
            else {
                if variant.pointed.is_some_and(|pointed| pointed.target.parent().is_none()) {
                    self.report_unnamed_files(discriminator, variants, &mapping);
                    return None;
                }
                let constants = self.tag_values(&variant.facts, name).unwrap_or_default();
                let reason = if constants.is_empty() {
                    "an inline schema has no constant value for the property"
                } else {
                    SAME_VALUE
                };
                self.report_no_tag(discriminator, reason);
                return None;
            };
            let carries = self.carries(&variant.facts, name);
            if !carries && is_closed(&variant.facts) {
                self.report_no_tag(
                    discriminator,
                    "a schema with `additionalProperties: false` does not declare the property",
                );
                return None;
            }
            tags.push((values, carries));
        }
        self.report_unknown_mapping(&mapping, variants);
        let mut seen = HashSet::new();
        if !tags.iter().flat_map(|(values, _)| values).all(|value| seen.insert(value.as_str())) {
            self.report_no_tag(discriminator, SAME_VALUE);
            return None;
        }
        Some(Tags { name: name.to_owned(), variants: tags })
    }

    /// The entries of `mapping`: the value, its node and the schema.
    pub(super) fn mapping(
        &mut self,
        discriminator: Node<'a>,
    ) -> Vec<(&'a str, Node<'a>, Node<'a>)> {
        let mut mapping = Vec::new();
        for member in discriminator.members_of("mapping") {
            if let Some(target) =
                self.resolver.resolve_mapping(member.value, self.report.diagnostics())
            {
                mapping.push((member.name, member.value, self.merged(target)));
            }
        }
        mapping
    }

    /// The constant values of the property in each variant. `None` if another variant has the same
    /// value.
    fn pins_of_variants(
        &mut self,
        variants: &[VariantFacts<'a>],
        name: &str,
    ) -> Vec<Option<Vec<String>>> {
        let pins: Vec<Option<Vec<String>>> =
            variants.iter().map(|variant| self.tag_values(&variant.facts, name)).collect();
        let mut counts: HashMap<String, usize> = HashMap::new();
        for value in pins.iter().flatten().flatten() {
            *counts.entry(value.clone()).or_default() += 1;
        }
        let alone = |values: &Vec<String>| {
            !values.is_empty() && values.iter().all(|value| counts.get(value) == Some(&1))
        };
        pins.into_iter().map(|pinned| pinned.filter(|values| alone(values))).collect()
    }

    fn tags_of_variant(
        &mut self,
        variant: &VariantFacts<'a>,
        pinned: Option<Vec<String>>,
        mapping: &[(&'a str, Node<'a>, Node<'a>)],
        discriminator: Node<'a>,
    ) -> Option<Vec<String>> {
        let target = variant.pointed.map(|pointed| pointed.target);
        let mapped: Vec<String> = mapping
            .iter()
            .filter(|(_, _, found)| Some(*found) == target)
            .map(|(value, _, _)| (*value).to_owned())
            .collect();
        if let Some(pinned) = pinned {
            if !mapped.is_empty() && !mapped.iter().any(|value| pinned.contains(value)) {
                self.report_contradiction(discriminator, &mapped, &pinned);
            }
            return Some(pinned);
        }
        if !mapped.is_empty() {
            return Some(mapped);
        }
        target.and_then(|target| self.name(target)).map(|name| vec![name.to_owned()])
    }

    /// The constant values of a property in a schema, or else in all variants of its union.
    fn tag_values(&mut self, facts: &Facts<'a>, name: &str) -> Option<Vec<String>> {
        if self.member_facts(facts, name).is_some() {
            return self.own_tag_values(facts, name);
        }
        let mut all = Vec::new();
        let mut seen = HashSet::new();
        let mut waiting: Vec<Node<'a>> = facts.unions.first()?.variants.items().collect();
        waiting.reverse();
        while let Some(variant) = waiting.pop() {
            // A variant that is reached again is part of a cycle, or repeats its values.
            seen.insert(variant.identity()).then_some(())?;
            let facts = self.facts(variant);
            if self.member_facts(&facts, name).is_some() {
                all.extend(self.own_tag_values(&facts, name)?);
            } else {
                let nested: Vec<Node<'a>> = facts.unions.first()?.variants.items().collect();
                waiting.extend(nested.into_iter().rev());
            }
        }
        Some(all)
    }

    /// The constant values of a property that the schema declares itself.
    fn own_tag_values(&mut self, facts: &Facts<'a>, name: &str) -> Option<Vec<String>> {
        let found = self.member_facts(facts, name)?;
        let strings = found.values.as_ref()?.iter().filter(|value| value.literal != Literal::Null);
        strings.map(|value| value.literal.as_str().map(str::to_owned)).collect()
    }

    pub(super) fn member_facts(
        &mut self,
        facts: &Facts<'a>,
        name: &str,
    ) -> Option<std::rc::Rc<Facts<'a>>> {
        let node = facts.object.own().find_map(|cover| cover.get(name))?;
        let found = self.found(facts, node.key()?, node, false);
        Some(self.facts_of_all(&found.all))
    }

    pub(super) fn requires(facts: &Facts<'a>, name: &str) -> bool {
        facts.object.required.iter().any(|required| required.as_str() == Some(name))
    }

    /// Returns `true` if the schema of a variant has the property.
    pub(super) fn carries(&mut self, facts: &Facts<'a>, name: &str) -> bool {
        let here = facts.object.own().any(|cover| cover.get(name).is_some());
        here || Self::requires(facts, name)
            || facts.unions.first().is_some_and(|union| {
                let variants: Vec<Node<'a>> = union.variants.items().collect();
                variants.into_iter().all(|variant| {
                    let facts = self.facts(variant);
                    facts.unions.is_empty() && self.carries(&facts, name)
                })
            })
    }

    /// Finds a required property that has different constant values in each variant.
    pub(super) fn tags_by_values(&mut self, variants: &[VariantFacts<'a>]) -> Option<Tags> {
        let first = variants.first()?;
        let candidates: Vec<&'a str> =
            first.facts.object.required.iter().filter_map(|node| node.as_str()).take(32).collect();
        candidates.into_iter().find_map(|name| self.tags_by_member(name, variants))
    }

    fn tags_by_member(&mut self, name: &str, variants: &[VariantFacts<'a>]) -> Option<Tags> {
        let mut seen = HashSet::new();
        let mut tags = Vec::with_capacity(variants.len());
        for variant in variants {
            if !Self::requires(&variant.facts, name) {
                return None;
            }
            let values = self.own_tag_values(&variant.facts, name)?;
            if values.is_empty() || !values.iter().all(|value| seen.insert(value.clone())) {
                return None;
            }
            tags.push((values, true));
        }
        Some(Tags { name: name.to_owned(), variants: tags })
    }

    /// The constant value of a property, preferably a required one, as a name for the variant.
    pub(super) fn only_tag(&mut self, variant: &VariantFacts<'a>) -> Option<String> {
        let object = &variant.facts.object;
        let required = object.required.iter().filter_map(|node| node.as_str());
        let members = object.own().flat_map(Cover::named).map(|member| member.name);
        let names: Vec<&'a str> = required.chain(members).take(64).collect();
        names.into_iter().find_map(|name| {
            match self.own_tag_values(&variant.facts, name)?.as_slice() {
                [only] => Some(only.clone()),
                _ => None,
            }
        })
    }

    pub(super) fn is_union_of_objects(&mut self, facts: &Facts<'a>) -> bool {
        let Some(union) = facts.unions.first() else { return false };
        union.variants.items().all(|variant| {
            self.facts(variant).effective().without(TypeSet::NULL) == TypeSet::OBJECT
        })
    }

    pub(super) fn report_no_tag(&mut self, discriminator: Node<'a>, why: &str) {
        let help = "move each schema to `components`, or give the property a different `const` in \
                    each";
        self.report_unusable(discriminator, why, help);
    }

    /// Reports variants that are whole files, and so have no key to serve as their value.
    fn report_unnamed_files(
        &mut self,
        discriminator: Node<'a>,
        variants: &[VariantFacts<'a>],
        mapping: &[(&'a str, Node<'a>, Node<'a>)],
    ) {
        let files = variants.iter().filter_map(|variant| Some(variant.pointed?.target));
        let entries: Vec<(&str, String)> = files
            .filter(|file| file.parent().is_none())
            .filter(|file| mapping.iter().all(|(_, _, mapped)| mapped != file))
            .filter_map(|file| {
                let is_its_entry = |(.., to): &&(_, _, Node<'a>)| self.entries.target(*to) == file;
                let meant = mapping.iter().find(is_its_entry).map(|(value, ..)| *value);
                let value = meant.or_else(|| self.entries.name(file))?;
                Some((value, self.variant_reference(discriminator, file, variants)))
            })
            .collect();
        let why = "a schema in a file of its own has no value for the property";
        self.report_unusable(discriminator, why, &mapping_advice(discriminator, &entries));
    }

    /// Returns a reference to a variant's schema, spelled as in the union if that's in the same
    /// file. Some tools compare the texts.
    fn variant_reference(
        &self,
        from: Node<'a>,
        schema: Node<'a>,
        variants: &[VariantFacts<'a>],
    ) -> String {
        let variant = variants.iter().find(|variant| {
            variant.node.source() == from.source()
                && variant.pointed.is_some_and(|pointed| pointed.target == schema)
        });
        let written = variant.and_then(|variant| variant.node.get_str("$ref"));
        written.map_or_else(|| reference_to(self.resolver.workspace(), from, schema), str::to_owned)
    }

    fn report_unusable(&mut self, discriminator: Node<'a>, why: &str, help: &str) {
        let name = discriminator.get_str("propertyName");
        let name = name.map_or_default(|name| format!(" `{name}`"));
        let message = format!("discriminator{name} cannot be used: {why}");
        self.report.push_once(
            discriminator,
            Diagnostic::warning(codes::DISCRIMINATOR, message)
                .at(discriminator.place(), "the schemas are tried in turn instead")
                .help(help),
        );
    }

    fn report_contradiction(
        &mut self,
        discriminator: Node<'a>,
        mapped: &[String],
        pinned: &[String],
    ) {
        let list = |values: &[String]| {
            values.iter().map(|value| format!("`{value}`")).collect::<Vec<_>>().join(", ")
        };
        let message = format!(
            "`mapping` specifies {}, but the schema requires {}",
            list(mapped),
            list(pinned)
        );
        self.report.push_once(
            discriminator,
            Diagnostic::warning(codes::MAPPING, message)
                .at(discriminator.place(), "the schema's value is used")
                .help("use the value that the schema requires"),
        );
    }

    /// Reports schemas in `mapping` that are not part of the union.
    fn report_unknown_mapping(
        &mut self,
        mapping: &[(&'a str, Node<'a>, Node<'a>)],
        variants: &[VariantFacts<'a>],
    ) {
        for (value, node, target) in mapping {
            if variants
                .iter()
                .any(|variant| variant.pointed.is_some_and(|pointed| pointed.target == *target))
            {
                continue;
            }
            let message = format!(
                "the `mapping` for `{value}` refers to a schema that is not part of the union"
            );
            // The union may reach the same schema through another reference.
            let meant = self.facts(*target).place();
            let mut targets = variants.iter().filter_map(|variant| Some(variant.pointed?.target));
            let help = match targets.find(|own| self.facts(*own).place() == meant) {
                Some(own) => format!(
                    "refer to the schema that the union refers to: `{}`",
                    self.variant_reference(*node, own, variants)
                ),
                None => "add the schema to the union, or remove the entry".to_owned(),
            };
            self.report.push_once(
                *node,
                Diagnostic::warning(codes::MAPPING, message).at(node.place(), "ignored").help(help),
            );
        }
    }
}

/// Returns `true` if further properties are forbidden.
fn is_closed(facts: &Facts<'_>) -> bool {
    facts
        .object
        .parts
        .iter()
        .any(|part| part.additional.is_some_and(|node| node.as_bool() == Some(false)))
}
