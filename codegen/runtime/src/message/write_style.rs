//! Serialising a value as a parameter, according to its style.

use super::percent::{Keep, push, push_cookie};
use super::{Parameter, Place, Style};
use crate::json::{Kind as JsonKind, Value};
use std::borrow::Cow;

/// The text of a scalar; `None` for null.
pub(crate) fn scalar(value: Value<'_>) -> Option<Cow<'_, str>> {
    match value.kind() {
        JsonKind::Null => None,
        JsonKind::String => Some(value.tape.str(value.node)),
        // write integral numbers without a fraction, so that readers that expect integers accept
        // them
        _ => {
            let raw = value.tape.raw(value.node);
            Some(Cow::Borrowed(raw.trim_suffix(".0")))
        }
    }
}

/// The texts in a value: its items or its properties.
enum Texts<'v> {
    One(Option<Cow<'v, str>>),
    Items(Vec<Cow<'v, str>>),
    Members(Vec<(Cow<'v, str>, Value<'v>)>),
}

fn texts(value: Value<'_>) -> Texts<'_> {
    match value.kind() {
        JsonKind::Array => Texts::Items(
            value.tape.elements(value.node).filter_map(|item| scalar(value.at(item))).collect(),
        ),
        JsonKind::Object => Texts::Members(members(value)),
        _ => Texts::One(scalar(value)),
    }
}

pub(crate) fn members(value: Value<'_>) -> Vec<(Cow<'_, str>, Value<'_>)> {
    let pairs = value.tape.keys(value.node).map(|key| (value.tape.str(key), value.at(key + 1)));
    pairs.filter(|(_, value)| !value.is_null()).collect()
}

/// Appends a text with the percent-encoding that its parameter needs.
pub(super) fn encoded(out: &mut String, parameter: &Parameter, text: &str) {
    match parameter.place {
        Place::Header | Place::Part => out.push_str(text),
        Place::Cookie if parameter.is_verbatim => out.push_str(text),
        Place::Cookie => push_cookie(out, text),
        Place::Path if parameter.reserved => push(out, text, Keep::ReservedInPath),
        _ => push(out, text, if parameter.reserved { Keep::Reserved } else { Keep::Unreserved }),
    }
}

fn push_name(out: &mut String, parameter: &Parameter, name: &str) {
    if parameter.is_verbatim { out.push_str(name) } else { push(out, name, Keep::Unreserved) }
}

/// The text of a path parameter, a header field, or the value of a single pair. `None` for null.
pub(crate) fn text(parameter: &Parameter, value: Value<'_>) -> Option<String> {
    let mut out = String::new();
    if parameter.style == Style::Json {
        encoded(&mut out, parameter, value.tape.raw(value.node));
        return Some(out);
    }
    let separator = match parameter.style {
        Style::Label if parameter.explode => ".",
        Style::Spaces => "%20",
        Style::Pipes => "%7C",
        _ => ",",
    };
    if parameter.style == Style::Label {
        out.push('.');
    }
    match texts(value) {
        Texts::One(one) => matrix_name(&mut out, parameter, &one?),
        Texts::Items(items) if parameter.style == Style::Matrix && parameter.explode => {
            items.iter().for_each(|item| matrix_name(&mut out, parameter, item));
        }
        Texts::Items(items) => {
            matrix_name(&mut out, parameter, "");
            joined(&mut out, parameter, separator, items.iter().map(|item| (None, &**item)));
        }
        Texts::Members(members) => push_members(&mut out, parameter, separator, &members),
    }
    Some(out)
}

/// Appends `;name=text` in the style `matrix`, otherwise only the text.
fn matrix_name(out: &mut String, parameter: &Parameter, text: &str) {
    if parameter.style == Style::Matrix {
        out.push(';');
        out.push_str(parameter.name);
        out.push('=');
    }
    encoded(out, parameter, text);
}

fn joined<'t>(
    out: &mut String,
    parameter: &Parameter,
    separator: &str,
    texts: impl Iterator<Item = (Option<&'t str>, &'t str)>,
) {
    for (index, (name, text)) in texts.enumerate() {
        if index > 0 {
            out.push_str(separator);
        }
        if let Some(name) = name {
            encoded(out, parameter, name);
            out.push('=');
        }
        encoded(out, parameter, text);
    }
}

fn push_members(
    out: &mut String,
    parameter: &Parameter,
    separator: &str,
    members: &[(Cow<'_, str>, Value<'_>)],
) {
    let texts: Vec<_> =
        members.iter().filter_map(|(name, value)| Some((&**name, scalar(*value)?))).collect();
    if parameter.explode && parameter.style == Style::Matrix {
        out.push(';');
        return joined(
            out,
            parameter,
            ";",
            texts.iter().map(|(name, text)| (Some(*name), &**text)),
        );
    }
    if parameter.explode {
        return joined(
            out,
            parameter,
            separator,
            texts.iter().map(|(name, text)| (Some(*name), &**text)),
        );
    }
    matrix_name(out, parameter, "");
    joined(
        out,
        parameter,
        separator,
        texts.iter().flat_map(|(name, text)| [(None, *name), (None, &**text)]),
    );
}

/// The percent-encoded pairs of a parameter in a query, cookie or form.
pub(crate) fn pairs(parameter: &Parameter, value: Value<'_>) -> Vec<(String, String)> {
    let encode = |text: &str| {
        let mut out = String::new();
        encoded(&mut out, parameter, text);
        out
    };
    let name = || {
        let mut out = String::new();
        push_name(&mut out, parameter, parameter.name);
        out
    };
    if parameter.style == Style::Deep {
        let mut pairs = Vec::new();
        deep(&mut pairs, parameter, name(), value);
        return pairs;
    }
    match (parameter.style, texts(value)) {
        (Style::Form | Style::Spaces | Style::Pipes, Texts::Items(items))
            if parameter.explode && !items.is_empty() =>
        {
            items.iter().map(|item| (name(), encode(item))).collect()
        }
        (Style::Form, Texts::Members(members)) if parameter.explode => {
            members.iter().flat_map(|(member, value)| exploded(parameter, member, *value)).collect()
        }
        _ => text(parameter, value).map(|text| (name(), text)).into_iter().collect(),
    }
}

/// The pairs of a property of an exploded object: one, or one for each item.
pub(crate) fn exploded(
    parameter: &Parameter,
    member: &str,
    value: Value<'_>,
) -> Vec<(String, String)> {
    let pair = |text: &str| {
        let mut name = String::new();
        let mut out = String::new();
        push_name(&mut name, parameter, member);
        encoded(&mut out, parameter, text);
        (name, out)
    };
    match texts(value) {
        Texts::Items(items) if parameter.kind.member(member).items().is_some() => {
            // Omitting an empty list would widen a filter.
            if items.is_empty() {
                vec![pair("")]
            } else {
                items.iter().map(|item| pair(item)).collect()
            }
        }
        _ => scalar(value).map(|text| pair(&text)).into_iter().collect(),
    }
}

/// The pairs of a `deepObject` value: one for each scalar in it.
fn deep(pairs: &mut Vec<(String, String)>, parameter: &Parameter, name: String, value: Value<'_>) {
    let before = pairs.len();
    match value.kind() {
        JsonKind::Array => {
            for (index, item) in value.tape.elements(value.node).enumerate() {
                deep(pairs, parameter, format!("{name}%5B{index}%5D"), value.at(item));
            }
        }
        JsonKind::Object => {
            for (member, value) in members(value) {
                let mut nested = format!("{name}%5B");
                push(&mut nested, &member, Keep::Unreserved);
                nested.push_str("%5D");
                deep(pairs, parameter, nested, value);
            }
        }
        _ => {
            let Some(text) = scalar(value) else { return };
            let mut out = String::new();
            encoded(&mut out, parameter, &text);
            return pairs.push((name, out));
        }
    }
    if pairs.len() == before {
        pairs.push((name, String::new()));
    }
}
