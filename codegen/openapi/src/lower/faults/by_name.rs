//! Values for properties of error responses whose meaning follows from their name.
//!
//! Most documents describe errors with a few common words, as in
//! `{ "code": 422, "message": "name is required" }`.

use super::general::letters;
use super::prepare::{
    Fill, Members, constants, detail_within, form, may_violate, object, takes_sentence,
};
use counterpart_model::{
    Array, Bound, FaultSource, Format, Literal, Map, Member, Number, Object, Presence, Text, Type,
    Types, ViolationForm, reason_phrase,
};

/// Names of the property that explains an error, best first.
pub(super) const SENTENCE: &[&str] = &[
    "detail",
    "message",
    "error_description",
    "errorMessage",
    "error_message",
    "msg",
    "description",
    "reason",
    "error",
    "title",
];
const STATUS: &[&str] = &["status", "statusCode", "status_code", "code", "errorCode", "error_code"];
const PATH: &[&str] = &["instance", "path"];
/// Names of the property that identifies the kind of an error.
const KIND: &[&str] = &["code", "type", "errorCode", "error_code", "status"];
/// Names of the property that locates a violation.
const POINTER: &[&str] = &[
    "pointer",
    "field",
    "path",
    "property",
    "param",
    "parameter",
    "name",
    "location",
    "loc",
    "source",
    "attribute",
];

/// The ends of the names of lists of violations, as in `field_errors`.
const VIOLATIONS: &[&str] = &[
    "errors",
    "violations",
    "details",
    "issues",
    "messages",
    "problems",
    "causes",
    "invalidparams",
    "invalidparameters",
];

/// Deeper objects are not filled.
pub(super) const MAX_DEPTH: usize = 4;

/// The property of an object that takes a sentence.
pub(super) fn sentence<'t>(types: &Types, object: &'t Object) -> Option<&'t str> {
    sentence_among(types, &object.members.iter().collect::<Vec<_>>())
}

pub(super) fn sentence_among<'t>(types: &Types, members: &[&'t Member]) -> Option<&'t str> {
    let find = |name: &&str| {
        let member: &'t Member = members.iter().find(|member| member.name.wire == **name)?;
        let is_text = matches!(types.target(&member.ty), Type::Text(_) | Type::Json);
        (is_text && types.constant(&member.ty).is_none()).then_some(member.name.wire.as_str())
    };
    SENTENCE.iter().find_map(find)
}

/// The value of a property, if its name and its type leave no doubt.
pub(super) fn value(
    fill: &mut Fill<'_>,
    wire: &str,
    ty: &Type,
    presence: &Presence,
) -> Option<FaultSource> {
    let status = fill.status?;
    let types = fill.source.types;
    match ty {
        Type::Integer(limits) => {
            let fits = STATUS.contains(&wire)
                && (limits.minimum..=limits.maximum).contains(&status.into());
            fits.then(|| FaultSource::Literal(Literal::Integer(status.into())))
        }
        Type::Number(limits) if fill.source.fills_numbers && *presence == Presence::Required => {
            let fits = STATUS.contains(&wire) && allows_status(limits, status);
            fits.then(|| FaultSource::Literal(Literal::Integer(status.into())))
        }
        Type::Text(_) if PATH.contains(&wire) => Some(FaultSource::Instance),
        Type::Text(text) => self::text(wire, text, status, presence).map(FaultSource::Literal),
        Type::Array(array) if is_unlimited(array) => {
            form(types, ty, &|_| None).map(FaultSource::Violations)
        }
        Type::Map(map) => {
            is_by_property(types, map).then_some(FaultSource::Violations(ViolationForm::ByProperty))
        }
        ty if fill.depth < MAX_DEPTH => {
            let object = object(types, ty)?;
            fill.nested(wire, object, presence)
        }
        _ => None,
    }
}

fn allows_status(limits: &Number, status: u16) -> bool {
    let status = f64::from(status);
    let is_above =
        |min: &Bound| if min.exclusive { status > min.value } else { status >= min.value };
    let is_below =
        |max: &Bound| if max.exclusive { status < max.value } else { status <= max.value };
    limits.minimum.as_ref().is_none_or(is_above)
        && limits.maximum.as_ref().is_none_or(is_below)
        && limits.multiple_of.as_deref().is_none_or(|step| step == "1")
}

/// Returns true if a list or a map is meant for violations, by its name or by the place in its
/// items.
pub(super) fn lists_violations(types: &Types, member: &Member) -> bool {
    let name = letters(&member.name.wire);
    let is_place = |value: &FaultSource| matches!(value, FaultSource::Pointer | FaultSource::Place);
    let locates = matches!(
        form(types, &member.ty, &|_| None),
        Some(ViolationForm::Objects(members)) if members.iter().any(|(_, value)| is_place(value))
    );
    matches!(types.target(&member.ty), Type::Array(_) | Type::Map(_))
        && (locates || VIOLATIONS.iter().any(|word| name.ends_with(word)))
}

/// The value of a string, which follows from the status.
fn text(wire: &str, text: &Text, status: u16, presence: &Presence) -> Option<Literal> {
    let reason = reason_phrase(status).unwrap_or("Error");
    let value = match wire {
        // as RFC 9457 defines them
        "title" => reason.to_owned(),
        "type" if text.format.is_some() || *presence != Presence::Required => {
            "about:blank".to_owned()
        }
        _ if *presence != Presence::Required => return None,
        "error" => reason.to_owned(),
        _ if KIND.contains(&wire) => {
            reason.to_lowercase().replace([' ', '-'], "_").replace('\'', "")
        }
        _ => return None,
    };
    if_valid(wire, text, value)
}

/// The `type` of a problem document, if its schema allows that. A word such as `conflict` would be
/// a relative URI there.
pub(super) fn blank_type(ty: &Type) -> Option<Literal> {
    let Type::Text(text) = ty else { return None };
    if_valid("type", text, "about:blank".to_owned())
}

fn if_valid(wire: &str, text: &Text, value: String) -> Option<Literal> {
    let is_uri = matches!(text.format, Some(Format::Uri | Format::UriReference)) && wire == "type";
    let is_valid = text.patterns.is_empty()
        && (text.format.is_none() || is_uri)
        && text.max_length.is_none_or(|max| max >= value.len() as u64)
        && text.min_length.is_none_or(|min| min <= value.len() as u64);
    is_valid.then_some(Literal::String(value))
}

pub(super) fn is_unlimited(array: &Array) -> bool {
    array.min_items.is_none_or(|min| min <= 1) && array.max_items.is_none() && !array.unique
}

/// Whether a map can list sentences by the name of a property.
fn is_by_property(types: &Types, map: &Map) -> bool {
    let Type::Array(array) = types.target(&map.values) else { return false };
    map.keys.is_none() && is_unlimited(array) && takes_sentence(types.target(&array.items))
}

/// The properties of an object about one violation.
pub(super) fn violation(
    types: &Types,
    object: &Object,
    other: &dyn Fn(&Member) -> Option<FaultSource>,
) -> Option<Members> {
    let detail = sentence(types, object)?;
    let mut members = constants(object);
    for member in &object.members {
        let wire = member.name.wire.as_str();
        let constant = types.constant(&member.ty);
        let value = match types.target(&member.ty) {
            _ if constant.is_some() => constant.cloned().map(FaultSource::Literal),
            ty if wire == detail => Some(detail_within(ty)),
            Type::Text(_) if POINTER.contains(&wire) => Some(FaultSource::Pointer),
            Type::Array(array) if POINTER.contains(&wire) && holds_text(types, &array.items) => {
                Some(FaultSource::Place)
            }
            Type::Text(text) if KIND.contains(&wire) && text.is_plain() => {
                Some(FaultSource::Literal(Literal::String("invalid".to_owned())))
            }
            _ => None,
        };
        let value = match value.filter(|value| !may_violate(value, types.target(&member.ty))) {
            None if member.presence == Presence::Required => Some(other(member)?),
            value => value,
        };
        members.extend(value.map(|value| (wire.to_owned(), value)));
    }
    Some(members)
}

fn holds_text(types: &Types, ty: &Type) -> bool {
    match types.target(ty) {
        Type::Text(text) => text.is_plain(),
        Type::Named(id) | Type::Boxed(id) => match &types.get(*id).shape {
            counterpart_model::Shape::Untagged(union) => union
                .variants
                .iter()
                .any(|variant| matches!(&variant.ty, Type::Text(text) if text.is_plain())),
            _ => false,
        },
        _ => false,
    }
}
