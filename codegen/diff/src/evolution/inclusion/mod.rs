//! Relations between the values that schemas accept.
//!
//! Deciding them in general is too expensive, so each test covers the common cases, and treats any
//! other change as breaking.

mod proof;
mod replacement;
mod structure;
mod subset;

use std::cell::RefCell;
use std::collections::HashSet;

use super::classes::Classes;
use super::compare::Comparison;
use super::data::{Data, Kind};
use super::graph::{Fact, Graph, Node, NodeId, Part};
use super::topic::Topic;
pub(super) use proof::Proofs;

/// The tests compare variants in pairs. Larger unions are assumed to overlap.
const MOST_VARIANTS: usize = 200;

#[derive(Debug, Clone, Copy)]
pub(super) struct Values<'c> {
    graph: &'c Graph,
    on_wire: &'c Classes,
    proofs: &'c RefCell<Proofs>,
}

impl<'c> Values<'c> {
    pub(super) fn new(comparison: &'c Comparison<'_>) -> Self {
        Self { graph: comparison.graph, on_wire: &comparison.on_wire, proofs: &comparison.proofs }
    }

    /// Returns true if a value of `variant` could match another variant too, and the union would
    /// reject it for that.
    pub(super) fn can_overlap(self, union: NodeId, part: &Part, variant: NodeId) -> bool {
        let union = self.graph.node(union);
        if union.has_selector() {
            return part.is_variant();
        }
        let variants =
            union.parts.get(part).filter(|_| *part == Part::OneOf).map_or_default(Vec::as_slice);
        variants.len() > MOST_VARIANTS
            || variants
                .iter()
                .any(|other| *other != variant && !self.are_disjoint(variant, *other, 1))
    }

    /// Returns true if `wide` evidently accepts every value of `narrow`: it has no keyword but its
    /// type, or is a union with such a variant or an equal one.
    pub(super) fn includes_plainly(self, wide: NodeId, narrow: NodeId) -> bool {
        if self.includes_by_type(wide, narrow) {
            return true;
        }
        let Some(variants) = self.variants(wide) else { return false };
        let is_usable = |variant: &NodeId| !self.can_overlap(wide, &Part::OneOf, *variant);
        let usable: Vec<NodeId> =
            variants.into_iter().filter(is_usable).filter_map(|one| self.schema(one)).collect();
        let is_included =
            |schema: NodeId| usable.iter().any(|variant| self.includes_by_type(*variant, schema));
        let is_plain_and_included = |holder: NodeId| {
            self.graph.node(holder).facts.is_empty() && self.schema(holder).is_some_and(is_included)
        };
        is_included(narrow)
            || self.variants(narrow).is_some_and(|all| all.into_iter().all(is_plain_and_included))
    }

    /// Returns true if a caller that expects the response `plain` can read the problem.
    pub(super) fn describes(self, plain: NodeId, problem: NodeId) -> bool {
        let plain = self.graph.node(plain);
        let problem = self.graph.node(problem);
        let mut headers = plain.parts.keys().filter(|part| !part.is_media());
        let is_kept = |part: &Part| {
            plain.first(part).zip(problem.first(part)).is_some_and(|(a, b)| self.on_wire.same(a, b))
        };
        if !headers.all(is_kept) {
            return false;
        }
        if !plain.parts.keys().any(Part::is_media) {
            return true;
        }
        let media =
            problem.data.media_type.clone().and_then(|name| plain.first(&Part::Media(name)));
        let body = media.and_then(|media| self.schema(media));
        body.is_some_and(|body| {
            self.is_any(body) || self.object_describes(self.graph.node(body), problem)
        })
    }

    /// Returns true if a condition of the schema refers to a property by its name.
    pub(super) fn mentions(self, schema: NodeId, name: &str) -> bool {
        let property = Part::Property(name.to_owned());
        let mut seen = HashSet::new();
        let mut waiting = vec![schema];
        while let Some(id) = waiting.pop() {
            let node = self.graph.node(id);
            let Data { required, dependent, discriminator, .. } = &node.data;
            let mut names = required.iter().chain(dependent).chain(discriminator);
            if node.parts.contains_key(&property) || names.any(|other| other == name) {
                return true;
            }
            let applies = |part: &Part| {
                matches!(part, Part::Condition(_) | Part::Schema | Part::Section(_))
                    || part.is_variant()
            };
            let inner =
                node.parts.iter().filter(|(part, _)| applies(part)).flat_map(|(_, nodes)| nodes);
            waiting.extend(inner.filter(|inner| seen.insert(**inner)));
        }
        false
    }

    /// Returns true for the schema `{}`.
    pub(super) fn is_any(self, schema: NodeId) -> bool {
        self.plain_kind(schema) == Some(Kind::Any)
    }

    /// The type of a schema that has no other keyword.
    pub(super) fn plain_kind(self, schema: NodeId) -> Option<Kind> {
        let node = self.graph.node(schema);
        self.kind(schema).filter(|_| node.facts.len() == 1 && node.parts.is_empty())
    }

    pub(super) fn kind(self, schema: NodeId) -> Option<Kind> {
        self.graph.node(schema).data.kind
    }

    /// The schema of a property, parameter, variant or media type.
    pub(super) fn schema(self, holder: NodeId) -> Option<NodeId> {
        self.graph.node(holder).first(&Part::Schema)
    }

    fn includes_by_type(self, wide: NodeId, narrow: NodeId) -> bool {
        let is_quoted = self.graph.node(narrow).has(Topic::Quoted);
        self.on_wire.same(wide, narrow)
            || match (self.plain_kind(wide), self.kind(narrow)) {
                (Some(Kind::Any), _) | (Some(Kind::String), Some(Kind::String)) => true,
                (Some(Kind::Number), Some(Kind::Integer | Kind::Number)) => !is_quoted,
                _ => false,
            }
    }

    /// The variants of a union without a discriminator and without other keywords.
    fn variants(self, schema: NodeId) -> Option<Vec<NodeId>> {
        let node = self.graph.node(schema);
        let is_plain = node.facts.len() == 1
            && !node.parts.is_empty()
            && node.parts.keys().all(Part::is_variant);
        let variants: Vec<NodeId> = node.parts.values().flatten().copied().collect();
        (is_plain && variants.len() <= MOST_VARIANTS).then_some(variants)
    }

    /// Returns true if certainly no value is valid for two holders. `depth` is the number of
    /// objects to look into.
    fn are_disjoint(self, one: NodeId, other: NodeId, depth: usize) -> bool {
        let (Some(left), Some(right)) = (self.schema(one), self.schema(other)) else {
            return false;
        };
        let takes_null = |holder, schema| {
            self.graph.node(holder).has(Topic::Nullable) || self.kind(schema) == Some(Kind::Null)
        };
        let (Some(left_type), Some(right_type)) = (self.only_kind(left), self.only_kind(right))
        else {
            return false;
        };
        if takes_null(one, left) && takes_null(other, right) {
            return false;
        }
        let left = self.graph.node(left);
        let right = self.graph.node(right);
        match (left.facts.get(&Topic::ENUM), right.facts.get(&Topic::ENUM)) {
            _ if left_type != right_type => true,
            // Numbers have several spellings.
            (Some(Fact::Allowed(left)), Some(Fact::Allowed(right)))
                if left_type != Kind::Number =>
            {
                left.is_disjoint(right)
            }
            _ => {
                depth > 0
                    && (self.excludes(left, right, depth - 1)
                        || self.excludes(right, left, depth - 1))
            }
        }
    }

    /// Returns true if an object requires a property with which no value is valid for the other
    /// one.
    fn excludes(self, object: &Node, other: &Node, depth: usize) -> bool {
        let is_closed = other.has(Topic::Closed)
            && !other.parts.keys().any(|part| matches!(part, Part::Matching(_)));
        let mut properties = object.firsts().filter(|(part, _)| matches!(part, Part::Property(_)));
        properties.any(|(part, own)| {
            self.graph.node(own).has(Topic::Required)
                && other.first(part).map_or(is_closed, |other| self.are_disjoint(own, other, depth))
        })
    }

    /// The JSON type of all values of a schema, with integers among the numbers.
    fn only_kind(self, schema: NodeId) -> Option<Kind> {
        match self.kind(schema)? {
            Kind::Any | Kind::OneOf | Kind::AnyOf => None,
            _ if self.graph.node(schema).has(Topic::Quoted) => None,
            Kind::Integer => Some(Kind::Number),
            other => Some(other),
        }
    }

    fn object_describes(self, object: &Node, problem: &Node) -> bool {
        let is_open_object = object.facts.len() == 1 && object.data.kind == Some(Kind::Object);
        is_open_object
            && object.parts.keys().all(|part| {
                match (part, object.first(part), problem.first(part)) {
                    (Part::Property(_), Some(expected), Some(sent)) => {
                        self.property_describes(expected, sent)
                    }
                    (Part::Property(_), Some(expected), None) => !self.is_required(expected),
                    (Part::Others, Some(values), _) => {
                        self.schema(values).is_some_and(|values| self.is_any(values))
                    }
                    _ => false,
                }
            })
    }

    fn property_describes(self, expected: NodeId, sent: NodeId) -> bool {
        let Some(schema) = self.schema(expected) else { return false };
        if let Some(sent_schema) = self.schema(sent) {
            let is_nullable = |holder| self.graph.node(holder).has(Topic::Nullable);
            return (self.is_required(sent) || !self.is_required(expected))
                && (is_nullable(expected) || !is_nullable(sent))
                && self.includes_plainly(schema, sent_schema);
        }
        // The problem fixes the value, or it is the path of the request.
        let expected = self.graph.node(schema);
        let is_simple = self.plain_kind(schema).is_some()
            || expected.has(Topic::ENUM) && expected.parts.is_empty();
        is_simple && expected.data.constraints.includes(&self.graph.node(sent).data.constraints)
    }

    fn is_required(self, holder: NodeId) -> bool {
        let node = self.graph.node(holder);
        node.has(Topic::Required) || node.has(Topic::RequiredInResponses)
    }
}
