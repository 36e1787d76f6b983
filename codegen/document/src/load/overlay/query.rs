//! Evaluates JSONPath (RFC 9535), without slices and functions.

use crate::load::node::{Kind, Node};
use std::cmp::Ordering;
use std::collections::HashSet;

/// `$.paths.*`, or `@.name` in a filter.
#[derive(Debug)]
pub(super) struct Query {
    pub(super) is_absolute: bool,
    pub(super) segments: Vec<Segment>,
}

#[derive(Debug)]
pub(super) struct Segment {
    /// `..`: the selectors apply at any depth.
    pub(super) is_deep: bool,
    pub(super) selectors: Vec<Selector>,
    /// The segment as it's written.
    pub(super) text: String,
}

#[derive(Debug)]
pub(super) enum Selector {
    Name(String),
    /// Negative indices count from the end.
    Index(isize),
    All,
    Filter(Filter),
}

#[derive(Debug)]
pub(super) enum Filter {
    Or(Vec<Self>),
    And(Vec<Self>),
    Not(Box<Self>),
    Exists(Query),
    /// Holds if the order of the operands is one of these. `None` stands for different values
    /// without an order.
    Compare(Operand, &'static [Option<Ordering>], Operand),
}

#[derive(Debug)]
pub(super) enum Operand {
    Query(Query),
    String(String),
    Number(String),
    Bool(bool),
    Null,
}

/// The document that a query is evaluated in.
#[derive(Clone, Copy)]
pub(super) struct Scope<'s, 'a> {
    pub(super) root: Node<'a>,
    /// Returns the target of a reference that the query should look behind.
    pub(super) target: &'s dyn Fn(Node<'a>) -> Option<Node<'a>>,
}

impl<'a> Scope<'_, 'a> {
    /// A scope in which `$ref` is an ordinary property, as it is for an overlay's actions.
    pub(super) fn plain(root: Node<'a>) -> Self {
        Self { root, target: &|_| None }
    }

    fn with_targets(self, nodes: Vec<Node<'a>>) -> Vec<Node<'a>> {
        nodes.into_iter().flat_map(|node| [Some(node), (self.target)(node)]).flatten().collect()
    }

    fn with_descendants(self, mut waiting: Vec<Node<'a>>) -> Vec<Node<'a>> {
        let mut found = Vec::new();
        let mut seen = HashSet::new();
        while let Some(node) = waiting.pop() {
            if !node.is_empty() && seen.insert(node) {
                found.push(node);
                waiting.extend(node.children().chain((self.target)(node)));
            }
        }
        found
    }
}

impl Query {
    pub(super) fn select<'a>(&self, current: Node<'a>, scope: Scope<'_, 'a>) -> Vec<Node<'a>> {
        let start = if self.is_absolute { scope.root } else { current };
        self.segments.iter().fold(vec![start], |nodes, segment| segment.select(nodes, scope))
    }

    /// The `$ref` of an object in which the next segment finds nothing, if the query ends in this
    /// way.
    pub(super) fn reference_in_the_way<'a>(&self, root: Node<'a>) -> Option<&'a str> {
        let mut nodes = vec![root];
        for segment in &self.segments {
            let next = segment.select(nodes.clone(), Scope::plain(root));
            if next.is_empty() {
                return nodes.into_iter().find_map(|node| node.get_str("$ref"));
            }
            nodes = next;
        }
        None
    }
}

impl Segment {
    /// Returns true if the segment selects at most one value.
    pub(super) fn is_singular(&self) -> bool {
        !self.is_deep && matches!(self.selectors[..], [Selector::Name(_) | Selector::Index(_)])
    }

    pub(super) fn select<'a>(&self, nodes: Vec<Node<'a>>, scope: Scope<'_, 'a>) -> Vec<Node<'a>> {
        let parents =
            if self.is_deep { scope.with_descendants(nodes) } else { scope.with_targets(nodes) };
        let mut found = Vec::new();
        for parent in parents {
            self.selectors.iter().for_each(|selector| selector.select(parent, scope, &mut found));
        }
        found
    }
}

impl Selector {
    fn select<'a>(&self, parent: Node<'a>, scope: Scope<'_, 'a>, found: &mut Vec<Node<'a>>) {
        match self {
            Self::Name(name) => found.extend(parent.get(name)),
            Self::Index(index) => {
                let at = usize::try_from(*index)
                    .ok()
                    .or_else(|| parent.len().checked_add_signed(*index));
                // `[200]` is a common spelling of `['200']`.
                found.extend(
                    at.and_then(|at| parent.item(at)).or_else(|| parent.get(&index.to_string())),
                );
            }
            Self::All => found.extend(parent.children()),
            Self::Filter(filter) => {
                found.extend(parent.children().filter(|child| filter.holds(*child, scope)));
            }
        }
    }
}

impl Filter {
    fn holds<'a>(&self, current: Node<'a>, scope: Scope<'_, 'a>) -> bool {
        match self {
            Self::Or(all) => all.iter().any(|filter| filter.holds(current, scope)),
            Self::And(all) => all.iter().all(|filter| filter.holds(current, scope)),
            Self::Not(filter) => !filter.holds(current, scope),
            Self::Exists(query) => !query.select(current, scope).is_empty(),
            Self::Compare(left, orders, right) => {
                let [left, right] = [left, right].map(|operand| operand.value(current, scope));
                orders.contains(&order(left, right))
            }
        }
    }
}

/// An operand's value, with its node if it's in the document.
type Compared<'v> = (Kind<'v>, Option<Node<'v>>);

impl Operand {
    fn value<'v, 'a: 'v>(
        &'v self,
        current: Node<'a>,
        scope: Scope<'_, 'a>,
    ) -> Option<Compared<'v>> {
        Some(match self {
            Self::Query(query) => compared(*query.select(current, scope).first()?),
            Self::String(text) => (Kind::String(text), None),
            Self::Number(text) => (Kind::Number(text), None),
            Self::Bool(value) => (Kind::Bool(*value), None),
            Self::Null => (Kind::Null, None),
        })
    }
}

fn compared(node: Node<'_>) -> Compared<'_> {
    (node.kind(), Some(node))
}

pub(super) fn have_equal_content(left: Option<Node<'_>>, right: Option<Node<'_>>) -> bool {
    order(left.map(compared), right.map(compared)) == Some(Ordering::Equal)
}

/// Compares two values, either of which can be missing. Arrays and objects are equal if their
/// content is.
fn order(left: Option<Compared<'_>>, right: Option<Compared<'_>>) -> Option<Ordering> {
    let is_equal = |left, right| have_equal_content(Some(left), right);
    let are_equal = match (left, right) {
        (Some((Kind::Number(left), _)), Some((Kind::Number(right), _))) => {
            return left.parse::<f64>().ok()?.partial_cmp(&right.parse().ok()?);
        }
        (Some((Kind::String(left), _)), Some((Kind::String(right), _))) => {
            return Some(left.cmp(right));
        }
        (Some((left_kind, Some(left))), Some((right_kind, Some(right)))) => {
            left_kind == right_kind
                && left.len() == right.len()
                && left.items().zip(right.items()).all(|(one, other)| is_equal(one, Some(other)))
                && left.members().all(|member| is_equal(member.value, right.get(member.name)))
        }
        _ => left.map(|(kind, _)| kind) == right.map(|(kind, _)| kind),
    };
    are_equal.then_some(Ordering::Equal)
}
