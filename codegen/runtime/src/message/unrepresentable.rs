//! Values that a style cannot represent. They are rejected before sending, because the server would
//! read a different value.

use super::deep::{MAX_DEPTH, member, shaped};
use super::percent::is_cookie_octet;
use super::write_style::{members, pairs, scalar};
use super::{Kind, Parameter, Place, Style};
use crate::json::{Kind as JsonKind, Value, error_text};
use std::borrow::Cow;

const DIVIDES: &str = "contains the separator of its items";
const EMPTY: &str = "is empty, which would be read as something else";
const NO_COOKIE: &str = "contains characters that a cookie cannot hold";
pub(super) const NULL_ITEM: &str = "contains null among its items";
const BRACKETS: &str = "contains a name that is empty or has brackets";
const NUMBERED: &str = "contains names that would be read as item numbers";

/// The reason why a value cannot be written, if there is one.
pub(crate) fn objection(parameter: &Parameter, value: Value<'_>) -> Option<&'static str> {
    match parameter.style {
        Style::Json => None,
        Style::Deep => deep(parameter.kind, value, MAX_DEPTH),
        _ if divides(parameter, value) => Some(DIVIDES),
        _ if parameter.is_verbatim && !fits_into_cookies(parameter, value) => Some(NO_COOKIE),
        _ if value.kind() == JsonKind::Array => list(parameter.kind, value),
        _ if value.kind() == JsonKind::Object && parameter.exploded_properties().is_some() => {
            members(value).iter().find_map(|(name, value)| {
                let kind = parameter.kind.member(name);
                let is_list = value.kind() == JsonKind::Array && kind.items().is_some();
                if is_list { list(kind, *value) } else { None }
            })
        }
        _ => None,
    }
}

/// The names of an object's properties that are `null`.
pub(super) fn null_properties(value: Value<'_>) -> impl Iterator<Item = Cow<'_, str>> {
    let keys = (value.kind() == JsonKind::Object).then(|| value.tape.keys(value.node));
    let nulls = keys.into_iter().flatten().filter(move |key| value.at(key + 1).is_null());
    nulls.map(move |key| value.tape.str(key))
}

/// The name of a `null` property that a style would omit. The tape's depth limits the recursion.
pub(super) fn dropped_null(style: Style, value: Value<'_>) -> Option<Cow<'_, str>> {
    let nested = |inner| dropped_null(style, inner);
    match (style, value.kind()) {
        (Style::Json, _) => None,
        (Style::Deep, JsonKind::Array) => {
            value.tape.elements(value.node).find_map(|item| nested(value.at(item)))
        }
        (Style::Deep, JsonKind::Object) => null_properties(value)
            .next()
            .or_else(|| members(value).into_iter().find_map(|(_, inner)| nested(inner))),
        _ => null_properties(value).next(),
    }
}

/// Without percent-encoding, a `;` would begin another cookie. Commas separate the items of a list,
/// so they pass.
fn fits_into_cookies(parameter: &Parameter, value: Value<'_>) -> bool {
    pairs(parameter, value).iter().all(|(name, text)| {
        name.bytes().all(|byte| is_cookie_octet(byte) && byte != b'=')
            && text.bytes().all(|byte| is_cookie_octet(byte) || byte == b',')
    })
}

fn list(kind: Kind, value: Value<'_>) -> Option<&'static str> {
    let mut items = value.tape.elements(value.node).map(|item| value.at(item)).peekable();
    if items.peek().is_none() && kind.takes("") && !kind.is_scalar() {
        return Some(EMPTY);
    }
    items.any(Value::is_null).then_some(NULL_ITEM)
}

/// Whether a string contains the separator of its style, which cannot be escaped.
fn divides(parameter: &Parameter, value: Value<'_>) -> bool {
    let Some(separator) = unescaped_separator(parameter) else { return false };
    // In a header, the first `=` of an exploded property ends its name.
    let ends_early =
        |name: &str| parameter.place == Place::Header && parameter.explode && name.contains('=');
    let holds = |value| scalar(value).is_some_and(|text| text.contains(separator));
    match value.kind() {
        JsonKind::Array => value.tape.elements(value.node).any(|item| holds(value.at(item))),
        JsonKind::Object => members(value)
            .iter()
            .any(|(name, value)| name.contains(separator) || ends_early(name) || holds(*value)),
        // a text that contains the separator would be read as a list
        _ => !parameter.kind.is_scalar() && holds(value),
    }
}

/// The character between a parameter's items, unless percent-encoding escapes it inside an item.
fn unescaped_separator(parameter: &Parameter) -> Option<char> {
    let is_unescaped = match parameter.place {
        Place::Header => true,
        Place::Path => parameter.reserved,
        _ => (parameter.reserved || parameter.is_verbatim) && !parameter.explode,
    };
    match parameter.style {
        Style::Spaces => Some(' '),
        Style::Pipes => Some('|'),
        _ if parameter.kind.is_scalar() => None,
        // `%2E` is equivalent to a dot (RFC 3986, 2.3), so servers and proxies may decode it early.
        Style::Label if parameter.explode => Some('.'),
        Style::Matrix if parameter.explode => is_unescaped.then_some(';'),
        _ => is_unescaped.then_some(','),
    }
}

/// Checks a value in brackets; `left` is the number of levels that are still allowed.
fn deep(kind: Kind, value: Value<'_>, left: usize) -> Option<&'static str> {
    let kind = shaped(kind);
    match value.kind() {
        JsonKind::Array | JsonKind::Object if left == 0 => Some(error_text::TOO_DEEP),
        JsonKind::Array => {
            let item = kind.items().copied().unwrap_or(Kind::Guess);
            let mut items = value.tape.elements(value.node).map(|item| value.at(item));
            list(kind, value).or_else(|| items.find_map(|value| deep(item, value, left - 1)))
        }
        JsonKind::Object => {
            let members = members(value);
            let mut names = members.iter().map(|(name, _)| &**name);
            let is_number = |name: &str| name.bytes().all(|byte| byte.is_ascii_digit());
            if members.is_empty() && (kind.takes("") || kind.items().is_some()) {
                return Some(EMPTY);
            }
            if names.clone().any(|name| name.is_empty() || name.contains(['[', ']'])) {
                return Some(BRACKETS);
            }
            if kind.items().is_some() && names.all(is_number) {
                return Some(NUMBERED);
            }
            members.iter().find_map(|(name, value)| deep(member(kind, name), *value, left - 1))
        }
        _ => None,
    }
}
