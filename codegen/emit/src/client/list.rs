//! The `items` and `pages` methods of a paginated operation's call.

use counterpart_model::{
    ListEnd, Operation, OperationNames, Page, PageInput, Paging, PagingStyle, Place, Presence, Type,
};

use crate::context::scope::Scope;
use crate::operations::{has_named_fields, output};
use crate::print::literal::{integer, string, string_list};
use crate::print::{Sheet, template};
use crate::types::decoding::decode_value;

pub(super) struct PagedList<'c> {
    operation: &'c Operation,
    pub item: &'c Type,
    /// The properties that lead from a response to its items.
    path: &'c [String],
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
            let path = std::slice::from_ref(&page.items.wire);
            return Some(Self { operation, item: &page.item, path, paging });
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
        let paging = paging_for_rule(rule, body.accept, scope);
        Some(Self { operation, item, path: &rule.items, paging })
    }

    pub(super) fn print_items_and_pages(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let OperationNames { stem, response, error, .. } = &self.operation.names;
        scope.name_patterns_after(stem);
        let item = scope.ty(self.item);
        let decode_item = decode_value(self.item, scope).typed_closure();
        let list_items = scope.import("counterpart::client::ListItems");
        let list_pages = scope.import("counterpart::client::ListPages");
        let paging = &self.paging;
        let places = self.locate_items(scope);
        let into_items = match &places {
            Some([_, unique]) => format!("into_items_at(paging, {decode_item}, |page| {unique})"),
            None => format!("into_items(paging, {decode_item})"),
        };
        let into_pages = match places.zip(self.page_pattern()) {
            Some(([shared, unique], page)) => {
                format!(
                    "into_pages_at(paging, {decode_item}, |{page}| {shared}, |{page}| {unique})"
                )
            }
            None => format!("into_pages(paging, {decode_item})"),
        };

        template!(
            sheet,
            "
            /// Streams the items from every page, starting at the page that this call requests.
            #[inline]
            pub fn items(self) -> {list_items}<{item}, {error}> {{
                let paging = {paging};
                self.0.{into_items}
            }}

            /// Streams all pages, starting at the page that this call requests.
            #[inline]
            pub fn pages(self) -> {list_pages}<{response}, {item}, {error}> {{
                let paging = {paging};
                self.0.{into_pages}
            }}
            "
        );
    }

    /// Returns a pattern like `ListResponse::Ok(page)`, if the operation has only one response.
    fn page_pattern(&self) -> Option<String> {
        let [only] = self.operation.responses.as_slice() else { return None };
        let fields = if has_named_fields(only) { " { body: page, .. }" } else { "(page)" };
        Some(format!("{}::{}{fields}", self.operation.names.response, only.rust))
    }

    /// Returns expressions like `page.data.as_ref()?.items.as_ref()`, which borrow the items from
    /// the call's output, first shared and then mutably. Returns `None` unless only plain fields
    /// lead to them.
    fn locate_items(&self, scope: &Scope<'_>) -> Option<[String; 2]> {
        let mut ty = self.operation.page_body()?.ty;
        // Another scope compares the types, since this one would import what it has seen.
        let mut spelling = scope.for_another_file();
        let is_output = output(self.operation, &mut spelling).ty == spelling.ty(ty);
        if !is_output {
            return None;
        }

        let mut place = "page".to_owned();
        let mut names = self.path.iter();
        loop {
            ty = match scope.resolved(ty) {
                Type::Nullable(inner) => {
                    place.push_str(".as_mut()?");
                    inner
                }
                Type::Named(id) | Type::Boxed(id) => {
                    let definition = scope.contract.types.get(*id);
                    // Another crate may wrap its fields differently.
                    if definition.choices.import.is_some() {
                        return None;
                    }
                    let name = names.next()?;
                    let member = definition.members().iter().find(|one| one.name.wire == *name)?;
                    let unwrap =
                        if member.presence == Presence::Required { "" } else { ".as_mut()?" };
                    place = format!("{place}.{}{unwrap}", member.name.rust);
                    &member.ty
                }
                Type::Array(array) if array.items == *self.item => break,
                _ => return None,
            };
        }

        let borrow = |place: &str, reference| match place.strip_suffix('?') {
            Some(optional) => optional.to_owned(),
            None if self.path.is_empty() => "Some(page)".to_owned(),
            None => format!("Some({reference}{place})"),
        };
        Some([borrow(&place.replace(".as_mut()", ".as_ref()"), "&"), borrow(&place, "&mut ")])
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

/// Returns an expression like `Paging::offsets_from(PageInput::Query("skip"), 0).items(&["data"])`.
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
        ("success_code", rule.success_code.as_deref().map(string)),
        ("required_query", non_empty_list(&rule.required_query)),
        ("accept", accept.map(string)),
    ];
    let calls: String = methods
        .into_iter()
        .filter_map(|(method, argument)| argument.map(|argument| format!(".{method}({argument})")))
        .collect();
    format!("{paging}::{constructor}{calls}")
}

/// Returns a call like `offsets_from(PageInput::Query("skip"), 0)`.
fn paging_constructor(style: &PagingStyle, scope: &mut Scope<'_>) -> String {
    let (constructor, arguments) = match style {
        PagingStyle::Cursor { input, next } => {
            ("cursor", vec![page_input(input, scope), string_list(next)])
        }
        PagingStyle::HeaderCursor { input, header } => {
            ("header_cursor", vec![page_input(input, scope), string(header)])
        }
        PagingStyle::LastItem { input } => ("last_item", vec![page_input(input, scope)]),
        // Lowering refuses a rule whose first page or offset is unknown.
        PagingStyle::PageNumber { input, first, .. } => {
            ("pages_from", vec![page_input(input, scope), integer((*first).into())])
        }
        PagingStyle::Offset { input, first } => {
            ("offsets_from", vec![page_input(input, scope), integer(first.unwrap_or(0).into())])
        }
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
