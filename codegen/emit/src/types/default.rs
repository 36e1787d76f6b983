//! Values in contracts, such as defaults, as Rust expressions.

use counterpart_model::{Literal, Shape, Type, TypeId};

use super::decoding::decode_value;
use crate::context::scope::{Scope, repr};
use crate::custom_types::needs_view;
use crate::print::literal::{integer, string};

/// The value as an expression, and the type of that expression: `i32` and `50`, `&str` and `"asc"`.
pub(crate) fn typed_value(value: &Literal, ty: &Type, scope: &mut Scope<'_>) -> (String, String) {
    if needs_view(&scope.contract.types, ty) {
        let json = string(&value.to_json());
        let read = decode_value(ty, scope).closure();
        return (
            scope.ty(ty),
            format!("counterpart::__private::from_contract_with({json}, {read})"),
        );
    }
    let resolved = scope.resolved(ty).clone();
    let simple = match (&resolved, value) {
        (Type::Boolean, Literal::Boolean(value)) => Some(("bool".to_owned(), value.to_string())),
        (Type::Integer(number), Literal::Integer(value)) => {
            Some((repr(number.repr).to_owned(), integer(*value)))
        }
        (Type::Text(text), Literal::String(value)) if text.is_string() => {
            Some(("&str".to_owned(), string(value)))
        }
        (Type::Named(id), value) => enum_variant(*id, value, scope),
        _ => None,
    };
    simple.unwrap_or_else(|| {
        let ty = scope.ty(ty);
        (ty, format!("counterpart::__private::from_contract({})", string(&value.to_json())))
    })
}

/// Like [`typed_value`], but returns only the expression, and a `String` instead of a `&str`.
pub(crate) fn owned_value(value: &Literal, ty: &Type, scope: &mut Scope<'_>) -> String {
    match (scope.resolved(ty), value) {
        (Type::Text(text), Literal::String(value)) if text.is_string() => {
            string(value) + ".to_owned()"
        }
        _ => typed_value(value, ty, scope).1,
    }
}

fn enum_variant(id: TypeId, value: &Literal, scope: &mut Scope<'_>) -> Option<(String, String)> {
    let name = scope.named(id);
    let Shape::Enum(set) = &scope.contract.types.get(id).shape else { return None };
    let variant = set.variants.iter().find(|variant| variant.value == *value)?;
    Some((name.clone(), format!("{name}::{}", variant.rust)))
}

/// The value of a property that has to be constant, as the runtime compares it.
pub(crate) fn pinned_value(value: &Literal) -> String {
    match value {
        Literal::Null => "()".to_owned(),
        Literal::Boolean(value) => value.to_string(),
        Literal::Integer(value) => integer(*value),
        Literal::String(text) => string(text),
        Literal::Number(_) | Literal::Array(_) | Literal::Object(_) => {
            format!("counterpart::Pin::Json({})", string(&value.to_json()))
        }
    }
}
