//! Finds the nodes of a graph that mean the same.
//!
//! Nodes with the same facts and the same kinds of parts begin in one class. A class is then split
//! as long as parts of its nodes are of different classes. Schemas that contain themselves need no
//! special treatment in this way.
//!
//! Each round only looks at the holders of nodes that moved in the round before, so a long chain of
//! schemas takes linear time.

use std::collections::{BTreeMap, HashMap};
use std::hash::Hash;

use super::graph::{Graph, Node, NodeId, Part};

/// A number for each node. Nodes with the same number mean the same.
#[derive(Debug, Clone)]
pub(super) struct Classes {
    of_nodes: Vec<usize>,
    /// The number of nodes in each class.
    sizes: Vec<usize>,
}

impl Classes {
    /// Classes by facts, in which remarks make no difference.
    pub(super) fn by_facts(graph: &Graph) -> Self {
        Self::refined(graph, graph.nodes().iter().map(|node| (&node.facts, kinds_of_parts(node))))
    }

    /// Splits these classes by the remarks of their nodes.
    pub(super) fn split_by_remarks(&self, graph: &Graph) -> Self {
        if graph.nodes().iter().all(|node| node.remarks.is_empty()) {
            return self.clone();
        }
        Self::refined(
            graph,
            self.of_nodes.iter().zip(graph.nodes()).map(|(class, node)| (class, &node.remarks)),
        )
    }

    /// The number of a node's class.
    pub(super) fn of(&self, id: NodeId) -> usize {
        self.of_nodes.get(id.0).copied().unwrap_or(usize::MAX)
    }

    /// Whether two nodes mean the same.
    pub(super) fn same(&self, one: NodeId, other: NodeId) -> bool {
        self.of(one) == self.of(other)
    }

    /// `keys` has the key of the first class for each node.
    fn refined<K: Hash + Eq>(graph: &Graph, keys: impl Iterator<Item = K>) -> Self {
        let mut numbers = HashMap::new();
        let of_nodes: Vec<usize> = keys.map(|key| number(&mut numbers, key)).collect();
        let mut classes = Self { sizes: vec![0; numbers.len()], of_nodes };
        classes.of_nodes.iter().for_each(|class| classes.sizes[*class] += 1);

        let holders = holders(graph);
        let mut open: Vec<NodeId> = holders.iter().flatten().copied().collect();
        while !open.is_empty() {
            open.sort_unstable();
            open.dedup();
            let moved = classes.split(graph, &open);
            open = moved.iter().flat_map(|node| &holders[node.0]).copied().collect();
        }
        classes
    }

    /// Sorts nodes whose parts have moved into new classes, and returns those that moved
    /// themselves.
    fn split(&mut self, graph: &Graph, nodes: &[NodeId]) -> Vec<NodeId> {
        let mut groups: BTreeMap<usize, BTreeMap<Vec<usize>, Vec<NodeId>>> = BTreeMap::new();
        for node in nodes.iter().filter(|node| self.sizes[self.of(**node)] > 1) {
            let parts = self.of_parts(graph.node(*node));
            groups.entry(self.of(*node)).or_default().entry(parts).or_default().push(*node);
        }
        let mut moved = Vec::new();
        for (class, groups) in groups {
            let mut groups: Vec<Vec<NodeId>> = groups.into_values().collect();
            // Nodes whose parts did not move keep the number. If there are none, the largest group
            // does.
            if groups.iter().map(Vec::len).sum::<usize>() == self.sizes[class] {
                groups.sort_by_key(Vec::len);
                groups.pop();
            }
            for group in groups {
                group.iter().for_each(|node| self.of_nodes[node.0] = self.sizes.len());
                self.sizes[class] -= group.len();
                self.sizes.push(group.len());
                moved.extend(group);
            }
        }
        moved
    }

    fn of_parts(&self, node: &Node) -> Vec<usize> {
        let mut key = Vec::new();
        for (part, nodes) in &node.parts {
            let start = key.len();
            key.extend(nodes.iter().map(|id| self.of(*id)));
            if !matches!(part, Part::AnyOf(_)) {
                key[start..].sort_unstable();
            }
        }
        key
    }
}

/// For each node, the nodes that have it as a part.
fn holders(graph: &Graph) -> Vec<Vec<NodeId>> {
    let mut holders = vec![Vec::new(); graph.nodes().len()];
    for (holder, node) in graph.nodes().iter().enumerate() {
        node.parts.values().flatten().for_each(|part| holders[part.0].push(NodeId(holder)));
    }
    holders
}

/// Numbers keys in the order in which they are met.
fn number<K: Hash + Eq>(numbers: &mut HashMap<K, usize>, key: K) -> usize {
    let next = numbers.len();
    *numbers.entry(key).or_insert(next)
}

fn kinds_of_parts(node: &Node) -> Vec<(&Part, usize)> {
    node.parts.iter().map(|(part, nodes)| (part, nodes.len())).collect()
}
