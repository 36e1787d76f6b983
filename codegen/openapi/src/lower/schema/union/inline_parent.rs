//! Inline schemas with a `mapping`, which tools write when they dereference a document.
//!
//! A copy of the parent `Pet` stands for all of its children. A copy of the child `Cat` can inherit
//! the same `mapping`, but mustn't accept dogs. So an inline schema only counts as a parent if each
//! mapped schema fits it.

use super::super::reading::facts::{All, Facts};
use super::super::shapes::shape::LoweredSchema;
use super::super::{Hint, SchemaReader, Schemas};
use counterpart_document::load::Node;
use counterpart_model::Type;

impl<'a> Schemas<'a> {
    /// Returns the enum of the mapped schemas, if `all` is an inline parent.
    pub(in crate::lower::schema) fn inline_parent(
        &mut self,
        all: &All<'a>,
        facts: &Facts<'a>,
        hint: &Hint,
    ) -> Option<Type> {
        let base = facts.base.filter(|_| !self.reader.is_for_progenitor)?;
        let is_part = base.parent().and_then(Node::key) == Some("allOf");
        let is_alone = all.iter().all(|node| *node == base || self.reader.is_unrestricted(*node));
        if is_part || !is_alone || !self.reader.maps_only_children(base, facts) {
            return None;
        }

        let union = self.inherited(base, facts, hint)?;
        self.note_beside(facts.clone(), union.clone(), Some(base));
        let nullable = self.reader.admits_null(facts);
        Some(self.place(LoweredSchema { nullable, ..LoweredSchema::shape(union) }, facts, hint))
    }
}

impl<'a> SchemaReader<'a> {
    /// Returns true if `base` has a `mapping`, and each schema in it has all of the properties of
    /// `base`, requires those that `base` requires, and has a value that `base` allows.
    fn maps_only_children(&mut self, base: Node<'a>, facts: &Facts<'a>) -> bool {
        let Some(discriminator) = base.get("discriminator") else { return false };
        let Some(tag) = discriminator.get("propertyName").and_then(Node::as_str) else {
            return false;
        };
        let allowed = self.selector_values(facts, tag);
        let properties = facts.sources.iter().filter_map(|source| source.get("properties"));
        let properties: Vec<&str> =
            properties.flat_map(Node::members).map(|one| one.name).collect();

        let mapping = self.mapping(discriminator);
        !mapping.is_empty()
            && mapping.into_iter().all(|(value, _, target)| {
                let child = self.facts(target);
                let mut required = facts.object.required.iter().filter_map(|name| name.as_str());
                child.base != Some(base)
                    && allowed.as_ref().is_none_or(|values| values.iter().any(|one| one == value))
                    && required.all(|name| name == tag || Self::requires(&child, name))
                    && properties.iter().all(|name| self.carries(&child, name))
            })
    }
}
