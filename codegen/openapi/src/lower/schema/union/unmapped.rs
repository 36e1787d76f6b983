//! Warns about a discriminator whose values are only assumed, where nothing else identifies a
//! variant.
//!
//! Without `mapping`, each value is the name of a schema. Frameworks also omit `mapping` if their
//! server sends `cash` for `Cash`.

use super::super::{SchemaReader, Schemas};
use crate::files::{FamilyMember, reference_to};
use crate::lower::overlay;
use counterpart_diagnostic::{Action, Diagnostic, LossKind, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::Direction;
use std::collections::{BTreeSet, HashSet};

/// A union's warning, which is only reported if an operation uses the union.
pub(crate) struct Unmapped<'a> {
    owner: Node<'a>,
    /// The value that the fix changes.
    place: Node<'a>,
    warning: Diagnostic,
}

impl Schemas<'_> {
    pub(in crate::lower::schema) fn report_unmapped(&mut self) {
        let used = self.types.iter().filter(|(_, one)| one.direction != Direction::default());
        let used: HashSet<_> = used.map(|(_, one)| one.origin.span).collect();
        let mut seen = HashSet::new();
        for Unmapped { owner, place, warning } in std::mem::take(&mut self.reader.unmapped) {
            if used.contains(&owner.place()) && seen.insert(place) {
                self.reader.report_loss(LossKind::Variant, place, warning);
            }
        }
    }
}

impl<'a> SchemaReader<'a> {
    /// Checks the values that a discriminator has for the variants of `owner`.
    pub(super) fn note_unmapped(
        &mut self,
        owner: Node<'a>,
        discriminator: Node<'a>,
        members: &[FamilyMember<'a>],
    ) {
        let is_named = |member: &FamilyMember<'a>| self.name(member.schema) == Some(&member.value);
        // The conversion of Swagger 2.0 always writes a `mapping`.
        let is_mapped = if self.resolver.workspace().is_converted() {
            !members.iter().all(is_named)
        } else {
            discriminator.get("mapping").is_some_and(|mapping| !mapping.is_empty())
        };
        let property = discriminator.get_str("propertyName");
        let Some(property) = property.filter(|_| self.has_client && !is_mapped) else { return };

        let mut requirements = HashSet::new();
        let mut alike = None;
        let mut guesses = Vec::new();
        for member in members.iter().filter(|member| member.schema != owner) {
            let facts = self.facts(member.schema);
            let listed = self.selector_values(&facts, property);
            if listed.as_ref().is_some_and(|values| values.contains(&member.value)) {
                continue;
            }

            let required = facts.object.required.iter().filter_map(|name| name.as_str());
            let required: BTreeSet<&str> = required.filter(|name| *name != property).collect();
            if !requirements.insert(required) {
                alike.get_or_insert(&member.value);
            }
            guesses.push(likely_value(&member.value, listed).map(|value| (value, member.schema)));
        }
        let Some(name) = alike else { return };

        // An overlay can't reach another file, but it can give a union its own discriminator.
        let is_in_root = |node: Node<'a>| node.source() == self.root.source();
        let is_own =
            !is_in_root(discriminator) && is_in_root(owner) && owner.get("oneOf").is_some();
        let place = if is_own { owner } else { discriminator };
        let guesses: Option<Vec<_>> = guesses.into_iter().collect();
        let actions = guesses.and_then(|guesses| self.map_values(place, property, &guesses));
        let keyword = if self.resolver.workspace().is_converted() {
            "x-discriminator-value"
        } else {
            "mapping"
        };
        let advice =
            format!("declare the server's values in `{keyword}`, and check any that are guessed");
        let message = format!(
            "discriminator `{property}` is assumed to hold schema names such as `{name}`, and no \
             required property tells the variants apart"
        );
        let warning = Diagnostic::warning(codes::UNMAPPED_VARIANTS, message)
            .at(place.place(), "other values select the wrong variant, or none")
            .help_with_actions(&advice, &actions.unwrap_or_default());
        self.unmapped.push(Unmapped { owner, place, warning });
    }

    /// Returns the actions that give each schema its value. `place` is a discriminator or a union.
    fn map_values(
        &self,
        place: Node<'a>,
        property: &str,
        values: &[(String, Node<'a>)],
    ) -> Option<Vec<Action>> {
        let workspace = self.resolver.workspace();
        if workspace.is_converted() {
            let action = |(value, schema): &(String, Node<'a>)| {
                let update =
                    format!("{{ x-discriminator-value: {} }}", overlay::yaml_string(value));
                Some(overlay::target(workspace, *schema)?.update(&update))
            };
            return values.iter().map(action).collect();
        }

        let entry = |(value, schema): &(String, Node<'a>)| {
            let reference = reference_to(workspace, place, *schema);
            format!("{}: {}", overlay::yaml_string(value), overlay::yaml_string(&reference))
        };
        let entries: Vec<String> = values.iter().map(entry).collect();
        let mut update = format!("mapping: {{ {} }}", entries.join(", "));
        if place.get("oneOf").is_some() {
            let property = overlay::yaml_string(property);
            update = format!("discriminator: {{ propertyName: {property}, {update} }}");
        }
        Some(overlay::update(workspace, place, &format!("{{ {update} }}")))
    }
}

/// Guesses a schema's value: the one in the property's `enum` that spells its name differently, or
/// without an `enum`, its name with a lowercase initial.
fn likely_value(name: &str, listed: Option<Vec<String>>) -> Option<String> {
    let Some(listed) = listed else {
        let mut letters = name.chars();
        return Some(letters.next()?.to_lowercase().chain(letters).collect());
    };
    let folded = |text: &str| text.to_lowercase().replace(['_', '-'], "");
    listed.into_iter().find(|value| folded(value) == folded(name))
}
