//! The order in which a server checks a request: the default, and `order` of a contract.

use super::super::context::Lowering;
use super::faults::{find, names};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::Phase;

/// The phases in their default order.
const PHASES: &[(&str, Phase)] = &[
    ("unauthenticated", Phase::Unauthenticated),
    ("not-provisioned", Phase::NotProvisioned),
    ("parameter", Phase::Parameter),
    ("cursor", Phase::Cursor),
    ("gate", Phase::Gate),
    ("not-acceptable", Phase::NotAcceptable),
    ("media-type", Phase::MediaType),
    ("too-large", Phase::TooLarge),
    ("unreadable", Phase::Unreadable),
    ("reject", Phase::Reject),
    ("shape", Phase::Shape),
    ("constraint", Phase::Constraint),
];

fn phase_name(phase: Phase) -> &'static str {
    PHASES.iter().find(|(_, known)| *known == phase).map_or("reject", |(name, _)| name)
}

pub(in super::super) fn default_order() -> Vec<Phase> {
    let mut order: Vec<Phase> = PHASES.iter().map(|(_, phase)| *phase).collect();
    insert_reject_shape(&mut order);
    order
}

/// Rejected shapes are checked directly after the shape, so that a body of the wrong type is not
/// reported as empty.
fn insert_reject_shape(order: &mut Vec<Phase>) {
    let at = order.iter().position(|phase| *phase == Phase::Shape).map_or(order.len(), |at| at + 1);
    order.insert(at, Phase::RejectShape);
}

/// Reads `order`. Missing phases are added before the first phase that depends on them, or at the
/// end.
pub(super) fn order<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Vec<Phase> {
    let mut order: Vec<Phase> = Vec::new();
    for (name, at) in lowering.x_texts(node) {
        if !lowering.x_known(at, name, &names(PHASES)) {
            continue;
        }
        let Some(phase) = find(PHASES, name) else { continue };
        if order.contains(&phase) {
            misplaced(lowering, at, format!("phase `{name}` is listed twice"));
        } else {
            order.push(phase);
        }
    }
    dependencies(lowering, node, &order);
    complete(&mut order);
    insert_reject_shape(&mut order);
    order
}

fn complete(order: &mut Vec<Phase>) {
    for (_, phase) in PHASES {
        if !order.contains(phase) {
            let at = order.iter().position(|other| is_before(*phase, *other));
            order.insert(at.unwrap_or(order.len()), *phase);
        }
    }
}

/// Pairs of phases with a fixed order, because the second one needs the result of the first.
const BEFORE: &[(Phase, Phase)] = &[
    (Phase::Unauthenticated, Phase::Gate),
    (Phase::Parameter, Phase::Cursor),
    (Phase::Parameter, Phase::Gate),
    (Phase::MediaType, Phase::Unreadable),
    (Phase::TooLarge, Phase::Unreadable),
    (Phase::Unreadable, Phase::Reject),
    (Phase::Unreadable, Phase::Shape),
    (Phase::Shape, Phase::Constraint),
];

/// Returns `true` if one phase must come before another, directly or through other phases.
fn is_before(first: Phase, second: Phase) -> bool {
    BEFORE.iter().any(|(before, behind)| {
        *before == first && (*behind == second || is_before(*behind, second))
    })
}

/// Reports pairs in the wrong order, without those that follow from other pairs.
fn dependencies<'a>(lowering: &mut Lowering<'a>, node: Node<'a>, order: &[Phase]) {
    let is_next = |first, second| {
        is_before(first, second)
            && !order.iter().any(|other| is_before(first, *other) && is_before(*other, second))
    };
    for (at, second) in order.iter().enumerate() {
        for first in order.iter().skip(at + 1).filter(|first| is_next(**first, *second)) {
            let message = format!(
                "phase `{}` must come before `{}`",
                phase_name(*first),
                phase_name(*second)
            );
            misplaced(lowering, node, message);
        }
    }
}

fn misplaced(lowering: &mut Lowering<'_>, node: Node<'_>, message: String) {
    lowering.diagnostics.push(
        Diagnostic::error(codes::policy::ORDER, message).at(node.place(), "invalid phase order"),
    );
}

#[cfg(test)]
mod tests {
    use super::{BEFORE, PHASES, Phase, complete, is_before};

    #[test]
    fn default_order_is_valid() {
        let place = |phase: Phase| PHASES.iter().position(|(_, known)| *known == phase);
        assert!(BEFORE.iter().all(|(first, second)| place(*first) < place(*second)));
    }

    #[test]
    fn omitted_phases_come_before_dependent_ones() {
        for (_, named) in PHASES {
            let mut order = vec![*named];
            complete(&mut order);
            assert_eq!(order.len(), PHASES.len());
            for (at, second) in order.iter().enumerate() {
                let behind = order.iter().skip(at + 1).find(|first| is_before(**first, *second));
                assert_eq!(behind, None, "before {second:?} in {order:?}");
            }
        }
    }
}
