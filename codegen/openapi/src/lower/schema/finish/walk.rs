//! Functions that visit the types in a definition.

use counterpart_model::{Shape, Type, TypeId};

/// Visits all definitions that a shape contains by value, which excludes arrays, maps and boxes.
pub(super) fn by_value(shape: &Shape, visit: &mut impl FnMut(TypeId)) {
    if let Shape::Object(object) = shape {
        object.members.iter().for_each(|member| type_by_value(&member.ty, visit));
    } else {
        shape.parts().into_iter().for_each(|ty| type_by_value(ty, visit));
    }
}

pub(super) fn type_by_value(ty: &Type, visit: &mut impl FnMut(TypeId)) {
    match ty {
        Type::Named(id) => visit(*id),
        Type::Nullable(inner) => type_by_value(inner, visit),
        Type::Tuple(tuple) => tuple.prefix.iter().for_each(|item| type_by_value(item, visit)),
        _ => {}
    }
}

pub(super) fn insert_boxes(shape: &mut Shape, is_boxed: &impl Fn(TypeId) -> bool) {
    match shape {
        Shape::Object(object) => {
            object.members.iter_mut().for_each(|member| insert(&mut member.ty, is_boxed));
        }
        Shape::Tagged(_) | Shape::Untagged(_) => {
            shape.variants_mut().iter_mut().for_each(|variant| insert(&mut variant.ty, is_boxed));
        }
        Shape::Newtype(ty) => insert(ty, is_boxed),
        Shape::Alias(_) | Shape::Enum(_) => {}
    }
}

fn insert(ty: &mut Type, is_boxed: &impl Fn(TypeId) -> bool) {
    match ty {
        Type::Named(id) if is_boxed(*id) => *ty = Type::Boxed(*id),
        Type::Nullable(inner) => insert(inner, is_boxed),
        Type::Tuple(tuple) => tuple.prefix.iter_mut().for_each(|item| insert(item, is_boxed)),
        _ => {}
    }
}
