//! Values for required properties and for whole bodies, where the usual names give none.
//!
//! They are valid and claim nothing specific: a general value of an enum, `null`, or an empty list.
//! No text is made up, so a required `documentation_url` stays without a value.

use super::by_name::{self, MAX_DEPTH};
use super::general::{letters, most_general, rank};
use super::prepare::{Fill, detail_within, form, may_violate, object};
use counterpart_model::{
    Array, FaultSource, Literal, Map, Presence, Shape, TaggedUnion, Type, Types, UnionRule,
    UnionVariant, UntaggedUnion,
};

const REQUEST_ID: &[&str] = &["requestid", "correlationid", "traceid"];

/// A value for the property with this name and type.
pub(super) fn value(fill: &Fill<'_>, wire: &str, ty: &Type) -> Option<FaultSource> {
    let types = fill.source.types;
    let ty = types.target(ty);
    let name = letters(wire);
    let literal = |value| Some(FaultSource::Literal(value));
    match ty {
        Type::Nullable(inner) => value(fill, wire, inner).or_else(|| literal(Literal::Null)),
        Type::Boolean if name == "ok" || name == "success" => literal(Literal::Boolean(false)),
        Type::Text(_) => {
            let is_sentence = by_name::SENTENCE.contains(&wire) || name.ends_with("message");
            let id = REQUEST_ID.contains(&name.as_str()).then_some(FaultSource::RequestId);
            let value = is_sentence.then(|| detail_within(ty)).or(id);
            value.filter(|value| !may_violate(value, ty))
        }
        // Types can contain themselves.
        _ if fill.depth > MAX_DEPTH => None,
        Type::Array(array) => list(&fill.within(wire), ty, array),
        Type::Map(map) => entries(types, map),
        Type::Named(id) | Type::Boxed(id) => match &types.get(*id).shape {
            Shape::Enum(values) => {
                let text = |value: &Literal| value.as_str().map_or(value.to_json(), str::to_owned);
                let values = values.variants.iter().map(|one| (text(&one.value), &one.value));
                literal(most_general(fill.status?, values)?.1.clone())
            }
            Shape::Object(object) => fill.within(wire).complete(object).map(FaultSource::Object),
            Shape::Tagged(union) => tagged(fill.within(wire), union),
            Shape::Untagged(union) => untagged(&fill.within(wire), wire, union),
            Shape::Newtype(_) | Shape::Alias(_) => None,
        },
        _ => None,
    }
}

/// The violations, or else no items.
fn list(fill: &Fill<'_>, ty: &Type, array: &Array) -> Option<FaultSource> {
    let types = fill.source.types;
    let form = form(types, ty, &|member| value(fill, &member.name.wire, &member.ty));
    let violations = form.filter(|_| by_name::is_unlimited(array)).map(FaultSource::Violations);
    let may_be_empty = array.min_items.is_none_or(|min| min == 0);
    violations.or_else(|| may_be_empty.then(|| FaultSource::Literal(Literal::Array(Vec::new()))))
}

/// The sentence under the key `message`, or else no entries.
fn entries(types: &Types, map: &Map) -> Option<FaultSource> {
    let holds_text = match types.behind(&map.values) {
        Type::Text(text) => text.is_plain(),
        other => *other == Type::Json,
    };
    let takes_message = holds_text && map.keys.is_none() && map.max_members != Some(0);
    let members =
        Vec::from_iter(takes_message.then(|| ("message".to_owned(), FaultSource::Detail)));
    let is_enough = map.min_members.is_none_or(|min| min <= members.len() as u64);
    is_enough.then_some(FaultSource::Object(members))
}

/// The variant with the most general tag.
fn tagged(fill: Fill<'_>, union: &TaggedUnion) -> Option<FaultSource> {
    let variants = union.variants.iter();
    let tags = variants.flat_map(|one| one.tags.iter().map(move |tag| (tag, (tag, one))));
    let (_, (tag, variant)) = most_general(fill.status?, tags)?;
    let object = object(fill.source.types, &variant.ty)?;

    let mut members = fill.complete(object)?;
    members.retain(|(name, _)| *name != union.tag);
    members.insert(0, (union.tag.clone(), FaultSource::Literal(Literal::String(tag.clone()))));
    Some(FaultSource::Object(members))
}

/// The first variant that can be filled, unless its constants are specific codes.
fn untagged(fill: &Fill<'_>, wire: &str, union: &UntaggedUnion) -> Option<FaultSource> {
    let types = fill.source.types;
    let status = fill.status.filter(|_| union.selector.is_none())?;
    let is_general = |variant: &&UnionVariant| {
        let pins = object(types, &variant.ty).into_iter().flat_map(|object| &object.pins);
        pins.filter_map(|pin| pin.value.as_str()).all(|code| rank(status, code).is_some())
    };

    union.variants.iter().filter(is_general).find_map(|variant| {
        let value = value(fill, wire, &variant.ty)?;
        let mut others = union.variants.iter().filter(|other| other.rust != variant.rust);
        let is_valid =
            union.rule == UnionRule::AnyOf || others.all(|other| rejects(types, &other.ty, &value));
        is_valid.then_some(value)
    })
}

/// Returns true if a type certainly does not accept a value.
fn rejects(types: &Types, ty: &Type, value: &FaultSource) -> bool {
    let FaultSource::Object(members) = value else { return object(types, ty).is_some() };
    let Some(object) = object(types, ty) else {
        return matches!(types.behind(ty), Type::Text(_) | Type::Array(_));
    };

    let sent = |wire: &str| members.iter().find(|(name, _)| name == wire).map(|(_, value)| value);
    let mut required = object.members.iter().filter(|one| one.presence == Presence::Required);
    required.any(|member| sent(&member.name.wire).is_none())
        || object.pins.iter().any(|pin| match sent(&pin.wire) {
            Some(FaultSource::Literal(value)) => *value != pin.value,
            Some(_) => false,
            None => pin.required,
        })
}
