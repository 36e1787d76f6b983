//! The methods `items` and `pages` of a call whose operation returns a list in pages.

use counterpart_model::{ListEnd, Operation, Page, PageInput, Paging, PagingStyle, Place, Type};

use crate::decoding::decode_value;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::{integer, list, string};
use crate::scope::Scope;

/// A list in pages.
pub(super) struct List<'c> {
    operation: &'c Operation,
    item: &'c Type,
    /// The expression that describes the rule to the runtime.
    paging: String,
}

impl<'c> List<'c> {
    /// `None` unless a rule or `x-counterpart.page` covers the operation.
    pub(super) fn of<'s: 'c>(operation: &'c Operation, scope: &mut Scope<'s>) -> Option<Self> {
        if let Some(page) = &operation.policy.page {
            let paging = description_of_extension(operation, page, scope)?;
            return Some(Self { operation, item: &page.item, paging });
        }

        let rule = operation.policy.paging.as_ref()?;
        let body = operation.page_body()?;
        // The rule was checked with the types of the document. Arranging them for Rust changes no
        // path in a response.
        let item = scope.contract.types.item_at(body.ty, &rule.items)?;
        Some(Self { operation, item, paging: description(rule, body.accept, scope) })
    }

    pub(super) fn print_methods(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let names = &self.operation.names;
        scope.name_patterns_after(&names.stem);
        let item = scope.ty(self.item);
        let read_item = decode_value(self.item, scope).typed_closure();
        let items = scope.import("counterpart::client::ListItems");
        let pages = scope.import("counterpart::client::ListPages");
        let methods = [
            ("items", "the items from every page", format!("{items}<{item}, {}>", names.error)),
            ("pages", "all pages", format!("{pages}<{}, {item}, {}>", names.response, names.error)),
        ];

        for (name, streamed, returned) in methods {
            sheet.blank();
            sheet.docs(&Paragraphs::sentence(format!(
                "Streams {streamed}, starting at the page that this call requests."
            )));
            sheet.line("#[inline]");
            sheet.open(format!("pub fn {name}(self) -> {returned} {{"));
            sheet.code(format!("let paging = {};", self.paging));
            sheet.code(format!("self.0.into_{name}(paging, {read_item})"));
            sheet.close("}");
        }
    }
}

/// The description of the rule that `x-counterpart.page` amounts to.
fn description_of_extension(
    operation: &Operation,
    page: &Page,
    scope: &mut Scope<'_>,
) -> Option<String> {
    let cursor = operation.parameters.iter().find(|one| one.name == page.cursor.parameter)?;
    let place = match cursor.place {
        Place::Query => "Query",
        Place::Header => "Header",
        // A path has no first page without a cursor, and a cookie is meant for all requests.
        Place::Path | Place::Cookie => return None,
    };

    let input = scope.import("counterpart::client::PageInput");
    let input = format!("{input}::{place}({})", string(&cursor.name.wire));
    let next = list([string(&page.next.wire)]);
    let items = list([string(&page.items.wire)]);
    let paging = scope.import("counterpart::client::Paging");
    Some(format!("{paging}::cursor({input}, {next}).items({items})"))
}

/// `Paging::offset(PageInput::Query("skip")).items(&["data"])`
pub(super) fn description(paging: &Paging, accept: Option<&str>, scope: &mut Scope<'_>) -> String {
    let style = match &paging.style {
        PagingStyle::Cursor { input, next } => {
            format!("cursor({}, {})", place(input, scope), path(next))
        }
        PagingStyle::HeaderCursor { input, header } => {
            format!("header_cursor({}, {})", place(input, scope), string(header))
        }
        PagingStyle::LastItem { input } => format!("last_item({})", place(input, scope)),
        PagingStyle::PageNumber { input, first, is_stated } => {
            let constructor = if *is_stated { "pages_from" } else { "page_number" };
            format!("{constructor}({}, {})", place(input, scope), integer((*first).into()))
        }
        PagingStyle::Offset { input, first: Some(first) } => {
            format!("offsets_from({}, {})", place(input, scope), integer((*first).into()))
        }
        PagingStyle::Offset { input, first: None } => format!("offset({})", place(input, scope)),
        PagingStyle::Link => "link()".to_owned(),
        PagingStyle::NextUrl { next } => format!("next_url({})", path(next)),
        PagingStyle::HeaderUrl { header } => format!("header_url({})", string(header)),
    };
    let ends_with = |end: ListEnd| (paging.end == Some(end)).then(String::new);
    let unless_empty = |names: &[String]| (!names.is_empty()).then(|| path(names));
    let options = [
        ("items", unless_empty(&paging.items)),
        ("id", unless_empty(&paging.id)),
        ("more", paging.more.as_deref().map(path)),
        ("done", paging.done.as_deref().map(path)),
        ("total", paging.total.as_deref().map(path)),
        ("page_count", paging.page_count.as_deref().map(path)),
        ("limit", paging.limit.as_ref().map(|input| place(input, scope))),
        ("ends_with_empty_page", ends_with(ListEnd::EmptyPage)),
        ("ends_with_repeated_cursor", ends_with(ListEnd::RepeatedCursor)),
        ("required_query", unless_empty(&paging.required_query)),
        ("accept", accept.map(string)),
    ];
    let calls: String = options
        .into_iter()
        .filter_map(|(name, value)| Some(format!(".{name}({})", value?)))
        .collect();
    format!("{}::{style}{calls}", scope.import("counterpart::client::Paging"))
}

fn place(input: &PageInput, scope: &mut Scope<'_>) -> String {
    let ty = scope.import("counterpart::client::PageInput");
    match input {
        PageInput::Query(name) => format!("{ty}::Query({})", string(name)),
        PageInput::Header(name) => format!("{ty}::Header({})", string(name)),
        PageInput::Body(names) => format!("{ty}::Body({})", path(names)),
    }
}

fn path(names: &[String]) -> String {
    list(names.iter().map(|name| string(name)))
}
