//! Finds the query parameters that moved into, out of or between exploded objects.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::Place;

use super::super::graph::{Graph, Node, NodeId, Part, Role};

/// The names by which query parameters are paired.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum QueryNames {
    Sent,
    /// The rule of 0.1, under which a regrouped parameter is removed and added.
    Declared,
}

/// The parameters of two versions of an operation that can only be compared by their names on the
/// wire.
pub(super) struct Regrouping<'g> {
    /// The parameters that have gained or lost one of those names to another parameter.
    pub parts: BTreeSet<&'g Part>,
    /// The old and the new node for each name that these parameters send.
    pub names: BTreeMap<&'g str, [Option<NodeId>; 2]>,
}

impl<'g> Regrouping<'g> {
    pub(super) fn new(graph: &'g Graph, operations: [&'g Node; 2]) -> Self {
        let versions = operations.map(|operation| query(graph, operation));
        let mut parts = BTreeSet::new();
        // Two objects can have a name in common, which must not count as a move.
        let [old, new] = &versions;
        for (name, part, _) in old.iter().filter(|(name, part, _)| !sends(new, name, part)) {
            let moved = new.iter().filter(|(other, to, _)| other == name && !sends(old, name, to));
            parts.extend(moved.flat_map(|(_, to, _)| [*part, *to]));
        }

        let mut names: BTreeMap<&str, [Option<NodeId>; 2]> = BTreeMap::new();
        for (side, version) in versions.into_iter().enumerate() {
            for (name, _, node) in version.into_iter().filter(|(_, part, _)| parts.contains(part)) {
                names.entry(name).or_default()[side] = Some(node);
            }
        }
        Self { parts, names }
    }
}

/// A name in a query, the parameter that sends it, and its node.
type Name<'g> = (&'g str, &'g Part, NodeId);

fn query<'g>(graph: &'g Graph, operation: &'g Node) -> Vec<Name<'g>> {
    let mut names = Vec::new();
    for (part, id) in operation.firsts() {
        let node = graph.node(id);
        if let Some(exploded) = &node.data.exploded {
            names.extend(exploded.iter().map(|(name, id)| (name.as_str(), part, *id)));
        } else if let Role::Parameter(Place::Query, name) = &node.role {
            names.push((name.as_str(), part, id));
        }
    }
    names
}

fn sends(query: &[Name<'_>], name: &str, part: &Part) -> bool {
    query.iter().any(|(other, sender, _)| *other == name && *sender == part)
}
