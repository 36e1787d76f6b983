//! Inline schemas with a `mapping`, which tools write when they dereference a document.
//!
//! A copy of the parent `Pet` stands for all of its children. A copy of the child `Cat` can inherit
//! the same `mapping`, but mustn't accept dogs. So an inline schema only counts as a parent if each
//! mapped schema fits it. The enum only checks the mapped schemas, so they must also repeat its
//! limits.

use super::super::reading::facts::{All, Facts};
use super::super::reading::keywords::{Keyword, Treatment, extension};
use super::super::shapes::shape::LoweredSchema;
use super::super::{Hint, SchemaReader, Schemas, literal};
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
        let base = facts.base.filter(|_| self.reader.finds_inline_parents)?;
        let is_part = base.parent().and_then(Node::key) == Some("allOf");
        let is_alone = all.iter().all(|node| *node == base || self.reader.is_unrestricted(*node));
        if is_part || !is_alone || !self.reader.maps_only_children(base, facts) {
            return None;
        }

        let union = self.inherited(base, facts, hint)?;
        self.reader.has_inline_parents = true;
        self.note_beside(facts.clone(), union.clone(), Some(base));
        let nullable = self.reader.admits_null(facts);
        Some(self.place(LoweredSchema { nullable, ..LoweredSchema::shape(union) }, facts, hint))
    }

    pub(crate) fn has_inline_parents(&self) -> bool {
        self.reader.has_inline_parents
    }
}

impl<'a> SchemaReader<'a> {
    /// Returns true if `base` has a `mapping`, and each schema in it has all of the properties and
    /// limits of `base`, requires what `base` requires, and has a value that `base` allows.
    fn maps_only_children(&mut self, base: Node<'a>, facts: &Facts<'a>) -> bool {
        let Some(discriminator) = base.get("discriminator") else { return false };
        let Some(tag) = discriminator.get_str("propertyName") else {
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
                    && repeats_keywords(&child, facts, &[Keyword::Properties, Keyword::Required])
                    && properties.iter().all(|name| {
                        self.carries(&child, name)
                            && (*name == tag || self.repeats_property(&child, facts, name))
                    })
            })
    }

    fn repeats_property(&mut self, child: &Facts<'a>, parent: &Facts<'a>, name: &str) -> bool {
        let [Some(child), Some(parent)] = [child, parent].map(|one| self.member_facts(one, name))
        else {
            return false;
        };
        child.types.within(parent.types)
            && (parent.nullable || !child.nullable)
            && repeats_keywords(&child, &parent, &[])
    }
}

/// Returns true if `child` has the same value for each keyword of `parent` that limits a value or
/// says how it's sent. The caller compares the types and the `others`.
fn repeats_keywords(child: &Facts<'_>, parent: &Facts<'_>, others: &[Keyword]) -> bool {
    use Keyword::{AllOf, Discriminator, Nullable, Ref, Type};

    let matters = |name: &str| match Keyword::named(name) {
        Some(AllOf | Discriminator | Nullable | Ref | Type) => false,
        Some(keyword) => keyword.treatment() != Treatment::Annotation && !others.contains(&keyword),
        None => name == extension::COUNTERPART,
    };
    let keywords = parent.sources.iter().flat_map(|source| source.members());
    keywords.filter(|keyword| matters(keyword.name)).all(|keyword| {
        let mut values = child.sources.iter().filter_map(|source| source.get(keyword.name));
        values.any(|value| literal(value) == literal(keyword.value))
    })
}
