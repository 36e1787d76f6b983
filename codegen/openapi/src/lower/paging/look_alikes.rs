//! Recognizes operations that have the names and types of a paged list, but are none, or are paged
//! in another way. No rule is suggested for them.

use super::arrays::is_remark;
use super::conventions::{PAGE_COUNTS, mentions};
use super::fit::{declaration, query};
use counterpart_core::names::folded;
use counterpart_model::{Operation, PageInput, Paging, PagingStyle, Types};

/// Parts of the names of parameters that select a page or its size.
const PAGE_WORDS: &[&str] = &[
    "page", "cursor", "token", "marker", "offset", "start", "skip", "after", "since", "limit",
    "size", "max", "count", "top",
];
/// Parameters next to which a page number is only for display, as at Twilio.
const TOKENS: &[&str] = &["pagetoken", "nextpagetoken", "nexttoken", "continuationtoken"];
/// Properties of a page that state its size.
const PAGE_SIZES: &[&str] = &["perpage", "pagesize", "itemsperpage"];
/// What a number can be, other than a count of items or pages.
const OTHER_NUMBERS: &[&str] = &[
    "id",
    "identifier",
    "token",
    "timestamp",
    "byte",
    "bytes",
    "seconds",
    "milliseconds",
    "minutes",
    "hours",
    "timezone",
    "utc",
];

pub(super) fn is_look_alike(paging: &Paging, operation: &Operation, types: &Types) -> bool {
    let parameters: Vec<String> = query(operation).map(|one| folded(&one.name.wire)).collect();
    let is_other_style = match &paging.style {
        // Documents also have this header for single resources, which may contain some array.
        PagingStyle::Link => {
            let is_for_pages = |name: &String| PAGE_WORDS.iter().any(|word| name.contains(word));
            !paging.items.is_empty() && !parameters.iter().any(is_for_pages)
        }
        PagingStyle::PageNumber { input, .. } => {
            parameters.iter().any(|name| TOKENS.contains(&name.as_str()))
                || is_no_count(input, operation, types)
        }
        PagingStyle::Offset { input, .. } => {
            is_no_count(input, operation, types) || has_gaps(operation, types)
        }
        _ => false,
    };
    is_other_style
        || has_only_remarks(paging, operation)
        || has_pages_as_items(paging, operation, types)
}

/// Telegram's `offset` is the "identifier of the first update to be returned".
fn is_no_count(input: &PageInput, operation: &Operation, types: &Types) -> bool {
    let declared = declaration(input, operation, types);
    let description = declared.and_then(|declared| declared.docs.description.as_deref());
    let first_sentence = description.and_then(|text| text.split(['.', '\n']).next());
    first_sentence.is_some_and(|sentence| mentions(sentence, OTHER_NUMBERS))
}

/// Box's total is defined by an offset, and the number of entries "may be less". So some offsets
/// have no item, and a pager that counts the items would repeat some.
fn has_gaps(operation: &Operation, types: &Types) -> bool {
    let Some(body) = operation.page_body() else { return false };
    let properties = types.properties_of(body.ty);
    let totals = properties.filter(|property| folded(&property.name.wire).contains("total"));
    totals.filter_map(|total| total.docs.description.as_deref()).any(|description| {
        let words = folded(description);
        mentions(description, &["offset"])
            && ["maybeless", "maybefewer"].iter().any(|phrase| words.contains(phrase))
    })
}

/// Some documents wrap a page in an array. A pager would deliver the pages in place of their items.
fn has_pages_as_items(paging: &Paging, operation: &Operation, types: &Types) -> bool {
    let item = operation.page_body().and_then(|body| types.item_at(body.ty, &paging.items));
    let properties = item.into_iter().flat_map(|item| types.properties_of(item));
    let names: Vec<String> = properties.map(|property| folded(&property.name.wire)).collect();
    let has = |usual: &[&str]| names.iter().any(|name| usual.contains(&name.as_str()));

    // A book has a number of pages too, so that is not enough.
    paging.items.is_empty() && has(PAGE_SIZES) && (has(PAGE_COUNTS) || has(&["numpages"]))
}

/// The array `errors` has the items of `/errors`, but not those of `/orders`.
fn has_only_remarks(paging: &Paging, operation: &Operation) -> bool {
    paging.items.last().map(|name| folded(name)).is_some_and(|name| {
        let subject = name.trim_end_matches('s');
        is_remark(&name) && !folded(&operation.path.text).contains(subject)
    })
}
