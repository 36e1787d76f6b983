//! The `items` and `pages` methods of a paginated operation's call.

use counterpart_model::{
    ListEnd, Operation, OperationNames, Page, PageInput, Paging, PagingStyle, Place, Type,
};

use crate::context::scope::Scope;
use crate::print::literal::{integer, list, string};
use crate::print::{Sheet, template};
use crate::types::decoding::decode_value;

pub(super) struct PagedList<'c> {
    operation: &'c Operation,
    pub item: &'c Type,
    /// An expression for the runtime's `Paging`.
    pub paging: String,
}

impl<'c> PagedList<'c> {
    /// Returns `None` unless a pagination rule or `x-counterpart.page` covers the operation.
    pub(super) fn for_operation<'s: 'c>(
        operation: &'c Operation,
        scope: &mut Scope<'s>,
    ) -> Option<Self> {
        if let Some(page) = &operation.policy.page {
            let paging = paging_for_extension(operation, page, scope)?;
            return Some(Self { operation, item: &page.item, paging });
        }
        Self::for_rule(operation, scope)
    }

    /// Returns `None` unless a pagination rule covers the operation.
    pub(super) fn for_rule<'s: 'c>(
        operation: &'c Operation,
        scope: &mut Scope<'s>,
    ) -> Option<Self> {
        let rule = operation.policy.paging.as_ref()?;
        let body = operation.page_body()?;
        // The rule was checked against the document's types, and arranging them for Rust doesn't
        // move anything within a response.
        let item = scope.contract.types.item_at(body.ty, &rule.items)?;
        Some(Self { operation, item, paging: paging_for_rule(rule, body.accept, scope) })
    }

    pub(super) fn print_items_and_pages(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let OperationNames { stem, response, error, .. } = &self.operation.names;
        scope.name_patterns_after(stem);
        let item = scope.ty(self.item);
        let decode_item = decode_value(self.item, scope).typed_closure();
        let list_items = scope.import("counterpart::client::ListItems");
        let list_pages = scope.import("counterpart::client::ListPages");
        let paging = &self.paging;

        template!(
            sheet,
            "
            /// Streams the items from every page, starting at the page that this call requests.
            #[inline]
            pub fn items(self) -> {list_items}<{item}, {error}> {{
                let paging = {paging};
                self.0.into_items(paging, {decode_item})
            }}

            /// Streams all pages, starting at the page that this call requests.
            #[inline]
            pub fn pages(self) -> {list_pages}<{response}, {item}, {error}> {{
                let paging = {paging};
                self.0.into_pages(paging, {decode_item})
            }}
            "
        );
    }
}

/// Returns the `Paging` expression for `x-counterpart.page`.
fn paging_for_extension(
    operation: &Operation,
    page: &Page,
    scope: &mut Scope<'_>,
) -> Option<String> {
    let cursor = operation.parameters.iter().find(|one| one.name == page.cursor.parameter)?;
    let place = match cursor.place {
        Place::Query => "Query",
        Place::Header => "Header",
        // A path parameter can't be omitted for the first page, and cookies apply to all requests.
        Place::Path | Place::Cookie => return None,
    };

    let paging = scope.import("counterpart::client::Paging");
    let page_input = scope.import("counterpart::client::PageInput");
    let name = string(&cursor.name.wire);
    let next = string(&page.next.wire);
    let items = string(&page.items.wire);
    Some(format!("{paging}::cursor({page_input}::{place}({name}), &[{next}]).items(&[{items}])"))
}

/// Returns an expression like `Paging::offset(PageInput::Query("skip")).items(&["data"])`.
fn paging_for_rule(rule: &Paging, accept: Option<&str>, scope: &mut Scope<'_>) -> String {
    let paging = scope.import("counterpart::client::Paging");
    let constructor = paging_constructor(&rule.style, scope);

    // Each builder method and its argument, or `None` if the method isn't called.
    let methods = [
        ("items", non_empty_list(&rule.items)),
        ("id", non_empty_list(&rule.id)),
        ("more", rule.more.as_deref().map(string_list)),
        ("done", rule.done.as_deref().map(string_list)),
        ("total", rule.total.as_deref().map(string_list)),
        ("page_count", rule.page_count.as_deref().map(string_list)),
        ("limit", rule.limit.as_ref().map(|input| page_input(input, scope))),
        ("ends_with_empty_page", (rule.end == Some(ListEnd::EmptyPage)).then(String::new)),
        (
            "ends_with_repeated_cursor",
            (rule.end == Some(ListEnd::RepeatedCursor)).then(String::new),
        ),
        ("required_query", non_empty_list(&rule.required_query)),
        ("accept", accept.map(string)),
    ];
    let calls: String = methods
        .into_iter()
        .filter_map(|(method, argument)| argument.map(|argument| format!(".{method}({argument})")))
        .collect();
    format!("{paging}::{constructor}{calls}")
}

/// Returns a call like `offset(PageInput::Query("skip"))`.
fn paging_constructor(style: &PagingStyle, scope: &mut Scope<'_>) -> String {
    let (constructor, arguments) = match style {
        PagingStyle::Cursor { input, next } => {
            ("cursor", vec![page_input(input, scope), string_list(next)])
        }
        PagingStyle::HeaderCursor { input, header } => {
            ("header_cursor", vec![page_input(input, scope), string(header)])
        }
        PagingStyle::LastItem { input } => ("last_item", vec![page_input(input, scope)]),
        PagingStyle::PageNumber { input, first, is_stated } => {
            let constructor = if *is_stated { "pages_from" } else { "page_number" };
            (constructor, vec![page_input(input, scope), integer((*first).into())])
        }
        PagingStyle::Offset { input, first: Some(first) } => {
            ("offsets_from", vec![page_input(input, scope), integer((*first).into())])
        }
        PagingStyle::Offset { input, first: None } => ("offset", vec![page_input(input, scope)]),
        PagingStyle::Link => ("link", Vec::new()),
        PagingStyle::NextUrl { next } => ("next_url", vec![string_list(next)]),
        PagingStyle::HeaderUrl { header } => ("header_url", vec![string(header)]),
    };
    let arguments = arguments.join(", ");
    format!("{constructor}({arguments})")
}

/// Returns an expression like `PageInput::Query("skip")`.
fn page_input(input: &PageInput, scope: &mut Scope<'_>) -> String {
    let page_input = scope.import("counterpart::client::PageInput");
    let (variant, location) = match input {
        PageInput::Query(name) => ("Query", string(name)),
        PageInput::Header(name) => ("Header", string(name)),
        PageInput::Body(path) => ("Body", string_list(path)),
    };
    format!("{page_input}::{variant}({location})")
}

fn non_empty_list(names: &[String]) -> Option<String> {
    (!names.is_empty()).then(|| string_list(names))
}

/// Returns an expression like `&["meta", "next"]`.
fn string_list(names: &[String]) -> String {
    list(names.iter().map(|name| string(name)))
}
