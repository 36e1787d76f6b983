//! The values of a schema, divided into parts that may each fit another variant of a union.

use counterpart_model::Literal;

use super::super::data::Kind;
use super::super::graph::{Graph, Node, NodeId, Part};
use super::super::topic::Topic;
use crate::constraints::{Constraint, Constraints, JsonTypes};

/// The value of a discriminator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Tag<'g> {
    pub property: &'g str,
    pub value: &'g str,
}

/// Some values of a schema. Whatever a subset lacks of the schema's keywords makes it larger, so a
/// proof stays sound.
#[derive(Debug, Clone)]
pub(super) struct Subset<'g> {
    /// The schema that was divided.
    pub whole: NodeId,
    /// A schema, and then the alternatives of its conditions that the values satisfy. Empty for a
    /// single value.
    pub layers: Vec<NodeId>,
    pub constraints: Constraints,
    /// The discriminators that selected the schema.
    pub tags: Vec<Tag<'g>>,
}

impl<'g> Subset<'g> {
    pub(super) fn all_of(graph: &Graph, schema: NodeId) -> Self {
        let node = graph.node(schema);
        // The constraints of these schemas apply to a converted value, not to the one that is sent.
        let constraints = if node.has(Topic::Quoted) || node.has(Topic::Trimmed) {
            Constraints::from_iter([Constraint::Type(
                node.data.constraints.types().or(JsonTypes::STRING),
            )])
        } else {
            node.data.constraints.clone()
        };
        Self { whole: schema, layers: vec![schema], constraints, tags: Vec::new() }
    }

    pub(super) fn only(whole: NodeId, value: &Literal) -> Self {
        let constraints = Constraints::from_iter([Constraint::listed([value])]);
        Self { whole, layers: Vec::new(), constraints, tags: Vec::new() }
    }

    /// The values of a variant, with `null` as a subset of its own.
    pub(super) fn of_variant(
        graph: &Graph,
        whole: NodeId,
        variant: NodeId,
        tags: &[Tag<'g>],
    ) -> Option<Vec<Self>> {
        let variant = graph.node(variant);
        let values = Self {
            whole,
            tags: tags.to_vec(),
            ..Self::all_of(graph, variant.first(&Part::Schema)?)
        };
        let null = variant.has(Topic::Nullable).then(|| Self::only(whole, &Literal::Null));
        Some([values].into_iter().chain(null).collect())
    }

    pub(super) fn schema(&self) -> Option<NodeId> {
        self.layers.first().copied()
    }

    pub(super) fn tag(&self, property: &str) -> Option<Tag<'g>> {
        self.tags.iter().copied().find(|tag| tag.property == property)
    }

    /// Smaller subsets that together have all values: variants, alternatives of a condition, or
    /// single values.
    pub(super) fn divide(&self, graph: &'g Graph) -> Option<Vec<Self>> {
        let last = graph.node(*self.layers.last()?);
        if last.data.kind.is_some_and(Kind::is_union) {
            let mut all = Vec::new();
            for (part, variant) in last.variants() {
                let tags: Vec<Tag<'g>> = self.tags.iter().copied().chain(tag(last, part)).collect();
                all.extend(Self::of_variant(graph, self.whole, variant, &tags)?);
            }
            return Some(all);
        }
        if let Some(values) = self.constraints.values() {
            return Some(values.iter().map(|value| Self::only(self.whole, value)).collect());
        }
        let condition = ALTERNATIVES.iter().find_map(|part| last.first(part))?;
        let narrowed = |(_, alternative)| Self {
            layers: [self.layers.as_slice(), &[alternative]].concat(),
            constraints: self.constraints.and(&graph.node(alternative).data.constraints),
            ..self.clone()
        };
        Some(graph.node(condition).variants().map(narrowed).collect())
    }
}

/// The conditions that have alternatives. Lowering makes them of unions whose variants have the
/// same Rust type.
pub(super) static ALTERNATIVES: [Part; 2] = [Part::Condition("anyOf"), Part::Condition("oneOf")];

/// The tag that all values of a variant have. With a selector, values without it are valid too.
pub(super) fn tag<'g>(union: &'g Node, part: &'g Part) -> Option<Tag<'g>> {
    let Part::Variant(value) = part else { return None };
    let property = union.data.discriminator.as_deref().filter(|_| !union.has_selector())?;
    Some(Tag { property, value })
}
