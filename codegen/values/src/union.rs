//! What all unions have in common, with or without a discriminator.

use counterpart_model::{Literal, Shape, Type, UnionVariant};
use serde_json::Value;

use crate::Validator;
use crate::json::literal;

/// Maximum number of unions within each other that are followed.
const MAX_DEPTH: usize = 12;

/// The name of the discriminator.
pub fn tag_property(shape: &Shape) -> Option<&str> {
    match shape {
        Shape::Tagged(union) => Some(&union.tag),
        Shape::Untagged(union) => Some(&union.selector.as_ref()?.property),
        _ => None,
    }
}

/// The variant of a union that a value has.
pub fn variant_of<'s>(
    validator: &Validator<'_>,
    shape: &'s Shape,
    value: &Value,
) -> Option<&'s UnionVariant> {
    let tag = tag_property(shape).and_then(|property| value.get(property)).map(tag_text);
    let tagged = shape
        .variants()
        .iter()
        .find(|variant| tag.as_ref().is_some_and(|tag| variant.tags.contains(tag)));
    tagged.or_else(|| {
        shape.variants().iter().find(|variant| validator.check(&variant.ty, value).is_ok())
    })
}

/// The type of a value behind aliases, `null` and unions. The depth is limited, since a union can
/// be its own variant.
pub fn actual_type<'t>(validator: &Validator<'t>, ty: &'t Type, value: &Value) -> &'t Type {
    let types = validator.types();
    let inner = |ty: &&'t Type| {
        let shape = &types.definition_of(ty)?.shape;
        Some(types.behind(&variant_of(validator, shape, value)?.ty))
    };
    std::iter::successors(Some(types.behind(ty)), inner).take(MAX_DEPTH).last().unwrap_or(ty)
}

/// The value of a discriminator as the model lists it: the content of a string, or the JSON text of
/// another value.
pub(crate) fn tag_text(tag: &Value) -> String {
    tag.as_str().map_or_else(|| tag.to_string(), str::to_owned)
}

/// Sets the discriminator of an object. It is a string unless the object has a value of another
/// type there.
pub(crate) fn set_tag(object: &mut Literal, property: &str, tag: &str) {
    let Literal::Object(members) = object else { return };
    let text = Literal::String(tag.to_owned());
    match members.iter_mut().find(|(name, _)| name == property) {
        Some((_, value @ Literal::String(_))) => *value = text,
        Some((_, value)) => *value = tag.parse().map_or(text, literal),
        None => members.insert(0, (property.to_owned(), text)),
    }
}
