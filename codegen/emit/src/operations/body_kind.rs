//! The kind of a JSON body that can be a string. Servers often send a string without JSON's quotes,
//! and the runtime's client needs the kind to tell such a body from an error page.

use counterpart_model::{Format, Presence, Shape, Type, Types};

use crate::options::Enums;

/// Returns the call that states the kind, such as `.plain_string()`. It's empty if the body is
/// never a string, or if it can be any object, so that broken JSON or a web page would pass for it.
pub(super) fn kind_call(ty: &Type, types: &Types, enums: Enums) -> &'static str {
    let mut alternatives = Vec::new();
    let ty = types.behind(ty);
    collect_alternatives(ty, types, &mut alternatives);

    let is_loose = alternatives.iter().any(|one| takes_any_object(one, types));
    if is_loose || !alternatives.iter().any(|one| is_string(one, types)) {
        return "";
    }
    match ty {
        Type::Text(text) if text.format.is_none() => ".plain_string()",
        Type::Text(text) if text.format == Some(Format::Base64) => ".base64()",
        _ if is_string(ty, types) => ".checked_string()",
        // An open union keeps any value as an unknown variant.
        _ if enums == Enums::Open => "",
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

fn takes_any_object(ty: &Type, types: &Types) -> bool {
    match types.definition_of(ty).map(|named| &named.shape) {
        Some(Shape::Object(object)) => {
            object.members.iter().all(|member| member.presence != Presence::Required)
                && object.pins.iter().all(|pin| !pin.required)
        }
        _ => matches!(ty, Type::Json | Type::Map(_)),
    }
}

fn is_string(ty: &Type, types: &Types) -> bool {
    match (ty, types.definition_of(ty).map(|named| &named.shape)) {
        (Type::Text(_) | Type::Cursor(_), _) => true,
        (Type::Literal(literal), _) => literal.as_str().is_some(),
        (_, Some(Shape::Enum(set))) => set.variants.iter().any(|one| one.value.as_str().is_some()),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use counterpart_model::{Literal, Method, Text, UnionRule, UnionVariant, UntaggedUnion};

    use super::*;
    use crate::options::{Options, Sides};
    use crate::testing::bundles::{json, operation, response};
    use crate::testing::{
        contract, define, described, integer, object, optional, options, required, string, text,
    };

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
        let pet = named(Shape::Object(object(vec![required("name", string())])));
        let any_object = named(Shape::Object(object(vec![optional("name", string())])));
        let cases = [
            (Type::Nullable(Box::new(string())), ".plain_string()"),
            (named(Shape::Newtype(text(1, 4))), ".plain_string()"),
            (formatted(Format::Uuid), ".checked_string()"),
            (Type::Literal(Literal::String("ok".to_owned())), ".checked_string()"),
            (formatted(Format::Base64), ".base64()"),
            (named(union([Type::Boolean, key.clone()])), ".string_union()"),
            (named(union([string(), pet])), ".string_union()"),
            (named(union([string(), any_object])), ""),
            (named(union([Type::Boolean, integer(0, 9)])), ""),
            (named(union([string(), Type::Json])), ""),
            (Type::Json, ""),
            (integer(0, 9), ""),
        ];
        for (ty, expected) in cases {
            assert_eq!(kind_call(&ty, &contract.types, Enums::Closed), expected, "{ty:?}");
        }
        assert_eq!(kind_call(&key, &contract.types, Enums::Open), "");
    }

    #[test]
    fn a_crate_without_a_client_has_kinds_for_its_webhook_sender() {
        let mut webhook = operation(Method::Post, "/", "Notify", "notify");
        webhook.responses = vec![response(200, "Ok", json(string()))];
        let mut contract = contract();
        contract.webhooks.services.clone_from(&contract.services);
        contract.webhooks.operations.push(webhook);

        let (files, _) = crate::emit(&contract, &Options { sides: Sides::Server, ..options() });
        let file = files.iter().find(|file| file.path == "src/webhooks/operations.rs").unwrap();
        assert!(file.text.contains(".plain_string()"), "{}", file.text);
    }
}
