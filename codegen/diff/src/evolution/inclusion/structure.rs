//! The steps of a proof into properties and items.
//!
//! Valid values are not enough here. A property that only the narrow object declares loses its
//! data, and another default gives the same value another meaning, so both end a proof.

use counterpart_model::Literal;

use super::super::graph::{Node, NodeId, Part};
use super::super::topic::Topic;
use super::proof::Proof;
use super::subset::{Subset, Tag};
use crate::constraints::Constraint;
use crate::verdict::Side;

impl<'c> Proof<'c> {
    pub(super) fn has_items(self, wide: &Node, narrow: &Node) -> bool {
        let is_item = |part: &&Part| matches!(part, Part::Items | Part::Item(_));
        wide.parts.keys().chain(narrow.parts.keys()).filter(is_item).all(|position| {
            let item = |array: &Node| array.first(position).or_else(|| array.first(&Part::Items));
            item(narrow)
                .is_none_or(|own| item(wide).is_some_and(|wide| self.holder_includes(wide, own)))
        })
    }

    /// `own` is the schema of `narrow`, and `tags` select `wide`.
    pub(super) fn has_properties(
        self,
        wide: NodeId,
        tags: &[Tag<'c>],
        own: NodeId,
        narrow: &Subset<'c>,
    ) -> bool {
        let wide_node = self.node(wide);
        let own_node = self.node(own);
        if wide_node
            .parts
            .keys()
            .chain(own_node.parts.keys())
            .any(|part| matches!(part, Part::Matching(_)))
        {
            return false;
        }
        let wide_others = wide_node.first(&Part::Others);
        let is_tag = |name: &str| tags.iter().any(|tag| tag.property == name);
        let accepts =
            |(name, property): (&str, NodeId)| match (narrow.tag(name), self.property(own, name)) {
                (Some(tag), _) => {
                    let value = Subset::only(narrow.whole, &Literal::String(tag.value.to_owned()));
                    (is_tag(name)
                        || self.requires(narrow, name)
                        || !self.is_ever_required(property))
                        && self
                            .values
                            .schema(property)
                            .is_some_and(|schema| self.covers(schema, &value))
                }
                (None, Some(own)) => self.holder_includes(property, own),
                (None, None) => self.is_harmless_addition(name, property, own_node, narrow),
            };
        let is_declared = |name: &str| is_tag(name) || self.property(wide, name).is_some();
        let is_kept = |(name, own): (&str, NodeId)| {
            is_declared(name) || wide_others.is_some_and(|others| self.holder_includes(others, own))
        };
        let accepts_others = || match (wide_others, own_node.first(&Part::Others)) {
            _ if own_node.has(Topic::Closed) => true,
            (Some(wide), Some(own)) => self.holder_includes(wide, own),
            (Some(wide), None) => {
                self.values.schema(wide).is_some_and(|values| self.values.is_any(values))
            }
            (None, _) => !wide_node.has(Topic::Closed),
        };
        narrow
            .tags
            .iter()
            .all(|tag| is_declared(tag.property) || self.property(own, tag.property).is_some())
            && properties(own_node).all(is_kept)
            && properties(wide_node).all(accepts)
            && accepts_others()
    }

    /// Returns true if each value of a subset has this value of a discriminator.
    pub(super) fn has_tag(self, narrow: &Subset<'c>, tag: Tag<'c>) -> bool {
        if let Some(own) = narrow.tag(tag.property) {
            return own == tag;
        }
        let Some(property) = narrow.schema().and_then(|own| self.property(own, tag.property))
        else {
            return false;
        };
        let only = Constraint::listed([&Literal::String(tag.value.to_owned())]);
        let has_value =
            |schema| Subset::all_of(self.values.graph, schema).constraints.implies(&only);
        self.requires(narrow, tag.property)
            && !self.node(property).has(Topic::Nullable)
            && self.values.schema(property).is_some_and(has_value)
    }

    /// Returns true if each object of a subset has a property.
    pub(super) fn requires(self, narrow: &Subset<'c>, name: &str) -> bool {
        narrow.layers.iter().any(|layer| {
            self.node(*layer).data.required.iter().any(|required| required == name)
                || self
                    .property(*layer, name)
                    .is_some_and(|property| self.node(property).has(Topic::Required))
        })
    }

    pub(super) fn property(self, object: NodeId, name: &str) -> Option<NodeId> {
        self.node(object).first(&Part::Property(name.to_owned()))
    }

    /// Returns true for a property that the narrow object lacks, if the new version adds it and no
    /// old value conflicts with it. Senders are assumed to use only the properties that their
    /// schema mentions.
    fn is_harmless_addition(
        self,
        name: &str,
        property: NodeId,
        own: &Node,
        narrow: &Subset<'c>,
    ) -> bool {
        let fits_old_values = || match own.first(&Part::Others) {
            Some(others) => self.holder_includes(property, others),
            None => own.has(Topic::Closed) || !self.values.mentions(narrow.whole, name),
        };
        self.wide_side == Side::New && !self.is_ever_required(property) && fits_old_values()
    }

    /// Like [`includes`](Self::includes), for the nodes of two properties or items.
    fn holder_includes(self, wide: NodeId, narrow: NodeId) -> bool {
        let (Some(wide_schema), Some(narrow_schema)) =
            (self.values.schema(wide), self.values.schema(narrow))
        else {
            return false;
        };
        let wide = self.node(wide);
        let narrow = self.node(narrow);
        let holds = |topic: &Topic| match topic {
            _ if wide.facts.get(topic) == narrow.facts.get(topic) => true,
            Topic::Required => narrow.has(topic),
            Topic::Nullable => {
                wide.has(topic)
                    || self.covers(wide_schema, &Subset::only(narrow_schema, &Literal::Null))
            }
            _ => false,
        };
        wide.facts.keys().chain(narrow.facts.keys()).all(holds)
            && self.includes(wide_schema, narrow_schema)
    }

    fn is_ever_required(self, property: NodeId) -> bool {
        let topics = [Topic::Required, Topic::RequiredInRequests, Topic::RequiredInResponses];
        topics.iter().any(|topic| self.node(property).has(topic))
    }
}

fn properties(object: &Node) -> impl Iterator<Item = (&str, NodeId)> {
    object.firsts().filter_map(|(part, node)| match part {
        Part::Property(name) => Some((name.as_str(), node)),
        _ => None,
    })
}
