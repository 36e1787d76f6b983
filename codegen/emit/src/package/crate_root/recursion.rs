//! Computes the `recursion_limit` that a contract's types need.
//!
//! To prove that a type is `Send`, rustc follows its fields until it reaches a type that's already
//! on its path, and fails with E0275 after 128 steps. A few dozen related tables are enough for
//! that. The path depends on where rustc starts, so this module computes an upper bound for all of
//! them. A limit that's higher than necessary does no harm.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use counterpart_model::rpc::{self, Cardinality, FieldKind};
use counterpart_model::{Additional, Contract, Shape, Type, graph};

const DEFAULT_LIMIT: usize = 128;

/// Steps reserved for the futures and requests around a type, and the strings inside it.
const HEADROOM: usize = 24;

// The steps that rustc 1.95 takes to get through each kind of type.
const STRUCT_OR_ENUM: usize = 1;
const OPTION: usize = 1;
const BOX: usize = 2;
const VEC_OR_BTREE_MAP: usize = 3;
const HASH_MAP: usize = 5;

/// A limit above rustc's default. It displays as the attribute that sets it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RecursionLimit(usize);

/// A reference from one type to another.
struct Edge {
    target: usize,
    steps: usize,
}

impl RecursionLimit {
    /// Returns `None` if the default is enough for an OpenAPI document's types.
    pub fn for_schemas(contract: &Contract) -> Option<Self> {
        let types = contract.types.iter().map(|(_, definition)| shape_edges(&definition.shape));
        Self::for_graph(&types.collect::<Vec<_>>())
    }

    /// Returns `None` if the default is enough for a proto's messages.
    pub fn for_messages(contract: &rpc::Contract) -> Option<Self> {
        let names = contract.messages.iter().map(|message| &message.name.wire);
        let indices: BTreeMap<&String, usize> = names.zip(0..).collect();
        let edge = |field: &rpc::Field| {
            let FieldKind::Message(name) = &field.kind else { return None };
            let wrappers = match field.cardinality {
                Cardinality::Map(_) => HASH_MAP,
                Cardinality::Repeated => VEC_OR_BTREE_MAP,
                // The worst case is a boxed variant of a `oneof`.
                Cardinality::Implicit | Cardinality::Optional | Cardinality::Required => {
                    OPTION + STRUCT_OR_ENUM + BOX
                }
            };
            Some(Edge { target: *indices.get(&name.wire)?, steps: STRUCT_OR_ENUM + wrappers })
        };
        let edges = |message: &rpc::Message| message.fields.iter().filter_map(edge).collect();
        Self::for_graph(&contract.messages.iter().map(edges).collect::<Vec<_>>())
    }

    /// Returns true if the source of a crate root sets this limit or a higher one.
    pub fn is_set_in(self, source: &str) -> bool {
        let lines = source.lines().filter(|line| line.starts_with("#![recursion_limit"));
        let mut limits = lines.filter_map(|line| line.split('"').nth(1)?.parse().ok());
        limits.any(|limit: usize| limit >= self.0)
    }

    fn for_graph(edges: &[Vec<Edge>]) -> Option<Self> {
        // Rounding up means that users rarely have to update their copy of the attribute.
        let limit = (longest_path_bound(edges) + HEADROOM).next_power_of_two();
        (limit > DEFAULT_LIMIT).then_some(Self(limit))
    }
}

impl fmt::Display for RecursionLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#![recursion_limit = \"{}\"]", self.0)
    }
}

fn shape_edges(shape: &Shape) -> Vec<Edge> {
    let mut edges = Vec::new();
    let mut add = |ty, wrappers| add_edges(ty, STRUCT_OR_ENUM + wrappers, &mut edges);
    match shape {
        Shape::Object(object) => {
            object.members.iter().for_each(|member| add(&member.ty, OPTION));
            object.patterns.iter().for_each(|pattern| add(&pattern.values, VEC_OR_BTREE_MAP));
            if let Additional::Kept { values, .. } = &object.additional {
                add(values, VEC_OR_BTREE_MAP);
            }
        }
        Shape::Tagged(_)
        | Shape::Untagged(_)
        | Shape::Newtype(_)
        | Shape::Alias(_)
        | Shape::Enum(_) => shape.parts().into_iter().for_each(|ty| add(ty, 0)),
    }
    edges
}

/// Adds an edge for each definition in `ty`. Reaching `ty` itself takes `steps`.
fn add_edges(ty: &Type, steps: usize, edges: &mut Vec<Edge>) {
    match ty {
        Type::Named(id) => edges.push(Edge { target: id.0 as usize, steps }),
        Type::Boxed(id) => add_edges(&Type::Named(*id), steps + BOX, edges),
        Type::Nullable(inner) => add_edges(inner, steps + OPTION, edges),
        Type::Array(array) => add_edges(&array.items, steps + VEC_OR_BTREE_MAP, edges),
        Type::Map(map) => add_edges(&map.values, steps + VEC_OR_BTREE_MAP, edges),
        Type::Tuple(tuple) => {
            for item in tuple.prefix.iter().chain(&tuple.rest) {
                add_edges(item, steps + STRUCT_OR_ENUM + VEC_OR_BTREE_MAP, edges);
            }
        }
        _ => {}
    }
}

/// An upper bound for the steps on any path that visits no type twice.
///
/// Finding the longest such path is NP-hard. This assumes that a path crosses each group of
/// mutually recursive types in full, and then takes the group's deepest exit.
fn longest_path_bound(edges: &[Vec<Edge>]) -> usize {
    let targets = edges.iter().map(|edges| edges.iter().map(|edge| edge.target).collect());
    let nodes: Vec<usize> = (0..edges.len()).collect();

    let mut depths = BTreeMap::new();
    for group in graph::components(&nodes, &targets.collect::<Vec<_>>()) {
        let mut deepest_exit = 0;
        // The steps of the group's types, by the set of types that they refer to in the group.
        let mut by_targets: BTreeMap<BTreeSet<usize>, Vec<usize>> = BTreeMap::new();
        for edges in group.iter().filter_map(|node| edges.get(*node)) {
            let mut targets = BTreeSet::new();
            let mut steps = 0;
            for edge in edges {
                if let Some(depth) = depths.get(&edge.target) {
                    deepest_exit = deepest_exit.max(edge.steps + depth);
                } else {
                    targets.insert(edge.target);
                    steps = steps.max(edge.steps);
                }
            }
            by_targets.entry(targets).or_default().push(steps);
        }

        // A path enters each target once, so it can't pass through all the variants of a recursive
        // union, which only lead back to the union.
        let crossing = by_targets.iter().map(|(targets, steps)| {
            steps.len().min(targets.len() + 1) * steps.iter().max().unwrap_or(&0)
        });
        let depth = crossing.sum::<usize>() + deepest_exit;
        depths.extend(group.into_iter().map(|node| (node, depth)));
    }
    depths.into_values().max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The bound for 100 types whose references take five steps each.
    fn bound(targets: fn(usize) -> Vec<usize>) -> usize {
        let edge = |target| Edge { target, steps: 5 };
        let edges = (0..100).map(|node| targets(node).into_iter().map(edge).collect());
        longest_path_bound(&edges.collect::<Vec<_>>())
    }

    #[test]
    fn rings_and_chains_count_in_full() {
        assert_eq!(bound(|node| vec![(node + 1) % 100]), 500);
        assert_eq!(bound(|node| node.checked_sub(1).into_iter().collect()), 495);
    }

    #[test]
    fn unrelated_cycles_and_variants_do_not_add_up() {
        assert_eq!(bound(|node| vec![node ^ 1]), 10);
        assert_eq!(bound(|node| if node == 0 { (1..100).collect() } else { vec![0] }), 15);
    }
}
