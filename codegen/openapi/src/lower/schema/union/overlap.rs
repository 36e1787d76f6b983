//! Finds schemas of `oneOf` that accept the same value.

use super::super::SchemaReader;
use super::super::reading::facts::Union;
use super::super::reading::values::quoted;
use super::variants::VariantFacts;
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_model::Literal;

/// Only the first variants of larger unions are compared, since the time is quadratic.
const MAX_COMPARED: usize = 24;

impl<'a> SchemaReader<'a> {
    /// Reports the first two variants that accept a common value.
    pub(super) fn report_overlap(&mut self, union: &Union<'a>, variants: &[VariantFacts<'a>]) {
        if union.discriminator.is_some() {
            // It was reported why the discriminator does not tell the variants apart.
            return;
        }
        let variants = variants.get(..MAX_COMPARED).unwrap_or(variants);
        let Some((one, other, value)) = self.find_overlap(variants) else { return };
        let message =
            format!("two `oneOf` schemas accept the same values, such as {}", quoted(&value));
        self.report.push_once(
            union.variants,
            Diagnostic::warning(codes::OVERLAP, message)
                .at(one.node.place(), "this schema")
                .at(other.node.place(), "overlaps with this schema")
                .note(
                    "requests with these values are rejected; responses use the schema that \
                     describes the value most completely",
                )
                .help(
                    "add a `discriminator` or a required property that tells them apart, or use \
                     `anyOf`; to accept such requests as they are, call `tolerant()` on the service",
                ),
        );
    }

    fn find_overlap<'v>(
        &mut self,
        variants: &'v [VariantFacts<'a>],
    ) -> Option<(&'v VariantFacts<'a>, &'v VariantFacts<'a>, Literal)> {
        for (at, variant) in variants.iter().enumerate() {
            for value in self.samples(&variant.facts) {
                let other = variants.iter().enumerate().find(|(index, other)| {
                    *index != at && self.surely_accepts(&other.facts, &value)
                });
                if let Some((index, other)) = other {
                    return Some(if index < at {
                        (other, variant, value)
                    } else {
                        (variant, other, value)
                    });
                }
            }
        }
        None
    }
}
