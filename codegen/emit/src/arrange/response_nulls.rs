//! Optional properties that allow `null`, in types that only responses have.
//!
//! In a request, `null` can clear a value that a missing property leaves alone. In a response both
//! mean that there is no value, so one `Option` is enough for a client. A server keeps both, so
//! that a handler can send `null`.

use std::collections::BTreeSet;

use counterpart_model::references::in_shape;
use counterpart_model::{
    Additional, Assertion, Contract, Direction, Literal, Member, MemberSource, Node, Presence,
    Shape, Type, TypeId, Types, UnionRule,
};

pub(super) fn read_as_absent(contract: &mut Contract) {
    let mut excepted = below_conditions(contract);
    excepted.extend(closed_variants(&contract.types));
    for id in contract.types.ids().filter(|id| !excepted.contains(id)) {
        let definition = contract.types.get_mut(id);
        if definition.direction == (Direction { request: false, response: true })
            && !definition.choices.is_shared
            && let Shape::Object(object) = &mut definition.shape
            && object.min_members.is_none()
        {
            object.members.iter_mut().for_each(merge);
        }
    }
    for member in contract.problems.iter_mut().flat_map(|problem| &mut problem.members) {
        if let MemberSource::Field(field) = &mut member.source {
            merge(field);
        }
    }
}

fn merge(member: &mut Member) {
    let Type::Nullable(inner) = &member.ty else { return };
    // With another default, a missing property does not mean `null`.
    if matches!(member.presence, Presence::Optional | Presence::Defaulted(Literal::Null)) {
        member.ty = Type::clone(inner);
        member.presence = Presence::Optional;
        member.null_is_absent = true;
    }
}

/// The definitions with a condition that `null` can meet and a missing property cannot, and all
/// that they contain.
fn below_conditions(contract: &Contract) -> BTreeSet<TypeId> {
    let mut current = None;
    let mut waiting = Vec::new();
    contract.visit(&mut |node| match node {
        Node::Definition(id, _) => current = Some(id),
        Node::Assertion(
            Assertion::Required(_)
            | Assertion::MinMembers(_)
            | Assertion::DependentRequired(..)
            | Assertion::Dependent(..)
            | Assertion::Named(_),
        ) => waiting.extend(current),
        _ => {}
    });
    let mut found = BTreeSet::new();
    while let Some(id) = waiting.pop() {
        let definition = contract.types.get(id);
        if definition.direction.response && found.insert(id) {
            in_shape(&mut definition.shape.clone(), &mut |part| waiting.push(*part));
        }
    }
    found
}

/// The closed objects of a `oneOf`. A property that is `null` can be all that keeps a value from
/// matching two of them.
fn closed_variants(types: &Types) -> Vec<TypeId> {
    let variants = types.iter().flat_map(|(_, definition)| match &definition.shape {
        Shape::Untagged(union) if union.rule == UnionRule::OneOf && union.selector.is_none() => {
            union.variants.as_slice()
        }
        _ => &[],
    });
    let closed = variants.filter_map(|variant| {
        let id = types.behind(&variant.ty).definition_id()?;
        (types.get(id).shape.object()?.additional == Additional::Closed).then_some(id)
    });
    closed.collect()
}
