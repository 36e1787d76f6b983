//! Descriptions of parameters and bodies, with which the runtime converts them to JSON and back.

use counterpart::message::{Format, Kind, Media, Parameter, PartRule, xml};
use counterpart_model::{self as model, Content, ParameterStyle, Place, Type, Types};

use crate::statics::{list, one, text, texts};

pub(super) fn parameter(
    types: &Types,
    operation: &model::Operation,
    parameter: &model::Parameter,
) -> Parameter {
    let name = text(&parameter.name.wire);
    let plain = match parameter.place {
        Place::Path => Parameter::path(name),
        Place::Query => Parameter::query(name),
        Place::Header => Parameter::header(name),
        Place::Cookie => Parameter::cookie(name),
    };
    let rest = operation.policy.pass_through.as_ref().map(|passing| &passing.rest);
    let is_rest = parameter.place == Place::Path && rest == Some(&parameter.name.wire);
    let options = [
        (Parameter::rest as fn(Parameter) -> Parameter, is_rest),
        (Parameter::any_method, is_rest && operation.has_any_method()),
        (Parameter::reserved, parameter.allow_reserved),
        (Parameter::empty, parameter.allow_empty),
        (Parameter::nullable, parameter.is_null_if_missing(types)),
        (Parameter::optional, parameter.presence != model::Presence::Required),
    ];
    let plain =
        parameter.segments.as_deref().map_or(plain, |pattern| plain.segments(text(pattern)));
    let styled = styled(plain, &parameter.style, &parameter.kind);
    let styled = parameter.json_kind.as_ref().map_or(styled, |of| styled.json_kind(one(kind(of))));
    options.into_iter().filter(|(_, applies)| *applies).fold(styled, |field, (set, _)| set(field))
}

pub(super) fn body(types: &Types, body: &model::RequestBody) -> Parameter {
    let media = body.media.iter().map(|media| {
        let format = match format(types, &media.content) {
            Format::Multipart(rules) if media.refuses_other_parts => {
                let last = PartRule::NO_OTHERS.except(texts(&media.skipped_parts));
                Format::Multipart(list(rules.iter().copied().chain([last])))
            }
            format => format,
        };
        Media::new(text(&media.media_type), format).length(length(media.file_length))
    });
    // The mock lists the JSON's form as its last media type, and guards it as a server does.
    let form = body.json_form.as_ref().and_then(|_| u8::try_from(body.media.len() - 1).ok());
    let field = Parameter::body(list(media)).form_variant(form);
    if body.required { field } else { field.optional() }
}

pub(crate) fn format(types: &Types, content: &Content) -> Format {
    match content {
        Content::Json(_) => Format::Json,
        Content::Form { ty, fields, others } => {
            Format::Form(form(types, ty, fields, others.as_ref()))
        }
        Content::Xml { xml, .. } => Format::Xml(one(xml::Document(
            xml_name(&xml.root),
            list(xml.forms.iter().map(xml_form)),
        ))),
        Content::Multipart(parts) => {
            Format::Multipart(list(parts.iter().map(|one| part(types, one))))
        }
        Content::Text(ty) => text_format(types, ty),
        Content::Bytes => Format::Bytes,
        Content::EventStream(ty) => {
            Format::Events { plain: matches!(types.behind(ty), Type::Text(_)) }
        }
        Content::JsonLines(_) => Format::Lines,
        Content::Empty => Format::Empty,
    }
}

fn length(file: model::FileLength) -> std::ops::RangeInclusive<u64> {
    file.min.unwrap_or(0)..=file.max.unwrap_or(u64::MAX)
}

fn text_format(types: &Types, ty: &Type) -> Format {
    match model::Kind::of_plain_text(types, ty) {
        model::Kind::Whole => Format::text().whole(),
        model::Kind::Bare => Format::text().bare(),
        _ => Format::text(),
    }
}

fn part(types: &Types, part: &model::Part) -> PartRule {
    let format = match &part.content {
        Content::Text(ty) => text_format(types, ty),
        Content::Bytes | Content::Multipart(_) | Content::Empty => Format::Bytes,
        _ => Format::Json,
    };
    let rule = PartRule::new(text(&part.name.wire), format).length(length(part.file_length));
    let rule = part.json_kind.as_ref().map_or(rule, |of| rule.json_kind(one(kind(of))));
    let rule = if part.is_never_empty(types) { rule.never_empty() } else { rule };
    let rule = if part.is_null_if_missing(types) { rule.nullable() } else { rule };
    let rule = if part.takes_lists(types) { rule.or_list() } else { rule };
    if part.repeated { rule.repeated() } else { rule }
}

/// Plain text in the default style needs no description.
fn form(
    types: &Types,
    ty: &Type,
    fields: &[model::Field],
    others: Option<&model::Kind>,
) -> &'static [Parameter] {
    let is_plain = |field: &model::Field| {
        field.kind == model::Kind::Text
            && matches!(field.style, ParameterStyle::Form { .. })
            && !field.has_brackets()
    };
    let fields = fields.iter().filter_map(|field| {
        let is_never_empty = field.is_never_empty(types, ty);
        let is_nullable = field.is_null_if_missing(types, ty);
        if is_plain(field) && !is_never_empty && !is_nullable {
            return None;
        }

        let rule = styled(Parameter::field(text(&field.wire)), &field.style, &field.kind);
        let rule = field.json_kind.as_ref().map_or(rule, |of| rule.json_kind(one(kind(of))));
        let rule = if is_never_empty { rule.never_empty() } else { rule };
        Some(if is_nullable { rule.nullable() } else { rule })
    });
    let others = others.filter(|others| !matches!(others, model::Kind::Text | model::Kind::Guess));
    list(fields.chain(others.map(|others| Parameter::others(one(kind(others))))))
}

fn styled(field: Parameter, style: &ParameterStyle, of: &model::Kind) -> Parameter {
    let field = field.kind(kind(of));
    let exploded = |field: Parameter, explode: &bool| match (is_compound(of), explode) {
        (true, true) => field.exploded(),
        (true, false) => field.flat(),
        (false, _) => field,
    };
    match style {
        ParameterStyle::Simple { explode } | ParameterStyle::Form { explode } => {
            exploded(field, explode)
        }
        ParameterStyle::Cookie { explode } => exploded(field.verbatim(), explode),
        ParameterStyle::Label { explode } => exploded(field.label(), explode),
        ParameterStyle::Matrix { explode } => exploded(field.matrix(), explode),
        ParameterStyle::SpaceDelimited => field.spaces(),
        ParameterStyle::PipeDelimited => field.pipes(),
        ParameterStyle::DeepObject => field.deep(),
        ParameterStyle::Content(media) => field.content(text(&media.media_type)),
    }
}

fn is_compound(kind: &model::Kind) -> bool {
    match kind {
        model::Kind::Array(_) | model::Kind::Object(..) | model::Kind::Guess => true,
        model::Kind::Either(kinds) => kinds.iter().any(is_compound),
        _ => false,
    }
}

fn kind(of: &model::Kind) -> Kind {
    match of {
        model::Kind::Text => Kind::Text,
        model::Kind::Bare => Kind::Bare,
        model::Kind::Whole => Kind::Whole,
        model::Kind::Guess => Kind::Guess,
        model::Kind::Boolean => Kind::Boolean,
        model::Kind::Number => Kind::Number,
        model::Kind::Commaless => Kind::Commaless,
        model::Kind::Enclosing(level) => Kind::Enclosing(*level),
        model::Kind::Words(words) => Kind::Words(texts(words)),
        model::Kind::Array(items) => Kind::Array(one(kind(items))),
        model::Kind::Either(kinds) => Kind::Either(list(kinds.iter().map(kind))),
        model::Kind::Object(members, others) => {
            let members = list(members.iter().map(|(name, of)| (text(name), kind(of))));
            Kind::Object(members, others.as_deref().map(|others| one(kind(others))))
        }
    }
}

fn xml_name(name: &model::XmlName) -> xml::Name {
    let local = xml::Name::new(text(&name.local));
    name.namespace
        .as_ref()
        .map_or(local, |(namespace, prefix)| local.of(text(namespace), text(prefix)))
}

fn xml_form(form: &model::XmlForm) -> xml::Form {
    match form {
        model::XmlForm::Text(of) => xml::Form::Text(kind(of)),
        model::XmlForm::Items(name, form) => xml::Form::Items(xml_name(name), *form),
        model::XmlForm::Object(members, others) => {
            let others = match others {
                model::XmlOthers::Closed => xml::Others::Closed,
                model::XmlOthers::Ignored => xml::Others::Ignored,
                model::XmlOthers::Kept(form) => xml::Others::Kept(*form),
            };
            xml::Form::Object(list(members.iter().map(xml_member)), others)
        }
    }
}

fn xml_member(member: &model::XmlMember) -> xml::Member {
    let element = xml::Member::new(text(&member.wire), member.form).named(xml_name(&member.name));
    match member.place {
        model::XmlPlace::Element => element,
        model::XmlPlace::Attribute => element.attribute(),
        model::XmlPlace::Repeated { required: false } => element.repeated(),
        model::XmlPlace::Repeated { required: true } => element.items(),
    }
}
