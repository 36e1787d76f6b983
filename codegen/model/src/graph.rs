//! Finds the cycles of a graph and orders its nodes, without recursion.

use std::collections::HashSet;

/// Returns strongly connected components with more than one node, and single nodes with an edge to
/// themselves. Nodes are in ascending order.
pub fn circles(nodes: &[usize], edges: &[Vec<usize>]) -> Vec<Vec<usize>> {
    let has_loop = |node: &usize| edges.get(*node).is_some_and(|edges| edges.contains(node));
    let mut found = components(nodes, edges);
    found.retain(|component| component.len() > 1 || component.iter().any(has_loop));
    found
}

/// Returns all strongly connected components, each after the ones that it leads to.
pub fn components(nodes: &[usize], edges: &[Vec<usize>]) -> Vec<Vec<usize>> {
    let mut search = Search {
        edges,
        within: vec![false; edges.len()],
        index: vec![0; edges.len()],
        low: vec![0; edges.len()],
        on_stack: vec![false; edges.len()],
        stack: Vec::new(),
        next: 1,
        found: Vec::new(),
    };
    for node in nodes {
        if let Some(within) = search.within.get_mut(*node) {
            *within = true;
        }
    }
    for node in nodes {
        if at(&search.index, *node) == 0 {
            search.visit(*node);
        }
    }
    search.found
}

/// All nodes of a graph without cycles, each after those that it leads to.
pub fn contained_first(edges: &[Vec<usize>]) -> Vec<usize> {
    let mut order = Vec::with_capacity(edges.len());
    let mut found = HashSet::new();
    for start in 0..edges.len() {
        let mut path = vec![(start, 0)];
        while let Some((node, next)) = path.pop() {
            if next == 0 && !found.insert(node) {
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

/// Tarjan's algorithm with an explicit stack.
struct Search<'e> {
    edges: &'e [Vec<usize>],
    within: Vec<bool>,
    index: Vec<usize>,
    low: Vec<usize>,
    on_stack: Vec<bool>,
    stack: Vec<usize>,
    next: usize,
    found: Vec<Vec<usize>>,
}

fn at(numbers: &[usize], node: usize) -> usize {
    numbers.get(node).copied().unwrap_or_default()
}

fn set<T>(slots: &mut [T], node: usize, value: T) {
    if let Some(slot) = slots.get_mut(node) {
        *slot = value;
    }
}

impl Search<'_> {
    fn enter(&mut self, node: usize) {
        set(&mut self.index, node, self.next);
        set(&mut self.low, node, self.next);
        self.next += 1;
        self.stack.push(node);
        set(&mut self.on_stack, node, true);
    }

    fn visit(&mut self, root: usize) {
        self.enter(root);
        let mut way = vec![(root, 0_usize)];
        while let Some((node, edge)) = way.pop() {
            let next = self.edges.get(node).and_then(|edges| edges.get(edge)).copied();
            let Some(next) = next else {
                self.leave(node);
                if let Some((parent, _)) = way.last() {
                    let low = at(&self.low, *parent).min(at(&self.low, node));
                    set(&mut self.low, *parent, low);
                }
                continue;
            };
            way.push((node, edge + 1));
            if !self.within.get(next).copied().unwrap_or_default() {
                continue;
            }
            if at(&self.index, next) == 0 {
                self.enter(next);
                way.push((next, 0));
            } else if self.on_stack.get(next).copied().unwrap_or_default() {
                let low = at(&self.low, node).min(at(&self.index, next));
                set(&mut self.low, node, low);
            }
        }
    }

    fn leave(&mut self, node: usize) {
        if at(&self.low, node) != at(&self.index, node) {
            return;
        }
        let mut component = Vec::new();
        while let Some(top) = self.stack.pop() {
            set(&mut self.on_stack, top, false);
            component.push(top);
            if top == node {
                break;
            }
        }
        component.sort_unstable();
        self.found.push(component);
    }
}
