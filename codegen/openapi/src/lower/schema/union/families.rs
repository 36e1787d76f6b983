//! Records the values of the discriminators that are used, and reports a `mapping` that isn't.

use super::super::reading::facts::{Facts, Union};
use super::super::shapes::define::is_named;
use super::super::{SchemaReader, Schemas};
use super::variants::VariantFacts;
use crate::files::{Family, FamilyMember};
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::UnionVariant;

impl<'a> Schemas<'a> {
    /// Reports the `mapping` of an inline schema that doesn't count as a parent.
    pub(in crate::lower::schema) fn report_inline_parent(&mut self, facts: &Facts<'a>) {
        let is_inline = |base: &Node<'a>| !is_named(*base) && self.reader.entry(*base).is_none();
        let inline = facts.base.filter(is_inline).and_then(|base| base.get("discriminator"));
        if let Some(discriminator) = inline {
            let help = "replace this schema with a `$ref` to a named parent schema";
            self.reader.report_unused_mapping(discriminator, "its schema is inline", help);
        }
    }

    /// Records the discriminators in a schema's own `allOf` parts. References aren't followed,
    /// because that's how a child inherits its parent's discriminator.
    pub(in crate::lower::schema) fn record_inline_parts(
        &mut self,
        schema: Node<'a>,
        facts: &Facts<'a>,
    ) {
        if facts.base.is_some() || !facts.unions.is_empty() {
            return;
        }
        let parts = schema.items_of("allOf");
        for part in parts.filter(|part| part.get("$ref").is_none()) {
            self.reader.part_discriminators.extend(part.get("discriminator"));
            self.record_inline_parts(part, facts);
        }
    }
}

impl<'a> SchemaReader<'a> {
    /// Records a union. `values` has a list for each variant.
    pub(super) fn add_union(
        &mut self,
        union: &Union<'a>,
        discriminator: Node<'a>,
        variants: &[VariantFacts<'a>],
        values: &[Vec<String>],
    ) {
        let mut members = Vec::new();
        for (variant, values) in variants.iter().zip(values) {
            let Some(pointed) = variant.pointed else { continue };
            members.extend(values.iter().map(|value| self.member(value, pointed.target)));
        }
        self.add_family(union.variants.parent().unwrap_or(union.variants), discriminator, members);
    }

    /// Records a parent. `schemas` has the schema of each variant.
    pub(super) fn add_parent(
        &mut self,
        parent: Node<'a>,
        discriminator: Node<'a>,
        schemas: &[Node<'a>],
        variants: &[UnionVariant],
    ) {
        let mut members = Vec::new();
        for (schema, variant) in schemas.iter().zip(variants) {
            members.extend(variant.tags.iter().map(|value| self.member(value, *schema)));
        }
        self.add_family(parent, discriminator, members);
    }

    fn member(&self, value: &str, schema: Node<'a>) -> FamilyMember<'a> {
        FamilyMember { value: value.to_owned(), schema, name: self.entries.name(schema) }
    }

    fn add_family(
        &mut self,
        owner: Node<'a>,
        discriminator: Node<'a>,
        members: Vec<FamilyMember<'a>>,
    ) {
        self.used_discriminators.insert(discriminator);
        self.note_unmapped(owner, discriminator, &members);

        // A schema is lowered again wherever `allOf` copies it.
        if self.resolver.workspace().is_split()
            && self.families.iter().all(|family| family.owner != owner)
        {
            self.families.push(Family { owner, discriminator, members });
        }
    }

    /// Reports a value that two schemas of a split contract share, which disables a discriminator.
    /// Returns false for any other contract.
    pub(super) fn report_shared_value(&mut self, discriminator: Node<'a>, value: &str) -> bool {
        if !self.merges_files || !self.resolver.workspace().is_split() {
            return false;
        }

        let property = discriminator.get_str("propertyName").unwrap_or_default();
        let message = format!(
            "discriminator `{property}` cannot be used: two schemas have the value `{value}`"
        );
        let warning = Diagnostic::warning(codes::DISCRIMINATOR, message)
            .at(discriminator.place(), "selects no schema, so values may lose properties")
            .note("without a `const` or `mapping`, a schema's value is its name, even in another file")
            .help("give each schema a different `const`, value in `mapping` or name");
        self.report.push_once(discriminator, warning);
        true
    }

    /// Reports each `mapping` in an inline `allOf` part that no union has used.
    pub(in crate::lower::schema) fn report_unused_parts(&mut self) {
        let help = "if this schema is the parent, move `discriminator` next to `allOf`; \
                    otherwise, replace this part with a `$ref` to the parent";
        for discriminator in std::mem::take(&mut self.part_discriminators) {
            if !self.used_discriminators.contains(&discriminator) {
                self.report_unused_mapping(discriminator, "it's inside `allOf`", help);
            }
        }
    }

    /// Reports the `mapping` of a union that becomes its only variant's type, unless that type
    /// restricts the property itself.
    pub(super) fn report_single_variant(&mut self, union: &Union<'a>, only: &VariantFacts<'a>) {
        let Some(discriminator) = union.discriminator else { return };
        let property = discriminator.get_str("propertyName").unwrap_or_default();
        if only.facts.unions.is_empty() && self.selector_values(&only.facts, property).is_none() {
            let help = "restrict the property with `enum`, or remove `mapping`";
            self.report_unused_mapping(discriminator, "the union has only one schema", help);
        }
    }

    pub(in crate::lower::schema) fn report_unused_mapping(
        &mut self,
        discriminator: Node<'a>,
        why: &str,
        help: &str,
    ) {
        // In Swagger 2.0, only the conversion writes a `mapping`.
        let is_written = !self.resolver.workspace().is_converted();
        let mapping = discriminator.get("mapping").filter(|found| is_written && !found.is_empty());
        let Some(mapping) = mapping else { return };

        let message = format!("`mapping` has no effect, because {why}");
        self.report.push_grouped(mapping, why, codes::UNUSED_MAPPING, || {
            let label = "the discriminator isn't checked, and selects no schema";
            (Diagnostic::warning(codes::UNUSED_MAPPING, message).help(help), label)
        });
    }
}
