//! Recognizes pages by the names that APIs commonly use. A name never gives an operation a pager
//! by itself: the rules found here are only suggested.
//!
//! Names are compared in lower case and without punctuation, so `nextcursor` stands for
//! `next_cursor` and `NextCursor`.

use super::agreement::has_url_format;
use super::extensions::property;
use super::fit::{is_array, json_request, query, response_header, response_headers};
use super::rule::PageRule;
use counterpart_core::names::folded;
use counterpart_model::{Docs, Member, Method, Operation, Place, Type, Types};

/// Objects around the properties that describe a page.
pub(super) const ENVELOPES: &[&str] = &[
    "meta",
    "metadata",
    "responsemetadata",
    "pagination",
    "paging",
    "pageinfo",
    "links",
    "pages",
    "next",
    "nextpage",
];
/// The most envelopes around a property, as in `/links/pages/next`.
const DEPTH: usize = 2;

const URLS: &[&str] = &[
    "nextlink",
    "odatanextlink",
    "nexturl",
    "nextpageurl",
    "nextpageuri",
    "linksnexthref",
    "linksnext",
    "linkspagesnext",
];
/// Parameters for a cursor that the previous page has.
pub const CURSOR_PARAMETERS: &[&str] = &[
    "cursor",
    "startcursor",
    "pagetoken",
    "nextpagetoken",
    "nexttoken",
    "continuationtoken",
    "continue",
    "marker",
    "iterator",
    "after",
];
const CURSORS: &[&str] = &[
    "nextcursor",
    "nextpagetoken",
    "nexttoken",
    "nextmarker",
    "endcursor",
    "nextpage",
    "next",
    "lastid",
    "continuationtoken",
    "continue",
    "iterator",
    "pagetoken",
];
/// The ends of the names of header fields, as in `x-ms-continuationtoken`.
const HEADER_CURSORS: &[&str] = &[
    "nextcursor",
    "nextpagetoken",
    "nexttoken",
    "nextmarker",
    "continuationtoken",
    "continuation",
];
const HEADER_URLS: &[&str] = &["nextlink", "nexturl", "nextpageurl"];
/// Parameters for the id of the last item of the previous page.
pub const LAST_ITEM_PARAMETERS: &[&str] = &["startingafter", "afterid", "after"];
/// Parameters for the number of a page.
pub const PAGE_PARAMETERS: &[&str] = &["page", "pagenumber", "pageno"];
/// Parameters for the number of items before a page.
pub const OFFSET_PARAMETERS: &[&str] = &["offset", "skip", "startat", "startindex"];
/// The cursors for a parameter `offset` that is a string.
const OFFSET_CURSORS: &[&str] = &["nextpageoffset", "nextoffset", "offset"];
const MORE: &[&str] = &["hasmore", "hasnextpage", "hasnext"];
const DONE: &[&str] = &["done", "islast"];
pub(super) const PAGE_COUNTS: &[&str] = &["totalpages", "pagestotal", "pagecount"];
/// The number of all items. `count` is left out, since it is as often the length of one page.
const TOTALS: &[&str] = &[
    "total",
    "totalcount",
    "totalelements",
    "totalentries",
    "totalhits",
    "totalitems",
    "totalrecords",
    "totalresults",
    "totalsize",
];
/// The usual names of the array with the items.
pub(super) const ITEMS: &[&str] = &["data", "items", "entries", "results", "value", "resources"];

/// A parameter or a property.
struct Named<'t> {
    /// The name or the pointer, as a rule has it.
    written: String,
    folded: String,
    ty: &'t Type,
    docs: &'t Docs,
}

impl Named<'_> {
    fn is_text(&self, types: &Types) -> bool {
        let values = types.values_at(self.ty, &[]);
        !values.is_empty() && values.iter().all(|value| matches!(value, Type::Text(_)))
    }

    /// Many documents give a URL no format, and only describe it as one.
    fn is_url(&self, types: &Types) -> bool {
        let description = self.docs.description.as_deref().unwrap_or_default();
        let is_described =
            mentions(description, &["url", "uri"]) && !mentions(description, &["cursor", "token"]);
        types.values_at(self.ty, &[]).into_iter().any(has_url_format)
            || is_described && self.is_text(types)
    }
}

/// The rules that the names of an operation point to, the best one first. They need not fit.
pub(super) fn candidates(operation: &Operation, types: &Types) -> Vec<PageRule> {
    let Some(body) = operation.page_body() else { return Vec::new() };
    let inputs = inputs(operation, types);
    let outputs = properties(types, body.ty, "", DEPTH);
    let input = |names: &[&str]| find(&inputs, names);
    let output = |names: &[&str]| find(&outputs, names);
    let url = output(URLS).or(output(&["next", "nextpage"]).filter(|next| next.is_url(types)));
    // Some APIs call their cursor `page` or `offset`.
    let textual = |name: &str| input(&[name]).filter(|parameter| parameter.is_text(types));
    let next_cursor = output(CURSORS).filter(|next| !next.is_url(types));
    let cursor = input(CURSOR_PARAMETERS).or(textual("page")).zip(next_cursor);
    let offset_cursor = textual("offset").zip(output(OFFSET_CURSORS).or(next_cursor));
    let written = |names: &[&str]| output(names).map(|named| named.written.clone());
    let more = written(MORE);
    let done = written(DONE);
    let page_count = written(PAGE_COUNTS);

    let mut rules = vec![PageRule::link()];
    let by_cursor = |(parameter, next): (&Named<'_>, &Named<'_>)| {
        PageRule::cursor(&parameter.written, &next.written)
    };
    rules.extend(offset_cursor.map(by_cursor));
    rules.extend(url.map(|url| PageRule::next_url(&url.written)));
    rules.extend(cursor.map(by_cursor));
    rules.extend(header_rule(operation, input(CURSOR_PARAMETERS), types));
    // Without the flag, `after` is as likely a time or a cursor from elsewhere.
    let last_item = input(LAST_ITEM_PARAMETERS).filter(|_| more.is_some());
    rules.extend(last_item.map(|parameter| PageRule::last_item(&parameter.written, "/id")));
    // No rule gets a `total`: some APIs count only the items of one page in it, as Gitea's combined
    // status does, and the list would then end there.
    rules.extend(
        input(PAGE_PARAMETERS)
            .map(|page| PageRule { page_count, ..PageRule::page_number(&page.written) }),
    );
    // These names are as often those of a time, so the description has to tell.
    let described = input(&["start", "from"]).filter(|start| {
        mentions(start.docs.description.as_deref().unwrap_or_default(), &["offset"])
    });
    let offset = input(OFFSET_PARAMETERS).or(described);
    rules.extend(offset.map(|offset| PageRule::offset(&offset.written)));

    let with_items = |rule: PageRule| {
        let rule = PageRule { more: more.clone(), done: done.clone(), ..rule };
        [rule.clone(), PageRule { items: written(ITEMS), ..rule }]
    };
    rules.into_iter().flat_map(with_items).collect()
}

/// Returns true if a user may have a pagination rule for an operation, even if none is suggested.
///
/// `counterpart conform` uses this to avoid repairs that would break such a rule.
pub fn may_be_paged(operation: &Operation, types: &Types) -> bool {
    let Some(body) = operation.page_body() else { return false };
    if !matches!(operation.method, Method::Get | Method::Query | Method::Post) {
        return false;
    }
    let inputs = inputs(operation, types);
    let outputs = properties(types, body.ty, "", DEPTH);
    let has_input = |lists: &[&[&str]]| find(&inputs, &lists.concat()).is_some();
    let has_output = |lists: &[&[&str]]| find(&outputs, &lists.concat()).is_some();

    if has_input(&[CURSOR_PARAMETERS, LAST_ITEM_PARAMETERS, OFFSET_PARAMETERS, PAGE_PARAMETERS])
        || has_output(&[URLS, CURSORS, MORE])
        || response_header(operation, "Link").is_some()
        || header_rule(operation, None, types).is_some()
    {
        return true;
    }

    // Weaker signs: any parameter could be a cursor, and a body with a single property may be paged
    // by an undocumented `Link` header. An order has `items` and a `total` too, so these signs
    // don't count for a single resource.
    let is_like_list = !inputs.is_empty()
        || types.properties_of(body.ty).count() == 1
        || has_output(&[ITEMS, TOTALS, PAGE_COUNTS]);
    operation.method.is_safe() && is_like_list && !is_resource(operation, body.ty, types)
}

/// Returns true for `GET /users/{name}`, and for a body like `{"id": 1}` or `{"data": {"id": 1}}`.
fn is_resource(operation: &Operation, body: &Type, types: &Types) -> bool {
    let has_id = |object: &Type| types.properties_of(object).any(|one| one.name.wire == "id");
    let values = || types.properties_of(body).map(|property| &property.ty);
    let is_wrapped = values().any(has_id) && !values().any(|value| is_array(types, value));
    operation.path.text.trim_end_matches('/').ends_with('}') || has_id(body) || is_wrapped
}

/// Returns true if an operation's response has a property for the number of all items or pages.
pub(super) fn declares_total(operation: &Operation, types: &Types) -> bool {
    let Some(body) = operation.page_body() else { return false };
    let outputs = properties(types, body.ty, "", DEPTH);
    find(&outputs, TOTALS).or(find(&outputs, PAGE_COUNTS)).is_some()
}

/// The rule for a documented header field that has a cursor or the URL of the next page.
fn header_rule(
    operation: &Operation,
    parameter: Option<&Named<'_>>,
    types: &Types,
) -> Option<PageRule> {
    response_headers(operation).find_map(|header| {
        let name = &header.name.wire;
        let field = Named {
            written: name.clone(),
            folded: folded(name),
            ty: &header.ty,
            docs: &header.docs,
        };
        let ends_with = |ends: &[&str]| ends.iter().any(|end| field.folded.ends_with(end));
        if ends_with(HEADER_URLS) || ends_with(&["next", "nextpage"]) && field.is_url(types) {
            return Some(PageRule::header_url(name));
        }

        let mut sent = operation.parameters.iter().filter(|one| one.place == Place::Header);
        let is_sent_back = sent.any(|one| one.name.wire.eq_ignore_ascii_case(name));
        let parameter = if is_sent_back { name } else { &parameter?.written };
        ends_with(HEADER_CURSORS).then(|| PageRule::header_cursor(parameter, name))
    })
}

/// Returns true if a text has one of these words.
pub(super) fn mentions(text: &str, names: &[&str]) -> bool {
    let mut words = text.split(|letter: char| !letter.is_ascii_alphabetic());
    words.any(|word| names.iter().any(|name| word.eq_ignore_ascii_case(name)))
}

fn inputs<'t>(operation: &'t Operation, types: &'t Types) -> Vec<Named<'t>> {
    let parameters = query(operation).flat_map(|parameter| {
        let name = &parameter.name.wire;
        // JSON:API reserves `page` for pages. `filter[after]` would be no cursor.
        let properties = parameter.bracketed_properties(types);
        if name == "page" && !properties.is_empty() {
            let named = |(written, member): (String, &'t Member)| Named {
                written,
                folded: folded(&member.name.wire),
                ty: &member.ty,
                docs: &member.docs,
            };
            return properties.into_iter().map(named).collect();
        }
        vec![Named {
            written: name.clone(),
            folded: folded(name),
            ty: &parameter.ty,
            docs: &parameter.docs,
        }]
    });
    parameters
        .chain(json_request(operation).into_iter().flat_map(|body| properties(types, body, "", 0)))
        .collect()
}

/// The properties of an object at a pointer, and those of its envelopes.
fn properties<'t>(
    types: &'t Types,
    object: &'t Type,
    pointer: &str,
    depth: usize,
) -> Vec<Named<'t>> {
    let mut found: Vec<Named<'t>> = Vec::new();
    let mut entered = Vec::new();
    for member in types.properties_of(object) {
        let written = format!("{pointer}{}", property(&member.name.wire));
        let folded = folded(&member.name.wire);
        // The variants of a large union can all have the same envelope.
        let is_envelope =
            depth > 0 && ENVELOPES.contains(&folded.as_str()) && !entered.contains(&folded);
        if is_envelope {
            entered.push(folded.clone());
            found.extend(properties(types, &member.ty, &written, depth - 1));
        }
        found.push(Named { written, folded, ty: &member.ty, docs: &member.docs });
    }
    found
}

/// The first of the names that a property has, by itself or together with its envelopes.
fn find<'n, 't>(all: &'n [Named<'t>], names: &[&str]) -> Option<&'n Named<'t>> {
    let joined: Vec<String> = all.iter().map(|named| folded(&named.written)).collect();
    names.iter().find_map(|name| {
        let mut pairs = all.iter().zip(&joined);
        pairs
            .find(|(named, joined)| named.folded == *name || joined.as_str() == *name)
            .map(|(named, _)| named)
    })
}
