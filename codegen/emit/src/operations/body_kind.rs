//! The kind of a JSON body that can be a string. Servers often send a string without JSON's quotes,
//! and the runtime's client needs the kind to tell such a body from an error page.

use counterpart_model::{Format, Shape, Type, Types};

/// Returns the call that states the kind, such as `.plain_string()`. It's empty if the body is
/// never a string, or if it's untyped, so that any text would do.
pub(super) fn kind_call(ty: &Type, types: &Types) -> &'static str {
    let mut alternatives = Vec::new();
    let ty = types.behind(ty);
    collect_alternatives(ty, types, &mut alternatives);

    let is_untyped = alternatives.iter().any(|one| matches!(one, Type::Json));
    if is_untyped || !alternatives.iter().any(|one| is_string(one, types)) {
        return "";
    }
    match ty {
        Type::Text(text) if text.format.is_none() => ".plain_string()",
        Type::Text(text) if text.format == Some(Format::Base64) => ".base64()",
        _ if is_string(ty, types) => ".checked_string()",
        _ => ".string_union()",
    }
}

/// Collects the type itself, and for an untagged union also its variants, at any depth.
fn collect_alternatives<'t>(ty: &'t Type, types: &'t Types, alternatives: &mut Vec<&'t Type>) {
    if alternatives.contains(&ty) {
        return;
    }
    alternatives.push(ty);
    if let Some(Shape::Untagged(union)) = types.definition_of(ty).map(|named| &named.shape) {
        for variant in &union.variants {
            collect_alternatives(types.behind(&variant.ty), types, alternatives);
        }
    }
}

fn is_string(ty: &Type, types: &Types) -> bool {
    match (ty, types.definition_of(ty).map(|named| &named.shape)) {
        (Type::Text(_), _) => true,
        (Type::Literal(literal), _) => literal.as_str().is_some(),
        (_, Some(Shape::Enum(set))) => set.variants.iter().any(|one| one.value.as_str().is_some()),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use counterpart_model::{Literal, Text, UnionRule, UnionVariant, UntaggedUnion};

    use super::*;
    use crate::testing::{contract, define, described, integer, string, text};

    fn formatted(format: Format) -> Type {
        Type::Text(Text { format: Some(format), ..Text::default() })
    }

    fn union(types: impl IntoIterator<Item = Type>) -> Shape {
        let variant = |ty| UnionVariant {
            rust: String::new(),
            docs: described(""),
            ty,
            tags: Vec::new(),
            carries_tag: false,
            requires_tag: false,
        };
        let variants = types.into_iter().map(variant).collect();
        Shape::Untagged(UntaggedUnion { rule: UnionRule::AnyOf, variants, selector: None })
    }

    #[test]
    fn only_types_that_can_be_strings_have_a_kind() {
        let mut contract = contract();
        let mut named = |shape| Type::Named(define(&mut contract, "Named", shape));
        let key = named(union([integer(0, 9), string()]));
        let cases = [
            (Type::Nullable(Box::new(string())), ".plain_string()"),
            (named(Shape::Newtype(text(1, 4))), ".plain_string()"),
            (formatted(Format::Uuid), ".checked_string()"),
            (Type::Literal(Literal::String("ok".to_owned())), ".checked_string()"),
            (formatted(Format::Base64), ".base64()"),
            (named(union([Type::Boolean, key])), ".string_union()"),
            (named(union([Type::Boolean, integer(0, 9)])), ""),
            (named(union([string(), Type::Json])), ""),
            (Type::Json, ""),
            (integer(0, 9), ""),
        ];
        for (ty, expected) in cases {
            assert_eq!(kind_call(&ty, &contract.types), expected, "{ty:?}");
        }
    }
}
