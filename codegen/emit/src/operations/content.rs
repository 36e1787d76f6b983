//! Contents of bodies: the Rust type of a media type, and its declaration.

use counterpart_model::{Content, Field, Kind, Media, Shape, Type};

use super::parameter;
use crate::decoding::decode_value;
use crate::own::Declared;
use crate::print::literal::{list, string};
use crate::scope::Scope;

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

pub(super) fn one_media_type(media: &Media, multipart: &str, scope: &mut Scope<'_>) -> Written {
    let wire = string(&media.media_type);
    let (ty, content, decoding) = match &media.content {
        Content::Json(ty) => {
            (Declared::new(ty, scope), format!("json({wire})"), decode_value(ty, scope).declared())
        }
        Content::Form { ty, fields, others } => {
            let fields = self::fields(ty, fields, others.as_ref(), scope);
            (
                Declared::new(ty, scope),
                format!("form({wire}, {fields})"),
                decode_value(ty, scope).declared(),
            )
        }
        Content::Xml { ty, xml } => {
            let document = super::xml::document(xml, scope);
            (
                Declared::new(ty, scope),
                format!("xml({wire}, {document})"),
                decode_value(ty, scope).declared(),
            )
        }
        Content::Text(ty) => {
            let kind = text_kind(ty, scope);
            (
                Declared::new(ty, scope),
                format!("text({wire}){kind}"),
                decode_value(ty, scope).declared(),
            )
        }
        Content::Bytes => {
            (scope.import("counterpart::Body").into(), format!("bytes({wire})"), String::new())
        }
        Content::Multipart(_) => {
            (multipart.to_owned().into(), format!("multipart({wire})"), String::new())
        }
        Content::EventStream(ty) => {
            let content = format!("events({wire}){}", framing(media, ty, scope));
            stream("Events", content, ty, scope)
        }
        Content::JsonLines(ty) => stream("Lines", format!("lines({wire})"), ty, scope),
        Content::Empty => {
            return Written {
                ty: None,
                content: format!("empty({wire})"),
                decoding: String::new(),
            };
        }
    };
    Written { ty: Some(ty), content, decoding }
}

fn stream(
    name: &str,
    content: String,
    ty: &Type,
    scope: &mut Scope<'_>,
) -> (Declared, String, String) {
    let name = scope.import(&format!("counterpart::{name}"));
    let item = scope.ty(ty);
    (format!("{name}<{item}>").into(), content, decode_value(ty, scope).declared())
}

/// The calls that tell the runtime how values are put into events: `.named().done()`.
fn framing(media: &Media, ty: &Type, scope: &Scope<'_>) -> String {
    let types = &scope.contract.types;
    let is_of_events =
        |shape: &Shape| matches!(shape, Shape::Untagged(union) if union.is_of_events());
    let is_named =
        matches!(types.behind(ty), Type::Named(id) if is_of_events(&types.get(*id).shape));
    let is_text = matches!(types.behind(ty), Type::Text(_));
    let calls = [(".plain()", is_text), (".named()", is_named), (".done()", media.ends_with_done)];
    calls.into_iter().filter(|(_, applies)| *applies).map(|(call, _)| call).collect()
}

/// Numbers and booleans are written without quotes.
pub(super) fn text_kind(ty: &Type, scope: &Scope<'_>) -> &'static str {
    match Kind::of_plain_text(&scope.contract.types, ty) {
        Kind::Whole => ".whole()",
        Kind::Bare => ".bare()",
        _ => "",
    }
}

fn fields(form: &Type, fields: &[Field], others: Option<&Kind>, scope: &mut Scope<'_>) -> String {
    let mut fields: Vec<String> =
        fields.iter().filter_map(|field| parameter::form_field(form, field, scope)).collect();
    fields.extend(others.and_then(|others| parameter::other_form_fields(others, scope)));
    list(fields)
}
