//! `multipart/*` bodies: objects whose properties are sent as parts.

use super::super::conjuncts::Property;
use super::super::context::{Lowering, Reported};
use super::super::media_type::{Family, essence, family};
use super::super::names::fields;
use super::super::parameter::kind::{is_scalar, json_kind, kind};
use super::form::{encodings, unused_members};
use super::media::Medium;
use super::{files, header, parts};
use crate::Purpose;
use counterpart_diagnostic::{Diagnostic, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_model::{Content, Direction, Name, Part, Presence, Text, Type};

pub(super) fn content<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
) -> Result<Content, Reported> {
    if medium.node.get("schema").is_some_and(|schema| lowering.is_binary(schema)) {
        // The document describes no parts, so callers send and receive the whole body.
        return Ok(Content::Bytes);
    }
    let properties = medium.node.get("schema").map_or_default(|schema| lowering.properties(schema));
    let names: Vec<&str> = properties.iter().map(|property| property.name).collect();
    let listing = medium.node.get("schema").map(|schema| parts::listing(lowering, schema, &names));
    let listing = listing.unwrap_or_default();
    if properties.is_empty() {
        return Err(lowering.report(
            Diagnostic::skipped(
                codes::operation::BODY_FIELDS,
                format!("the `{}` schema has no parts", medium.name),
            )
            .at(medium.node.place(), "the media type is skipped")
            .help_with_actions("describe the parts as `properties` of an object", &listing),
        ));
    }
    across(lowering, medium);
    if let Some(schema) = medium.node.get("schema") {
        lowering.schemas.note_parts(schema, &names, listing);
    }
    let encodings = encodings(lowering, medium, &names);
    let mut parts = Vec::new();
    for (property, field) in properties.iter().zip(fields(names.iter().copied())) {
        if is_skipped(lowering, medium, property) {
            let body = medium.node.get("schema").filter(|_| medium.direction.request);
            lowering.skipped.read_only_parts.extend(body.map(|body| (body, property.name)));
            continue;
        }
        let encoding =
            encodings.iter().find(|(name, _)| *name == property.name).map(|(_, node)| *node);
        parts.push(part(lowering, medium, property, encoding, field)?);
    }
    Ok(Content::Multipart(parts))
}

/// Returns the names of the declared parts that have no field.
pub(super) fn skipped_parts<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
) -> Vec<String> {
    let Some(schema) = medium.node.get("schema") else { return Vec::new() };
    let properties = lowering.properties(schema);
    let skipped = properties.iter().filter(|property| is_skipped(lowering, medium, property));
    skipped.map(|property| property.name.to_owned()).collect()
}

/// Returns true for a part that a server neither reads nor sends, because it's `readOnly` in a
/// request or `writeOnly` in a response.
fn is_skipped<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    property: &Property<'a>,
) -> bool {
    (lowering.options.has_server() || lowering.options.purpose == Purpose::Tool)
        && is_withheld(lowering, medium, property, medium.direction)
}

/// Returns true if `readOnly` or `writeOnly` keeps a part out of this direction.
fn is_withheld<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    property: &Property<'a>,
    direction: Direction,
) -> bool {
    // Several schemas in `allOf` can declare the part, and each one's keyword counts.
    let conjuncts = medium.node.get("schema").map(|schema| lowering.conjuncts(schema));
    let mut schemas =
        conjuncts.into_iter().flatten().filter_map(|one| one.get("properties")?.get(property.name));
    schemas.any(|schema| lowering.schemas.is_for_other_direction(schema, direction))
}

/// Returns true if the schema of a request allows no parts but its `properties`.
pub(super) fn refuses_other_parts<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
) -> bool {
    let schema = medium.node.get("schema").filter(|_| medium.direction.request);
    let Some(schema) = schema else { return false };
    let conjuncts = lowering.conjuncts(schema);
    let any = |keywords: &[&str], holds: fn(Node<'a>) -> bool| {
        let values =
            |conjunct: &Node<'a>| keywords.iter().filter_map(|key| conjunct.get(key)).any(holds);
        conjuncts.iter().any(values)
    };

    // These keywords can allow parts that have no field.
    let declares_more =
        any(&["patternProperties", "oneOf", "anyOf", "if", "dependentSchemas"], |_| true);
    !declares_more && any(OTHER_PROPERTIES, |value| value.as_bool() == Some(false))
}

const REQUEST: Direction = Direction { request: true, response: false };
const RESPONSE: Direction = Direction { request: false, response: true };

const OTHER_PROPERTIES: &[&str] = &["additionalProperties", "unevaluatedProperties"];

/// Reports keywords that apply to the object as a whole, and cannot be validated for single parts.
fn across<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>) {
    const KEYWORDS: &[&str] = &[
        "oneOf",
        "anyOf",
        "not",
        "if",
        "minProperties",
        "maxProperties",
        "dependentRequired",
        "dependentSchemas",
        "patternProperties",
        "propertyNames",
    ];
    let Some(schema) = medium.node.get("schema") else { return };
    let is_closed = refuses_other_parts(lowering, medium);
    let conjuncts = lowering.conjuncts(schema);
    let with = |keywords: &[&str]| -> Vec<Node<'a>> {
        conjuncts
            .iter()
            .flat_map(|conjunct| keywords.iter().filter_map(move |keyword| conjunct.get(keyword)))
            .collect()
    };
    // Undeclared parts are dropped, which only `true` and `{}` allow without a condition.
    let restricts =
        |node: &Node<'a>| node.as_bool() == Some(false) || node.members().next().is_some();
    let mut found = with(KEYWORDS);
    if !is_closed {
        found.extend(with(OTHER_PROPERTIES).into_iter().filter(restricts));
    }
    report_unenforced(lowering, medium, found);
}

/// Reports keywords that apply to the items of a list together, other than its length.
fn across_items<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>, schema: Node<'a>) {
    let mut schemas = lowering.alternatives(schema);
    if schemas != [schema] {
        schemas.push(schema);
    }
    let mut found: Vec<Node<'a>> = Vec::new();
    for conjunct in schemas.into_iter().flat_map(|one| lowering.conjuncts(one)) {
        found.extend(conjunct.get("uniqueItems").filter(|node| node.as_bool() == Some(true)));
        found.extend(
            ["contains", "prefixItems"].into_iter().filter_map(|keyword| conjunct.get(keyword)),
        );
    }
    report_unenforced(lowering, medium, found);
}

/// The fewest and the most parts that any alternative of a list allows. A list without items has
/// no part, so it's absent, and `minItems: 1` always holds.
fn item_limits<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> (Option<u64>, Option<u64>) {
    let (mut fewest, mut most) = (u64::MAX, 0);
    for alternative in lowering.alternatives(schema) {
        let conjuncts = [schema, alternative].map(|one| lowering.conjuncts(one)).concat();
        let limits = |keyword| conjuncts.iter().filter_map(move |one| one.get(keyword)?.as_u64());
        let (min, max) = match items(lowering, alternative) {
            Some(_) => (limits("minItems").max(), limits("maxItems").min()),
            None => (None, Some(1)),
        };
        fewest = fewest.min(min.unwrap_or(0));
        most = most.max(max.unwrap_or(u64::MAX));
    }
    ((fewest > 1).then_some(fewest), (most < u64::MAX).then_some(most))
}

fn report_unenforced<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    keywords: Vec<Node<'a>>,
) {
    /// A tolerant client ignores these in every other body too.
    const LIMITS: &[&str] = &["uniqueItems", "contains", "minProperties", "maxProperties"];

    for node in keywords {
        let keyword = node.key().unwrap_or_default();
        if lowering.options.is_tolerant_client && LIMITS.contains(&keyword) {
            continue;
        }
        let message = format!("`{keyword}` is not enforced for multipart bodies");
        let diagnostic = Diagnostic::unsupported(codes::operation::BODY_ASSERTIONS, message)
            .at(node.place(), "ignored");
        let is_for_other_parts =
            keyword == "patternProperties" || OTHER_PROPERTIES.contains(&keyword);
        if is_for_other_parts && node.is_object() {
            let help =
                "no fields are generated for these parts; list the ones you need in `properties`";
            // No handler gets these parts, so they need no check.
            lowering.report_loss(LossKind::Field, node, diagnostic.help(help).harmless());
        } else if medium.direction.request {
            lowering.diagnostics.push(diagnostic.help("check it in the handler, or remove it"));
        } else {
            lowering.diagnostics.push(diagnostic.harmless());
        }
    }
}

fn part<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    property: &Property<'a>,
    encoding: Option<Node<'a>>,
    field: String,
) -> Result<Part, Reported> {
    let docs = lowering.schema_docs(property.schema);
    let items = repeated(lowering, property.schema);
    let (min_items, max_items) = if items.is_some() {
        across_items(lowering, medium, property.schema);
        item_limits(lowering, property.schema)
    } else {
        (None, None)
    };
    // A file or a list that is `null` has no part.
    let is_null_missing = (items.is_some() || lowering.is_binary(property.schema))
        && is_union_with_null(lowering, property.schema);
    let presence = if is_null_missing {
        Presence::Optional
    } else {
        let is_one_way = !lowering.options.former_rules().has_v2_types
            && lowering.schemas.is_for_other_direction(property.schema, medium.direction);
        let is_required = property.required && !is_one_way;
        lowering.schemas.presence(property.schema, is_required)
    };
    let declared = encoding.and_then(|encoding| lowering.text(encoding, "contentType"));
    // Each item of a list is sent as a part of its own.
    let schema = items.unwrap_or(property.schema);
    if let Some(encoding) = encoding {
        unused_members(lowering, encoding, &["style", "explode", "allowReserved"], medium);
    }
    let headers = match encoding {
        Some(encoding) => {
            header::lower(lowering, encoding, &medium.hint.then("Header"), medium.direction)?
        }
        None => Vec::new(),
    };
    let (media_type, content) = part_content(lowering, medium, property.name, schema, declared)?;
    if content != Content::Bytes {
        files::report_encoding(lowering, property, schema);
        files::report_alternative(lowering, &format!("part `{}`", property.name), schema);
    }
    let json_kind = match &content {
        Content::Json(ty) => Some(json_kind(&lowering.schemas, ty)),
        _ => None,
    };
    let file_length = files::length(lowering, medium, &content, Some(schema));
    Ok(Part {
        name: Name::new(
            crate::lower::wire_name::of_field(lowering, property.name, medium.node.place()),
            field,
        ),
        docs,
        media_type,
        content,
        json_kind,
        repeated: items.is_some(),
        min_items,
        max_items,
        file_length,
        is_read_only: is_withheld(lowering, medium, property, REQUEST),
        is_write_only: is_withheld(lowering, medium, property, RESPONSE),
        presence,
        headers,
    })
}

/// The `items` of a list, which may be `null`. A union of a file and a list of files is such a
/// list.
fn repeated<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Option<Node<'a>> {
    let alternatives = lowering.alternatives(schema);
    let listed = alternatives.iter().find_map(|variant| items(lowering, *variant))?;
    let has_files = |variant: &Node<'a>| {
        let single = items(lowering, *variant).unwrap_or(*variant);
        lowering.is_binary(single)
    };
    (alternatives.len() == 1 || alternatives.iter().all(has_files)).then_some(listed)
}

fn is_union_with_null<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> bool {
    lowering.alternatives(schema) != [schema] && lowering.schemas.admits_null(schema)
}

fn items<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Option<Node<'a>> {
    let is_array = lowering.type_besides_null(schema) == Some("array");
    is_array.then(|| lowering.keyword(schema, "items")).flatten()
}

/// The media type and the content of a part.
fn part_content<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    name: &str,
    schema: Node<'a>,
    declared: Option<&'a str>,
) -> Result<(String, Content), Reported> {
    if lowering.is_binary(schema) {
        let media_type = declared.unwrap_or("application/octet-stream");
        return Ok((media_type.to_owned(), Content::Bytes));
    }
    // If there are several media types, senders use the first one.
    let first = declared.and_then(|list| list.split(',').next()).map(str::trim);
    let Some(first) = first else { return Ok(default_content(lowering, medium, name, schema)) };
    let family = essence(first).map(|essence| family(&essence));
    let ty = |lowering: &mut Lowering<'a>| {
        lowering.schemas.lower(schema, &medium.hint.then(name), medium.direction)
    };
    let content = match family {
        Some(Family::Json) => Content::Json(ty(lowering)),
        Some(Family::Text | Family::Any) => match ty(lowering) {
            ty if is_plain(lowering, &ty) => Content::Text(ty),
            ty if family == Some(Family::Any) && is_unsaid(lowering, schema, &ty) => Content::Bytes,
            ty if family == Some(Family::Any) => Content::Json(ty),
            _ => Content::Text(Type::Text(Text::default())),
        },
        Some(Family::Bytes) => Content::Bytes,
        _ => {
            return Err(lowering.report(
                Diagnostic::skipped(
                    codes::operation::BODY_FIELD,
                    format!("part `{name}` cannot be sent as `{first}`"),
                )
                .at(medium.node.place(), "the media type is skipped"),
            ));
        }
    };
    Ok((declared.unwrap_or(first).to_owned(), content))
}

/// The default content: text for plain values, JSON for lists and objects, and bytes for an empty
/// schema.
fn default_content<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    name: &str,
    schema: Node<'a>,
) -> (String, Content) {
    let ty = lowering.schemas.lower(schema, &medium.hint.then(name), medium.direction);
    if is_unsaid(lowering, schema, &ty) {
        return ("application/octet-stream".to_owned(), Content::Bytes);
    }
    if is_plain(lowering, &ty) {
        return ("text/plain".to_owned(), Content::Text(ty));
    }
    ("application/json".to_owned(), Content::Json(ty))
}

/// Returns whether the schema does not restrict the content.
fn is_unsaid<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>, ty: &Type) -> bool {
    *ty == Type::Json && lowering.keyword(schema, "type").is_none()
}

fn is_plain(lowering: &Lowering<'_>, ty: &Type) -> bool {
    *ty != Type::Json && kind(&lowering.schemas, ty).is_ok_and(|kind| is_scalar(&kind))
}
