//! Finds the tags of a union that has no discriminator in the model, as in
//! `oneOf: [{ type: string }, Dot, Line]`, where each object has its own constant `kind`.

use counterpart_model::Literal;

use super::super::graph::{Graph, Node, NodeId, Part};
use super::super::topic::Topic;
use super::Pairing;

/// A variant, and the part that lists it.
pub(super) type Listed<'g> = (&'g Part, NodeId);

/// Returns each required property of a variant that has listed values, with each value as JSON.
pub(super) fn of_variant(graph: &Graph, variant: NodeId) -> Vec<(&str, &str)> {
    let schema = |holder: NodeId| Some(graph.node(graph.node(holder).first(&Part::Schema)?));
    let mut tags = Vec::new();
    for (part, nodes) in schema(variant).into_iter().flat_map(|object| &object.parts) {
        if let (Part::Property(name), [property]) = (part, &nodes[..])
            && graph.node(*property).has(Topic::Required)
        {
            let values = schema(*property).map_or_default(|schema| schema.texts(Topic::ENUM));
            tags.extend(values.into_iter().map(|value| (name.as_str(), value)));
        }
    }
    tags
}

/// Pairs the variants of a union that only has a discriminator in one version. Returns `None` for
/// other nodes, and if no variant keeps its tag.
pub(super) fn pair_variants<'g>(
    graph: &'g Graph,
    unions: [&'g Node; 2],
) -> Option<Pairing<Listed<'g>>> {
    let names = unions.map(|union| union.data.discriminator.as_deref());
    let ([Some(name), None] | [None, Some(name)]) = names else { return None };
    // A selector can choose among variants that overlap, so losing it changes more.
    if unions.iter().any(|one| one.has_selector()) {
        return None;
    }

    let [old, new] = unions.map(|union| union.variants().collect());
    let mut pairing = Pairing::new(old, new);
    pairing.by(|(part, variant)| {
        if let Part::Variant(tag) = part {
            return Some(Literal::String(tag.clone()).to_json());
        }
        let own = of_variant(graph, variant).into_iter().find(|(property, _)| *property == name);
        own.map(|(_, value)| value.to_owned())
    });

    // A variant with several tags is listed once for each.
    let paired: Vec<NodeId> = pairing.pairs.iter().flatten().map(|(_, node)| *node).collect();
    pairing.gone.retain(|(_, node)| !paired.contains(node));
    pairing.come.retain(|(_, node)| !paired.contains(node));
    (!paired.is_empty()).then_some(pairing)
}
