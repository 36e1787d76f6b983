//! The properties in the body of a problem, and the source of each value.

use super::super::Lowering;
use super::super::schema::Schemas;
use crate::Purpose;
use counterpart_model::{
    Literal, Member, MemberSource, Object, OneWay, ProblemMember, Shape, Type,
};

/// Values that are known without the schema.
#[derive(Debug, Clone, Copy)]
pub(super) struct Facts<'f> {
    /// The property with the error code.
    pub(super) discriminator: &'f str,
    /// The error code.
    pub(super) code: &'f str,
    pub(super) status: u16,
    /// A constant title.
    pub(super) title: Option<&'f str>,
    /// The constant value of `type`, if the document defines a base URI for it.
    pub(super) type_uri: Option<&'f str>,
    /// Whether `status` and `instance` have the meaning of RFC 9457.
    pub(super) rfc9457: bool,
}

/// The schema fixes another status than that of the response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct OtherStatus;

/// The properties in the given order, followed by those that it does not contain. Like any
/// response, a problem has no `writeOnly` properties, but a comparison needs them to see the
/// keyword change.
pub(super) fn members(
    object: &Object,
    order: &[&str],
    facts: Facts<'_>,
    lowering: &Lowering<'_>,
) -> Result<Vec<ProblemMember>, OtherStatus> {
    let Lowering { schemas, options, .. } = lowering;
    let has_write_only = options.is_literal() || options.purpose == Purpose::Comparison;
    let mut members = Vec::new();
    for pin in &object.pins {
        members.push(member(&pin.wire, pinned(&pin.wire, &pin.value, facts)?));
    }
    for field in &object.members {
        if matches!(field.one_way, Some(OneWay::WriteOnly { .. })) && !has_write_only {
            continue;
        }
        let wire = field.name.wire.as_str();
        members.push(member(wire, source(field, facts, schemas)?));
    }
    if !members.iter().any(|member| member.wire == facts.discriminator) {
        members.push(member(
            facts.discriminator,
            MemberSource::Pinned(Literal::String(facts.code.to_owned())),
        ));
    }
    let place = |member: &ProblemMember| {
        order.iter().position(|name| *name == member.wire).unwrap_or(order.len())
    };
    members.sort_by_key(place);
    Ok(members)
}

fn member(wire: &str, source: MemberSource) -> ProblemMember {
    ProblemMember { wire: wire.to_owned(), source }
}

/// A property whose schema allows a single value.
fn pinned(wire: &str, value: &Literal, facts: Facts<'_>) -> Result<MemberSource, OtherStatus> {
    if wire == "status"
        && matches!(value, Literal::Integer(_))
        && *value != Literal::Integer(facts.status.into())
    {
        return Err(OtherStatus);
    }
    Ok(MemberSource::Pinned(value.clone()))
}

fn source(
    field: &Member,
    facts: Facts<'_>,
    schemas: &Schemas<'_>,
) -> Result<MemberSource, OtherStatus> {
    let wire = field.name.wire.as_str();
    if wire == facts.discriminator {
        return Ok(MemberSource::Pinned(Literal::String(facts.code.to_owned())));
    }
    if let Some(value) = schemas.constant(&field.ty) {
        return pinned(wire, value, facts);
    }
    let ty = schemas.target(&field.ty);
    let text = |value: &str| Ok(MemberSource::Pinned(Literal::String(value.to_owned())));
    match (wire, facts.title, facts.type_uri) {
        ("status", ..) => status(field, ty, facts, schemas),
        ("title", Some(title), _) if is_text(ty) => text(title),
        ("type", _, Some(uri)) if is_text(ty) => text(uri),
        ("instance", ..) if facts.rfc9457 && is_text(ty) => Ok(MemberSource::Instance),
        _ => Ok(MemberSource::Field(Box::new(field.clone()))),
    }
}

/// The property `status`, which has the status of the response.
fn status(
    field: &Member,
    ty: &Type,
    facts: Facts<'_>,
    schemas: &Schemas<'_>,
) -> Result<MemberSource, OtherStatus> {
    let value = Literal::Integer(facts.status.into());
    match ty {
        Type::Integer(limits) if facts.rfc9457 => {
            let status = i128::from(facts.status);
            let fits = (limits.minimum..=limits.maximum).contains(&status);
            if fits { Ok(MemberSource::Pinned(value)) } else { Err(OtherStatus) }
        }
        Type::Named(id) | Type::Boxed(id) => match &schemas.get(*id).shape {
            Shape::Enum(values) if values.variants.iter().any(|variant| variant.value == value) => {
                Ok(MemberSource::Pinned(value))
            }
            Shape::Enum(values)
                if values.variants.iter().all(|one| matches!(one.value, Literal::Integer(_))) =>
            {
                Err(OtherStatus)
            }
            _ => Ok(MemberSource::Field(Box::new(field.clone()))),
        },
        _ => Ok(MemberSource::Field(Box::new(field.clone()))),
    }
}

fn is_text(ty: &Type) -> bool {
    matches!(ty, Type::Text(_))
}

/// The property with a description of the error for people.
pub(super) fn detail(members: &[ProblemMember], schemas: &Schemas<'_>) -> Option<String> {
    const WORDS: &[&str] = &["detail", "message", "error_description", "description"];
    let sentence = |name: &&str| {
        members.iter().any(|member| match &member.source {
            MemberSource::Field(field) => {
                member.wire == **name && is_text(schemas.target(&field.ty))
            }
            MemberSource::Pinned(_) | MemberSource::Instance => false,
        })
    };
    WORDS.iter().find(|name| sentence(name)).map(|name| (*name).to_owned())
}
