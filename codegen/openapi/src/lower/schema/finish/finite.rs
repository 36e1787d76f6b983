//! Finds infinitely recursive types.

use super::super::Schemas;
use counterpart_diagnostic::{Diagnostic, LossKind, codes::lower as codes};
use counterpart_model::references::in_shape;
use counterpart_model::{Definition, Presence, Shape, Type, TypeId, Types};

pub(super) fn report(schemas: &mut Schemas<'_>) {
    let finite = finite(&schemas.types);
    for (id, definition) in schemas.types.iter() {
        if is_finite(&finite, id) {
            continue;
        }
        let message =
            format!("`{}` is infinitely recursive, so no value is valid", definition.name.wire);
        let mut diagnostic =
            Diagnostic::warning(codes::INFINITE, message).at(definition.origin.span, "this schema");
        if let Some(member) = endless_member(definition, &finite) {
            diagnostic = diagnostic.at(member, "this required property recurses without end");
        }
        schemas.reader.report.diagnostics().push_loss(
            LossKind::Type,
            definition.name.wire.clone(),
            diagnostic.help("make the property optional, or allow `null`"),
        );
    }
}

/// For each type, whether it has a finite value.
fn finite(types: &Types) -> Vec<bool> {
    let mut finite = vec![false; types.len()];
    let mut holders: Vec<Vec<TypeId>> = vec![Vec::new(); types.len()];
    for (id, definition) in types.iter() {
        in_shape(&mut definition.shape.clone(), &mut |held| {
            if let Some(holders) = holders.get_mut(held.0 as usize) {
                holders.push(id);
            }
        });
    }
    let mut waiting: Vec<TypeId> = types.ids().collect();
    while let Some(id) = waiting.pop() {
        if !is_finite(&finite, id) && has_finite_value(&types.get(id).shape, &finite) {
            if let Some(known) = finite.get_mut(id.0 as usize) {
                *known = true;
            }
            waiting.extend(holders.get(id.0 as usize).into_iter().flatten());
        }
    }
    finite
}

fn is_finite(finite: &[bool], id: TypeId) -> bool {
    finite.get(id.0 as usize).copied().unwrap_or(true)
}

fn has_finite_value(shape: &Shape, finite: &[bool]) -> bool {
    match shape {
        Shape::Object(object) => object
            .members
            .iter()
            .filter(|member| member.presence == Presence::Required)
            .all(|member| ends(&member.ty, finite)),
        Shape::Tagged(_) | Shape::Untagged(_) | Shape::Newtype(_) | Shape::Alias(_) => {
            shape.parts().into_iter().any(|ty| ends(ty, finite))
        }
        Shape::Enum(_) => true,
    }
}

fn ends(ty: &Type, finite: &[bool]) -> bool {
    match ty {
        Type::Named(id) | Type::Boxed(id) => is_finite(finite, *id),
        Type::Array(array) => array.min_items.is_none() || ends(&array.items, finite),
        Type::Map(map) => map.min_members.is_none() || ends(&map.values, finite),
        Type::Tuple(tuple) => {
            tuple.prefix.iter().take(tuple.required).all(|item| ends(item, finite))
        }
        _ => true,
    }
}

fn endless_member(
    definition: &Definition,
    finite: &[bool],
) -> Option<counterpart_diagnostic::Span> {
    let object = definition.shape.object()?;
    let mut required = object.members.iter().filter(|member| member.presence == Presence::Required);
    required.find(|member| !ends(&member.ty, finite)).map(|member| member.origin.span)
}
