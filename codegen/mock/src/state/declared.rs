//! Reduces a value to the parts that a type declares.
//!
//! A stored resource has the properties of all requests and responses of its kind, and each
//! response shows only its own.

use counterpart_model::{Additional, Literal, Member, OneWay, Type, UnionVariant};
use counterpart_values::union::tag_property;
use counterpart_values::{Side, Validator};
use serde_json::{Map, Value};

use crate::digits::{is_valid, literal};
use crate::values::Composer;

/// Unions can contain themselves.
const MAX_NESTED_UNIONS: usize = 8;

/// The parts of a value that belong into a message, in the order of the type. Neither side has
/// `writeOnly` properties, since the mock never needs them again.
pub(super) fn parts(composer: &Composer<'_, '_>, side: Side, ty: &Type, value: &Value) -> Literal {
    if !value.is_array() && !value.is_object() {
        return literal(value.clone());
    }

    let (variant, _) = variant(composer.validator(), ty, value);
    match (variant, value) {
        (Type::Array(array), Value::Array(items)) => Literal::Array(
            items.iter().map(|item| parts(composer, side, &array.items, item)).collect(),
        ),
        (Type::Tuple(tuple), Value::Array(items)) => {
            let types = tuple.prefix.iter().chain(tuple.rest.iter().cycle());
            Literal::Array(
                types.zip(items).map(|(ty, item)| parts(composer, side, ty, item)).collect(),
            )
        }
        (Type::Map(map), Value::Object(entries)) => {
            let entry = |(name, value): (&String, _)| {
                (name.clone(), parts(composer, side, &map.values, value))
            };
            Literal::Object(entries.iter().map(entry).collect())
        }
        (_, Value::Object(given)) => {
            properties(composer, side, ty, (value, given)).unwrap_or_else(|| literal(value.clone()))
        }
        _ => literal(value.clone()),
    }
}

/// The properties that an object declares. In a union, the value selects the variant.
pub(super) fn members<'t, 'd: 't>(
    composer: &Composer<'_, 'd>,
    ty: &'t Type,
    value: &Value,
) -> &'t [Member] {
    let (variant, _) = variant(composer.validator(), ty, value);
    composer.types().members_of(variant)
}

/// `None` if the type is no object.
fn properties(
    composer: &Composer<'_, '_>,
    side: Side,
    ty: &Type,
    (value, given): (&Value, &Map<String, Value>),
) -> Option<Literal> {
    let types = composer.types();
    let (variant, tag) = variant(composer.validator(), ty, value);
    let definition = types.definition_of(variant)?;
    let object = definition.shape.object()?;
    let mut kept: Vec<(String, Literal)> = Vec::new();

    for pin in object.pins.iter().filter(|pin| pin.required || given.contains_key(&pin.wire)) {
        kept.push((pin.wire.clone(), pin.value.clone()));
    }
    for member in &object.members {
        let name = &member.name.wire;
        if let Some(value) = given.get(name).filter(|value| belongs(composer, side, member, value))
        {
            kept.push((name.clone(), parts(composer, side, &member.ty, value)));
        }
    }

    for (name, value) in given.iter().filter(|(name, _)| !object.declares(name)) {
        // A value can match several variants of an `anyOf`.
        let sibling = types.properties_of(ty).find(|member| member.name.wire == *name);
        let own = match (&object.additional, sibling) {
            _ if tag == Some(name) || !object.patterns.is_empty() => &Type::Json,
            (Additional::Kept { values, .. }, _) => values,
            (Additional::Ignored, Some(member)) if side == Side::Request => &member.ty,
            // Keywords such as `if` may declare further properties.
            (Additional::Ignored, _) if !definition.assertions.is_empty() => &Type::Json,
            (Additional::Ignored | Additional::Closed, _) => continue,
        };
        if side == Side::Request || is_valid(composer.validator(), own, value) {
            kept.push((name.clone(), parts(composer, side, own, value)));
        }
    }
    Some(Literal::Object(kept))
}

fn belongs(composer: &Composer<'_, '_>, side: Side, member: &Member, value: &Value) -> bool {
    match side {
        _ if matches!(member.one_way, Some(OneWay::WriteOnly { .. })) => false,
        Side::Request => !member.read_only,
        // A request may clear a property with `null` that responses then omit.
        Side::Response => !value.is_null() || is_valid(composer.validator(), &member.ty, value),
    }
}

/// The type behind aliases and unions that a value most likely means, and the name of the
/// discriminator. The value need not be valid: it may lack what the server adds.
pub(crate) fn variant<'t, 'd: 't>(
    validator: &Validator<'d>,
    ty: &'t Type,
    value: &Value,
) -> (&'t Type, Option<&'t str>) {
    let types = validator.types();
    let mut ty = types.behind(ty);
    let mut tag = None;

    for _ in 0..MAX_NESTED_UNIONS {
        let Some(definition) = types.definition_of(ty) else { break };
        let own_tag = tag_property(&definition.shape);
        let likeness = |variant: &&UnionVariant| {
            let sent_tag = own_tag.and_then(|tag| value.get(tag)?.as_str());
            let has_tag = variant.tags.iter().any(|tag| Some(tag.as_str()) == sent_tag);
            let members = types.properties_of(&variant.ty);
            let shared = members.filter(|member| value.get(&member.name.wire).is_some()).count();
            (has_tag, shared, is_valid(validator, &variant.ty, value))
        };

        // Of equally likely ones, the first is taken.
        let Some(best) = definition.shape.variants().iter().rev().max_by_key(likeness) else {
            break;
        };
        ty = types.behind(&best.ty);
        tag = tag.or(own_tag);
    }
    (ty, tag)
}
