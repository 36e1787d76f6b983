//! Values outside of a JSON body: parameters, header fields and fields of forms.

use counterpart_model::{
    HeaderField, Kind, Operation, Parameter, ParameterStyle, Place, Presence, Type,
};

use crate::context::scope::Scope;
use crate::custom_types::{Declared, shows_secret};
use crate::print::declaration::Entry;
use crate::print::docs::Paragraphs;
use crate::print::literal::{joined, list, string, string_list};
use crate::types::decoding::{decode_value, text_literal};
use crate::types::limits::{default_value, with_limits};
use crate::types::{self, named_docs};

/// Declares a parameter: `pub limit: Option<i32> = query("limit").whole() => optional i32(1, 200)`.
pub(super) fn parameter(
    operation: &Operation,
    parameter: &Parameter,
    scope: &mut Scope<'_>,
) -> Entry {
    let place = parameter.place.as_str();
    let mut source = format!("{place}({})", string(&parameter.name.wire));
    source.push_str(&kind(&parameter.kind, scope));
    source.push_str(&style(&parameter.style, parameter.place, &parameter.kind));
    source.push_str(&json_kind(parameter.json_kind.as_ref(), scope));
    source
        .extend(parameter.segments.iter().map(|pattern| format!(".segments({})", string(pattern))));
    let rest = operation.policy.pass_through.as_ref().map(|passing| &passing.rest);
    let is_rest = parameter.place == Place::Path && rest == Some(&parameter.name.wire);
    for (call, applies) in [
        (".rest()", is_rest),
        (".any_method()", is_rest && operation.has_any_method()),
        (".reserved()", parameter.allow_reserved),
        (".empty()", parameter.allow_empty),
        (".nullable()", parameter.is_null_if_missing(&scope.contract.types)),
        (".secret()", is_secret(&parameter.ty, scope)),
    ] {
        source.push_str(if applies { call } else { "" });
    }
    let decoding = match &parameter.ty {
        // The server has replaced a sealed cursor by its position, so that there are two ways to
        // decode it.
        Type::Cursor(cursor) => format!("cursor(&{})", text_literal(&cursor.text, scope)),
        ty => decode_value(ty, scope).declared(),
    };
    let mut right = format!("{source} => {} {decoding}", presence(&parameter.presence));
    if let Presence::Defaulted(value) = &parameter.presence
        && types::building::has_accessor(&parameter.name.rust)
    {
        let (ty, value) = types::typed_value(value, &parameter.ty, scope);
        right = format!("{right} default {ty} = {value}");
        if let Some(value) = default_value(&parameter.presence) {
            right = format!("{right} => {}", string(&value));
        }
    }
    let docs = parameter_docs(parameter, scope);
    let left = left(&parameter.name.rust, &parameter.ty, &parameter.presence, scope);
    let required = parameter.presence == Presence::Required;
    let deprecated =
        parameter.deprecated && !required && crate::context::deprecation::marks_fields(scope);
    Entry { required, deprecated, ..Entry::new(docs, left, right) }
}

/// The documentation of a parameter, for its field and for its argument or setter.
pub(super) fn parameter_docs(parameter: &Parameter, scope: &Scope<'_>) -> Paragraphs {
    let docs = named_docs(&parameter.docs, &parameter.name);
    let docs = with_limits(docs, &parameter.ty, &parameter.presence, scope);
    let docs = match parameter.segments.as_deref() {
        None => docs,
        Some("**") => {
            docs.and("The value can span multiple path segments, so slashes are preserved.")
        }
        Some(pattern) => docs.and(format!("The value has the form `{pattern}`.")),
    };
    if parameter.deprecated { docs.and("Deprecated.") } else { docs }
}

/// `pub name: Type`
pub(super) fn left(field: &str, ty: &Type, presence: &Presence, scope: &mut Scope<'_>) -> String {
    format!("pub {}", field_type(field, ty, presence, scope))
}

/// `name: Type`
fn field_type(field: &str, ty: &Type, presence: &Presence, scope: &mut Scope<'_>) -> String {
    format!("{field}: {}", Declared::of_field(ty, presence, scope))
}

pub(super) fn presence(presence: &Presence) -> &'static str {
    match presence {
        Presence::Required => "required",
        Presence::Optional | Presence::Defaulted(_) => "optional",
    }
}

/// Declares a header field of a response:
/// `location: String = header("Location") => required string`.
pub(super) fn header(header: &HeaderField, scope: &mut Scope<'_>) -> Entry {
    let mut place = format!("header({})", string(&header.name.wire));
    place.push_str(&kind(&header.kind, scope));
    if header.explode && is_compound(&header.kind) {
        place.push_str(".exploded()");
    }
    if header.is_null_if_missing(&scope.contract.types) {
        place.push_str(".nullable()");
    }
    if shows_secret(&scope.contract.types, &header.ty) {
        place.push_str(".secret()");
    }
    let decoding = decode_value(&header.ty, scope).declared();
    Entry::new(
        with_limits(named_docs(&header.docs, &header.name), &header.ty, &header.presence, scope),
        field_type(&header.name.rust, &header.ty, &header.presence, scope),
        format!("{place} => {} {decoding}", presence(&header.presence)),
    )
}

/// A field of a form, unless it is plain text in the default style.
pub(super) fn form_field(
    form: &Type,
    field: &counterpart_model::Field,
    scope: &mut Scope<'_>,
) -> Option<String> {
    let kind = kind(&field.kind, scope);
    let style = style(&field.style, Place::Query, &field.kind);
    // Only servers hear from browsers, and the forms of some clients have thousands of such fields.
    let is_never_empty = scope.sides.server() && field.is_never_empty(&scope.contract.types, form);
    let empty = if is_never_empty { ".never_empty()" } else { "" };
    let is_nullable = field.is_null_if_missing(&scope.contract.types, form);
    let null = if is_nullable { ".nullable()" } else { "" };
    if [&kind, &style, empty, null].iter().all(|call| call.is_empty()) && !field.has_brackets() {
        return None;
    }
    let name = scope.import("counterpart::message::Parameter");
    let json = json_kind(field.json_kind.as_ref(), scope);
    Some(format!("{name}::field({}){kind}{style}{json}{empty}{null}", string(&field.wire)))
}

/// The builder call that tells a server the kind of the value in a parameter, field or part with
/// JSON.
pub(super) fn json_kind(kind: Option<&Kind>, scope: &mut Scope<'_>) -> String {
    match kind {
        Some(kind) if scope.sides.server() && *kind != Kind::Guess => {
            format!(".json_kind(&{})", kind_value(kind, scope))
        }
        _ => String::new(),
    }
}

/// Fields of a form without a declaration of their own, unless they are plain text.
pub(super) fn other_form_fields(kind: &Kind, scope: &mut Scope<'_>) -> Option<String> {
    if matches!(kind, Kind::Text | Kind::Guess) {
        return None;
    }
    let name = scope.import("counterpart::message::Parameter");
    Some(format!("{name}::others(&{})", kind_value(kind, scope)))
}

fn is_compound(kind: &Kind) -> bool {
    match kind {
        Kind::Array(_) | Kind::Object(..) | Kind::Guess | Kind::Enclosing(_) => true,
        Kind::Either(kinds) => kinds.iter().any(is_compound),
        Kind::Text
        | Kind::Commaless
        | Kind::Bare
        | Kind::Whole
        | Kind::Boolean
        | Kind::Number
        | Kind::Words(_) => false,
    }
}

/// Builder calls that name the JSON type of a text. Without any it is a string.
fn kind(kind: &Kind, scope: &mut Scope<'_>) -> String {
    match kind {
        Kind::Text => String::new(),
        Kind::Whole => ".whole()".to_owned(),
        Kind::Bare => ".bare()".to_owned(),
        Kind::Guess => ".guess()".to_owned(),
        Kind::Array(items) => format!(".array(&{})", kind_value(items, scope)),
        Kind::Object(members, rest) => {
            let (members, rest) = object_parts(members, rest.as_deref(), scope);
            format!(".object({members}, {rest})")
        }
        Kind::Either(kinds) => format!(".either(&[{}])", kind_values(kinds, scope)),
        Kind::Boolean | Kind::Number | Kind::Words(_) | Kind::Commaless | Kind::Enclosing(_) => {
            format!(".kind({})", kind_value(kind, scope))
        }
    }
}

fn kind_values(kinds: &[Kind], scope: &mut Scope<'_>) -> String {
    joined(kinds.iter().map(|kind| kind_value(kind, scope)))
}

pub(super) fn kind_value(kind: &Kind, scope: &mut Scope<'_>) -> String {
    let name = scope.import("counterpart::message::Kind");
    match kind {
        Kind::Text
        | Kind::Whole
        | Kind::Bare
        | Kind::Guess
        | Kind::Boolean
        | Kind::Number
        | Kind::Commaless => format!("{name}::{kind:?}"),
        Kind::Array(items) => format!("{name}::Array(&{})", kind_value(items, scope)),
        Kind::Object(members, rest) => {
            let (members, rest) = object_parts(members, rest.as_deref(), scope);
            format!("{name}::Object({members}, {rest})")
        }
        Kind::Enclosing(level) => format!("{name}::Enclosing({level})"),
        Kind::Words(words) => {
            format!("{name}::Words({})", string_list(words))
        }
        Kind::Either(kinds) => format!("{name}::Either(&[{}])", kind_values(kinds, scope)),
    }
}

fn object_parts(
    members: &[(String, Kind)],
    rest: Option<&Kind>,
    scope: &mut Scope<'_>,
) -> (String, String) {
    let members = list(
        members
            .iter()
            .map(|(name, kind)| format!("({}, {})", string(name), kind_value(kind, scope))),
    );
    let rest = rest.map_or("None".to_owned(), |kind| format!("Some(&{})", kind_value(kind, scope)));
    (members, rest)
}

pub(super) fn is_secret(ty: &Type, scope: &Scope<'_>) -> bool {
    matches!(scope.contract.types.behind(ty), Type::Text(text) if text.secret)
        || shows_secret(&scope.contract.types, ty)
}

/// Builder calls that choose the style of a parameter. Without any it is the default of its place.
fn style(style: &ParameterStyle, place: Place, kind: &Kind) -> String {
    let form = matches!(place, Place::Query | Place::Cookie);
    let explode = |explode: &bool| match (is_compound(kind), form, *explode) {
        (true, true, false) => ".flat()",
        (true, false, true) => ".exploded()",
        _ => "",
    };
    match style {
        ParameterStyle::Simple { explode: exploded }
        | ParameterStyle::Form { explode: exploded } => explode(exploded).to_owned(),
        ParameterStyle::Cookie { explode: exploded } => format!(".verbatim(){}", explode(exploded)),
        ParameterStyle::Label { explode: exploded } => format!(".label(){}", explode(exploded)),
        ParameterStyle::Matrix { explode: exploded } => format!(".matrix(){}", explode(exploded)),
        ParameterStyle::SpaceDelimited => ".spaces()".to_owned(),
        ParameterStyle::PipeDelimited => ".pipes()".to_owned(),
        ParameterStyle::DeepObject => ".deep()".to_owned(),
        ParameterStyle::Content(media) => format!(".content({})", string(&media.media_type)),
    }
}
