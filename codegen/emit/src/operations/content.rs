//! Contents of bodies: the Rust type of a media type, and its declaration.

use counterpart_model::{Content, Field, FileLength, Kind, Media, RequestBody, Shape, Type, Types};

use super::body_kind::kind_call;
use super::parameter;
use crate::context::scope::Scope;
use crate::custom_types::Declared;
use crate::print::literal::{integer, list, string};
use crate::types::decoding::decode_value;

/// A body in a declaration.
#[derive(Debug, Clone)]
pub(super) struct Written {
    /// The Rust type. An empty body has none.
    pub ty: Option<Declared>,
    /// `json("application/json")`
    pub content: String,
    /// The call that decodes a value, or nothing if the content is not decoded.
    pub decoding: String,
}

impl Written {
    /// The type of a field or variant with the body.
    pub(super) fn field_type(&self) -> Declared {
        self.ty.clone().unwrap_or_else(|| "()".to_owned().into())
    }

    /// `json("application/json") => required value`
    pub(super) fn with_presence(&self, presence: &str) -> String {
        let Self { content, decoding, .. } = self;
        let space = if decoding.is_empty() { "" } else { " " };
        format!("{content} => {presence}{space}{decoding}")
    }

    /// `json("application/json") => value`, `bytes("*/*")`
    pub(super) fn alone(&self) -> String {
        let Self { content, decoding, .. } = self;
        if decoding.is_empty() { content.clone() } else { format!("{content} => {decoding}") }
    }
}

/// A body of one or several media types. `choice` is the name of the enum over several.
pub(super) fn body(
    media: &[Media],
    choice: Option<&String>,
    stem: &str,
    scope: &mut Scope<'_>,
) -> Option<Written> {
    match (media, choice) {
        ([], _) => None,
        (_, Some(choice)) => Some(Written {
            ty: Some(choice.clone().into()),
            content: "choice".to_owned(),
            decoding: String::new(),
        }),
        ([only, ..], None) => Some(one_media_type(only, &multipart_name(stem), scope)),
    }
}

/// The struct of a multipart body.
pub(super) fn multipart_name(stem: &str) -> String {
    format!("{stem}Multipart")
}

/// The Rust type of a body; `None` if it is empty. Unlike [`body`], this imports nothing that only
/// decoding needs.
pub(super) fn body_type(
    media: &[Media],
    choice: Option<&String>,
    stem: &str,
    scope: &mut Scope<'_>,
) -> Option<String> {
    let first = media.first()?;
    choice.cloned().or_else(|| content_type(&first.content, &multipart_name(stem), scope))
}

/// The Rust type of one content. `multipart` is the name of its struct, if it has parts.
fn content_type(content: &Content, multipart: &str, scope: &mut Scope<'_>) -> Option<String> {
    Some(match content {
        Content::Json(ty)
        | Content::Text(ty)
        | Content::Form { ty, .. }
        | Content::Xml { ty, .. } => scope.ty(ty),
        Content::Bytes => scope.import("counterpart::Body"),
        Content::Multipart(_) => multipart.to_owned(),
        Content::EventStream(ty) => {
            format!("{}<{}>", scope.import("counterpart::Events"), scope.ty(ty))
        }
        Content::JsonLines(ty) => {
            format!("{}<{}>", scope.import("counterpart::Lines"), scope.ty(ty))
        }
        Content::Empty => return None,
    })
}

pub(super) fn one_media_type(media: &Media, multipart: &str, scope: &mut Scope<'_>) -> Written {
    let wire = string(&media.media_type);
    let (content, value) = match &media.content {
        Content::Json(ty) => {
            let kind = if scope.decodes_responses {
                kind_call(ty, &scope.contract.types, scope.enums)
            } else {
                ""
            };
            (format!("json({wire}){kind}"), Some(ty))
        }
        Content::Form { ty, fields, others } => {
            let fields = self::fields(ty, fields, others.as_ref(), scope);
            (format!("form({wire}, {fields})"), Some(ty))
        }
        Content::Xml { ty, xml } => {
            (format!("xml({wire}, {})", super::xml::document(xml, scope)), Some(ty))
        }
        Content::Text(ty) => (format!("text({wire}){}", text_kind(ty, scope)), Some(ty)),
        Content::EventStream(ty) => {
            (format!("events({wire}){}", framing(media, ty, scope)), Some(ty))
        }
        Content::JsonLines(ty) => (format!("lines({wire}){}", list_call(ty, scope)), Some(ty)),
        Content::Bytes => (format!("bytes({wire}){}", file_length(media.file_length, scope)), None),
        Content::Multipart(_) => (format!("multipart({wire})"), None),
        Content::Empty => (format!("empty({wire})"), None),
    };

    // Only a single value can be declared with a view for the types of the user.
    let is_stream = matches!(media.content, Content::EventStream(_) | Content::JsonLines(_));
    let ty = match value {
        Some(ty) if !is_stream => Some(Declared::hiding(ty, scope)),
        _ => content_type(&media.content, multipart, scope).map(Declared::from),
    };
    let decoding = value.map_or_default(|ty| decode_value(ty, scope).declared());
    Written { ty, content, decoding }
}

/// The calls that tell the runtime how values are put into events: `.named().done()`.
fn framing(media: &Media, ty: &Type, scope: &Scope<'_>) -> String {
    let types = &scope.contract.types;
    let is_of_events =
        |shape: &Shape| matches!(shape, Shape::Untagged(union) if union.is_of_events());
    let is_named =
        matches!(types.behind(ty), Type::Named(id) if is_of_events(&types.get(*id).shape));
    let is_text = matches!(types.behind(ty), Type::Text(_));
    let is_quoted = is_text && media.has_quoted_strings;
    let is_wrapper = describes_whole_events(types.behind(ty), types) && scope.sides.client();
    let calls = [
        (".plain()", is_text),
        (".quoted()", is_quoted),
        (".named()", is_named),
        (".wrapper()", is_wrapper && !is_named),
        (".done()", media.ends_with_done),
        (list_call(ty, scope), true),
    ];
    calls.into_iter().filter(|(_, applies)| *applies).map(|(call, _)| call).collect()
}

/// The call that lets a tolerant client read one item as a list of type `ty`, if that's a list.
fn list_call(ty: &Type, scope: &Scope<'_>) -> &'static str {
    let types = &scope.contract.types;
    let Type::Array(array) = types.behind(ty) else { return "" };
    match types.behind(&array.items) {
        _ if !scope.sides.client() => "",
        Type::Text(_) => ".list_of_strings()",
        Type::Array(_) => ".list_of_lists()",
        items if describes_whole_events(items, types) => "",
        _ => ".list()",
    }
}

/// Returns true if a type, or one of its variants, has the fields of an event. Decoding an event's
/// data as that type would lose it.
fn describes_whole_events(ty: &Type, types: &Types) -> bool {
    let is_event = |ty: &Type| {
        let members = types.members_of(types.behind(ty));
        Content::is_event_wrapper(members.iter().map(|member| member.name.wire.as_str()))
    };
    let variants = types.shape_of(ty).map_or_default(Shape::variants);
    if variants.is_empty() { is_event(ty) } else { variants.iter().any(|one| is_event(&one.ty)) }
}

/// Numbers and booleans are written without quotes.
pub(super) fn text_kind(ty: &Type, scope: &Scope<'_>) -> &'static str {
    match Kind::of_plain_text(&scope.contract.types, ty) {
        Kind::Whole => ".whole()",
        Kind::Bare => ".bare()",
        _ => "",
    }
}

/// Returns the call that makes a server check the length of a file, if it has limits.
pub(super) fn file_length(length: FileLength, scope: &Scope<'_>) -> String {
    if length == FileLength::default() || !scope.sides.server() {
        return String::new();
    }
    let max = length.max.map_or("u64::MAX".to_owned(), |max| integer(max.into()));
    format!(".length({}..={max})", integer(length.min.unwrap_or(0).into()))
}

/// Returns the call that makes a server decode forms as a request's JSON, if it should: a clause
/// for an enum, or else the whole content.
pub(super) fn json_form(body: &RequestBody, scope: &mut Scope<'_>) -> Option<String> {
    let form = body.json_form.as_ref().filter(|_| scope.sides.server())?;
    let json = body.media.get(usize::from(form.variant))?;
    let Content::Json(ty) = &json.content else { return None };

    let fields = fields(ty, &form.fields, form.others.as_ref(), scope);
    let media_type = string(&form.media_type);
    Some(match body.choice {
        Some(_) => format!("or_form({}, {media_type}, {fields});", form.variant),
        None => format!("json_or_form({}, {media_type}, {fields})", string(&json.media_type)),
    })
}

fn fields(form: &Type, fields: &[Field], others: Option<&Kind>, scope: &mut Scope<'_>) -> String {
    let mut fields: Vec<String> =
        fields.iter().filter_map(|field| parameter::form_field(form, field, scope)).collect();
    fields.extend(others.and_then(|others| parameter::other_form_fields(others, scope)));
    list(fields)
}
