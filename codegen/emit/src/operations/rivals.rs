//! Operations that take precedence for certain values of path parameters: `/pets/mine` over `/pets/{id}`.

use counterpart_model::{Contract, Kind, Operation, PathPart, PathSegment, PathTemplate};

/// The paths that take precedence over the path of an operation if its parameters have certain values. Clients refuse
/// these values, because the server would call the handler of another operation.
pub(super) fn rivals_of<'c>(
    operation: &'c Operation,
    contract: &'c Contract,
) -> impl Iterator<Item = &'c PathTemplate> {
    let others = contract.operations.iter().filter(|other| other.is_served() && other.method == operation.method);
    let others = others.filter(|other| other.policy.pass_through.is_none());
    let others = others.map(|other| &other.path).filter(|path| path.query.is_empty());
    others.filter(|path| takes_precedence(path, operation))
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
    let mut differing = other.segments.iter().zip(own).filter(|(other, own)| !is_same(other, own)).peekable();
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
            let parameter = operation.parameters.iter().find(|parameter| parameter.name.wire == *name);
            let is_number = parameter.is_some_and(|parameter| matches!(parameter.kind, Kind::Whole | Kind::Bare));
            !is_number || text.starts_with(|first: char| first.is_ascii_digit())
        }
        [PathPart::Literal(_)] => false,
        parts => parts.iter().all(|part| if let PathPart::Literal(own) = part { text.contains(own) } else { true }),
    }
}
