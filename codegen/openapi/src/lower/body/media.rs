//! Media types of bodies, and their content.

use super::super::context::{Lowering, Reported};
use super::super::media_type::{Family, essence, family, words};
use super::super::names::{Claim, Scope, pascal};
use super::super::overlay;
use super::super::parameter::kind::{is_scalar, kind};
use super::super::schema::Hint;
use super::super::skipped::Repair;
use super::{events, files, form, multipart, synonyms, xml};
use counterpart_diagnostic::{Diagnostic, LossKind, codes};
use counterpart_document::load::{Member, Node};
use counterpart_model::{Content, Direction, FileLength, Media, Text, Type};

const MEDIA: &[&str] = &["schema", "example", "examples", "encoding", "description"];

/// A media type of the document.
pub(super) struct Medium<'m, 'a> {
    pub(super) name: &'a str,
    pub(super) node: Node<'a>,
    /// The name for inline schemas.
    pub(super) hint: &'m Hint,
    pub(super) direction: Direction,
}

/// The media types of a body. Returns an error if there are media types, but none is supported.
pub(in super::super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    content: Node<'a>,
    hint: &Hint,
    direction: Direction,
) -> Result<Vec<Media>, Reported> {
    let mut members = listed(lowering, content, direction);
    if !lowering.options.has_plain_types() {
        synonyms::remove_other_notations(lowering, &mut members);
    }
    lower_each(lowering, &members, hint, direction)
}

/// Like [`lower`], for the body of a webhook. Its receiver cannot ask for JSON, so it needs the
/// other notations too.
pub(super) fn lower_of_webhook<'a>(
    lowering: &mut Lowering<'a>,
    content: Node<'a>,
    hint: &Hint,
    direction: Direction,
) -> Result<Vec<Media>, Reported> {
    let members = listed(lowering, content, direction);
    lower_each(lowering, &members, hint, direction)
}

fn listed<'a>(
    lowering: &mut Lowering<'a>,
    content: Node<'a>,
    direction: Direction,
) -> Vec<Member<'a>> {
    let mut members: Vec<_> =
        lowering.object(content).into_iter().flat_map(Node::members).collect();
    if !lowering.options.is_for_progenitor() {
        synonyms::remove_those_of_asp_net(lowering, &mut members, direction);
    }
    members
}

fn lower_each<'a>(
    lowering: &mut Lowering<'a>,
    members: &[Member<'a>],
    hint: &Hint,
    direction: Direction,
) -> Result<Vec<Media>, Reported> {
    let several = members.len() > 1;
    let earlier_causes = lowering.skipped.causes.len();
    let mut media = Vec::new();
    let mut skipped = Vec::new();
    for member in members {
        if member.name.starts_with("x-") && !member.name.contains('/') {
            continue;
        }
        let Some(node) = lowering.object(member.value) else { continue };
        let essence = essence(member.name);
        let hint = match &essence {
            Some(essence) if several => &hint.then(&words(essence)),
            _ => hint,
        };
        let medium = Medium { name: member.name, node, hint, direction };
        if let Ok(content) = content_of(lowering, &medium, essence.as_deref()) {
            let rust = pascal(&words(&essence.unwrap_or_default()));
            let ends_with_done = matches!(content, Content::EventStream(_))
                && events::ends_with_done(lowering, node);
            let has_quoted_strings = matches!(&content, Content::EventStream(ty)
                if events::has_quoted_strings(lowering, &medium, ty));
            let refuses_other_parts = matches!(content, Content::Multipart(_))
                && multipart::refuses_other_parts(lowering, &medium);
            let skipped_parts = if refuses_other_parts {
                multipart::skipped_parts(lowering, &medium)
            } else {
                Vec::new()
            };
            let file_length = files::length(lowering, &medium, &content, node.get("schema"));
            let media_type = member.name.to_owned();
            media.push(Media {
                media_type,
                rust,
                content,
                ends_with_done,
                has_quoted_strings,
                refuses_other_parts,
                skipped_parts,
                file_length,
            });
        } else {
            skipped.push((member.name, node));
        }
    }
    if media.is_empty() {
        // One media type is enough to get the operation back.
        let repair = skipped
            .iter()
            .find_map(|(name, node)| Some((node.place(), untyped(lowering, name, *node)?)));
        lowering.skipped.repairs.extend(repair);
    } else {
        lowering.skipped.causes.truncate(earlier_causes);
        // The other media types have the same values, but cannot have the files of an upload.
        for (_, node) in skipped.iter().filter(|(name, _)| name.starts_with("multipart/")) {
            let name = lowering.resolver.workspace().name_of(*node);
            lowering.skipped.add(LossKind::Body, name, vec![node.place()]);
        }
    }

    // `Json`, or `ApplicationJsonCharsetUtf8` if there are several kinds of JSON.
    let claim = |media: &Media| {
        Claim::identifier(&media.rust).or(pascal(&media.media_type)).ordered_by(&media.media_type)
    };
    let names = Scope::new().assign(&media.iter().map(claim).collect::<Vec<_>>());
    media.iter_mut().zip(names).for_each(|(media, rust)| media.rust = rust);
    if media.is_empty() && !members.is_empty() { Err(Reported) } else { Ok(media) }
}

/// The repair that replaces a skipped media type with bytes.
fn untyped(lowering: &Lowering<'_>, name: &str, node: Node<'_>) -> Option<Repair> {
    let workspace = lowering.resolver.workspace();
    let Some(essence) = essence(name) else {
        let actions = overlay::replace(workspace, node, overlay::ANY_CONTENT);
        return Some(("fix the media type, or handle the body as bytes", actions));
    };
    let schema = node.get("schema").filter(|_| matches!(family(&essence), Family::Xml))?;
    let actions = overlay::replace(workspace, schema, &format!("{{ schema: {} }}", overlay::FILE));
    Some(("change the schema, or handle the body as bytes", actions))
}

fn content_of<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    essence: Option<&str>,
) -> Result<Content, Reported> {
    let Some(essence) = essence else {
        return Err(lowering.report(
            Diagnostic::skipped(
                codes::operation::MEDIA_SYNTAX,
                format!("`{}` is not a valid media type", medium.name),
            )
            .at(medium.node.place(), "skipped"),
        ));
    };
    let family = if !lowering.options.has_plain_types() && essence == "application/x-jsonl" {
        Family::JsonLines
    } else {
        family(essence)
    };
    let items = medium
        .node
        .get("itemSchema")
        .filter(|_| matches!(family, Family::JsonLines | Family::EventStream));
    let mut unsupported = ["itemEncoding", "prefixEncoding"]
        .into_iter()
        .chain(items.is_none().then_some("itemSchema"));
    newer(lowering, unsupported.find_map(|name| medium.node.get(name)))?;
    lowering.known(medium.node, "a media type", &[MEDIA, &["itemSchema"]].concat());
    lowering.known_aside(medium.node);
    if !matches!(family, Family::Form | Family::Multipart) {
        form::unused_encoding(lowering, medium);
    }
    if let Some(items) = items {
        lowering.unused(medium.node, &["schema"], "`itemSchema` describes the stream");
        return Ok(match family {
            Family::EventStream => Content::EventStream(events::data(lowering, medium, items)),
            _ => Content::JsonLines(lowering.schemas.lower(items, medium.hint, medium.direction)),
        });
    }
    match family {
        Family::Xml => xml::content(lowering, medium),
        Family::Form => form::content(lowering, medium),
        Family::Multipart => multipart::content(lowering, medium),
        family => Ok(plain(lowering, medium, family)),
    }
}

/// Reports a keyword of OpenAPI 3.2 that is not supported.
fn newer<'a>(lowering: &mut Lowering<'a>, keyword: Option<Node<'a>>) -> Result<(), Reported> {
    let Some(member) = keyword else { return Ok(()) };
    Err(lowering.report(
        Diagnostic::skipped(
            codes::operation::NEWER_CONSTRUCT,
            format!("`{}` is an unsupported OpenAPI 3.2 feature", member.key().unwrap_or_default()),
        )
        .at(member.place(), "the media type is skipped"),
    ))
}

/// Content that is a single value or a stream of values: JSON, text, bytes.
fn plain<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>, family: Family) -> Content {
    let schema = medium.node.get("schema");
    let binary = schema.is_some_and(|schema| lowering.is_binary(schema));
    match family {
        Family::Bytes => {
            if let Some(schema) = schema.filter(|_| !binary) {
                let enforced = if medium.direction.request { files::LENGTHS } else { &[] };
                unenforced(lowering, schema, enforced);
            }
            Content::Bytes
        }
        _ if binary => Content::Bytes,
        Family::Any if schema.is_none() => Content::Bytes,
        Family::Text => Content::Text(text(lowering, medium)),
        Family::EventStream => Content::EventStream(
            schema.map_or(Type::Json, |schema| events::described_data(lowering, medium, schema)),
        ),
        // `type: string` describes the whole content. Lines that are JSON strings are never
        // intended.
        Family::JsonLines if is_text(lowering, schema) => Content::Text(text(lowering, medium)),
        Family::JsonLines => Content::JsonLines(value(lowering, medium)),
        _ if is_gateway_stream(lowering, medium) => Content::JsonLines(value(lowering, medium)),
        Family::Any => {
            files::report_range(lowering, medium);
            Content::Json(value(lowering, medium))
        }
        _ => Content::Json(value(lowering, medium)),
    }
}

/// grpc-gateway sends a stream as `application/json` with one object on each line. Only the title
/// of the schema tells so.
fn is_gateway_stream<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>) -> bool {
    let schema = medium.node.get("schema").filter(|_| medium.direction.response);
    let Some(title) = schema.and_then(|schema| lowering.keyword(schema, "title")) else {
        return false;
    };
    let Some(item) = title.as_str().and_then(|title| title.strip_prefix("Stream result of "))
    else {
        return false;
    };
    if !lowering.options.has_plain_types() {
        return true;
    }

    let message = format!(
        "the `{item}` stream is read as a single value, so decoding fails on the second message"
    );
    lowering.diagnostics.push(
        Diagnostic::warning(codes::operation::STREAM_TYPE, message)
            .at(title.place(), "grpc-gateway sends one of these objects per line")
            .help("generate Counterpart's native client, which streams them as `Lines`"),
    );
    false
}

fn value<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>) -> Type {
    match medium.node.get("schema") {
        Some(schema) => lowering.schemas.lower(schema, medium.hint, medium.direction),
        None => Type::Json,
    }
}

/// The type of a text body. Schemas with a structure have no effect on text.
fn text<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>) -> Type {
    let Some(schema) = medium.node.get("schema") else { return Type::Text(Text::default()) };
    let ty = lowering.schemas.lower(schema, medium.hint, medium.direction);
    let kind = kind(&lowering.schemas, &ty);
    if kind.is_ok_and(|kind| is_scalar(&kind)) && ty != Type::Json {
        return ty;
    }
    unenforced(lowering, schema, &[]);
    Type::Text(Text::default())
}

pub(super) fn is_text<'a>(lowering: &mut Lowering<'a>, schema: Option<Node<'a>>) -> bool {
    let ty = schema.and_then(|schema| lowering.keyword(schema, "type"));
    ty.and_then(Node::as_str) == Some("string")
}

/// Reports schemas that have no effect on text and bytes. `type: string` alone is fine.
fn unenforced<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>, enforced: &[&str]) {
    let conjuncts = lowering.conjuncts(schema);
    let says = |node: &Node<'a>| {
        node.members().filter(|member| !enforced.contains(&member.name)).any(|member| {
            !matches!(
                member.name,
                "description" | "title" | "example" | "examples" | "format" | "$ref"
            ) && (member.name != "type" || member.value.as_str() != Some("string"))
        })
    };
    if conjuncts.iter().any(says) {
        lowering.diagnostics.push(
            Diagnostic::unsupported(
                codes::operation::BINARY_SCHEMA,
                "this body's schema is not enforced",
            )
            .at(schema.place(), "the body is passed through without validation"),
        );
    }
}

/// The `content` of a parameter, which is JSON or text.
pub(in super::super) fn of_parameter<'a>(
    lowering: &mut Lowering<'a>,
    name: &'a str,
    node: Node<'a>,
    hint: &Hint,
) -> Option<(Media, Type)> {
    let essence = essence(name)?;
    let node = lowering.object(node)?;
    let direction = Direction { request: true, response: false };
    let medium = Medium { name, node, hint, direction };
    lowering.known(node, "a media type", MEDIA);
    lowering.known_aside(node);
    form::unused_encoding(lowering, &medium);
    let (content, ty) = match family(&essence) {
        Family::Json | Family::Any => {
            let ty = value(lowering, &medium);
            (Content::Json(ty.clone()), ty)
        }
        Family::Text => {
            let ty = text(lowering, &medium);
            (Content::Text(ty.clone()), ty)
        }
        _ => return None,
    };
    Some((
        Media {
            media_type: name.to_owned(),
            rust: pascal(&words(&essence)),
            content,
            ends_with_done: false,
            has_quoted_strings: false,
            file_length: FileLength::default(),
            refuses_other_parts: false,
            skipped_parts: Vec::new(),
        },
        ty,
    ))
}
