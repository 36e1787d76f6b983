//! Finds the cycles of a graph and orders its nodes, without recursion.

/// Returns strongly connected components with more than one node, and single nodes with an edge to
/// themselves. Nodes are in ascending order.
pub fn circles(nodes: &[usize], edges: &[Vec<usize>]) -> Vec<Vec<usize>> {
    let has_loop = |node: &usize| edges.get(*node).is_some_and(|edges| edges.contains(node));
    let mut found = components(nodes, edges);
    found.retain(|component| component.len() > 1 || component.iter().any(has_loop));
    found
}

/// Returns all strongly connected components, each after the ones that it leads to.
///
/// This is Kosaraju's algorithm: the node that a search leaves last shares its component with all
/// remaining nodes that lead to it.
pub fn components(nodes: &[usize], edges: &[Vec<usize>]) -> Vec<Vec<usize>> {
    let mut remaining = slots(nodes, edges, &Vec::new());
    for node in nodes {
        for next in edges.get(*node).into_iter().flatten() {
            if let Some(Some(predecessors)) = remaining.get_mut(*next) {
                predecessors.push(*node);
            }
        }
    }

    let mut found = Vec::new();
    for root in post_order(nodes, edges).into_iter().rev() {
        let mut component = Vec::new();
        let mut waiting = vec![root];
        while let Some(node) = waiting.pop() {
            if let Some(predecessors) = remaining.get_mut(node).and_then(Option::take) {
                component.push(node);
                waiting.extend(predecessors);
            }
        }
        if !component.is_empty() {
            component.sort_unstable();
            found.push(component);
        }
    }
    found.reverse();
    found
}

/// All nodes of a graph without cycles, each after those that it leads to.
pub fn contained_first(edges: &[Vec<usize>]) -> Vec<usize> {
    post_order(&(0..edges.len()).collect::<Vec<_>>(), edges)
}

/// Returns `nodes` in the order that a depth-first search leaves them, ignoring all other nodes.
fn post_order(nodes: &[usize], edges: &[Vec<usize>]) -> Vec<usize> {
    let mut order = Vec::with_capacity(nodes.len());
    let mut unvisited = slots(nodes, edges, &());
    for start in nodes {
        let mut path = vec![(*start, 0)];
        while let Some((node, next)) = path.pop() {
            if next == 0 && unvisited.get_mut(node).and_then(Option::take).is_none() {
                continue;
            }
            match edges.get(node).and_then(|inner| inner.get(next)) {
                Some(inner) => path.extend([(node, next + 1), (*inner, 0)]),
                None => order.push(node),
            }
        }
    }
    order
}

/// Returns a slot for each node of the graph, which only has a value for `nodes`. Hashing instead
/// would slow down the many searches of a large cycle in an unoptimized build script.
fn slots<T: Clone>(nodes: &[usize], edges: &[Vec<usize>], value: &T) -> Vec<Option<T>> {
    let mut slots = vec![None; edges.len()];
    for node in nodes {
        if let Some(slot) = slots.get_mut(*node) {
            *slot = Some(value.clone());
        }
    }
    slots
}
