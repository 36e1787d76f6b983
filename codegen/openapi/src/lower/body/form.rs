//! `application/x-www-form-urlencoded` bodies: objects whose properties are sent as name and value.

use super::super::context::{Lowering, Reported};
use super::super::media_type::{Family, essence, family};
use super::super::parameter::kind::{Why, input_kind, is_scalar, json_kind, kind, with_words};
use super::super::parameter::style;
use super::media::Medium;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{
    Content, Field, FileLength, Kind, Media, ParameterStyle, Place, Shape, Type,
};

const ENCODING: &[&str] = &["contentType", "headers", "style", "explode", "allowReserved"];
const NESTED: &[&str] = &["encoding", "itemEncoding", "prefixEncoding"];

pub(super) fn content<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
) -> Result<Content, Reported> {
    let Some(schema) = medium.node.get("schema") else { return Err(fieldless(lowering, medium)) };
    let ty = lowering.schemas.lower(schema, medium.hint, medium.direction);
    content_of_type(lowering, medium, ty)
}

/// Like [`content`], for a schema that has already been lowered to `ty`.
pub(super) fn content_of_type<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    ty: Type,
) -> Result<Content, Reported> {
    let Some(members) = members(lowering, &ty) else { return Err(fieldless(lowering, medium)) };
    let kind = if medium.direction.request { input_kind } else { kind };
    let whole = kind(&lowering.schemas, &ty);
    let encoding = encodings(
        lowering,
        medium,
        &members.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>(),
    );
    let mut fields = Vec::new();
    let mut failed = false;
    for (name, member) in members {
        let encoding = encoding.iter().find(|(known, _)| *known == name).map(|(_, node)| *node);
        if let Some(encoding) = encoding {
            unused_members(lowering, encoding, &["headers", "allowReserved"], medium);
        }
        // A property that several variants have needs a kind for all of them.
        let joined = whole.as_ref().ok().and_then(|whole| whole.member(&name)).cloned();
        let kind = joined.map_or_else(|| kind(&lowering.schemas, &member), Ok);
        match field(lowering, medium, Member { name: &name, ty: &member, kind }, encoding) {
            Ok(field) => fields.push(field),
            Err(Reported) => failed = true,
        }
    }
    let others = match whole {
        Ok(Kind::Object(_, others)) => others.map(|kind| *kind),
        _ => None,
    };
    if failed { Err(Reported) } else { Ok(Content::Form { ty, fields, others }) }
}

/// The properties of an object, or of all variants of a union of objects.
fn members(lowering: &Lowering<'_>, ty: &Type) -> Option<Vec<(String, Type)>> {
    let ty = lowering.schemas.target(ty);
    let id = match ty {
        Type::Map(_) => return Some(Vec::new()),
        Type::Named(id) | Type::Boxed(id) => *id,
        _ => return None,
    };
    let variants = match &lowering.schemas.get(id).shape {
        Shape::Object(object) => {
            let pins =
                object.pins.iter().map(|pin| (pin.wire.clone(), Type::Literal(pin.value.clone())));
            let members =
                object.members.iter().map(|member| (member.name.wire.clone(), member.ty.clone()));
            return Some(pins.chain(members).collect());
        }
        Shape::Tagged(union) => &union.variants,
        Shape::Untagged(union) => &union.variants,
        Shape::Enum(_) | Shape::Newtype(_) | Shape::Alias(_) => return None,
    };
    let mut all: Vec<(String, Type)> = Vec::new();
    for variant in variants {
        for (name, ty) in members(lowering, &variant.ty)? {
            if !all.iter().any(|(known, _)| *known == name) {
                all.push((name, ty));
            }
        }
    }
    Some(all)
}

/// A property that is sent in a form.
struct Member<'m> {
    name: &'m str,
    ty: &'m Type,
    kind: Result<Kind, Why>,
}

fn field<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    member: Member<'_>,
    encoding: Option<Node<'a>>,
) -> Result<Field, Reported> {
    let Member { name, ty, kind } = member;
    crate::lower::wire_name::of_field(lowering, name, medium.node.place());
    let named = encoding.and_then(|node| lowering.text(node, "style"));
    let explode = encoding.and_then(|node| node.get("explode")).and_then(Node::as_bool);
    let unstyled = named.is_none() && explode.is_none();
    let content = encoding.and_then(|node| node.get("contentType"));
    match content.and_then(Node::as_str).and_then(essence).map(|essence| family(&essence)) {
        Some(Family::Json) if unstyled => return Ok(json_field(lowering, name, ty, kind.ok())),
        // Plain values are sent as text in any case.
        Some(Family::Text) if unstyled && kind.as_ref().is_ok_and(is_scalar) => {}
        _ => {
            let message = format!("`contentType` has no effect on field `{name}`");
            content.into_iter().for_each(|node| unused(lowering, node, &message));
        }
    }
    match kind {
        // Without a style, lists and objects inside of properties are sent as JSON.
        Ok(kind) if unstyled && style::is_flat(&kind) => {
            let style = ParameterStyle::Form { explode: true };
            Ok(Field { wire: name.to_owned(), style, kind, json_kind: None })
        }
        kind if unstyled => Ok(json_field(lowering, name, ty, kind.ok())),
        Ok(kind) => match style::style(Place::Query, named, explode) {
            Some(style) => match style::objection(&style, &kind, name) {
                None => {
                    let kind = with_words(&lowering.schemas, &style, ty, kind);
                    Ok(Field { wire: name.to_owned(), style, kind, json_kind: None })
                }
                Some(why) => Err(unwritable(lowering, medium, name, why)),
            },
            None => Err(unwritable(lowering, medium, name, "its style is not allowed in forms")),
        },
        Err(why) => Err(unwritable(lowering, medium, name, why)),
    }
}

fn json_field(lowering: &Lowering<'_>, name: &str, ty: &Type, kind: Option<Kind>) -> Field {
    let media = Media {
        media_type: "application/json".to_owned(),
        rust: "Json".to_owned(),
        content: Content::Json(ty.clone()),
        ends_with_done: false,
        has_quoted_strings: false,
        file_length: FileLength::default(),
        refuses_other_parts: false,
        skipped_parts: Vec::new(),
    };
    Field {
        wire: name.to_owned(),
        style: ParameterStyle::Content(Box::new(media)),
        kind: Kind::Text,
        json_kind: kind.or_else(|| Some(json_kind(&lowering.schemas, ty))),
    }
}

fn unwritable<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    name: &str,
    why: Why,
) -> Reported {
    lowering.report(
        Diagnostic::skipped(
            codes::operation::BODY_FIELD,
            format!("field `{name}` cannot be serialized: {why}"),
        )
        .at(medium.node.place(), "the media type is skipped"),
    )
}

fn fieldless<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>) -> Reported {
    lowering.report(
        Diagnostic::skipped(
            codes::operation::BODY_FIELDS,
            format!("the `{}` schema has no fields", medium.name),
        )
        .at(medium.node.place(), "the media type is skipped")
        .help("describe the fields as `properties` of an object"),
    )
}

/// The `encoding` objects by property. Reports those for unknown properties.
pub(super) fn encodings<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    properties: &[&str],
) -> Vec<(&'a str, Node<'a>)> {
    let mut encodings = Vec::new();
    for (name, node) in lowering.map(medium.node, "encoding") {
        if properties.contains(&name) {
            lowering.known(node, "an encoding", &[ENCODING, NESTED].concat());
            lowering.unused(node, NESTED, "OpenAPI 3.2 nested encodings are not supported");
            encodings.push((name, node));
        } else {
            unused(
                lowering,
                node,
                &format!("`encoding` refers to `{name}`, which is not a property of the schema"),
            );
        }
    }
    encodings
}

/// Reports properties of an `encoding` object that have no effect.
pub(super) fn unused_members<'a>(
    lowering: &mut Lowering<'a>,
    encoding: Node<'a>,
    members: &[&str],
    medium: &Medium<'_, 'a>,
) {
    for node in members.iter().filter_map(|member| encoding.get(member)) {
        let member = node.key().unwrap_or_default();
        unused(
            lowering,
            node,
            &format!("`{member}` has no effect in an encoding for `{}`", medium.name),
        );
    }
}

/// Reports `encoding` for media types other than forms.
pub(super) fn unused_encoding<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>) {
    if let Some(node) = medium.node.get("encoding") {
        unused(lowering, node, &format!("`encoding` has no effect for `{}`", medium.name));
    }
}

fn unused(lowering: &mut Lowering<'_>, node: Node<'_>, message: &str) {
    lowering.diagnostics.push(
        Diagnostic::unsupported(codes::operation::ENCODING_UNUSED, message)
            .at(node.place(), "ignored"),
    );
}
