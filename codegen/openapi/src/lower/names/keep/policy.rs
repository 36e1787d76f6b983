//! Updates policies when fields are renamed, since they contain names of fields.

use counterpart_model::{
    Aggregate, Content, Contract, Name, Object, Operation, Policy, Type, TypeId,
};

pub(super) fn refresh(contract: &mut Contract) {
    let policies: Vec<Policy> =
        contract.operations.iter().map(|operation| refreshed(contract, operation)).collect();
    for (operation, policy) in contract.operations.iter_mut().zip(policies) {
        operation.policy = policy;
    }
}

fn refreshed(contract: &Contract, operation: &Operation) -> Policy {
    let mut policy = operation.policy.clone();
    let answer = |name: &mut Name| follow(name, answers(contract, operation));
    if let Some(page) = &mut policy.page {
        [&mut page.items, &mut page.next].into_iter().for_each(answer);
        parameter(&mut page.cursor.parameter, operation);
        page.limit.iter_mut().for_each(|limit| parameter(limit, operation));
    }
    if let Some(rows) = &mut policy.rows {
        let items = answers(contract, operation).find_map(|object| {
            let member = object.member(&rows.items.wire)?;
            self::object(contract, items(contract, &member.ty)?)
        });
        answer(&mut rows.items);
        follow(&mut rows.id, items.into_iter());
    }
    if let Some(event) = &mut policy.event
        && let Aggregate::Event(name) = &mut event.aggregate
    {
        follow(name, object(contract, &event.ty).into_iter());
    }
    if let Some(work) = &mut policy.long_running {
        answer(&mut work.id);
        if let Some(poll) = contract.operations.get(work.poll) {
            parameter(&mut work.poll_parameter, poll);
            follow(&mut work.running_field, answers(contract, poll));
        }
    }
    policy
}

fn parameter(name: &mut Name, operation: &Operation) {
    let found = operation.parameters.iter().find(|parameter| parameter.name.wire == name.wire);
    found.into_iter().for_each(|parameter| parameter.name.rust.clone_into(&mut name.rust));
}

/// Copies the name of the field from the first object that has the property.
fn follow<'c>(name: &mut Name, mut objects: impl Iterator<Item = &'c Object>) {
    let found = objects.find_map(|object| object.member(&name.wire));
    found.into_iter().for_each(|member| member.name.rust.clone_into(&mut name.rust));
}

/// The objects in the JSON responses of an operation.
fn answers<'c>(
    contract: &'c Contract,
    operation: &'c Operation,
) -> impl Iterator<Item = &'c Object> {
    let media = operation.responses.iter().flat_map(|response| &response.media);
    media.filter_map(|media| match &media.content {
        Content::Json(ty) => object(contract, ty),
        _ => None,
    })
}

fn object<'c>(contract: &'c Contract, ty: &'c Type) -> Option<&'c Object> {
    contract.types.get(definition(contract, ty)?).shape.object()
}

fn items<'c>(contract: &'c Contract, ty: &'c Type) -> Option<&'c Type> {
    if let Type::Array(array) = contract.types.behind(ty) { Some(&array.items) } else { None }
}

fn definition(contract: &Contract, ty: &Type) -> Option<TypeId> {
    match ty {
        Type::Named(id) | Type::Boxed(id) => Some(contract.types.original(*id)),
        Type::Nullable(inner) => definition(contract, inner),
        _ => None,
    }
}
