//! Operations that take precedence for certain values of path parameters: `/pets/mine` over
//! `/pets/{id}`.

use std::collections::BTreeMap;

use counterpart_model::{Contract, Kind, Operation, PathPart, PathSegment, PathTemplate};

/// A segment without the names of its parameters.
type Shape<'c> = Vec<Option<&'c str>>;

/// The operations that can take precedence over others, as a tree of their paths. Comparing each
/// path with all others would take most of the time for thousands of paths.
pub(super) struct Rivals<'c> {
    operations: Vec<&'c Operation>,
    /// For each beginning of a path, the positions in `operations` by the segment that follows.
    branches: BTreeMap<Vec<Shape<'c>>, BTreeMap<Shape<'c>, Vec<usize>>>,
}

impl<'c> Rivals<'c> {
    pub(super) fn new(contract: &'c Contract) -> Self {
        let served = contract
            .operations
            .iter()
            .filter(|one| one.is_served() && one.policy.pass_through.is_none());
        let operations = served.filter(|one| one.path.query.is_empty()).collect();
        let mut rivals = Self { operations, branches: BTreeMap::new() };
        for (position, &operation) in rivals.operations.iter().enumerate() {
            let mut beginning = Vec::new();
            for segment in operation.path.segments.iter().map(shape) {
                let branches = rivals.branches.entry(beginning.clone()).or_default();
                branches.entry(segment.clone()).or_default().push(position);
                beginning.push(segment);
            }
        }
        rivals
    }

    /// The paths that take precedence over the path of an operation if its parameters have certain
    /// values. Clients refuse these values, because the server would call the handler of another
    /// operation.
    pub(super) fn of(&self, operation: &'c Operation) -> Vec<&'c PathTemplate> {
        let others =
            self.candidates(operation).into_iter().filter(|other| other.method == operation.method);
        others.map(|other| &other.path).filter(|path| takes_precedence(path, operation)).collect()
    }

    /// The operations whose paths branch off at a segment that is not plain text, in the order of
    /// the contract.
    pub(super) fn candidates(&self, operation: &'c Operation) -> Vec<&'c Operation> {
        if operation.policy.pass_through.is_some() {
            return self.operations.clone();
        }
        let mut beginning: Vec<Shape<'c>> = Vec::new();
        let mut positions: Vec<usize> = Vec::new();
        for own in operation.path.segments.iter().map(shape) {
            if !matches!(own.as_slice(), [Some(_)]) {
                let others = self
                    .branches
                    .get(&beginning)
                    .into_iter()
                    .flatten()
                    .filter(|(next, _)| **next != own);
                positions.extend(others.flat_map(|(_, positions)| positions));
            }
            beginning.push(own);
        }
        positions.sort_unstable();
        positions
            .into_iter()
            .filter_map(|position| self.operations.get(position).copied())
            .collect()
    }
}

fn shape(segment: &PathSegment) -> Shape<'_> {
    segment
        .parts
        .iter()
        .map(|part| if let PathPart::Literal(text) = part { Some(text.as_str()) } else { None })
        .collect()
}

fn takes_precedence(other: &PathTemplate, operation: &Operation) -> bool {
    let own = &operation.path.segments;
    if let (Some(_), [prefix @ .., _]) = (&operation.policy.pass_through, own.as_slice()) {
        let mut pairs = other.segments.iter().zip(prefix);
        return other.segments.len() > prefix.len()
            && pairs.all(|(other, own)| is_same(other, own) || may_equal(own, other, operation));
    }
    if own.len() != other.segments.len() {
        return false;
    }
    let mut differing =
        other.segments.iter().zip(own).filter(|(other, own)| !is_same(other, own)).peekable();
    differing.peek().is_some_and(|(other, own)| rank(other) > rank(own))
        && differing.all(|(other, own)| may_equal(own, other, operation))
}

/// Whether two segments are equal except for the names of their parameters.
fn is_same(left: &PathSegment, right: &PathSegment) -> bool {
    left.parts.len() == right.parts.len()
        && left.parts.iter().zip(&right.parts).all(|pair| match pair {
            (PathPart::Literal(left), PathPart::Literal(right)) => left == right,
            (PathPart::Parameter(_), PathPart::Parameter(_)) => true,
            _ => false,
        })
}

/// Servers prefer a segment without parameters, and then the one with the longest text around them.
fn rank(segment: &PathSegment) -> (bool, usize) {
    let length = |part: &PathPart| if let PathPart::Literal(text) = part { text.len() } else { 0 };
    let is_literal = segment.parts.iter().all(|part| matches!(part, PathPart::Literal(_)));
    (is_literal, segment.parts.iter().map(length).sum())
}

/// Whether parameters may have values with which a segment fits another one.
fn may_equal(segment: &PathSegment, other: &PathSegment, operation: &Operation) -> bool {
    let [PathPart::Literal(text)] = &*other.parts else { return true };
    match &*segment.parts {
        [PathPart::Parameter(name)] => {
            let parameter =
                operation.parameters.iter().find(|parameter| parameter.name.wire == *name);
            let is_number = parameter
                .is_some_and(|parameter| matches!(parameter.kind, Kind::Whole | Kind::Bare));
            !is_number || text.starts_with(|first: char| first.is_ascii_digit())
        }
        [PathPart::Literal(_)] => false,
        parts => parts
            .iter()
            .all(|part| if let PathPart::Literal(own) = part { text.contains(own) } else { true }),
    }
}
