//! A rule as the runtime takes it, and the rules that differ from it in one key.

use counterpart::client as runtime;
use counterpart_core::names::folded;
use counterpart_model::{ListEnd, PageInput, Paging, PagingStyle, PropertyPath};
use counterpart_openapi::PageSuggestion;

use super::list::List;
use super::walk::{End, Walk, pointer};

/// A rule that may be right if the user's rule is wrong.
pub(super) struct Variant {
    pub(super) paging: Paging,
    /// The change, as in ``set `first = 0` ``.
    pub(super) advice: String,
}

/// The rules with another `first`.
pub(super) fn other_starts(paging: &Paging) -> Vec<Variant> {
    let others = [0, 1].into_iter().filter(|first| stated_first(paging) != Some(*first));
    let variant = |first: u64| {
        let style = match paging.style.clone() {
            PagingStyle::PageNumber { input, .. } => {
                PagingStyle::PageNumber { input, first, is_stated: true }
            }
            PagingStyle::Offset { input, .. } => PagingStyle::Offset { input, first: Some(first) },
            _ => return None,
        };
        let advice = format!("set `first = {first}`");
        Some(Variant { paging: Paging { style, ..paging.clone() }, advice })
    };
    others.filter_map(variant).collect()
}

/// The rules that lack one of the keys that end a list.
pub(super) fn later_ends(paging: &Paging) -> Vec<Variant> {
    let rule = || paging.clone();
    let variants = [
        ("limit", Paging { limit: None, ..rule() }),
        ("total", Paging { total: None, ..rule() }),
        ("page-count", Paging { page_count: None, ..rule() }),
        ("more", Paging { more: None, ..rule() }),
        ("done", Paging { done: None, ..rule() }),
        ("end", Paging { end: None, ..rule() }),
    ];
    let changed = variants.into_iter().filter(|(_, variant)| variant != paging);
    changed.map(|(key, paging)| Variant { paging, advice: format!("remove `{key}`") }).collect()
}

/// The rules with another `end`, or with the other way to count.
pub(super) fn other_styles(paging: &Paging) -> Vec<Variant> {
    let with_end = |end: ListEnd, name: &str| Variant {
        paging: Paging { end: Some(end), ..paging.clone() },
        advice: format!("set `end = \"{name}\"`"),
    };
    let with_style = |style: PagingStyle, name: &str, first: u64| Variant {
        paging: Paging { style, page_count: None, ..paging.clone() },
        advice: format!("set `style = \"{name}\"` and `first = {first}`"),
    };

    match &paging.style {
        PagingStyle::LastItem { .. } => Vec::new(),
        PagingStyle::PageNumber { input, .. } => {
            let offset = |first| PagingStyle::Offset { input: input.clone(), first: Some(first) };
            [0, 1].map(|first| with_style(offset(first), "offset", first)).into()
        }
        PagingStyle::Offset { input, .. } => {
            let pages =
                |first| PagingStyle::PageNumber { input: input.clone(), first, is_stated: true };
            [0, 1].map(|first| with_style(pages(first), "page-number", first)).into()
        }
        // The first of these loses nothing if the server has empty pages in the middle.
        _ => vec![
            with_end(ListEnd::RepeatedCursor, "repeated-cursor"),
            with_end(ListEnd::EmptyPage, "empty-page"),
        ],
    }
}

/// The rules that use a page number or an offset instead of the list's cursor.
pub(super) fn numbered_rules(list: &List<'_>) -> Vec<Variant> {
    let variant = |style: PagingStyle, name: &str, first: u64| {
        let parameter = match style.input()? {
            PageInput::Query(name) | PageInput::Header(name) => name.clone(),
            PageInput::Body(path) => pointer(path),
        };
        Some(Variant {
            paging: Paging { style, more: None, done: None, end: None, ..list.paging.clone() },
            advice: format!(
                "use a rule with `style = \"{name}\"`, `parameter = \"{parameter}\"` and \
                 `first = {first}`"
            ),
        })
    };

    let mut variants = Vec::new();
    for style in PageSuggestion::numbered_alternatives(list.paging, list.operation, list.types) {
        // The usual `first` is tried before the other one.
        match style {
            PagingStyle::PageNumber { input, .. } => variants.extend([1, 0].map(|first| {
                let style =
                    PagingStyle::PageNumber { input: input.clone(), first, is_stated: true };
                variant(style, "page-number", first)
            })),
            PagingStyle::Offset { input, .. } => variants.extend([0, 1].map(|first| {
                let style = PagingStyle::Offset { input: input.clone(), first: Some(first) };
                variant(style, "offset", first)
            })),
            _ => {}
        }
    }
    variants.into_iter().flatten().collect()
}

/// The rules that end at a count of the responses, for a server that has no empty page after the
/// last one. Django REST framework responds with 404 there.
pub(super) fn counted_ends(paging: &Paging, walk: &Walk) -> Vec<Variant> {
    let counts_pages = matches!(paging.style, PagingStyle::PageNumber { .. });
    let counts_items = matches!(paging.style, PagingStyle::Offset { .. });
    if !(counts_pages || counts_items) || !matches!(walk.end, End::Refused(_) | End::Error(..)) {
        return Vec::new();
    }

    let mut variants = Vec::new();
    for (path, value) in walk.first_values() {
        // Another number, such as the highest id, may be equal by chance.
        let name = folded(&path.concat());
        if !["total", "count", "pages"].iter().any(|word| name.contains(word)) {
            continue;
        }

        let advice = |key: &str, other_key: &str, other: Option<&PropertyPath>| {
            let removal = other.map_or_default(|_| format!(" instead of `{other_key}`"));
            format!("set `{key} = \"{}\"`{removal}", pointer(&path))
        };
        let rule = Paging { total: None, page_count: None, ..paging.clone() };
        if *value == walk.items.len() {
            let advice = advice("total", "page-count", paging.page_count.as_ref());
            variants.push(Variant { paging: Paging { total: Some(path), ..rule }, advice });
        } else if counts_pages && *value == walk.filled_pages() {
            let advice = advice("page-count", "total", paging.total.as_ref());
            variants.push(Variant { paging: Paging { page_count: Some(path), ..rule }, advice });
        }
    }
    variants
}

/// The rule that follows the cursor as a URL, if it is one. Any other text would be a relative URL,
/// and lead to a path that the user has not selected.
pub(super) fn cursor_as_url(paging: &Paging, walk: &Walk) -> Option<Variant> {
    let PagingStyle::Cursor { next, .. } = &paging.style else { return None };
    let (_, cursor) = walk.first_values().into_iter().find(|(path, _)| path == next)?;
    let is_url = cursor.as_str().is_some_and(|text| text.contains("://") || text.contains('?'));
    is_url.then(|| Variant {
        paging: Paging { style: PagingStyle::NextUrl { next: next.clone() }, ..paging.clone() },
        advice: "set `style = \"next-url\"`".to_owned(),
    })
}

/// The keys by which a rule finds the next page.
pub(super) fn position_keys(paging: &Paging) -> &'static str {
    match paging.style {
        PagingStyle::Cursor { .. } => "`next` and `parameter`",
        PagingStyle::HeaderCursor { .. } => "`next-header` and `parameter`",
        PagingStyle::LastItem { .. } => "`id` and `parameter`",
        PagingStyle::PageNumber { .. } | PagingStyle::Offset { .. } => "`parameter` and `style`",
        PagingStyle::Link => "`style`",
        PagingStyle::NextUrl { .. } => "`next`",
        PagingStyle::HeaderUrl { .. } => "`next-header`",
    }
}

fn stated_first(paging: &Paging) -> Option<u64> {
    match paging.style {
        PagingStyle::PageNumber { first, is_stated, .. } => is_stated.then_some(first),
        PagingStyle::Offset { first, .. } => first,
        _ => None,
    }
}

/// The number that a client assumes, if neither the rule nor the document has `first`.
pub(super) fn assumed_first(paging: &Paging) -> Option<u64> {
    match paging.style {
        PagingStyle::PageNumber { first, is_stated: false, .. } => Some(first),
        PagingStyle::Offset { first: None, .. } => Some(0),
        _ => None,
    }
}

/// The expression that generated code has for the rule.
pub(super) fn for_runtime(paging: &Paging, accept: Option<&str>) -> runtime::Paging {
    // A new key does not compile until it is passed on.
    let Paging {
        rule: _,
        style,
        items,
        id,
        more,
        done,
        total,
        page_count,
        limit,
        end,
        success_code,
        required_query,
    } = paging;
    let mut rule = of_style(style).items(texts(items)).id(texts(id));
    rule = more.iter().map(|path| texts(path)).fold(rule, runtime::Paging::more);
    rule = done.iter().map(|path| texts(path)).fold(rule, runtime::Paging::done);
    rule = total.iter().map(|path| texts(path)).fold(rule, runtime::Paging::total);
    rule = page_count.iter().map(|path| texts(path)).fold(rule, runtime::Paging::page_count);
    rule = limit.iter().map(place).fold(rule, runtime::Paging::limit);
    rule = success_code.iter().map(|code| text(code)).fold(rule, runtime::Paging::success_code);
    rule = accept.into_iter().map(text).fold(rule, runtime::Paging::accept);
    rule = rule.required_query(texts(required_query));
    match end {
        Some(ListEnd::EmptyPage) => rule.ends_with_empty_page(),
        Some(ListEnd::RepeatedCursor) => rule.ends_with_repeated_cursor(),
        None => rule,
    }
}

fn of_style(style: &PagingStyle) -> runtime::Paging {
    use runtime::Paging as Rule;
    match style {
        PagingStyle::Cursor { input, next } => Rule::cursor(place(input), texts(next)),
        PagingStyle::HeaderCursor { input, header } => {
            Rule::header_cursor(place(input), text(header))
        }
        PagingStyle::LastItem { input } => Rule::last_item(place(input)),
        PagingStyle::PageNumber { input, first, is_stated: true } => {
            Rule::pages_from(place(input), *first)
        }
        PagingStyle::PageNumber { input, first, .. } => Rule::page_number(place(input), *first),
        PagingStyle::Offset { input, first: Some(first) } => {
            Rule::offsets_from(place(input), *first)
        }
        PagingStyle::Offset { input, first: None } => Rule::offset(place(input)),
        PagingStyle::Link => Rule::link(),
        PagingStyle::NextUrl { next } => Rule::next_url(texts(next)),
        PagingStyle::HeaderUrl { header } => Rule::header_url(text(header)),
    }
}

fn place(input: &PageInput) -> runtime::PageInput {
    match input {
        PageInput::Query(name) => runtime::PageInput::Query(text(name)),
        PageInput::Header(name) => runtime::PageInput::Header(text(name)),
        PageInput::Body(path) => runtime::PageInput::Body(texts(path)),
    }
}

/// The runtime expects the constants of generated code, so each walk leaks the names in its rule.
pub(super) fn text(text: &str) -> &'static str {
    text.to_owned().leak()
}

pub(super) fn texts(texts: &[String]) -> &'static [&'static str] {
    texts.iter().map(|one| text(one)).collect::<Vec<_>>().leak()
}
