//! Decides whether the types of a document agree with a rule, which a suggestion requires.
//!
//! A query is text, so a user's rule fits whatever the type of its parameter is. But a string named
//! `offset` is usually a token, and a cursor for an integer parameter cannot be a URL.

use super::first::Hints;
use super::fit::{declaration, response_header};
use counterpart_core::names::folded;
use counterpart_model::{Format, Operation, PageInput, Paging, PagingStyle, Text, Type, Types};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Number,
    Text,
    Url,
    /// A date or a time, which filters a list as often as it continues one.
    Time,
    Other,
    /// The value has no schema.
    Unknown,
}

pub(super) fn types_agree(paging: &Paging, operation: &Operation, types: &Types) -> bool {
    let Some(body) = operation.page_body() else { return false };
    let accepts = |input: &PageInput, sent: &[Kind]| {
        let Some(declared) = declaration(input, operation, types) else { return true };
        let accepted = kinds(types, declared.ty, &[]);
        let is_unknown = |kinds: &[Kind]| kinds.contains(&Kind::Unknown);
        is_unknown(&accepted) || is_unknown(sent) || sent.iter().any(|kind| accepted.contains(kind))
    };
    match &paging.style {
        PagingStyle::Cursor { input, next } => accepts(input, &kinds(types, body.ty, next)),
        PagingStyle::HeaderCursor { input, header } => response_header(operation, header)
            .is_some_and(|header| accepts(input, &kinds(types, &header.ty, &[]))),
        PagingStyle::LastItem { input } => types
            .item_at(body.ty, &paging.items)
            .is_some_and(|item| accepts(input, &kinds(types, item, &paging.id))),
        PagingStyle::PageNumber { input, .. } | PagingStyle::Offset { input, .. } => {
            accepts(input, &[Kind::Number])
                || Hints::of(input, operation, types).has_numeric_default()
                || is_named_as_number(input)
        }
        PagingStyle::Link | PagingStyle::NextUrl { .. } | PagingStyle::HeaderUrl { .. } => true,
    }
}

/// Some documents declare every parameter as a string, even `page_number`.
fn is_named_as_number(input: &PageInput) -> bool {
    let name = match input {
        PageInput::Query(name) | PageInput::Header(name) => Some(name),
        PageInput::Body(path) => path.last(),
    };
    name.is_some_and(|name| ["pagenumber", "pageno"].contains(&folded(name).as_str()))
}

pub(super) fn has_url_format(ty: &Type) -> bool {
    let Type::Text(text) = ty else { return false };
    matches!(text.format, Some(Format::Uri | Format::UriReference))
}

fn kinds(types: &Types, ty: &Type, path: &[String]) -> Vec<Kind> {
    let kind = |ty: &Type| match ty {
        Type::Json => Kind::Unknown,
        Type::Integer(_) | Type::Number(_) => Kind::Number,
        _ if has_url_format(ty) => Kind::Url,
        Type::Text(Text { format: Some(Format::Date | Format::DateTime), .. }) => Kind::Time,
        Type::Text(_) | Type::Cursor(_) => Kind::Text,
        _ => Kind::Other,
    };
    types.values_at(ty, path).into_iter().map(kind).collect()
}
